package conversation_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/act"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/rules"
)

// when parses conditions such as "status is resolved".
func when(texts ...string) (all []*rules.Condition) {
	for _, text := range texts {
		parts := append(strings.SplitN(text, " ", 3), "")
		all = append(all, &rules.Condition{Field: parts[0], Op: parts[1], Value: parts[2]})
	}
	return all
}

func on(trigger rules.Trigger, all []*rules.Condition, actions ...*act.Action) *rules.Rule {
	return &rules.Rule{On: trigger, All: all, Actions: actions}
}

func later(d time.Duration, r *rules.Rule) *rules.Rule {
	r.AfterMs = d.Milliseconds()
	return r
}

func reply(text string) *act.Action            { return &act.Action{Do: act.Do_REPLY, Text: text} }
func doing(do act.Do, text string) *act.Action { return &act.Action{Do: do, Text: text} }
func removeLabel(l id.ID) *act.Action          { return &act.Action{Do: act.Do_REMOVE_LABEL, Id: l.Bytes()} }
func hasLabel(l id.ID) string                  { return "label is " + id.Format(id.Label, l) }

func customerAttributes(values ...*centre.Value) *conv.Command {
	return &conv.Command{Body: &conv.Command_CustomerAttributes{CustomerAttributes: &conv.CustomerAttributes{Values: values}}}
}

// rules replaces the rules. Their ids are 1, 2 and so on.
func (k *talk) rules(all ...*rules.Rule) *talk {
	k.cfg.Rules = map[id.ID]*rules.Rule{}
	for n, r := range all {
		i := name(fmt.Sprint(n + 1))
		r.Id, r.Name, r.Order, k.cfg.Rules[i] = i.Bytes(), "Rule", int32(n+1), r
		if wrong := k.cfg.CheckRule(r); wrong != nil {
			k.t.Fatalf("%v: %v", r, wrong.Err)
		}
	}
	return k
}

// acted checks which rules have acted in the last step.
func (k *talk) acted(want string) {
	k.t.Helper()
	var got []string
	for _, e := range k.shown {
		if r := e.Body.(*conv.Event).GetRuleActed(); r != nil {
			got = append(got, strings.TrimRight(string(r.Rule), "\x00"))
		}
	}
	if strings.Join(got, " ") != want {
		k.t.Fatalf("the rules %v have acted, want %q: %v", got, want, k.wrote())
	}
}

func TestF83ARuleChoosesBeforeRouting(t *testing.T) {
	k := skilled(twoQueues(newTalk(t)))
	k.cfg.Agents[ana].Queues = append(slices.Clip(k.cfg.Agents[ana].Queues), &centre.Member{Queue: sales.Bytes()})
	k.cfg.Queues[sales].Greeting = "Hello {{customer.name}}\n[de]\nHallo {{customer.name}}, hier ist {{queue.name|der Verkauf}}"
	k.rules(
		on(rules.Trigger_CUSTOMER_MESSAGE, when("queue is "+id.Format(id.Queue, sales)), addLabel(vip)),
		on(rules.Trigger_STARTED, when("text contains ORDER", "attribute.since less 2020-01-01"),
			moveTo(sales), withPriority("high"), doing(act.Do_SET_STYLE, "messaging"), doing(act.Do_REQUIRE_SKILL, "German")),
	)
	begin := start(centre.Style_LIVE)
	begin.GetStart().Language, begin.GetStart().CustomerAttributes = "de", []*centre.Value{textOf("since", "2019-05-01")}
	if r := k.do(fromContact, begin); r.Seq != 2 {
		t.Errorf("the answer is %v", r)
	}
	k.expect(t, []string{"Started", "Posted", "CustomerAttributesSet", "RuleActed", "PrioritySet", "SkillsSet", "RuleActed", "Labelled", "Queued"}, []string{"queue.Enqueue 1"})
	v, started := k.s.View(), k.log[0].Body.(*conv.Event).GetStarted()
	if k.last[0].Target.ID != sales || v.Style != centre.Style_MESSAGING || v.Rank.Priority != 2 || len(v.Rank.Skills) != 1 || !strings.HasPrefix(started.Greeting, "Hallo Cy, hier ist") {
		t.Errorf("%v began with %v", v, started)
	}
	if by := k.log[4].By; by != event.Rule(name("2")) {
		t.Errorf("the priority was set by %v", by)
	}
}

