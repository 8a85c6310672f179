package history

import (
	"fmt"
	"strings"
	"time"

	"parley/demo"
	"parley/engine/articles"
	"parley/engine/channel"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/art"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

// The customers who arrive in each hour of an ordinary day, and the factor of each day of the week, from Sunday on.
var (
	hourly = [24]float64{2, 1, 1, 1, 1, 2, 3, 6, 12, 18, 22, 21, 16, 15, 17, 17, 15, 16, 19, 20, 14, 8, 5, 3}
	daily  = [7]float64{0.5, 1.25, 1.05, 1, 0.95, 0.85, 0.65}
)

// volume scales all arrivals. The time that the demo needs to start follows it.
const volume = 0.48

// How customers get in touch, in percent of those who could do so.
const (
	returningPercent   = 15 // have written before
	ticketPercent      = 7
	botPercent         = 16 // of the shop's customers
	botSolvesPercent   = 55
	deflectedPercent   = 20 // of the customers of Returns find their answer in an article
	misdirectedPercent = 15 // of the customers of Returns write to the shop
)

// customer is a person who may come several times.
type customer struct {
	id          id.ID
	name, email string
	open        bool // the last conversation is not closed yet
}

func hourlyRate(hour time.Time) float64 { return volume * hourly[hour.Hour()] * daily[hour.Weekday()] }

// planArrivals plans the ordinary customers.
func (g *generator) planArrivals(begin time.Time) {
	dice := newDice(arrivalStream)
	arrive := func() { g.arrive(g.nextCustomer(), g.nextSubject(), pick(g.dice, demo.Carriers)) }
	for hour := begin; hour.Before(g.Until); hour = hour.Add(time.Hour) {
		g.planHour(dice, hour, hourlyRate(hour), arrive)
	}
}

// planHour plans one hour of a Poisson process.
func (g *generator) planHour(dice dice, hour time.Time, rate float64, arrive func()) {
	for passed := dice.ExpFloat64() / rate; passed < 1; passed += dice.ExpFloat64() / rate {
		g.At(hour.Add(time.Duration(passed*float64(time.Hour))), arrive)
	}
}

// nextCustomer returns a new customer, or one whose last conversation is closed.
func (g *generator) nextCustomer() *customer {
	if len(g.customers) > 100 && g.dice.chance(returningPercent) {
		if c := pick(g.dice, g.customers); !c.open {
			return c
		}
	}
	first, family := pick(g.dice, firstNames), pick(g.dice, familyNames)
	email := strings.ToLower(fmt.Sprintf("%s.%s%d@post.example", first, family, len(g.customers)))
	c := &customer{id: g.newID(), name: first + " " + family, email: email}
	g.customers = append(g.customers, c)
	return c
}

// arrive lets a customer ask. The carrier matters only for a late delivery.
func (g *generator) arrive(c *customer, s *subject, carrier demo.Carrier) {
	if c.open || !g.takesArrivals() {
		return
	}
	if s.inbox == demo.ReturnsInbox && g.dice.chance(deflectedPercent) {
		g.deflect()
		return
	}
	v := &visit{generator: g, customer: c, subject: s, carrier: carrier}
	start := v.chooseWay()
	v.start(start)
	if v.byEmail && g.dice.chance(duplicatePercent) {
		g.At(g.Now().Add(g.dice.between(time.Minute, 4*time.Minute)), func() { v.writeAgain(start.Inbox) })
	}
}

// start sends the customer's first message.
func (v *visit) start(start *ctc.Start) {
	g, c := v.generator, v.customer
	start.Name, start.Email, start.Language, start.Key = c.name, c.email, "en", g.newID().Bytes()
	start.Message = &conv.Post{Text: v.nextLine()}
	if v.byEmail {
		start.Message.Via = channel.Email.Via
	}
	v.beginWait()
	g.arriving, c.open = v, true
	g.Send(id.Ref{Kind: id.Contact, ID: c.id}, event.Customer(c.id), &ctc.Command{Body: &ctc.Command_Start{Start: start}})
}

// chooseWay decides how the customer gets in touch, and what is said.
func (v *visit) chooseWay() *ctc.Start {
	s := v.subject
	start := &ctc.Start{Inbox: s.inbox.Bytes(), Topic: s.topic}
	text := pick(v.dice, s.chats)
	switch {
	case v.dice.chance(ticketPercent):
		v.ticket, start.Kind, text = true, conv.Kind_KIND_TICKET, s.ticket
		v.byEmail = v.dice.chance(emailPercent)
	case s.inbox == demo.ShopInbox && v.dice.chance(botPercent):
		start.Inbox, start.Topic = demo.BotInbox.Bytes(), ""
		v.botSolves = v.dice.chance(botSolvesPercent)
		if v.botSolves {
			text = pick(v.dice, botChats)
		}
	case s.inbox == demo.ReturnsInbox && v.dice.chance(misdirectedPercent):
		v.misdirected, start.Inbox, start.Topic = true, demo.ShopInbox.Bytes(), demo.TopicOther
	}
	v.lines = v.fill(text, v.carrier.Name)
	if v.ticket {
		start.Subject = v.nextLine()
	}
	return start
}

// deflect counts a question that an article has solved.
func (g *generator) deflect() {
	counts := &art.Counts{Id: pick(g.dice, g.articles).Bytes(), Suggested: 5, Solved: 1, Queue: demo.ReturnsQueue.Bytes()}
	count := &art.Count{Counts: []*art.Counts{counts}}
	g.Send(articles.Base, event.System, &art.Command{Body: &art.Command_Count{Count: count}})
}
