// Package wire translates events, views and configuration of the engine into the types of the protocol.
package wire

import (
	"cmp"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
)

// Scope contains what a translation needs in addition to the event: the conversation and its customer, and the configuration,
// which contains the names.
type Scope struct {
	Reader   centre.Reader // decides how agents are named
	Conv     id.ID
	Contact  id.ID
	Customer string // name of the customer; empty if anonymous
	Config   *centre.Config
	View     *conv.View // nil: nothing is deleted, and nobody is invited
	Original bool       // the reader still gets their text
	Viewer   id.ID      // the agent who reads; zero reads no notes to one agent
}

// agentName returns the name of an agent, or an empty string if the configuration does not contain the agent.
func (s *Scope) agentName(agent id.ID) string { return s.Reader.AgentName(s.Config.Agent(agent)) }

// publicName returns the name under which automatic messages appear in the conversation.
func (s *Scope) publicName() string {
	return s.Config.PublicName(s.Config.Inbox(id.FromBytes(s.View.GetInbox())))
}

// Named returns id and name of an agent, of the API key of a program, of a bot, or of a rule.
func Named(who id.ID, c *centre.Config) protocol.Named {
	a := c.Agent(who)
	if a == nil && c.APIKeys[who].OfBot() {
		return botNamed(who.Bytes(), c)
	}
	if a == nil && c.APIKeys[who] != nil {
		return protocol.Named{ID: id.Format(id.APIKey, who), Name: c.APIKeys[who].Name}
	}
	if a == nil && c.Rules[who] != nil {
		return protocol.Named{ID: RuleID(c.Rules[who]), Name: c.Rules[who].Name}
	}
	return protocol.Named{ID: id.Format(id.Agent, who), Name: a.GetName()}
}

func (s *Scope) agent(b []byte) protocol.Named {
	who := id.FromBytes(b)
	n := Named(who, s.Config)
	n.Name = cmp.Or(s.agentName(who), n.Name)
	return n
}

func (s *Scope) agentOrNone(b []byte) *protocol.Named {
	if len(b) == 0 {
		return nil
	}
	n := s.agent(b)
	return &n
}

func (s *Scope) queue(b []byte) protocol.Named {
	q := id.FromBytes(b)
	return protocol.Named{ID: id.Format(id.Queue, q), Name: s.Config.Queue(q).GetName()}
}
