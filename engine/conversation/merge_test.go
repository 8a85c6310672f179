package conversation_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/rules"
	"parley/engine/stage"
)

func mergeInto(target id.ID) *conv.Command {
	return &conv.Command{Body: &conv.Command_Merge{Merge: &conv.Merge{Into: target.Bytes()}}}
}

var unmerge = &conv.Command{Body: &conv.Command_Unmerge{Unmerge: &conv.Unmerge{}}}

// duplicates are conversations of one customer. The test decides when their commands to each other,
// and the verdicts on them, arrive.
type duplicates struct {
	t       fataler
	all     []*stage.Stage
	pending []*pendingEffect
}

type pendingEffect struct {
	from    *stage.Stage
	send    entity.Send
	verdict *entity.Answered // nil until it is delivered
	awaits  *pendingEffect   // the effect of its target whose verdict decides its own
}

func newDuplicates(t fataler, n int) *duplicates {
	w, config := &duplicates{t: t}, centreConfig()
	for range n {
		w.add(config)
	}
	return w
}

func (w *duplicates) add(config *centre.Config) {
	ref := id.Ref{Kind: id.Conversation, ID: stage.ID(uint64(len(w.all) + 1))}
	w.all = append(w.all, stage.New(conversationType, ref, config))
	w.do(len(w.all)-1, fromContact, start(centre.Style_MESSAGING))
}

func (w *duplicates) view(i int) *conv.View { return w.all[i].Machine.(*conversation.State).View() }

func (w *duplicates) index(c []byte) int {
	return slices.IndexFunc(w.all, func(s *stage.Stage) bool { return s.Self.ID == id.FromBytes(c) })
}

func (w *duplicates) decide(s *stage.Stage, in entity.Input) (entity.Outcome, error) {
	for _, each := range w.all {
		each.Advance(time.Second)
	}
	out, err := s.Do(in)
	for _, e := range out.Effects {
		if e.Target.Kind == id.Conversation {
			w.pending = append(w.pending, &pendingEffect{from: s, send: e})
		}
	}
	if why := conversation.Broken(s.Machine.(*conversation.State)); why != "" {
		w.t.Fatalf("after %v: %s", in, why)
	}
	return out, err
}

func (w *duplicates) do(i int, by event.Author, cmd *conv.Command) {
	w.t.Helper()
	if _, err := w.decide(w.all[i], entity.Input{By: by, Body: cmd}); err != nil {
		w.t.Fatalf("%v: %v", cmd, err)
	}
}

func (w *duplicates) merge(source, target int) {
	w.t.Helper()
	w.do(source, event.Agent(sue), mergeInto(w.all[target].Self.ID))
}

// step delivers the first effect between the same conversations as the i-th, or its verdict.
func (w *duplicates) step(i int) {
	chosen := w.pending[i]
	i = slices.IndexFunc(w.pending, func(e *pendingEffect) bool {
		return e.from == chosen.from && e.send.Target == chosen.send.Target
	})
	e := w.pending[i]
	if e.awaits != nil {
		w.step(slices.Index(w.pending, e.awaits))
		return
	}
	if e.verdict != nil {
		w.pending = slices.Delete(w.pending, i, i+1)
		out, err := w.decide(e.from, entity.Input{By: event.System, Answered: e.verdict})
		if err != nil {
			w.t.Fatalf("verdict: %v", err)
		}
		for _, waiting := range w.pending {
			if waiting.awaits == e {
				waiting.awaits, waiting.verdict.Code = nil, e.verdict.Code
				waiting.verdict.Reply = encodeReply(out)
			}
		}
		return
	}
	target := w.all[w.index(e.send.Target.ID.Bytes())]
	first := target.Env().NextEffect
	out, err := w.decide(target, entity.Input{By: event.Entity(e.from.Self), Body: e.send.Body})
	e.verdict = &entity.Answered{Effect: e.send, Reply: encodeReply(out)}
	for _, own := range w.pending {
		if out.Await != 0 && own.send.Body == out.Effects[out.Await-first].Body {
			e.awaits = own
		}
	}
	if refusal := (*entity.Refusal)(nil); errors.As(err, &refusal) {
		e.verdict.Code = refusal.Code
	}
}

