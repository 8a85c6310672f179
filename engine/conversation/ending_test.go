package conversation_test

import (
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

func TestT13Resolve(t *testing.T) {
	k := opened(t, centre.Style_LIVE_RETURN)
	k.do(event.Agent(ana), say("On its way."))
	k.do(event.Agent(ana), resolve)
	k.expect(t, []string{"Resolved"}, []string{"agent.Release ENDED"})
	k.is(t, conv.Status_RESOLVED, conv.Route_IDLE, none)
	r := k.shown[0].Body.(*conv.Event).GetResolved()
	if !r.Survey || r.By != conv.CloseReason_BY_AGENT || id.FromBytes(r.R) != r1 || r.CloseAt != began.Add(2*time.Hour).UnixMilli() {
		t.Fatalf("resolved %v", r)
	}
	k.do(event.Agent(ana), resolve)
	k.expect(t, nil, nil)
}

// Until a resolution takes effect, the customer and the agent can continue as if it had not been requested.
func TestT13UndoResolve(t *testing.T) {
	later := func(t *testing.T) *talk {
		k := opened(t, centre.Style_LIVE)
		if ok := k.do(event.Agent(ana), undoable); ok.ResolveAt != k.now.Add(10*time.Second).UnixMilli() {
			t.Errorf("it takes effect at %d", ok.ResolveAt)
		}
		k.expect(t, []string{"ResolveScheduled"}, nil)
		k.is(t, conv.Status_OPEN, conv.Route_ASSIGNED, ana)
		return k
	}
	effect := []string{"Resolved", "Closed"}
	sent := []string{"agent.Release ENDED", "Ended to contact"}
	t.Run("takes effect", func(t *testing.T) {
		k := later(t)
		k.advance(5 * time.Second)
		k.do(event.Agent(ana), undoable)
		k.expect(t, nil, nil)
		k.advance(5*time.Second - time.Millisecond)
		k.expect(t, nil, nil)
		k.advance(time.Millisecond)
		k.expect(t, effect, sent)
		if by := k.shown[0].By; by != event.Agent(ana) {
			t.Fatalf("resolved by %v", by)
		}
	})
	t.Run("at once after all", func(t *testing.T) {
		k := later(t)
		k.do(event.Agent(ana), resolve)
		k.expect(t, effect, sent)
	})
	t.Run("undone", func(t *testing.T) {
		k := later(t)
		k.do(event.Agent(ana), reopen)
		k.expect(t, []string{"ResolveCancelled"}, nil)
		k.advance(time.Minute)
		k.is(t, conv.Status_OPEN, conv.Route_ASSIGNED, ana)
	})
	t.Run("undone by the supervisor who resolved it", func(t *testing.T) {
		k := opened(t, centre.Style_LIVE)
		k.do(event.Agent(sue), undoable)
		k.do(event.Agent(sue), reopen)
		k.is(t, conv.Status_OPEN, conv.Route_ASSIGNED, ana)
	})
	t.Run("customer writes", func(t *testing.T) {
		k := later(t)
		k.do(customer, say("One more thing"))
		k.advance(time.Minute)
		k.is(t, conv.Status_OPEN, conv.Route_ASSIGNED, ana)
	})
	t.Run("picked again", func(t *testing.T) {
		k := later(t)
		k.do(event.Agent(ana), assign(ana))
		k.expect(t, []string{"ResolveCancelled"}, nil)
	})
	t.Run("agent leaves", func(t *testing.T) {
		k := later(t)
		k.do(fromAgent, agentGone(r1))
		k.expect(t, effect, sent)
	})
	t.Run("older cluster", func(t *testing.T) {
		k := opened(t, centre.Style_LIVE)
		k.version = 2
		k.do(event.Agent(ana), undoable)
		k.expect(t, effect, sent)
	})
}

// A conversation ends when its agent resolves it, whatever makes the resolution take effect.
func TestTheTimeForUndoingIsNotPartOfAConversation(t *testing.T) {
	for _, tt := range []struct {
		name string
		then func(k *talk)
		want time.Duration // from the first request to the end
	}{
		{"the time passes", func(k *talk) { k.advance(6 * time.Second) }, 0},
		{"the agent leaves", func(k *talk) { k.do(fromAgent, agentGone(r1)) }, 0},
		{"the agent resolves it at once", func(k *talk) { k.do(event.Agent(ana), resolve) }, 0},
		{"it is undone", func(k *talk) {
			k.do(event.Agent(ana), reopen)
			k.do(event.Agent(ana), resolve)
		}, 4 * time.Second},
		{"the customer writes", func(k *talk) {
			k.do(customer, say("One more thing"))
			k.do(event.Agent(ana), resolve)
		}, 4 * time.Second},
	} {
		t.Run(tt.name, func(t *testing.T) {
			k := opened(t, centre.Style_LIVE)
			k.advance(time.Minute)
			requested := k.now
			k.do(event.Agent(ana), undoable)
			k.advance(4 * time.Second)
			tt.then(k)
			if got := time.UnixMilli(k.s.View().EndedAt).Sub(requested); got != tt.want {
				t.Errorf("it ended %s after the request, want %s", got, tt.want)
			}
		})
	}
	t.Run("older cluster", func(t *testing.T) {
		k := opened(t, centre.Style_LIVE)
		k.version = 7
		k.do(event.Agent(ana), undoable)
		k.advance(10 * time.Second)
		if got := k.s.View().EndedAt; got != k.now.UnixMilli() {
			t.Errorf("it ended at %d, but older nodes say %d", got, k.now.UnixMilli())
		}
	})
}

func TestT13LiveClosesAtOnce(t *testing.T) {
	k := opened(t, centre.Style_LIVE)
	k.do(event.Agent(sue), resolve)
	k.expect(t, []string{"Resolved", "Closed"}, []string{"agent.Release ENDED", "Ended to contact", "agent.NoteDeed"})
	if v := k.s.View(); v.Survey || v.CloseReason != conv.CloseReason_BY_AGENT {
		t.Fatalf("nobody has answered, so nobody is asked: %v", v)
	}
}

func TestT13SupervisorResolvesWhatWaits(t *testing.T) {
	k := begun(t, centre.Style_LIVE_RETURN)
	k.do(fromAgent, offer(r1, ana, 1))
	k.do(event.Agent(sue), resolve)
	k.expect(t, []string{"OfferEnded", "Resolved"}, []string{"agent.Release ENDED", "queue.Remove 1 ENDED", "agent.NoteDeed"})
}

func TestT17CloseTimer(t *testing.T) {
	tests := []struct {
		style centre.Style
		after time.Duration
	}{
		{centre.Style_LIVE_RETURN, 2 * time.Hour},
		{centre.Style_MESSAGING, 4 * 24 * time.Hour},
	}
	for _, tt := range tests {
		k := resolved(t, tt.style)
		k.advance(tt.after - time.Millisecond)
		k.is(t, conv.Status_RESOLVED, conv.Route_IDLE, none)
		k.advance(time.Millisecond)
		k.expect(t, []string{"Closed"}, []string{"Ended to contact"})
		if v := k.s.View(); v.CloseReason != conv.CloseReason_BY_TIMER || !v.Survey || v.EndedAt != began.UnixMilli() || v.CustomerConnected {
			t.Fatalf("view %v", v)
		}
	}
}

func TestT18MessageToAClosedConversationMovesOn(t *testing.T) {
	k := resolved(t, centre.Style_LIVE)
	out, err := k.step(entity.Input{By: customer, Key: name("key"), Body: &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{
		Text: "Hello again", Beside: [][]byte{name("other").Bytes()}}}}})
	if err != nil || out.Await != k.effects {
		t.Fatalf("%v, awaits %d, want %d", err, out.Await, k.effects)
	}
	k.expect(t, nil, []string{"Start to contact"})
	c := k.last[0].Body.(*ctc.Command).GetStart()
	if id.FromBytes(c.After) != self.ID || id.FromBytes(c.Key) != name("key") || c.Message.Text != "Hello again" || id.FromBytes(c.Inbox) != inbox ||
		len(c.Beside) != 1 || len(c.Message.Beside) != 0 {
		t.Fatalf("start %v", c)
	}
	effect := k.last[0]
	out, err = k.answered(effect, "", &ctc.Reply{Conversation: name("next").Bytes(), Number: 257, Pub: 2, Seq: 2, At: 5})
	if r := out.Reply.(*conv.Reply); err != nil || !r.Moved || r.Number != 257 || r.Pub != 2 || id.FromBytes(r.Conversation) != name("next") {
		t.Fatalf("%v %v", r, err)
	}
	out, err = k.answered(effect, "conversation_open", &ctc.Reply{Conversation: name("other").Bytes()})
	if r := out.Reply.(*conv.Reply); err != nil || r.Moved || id.FromBytes(r.Conversation) != name("other") {
		t.Fatalf("%v %v: a refusal names the open one", r, err)
	}
}

func TestT26CustomerEnds(t *testing.T) {
	tests := []struct {
		name   string
		make   func(t fataler, s centre.Style) *talk
		style  centre.Style
		wrote  []string
		sent   []string
		reason conv.CloseReason
	}{
		{"open", opened, centre.Style_LIVE_RETURN, []string{"Resolved"}, []string{"agent.Release ENDED"}, conv.CloseReason_BY_CUSTOMER},
		{"open, live", opened, centre.Style_LIVE, []string{"Resolved", "Closed"}, []string{"agent.Release ENDED", "Ended to contact"}, conv.CloseReason_BY_CUSTOMER},
		{"waiting", begun, centre.Style_LIVE_RETURN, []string{"Closed"}, []string{"queue.Remove 1 ENDED", "Ended to contact"}, conv.CloseReason_ABANDONED},
		{"resolved", resolved, centre.Style_LIVE_RETURN, nil, nil, conv.CloseReason_BY_AGENT},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			k := tt.make(t, tt.style)
			k.do(customer, end)
			k.expect(t, tt.wrote, tt.sent)
			if r := k.s.View().CloseReason; r != tt.reason {
				t.Fatalf("reason %v", r)
			}
			k.do(customer, end)
			k.expect(t, nil, nil)
		})
	}
}
