package conversation_test

import (
	"errors"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
)

// parked is a conversation that ana answered and parked.
func parked(t fataler, s conv.Status, until string) *talk {
	t.Helper()
	k := opened(t, centre.Style_LIVE)
	k.do(event.Agent(ana), say("I will ask our supplier."))
	k.do(event.Agent(ana), setStatus(s, until))
	return k
}

// returned lets ana have room for the customer.
func (k *talk) returned(t *testing.T) {
	t.Helper()
	r, reserve := k.reserve()
	if c := reserve.Body.(*agt.Command).GetReserve(); !c.Returning || c.WithinLimits || reserve.Target.ID != ana {
		t.Fatalf("reserve %v of %v: a return goes beyond the limit", c, reserve.Target)
	}
	k.do(fromAgent, offer(r, ana, k.s.View().N))
	k.expect(t, []string{"Assigned"}, []string{"agent.Confirm"})
	k.is(t, conv.Status_OPEN, conv.Route_ASSIGNED, ana)
}

var parkedStatuses = []conv.Status{conv.Status_PENDING, conv.Status_ON_HOLD, conv.Status_SNOOZED}

func TestT12AParkedConversationUsesNoCapacity(t *testing.T) {
	for _, s := range parkedStatuses {
		t.Run(s.String(), func(t *testing.T) {
			k := opened(t, centre.Style_LIVE)
			k.do(event.Agent(ana), setStatus(s, ""))
			k.expect(t, []string{"StatusSet"}, []string{"agent.Release PARKED"})
			k.is(t, s, conv.Route_IDLE, none)
			if k.shown[0].Pub != 0 {
				t.Error("customers are told")
			}
			k.do(event.Agent(ana), setStatus(s, ""))
			k.expect(t, nil, nil)
			k.do(event.Agent(ana), say("Are you still there?"))
			k.is(t, s, conv.Route_IDLE, none)
			if _, err := k.try(event.Agent(bo), say("Hello")); !errors.Is(err, conversation.ErrNotOwner) {
				t.Errorf("somebody else writes: %v", err)
			}
		})
	}
}

func TestT12SettingItAgainChangesTheEndOfTheSnooze(t *testing.T) {
	k := parked(t, conv.Status_SNOOZED, "tomorrow")
	k.do(event.Agent(ana), setStatus(conv.Status_SNOOZED, "next_week"))
	k.expect(t, []string{"StatusSet"}, nil)
	if end := time.UnixMilli(k.s.View().SnoozedUntil).UTC(); !end.Equal(time.Date(2023, 11, 20, 9, 0, 0, 0, time.UTC)) {
		t.Errorf("until %v", end)
	}
	k.do(event.Agent(ana), setStatus(conv.Status_PENDING, ""))
	if k.expect(t, []string{"StatusSet"}, nil); !k.s.Wake().IsZero() {
		t.Errorf("pending, and wakes at %v", k.s.Wake())
	}
}

func TestT14ACustomersMessageOpensAParkedConversation(t *testing.T) {
	for _, s := range parkedStatuses {
		t.Run(s.String(), func(t *testing.T) {
			k := parked(t, s, "")
			k.do(customer, say("Here is the number."))
			k.expect(t, []string{"Posted", "Reopened", "Seeking"}, []string{"agent.Reserve"})
			k.returned(t)
		})
	}
}

func TestT15TheAgentOfAParkedConversationIsGone(t *testing.T) {
	k := parked(t, conv.Status_PENDING, "")
	k.do(customer, say("Here is the number."))
	_, reserve := k.reserve()
	if _, err := k.answered(reserve, "offline", &agt.Reply{Presence: agt.Presence_OFFLINE}); err != nil {
		t.Fatal(err)
	}
	k.expect(t, []string{"SeekEnded", "Queued"}, []string{"queue.Enqueue 3", "agent.Expect"})
	if !k.s.View().Rank.Head {
		t.Error("not at the head of the queue")
	}
}

func TestT16ASnoozeEnds(t *testing.T) {
	k := parked(t, conv.Status_SNOOZED, "tomorrow")
	end := time.Date(2023, 11, 15, 9, 0, 0, 0, time.UTC) // it began on 14 November at 22:13
	k.advance(end.Add(-time.Millisecond).Sub(k.now))
	k.is(t, conv.Status_SNOOZED, conv.Route_IDLE, none)
	k.advance(time.Millisecond)
	k.expect(t, []string{"Reopened", "Seeking"}, []string{"agent.Reserve"})
	k.returned(t)
	if !k.s.Wake().IsZero() {
		t.Errorf("wakes again at %v", k.s.Wake())
	}
}