func encodeReply(out entity.Outcome) []byte {
	if out.Reply == nil {
		return nil
	}
	return entity.EncodeRow(out.Reply)
}

// settle delivers everything, checks that both sides of each merge agree and that there is no cycle,
// and returns the target of each conversation, or -1.
func (w *duplicates) settle() (targets []int) {
	w.t.Helper()
	for len(w.pending) > 0 {
		w.step(0)
	}
	listed := slices.Repeat([]int{-1}, len(w.all))
	for i := range w.all {
		v := w.view(i)
		targets = append(targets, w.index(v.MergedInto))
		if (v.Merging != nil) != (targets[i] >= 0) {
			w.t.Fatalf("%d is still merging", i)
		}
		for _, s := range v.Merged {
			listed[w.index(s.Conversation)] = i
		}
	}
	if !slices.Equal(targets, listed) {
		w.t.Fatalf("the sources name %v, and are listed by %v", targets, listed)
	}
	for _, at := range targets {
		for steps := 0; at >= 0; steps++ {
			if steps > len(targets) {
				w.t.Fatalf("a cycle: %v", targets)
			}
			at = targets[at]
		}
	}
	return targets
}

func (w *duplicates) expect(targets ...int) {
	w.t.Helper()
	if got := w.settle(); !slices.Equal(got, targets) {
		w.t.Fatalf("merged into %v, want %v", got, targets)
	}
}

func (w *duplicates) stepAtRandom(t *rapid.T) {
	if len(w.pending) > 0 {
		w.step(rapid.IntRange(0, len(w.pending)-1).Draw(t, "effect"))
	}
}

func TestMergesInARing(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		n := rapid.IntRange(2, 3).Draw(t, "conversations")
		w := newDuplicates(t, n)
		for i := range n {
			w.merge(i, (i+1)%n)
		}
		for len(w.pending) > 0 {
			w.stepAtRandom(t)
		}
		w.settle()
		if n == 2 {
			w.expect(-1, 0)
		}
	})
}

func TestT37MergesInAnyOrder(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w, one := newDuplicates(t, 4), rapid.IntRange(0, 3)
		try := func(t *rapid.T, by event.Author, cmd *conv.Command) {
			_, _ = w.decide(w.all[one.Draw(t, "conversation")], entity.Input{By: by, Body: cmd}) // many are refused
		}
		others := rapid.SampledFrom([]*conv.Command{resolve, setPriority(1), mute, unmute, erase})
		t.Repeat(map[string]func(*rapid.T){
			"merge": func(t *rapid.T) {
				try(t, event.Agent(sue), mergeInto(w.all[one.Draw(t, "target")].Self.ID))
			},
			"undo":        func(t *rapid.T) { try(t, event.Agent(sue), unmerge) },
			"write":       func(t *rapid.T) { try(t, customer, say("Hello?")) },
			"other":       func(t *rapid.T) { try(t, event.Agent(sue), others.Draw(t, "command")) },
			"deliver":     w.stepAtRandom,
			"deliver too": w.stepAtRandom,
			"settle":      func(*rapid.T) { w.settle() },
		})
		w.settle()
	})
}

func TestWhatHappensDuringAMerge(t *testing.T) {
	// accepted returns a merge of 1 into 0 whose verdict is on its way.
	accepted := func(t *testing.T) *duplicates {
		w := newDuplicates(t, 2)
		w.merge(1, 0)
		w.step(0)
		return w
	}
	t.Run("the customer writes", func(t *testing.T) {
		w := accepted(t)
		w.do(0, event.Agent(sue), resolve)
		w.do(1, customer, say("One more thing"))
		w.expect(-1, 0)
		if v := w.view(0); v.Status != conv.Status_NEW || v.UnansweredSince == 0 {
			t.Errorf("the target sleeps: %v", v)
		}
	})
	t.Run("the customer writes and the target is erased", func(t *testing.T) {
		w := accepted(t)
		w.do(0, event.Agent(sue), erase)
		w.do(1, customer, say("One more thing"))
		w.expect(-1, -1)
		if v := w.view(1); v.Route != conv.Route_QUEUED {
			t.Errorf("the source does not wait: %v", v)
		}
	})
	t.Run("the source is erased", func(t *testing.T) {
		w := accepted(t)
		w.do(1, event.Agent(sue), erase)
		w.expect(-1, -1)
	})
	t.Run("the target is abandoned", func(t *testing.T) {
		for first := range 2 {
			w := accepted(t)
			w.do(0, customer, &conv.Command{Body: &conv.Command_End{End: &conv.End{}}})
			w.step(first)
			w.expect(-1, -1)
		}
	})
	t.Run("the answer is lost", func(t *testing.T) {
		w := accepted(t)
		w.pending[0].verdict.Code = entity.CodeParked
		w.expect(-1, -1)
	})
}

