package history

import (
	"fmt"
	"strings"

	"parley/demo"
	"parley/engine/id"
)

// subject is what customers write about.
type subject struct {
	share   int // percent of the conversations on an ordinary day
	inbox   id.ID
	topic   string // the customer chooses it
	reason  string // the agent enters it
	label   id.ID  // the agent adds it; zero = none
	voucher int    // percent of the customers who get one

	// A chat has four or six lines, which are separated by bars. The customer begins, and the agent ends.
	chats []string
	// A ticket has its subject, the customer's text and the agent's answer.
	ticket string
}

// fill replaces the variables of a chat or a ticket, and returns its lines.
func (g *generator) fill(text, carrier string) []string {
	text = strings.ReplaceAll(text, "{product}", pick(g.dice, products))
	text = strings.ReplaceAll(text, "{city}", pick(g.dice, cities))
	text = strings.ReplaceAll(text, "{order}", fmt.Sprintf("NO-%d", 20_000+g.dice.IntN(10_000)))
	text = strings.ReplaceAll(text, "{carrier}", carrier)
	return strings.Split(text, "|")
}

// nextSubject returns the subject of an ordinary conversation.
func (g *generator) nextSubject() *subject {
	n := g.dice.IntN(100)
	for _, s := range subjects {
		n -= s.share
		if n < 0 {
			return s
		}
	}
	panic("history: the shares of the subjects are less than 100")
}

var lateDelivery = &subject{
	share: 12, inbox: demo.ShopInbox, topic: demo.TopicDelivery, reason: demo.ReasonLate, voucher: 35,
	chats: []string{
		"My parcel says delivered, but it is not here.|I am sorry to hear that. What is the order number?|{order}|{carrier} has scanned it by mistake. It is still in their depot.",
		"Where is my order {order}? I need the {product} by Friday.|{carrier} has it in {city} now.|So it will be here in time?|They plan the delivery for tomorrow.",
		"The tracking of {order} has not changed for three days.|I see it too. The parcel is in a depot of {carrier}.|When will it move?|I have asked them, and will write to you as soon as I know.",
	},
	ticket: "Order {order} has not arrived|The {product} should have come two days ago.|I am sorry. {carrier} has found the parcel, and will deliver it within two days.",
}

var subjects = []*subject{
	lateDelivery,
	{
		share: 16, inbox: demo.ShopInbox, topic: demo.TopicOrder, reason: demo.ReasonOrderChange,
		chats: []string{
			"Can I change the delivery address of {order}?|Yes, as long as it has not left. Where should it go?|To my office in {city}, please.|Changed. It leaves tomorrow morning.",
			"I have ordered the {product} twice by mistake.|No harm done. Shall I cancel the second order?|Yes please, it is {order}.|Cancelled. The money is back in two days.",
		},
		ticket: "Please cancel {order}|I no longer need the {product}.|It is cancelled. The money is back in two days.",
	},
	{
		share: 15, inbox: demo.ShopInbox, topic: demo.TopicPayment, reason: demo.ReasonPayment, voucher: 5,
		chats: []string{
			"The invoice of {order} has the wrong company name.|I can correct that. What should it say?|Hotel Alpenblick GmbH|Done. The new invoice is on its way to you.",
			"The voucher code is not accepted.|Which code is it?|TRAIL-10|That one is for orders from 50 euros, and yours is at 48.|Then I will add socks.|A classic. It works now.",
			"My credit card was charged twice for {order}.|Let me look. One of the two is only a reservation of your bank.|When does it go away?|Within five working days. Please write again if it does not.",
		},
		ticket: "Invoice for {order}|Could you send me the invoice again?|Of course. It is on its way to you.",
	},
	{
		share: 7, inbox: demo.ShopInbox, topic: demo.TopicOther, reason: demo.ReasonAccount,
		chats: []string{
			"I forgot my password, and the e-mail never arrives.|Let me check. Could it be in your spam folder?|No, I have looked there.|Your mailbox was full, so I have sent it again. The link works for one hour.",
		},
		ticket: "New e-mail address|Please use this address for my account from now on.|Done. You can sign in with it now.",
	},
	{
		share: 24, inbox: demo.OpenInbox, topic: demo.TopicProducts, reason: demo.ReasonAdvice,
		chats: []string{
			"How do I wash the {product}?|At 30 degrees, without softener.|Can it go in the dryer?|Better not. Let it dry in the air, and renew the waterproofing once a year.",
			"Do you have the {product} in stock in {city}?|Let me look. Yes, there are two on the shelf.|Could you keep one for me until Saturday?|Done, it is at the counter under your name.",
			"Is the {product} good for a week in Norway in October?|Yes, it is made for wind and rain.|And how heavy is it?|It is the lightest one that we have for that season.|Then I will order it.|Enjoy your trip!",
			"When will the {product} be available in green again?|We expect a delivery in two weeks.|Can you let me know?|Of course. You will get an e-mail on that day.",
			"Do you ship to Switzerland, and what about customs?|We do. Shipping is 9 euros, and customs are included.|How long does it take?|Four to five working days.",
		},
		ticket: "Size of the {product}|I am 1.86 m tall. Which size should I take?|Take the large one. The exchange is free if it does not fit.",
	},
	{
		share: 5, inbox: demo.OpenInbox, topic: demo.TopicGroups, reason: demo.ReasonAdvice, label: demo.LabelQuote,
		chats: []string{
			"Is there a discount for clubs? We need twelve of the {product}.|From ten pieces on you get 15 percent.|Can we pay by invoice?|Yes. I will send you a quote today.",
		},
		ticket: "Quote for our school|We need 25 of the {product} in May.|Thank you. With 15 percent off, the quote is on its way to you.",
	},
	{
		share: 9, inbox: demo.ReturnsInbox, topic: demo.TopicReturn, reason: demo.ReasonReturn,
		chats: []string{
			"I would like to send back the {product}. It is too small.|No problem. Shall I send you a return label?|Yes, and can I exchange it for a larger one?|The next size is in stock. It leaves as soon as your parcel is on its way.",
		},
		ticket: "Return label for {order}|The parcel had no return label.|I am sorry. A new one is on its way to you.",
	},
	{
		share: 5, inbox: demo.ReturnsInbox, topic: demo.TopicReturn, reason: demo.ReasonRefund, voucher: 10,
		chats: []string{
			"I returned {order} ten days ago and have no refund yet.|Let me check. The parcel reached us on Monday.|And when do I get the money?|I have released the refund now. It takes two days.",
		},
		ticket: "Refund for {order}|I sent the {product} back last week.|It has reached us, and I have released the refund.",
	},
	{
		share: 7, inbox: demo.ReturnsInbox, topic: demo.TopicRepair, reason: demo.ReasonDamaged, voucher: 25,
		chats: []string{
			"The zip of my {product} broke after a week.|That should not happen. What is the order number?|{order}|It is under warranty, so we will replace it free of charge.",
			"The {product} arrived damaged. The box was wet.|I am sorry. Would you like a replacement or a refund?|A replacement, please.|It is on its way. You can hand in the damaged one at our shop in {city}.",
		},
		ticket: "Broken buckle|A buckle of my {product} broke on the first day.|I am sorry. A new one leaves today, free of charge.",
	},
}

