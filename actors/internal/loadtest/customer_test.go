package loadtest_test

import (
	"context"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"sync/atomic"
	"time"

	"parley/actors"
	"parley/actors/actornode"
	"parley/actors/internal/threenodes"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

// client is the common part of customers and agents: it creates keys and repeats commands.
type client struct {
	*loadRound
	who  event.Author
	dice *rand.Rand
	name string
	keys uint64
}

func newClient(s *loadRound, name string, n int, who event.Author) client {
	return client{loadRound: s, who: who, name: fmt.Sprint(name, n), dice: rand.New(rand.NewPCG(s.dice.Uint64(), s.dice.Uint64()))}
}

func (c *client) key() (i id.ID) {
	c.keys++
	copy(i[:], c.name)
	binary.BigEndian.PutUint64(i[8:], c.keys)
	return i
}

// ask sends a command through any running node.
func (c *client) ask(target id.Ref, key id.ID, body event.Message) actors.Answer {
	var got chan actors.Answer
	c.pick(c.dice, func(n *threenodes.Node) { got = n.Begin(target, c.who, key, body) })
	return <-got
}

// patience is how long a client repeats a command. Every fault is over long before.
const patience = 5 * time.Minute

// insist repeats a command with one key until it is decided, and sometimes once more. It takes effect once in any case.
// A refusal is not remembered, so a refused command could succeed if it were repeated.
func (c *client) insist(target id.Ref, body event.Message) actors.Answer {
	key := c.key()
	for end := time.Now().Add(patience); ; {
		a := c.ask(target, key, body)
		switch {
		case a.Err == nil:
			if c.dice.IntN(8) == 0 && a.Refusal == nil {
				again := c.ask(target, key, body)
				if again.Refusal != nil {
					c.T.Errorf("%s: accepted, and then answered %v under the same key", c.name, again.Refusal)
				}
			}
			return a
		case !threenodes.Again(a.Err):
			c.T.Errorf("%s: %v", c.name, a.Err)
		case time.Now().After(end):
			c.T.Fatalf("%s, key %d: not decided within %v, %v at last", c.name, c.keys, patience, a.Err)
		}
		pass(time.Duration(20+c.dice.IntN(100)) * time.Millisecond)
	}
}

// view reads an entity through any running node. It returns nil while that is not possible.
func (c *client) view(ref id.Ref) event.Message {
	var from *actornode.Node
	c.pick(c.dice, func(n *threenodes.Node) { from = n.Actors })
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	v, err := from.View(ctx, ref)
	if err != nil {
		return nil
	}
	return v
}

// customer starts a conversation, sends messages and receives events through a gateway.
type customer struct {
	client
	at       int
	where    id.Ref // the conversation
	recorder *recorder
	sent     atomic.Int64 // acknowledged lines
}

func newCustomer(s *loadRound, n int) *customer {
	who := event.Customer(threenodes.ContactRef(n).ID)
	return &customer{client: newClient(s, "customer", n, who), at: n, recorder: &recorder{who: who}}
}

func (c *customer) talk() {
	start := c.StartCommand(c.at, c.name+" begins")
	a := c.insist(threenodes.ContactRef(c.at), start)
	if a.Refusal != nil {
		c.T.Fatalf("%s may not begin: %v", c.name, a.Refusal)
	}
	c.where = id.Ref{Kind: id.Conversation, ID: id.FromBytes(a.Reply.(*ctc.Reply).Conversation)}
	c.acked(c.where, c.name+" begins")
	for i := range lines {
		c.recorder.at(c.loadRound, c.where, c.dice)
		text := fmt.Sprintf("%s line %d", c.name, i)
		if a := c.insist(c.where, post(text)); a.Refusal != nil {
			c.T.Errorf("%s refused: %v", text, a.Refusal)
		}
		c.acked(c.where, text)
		c.sent.Add(1)
		pass(time.Duration(c.dice.IntN(3000)) * time.Millisecond)
	}
}

func post(text string) *conv.Command {
	return &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: text}}}
}