func TestT39MergesAreUndoneInAnyOrder(t *testing.T) {
	for first := range 2 {
		w := newDuplicates(t, 3)
		config := w.all[0].Config
		config.Queues[support].ResolveMs = time.Hour.Milliseconds()
		values := func(i int) string {
			v := w.view(i)
			_, resolution := conversation.Clocks(v, config, w.all[i].Env().Location)
			return fmt.Sprint(v.Rank.Priority, v.UnansweredSince, resolution.Due)
		}
		var own []string
		for i, priority := range []int32{1, 2, 4} {
			w.do(i, event.Agent(sue), setPriority(priority))
			own = append(own, values(i))
		}
		w.merge(1, 2)
		w.merge(0, 2)
		w.expect(2, 2, -1)
		got := []string{values(2)}
		for _, source := range []int{first, 1 - first} {
			w.do(source, event.Agent(sue), unmerge)
			w.settle()
			got = append(got, values(2), values(source))
		}
		want := []string{own[0], own[1-first], own[first], own[2], own[1-first]}
		if !slices.Equal(got, want) {
			t.Errorf("got  %q\nwant %q", got, want)
		}
	}
}

func TestT38AMessageWakesTheEndOfItsChain(t *testing.T) {
	w := newDuplicates(t, 3)
	for i := range 2 {
		w.merge(i, i+1)
		w.settle()
	}
	w.do(2, event.Agent(sue), resolve)
	w.do(0, customer, say("One more thing"))
	w.expect(1, 2, -1)
	if v := w.view(2); v.Status != conv.Status_NEW || v.Last.Text != "One more thing" {
		t.Error(v)
	}
}

// mergesInto merges the conversation, with the target's verdict.
func (k *talk) mergesInto(target id.ID, code entity.Code) {
	k.t.Helper()
	k.do(event.Agent(sue), mergeInto(target))
	if _, err := k.answered(k.last[0], code, &conv.Reply{Number: 7, Shared: true}); err != nil {
		k.t.Fatalf("verdict: %v", err)
	}
}

func TestAMergeEndsAnOpenOffer(t *testing.T) {
	k := newTalk(t)
	k.do(fromContact, start(centre.Style_LIVE))
	k.do(fromAgent, offer(r1, ana, 1))
	k.mergesInto(name("target"), "")
	if _, err := k.try(event.Agent(ana), accept(r1)); !errors.Is(err, conversation.ErrLapsed) {
		t.Errorf("the offer is accepted: %v", err)
	}
}

func TestRepliesBeforeAMergeAreStillMailed(t *testing.T) {
	k := newTalk(t)
	k.cfg.Mailboxes = sending
	k.do(fromContact, start(centre.Style_LIVE))
	k.do(fromContact, ticket("Boots", "Please write to me."))
	k.takes(ana)
	reply := k.do(event.Agent(ana), say("They are on their way."))
	k.mergesInto(name("target"), "")
	k.advance(time.Minute)
	if m := k.mail(); m.Upto != reply.Pub || k.s.View().Survey {
		t.Errorf("%v of %v", m, k.s.View())
	}
}

