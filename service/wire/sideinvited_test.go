package wire_test

import (
	"strings"
	"testing"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/service/wire"
)

func TestAnInvitedAgentGetsSideConversationsByAccepting(t *testing.T) {
	agent, config := id.ID{1}, &centre.Config{}
	scope := func(subject string, invitations ...*conv.Invitation) *wire.Scope {
		v := &conv.View{Invitations: invitations, Sides: []*conv.SideThread{{Id: 1, Subject: subject}}}
		s := wire.ScopeOf(centre.AgentReader, v, config)
		s.Viewer = agent
		return s
	}
	open := &conv.Invitation{Agent: agent.Bytes(), Until: 1}
	invited := scope("Parcel", open)
	mail := &conv.Event{Body: &conv.Event_Mail{Mail: &conv.Mail{Kind: conv.MailKind_SIDE}}}
	if wire.Row(invited.View, config, agent, nil).Sides != nil ||
		wire.Event(invited, &event.Event{Body: mail}).Ev != "other" {
		t.Error("the agent gets the side conversation or its delivery")
	}
	for change, s := range map[string]*wire.Scope{
		"renamed":  scope("Parcel 2", open),
		"declined": scope("Parcel"),
		"accepted": scope("Parcel", &conv.Invitation{Agent: agent.Bytes()}),
	} {
		set := string(new(wire.Differ).RowFor(s, invited.View))
		if strings.Contains(set, "Parcel") != (change == "accepted") {
			t.Errorf("%s: %s", change, set)
		}
	}
}
