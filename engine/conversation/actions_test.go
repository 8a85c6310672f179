package conversation_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/act"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
)

// acting adds actions to a message or a note.
func acting(post *conv.Command, actions ...*act.Action) *conv.Command {
	return &conv.Command{Body: &conv.Command_PostWithActions{PostWithActions: &conv.PostWithActions{Post: post.GetPost(), Actions: actions}}}
}

func addLabel(l id.ID) *act.Action      { return &act.Action{Do: act.Do_ADD_LABEL, Id: l.Bytes()} }
func assignTo(a id.ID) *act.Action      { return &act.Action{Do: act.Do_ASSIGN, Id: a.Bytes()} }
func moveTo(q id.ID) *act.Action        { return &act.Action{Do: act.Do_TRANSFER, Id: q.Bytes()} }
func withStatus(s string) *act.Action   { return &act.Action{Do: act.Do_SET_STATUS, Status: s} }
func withPriority(p string) *act.Action { return &act.Action{Do: act.Do_SET_PRIORITY, Priority: p} }

func withValue(text string) *act.Action { return &act.Action{Do: act.Do_SET_ATTRIBUTE, Text: text} }

// refusedActions returns the actions that the last step has recorded as refused, with their codes.
func (k *talk) refusedActions() (all []string) {
	for _, e := range k.shown {
		if r := e.Body.(*conv.Event).GetActionRefused(); r != nil {
			all = append(all, r.Action.Do.String()+" "+r.Code)
		}
	}
	return all
}

func TestF42ActionsFollowTheirMessage(t *testing.T) {
	for _, tt := range []struct {
		name    string
		actions []*act.Action
		wrote   string
		refused []string
		status  conv.Status
	}{
		{"labels", []*act.Action{addLabel(refund), addLabel(vip), {Do: act.Do_REMOVE_LABEL, Id: vip.Bytes()}}, "Labelled Labelled Labelled", nil, conv.Status_OPEN},
		{"the status after the priority", []*act.Action{withStatus("on_hold"), withPriority("high")}, "PrioritySet StatusSet", nil, conv.Status_ON_HOLD},
		{"resolved", []*act.Action{withStatus("resolved")}, "Resolved", nil, conv.Status_RESOLVED},
		{"a transfer after the label", []*act.Action{moveTo(sales), addLabel(vip)}, "Labelled Transferred Unassigned Queued", nil, conv.Status_NEW},
		{"parked with another agent", []*act.Action{assignTo(bo), withStatus("pending")}, "StatusSet Assigned", nil, conv.Status_PENDING},
		{"an archived label", []*act.Action{addLabel(outdated), addLabel(vip)}, "ActionRefused Labelled", []string{"ADD_LABEL invalid"}, conv.Status_OPEN},
		{
			"an attribute set and removed", []*act.Action{withValue("plan=gold"), withValue("plan=")},
			"AttributesSet AttributesSet", nil, conv.Status_OPEN,
		},
		{
			"a removed choice", []*act.Action{withValue("plan=silver"), addLabel(vip)},
			"ActionRefused Labelled", []string{"SET_ATTRIBUTE invalid"}, conv.Status_OPEN,
		},
		{"an agent of another queue", []*act.Action{assignTo(stranger)}, "ActionRefused", []string{"ASSIGN not_member"}, conv.Status_OPEN},
		{"a deactivated agent", []*act.Action{assignTo(gone)}, "ActionRefused", []string{"ASSIGN unknown_agent"}, conv.Status_OPEN},
	} {
		t.Run(tt.name, func(t *testing.T) {
			k := twoQueues(opened(t, centre.Style_LIVE_RETURN))
			r := k.do(event.Agent(ana), acting(say("Done"), tt.actions...))
			if got := strings.Join(k.wrote(), " "); got != "Posted "+tt.wrote || !slices.Equal(k.refusedActions(), tt.refused) || k.s.View().Status != tt.status {
				t.Errorf("wrote %s, refused %v, status %v", got, k.refusedActions(), k.s.View().Status)
			}
			if message := k.shown[0]; r.Seq != message.Seq || r.Pub != message.Pub {
				t.Errorf("the answer %v is not about the message", r)
			}
		})
	}
}