func TestACustomerReturnsToTheQueueThatARuleChose(t *testing.T) {
	k := twoQueues(newTalk(t)).rules(on(rules.Trigger_STARTED, nil, moveTo(sales), withStatus("resolved")))
	k.do(fromContact, start(centre.Style_MESSAGING))
	k.do(customer, say("Are you open now?"))
	if v := k.s.View(); v.Route != conv.Route_QUEUED || id.FromBytes(v.Queue) != sales {
		t.Errorf("%v", v)
	}
}

func TestARuleClosesSpamBeforeItWaits(t *testing.T) {
	k := newTalk(t).rules(on(rules.Trigger_STARTED, when("email contains @example.org"), withStatus("closed"), reply("No")))
	k.do(fromContact, start(centre.Style_MESSAGING))
	k.expect(t, []string{"Started", "Posted", "RuleActed", "Posted", "Resolved", "Closed"}, []string{"Ended to contact"})
}

// S3 builds its styles from a trigger and two automations.
func TestS3StylesFromRulesAlone(t *testing.T) {
	for _, after := range []time.Duration{0, 2 * time.Hour, 3 * 24 * time.Hour} {
		k := opened(t, centre.Style_MESSAGING).rules(later(after, on(rules.Trigger_STATUS, when("status is resolved"), withStatus("closed"))))
		k.do(event.Agent(ana), resolve)
		if after > 0 { // the customer comes back in time, and the time begins again
			k.advance(after - time.Second)
			k.do(customer, say("One more thing"))
			k.granted()
			k.do(event.Agent(ana), say("Yes?"))
			k.advance(time.Second)
			k.is(t, conv.Status_OPEN, conv.Route_ASSIGNED, ana)
			k.do(event.Agent(ana), resolve)
			k.advance(after - time.Millisecond)
			k.acted("")
			k.advance(time.Millisecond)
		}
		if k.acted("1"); k.s.View().CloseReason != conv.CloseReason_BY_TRIGGER {
			t.Errorf("after %v: %v", after, k.s.View())
		}
	}
}

func TestARuleSeesALiveChatResolvedAndThenClosed(t *testing.T) {
	k := opened(t, centre.Style_LIVE).rules(
		on(rules.Trigger_STATUS, when("status is closed"), addLabel(refund)),
		on(rules.Trigger_STATUS, when("status is resolved"), reply("Thanks from {{agent.name|us}}")))
	if r := k.do(event.Agent(ana), resolve); r.Seq != k.shown[0].Seq {
		t.Errorf("the answer %v is not about the resolution", r)
	}
	if got := strings.Join(k.wrote(), " "); got != "Resolved RuleActed Posted Closed RuleActed Labelled" {
		t.Error(got)
	}
}

func TestAnAutomaticReplyIsNoFirstResponse(t *testing.T) {
	k := opened(t, centre.Style_LIVE_RETURN).rules(on(rules.Trigger_CUSTOMER_MESSAGE, nil, reply("We have your message")))
	k.do(customer, say("Hello?"))
	if v := k.s.View(); v.Answered || v.UnansweredSince == 0 || !v.LastByCustomer || k.shown[2].Pub == 0 {
		t.Errorf("%v", v)
	}
}

// Chatwoot #4071 was an endless loop of rules.
func TestRulesThatUndoEachOtherActOnce(t *testing.T) {
	k := opened(t, centre.Style_LIVE_RETURN).rules(
		on(rules.Trigger_LABEL, when(hasLabel(vip)), removeLabel(vip)), on(rules.Trigger_LABEL, when("label present false"), addLabel(vip)))
	k.do(event.Agent(ana), relabel([]id.ID{vip}, nil))
	k.acted("1 2")
	k.do(event.Agent(ana), relabel(nil, []id.ID{vip})) // a new cause
	k.acted("2 1")

	k.rules(later(time.Second, on(rules.Trigger_STATUS, when("status is pending"), withStatus("on_hold"))),
		later(time.Second, on(rules.Trigger_STATUS, when("status is on_hold"), withStatus("pending"))))
	k.do(event.Agent(ana), setStatus(conv.Status_PENDING, ""))
	for _, want := range []string{"1", "2", "", ""} {
		k.advance(time.Second)
		k.acted(want)
	}
	if len(k.cfg.Undoing(k.cfg.Rules[name("1")])) != 1 {
		t.Error("no warning")
	}
}

