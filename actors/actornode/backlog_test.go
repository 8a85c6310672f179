package actornode_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"parley/actors"
	"parley/actors/actornode"
	"parley/cluster/journal"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

// starts sends the start of a customer, always with the same key.
func (s *testCentre) starts(customer int) actors.Answer {
	c, got := ref(id.Contact, customer), make(chan actors.Answer, 1)
	start := &ctc.Start{Inbox: s.inbox.Bytes(), Key: key(customer).Bytes(), Message: &conv.Post{Text: "hello"}}
	s.node.Ask(actors.Ask{Target: c, By: event.Customer(c.ID), Key: key(customer), Body: &ctc.Command{Body: &ctc.Command_Start{Start: start}}, Done: func(a actors.Answer) { got <- a }})
	return <-got
}

// The queue takes nothing, which the answer to a start does not show.
func TestABacklogOfEffectsRefusesNewConversations(t *testing.T) {
	shopBubble(t, 0, func(o *actornode.Options) { realKinds(o); o.ShardCap = 32 }, func(s *testCentre) {
		s.proxy.set(func(p journal.Proposal, pass func(journal.Proposal) error) error {
			if p.Batch.Entity.Kind == id.Queue {
				return journal.ErrBusy
			}
			return pass(p)
		})
		running := s.begin(1000)
		time.Sleep(3 * time.Second)
		for n := range 120 {
			want(t, "a burst after one slow effect", s.starts(n).Err, nil)
		}
		time.Sleep(2 * time.Second)
		effects := s.metric("parley_effects")
		for n := 200; n < 220; n++ {
			if a := s.starts(n); a.Err != actors.ErrBusy || a.RetryAfter < 2*time.Second {
				t.Fatalf("start %d: %+v", n, a)
			}
		}
		want(t, "refusals", s.metric("parley_backlog_refused_total"), 20)
		want(t, "effects after them", s.metric("parley_effects"), effects)
		if v, err := s.node.LocalView(ref(id.Contact, 200)); v != nil || err != nil {
			t.Errorf("a refused customer is stored: %v, %v", v, err)
		}
		want(t, "the repetition of an accepted start", s.starts(1).Err, nil)
		s.writes(running, 1000, "still here")
		s.proxy.set(nil)
		s.eventually("the refused customer gets in", 30*time.Second, func() bool { return s.starts(200).Err == nil })
	})
}

// All effects are answered, but their sources cannot write what follows from the answers.
func TestABacklogOfVerdictsRefusesNewConversations(t *testing.T) {
	options := func(o *actornode.Options) {
		realKinds(o)
		o.Types[slices.IndexFunc(o.Types, func(k entity.Type) bool { return k.Kind == id.Identity })] = fakeType(id.Identity, 1)
		o.ShardCap = 32
	}
	shopBubble(t, 0, options, func(s *testCentre) {
		s.proxy.set(func(p journal.Proposal, pass func(journal.Proposal) error) error {
			if b := p.Batch; b.Entity.Kind == id.Identity && len(b.Finished) > 0 && b.Finished[0].Entity == b.Entity {
				return journal.ErrBusy
			}
			return pass(p)
		})
		for n := range 120 {
			s.reply(fakeRef(n), "tell %d %s add one", id.Identity, fakeRef(1000+n))
		}
		time.Sleep(2 * time.Second)
		want(t, "a target", s.reply(fakeRef(1000), "none"), "ok: have 1")
		want(t, "a further start", s.starts(200).Err, actors.ErrBusy)
		want(t, "refusals", s.metric("parley_backlog_refused_total"), 1)
		s.proxy.set(nil)
		s.eventually("the refused customer gets in", 30*time.Second, func() bool { return s.starts(200).Err == nil })
	})
}

func TestEffectsOnADeadSystemWaitOnDisk(t *testing.T) {
	var works atomic.Bool
	sent, mail := make(chan string, 100), id.Format(id.Inbox, named("mail"))
	handler := actors.Handler{Kind: id.Inbox, Command: func() event.Message { return &textMessage{} }, Window: 3,
		Retry: actors.RetryPolicy{Timeout: time.Second, First: time.Second, Most: time.Second, Deadline: time.Hour},
		Do: func(_ context.Context, _ id.Ref, _ uint64, e entity.Send) (event.Message, error) {
			if e.Target.ID == named("mail") && !works.Load() {
				return nil, errors.New("nobody answers")
			}
			sent <- e.Body.(*textMessage).text
			return newText("sent"), nil
		}}
	bubble(t, func(o *actornode.Options) { o.Handlers = []actors.Handler{handler} }, func(r *rig) {
		source, erased := inShard(1, 1), inShard(1, 1000)
		for n := range 40 {
			r.reply(source, "tell %d %s %d", id.Inbox, mail, n)
		}
		r.reply(erased, "tell %d %s secret", id.Inbox, mail)
		for range 2 {
			time.Sleep(time.Second)
			want(t, "in memory", r.metric("parley_effects"), 3)
			want(t, "on disk", r.metric("parley_effects_on_disk"), 38)
			r.kill()
		}
		want(t, "another target", r.reply(source, "send %d %s other", id.Inbox, id.Format(id.Inbox, named("other"))), "ok: told sent")
		r.reply(erased, "erase")
		time.Sleep(time.Second)
		works.Store(true)
		r.reply(source, "tell %d %s 40", id.Inbox, mail)
		time.Sleep(10 * time.Second)
		if len(sent) != 42 || <-sent != "other" {
			t.Fatalf("%d were sent, want 42", len(sent))
		}
		for n := range 41 {
			want(t, "sent", <-sent, fmt.Sprint(n))
		}
		want(t, "left", r.metric("parley_effects")+r.metric("parley_effects_on_disk"), 0)
	})
}
