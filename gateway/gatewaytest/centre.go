package gatewaytest

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"strings"
	"sync"
	"time"

	"parley/actors"
	"parley/actors/actornode"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

// The objects that Seed makes.
var (
	Inbox  = id.ID{1: 1, 15: 1} // pages of Origin may embed it
	Other  = id.ID{1: 1, 15: 2} // pages of every site may embed it
	Queue  = id.ID{1: 2, 15: 1}
	Pool   = id.ID{1: 3, 15: 1}
	Ana    = id.ID{1: 4, 15: 1} // agent
	Bo     = id.ID{1: 4, 15: 2} // agent
	Sofia  = id.ID{1: 4, 15: 3} // supervisor
	Adam   = id.ID{1: 4, 15: 4} // administrator
	Origin = "https://shop.example"
)

// People are the agents that Seed makes.
func People() []*centre.Agent {
	agent := func(i id.ID, name, login string, role centre.Role) *centre.Agent {
		return &centre.Agent{Id: i.Bytes(), Name: name, Login: login, Role: role, Limit: -1, Queues: []*centre.Member{{Queue: Queue.Bytes(), Rank: 1}}}
	}
	return []*centre.Agent{
		agent(Ana, "Ana", "ana", centre.Role_AGENT), agent(Bo, "Bo", "bo", centre.Role_AGENT),
		agent(Sofia, "Sofia", "sofia", centre.Role_SUPERVISOR), agent(Adam, "Adam", "adam", centre.Role_ADMINISTRATOR),
	}
}

// Seed configures two inboxes, one queue and the agents of People, who are all members of the queue.
func Seed(ctx context.Context, n *actornode.Node) error {
	commands := []*cfg.Command{
		{Body: &cfg.Command_PutSettings{PutSettings: &centre.Settings{Name: "Acme", Limit: 4, BreakReasons: []string{"lunch"}}}},
		{Body: &cfg.Command_PutPool{PutPool: &centre.Pool{Id: Pool.Bytes(), Name: "All"}}},
		{Body: &cfg.Command_PutQueue{PutQueue: &centre.Queue{Id: Queue.Bytes(), Name: "Support", Pool: Pool.Bytes()}}},
		{Body: &cfg.Command_PutInbox{PutInbox: &centre.Inbox{Id: Inbox.Bytes(), Name: "Shop", Queue: Queue.Bytes(), Anonymous: true, Peek: true, Rating: true,
			Style: centre.Style_LIVE_RETURN, Origins: []string{Origin}}}},
		{Body: &cfg.Command_PutInbox{PutInbox: &centre.Inbox{Id: Other.Bytes(), Name: "Help", Queue: Queue.Bytes(), Anonymous: true, Style: centre.Style_LIVE_RETURN}}},
	}
	for _, a := range People() {
		commands = append(commands, &cfg.Command{Body: &cfg.Command_PutAgent{PutAgent: a}})
	}
	for _, c := range commands {
		if _, err := ask(ctx, n, id.Ref{Kind: id.Org}, operator, c); err != nil {
			return err
		}
	}
	return nil
}

var operator = event.Author{Kind: event.Actor_OPERATOR}

