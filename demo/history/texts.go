package history

import (
	"fmt"
	"strings"

	"parley/demo"
	"parley/engine/id"
)

// dialogue returns an inbox and the lines of a conversation in it.
func (g *generator) dialogue() (inbox id.ID, lines []string) {
	inbox, all := demo.ShopInbox, support
	switch n := g.dice.IntN(10); {
	case n < 3:
		inbox, all = demo.OpenInbox, sales
	case n < 5:
		inbox, all = demo.ReturnsInbox, returns
	}
	text := strings.ReplaceAll(pick(g.dice, all), "{product}", pick(g.dice, products))
	text = strings.ReplaceAll(text, "{city}", pick(g.dice, cities))
	text = strings.ReplaceAll(text, "{order}", fmt.Sprintf("NO-%d", 20_000+g.dice.IntN(10_000)))
	return inbox, strings.Split(text, "|")
}

// A dialogue has four or six lines, which are separated by bars. The customer begins, and the agent ends.
var (
	support = []string{
		"My parcel says delivered, but it is not here.|I am sorry to hear that. What is the order number?|{order}|The driver left it with a neighbour at number 14.|Found it, thanks!|I am glad it turned up. Have a good day.",
		"Where is my order {order}? I need the {product} by Friday.|It left our warehouse yesterday and is in {city} now.|So it will be here in time?|The carrier plans the delivery for tomorrow.|Great, thank you.|You are welcome.",
		"The invoice of {order} has the wrong company name.|I can correct that. What should it say?|Hotel Alpenblick GmbH|Done. The new invoice is on its way to you.",
		"I forgot my password, and the e-mail never arrives.|Let me check. Could it be in your spam folder?|No, I have looked there.|Your mailbox was full, so I have sent it again.|It has arrived.|Good. The link works for one hour.",
		"The voucher code is not accepted.|Which code is it?|TRAIL-10|That one is for orders from 50 euros, and yours is at 48.|Then I will add socks.|A classic. It works now.",
		"Can I change the delivery address of {order}?|Yes, as long as it has not left. Where should it go?|To my office in {city}, please.|Changed. It leaves tomorrow morning.",
		"I have ordered the {product} twice by mistake.|No harm done. Shall I cancel the second order?|Yes please, it is {order}.|Cancelled. The money is back in two days.|That was quick.|Enjoy the first one!",
		"My credit card was charged twice for {order}.|Let me look. One of the two is only a reservation of your bank.|When does it go away?|Within five working days. Please write again if it does not.|All right, I will wait.|Thank you for your patience.",
		"How do I wash the {product}?|At 30 degrees, without softener.|Can it go in the dryer?|Better not. Let it dry in the air, and renew the waterproofing once a year.",
	}
	sales = []string{
		"Do you have the {product} in stock in {city}?|Let me look. Yes, there are two on the shelf.|Could you keep one for me until Saturday?|Done, it is at the counter under your name.",
		"Is the {product} good for a week in Norway in October?|Yes, it is made for wind and rain.|And how heavy is it?|It is the lightest one that we have for that season.|Then I will order it.|Enjoy your trip!",
		"Is there a discount for clubs? We need twelve of the {product}.|From ten pieces on you get 15 percent.|Can we pay by invoice?|Yes. I will send you a quote today.|Perfect, thank you.|You are welcome.",
		"When will the {product} be available in green again?|We expect a delivery in two weeks.|Can you let me know?|Of course. You will get an e-mail on that day.",
		"Do you ship to Switzerland, and what about customs?|We do. Shipping is 9 euros, and customs are included.|How long does it take?|Four to five working days.|Good to know.|Write again if you need help with the order.",
	}
	returns = []string{
		"I would like to send back the {product}. It is too small.|No problem. Shall I send you a return label?|Yes, and can I exchange it for a larger one?|The next size is in stock. It leaves as soon as your parcel is on its way.|How long will that take?|About three working days.",
		"The zip of my {product} broke after a week.|That should not happen. What is the order number?|{order}|It is under warranty, so we will replace it free of charge.|Very kind, thanks.|The new one leaves today.",
		"I returned {order} ten days ago and have no refund yet.|Let me check. The parcel reached us on Monday.|And when do I get the money?|I have released the refund now. It takes two days.|Finally. Thank you.|I am sorry for the delay.",
		"The {product} arrived damaged. The box was wet.|I am sorry. Would you like a replacement or a refund?|A replacement, please.|It is on its way. You can hand in the damaged one at our shop in {city}.",
	}
)

// comments are what customers add to a rating, by score.
var comments = map[int32][]string{
	1: {"I had to wait far too long.", "My question was not really answered."},
	2: {"Friendly, but it took a while.", "It was all right."},
	3: {"Quick and friendly, thank you!", "Solved in a few minutes.", "The best service I have had this year."},
}

var (
	products    = []string{"Fjell 3 tent", "Nord 8 sleeping bag", "Skarv rain jacket", "Vidde 45 backpack", "Tind down jacket", "Myr softshell", "Bre fleece"}
	cities      = []string{"Hamburg", "Leipzig", "Munich", "Vienna", "Cologne", "Innsbruck", "Bremen"}
	firstNames  = strings.Fields("Anna Ben Carla David Elif Felix Greta Hassan Ida Jakob Katya Luca Maya Noah Olga Pavel Priya Rafael Sofia Tariq Ulla Victor Wei Yara Zoe")
	familyNames = strings.Fields("Adler Baker Costa Dubois Eriksen Fischer Garcia Haddad Ivanov Jansen Keller Larsen Moreau Nowak Okafor Petrov Rossi Schmidt Tanaka Vogel Weber Yilmaz")
)
