package history

import (
	"fmt"
	"strings"
	"time"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

// The customers who arrive in each hour of an ordinary day, and the factor of each day of the week, from Sunday on.
var (
	hourly = [24]float64{2, 1, 1, 1, 1, 2, 3, 6, 12, 18, 22, 21, 16, 15, 17, 17, 15, 16, 19, 20, 14, 8, 5, 3}
	daily  = [7]float64{0.5, 1.25, 1.05, 1, 0.95, 0.85, 0.65}
)

const (
	growth       = 0.008 // of the arrivals, each day
	meanPatience = 5 * time.Minute
	maxPatience  = 8 * time.Minute
)

// customer is a person who may come several times.
type customer struct {
	id          id.ID
	name, email string
	last        time.Time // of the last visit
}

// visit is one conversation.
type visit struct {
	*generator
	*customer
	conversation id.ID
	agent        id.ID
	lines        []string // that are still to be written; agent and customer take turns
	arrived      time.Time
	leaves       time.Time // if no agent has accepted by then
	waited       time.Duration
	step         int // counts the planned steps; only the last one is taken
}

// planArrivals plans a Poisson process whose rate changes every hour.
func (g *generator) planArrivals(begin time.Time) {
	last := g.Until.Add(-lastArrival)
	for hour := begin; hour.Before(last); hour = hour.Add(time.Hour) {
		rate := hourly[hour.Hour()] * daily[hour.Weekday()] * (1 + growth*float64(hour.Sub(begin)/day))
		for passed := g.dice.ExpFloat64() / rate; passed < 1; passed += g.dice.ExpFloat64() / rate {
			if at := hour.Add(time.Duration(passed * float64(time.Hour))); at.Before(last) {
				g.At(at, g.arrive)
			}
		}
	}
}

// nextCustomer returns a new customer, or one whose last conversation is closed.
func (g *generator) nextCustomer() *customer {
	if len(g.customers) > 200 && g.dice.IntN(3) == 0 {
		if c := pick(g.dice, g.customers); g.Now().Sub(c.last) > day {
			return c
		}
	}
	first, family := pick(g.dice, firstNames), pick(g.dice, familyNames)
	c := &customer{id: g.newID(), name: first + " " + family, email: strings.ToLower(fmt.Sprintf("%s.%s%d@post.example", first, family, len(g.customers)))}
	g.customers = append(g.customers, c)
	return c
}

func (g *generator) arrive() {
	inbox, lines := g.dialogue()
	patience := min(20*time.Second+time.Duration(g.dice.ExpFloat64()*float64(meanPatience)), maxPatience)
	v := &visit{generator: g, customer: g.nextCustomer(), lines: lines[1:], arrived: g.Now(), leaves: g.Now().Add(patience)}
	g.arriving, v.last = v, g.Now()
	g.Send(id.Ref{Kind: id.Contact, ID: v.id}, event.Customer(v.id), &ctc.Command{Body: &ctc.Command_Start{Start: &ctc.Start{
		Inbox: inbox.Bytes(), Name: v.name, Email: v.email, Language: "en", Key: g.newID().Bytes(), Message: &conv.Post{Text: lines[0]}}}})
}

// react plans the next step after an event of the conversation.
func (v *visit) react(e *conv.Event) {
	switch b := e.Body.(type) {
	case *conv.Event_Queued, *conv.Event_OfferEnded:
		v.after(v.leaves.Sub(v.Now()), event.Customer(v.id), &conv.Command{Body: &conv.Command_End{End: &conv.End{}}})
	case *conv.Event_Offered:
		agent := event.Agent(id.FromBytes(b.Offered.Agent))
		v.after(v.between(2*time.Second, 18*time.Second), agent, &conv.Command{Body: &conv.Command_Accept{Accept: &conv.Accept{R: b.Offered.R}}})
	case *conv.Event_Assigned:
		v.agent, v.waited = id.FromBytes(b.Assigned.Agent), v.Now().Sub(v.arrived)
		v.write(v.between(10*time.Second, 50*time.Second), event.Agent(v.agent))
	case *conv.Event_Posted:
		if !v.agent.IsZero() {
			v.write(v.between(35*time.Second, 130*time.Second), v.nextAuthor())
		}
	case *conv.Event_Resolved:
		if b.Resolved.Survey && v.dice.IntN(5) < 2 {
			v.after(v.between(5*time.Second, 40*time.Second), event.Customer(v.id), &conv.Command{Body: &conv.Command_Rate{Rate: v.rating()}})
		}
	case *conv.Event_Closed:
		v.step++
	}
}

// nextAuthor returns who writes the next line. The agent writes the last one.
func (v *visit) nextAuthor() event.Author {
	if len(v.lines)%2 == 0 {
		return event.Customer(v.id)
	}
	return event.Agent(v.agent)
}

// write plans the next line, or the resolution if there is none.
func (v *visit) write(d time.Duration, by event.Author) {
	if len(v.lines) == 0 {
		v.after(d, event.Agent(v.agent), &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{}}})
		return
	}
	v.after(d, by, &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: v.lines[0]}}})
	v.lines = v.lines[1:]
}

// rating is worse after a long wait.
func (v *visit) rating() *conv.Rate {
	r := &conv.Rate{Score: 3}
	if mood := v.dice.Float64() - v.waited.Minutes()/15; mood < 0.03 {
		r.Score = 1
	} else if mood < 0.11 {
		r.Score = 2
	}
	if v.dice.IntN(3) == 0 {
		r.Comment = pick(v.dice, comments[r.Score])
	}
	return r
}

// after plans a command to the conversation, in place of the one that was planned before.
func (v *visit) after(d time.Duration, by event.Author, c *conv.Command) {
	v.step++
	step := v.step
	v.At(v.Now().Add(d), func() {
		if v.step == step {
			v.Send(id.Ref{Kind: id.Conversation, ID: v.conversation}, by, c)
		}
	})
}
