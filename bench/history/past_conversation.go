package history

import (
	"encoding/binary"
	"fmt"
	"time"

	"parley/bench/people"
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// What happens in past conversations, in percent of those that get so far.
const (
	ticketPercent    = 10
	abandonedPercent = 4 // of the chats
	transferPercent  = 8
	reasonPercent    = 90
	refundPercent    = 20
	ratedPercent     = 30
	badPercent       = 15 // of the ratings; the others are good, so that a list of fine ones has no match
)

// generator generates one conversation.
type generator struct {
	*pastEntity
	state    *conversation.State
	began    time.Time
	number   uint64
	customer id.ID
	ticket   bool
	agent    id.ID
	assigned time.Time
}

func (p *Past) newGenerator(began time.Time) *generator {
	t := &generator{state: conversation.New(), began: began, customer: id.ID{0: 0xc0}}
	t.pastEntity = p.newEntity(t.state, began)
	t.events = make([]event.Event, 0, 32) // enough for most, which saves copying
	t.env.Self = id.Ref{Kind: id.Conversation, ID: t.newID()}
	t.env.Number = func() uint64 { return t.number }
	shard := id.ShardOf(id.Conversation, t.env.Self.ID, p.Shards)
	t.number = uint64(pastNumbers+p.made)*uint64(p.Shards) + uint64(shard)
	// Customers come back: each has ten conversations.
	binary.BigEndian.PutUint32(t.customer[12:], uint32(p.dice.IntN(p.Count/10+1)))
	return t
}

// play generates the steps up to a stage.
func (t *generator) play(d people.Dialogue, to stage) {
	way := t.anyEntrance()
	t.ticket = t.chance(ticketPercent)
	t.start(way, d.Turns[0].Text)
	if to == waits {
		return
	}
	t.waitInQueue()
	if to == finished && !t.ticket && t.chance(abandonedPercent) {
		t.do(event.Customer(t.customer), &conv.Command{Body: &conv.Command_End{End: &conv.End{}}})
		return
	}
	t.assign(way.queue)
	if other := t.anyEntrance().queue; to == finished && other != way.queue && t.chance(transferPercent) {
		t.transfer(other)
	}
	for _, turn := range d.Turns[1:] {
		by := event.Agent(t.agent)
		if turn.By == "customer" {
			by = event.Customer(t.customer)
		}
		t.wait(time.Minute)
		t.past.Text += int64(len(turn.Text))
		t.do(by, &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: turn.Text}}})
	}
	if to == finished {
		t.classify()
		t.resolve()
	}
}

func (t *generator) start(e entrance, text string) {
	number := binary.BigEndian.Uint32(t.customer[12:])
	start := &conv.Start{
		Contact: t.customer.Bytes(), Inbox: e.inbox.Id, Topic: e.topic, Queue: e.queue.Bytes(), Style: e.inbox.Style,
		Name: fmt.Sprint("Customer ", number), Email: fmt.Sprint(number, "@example.org"), Language: "en",
		Key: t.newID().Bytes(), Message: &conv.Post{Text: text},
	}
	if t.ticket {
		start.Kind, start.Subject = conv.Kind_KIND_TICKET, "A question"
	}
	t.past.Text += int64(len(text))
	t.do(event.Entity(id.Ref{Kind: id.Contact, ID: t.customer}), &conv.Command{Body: &conv.Command_Start{Start: start}})
}

// waitInQueue lets a ticket wait for up to half an hour, and a chat for half a minute on average.
func (t *generator) waitInQueue() {
	if t.ticket {
		t.wait(30 * time.Minute)
	} else {
		t.wait(time.Millisecond + time.Duration(t.past.dice.ExpFloat64()*float64(time.Minute)))
	}
}

// assign lets an agent of the queue accept the conversation.
func (t *generator) assign(queue id.ID) {
	t.agent = t.past.onShift(queue, t.began)
	r := t.newID().Bytes()
	offer := &conv.Offer{R: r, Agent: t.agent.Bytes(), N: t.state.View().N, LeaseMs: 30_000}
	t.do(event.Entity(id.Ref{Kind: id.Agent, ID: t.agent}), &conv.Command{Body: &conv.Command_Offer{Offer: offer}})
	t.wait(20 * time.Second)
	t.do(event.Agent(t.agent), &conv.Command{Body: &conv.Command_Accept{Accept: &conv.Accept{R: r}}})
	t.assigned = t.env.Now
}

func (t *generator) transfer(queue id.ID) {
	t.wait(time.Minute)
	transfer := &conv.Transfer{Queue: queue.Bytes()}
	t.do(event.Agent(t.agent), &conv.Command{Body: &conv.Command_Transfer{Transfer: transfer}})
	t.release()
	t.waitInQueue()
	t.assign(queue)
}

// release records the time in which the agent had the conversation.
func (t *generator) release() {
	a := assignment{
		conversation: t.env.Self.ID, ticket: t.ticket,
		shift: shiftOf(t.began), from: t.assigned.UnixMilli(), until: t.env.Now.UnixMilli(),
	}
	t.past.work[t.agent] = append(t.past.work[t.agent], a)
}

// classify adds up to two labels and sets the attributes, if the centre has them.
func (t *generator) classify() {
	dice, agent := t.past.dice, event.Agent(t.agent)
	change := &centre.LabelChange{}
	for range min(dice.IntN(3), len(t.past.labels)) {
		change.Add = append(change.Add, t.past.labels[t.skewed(len(t.past.labels))].Bytes())
	}
	if len(change.Add) > 0 {
		t.do(agent, &conv.Command{Body: &conv.Command_Label{Label: change}})
	}
	choices := t.past.Config.Attribute(reasonKey).GetChoices()
	if len(choices) == 0 || !t.chance(reasonPercent) {
		return
	}
	attributes := &centre.ValueChange{Values: []*centre.Value{
		{Key: reasonKey, Value: &centre.Value_Text{Text: choices[t.skewed(len(choices))]}},
		{Key: refundKey, Value: &centre.Value_Checked{Checked: t.chance(refundPercent)}},
	}}
	t.do(agent, &conv.Command{Body: &conv.Command_SetAttributes{SetAttributes: attributes}})
}

// resolve ends the conversation, lets some customers rate it, and waits until it is closed.
func (t *generator) resolve() {
	t.wait(2 * time.Minute)
	t.do(event.Agent(t.agent), &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{}}})
	t.release()
	if t.chance(ratedPercent) && t.state.View().Survey {
		rating := &conv.Rate{Score: 3}
		if t.chance(badPercent) {
			rating = &conv.Rate{Score: 1, Comment: "My question was not answered."}
		}
		t.wait(time.Minute)
		t.do(event.Customer(t.customer), &conv.Command{Body: &conv.Command_Rate{Rate: rating}})
	}
	if due := t.state.Wake(); !due.IsZero() {
		t.advance(due)
	}
}

// wait advances the time by up to so much.
func (t *generator) wait(most time.Duration) {
	t.advance(t.env.Now.Add(time.Duration(t.past.dice.Int64N(int64(most)))).Truncate(time.Millisecond))
}

func (t *generator) anyEntrance() entrance {
	return t.past.entrances[t.past.dice.IntN(len(t.past.entrances))]
}

func (t *generator) chance(percent int) bool { return t.past.dice.IntN(100) < percent }

// skewed returns a number below n. The low ones are the most frequent, as some labels and reasons are.
func (t *generator) skewed(n int) int { return t.past.dice.IntN(1 + t.past.dice.IntN(n)) }