func TestF42AnActionOfTheWrongSenderRefusesTheMessage(t *testing.T) {
	for _, tt := range []struct {
		by     id.ID
		action *act.Action
		want   error
	}{
		{bo, withStatus("pending"), conversation.ErrNotOwner},
		{bo, withStatus("resolved"), conversation.ErrNotOwner},
		{bo, assignTo(bo), conversation.ErrNotOwner},
		{bo, moveTo(sales), conversation.ErrNotOwner},
		{stranger, addLabel(vip), conversation.ErrNotMember},
		{stranger, withPriority("low"), conversation.ErrNotMember},
		{stranger, withValue("plan=gold"), conversation.ErrNotMember},
		{ana, withValue("plan"), entity.ErrInvalid},
		{ana, withValue("none=gold"), entity.ErrInvalid},
		{ana, withValue("since=2026-12-31"), entity.ErrInvalid},
		{ana, withStatus("closed"), entity.ErrInvalid},
		{ana, addLabel(name("none")), entity.ErrInvalid},
	} {
		k := twoQueues(opened(t, centre.Style_LIVE_RETURN))
		k.do(event.Agent(ana), note(mentioning(stranger))) // who is mentioned may write notes
		cmd := acting(note("Mine"), tt.action)
		cmd.GetPostWithActions().Refused = []*conv.ActionRefused{{Action: moveTo(sales), Code: "queue_full"}}
		_, err := k.try(event.Agent(tt.by), cmd)
		var refusal *entity.Refusal
		if !errors.Is(err, tt.want) || !errors.As(err, &refusal) || !proto.Equal(refusal.Reply.(*conv.Reply).Action, tt.action) {
			t.Errorf("%v: %v, want %v with the action", tt.action, err, tt.want)
		}
	}
}

// The sender is answered at once, so a later refusal is an event.
func TestF42ALaterRefusalIsRecorded(t *testing.T) {
	for name, tt := range map[string]struct {
		then  func(k *talk)
		want  []string
		owner id.ID
	}{
		"granted": {func(k *talk) { k.granted() }, nil, bo},
		"refused": {func(k *talk) {
			_, reserve := k.reserve()
			if _, err := k.answered(reserve, "full", &agt.Reply{}); err != nil {
				k.t.Fatalf("verdict: %v", err)
			}
		}, []string{"ASSIGN full"}, ana},
		"no answer": {func(k *talk) { k.advance(10 * time.Second) }, []string{"ASSIGN no_answer"}, ana},
		"resolved":  {func(k *talk) { k.do(event.Agent(ana), resolve) }, []string{"ASSIGN ended"}, id.ID{}},
	} {
		k := opened(t, centre.Style_LIVE_RETURN)
		out, err := k.step(entity.Input{By: event.Agent(ana), Body: acting(say("Bo will help you"), assignTo(bo))})
		if err != nil || out.Await != 0 {
			t.Fatalf("%s: %v, awaits %d", name, err, out.Await)
		}
		tt.then(k)
		if owner := id.FromBytes(k.s.View().Agent); !slices.Equal(k.refusedActions(), tt.want) || owner != tt.owner {
			t.Errorf("%s: refused %v, owner %q", name, k.refusedActions(), owner)
		}
	}
}

func TestF42AResolutionCanBeUndoneUnlessTheConversationIsHandedOver(t *testing.T) {
	for want, actions := range map[string][]*act.Action{
		"Posted ResolveScheduled":  {withStatus("resolved")},
		"Posted Resolved Assigned": {withStatus("resolved"), assignTo(bo)},
	} {
		k := opened(t, centre.Style_LIVE_RETURN)
		cmd := acting(say("Bye"), actions...)
		cmd.GetPostWithActions().ResolveAfterMs = 10_000
		k.do(event.Agent(ana), cmd)
		if got := strings.Join(k.wrote(), " "); got != want {
			t.Errorf("wrote %s, want %s", got, want)
		}
	}
}

func TestF42ARequiredAttributeIsSetBeforeTheResolution(t *testing.T) {
	k := opened(t, centre.Style_LIVE_RETURN)
	k.cfg.Queues[support].RequiredAttributes = []string{"plan"}
	cmd := acting(say("Done"), withStatus("resolved"), withValue("plan=gold"))
	k.version = 5
	if _, err := k.try(event.Agent(ana), cmd); !errors.Is(err, entity.ErrClusterVersion) {
		t.Errorf("in cluster version 5: %v", err)
	}
	k.version = 6
	k.do(event.Agent(ana), cmd)
	if got := strings.Join(k.wrote(), " "); got != "Posted AttributesSet Resolved" {
		t.Errorf("wrote %s", got)
	}
}

func TestF42ActionsNeedClusterVersion4(t *testing.T) {
	k := opened(t, centre.Style_LIVE_RETURN)
	k.version = 3
	if _, err := k.try(event.Agent(ana), acting(say("Done"), addLabel(vip))); !errors.Is(err, entity.ErrClusterVersion) {
		t.Errorf("got %v", err)
	}
}

func TestAConversationHasTheChannelOfItsFirstMessage(t *testing.T) {
	for _, tt := range []struct {
		via     string
		version uint32
		want    conv.Channel
	}{{"", 4, conv.Channel_WEB}, {"email", 4, conv.Channel_EMAIL}, {"email", 3, conv.Channel_CHANNEL_UNSET}} {
		k, begin := newTalk(t), start(centre.Style_MESSAGING)
		k.version, begin.GetStart().Message.Via = tt.version, tt.via
		k.do(event.Entity(id.Ref{Kind: id.Contact, ID: contact}), begin)
		k.do(customer, say("In the chat"))
		if got := k.s.View().Channel; got != tt.want {
			t.Errorf("via %q in version %d: %v", tt.via, tt.version, got)
		}
	}
}