func TestARuleDoesNotReplyToAutomaticReplies(t *testing.T) {
	k := opened(t, centre.Style_LIVE_RETURN).rules(on(rules.Trigger_AGENT_MESSAGE, nil, reply("One")), on(rules.Trigger_CUSTOMER_MESSAGE, nil, reply("Two")))
	k.do(event.Agent(ana), say("Hello"))
	k.acted("1")
	for n := 1; n < 20; n++ { // the customer is a program that answers each message
		k.do(customer, say("I am out of office"))
		k.acted("2")
	}
	if k.do(customer, say("I am out of office")); !slices.Equal(k.refusedActions(), []string{"REPLY too_many_replies"}) {
		t.Errorf("wrote %v", k.wrote())
	}
	if k.do(event.Agent(ana), say("Hello")); k.refusedActions() != nil {
		t.Errorf("after an agent's message: %v", k.refusedActions())
	}
}

// Zendesk and LibreDesk scan once an hour; Chatwoot #6861 and #13516 ask for minutes, and for escalation after silence.
func TestADelayedRuleActsToTheMillisecondIfItsConditionsStillHold(t *testing.T) {
	escalate := later(90*time.Second, on(rules.Trigger_CUSTOMER_MESSAGE, when("last_from is customer"), doing(act.Do_NOTIFY, "supervisors")))
	escalate.Any = when("text contains lawyer", hasLabel(vip))
	k := opened(t, centre.Style_LIVE_RETURN).rules(escalate)
	k.do(customer, say("My lawyer will call"))
	k.do(event.Agent(ana), say("Sorry"))
	k.advance(90 * time.Second)
	k.acted("")
	k.do(customer, say("My lawyer, I said"))
	k.advance(time.Minute)
	k.do(customer, say("Hello?")) // does not match, and so does not postpone it
	k.advance(30*time.Second - time.Millisecond)
	k.acted("")
	k.advance(time.Millisecond)
	if k.acted("1"); len(k.last) != 1 || k.last[0].Target.ID != sue || k.last[0].Body.(*agt.Command).GetMention() == nil {
		t.Errorf("sent %v", k.last)
	}
	k.do(customer, say("lawyer"))
	k.rules()
	k.advance(90 * time.Second)
	k.expect(t, []string{"RuleScheduled"}, nil)
}

func TestARuleWithAnArchivedLabelDoesNotStopTheOthers(t *testing.T) {
	k := opened(t, centre.Style_LIVE_RETURN).rules(
		on(rules.Trigger_CUSTOMER_MESSAGE, nil, addLabel(outdated), doing(act.Do_SET_ATTRIBUTE, "order=7")),
		on(rules.Trigger_ATTRIBUTE, when("attribute.order more 5"), addLabel(vip)))
	k.do(customer, say("Hello"))
	k.acted("1 2")
	problems := k.cfg.RuleProblems(k.cfg.Rules[name("1")])
	if !slices.Equal(k.refusedActions(), []string{"ADD_LABEL invalid"}) || !slices.Equal(problems, []centre.RuleProblem{{Code: centre.Archived, Name: "Outdated"}}) {
		t.Errorf("refused %v, problems %v", k.refusedActions(), problems)
	}
}