func TestT16AfterASnoozeTheAgentHasToAct(t *testing.T) {
	for name, act := range map[string]*conv.Command{
		"a reply":      {Body: &conv.Command_Post{Post: &conv.Post{Text: "Has the parcel arrived?"}}},
		"a new status": setStatus(conv.Status_PENDING, ""),
	} {
		k := parked(t, conv.Status_SNOOZED, "2023-11-14T23:00")
		end := time.Date(2023, 11, 14, 23, 0, 0, 0, time.UTC)
		k.advance(end.Sub(k.now))
		k.returned(t)
		if at := k.s.View().SnoozeEndedAt; at != end.UnixMilli() {
			t.Errorf("the snooze ended at %d, want %d", at, end.UnixMilli())
		}
		k.do(event.Agent(ana), act)
		if at := k.s.View().SnoozeEndedAt; at != 0 {
			t.Errorf("after %s the snooze still ended at %d", name, at)
		}
	}
}

func TestT16ASnoozeUntilAReplyHasNoEnd(t *testing.T) {
	k := parked(t, conv.Status_SNOOZED, "reply")
	if !k.s.Wake().IsZero() {
		t.Fatalf("wakes at %v", k.s.Wake())
	}
}

func TestT16ASnoozeEndsWhileTheResolutionCanBeUndone(t *testing.T) {
	k := parked(t, conv.Status_SNOOZED, "2023-11-14T22:14")
	k.now = began.Add(35 * time.Second)
	k.do(event.Agent(ana), undoable)
	k.advance(10 * time.Second)
	k.is(t, conv.Status_CLOSED, conv.Route_IDLE, none)
}

func TestASnoozeEndsInTheFuture(t *testing.T) {
	tests := []struct {
		until string
		want  error
	}{
		{"2023-11-14T22:13", conversation.ErrSnooze},
		{"1700000000000", conversation.ErrSnooze},
		{"2024-11-14T09:00", conversation.ErrSnooze},
		{"2024-11-13T09:00", nil},
		{"soon", entity.ErrInvalid},
	}
	for _, tt := range tests {
		k := opened(t, centre.Style_LIVE)
		if _, err := k.try(event.Agent(ana), setStatus(conv.Status_SNOOZED, tt.until)); !errors.Is(err, tt.want) {
			t.Errorf("%s: %v, want %v", tt.until, err, tt.want)
		}
	}
}

func TestT13ResolveAParkedConversation(t *testing.T) {
	k := parked(t, conv.Status_ON_HOLD, "")
	k.do(event.Agent(ana), setStatus(conv.Status_RESOLVED, ""))
	k.expect(t, []string{"Resolved", "Closed"}, []string{"Ended to contact"})
}

func TestT26TheCustomerEndsAParkedConversation(t *testing.T) {
	k := parked(t, conv.Status_PENDING, "")
	k.do(customer, end)
	k.expect(t, []string{"Resolved", "Closed"}, []string{"Ended to contact"})
	if v := k.s.View(); v.CloseReason != conv.CloseReason_BY_CUSTOMER || !v.Survey {
		t.Errorf("view %v", v)
	}
}

func TestT19OpenAParkedConversation(t *testing.T) {
	t.Run("who has it", func(t *testing.T) {
		k := parked(t, conv.Status_ON_HOLD, "")
		k.do(event.Agent(ana), setStatus(conv.Status_OPEN, ""))
		r, reserve := k.reserve()
		if !reserve.Body.(*agt.Command).GetReserve().Forced {
			t.Error("only within the limit")
		}
		k.do(fromAgent, offer(r, ana, 2))
		k.expect(t, []string{"Assigned"}, []string{"agent.Confirm"})
	})
	t.Run("a colleague", func(t *testing.T) {
		k := parked(t, conv.Status_ON_HOLD, "")
		if _, err := k.try(event.Agent(bo), setStatus(conv.Status_OPEN, "")); !errors.Is(err, conversation.ErrNotOwner) {
			t.Error(err)
		}
	})
	t.Run("a supervisor becomes the assignee", func(t *testing.T) {
		k := parked(t, conv.Status_ON_HOLD, "")
		k.do(event.Agent(sue), setStatus(conv.Status_OPEN, ""))
		r, _ := k.reserve()
		k.do(fromAgent, offer(r, sue, 2))
		k.is(t, conv.Status_OPEN, conv.Route_ASSIGNED, sue)
	})
}

func TestT28TheAgentOfAParkedConversationHasLeft(t *testing.T) {
	k := parked(t, conv.Status_ON_HOLD, "")
	k.cfg.Agents[ana].Deactivated = true
	k.do(event.Agent(bo), setStatus(conv.Status_OPEN, ""))
	r, _ := k.reserve()
	k.do(fromAgent, offer(r, bo, 2))
	k.is(t, conv.Status_OPEN, conv.Route_ASSIGNED, bo)
}

