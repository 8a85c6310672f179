package loadtest_test

import (
	"fmt"
	"time"

	"parley/actors"
	"parley/actors/internal/threenodes"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
)

// simulatedAgent is a connected agent that accepts offers, writes answers and records the assigned conversations.
type simulatedAgent struct {
	client
	self      id.Ref
	at        int
	said      map[id.ID]int
	recorders map[id.ID]*recorder
}

func newDesk(s *loadRound, n int) *simulatedAgent {
	self := threenodes.AgentRef(n)
	return &simulatedAgent{client: newClient(s, "agent", n, event.Agent(self.ID)), self: self, at: n, said: map[id.ID]int{}, recorders: map[id.ID]*recorder{}}
}

// serve works until the customers have sent all messages.
func (d *simulatedAgent) serve() {
	beat := time.Now()
	for over := false; !over; {
		select {
		case <-d.done:
			over = true
		case <-time.After(time.Duration(100+d.dice.IntN(300)) * time.Millisecond):
		}
		if now := time.Now(); !now.Before(beat) {
			beat = now.Add(5 * time.Second)
			d.pick(d.dice, func(n *threenodes.Node) {
				n.Actors.Beat([]actors.SessionPair{{Entity: d.self, Session: threenodes.AgentSession(d.at)}})
			})
		}
		v, _ := d.view(d.self).(*agt.View)
		if v == nil {
			continue
		}
		if v.Presence != agt.Presence_ACCEPTING || !v.Connected {
			d.comes()
		}
		for _, r := range v.Reservations {
			d.look(r)
		}
	}
}

// comes connects the agent and accepts offers, also after the agent was disconnected because its gateways failed.
func (d *simulatedAgent) comes() {
	d.insist(d.self, &agt.Command{Body: &agt.Command_Connected{Connected: &agt.Connected{Session: threenodes.AgentSession(d.at).Bytes()}}})
	d.insist(d.self, &agt.Command{Body: &agt.Command_SetPresence{SetPresence: &agt.SetPresence{Presence: agt.Presence_ACCEPTING}}})
}

// look accepts most offers and answers in accepted conversations.
func (d *simulatedAgent) look(r *agt.Reservation) {
	talk := id.Ref{Kind: id.Conversation, ID: id.FromBytes(r.Conversation)}
	if !r.Confirmed {
		if d.dice.IntN(20) > 0 { // otherwise it lapses
			d.insist(talk, &conv.Command{Body: &conv.Command_Accept{Accept: &conv.Accept{R: r.R}}}) // void in the meantime, which is fine
		}
		return
	}
	e := d.recorders[talk.ID]
	if e == nil {
		e = &recorder{who: d.who}
		d.recorders[talk.ID] = e
	}
	e.at(d.loadRound, talk, d.dice)
	if d.dice.IntN(4) == 0 && d.said[talk.ID] < lines {
		d.said[talk.ID]++
		text := fmt.Sprintf("%s answers %s %d", d.name, talk.ID, d.said[talk.ID])
		if a := d.insist(talk, post(text)); a.Refusal == nil {
			d.acked(talk, text)
		}
	}
}