func TestAMergeMeetsNoTargetAndStartsNoRule(t *testing.T) {
	k := promised(t, policy(nil, time.Minute, time.Minute, time.Hour),
		on(rules.Trigger_STATUS, when("status is closed"), addLabel(vip)))
	k.mergesInto(name("target"), "")
	if wrote := k.wrote(); !slices.Equal(wrote, []string{"Merged", "Closed"}) || !k.s.Wake().IsZero() {
		t.Errorf("wrote %v, and wakes at %v", wrote, k.s.Wake())
	}
}

func TestTheTargetMissesTheDeadlineOfItsSource(t *testing.T) {
	k := promised(t, policy(nil, time.Hour, time.Hour, 0))
	other, now := id.Ref{Kind: id.Conversation, ID: name("duplicate")}, k.now.UnixMilli()
	add := &conv.AddSource{Source: &conv.MergeSource{
		Conversation: other.ID.Bytes(), By: bo.Bytes(), UnansweredSince: now - 1000,
		Reply: &conv.Clock{Target: conv.Target_FIRST_REPLY, NearAt: now + 30_000, Due: now + 60_000},
	}}
	k.do(event.Entity(other), &conv.Command{Body: &conv.Command_AddSource{AddSource: add}})
	k.results("")
	k.advance(time.Minute)
	k.results("FIRST_REPLY MISSED")
	k.do(event.Agent(ana), say("Sorry"))
	k.do(customer, say("And?"))
	k.dueIn(k.s.View().Targets.Reply, time.Hour)
}

func TestAMergeTakesConversationsFromTheirBot(t *testing.T) {
	w := newDuplicates(t, 0)
	config := withBot(newTalk(t)).cfg
	w.add(config)
	w.add(config)
	if v := w.view(0); v.Status != conv.Status_BOT {
		t.Fatal(v)
	}
	w.merge(1, 0)
	w.expect(-1, 0)
	w.do(1, event.Agent(sue), unmerge)
	w.expect(-1, -1)
	for i := range 2 {
		if v := w.view(i); v.Route != conv.Route_QUEUED || v.UnansweredSince == 0 {
			t.Errorf("%d does not wait for an agent: %v", i, v)
		}
	}
}

func TestAMergeNeedsItsClusterVersion(t *testing.T) {
	k := opened(t, centre.Style_LIVE)
	k.version = conversation.MergeSince - 1
	_, err := k.try(event.Agent(sue), mergeInto(name("target")))
	if !errors.Is(err, entity.ErrClusterVersion) {
		t.Error(err)
	}
}

// merges leads to the events of both sides of a merge. Sue has the conversation before and after it.
func merges(k *talk) {
	other := id.Ref{Kind: id.Conversation, ID: name("duplicate")}
	source := &conv.MergeSource{Conversation: other.ID.Bytes(), Number: 8, Attempt: 5, By: bo.Bytes()}
	relay := &conv.Relay{
		Message: &conv.Post{Text: "Me again"},
		From:    &conv.MergedFrom{Number: 8, Path: [][]byte{source.Conversation}},
	}
	for _, cmd := range []*conv.Command{
		{Body: &conv.Command_AddSource{AddSource: &conv.AddSource{Source: source}}},
		{Body: &conv.Command_UpdateSource{UpdateSource: source}},
		{Body: &conv.Command_Relay{Relay: relay}},
		{Body: &conv.Command_Show{Show: &conv.Show{Reference: &conv.Posted{
			Note: true, MergedFrom: &conv.MergedFrom{Number: 8, Path: relay.From.Path, Kept: true, Seq: 9},
		}}}},
	} {
		k.do(event.Entity(other), cmd)
	}
	k.mergesInto(name("target"), conversation.ErrMerging.Code)
	k.mergesInto(name("target"), "")
	k.do(customer, say("Are you there?"))
	stored := &conv.Reply{Conversation: name("target").Bytes(), Seq: 9, At: k.now.UnixMilli()}
	for _, reply := range []*conv.Reply{{WantsReference: true}, stored} {
		if _, err := k.answered(k.last[0], "", reply); err != nil {
			k.t.Fatalf("verdict: %v", err)
		}
	}
	k.undoesMerge()
	r, _ := k.reserve()
	k.do(fromAgent, offer(r, sue, k.s.View().N))
}
