package session_test

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway/gatewaytest"
	"parley/gateway/hub"
	"parley/gateway/protocol"
	"parley/gateway/session"
	"parley/service/backend"
)

// changingBackend changes the configuration right after a conversation was read and its reader was checked with the current
// one.
type changingBackend struct {
	backend.Backend
	change       func()
	armed, ready atomic.Bool
}

func (b *changingBackend) View(ctx context.Context, ref id.Ref) (event.Message, error) {
	v, err := b.Backend.View(ctx, ref)
	if ref.Kind == id.Conversation && b.armed.CompareAndSwap(true, false) {
		b.ready.Store(true)
	}
	return v, err
}

func (b *changingBackend) Config() *centre.Config {
	c := b.Backend.Config()
	if b.ready.CompareAndSwap(true, false) {
		b.change()
		time.Sleep(time.Second) // all sessions have checked the conversations that they follow
	}
	return c
}

// An agent who leaves the queue while opening a conversation does not keep following it.
func TestPermissionsChangeWhileAConversationIsOpened(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := &changingBackend{}
		r := newRig(t, func(o *session.Options, _ *hub.Options) { b.Backend, o.Env.Backend = o.Env.Backend, b })
		defer r.close()
		b.change = func() {
			bo := gatewaytest.People()[1]
			bo.Queues = nil
			r.backend.Put(bo)
		}
		anna, _ := r.customer(1)
		ok, _ := anna.start("Hello")
		sofia, _ := r.agent(gatewaytest.Sofia)
		must[protocol.RowOK](sofia, "open", protocol.OfConv{Conv: ok.Conv}) // the hub already has the conversation, and has nothing to report when Bo follows it
		bo, _ := r.agent(gatewaytest.Bo)
		synctest.Wait()
		b.armed.Store(true)
		must[protocol.RowOK](bo, "open", protocol.OfConv{Conv: ok.Conv})
		bo.until(func(f got) bool { return f.Ev == "hidden" && f.Conv == ok.Conv })
	})
}

// A supervisor sees the conversations of their team's members. That ends with a change of the team.
func TestPermissionsEndWithTheChangeOfATeam(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t)
		defer r.close()
		anna, _ := r.customer(1)
		ok, _ := anna.start("Hello")
		ana, _ := r.agent(gatewaytest.Ana)
		must[protocol.Empty](ana, "pick", protocol.OfConv{Conv: ok.Conv})
		putTeam := func(member id.ID) {
			team := &centre.Team{
				Id: id.ID{1: 2, 15: 2}.Bytes(), Name: "Day",
				Members: [][]byte{member.Bytes()}, Supervisors: [][]byte{gatewaytest.Sofia.Bytes()},
			}
			r.backend.Do(event.System, id.Ref{Kind: id.Org}, &cfg.Command{Body: &cfg.Command_PutTeam{PutTeam: team}})
		}
		putTeam(gatewaytest.Ana)
		supervisor := gatewaytest.People()[2]
		supervisor.Queues, supervisor.Access = nil, "own_queues"
		r.backend.Put(supervisor)
		sofia, _ := r.agent(gatewaytest.Sofia)
		must[protocol.RowOK](sofia, "open", protocol.OfConv{Conv: ok.Conv})
		time.Sleep(2 * time.Second)
		changed := time.Now()
		putTeam(gatewaytest.Bo)
		sofia.until(func(f got) bool { return f.Ev == "hidden" && f.Conv == ok.Conv })
		if took := time.Since(changed); took > 100*time.Millisecond {
			t.Errorf("hidden after %v", took)
		}
	})
}
