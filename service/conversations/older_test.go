package conversations_test

import (
	"context"
	"encoding/json"
	"strings"
	"testing"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/backend"
	"parley/service/commands"
)

// olderNode leads a closed conversation of a contact who also has a resolved one. It does not know the field Beside, so it
// takes a message with that field for another message.
type olderNode struct {
	backend.Backend
	contact, resolved id.ID
}

func (n olderNode) Ask(a actors.Ask) {
	answer := actors.Answer{Refusal: entity.Refuse("conversation_open", ""), Reply: &conv.Reply{Conversation: n.resolved.Bytes()}}
	if len(a.Body.(*conv.Command).GetPost().Beside) > 0 {
		answer = actors.Answer{Err: actors.ErrKeyReused}
	}
	a.Done(answer)
}

func (n olderNode) View(context.Context, id.Ref) (event.Message, error) {
	return &conv.View{Id: n.resolved.Bytes(), Contact: n.contact.Bytes(), Status: conv.Status_RESOLVED, Number: 7}, nil
}

func (n olderNode) Config() *centre.Config { return &centre.Config{} }

// During an upgrade an older node refuses a message as it did before.
func TestMessageToAClosedConversationOfAnOlderNode(t *testing.T) {
	now := time.Now()
	n := olderNode{contact: id.ID{1}, resolved: id.ID{2}}
	x := &service.Exec{
		Env:    &service.Env{Backend: n, Now: func() time.Time { return now }, TextLimit: 100},
		Caller: &service.Caller{Role: service.Customer, ID: n.contact}, Key: id.V7(now, [10]byte{}),
	}
	send := commands.New(x.Env, commands.Options{}).Table.Find("send")
	body, bad := send.Admit(x, json.RawMessage(`{"conv":"`+id.Format(id.Conversation, id.ID{3})+`","text":"Hello"}`))
	if bad != nil {
		t.Fatal(bad)
	}
	answered := make(chan *protocol.Error, 1)
	send.Run(t.Context(), x, body, func(_ any, err *protocol.Error) { answered <- err })
	if err := <-answered; err == nil || err.Code != "conversation_open" || err.Details["conv"] != id.Format(id.Conversation, n.resolved) {
		t.Errorf("answered %+v, want conversation_open with the resolved one", err)
	}
}

// nodeWithoutActions refuses a command that it does not know, as a conversation of an older release does.
type nodeWithoutActions struct{ olderNode }

func (nodeWithoutActions) Ask(a actors.Ask) {
	if a.Body.(*conv.Command).GetPost() != nil {
		a.Done(actors.Answer{Reply: &conv.Reply{}})
		return
	}
	a.Done(actors.Answer{Refusal: entity.ErrUnknownCommand})
}

func (nodeWithoutActions) Config() *centre.Config {
	return &centre.Config{Agents: map[id.ID]*centre.Agent{{4}: {Role: centre.Role_ADMINISTRATOR}}}
}

// During an upgrade an older node does not accept a message without its actions.
func TestMessageWithActionsToAnOlderNode(t *testing.T) {
	x := &service.Exec{
		Env:    &service.Env{Backend: nodeWithoutActions{}, Now: time.Now, TextLimit: 100},
		Caller: &service.Caller{Role: service.Administrator, ID: id.ID{4}},
	}
	body := &protocol.Send{Conv: id.Format(id.Conversation, id.ID{3}), Text: "Done", Actions: []protocol.Action{{Do: "set_status", Value: "pending"}}}
	answered := make(chan *protocol.Error, 1)
	commands.New(x.Env, commands.Options{}).Table.Find("send").Run(t.Context(), x, body, func(_ any, err *protocol.Error) { answered <- err })
	if err := <-answered; err == nil || err.Code != "cluster_version" || !strings.Contains(err.Message, "all nodes are upgraded") {
		t.Errorf("answered %+v, want cluster_version with the advice to upgrade", err)
	}
}
