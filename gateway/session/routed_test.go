package session_test

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
	"parley/gateway/hub"
	"parley/gateway/protocol"
	"parley/gateway/session"
	"parley/service/backend"
)

// readsBackend counts the views of conversations that the gateway reads. It can also have no first events in memory.
type readsBackend struct {
	backend.Backend
	views       atomic.Int32
	withoutKept bool
}

func (b *readsBackend) View(ctx context.Context, ref id.Ref) (event.Message, error) {
	if ref.Kind == id.Conversation {
		b.views.Add(1)
	}
	return b.Backend.View(ctx, ref)
}

func (b *readsBackend) TakeFirstEvents(c id.ID) []event.Event {
	if b.withoutKept {
		return nil
	}
	return b.Backend.TakeFirstEvents(c)
}

func (b *readsBackend) use(s *session.Options, h *hub.Options) {
	b.Backend, s.Env.Backend, h.Backend = h.Backend, b, b
}

// Starting, offering, assigning and resolving a conversation reads neither its log nor its state.
func TestReadsOfARoutedConversation(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := &readsBackend{}
		r := newRig(t, b.use)
		defer r.close()
		ana, _ := r.agent(gatewaytest.Ana)
		const conversations = 20
		for n := range conversations {
			customer, _ := r.customer(byte(n + 1))
			r.backend.HoldPublications(true) // so that the answer is always sent before the subscription opens
			ok, c := customer.start("Hello")
			synctest.Wait()
			r.backend.HoldPublications(false)
			customer.until(func(g got) bool { return g.Ev == "conv" })
			r.assign(c, gatewaytest.Ana)
			ana.until(func(g got) bool { return g.Ev == "row" && g.Conv == ok.Conv })
			must[protocol.Empty](ana, "resolve", protocol.OfConv{Conv: ok.Conv})
			last := r.backend.Conversation(c).Pub
			customer.until(func(g got) bool { return g.Seq == last })
		}
		// An event that arrives while a row is sent is read from the log.
		if pages, views := r.backend.Reads(), b.views.Load(); pages > conversations/4 || views > 0 {
			t.Errorf("%d pages of the log and %d views were read for %d conversations", pages, views, conversations)
		}
	})
}

// A customer gets the same frames whether the first events come from memory or from the log, whatever follows them while the
// subscription opens.
func TestFirstEventsAreThoseOfTheLog(t *testing.T) {
	for name, meanwhile := range map[string]func(r *rig, c id.ID){
		"nothing":       func(*rig, id.ID) {},
		"a note":        func(r *rig, c id.ID) { r.backend.Note(gatewaytest.Sofia, c, "private") },
		"a message":     func(r *rig, c id.ID) { r.backend.Write(c, "Anybody?") },
		"an assignment": func(r *rig, c id.ID) { r.assign(c, gatewaytest.Ana) },
	} {
		t.Run(name, func(t *testing.T) {
			var frames [2][]string
			for i := range frames {
				synctest.Test(t, func(t *testing.T) {
					r := newRig(t, (&readsBackend{withoutKept: i == 1}).use)
					defer r.close()
					customer, _ := r.customer(1)
					r.backend.HoldPublications(true)
					ok, c := customer.start("Hello")
					synctest.Wait()
					meanwhile(r, c)
					r.backend.HoldPublications(false)
					r.backend.Write(c, "Still there?")
					customer.framesAbout(ok.Conv)
					gapless(t, seqs(customer.events, ok.Conv), 1, r.backend.Conversation(c).Pub)
					for _, e := range customer.events {
						frames[i] = append(frames[i], fmt.Sprintf("%s %d %d %d", e.Ev, e.Seq, e.At, len(e.Body))) // identifiers differ between runs
					}
					if !slices.ContainsFunc(customer.pushes, func(g got) bool { return g.Ev == "conv" }) {
						t.Error("the customer did not get the conversation")
					}
				})
			}
			if !slices.Equal(frames[0], frames[1]) {
				t.Errorf("from memory %q\nfrom the log %q", frames[0], frames[1])
			}
		})
	}
}

