package actornode_test

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/actors/actornode"
	"parley/actors/entityactor"
	"parley/engine/id"
)

// waitingCalls has requests that wait for every shard, as just after a failover.
type waitingCalls struct{ waits atomic.Bool }

func (c *waitingCalls) Waits(uint16) bool { return c.waits.Load() }

func (*waitingCalls) Led(uint16) bool { return true }

func (*waitingCalls) Leader(uint16) (id.ID, uint64) { return id.ID{}, 0 }

func (*waitingCalls) Call(r actors.Request) { go r.Done(actors.Response{Err: actors.ErrNotHere}) }

// A distributor reads its queues when its shard opens, while requests of other shards still wait for the new leader. If that read failed,
// nothing would be offered until it is repeated a second later.
func TestAQueueIsReadWhileRequestsWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		calls := &waitingCalls{}
		r := newRig(t, func(o *actornode.Options) { o.Calls = calls })
		defer r.stop()
		synctest.Wait()
		calls.waits.Store(true)
		answered := make(chan actors.Answer, 1)
		r.node.Route(&entityactor.Call{
			Class: entityactor.InternalCall, Target: id.Ref{Kind: id.Contact, ID: id.ID{1}}, Deadline: time.Now().Add(time.Second),
			Read: &entityactor.Read{Kind: entityactor.QueueContents}, Done: func(a actors.Answer) { answered <- a },
		})
		if a := <-answered; a.Err == actors.ErrNotHere {
			t.Errorf("the read did not reach the entity: %v", a.Err)
		}
	})
}
