package conversation_test

import (
	"strings"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
	"parley/engine/rules"
)

func policy(all []*rules.Condition, first, next, resolve time.Duration) *rules.Rule {
	return &rules.Rule{On: rules.Trigger_POLICY, All: all, FirstReplyMs: first.Milliseconds(), NextReplyMs: next.Milliseconds(), ResolveMs: resolve.Milliseconds()}
}

// promised returns a conversation that ana has accepted under these rules and policies. The queue has no targets of its own.
func promised(t *testing.T, all ...*rules.Rule) *talk {
	k := twoQueues(newTalk(t)).rules(all...)
	k.cfg.Queues[support].FirstReplyMs, k.cfg.Queues[support].NextReplyMs = centre.Off, centre.Off
	k.do(fromContact, start(centre.Style_MESSAGING))
	k.do(fromAgent, offer(r1, ana, 1))
	k.do(event.Agent(ana), accept(r1))
	return k
}

// results checks what has become of targets in the last step.
func (k *talk) results(want string) {
	k.t.Helper()
	var got []string
	for _, e := range k.shown {
		for _, c := range e.Body.(*conv.Event).GetTargetsSet().GetResults() {
			got = append(got, c.Target.String()+" "+c.Result.String())
		}
	}
	if strings.Join(got, ", ") != want {
		k.t.Fatalf("results %v, want %q", got, want)
	}
}

func (k *talk) dueIn(clock *conv.Clock, want time.Duration) {
	k.t.Helper()
	if got := time.UnixMilli(clock.GetDue()).Sub(k.now); got != want {
		k.t.Fatalf("%v is due in %v, want %v", clock, got, want)
	}
}

func TestF75TargetsAreNearMissedAndMetOnce(t *testing.T) {
	k := promised(t, policy(nil, time.Minute, 2*time.Minute, time.Hour),
		on(rules.Trigger_TARGET_NEAR, nil, addLabel(vip)), on(rules.Trigger_TARGET_MISSED, when("target is first_reply"), withPriority("urgent")))
	k.advance(30 * time.Second)
	k.results("FIRST_REPLY NEAR")
	k.acted("2")
	k.advance(30 * time.Second)
	k.results("FIRST_REPLY MISSED")
	k.acted("3")
	k.do(event.Agent(ana), say("Sorry"))
	k.results("")
	k.do(customer, say("And?"))
	k.advance(time.Minute)
	k.acted("2")
	k.do(event.Agent(ana), say("Done"))
	k.results("NEXT_REPLY MET")
	k.do(event.Agent(ana), resolve)
	k.results("RESOLUTION MET")
}

func TestTargetsStandStillWhileAResolutionCanBeUndone(t *testing.T) {
	resolveInTime := func() *talk {
		k := promised(t, policy(nil, 0, 0, time.Minute))
		k.advance(55 * time.Second)
		k.do(event.Agent(ana), &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{AfterMs: 10_000}}})
		return k
	}
	k := resolveInTime()
	k.advance(10 * time.Second)
	k.results("RESOLUTION MET")

	k = resolveInTime()
	k.advance(7 * time.Second)
	k.do(event.Agent(ana), note("A decision after the target"))
	k.results("")
	k.do(customer, say("Wait"))
	k.results("RESOLUTION MISSED")
}

// Chatwoot #10178.
func TestTheReplyClockStopsAtTheResolution(t *testing.T) {
	k := promised(t, policy(nil, time.Minute, time.Minute, 0))
	k.do(event.Agent(ana), say("Done"))
	k.do(customer, say("Thanks"))
	k.do(event.Agent(ana), resolve)
	k.results("")
	k.advance(time.Hour)
	k.results("")
	k.do(customer, say("One more thing"))
	k.dueIn(k.s.View().Targets.Reply, time.Minute)
}

