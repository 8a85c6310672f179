package threenodes

import (
	"context"
	"encoding/binary"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/org"
)

// Operator is the author of changes to the configuration.
var Operator = event.Author{Kind: event.Actor_OPERATOR}

// Named returns an id that consists of the text.
func Named(s string) (i id.ID) {
	copy(i[:], s)
	return i
}

// Objects that Seed creates. Agents and contacts are numbered from 0.
var (
	Queue = id.Ref{Kind: id.Queue, ID: Named("queue")}
	Inbox = Named("inbox")
	Pool  = Named("pool")
)

// AgentRef returns the n-th agent.
func AgentRef(n int) id.Ref { return numbered(id.Agent, "agent", n) }

// ContactRef returns the n-th contact.
func ContactRef(n int) id.Ref { return numbered(id.Contact, "contact", n) }

func numbered(k id.Kind, name string, n int) id.Ref {
	i := Named(name)
	binary.BigEndian.PutUint32(i[12:], uint32(n+1))
	return id.Ref{Kind: k, ID: i}
}

// Key returns a new client key.
func (c *Cluster) Key() (i id.ID) {
	copy(i[:], "key")
	binary.BigEndian.PutUint64(i[8:], c.keys.Add(1))
	return i
}

// Ask sends a command with a new key and waits for the answer.
func (n *Node) Ask(target id.Ref, by event.Author, body event.Message) actors.Answer {
	return n.AskKey(target, by, n.Key(), body)
}

// AskKey is like Ask with a given key.
func (n *Node) AskKey(target id.Ref, by event.Author, key id.ID, body event.Message) actors.Answer {
	return <-n.Begin(target, by, key, body)
}

// Begin sends a command and returns a channel for the answer.
func (n *Node) Begin(target id.Ref, by event.Author, key id.ID, body event.Message) chan actors.Answer {
	got := make(chan actors.Answer, 2)
	n.Actors.Ask(actors.Ask{Target: target, By: by, Key: key, Body: body, Done: func(a actors.Answer) { got <- a }})
	return got
}

// Must is like Ask for a command that must not be refused.
func (n *Node) Must(target id.Ref, by event.Author, body event.Message) event.Message {
	n.T.Helper()
	a := n.Ask(target, by, body)
	if a.Err != nil || a.Refusal != nil {
		n.T.Fatalf("node %d, %s refused %v: %v %v", n.Index, target, body, a.Err, a.Refusal)
	}
	return a.Reply
}

// Seed creates a contact centre with one pool, one queue, one inbox and some agents.
func (n *Node) Seed(agents int) {
	n.T.Helper()
	put := func(c *cfg.Command) { n.T.Helper(); n.Must(org.Self, Operator, c) }
	put(&cfg.Command{Body: &cfg.Command_PutSettings{PutSettings: &centre.Settings{Name: "shop", BreakReasons: []string{"lunch"}}}})
	put(&cfg.Command{Body: &cfg.Command_PutPool{PutPool: &centre.Pool{Id: Pool.Bytes(), Name: "all"}}})
	put(&cfg.Command{Body: &cfg.Command_PutQueue{PutQueue: &centre.Queue{Id: Queue.ID.Bytes(), Name: "support", Pool: Pool.Bytes()}}})
	put(&cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: &centre.Inbox{Id: Inbox.Bytes(), Name: "site", Style: centre.Style_LIVE_RETURN,
		Queue: Queue.ID.Bytes(), Anonymous: true, Rating: true}}})
	for i := range agents {
		put(&cfg.Command{Body: &cfg.Command_PutAgent{PutAgent: &centre.Agent{Id: AgentRef(i).ID.Bytes(), Name: "Agent", Login: "agent" + string(rune('a'+i)),
			Role: centre.Role_AGENT, Limit: -1, Queues: []*centre.Member{{Queue: Queue.ID.Bytes()}}}}})
	}
}

// Accepts signs an agent in and makes it available.
func (n *Node) Accepts(agent int) {
	n.T.Helper()
	a := AgentRef(agent)
	n.Must(a, event.Agent(a.ID), &agt.Command{Body: &agt.Command_Connected{Connected: &agt.Connected{Session: AgentSession(agent).Bytes()}}})
	n.Must(a, event.Agent(a.ID), &agt.Command{Body: &agt.Command_SetPresence{SetPresence: &agt.SetPresence{Presence: agt.Presence_ACCEPTING}}})
}

// AgentSession returns the session of an agent.
func AgentSession(n int) id.ID { return numbered(id.Agent, "session-a", n).ID }

// ContactSession returns the session of a contact.
func ContactSession(n int) id.ID { return numbered(id.Contact, "session-c", n).ID }

// StartCommand returns the command that starts a conversation of a contact.
func (c *Cluster) StartCommand(contact int, text string) *ctc.Command {
	return &ctc.Command{Body: &ctc.Command_Start{Start: &ctc.Start{Inbox: Inbox.Bytes(), Name: "Cora", Key: c.Key().Bytes(),
		Message: &conv.Post{Text: text}, Session: ContactSession(contact).Bytes()}}}
}

// Starts starts a conversation of a contact.
func (n *Node) Starts(contact int) id.Ref {
	n.T.Helper()
	c := ContactRef(contact)
	reply := n.Must(c, event.Customer(c.ID), n.StartCommand(contact, "hello")).(*ctc.Reply)
	return id.Ref{Kind: id.Conversation, ID: id.FromBytes(reply.Conversation)}
}

// Conversation returns the view of a conversation on this node.
func (n *Node) Conversation(c id.Ref) *conv.View {
	n.T.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	v, err := n.Actors.View(ctx, c)
	if err != nil {
		n.T.Fatalf("node %d, view of %s: %v", n.Index, c, err)
	}
	return v.(*conv.View)
}