func TestARuleDoesNotRoundANumber(t *testing.T) {
	setting := func(text string) *rules.Rule {
		r := on(rules.Trigger_CUSTOMER_MESSAGE, nil, doing(act.Do_SET_ATTRIBUTE, text), addLabel(vip))
		r.Id, r.Name = name("1").Bytes(), "Rule"
		return r
	}
	k := opened(t, centre.Style_LIVE_RETURN).rules(setting("order=9007199254740991"))
	long := setting("order=00340434161094042557")
	if wrong := k.cfg.CheckRule(long); wrong == nil || !strings.Contains(wrong.Err.Error(), "too many digits") {
		t.Errorf("a new action: %+v", wrong)
	}

	// An earlier release has stored the rule. It can still be saved, and its other actions are done.
	k.rules(long)
	k.do(customer, say("Hello"))
	v := k.s.View()
	if !slices.Equal(k.refusedActions(), []string{"SET_ATTRIBUTE invalid"}) || len(v.Attributes) > 0 {
		t.Errorf("refused %v, attributes %v", k.refusedActions(), v.Attributes)
	}
	if len(v.Labels) != 1 {
		t.Errorf("labels %v", v.Labels)
	}
}

var someRule = rapid.Custom(func(t *rapid.T) *rules.Rule {
	conditions := []string{"status is resolved", "status is_not open", "status is pending", hasLabel(vip), "label present false", "text contains help", "last_from is customer", "agent present"}
	actions := []*act.Action{
		addLabel(vip), removeLabel(vip), assignTo(ana), assignTo(bo), moveTo(sales), moveTo(support), withPriority("high"), withStatus("pending"), withStatus("snoozed"),
		withStatus("resolved"), withStatus("closed"), reply("Hello"), doing(act.Do_NOTIFY, "assignee"), doing(act.Do_REQUIRE_SKILL, "German"), doing(act.Do_SET_ATTRIBUTE, "order=1"),
	}
	return later(rapid.SampledFrom([]time.Duration{0, 0, time.Second}).Draw(t, "delay"), on(rules.Trigger(rapid.Int32Range(1, 10).Draw(t, "on")),
		when(rapid.SliceOfN(rapid.SampledFrom(conditions), 0, 1).Draw(t, "all")...), rapid.SliceOfN(rapid.SampledFrom(actions), 1, 3).Draw(t, "actions")...))
}).Filter(func(r *rules.Rule) bool {
	return r.On != rules.Trigger_STARTED || r.AfterMs > 0 || !slices.ContainsFunc(r.Actions, func(a *act.Action) bool { return a.Status == "pending" || a.Status == "snoozed" })
})

// someSteps makes random steps of people. After each, agents grant every reservation and a minute passes.
func (k *talk) someSteps(t *rapid.T) {
	settle := func() {
		var asked []entity.Send
		for n := 0; ; n++ {
			for _, e := range k.last {
				if c, ok := e.Body.(*agt.Command); ok && c.GetReserve() != nil {
					asked = append(asked, e)
				}
			}
			switch wake := k.s.Wake(); {
			case n > 200:
				t.Fatalf("the rules do not stop: %v", k.wrote())
			case len(asked) > 0:
				k.now = k.now.Add(time.Millisecond)
				_, _ = k.answered(asked[0], "", &agt.Reply{Granted: true})
				asked = asked[1:]
			case !wake.IsZero() && wake.Sub(k.now) < time.Minute:
				k.advance(wake.Sub(k.now))
			default:
				k.now = k.now.Add(7 * time.Millisecond)
				return
			}
		}
	}
	k.do(fromContact, start(rapid.SampledFrom([]centre.Style{centre.Style_LIVE, centre.Style_MESSAGING}).Draw(t, "style")))
	settle()
	ofAgent := []*conv.Command{say("I help"), resolve, reopen, assign(bo), unassign, relabel([]id.ID{vip}, nil), relabel(nil, []id.ID{vip}), setStatus(conv.Status_PENDING, ""), transfer(sales, "")}
	for range 10 {
		if rapid.IntRange(0, 2).Draw(t, "who") == 0 {
			_, _ = k.try(customer, rapid.SampledFrom([]*conv.Command{say("help"), say("Hi"), end, rate(1)}).Draw(t, "customer"))
		} else {
			_, _ = k.try(event.Agent(sue), rapid.SampledFrom(ofAgent).Draw(t, "agent"))
		}
		settle()
	}
}

// Whatever the rules are, they stop, and the invariants that talk checks after each step hold.
func TestRandomRules(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		k := skilled(twoQueues(newTalk(t)))
		k.cfg.Queues[support].Order = centre.ByDue
		k.rules(append(rapid.SliceOfN(someRule, 1, 8).Draw(t, "rules"), policy(when(hasLabel(vip)), 10*time.Second, 20*time.Second, time.Minute))...)
		k.someSteps(t)
	})
}