func TestT29AssignAParkedConversation(t *testing.T) {
	k := parked(t, conv.Status_SNOOZED, "tomorrow")
	k.do(event.Agent(ana), assign(bo))
	k.expect(t, []string{"Assigned"}, nil)
	k.is(t, conv.Status_SNOOZED, conv.Route_IDLE, none)
	k.do(event.Agent(bo), say("I will call you tomorrow."))
}

func TestT30GiveAParkedConversationBack(t *testing.T) {
	k := parked(t, conv.Status_SNOOZED, "tomorrow")
	k.do(event.Agent(ana), unassign)
	k.expect(t, []string{"Unassigned", "Queued"}, []string{"queue.Enqueue 2"})
	if v := k.s.View(); v.Rank.SinceMs != began.UnixMilli() || v.SnoozedUntil != 0 {
		t.Errorf("view %v", v)
	}
}

func TestWhoMayPark(t *testing.T) {
	tests := []struct {
		name string
		make func(t fataler, s centre.Style) *talk
		by   event.Author
		want error
	}{
		{"a supervisor", opened, event.Agent(sue), nil},
		{"a colleague", opened, event.Agent(bo), conversation.ErrNotOwner},
		{"the customer", opened, customer, entity.ErrForbidden},
		{"while it waits", begun, event.Agent(sue), conversation.ErrNotOwner},
		{"resolved", resolved, event.Agent(ana), conversation.ErrEnded},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			k := tt.make(t, centre.Style_LIVE_RETURN)
			if _, err := k.try(tt.by, setStatus(conv.Status_PENDING, "")); !errors.Is(err, tt.want) {
				t.Errorf("%v, want %v", err, tt.want)
			}
		})
	}
}

func TestStatusesThatNobodyChooses(t *testing.T) {
	k := opened(t, centre.Style_LIVE)
	for _, s := range []conv.Status{conv.Status_STATUS_UNSET, conv.Status_NEW, conv.Status_CLOSED} {
		if _, err := k.try(event.Agent(ana), setStatus(s, "")); !errors.Is(err, entity.ErrInvalid) {
			t.Errorf("%v: %v", s, err)
		}
	}
	if _, err := k.try(event.Agent(ana), setStatus(conv.Status_PENDING, "tomorrow")); !errors.Is(err, entity.ErrInvalid) {
		t.Errorf("pending until tomorrow: %v", err)
	}
}

// An older node in the cluster could not read the events.
func TestStatusesNeedTheClusterVersion(t *testing.T) {
	k := opened(t, centre.Style_LIVE)
	k.version = 2
	for _, c := range []*conv.Command{setStatus(conv.Status_PENDING, ""), setPriority(1)} {
		if _, err := k.try(event.Agent(ana), c); !errors.Is(err, entity.ErrClusterVersion) {
			t.Errorf("%v: %v", c, err)
		}
	}
}

func TestPriority(t *testing.T) {
	k := begun(t, centre.Style_LIVE)
	k.do(event.Agent(bo), setPriority(1))
	k.expect(t, []string{"PrioritySet", "Queued"}, []string{"queue.Enqueue 2"})
	if rank := k.last[0].Body.(*que.Command).GetEnqueue().Rank; rank.Priority != 1 || rank.SinceMs != began.UnixMilli() {
		t.Errorf("the queue is told %v", rank)
	}
	k.do(event.Agent(bo), setPriority(1))
	k.expect(t, nil, nil)
	k.do(fromAgent, offer(r1, ana, 2))
	k.do(event.Agent(bo), setPriority(4))
	k.expect(t, []string{"PrioritySet"}, nil)
	k.do(event.Agent(ana), decline(r1))
	if rank := k.last[1].Body.(*que.Command).GetEnqueue().Rank; rank.Priority != 4 {
		t.Errorf("after the offer the queue is told %v", rank)
	}
	for by, want := range map[event.Author]error{event.Agent(stranger): conversation.ErrNotMember, event.Agent(admin): nil, customer: entity.ErrForbidden} {
		if _, err := k.try(by, setPriority(2)); !errors.Is(err, want) {
			t.Errorf("%v: %v, want %v", by, err, want)
		}
	}
	if _, err := k.try(event.Agent(bo), setPriority(5)); !errors.Is(err, entity.ErrInvalid) {
		t.Error(err)
	}
}

// The customer rated it, came back, and it is resolved again: the rating stands (F22).
func TestF22ResolveAgainRepeatsNoSurvey(t *testing.T) {
	k := resolved(t, centre.Style_LIVE_RETURN)
	k.do(customer, rate(3))
	k.do(customer, say("Thanks!"))
	k.returned(t)
	k.do(event.Agent(ana), resolve)
	if k.s.View().Survey {
		t.Error("the customer is asked again")
	}
}
