// Package explorer explores the states that conversations, agents and queues can reach together when messages are reordered,
// lost, duplicated and delayed. It looks for reservations that leak and conversations that are stuck.
//
// A random simulation would reach the same few thousand states again and again, and its failures
// would have a thousand steps. The explorer numbers each state of an entity, each message and each
// verdict, and computes each decision once. 500,000 distinct states take about ten CPU seconds.
// The detection of repeated effects is off, so a message that arrives again is decided again.
package explorer

import (
	"encoding/binary"
	"time"

	"parley/engine/agent"
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/queue"
)

// Two conversations, two queues, and two agents who serve both queues. The supervisor who assigns conversations by hand is
// no entity here.
const (
	conv0 = iota
	conv1
	agent0
	agent1
	queue0
	queue1
	entities
)

// start is the time of every step except deadlines, which fire in any order, each at its own time. So no two states differ
// only in their age.
var start = time.Date(2026, 1, 5, 9, 0, 0, 0, time.UTC)

func num(n uint64) id.ID {
	var i id.ID
	binary.BigEndian.PutUint64(i[8:], n)
	return i
}

var (
	boss = num(30)
	site = [2]id.ID{num(31), num(32)} // of the two conversations: one ends permanently, one may return
	refs = [entities]id.Ref{
		{Kind: id.Conversation, ID: num(1)}, {Kind: id.Conversation, ID: num(2)},
		{Kind: id.Agent, ID: num(11)}, {Kind: id.Agent, ID: num(12)},
		{Kind: id.Queue, ID: num(21)}, {Kind: id.Queue, ID: num(22)},
	}
	types = [entities]entity.Type{
		conversation.Type(), conversation.Type(), agent.Type(), agent.Type(), queue.Type(), queue.Type(),
	}
	queueOf   = [2]int{queue0, queue1} // of the two conversations
	customers = [2]id.ID{num(41), num(42)}
)

// reservation is the n-th random r of a walk.
func reservation(n uint8) id.ID { return num(1000 + uint64(n)) }

// who returns the number of an entity, -1 for a contact, which is not simulated.
func who(r id.Ref) int {
	for i, x := range refs {
		if x == r {
			return i
		}
	}
	return -1
}

// config gives each agent capacity for one conversation of each kind, so that both agents are needed.
func config() *centre.Config {
	c := &centre.Config{
		Version:  1,
		Settings: &centre.Settings{Limit: 1, TicketLimit: 1},
		Inboxes: map[id.ID]*centre.Inbox{
			site[0]: {Id: site[0].Bytes(), Style: centre.Style_LIVE}, site[1]: {Id: site[1].Bytes(), Style: centre.Style_LIVE_RETURN},
		},
		Queues: map[id.ID]*centre.Queue{},
		Agents: map[id.ID]*centre.Agent{boss: {Id: boss.Bytes(), Role: centre.Role_SUPERVISOR}},
	}
	for _, q := range queueOf {
		i := refs[q].ID
		c.Queues[i] = &centre.Queue{Id: i.Bytes(), FirstReplyMs: centre.Off, NextReplyMs: centre.Off}
	}
	for _, a := range []int{agent0, agent1} {
		i := refs[a].ID
		c.Agents[i] = &centre.Agent{Id: i.Bytes(), Limit: -1, Role: centre.Role_AGENT, Queues: []*centre.Member{
			{Queue: refs[queue0].ID.Bytes()}, {Queue: refs[queue1].ID.Bytes()}}}
	}
	return c
}

// opening lists the inputs before a walk: two customers begin conversations, the second one perhaps by e-mail, and two agents connect and
// accept work.
func opening(ticket bool) []stepInput {
	var in []stepInput
	for c, q := range queueOf {
		kind := conv.Kind_KIND_LIVE
		if ticket && c == 1 {
			kind = conv.Kind_KIND_TICKET
		}
		in = append(in, stepInput{to: c, by: event.Entity(id.Ref{Kind: id.Contact, ID: customers[c]}), body: &conv.Command{
			Body: &conv.Command_Start{Start: &conv.Start{Contact: customers[c].Bytes(), Inbox: site[c].Bytes(), Queue: refs[q].ID.Bytes(), Kind: kind, Topic: topic,
				Message: &conv.Post{Text: "hello"}}}}})
	}
	for _, a := range []int{agent0, agent1} {
		in = append(in, stepInput{to: a, by: event.Agent(refs[a].ID), body: connect()},
			stepInput{to: a, by: event.Agent(refs[a].ID), body: presence(agt.Presence_ACCEPTING)})
	}
	return in
}

type stepInput struct {
	to   int
	by   event.Author
	body event.Message
}

func connect() *agt.Command {
	return &agt.Command{Body: &agt.Command_Connected{Connected: &agt.Connected{Session: num(50).Bytes()}}}
}

func presence(p agt.Presence) *agt.Command {
	return &agt.Command{Body: &agt.Command_SetPresence{SetPresence: &agt.SetPresence{Presence: p}}}
}