// A trial on the past finds the time at which the rule has really acted first.
func TestATrialAgreesWithTheRule(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		r := someRule.Draw(t, "rule")
		r.Actions = []*act.Action{doing(act.Do_NOTE, "Seen")}
		k := twoQueues(newTalk(t)).rules(r, policy(nil, 10*time.Second, 20*time.Second, time.Minute))
		k.someSteps(t)
		var without []event.Event
		var want time.Time
		for _, e := range k.log {
			if !e.By.IsRule() {
				without = append(without, *e)
			} else if e.Body.(*conv.Event).GetRuleActed() != nil && want.IsZero() {
				want = e.At
			}
		}
		if got := conversation.Try(name("1"), without, nil, *k.env(), new(rules.Budget)); !got.Equal(want) {
			t.Fatalf("at %v, want %v", got, want)
		}
	})
}

// BenchmarkMessageWithRules is the decision on a message, with rules that do not match.
func BenchmarkMessageWithRules(b *testing.B) {
	for _, n := range []int{0, 500} {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			var all []*rules.Rule
			for i := range n {
				text := [...]string{"text contains voucher %d", `text matches (?i)claim-%d\b`, "email is customer%d@example.org", "page contains /offer/%d"}[i%4]
				all = append(all, on(rules.Trigger_CUSTOMER_MESSAGE, when(fmt.Sprintf(text, i)), addLabel(vip)))
			}
			k := opened(b, centre.Style_LIVE).rules(all...)
			k.cfg.Index()
			in, env := entity.Input{By: customer, Body: say("Hello, I ordered boots last week and would like to know when they will arrive.")}, k.env()
			b.ReportAllocs()
			for b.Loop() {
				if out, err := k.s.Decide(in, env); err != nil || len(out.Events) != 1 {
					b.Fatal(out, err)
				}
			}
		})
	}
}

func TestARuleDoesNotCancelAResolutionThatCanBeUndone(t *testing.T) {
	k := opened(t, centre.Style_LIVE_RETURN).rules(on(rules.Trigger_AGENT_MESSAGE, nil, withStatus("pending")))
	cmd := acting(say("Bye"), withStatus("resolved"))
	cmd.GetPostWithActions().ResolveAfterMs = 10_000
	k.do(event.Agent(ana), cmd)
	k.advance(10 * time.Second)
	k.is(t, conv.Status_RESOLVED, conv.Route_IDLE, id.ID{})
}

func TestACustomerWhomOnlyARuleHasAnsweredDoesNotGoAhead(t *testing.T) {
	k := newTalk(t).rules(on(rules.Trigger_STARTED, nil, reply("We are closed"), withStatus("resolved")))
	k.do(fromContact, start(centre.Style_MESSAGING))
	if k.do(customer, say("Hello?")); k.s.View().Route != conv.Route_QUEUED || k.s.View().Rank.Head {
		t.Errorf("%v", k.s.View())
	}
}

func TestARuleAssignsAReturningCustomer(t *testing.T) {
	k := resolved(t, centre.Style_LIVE_RETURN).rules(on(rules.Trigger_CUSTOMER_MESSAGE, nil, assignTo(bo)))
	k.do(customer, say("Again"))
	k.do(fromAgent, offer(conversation.Sought(k.s), bo, k.s.View().N))
	k.is(t, conv.Status_OPEN, conv.Route_ASSIGNED, bo)
}

func TestACustomersNameMentionsNobody(t *testing.T) {
	k := newTalk(t).rules(on(rules.Trigger_STARTED, nil, doing(act.Do_NOTE, "From {{customer.name}}")))
	begin := start(centre.Style_LIVE)
	begin.GetStart().Name = mentioning(stranger)
	k.do(fromContact, begin)
	if k.acted("1"); k.s.View().Mentioned != nil {
		t.Errorf("%v", k.s.View())
	}
}