// Chatwoot #10178.
func TestThePolicyChangesWithTheQueue(t *testing.T) {
	k := promised(t, policy(when("queue is "+id.Format(id.Queue, sales)), time.Minute, 0, 0), policy(nil, time.Hour, 0, 0))
	k.advance(10 * time.Second)
	k.do(event.Agent(ana), transfer(sales, ""))
	k.dueIn(k.s.View().Targets.Reply, 50*time.Second)
}

// Chatwoot #13392.
func TestTargetsCountBusinessHoursUnlessThePolicySaysOtherwise(t *testing.T) {
	for _, calendar := range []bool{false, true} {
		p := policy(nil, 10*time.Minute, 0, 0)
		p.CalendarHours = calendar
		k := newTalk(t).rules(p)
		closedFor := k.closed().Sub(k.now)
		if calendar {
			closedFor = 0
		}
		k.do(fromContact, start(centre.Style_MESSAGING))
		k.dueIn(k.s.View().Targets.Reply, closedFor+10*time.Minute)
	}
}

// GLPI #6902.
func TestAChangeOfPolicyKeepsEarlierPauses(t *testing.T) {
	k := promised(t, policy(when(hasLabel(vip)), 0, 0, 2*time.Hour), policy(nil, 0, 0, 8*time.Hour))
	for range 40 { // more pauses than the state keeps apart
		k.advance(time.Minute)
		k.do(event.Agent(ana), setStatus(conv.Status_PENDING, ""))
		k.advance(time.Hour)
		k.do(event.Agent(ana), setStatus(conv.Status_ON_HOLD, ""))
	}
	k.do(event.Agent(ana), relabel([]id.ID{vip}, nil))
	k.dueIn(k.s.View().Targets.Resolution, 80*time.Minute)
}

// Zammad documents this behaviour.
func TestAPendingConversationDoesNotEscalateWhenItReopens(t *testing.T) {
	k := promised(t, policy(nil, 10*time.Minute, 0, time.Hour))
	k.advance(time.Minute)
	k.do(event.Agent(ana), setStatus(conv.Status_PENDING, ""))
	k.advance(48 * time.Hour)
	k.results("")
	k.do(customer, say("Here is the photo"))
	k.results("")
	k.dueIn(k.s.View().Targets.Reply, 9*time.Minute)
	k.dueIn(k.s.View().Targets.Resolution, 59*time.Minute)
}

func TestATargetIsMissedOnceIfItsPolicyComesAndGoes(t *testing.T) {
	k := promised(t, policy(when(hasLabel(vip)), time.Minute, 0, 0))
	k.advance(time.Hour)
	for _, want := range []string{"FIRST_REPLY MISSED", ""} {
		k.do(event.Agent(ana), relabel([]id.ID{vip}, nil))
		k.results(want)
		k.do(event.Agent(ana), relabel(nil, []id.ID{vip}))
	}
}

func TestAQueueServesByTheTimeLeft(t *testing.T) {
	k := newTalk(t).rules(policy(when(hasLabel(vip)), time.Minute, 0, 0), policy(nil, time.Hour, 0, 0))
	k.cfg.Queues[support].Order = centre.ByDue
	ahead := func() time.Duration {
		return time.Duration(k.last[len(k.last)-1].Body.(*que.Command).GetEnqueue().Rank.AheadMs) * time.Millisecond
	}
	if k.do(fromContact, start(centre.Style_LIVE)); ahead() != -57*time.Minute || len(k.last) != 1 {
		t.Errorf("%v ahead of one that is due in 3 minutes", ahead())
	}
	if k.do(event.Agent(sue), relabel([]id.ID{vip}, nil)); ahead() != 2*time.Minute {
		t.Errorf("%v ahead of one that is due in 3 minutes", ahead())
	}
}

func TestTargetsAreNotRecordedWithoutAPolicy(t *testing.T) {
	k := promised(t, policy(nil, time.Minute, 0, 0)).rules()
	k.advance(time.Minute)
	if k.results(""); k.s.View().Targets != nil {
		t.Errorf("%v", k.s.View().Targets)
	}
}