// botChats are the questions that the example bot can answer, with its answers.
var botChats = []string{
	"How long does delivery take?|Orders arrive within three working days.",
	"Are returns free?|Returns are free for 60 days.",
}

// followUps are what a customer writes after the resolution, with the agent's answer.
var followUps = []string{
	"One more thing: will I get a confirmation by e-mail?|Yes, within the next few minutes.",
	"Sorry, can I call somebody if I have more questions?|Yes, the number is at the end of each of our e-mails.",
}

// The texts of the agent who needs coaching, and of his customers.
var (
	curtAnswers  = []string{"That is explained on our help pages.", "Please look in your account.", "I cannot do anything about that."}
	curtFollowUp = "Hello? That does not answer my question.|Sorry. I have looked into it now, and will send you the details."
	curtComments = []string{
		"The chat was closed before I could answer.", "My question was not really answered.",
		"I was only sent to the help pages.", "Not very friendly.",
	}
)

// lateComments are those of the bad ratings that are about the carrier.
var lateComments = []string{"The agent was kind, but my parcel is still not here.", "Please use another carrier."}

// comments are what other customers add to a rating, by score.
var comments = map[int32][]string{
	1: {"I had to wait far too long.", "I had hoped for another answer."},
	2: {"Friendly, but it took a while.", "It was all right."},
	3: {"Quick and friendly, thank you!", "Solved in a few minutes.", "The best service I have had this year."},
}

var (
	products    = []string{"Fjell 3 tent", "Nord 8 sleeping bag", "Skarv rain jacket", "Vidde 45 backpack", "Tind down jacket", "Myr softshell", "Bre fleece"}
	cities      = []string{"Hamburg", "Leipzig", "Munich", "Vienna", "Cologne", "Innsbruck", "Bremen"}
	firstNames  = strings.Fields("Anna Ben Carla David Elif Felix Greta Hassan Ida Jakob Katya Luca Maya Noah Olga Pavel Priya Rafael Sofia Tariq Ulla Victor Wei Yara Zoe")
	familyNames = strings.Fields("Adler Baker Costa Dubois Eriksen Fischer Garcia Haddad Ivanov Jansen Keller Larsen Moreau Nowak Okafor Petrov Rossi Schmidt Tanaka Vogel Weber Yilmaz")
)