// skipped returns the rules that were skipped in the last step.
func (k *talk) skipped() (all []id.ID) {
	for _, e := range k.shown {
		if e.Body.(*conv.Event).GetActionRefused().GetCode() == rules.SkippedCode {
			all = append(all, e.By.ID)
		}
	}
	return all
}

// costly returns a rule that no budget pays for in a text of 1,000 characters or more.
func costly(trigger rules.Trigger, field string) *rules.Rule {
	r := on(trigger, nil, addLabel(vip))
	r.Any = when(slices.Repeat([]string{field + ` matches .{0,400}\d{6}`}, 50)...)
	return r
}

func TestACostlyRuleIsSkippedAndTheOthersAct(t *testing.T) {
	for version, want := range map[uint32][]id.ID{6: nil, 7: {name("1")}} {
		k := opened(t, centre.Style_LIVE).rules(
			costly(rules.Trigger_CUSTOMER_MESSAGE, "text"),
			on(rules.Trigger_CUSTOMER_MESSAGE, when(`text matches \d{6}`), addLabel(refund)),
		)
		k.version = version
		k.do(customer, say("123456 "+strings.Repeat("a", 9_000)))
		k.acted("2")
		if got := k.skipped(); !slices.Equal(got, want) {
			t.Errorf("version %d records %v, want %v", version, got, want)
		}
		k.do(customer, say("123456"))
		k.acted("1 2")
	}
}

func TestTheTriggersOfADecisionShareABudget(t *testing.T) {
	half := func(trigger rules.Trigger) *rules.Rule {
		r := costly(trigger, "text")
		r.Any = r.Any[:3]
		return r
	}
	k := newTalk(t).rules(half(rules.Trigger_STARTED), half(rules.Trigger_CUSTOMER_MESSAGE))
	begin := start(centre.Style_LIVE)
	begin.GetStart().Message.Text = "123456 " + strings.Repeat("a", 9_000)
	k.do(fromContact, begin)
	k.acted("1")
	if got := k.skipped(); !slices.Equal(got, []id.ID{name("2")}) {
		t.Errorf("skipped %v", got)
	}
}

func TestADelayedRuleIsSkippedToo(t *testing.T) {
	r := later(time.Minute, costly(rules.Trigger_CUSTOMER_MESSAGE, "attribute.serial"))
	k := opened(t, centre.Style_MESSAGING)
	k.cfg.Attributes = maps.Clone(k.cfg.Attributes)
	k.cfg.Attributes[name("serial")] = &centre.Attribute{
		Key: "serial", Type: centre.AttributeType_TEXT, Subject: centre.Subject_CONVERSATION,
	}
	k.rules(r)
	k.do(event.Agent(ana), describe(textOf("serial", "123456")))
	k.do(customer, say("Hello"))
	k.do(event.Agent(ana), describe(textOf("serial", strings.Repeat("1", 1_000))))
	k.advance(time.Minute)
	k.acted("")
	if got := k.skipped(); !slices.Equal(got, []id.ID{name("1")}) {
		t.Errorf("skipped %v", got)
	}
}

func TestASkippedPolicyIsRecordedOnce(t *testing.T) {
	for version, want := range map[uint32][]id.ID{6: nil, 7: {name("1")}} {
		p := policy(nil, time.Minute, 0, 0)
		p.Any = costly(rules.Trigger_POLICY, "attribute.serial").Any
		k := promised(t)
		k.version = version
		k.cfg.Attributes = maps.Clone(k.cfg.Attributes)
		k.cfg.Attributes[name("serial")] = &centre.Attribute{
			Key: "serial", Type: centre.AttributeType_TEXT, Subject: centre.Subject_CONVERSATION,
		}
		k.rules(p, policy(nil, time.Hour, 0, 0))
		k.do(event.Agent(ana), describe(textOf("serial", "1")))
		k.do(event.Agent(ana), describe(textOf("serial", strings.Repeat("1", 1_000))))
		if got := k.skipped(); !slices.Equal(got, want) {
			t.Errorf("version %d records %v, want %v", version, got, want)
		}
		k.dueIn(k.s.View().Targets.Reply, time.Hour)
		k.do(event.Agent(ana), say("Hello"))
		if got := k.skipped(); got != nil {
			t.Errorf("version %d records %v again", version, got)
		}
	}
}
