package bench

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// Past generates the past conversations of a centre. The engine decides each step by its rules. It is not safe for
// concurrent use.
type Past struct {
	Config *centre.Config // with an inbox, and members of its queue
	Corpus []Dialogue
	Shards uint16        // of the cluster
	Until  time.Time     // the newest one begins before this time
	Span   time.Duration // the oldest one began this long before Until
	Count  int           // conversations that Next returns
	Text   int64         // bytes of the messages that it has returned so far

	dice    *rand.Rand
	inboxes []*centre.Inbox
	made    int
}

// unfinished returns how many of all conversations are open. They are the newest: half of them wait, and half are with an agent.
// Their number stops at 1,000, because it follows the size of a centre and not its age.
func unfinished(all int) int { return min(all/100, 1000) }

// pastNumbers is their first number in each shard. The server's own numbers begin with 1.
const pastNumbers = 1 << 13

// Conversation is a past conversation.
type Conversation struct {
	ID     id.ID
	Number uint64
	Events []event.Event
}

// Next returns the next conversation, in the order of their starts. An error means that the rules refused a step.
func (p *Past) Next() (Conversation, error) {
	if p.dice == nil {
		p.dice = rand.New(rand.NewPCG(1, 1))
		p.inboxes = slices.SortedFunc(maps.Values(p.Config.Inboxes), func(a, b *centre.Inbox) int { return cmp.Compare(a.Name, b.Name) })
	}
	p.made++
	began := p.Until.Add(-p.Span + time.Duration(float64(p.Span)*float64(p.made)/float64(p.Count+1))).UTC().Truncate(time.Millisecond)
	t := &generator{past: p, state: conversation.New(), now: began, inbox: p.inboxes[p.dice.IntN(len(p.inboxes))]}
	t.self = id.Ref{Kind: id.Conversation, ID: t.newID()}
	t.number = uint64(pastNumbers+p.made)*uint64(p.Shards) + uint64(id.ShardOf(id.Conversation, t.self.ID, p.Shards))
	err := t.play(p.Corpus[p.dice.IntN(len(p.Corpus))], p.stage())
	return Conversation{ID: t.self.ID, Number: t.number, Events: t.events}, err
}

// stage is how far a conversation has come.
func (p *Past) stage() stage {
	if p.made <= p.Count-unfinished(p.Count) {
		return finished
	}
	return stage(p.made % 2)
}

type stage int

const (
	waits stage = iota
	withAgent
	finished
)

// generator generates one conversation.
type generator struct {
	past   *Past
	state  *conversation.State
	now    time.Time
	self   id.Ref
	number uint64
	inbox  *centre.Inbox
	events []event.Event
	end    entity.Position
	err    error // of the first refused step; later ones are skipped
}

func (t *generator) newID() id.ID {
	var random [10]byte
	binary.BigEndian.PutUint64(random[2:], t.past.dice.Uint64())
	return id.V7(t.now, random)
}

// play generates the steps up to a stage.
func (t *generator) play(d Dialogue, to stage) error {
	// Customers come back: each has ten conversations.
	customer := id.ID{0: 0xc0}
	binary.BigEndian.PutUint32(customer[12:], uint32(t.past.dice.IntN(t.past.Count/10+1)))
	name := fmt.Sprintf("Customer %d", binary.BigEndian.Uint32(customer[12:]))
	t.do(event.Entity(id.Ref{Kind: id.Contact, ID: customer}), &conv.Command{Body: &conv.Command_Start{Start: &conv.Start{
		Contact: customer.Bytes(), Inbox: t.inbox.Id, Queue: t.inbox.Queue, Style: t.inbox.Style, Name: name, Email: name[9:] + "@example.org",
		Language: "en", Key: t.newID().Bytes(), Message: &conv.Post{Text: d.Turns[0].Text},
	}}})
	members := t.past.Config.Members(id.FromBytes(t.inbox.Queue))
	if to == waits || len(members) == 0 {
		return t.err
	}
	agent, r := members[t.past.dice.IntN(len(members))], t.newID()
	t.wait(time.Minute)
	t.do(event.Entity(id.Ref{Kind: id.Agent, ID: agent}), &conv.Command{Body: &conv.Command_Offer{Offer: &conv.Offer{
		R: r.Bytes(), Agent: agent.Bytes(), N: t.state.View().N, LeaseMs: 30_000,
	}}})
	t.wait(20 * time.Second)
	t.do(event.Agent(agent), &conv.Command{Body: &conv.Command_Accept{Accept: &conv.Accept{R: r.Bytes()}}})
	for _, turn := range d.Turns[1:] {
		by := event.Agent(agent)
		if turn.By == "customer" {
			by = event.Customer(customer)
		}
		t.wait(time.Minute)
		t.do(by, &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: turn.Text}}})
	}
	if to == withAgent {
		return t.err
	}
	t.do(event.Agent(agent), &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{}}})
	if due := t.state.Wake(); !due.IsZero() && t.err == nil {
		t.now = due
		t.decide(entity.Input{By: event.System, Wake: true})
	}
	return t.err
}

// wait advances the time by up to so much.
func (t *generator) wait(most time.Duration) {
	t.now = t.now.Add(time.Duration(t.past.dice.Int64N(int64(most)))).Truncate(time.Millisecond)
}

func (t *generator) do(by event.Author, c *conv.Command) { t.decide(entity.Input{By: by, Body: c}) }

func (t *generator) decide(in entity.Input) {
	if t.err != nil {
		return
	}
	out, err := t.state.Decide(in, &entity.Env{
		Self: t.self, Now: t.now, Config: t.past.Config, ClusterVersion: 1, NextEffect: 1, NewID: t.newID, Number: func() uint64 { return t.number },
	})
	if err != nil {
		t.err = fmt.Errorf("a conversation of the past: %w", err)
		return
	}
	for _, n := range out.Events {
		var e event.Event
		t.end.Next(&e, &n, &in, t.now)
		e.Version = 1 // the version of the decision
		t.state.Evolve(&e)
		t.events = append(t.events, e)
		t.past.Text += int64(len(n.Body.(*conv.Event).GetPosted().GetText()))
	}
}