// ask sends a command past the faults of the backend and waits for its answer.
func ask(ctx context.Context, n *actornode.Node, target id.Ref, by event.Author, body event.Message) (event.Message, error) {
	done := make(chan actors.Answer, 1)
	n.Ask(actors.Ask{Target: target, By: by, Body: body, Deadline: 10 * time.Second, Done: func(a actors.Answer) { done <- a }})
	select {
	case a := <-done:
		if a.Refusal != nil {
			return nil, fmt.Errorf("%v: %w", body, a.Refusal)
		}
		return a.Reply, a.Err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// Do sends a command that has to succeed, past the gateway, and returns the reply.
func (n *Node) Do(by event.Author, target id.Ref, body event.Message) event.Message {
	n.t.Helper()
	reply, err := ask(context.Background(), n.Node, target, by, body)
	if err != nil {
		n.t.Errorf("a command of the test: %v", err)
	}
	return reply
}

// Put adds agents to the configuration, or replaces them. It sends all commands at once: the node then stores many of them together.
func (n *Node) Put(agents ...*centre.Agent) {
	n.t.Helper()
	var all sync.WaitGroup
	for _, a := range agents {
		all.Go(func() { n.Do(operator, id.Ref{Kind: id.Org}, &cfg.Command{Body: &cfg.Command_PutAgent{PutAgent: a}}) })
	}
	all.Wait()
}

// Agent sends an agent's own command.
func (n *Node) Agent(agent id.ID, c *agt.Command) {
	n.t.Helper()
	n.Do(event.Agent(agent), id.Ref{Kind: id.Agent, ID: agent}, c)
}

// Secret is what the n-th customer proves itself with.
func Secret(n byte) string { return base64.RawURLEncoding.EncodeToString([]byte{31: n}) }

// Token signs an agent in for some time. Each number is another token.
func (n *Node) Token(agent id.ID, number byte, life time.Duration) string {
	n.t.Helper()
	secret := make([]byte, 32)
	copy(secret, agent[:])
	secret[31] = number
	hash := sha256.Sum256(n.Config().Agent(agent).Salted(secret))
	n.Do(operator, id.Ref{Kind: id.Agent, ID: agent}, &agt.Command{Body: &agt.Command_OpenToken{OpenToken: &agt.OpenToken{TokenHash: hash[:], ValidMs: life.Milliseconds()}}})
	return "pst_" + hex.EncodeToString(agent[:]) + base64.RawURLEncoding.EncodeToString(secret)
}

// Connect opens a session of an agent without a gateway. Without a session an agent is given no conversations.
func (n *Node) Connect(agent id.ID) {
	n.t.Helper()
	n.Do(operator, id.Ref{Kind: id.Agent, ID: agent}, &agt.Command{Body: &agt.Command_Connected{Connected: &agt.Connected{Session: agent.Bytes()}}})
}

// Begin has a contact begin a conversation.
func (n *Node) Begin(contact id.ID, name, text string) id.ID {
	n.t.Helper()
	reply := n.Do(event.Customer(contact), id.Ref{Kind: id.Contact, ID: contact}, &ctc.Command{Body: &ctc.Command_Start{
		Start: &ctc.Start{Key: contact.Bytes(), Inbox: Inbox.Bytes(), Name: name, Message: &conv.Post{Text: text}}}})
	r, _ := reply.(*ctc.Reply)
	return id.FromBytes(r.GetConversation())
}

// Conversation returns the committed state of a conversation.
func (n *Node) Conversation(c id.ID) *conv.View {
	n.t.Helper()
	v, err := n.Node.View(context.Background(), id.Ref{Kind: id.Conversation, ID: c})
	if err != nil {
		n.t.Errorf("a view of the test: %v", err)
		return &conv.View{}
	}
	return v.(*conv.View)
}

// Keeps reports whether the state or an event of an entity contains a text.
func (n *Node) Keeps(ref id.Ref, text string) bool {
	n.t.Helper()
	view, err := n.Node.View(context.Background(), ref)
	events, herr := n.Node.History(context.Background(), actors.History{Target: ref, Limit: 1000})
	if err != nil || herr != nil {
		n.t.Fatalf("%s: %v, %v", ref, err, herr)
	}
	all := fmt.Sprint(view)
	for _, e := range events {
		all += fmt.Sprint(e.Body)
	}
	return strings.Contains(all, text)
}

// Converse sends a command to a conversation and returns the seq of what it changed.
func (n *Node) Converse(by event.Author, c id.ID, cmd *conv.Command) (seq uint64) {
	n.t.Helper()
	r, _ := n.Do(by, id.Ref{Kind: id.Conversation, ID: c}, cmd).(*conv.Reply)
	return r.GetSeq()
}

// Write adds a message of the customer to a conversation.
func (n *Node) Write(c id.ID, text string) (seq uint64) {
	n.t.Helper()
	contact, known := n.contacts.Load(c)
	if !known {
		contact = id.FromBytes(n.Conversation(c).Contact)
		n.contacts.Store(c, contact)
	}
	return n.Converse(event.Customer(contact.(id.ID)), c, &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: text}}})
}

// Note adds a note of an agent to a conversation.
func (n *Node) Note(agent, c id.ID, text string) (seq uint64) {
	n.t.Helper()
	return n.Converse(event.Agent(agent), c, &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: text, Note: true}}})
}

// Assign gives a conversation to an agent who has a session, whatever the agent holds already.
func (n *Node) Assign(c, agent id.ID) (seq uint64) {
	n.t.Helper()
	return n.Converse(event.Agent(Sofia), c, &conv.Command{Body: &conv.Command_Assign{Assign: &conv.Assign{Agent: agent.Bytes(), Forced: true}}})
}

// Answer adds a message of the agent who has the conversation.
func (n *Node) Answer(agent, c id.ID, text string) (seq uint64) {
	n.t.Helper()
	return n.Converse(event.Agent(agent), c, &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: text}}})
}