// A refresh checks only the follows that are marked. Each change here concerns a conversation that Bo opened long before and that is
// not Bo's work.
func TestAChangeOfAccessReachesAnIdleFollow(t *testing.T) {
	sales := id.ID{1: 2, 15: 2}
	for name, change := range map[string]func(r *rig, c id.ID){
		"the configuration": func(r *rig, _ id.ID) {
			bo := gatewaytest.People()[1]
			bo.Queues = nil
			r.backend.Put(bo)
		},
		"the queue": func(r *rig, c id.ID) {
			r.backend.Converse(event.Agent(gatewaytest.Adam), c, &conv.Command{Body: &conv.Command_Transfer{Transfer: &conv.Transfer{Queue: sales.Bytes()}}})
		},
		"a deletion": func(r *rig, c id.ID) {
			r.backend.Converse(event.Agent(gatewaytest.Adam), c, &conv.Command{Body: &conv.Command_Delete{Delete: &conv.Delete{}}})
		},
	} {
		t.Run(name, func(t *testing.T) {
			in(t, func(t *testing.T, r *rig) {
				r.backend.Do(event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, &cfg.Command{Body: &cfg.Command_PutQueue{
					PutQueue: &centre.Queue{Id: sales.Bytes(), Name: "Sales", Pool: gatewaytest.Pool.Bytes()}}})
				adam := gatewaytest.People()[3]
				adam.Queues = append(adam.Queues, &centre.Member{Queue: sales.Bytes(), Rank: 1})
				r.backend.Put(adam)
				c := r.backend.Begin(id.ID{1: 5}, "", "Hello")
				r.assign(c, gatewaytest.Adam)
				bo, _ := r.agent(gatewaytest.Bo)
				name := id.Format(id.Conversation, c)
				must[protocol.RowOK](bo, "open", protocol.OfConv{Conv: name})
				bo.framesAbout(name)
				change(r, c)
				if told := bo.framesAbout(name); !slices.Contains(told, "hidden") {
					t.Errorf("told %q", told)
				}
			})
		})
	}
}

// The follow of work that has ended is closed after ten seconds, and that of parked work stays.
func TestFollowsOfEndedAndParkedWork(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		ana, _ := r.agent(gatewaytest.Ana)
		var all []id.ID
		for n := range 4 {
			c := r.backend.Begin(id.ID{1: 5, 15: byte(n)}, "", "Hello")
			name := id.Format(id.Conversation, c)
			r.assign(c, gatewaytest.Ana)
			ana.until(func(g got) bool { return g.Ev == "row" && g.Conv == name })
			if all = append(all, c); n == 0 {
				must[protocol.Empty](ana, "set_status", protocol.SetStatus{Conv: name, Status: "pending"})
			} else {
				must[protocol.Empty](ana, "resolve", protocol.OfConv{Conv: name})
			}
			time.Sleep(300 * time.Millisecond)
		}
		followed := func(c id.ID) bool {
			r.backend.Note(gatewaytest.Sofia, c, "note")
			return len(ana.framesAbout(id.Format(id.Conversation, c))) > 0
		}
		if !followed(all[1]) {
			t.Error("work is not followed right after its end")
		}
		for range 11 {
			ana.framesAbout("")
		}
		for n, c := range all {
			if got := followed(c); got != (n == 0) {
				t.Errorf("conversation %d is followed: %v", n, got)
			}
		}
	})
}

// beatsBackend keeps the last list of sessions.
type beatsBackend struct {
	backend.Backend
	live atomic.Pointer[[]actors.SessionPair]
}

func (b *beatsBackend) Beat(live []actors.SessionPair) {
	b.live.Store(&live)
	b.Backend.Beat(live)
}

// A closed conversation has no sessions. If the gateway went on listing one, the shard would keep it as unknown.
func TestClosedConversationsAreNotListed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := &beatsBackend{}
		r := newRig(t, func(o *session.Options, _ *hub.Options) { b.Backend, o.Env.Backend = o.Env.Backend, b })
		defer r.close()
		ana, _ := r.agent(gatewaytest.Ana)
		first, _ := r.customer(1)
		ok, resolved := first.start("Hello")
		r.assign(resolved, gatewaytest.Ana)
		must[protocol.Empty](ana, "resolve", protocol.OfConv{Conv: ok.Conv})
		second, _ := r.customer(2)
		ok, closed := second.start("Hello")
		must[protocol.Empty](second, "end", protocol.OfConv{Conv: ok.Conv})
		time.Sleep(6 * time.Second)
		for c, want := range map[id.ID]bool{resolved: true, closed: false} {
			if got := slices.ContainsFunc(*b.live.Load(), func(p actors.SessionPair) bool { return p.Entity.ID == c }); got != want {
				t.Errorf("the session of a conversation that is %v is listed: %v", r.backend.Conversation(c).Status, got)
			}
		}
	})
}
