package actornode_test

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/actors/shardactor"
	"parley/engine/id"
)

func TestTopListsTheBusiestActors(t *testing.T) {
	bubble(t, nil, func(r *rig) {
		flooded, busy := fakeRef(1), fakeRef(2)
		for i := range 300 {
			r.reply(flooded, "add text")
			r.reply(fakeRef(100+i), "add text")
			if i%5 == 0 {
				r.reply(busy, "add text")
			}
			time.Sleep(100 * time.Millisecond)
		}
		synctest.Wait() // a timer of this moment may have put a message into a mailbox
		top := r.node.Top(r.t.Context(), 2)
		if len(top.Busiest) != 2 || len(top.Delayed) != 0 {
			t.Fatalf("got %+v", top)
		}
		shard := id.ShardOf(flooded.Kind, flooded.ID, id.DefaultShards)
		want(t, "first", top.Busiest[0], shardactor.ActorLoad{Entity: flooded, Shard: shard, Rate: 10})
		want(t, "second", top.Busiest[1].Entity, busy)

		got := scrape(t, r.reg)
		want(t, "leader", got[fmt.Sprint("parley_shard_leader ", shard)], 1)
		want(t, "commands of the shard", got[fmt.Sprint("parley_shard_commands_total ", shard)] >= 300, true)
		want(t, "commands of all shards", r.metric("parley_shard_commands_total"), 660)
		want(t, "waits", got["parley_mailbox_wait_seconds identity"], 660)

		time.Sleep(20 * time.Second)
		want(t, "busy actors afterwards", len(r.node.Top(r.t.Context(), 2).Busiest), 0)
	})
}

func TestTopListsAnActorWhileItsCallsWait(t *testing.T) {
	bubble(t, nil, func(r *rig) {
		synctest.Wait()
		r.proxy.slower(3 * time.Second)
		var answers []chan actors.Answer
		for range 5 {
			answers = append(answers, r.send(fakeRef(1), id.ID{}, "add text"))
		}
		check := func(mailbox int, wait time.Duration) {
			t.Helper()
			synctest.Wait()
			want(t, "the gauge", scrape(t, r.reg)["parley_mailbox_messages identity"], float64(mailbox))
			delayed := r.node.Top(r.t.Context(), 10).Delayed
			if len(delayed) != 1 || delayed[0].Entity != fakeRef(1) {
				t.Fatalf("got %+v", delayed)
			}
			want(t, "mailbox", delayed[0].Mailbox, mailbox)
			want(t, "wait", delayed[0].Wait, wait)
		}
		time.Sleep(2 * time.Second)
		check(5, 2*time.Second)
		for _, answer := range answers {
			<-answer
		}
		check(0, 3*time.Second)
	})
}

func TestTopDoesNotWaitForAShardThatHangs(t *testing.T) {
	bubble(t, nil, func(r *rig) {
		synctest.Wait()
		release := r.node.Hold(3)
		defer release()
		delayed := r.node.Top(r.t.Context(), 10).Delayed
		if len(delayed) != 1 {
			t.Fatalf("got %+v", delayed)
		}
		want(t, "the actor", delayed[0], shardactor.ActorLoad{Entity: id.Ref{Kind: id.Shard}, Shard: 3, Wait: time.Second})
		want(t, "the gauge", scrape(t, r.reg)["parley_mailbox_messages shard"], 1)
	})
}

func TestTopShowsHowLongTheFirstCallInAMailboxHasWaited(t *testing.T) {
	bubble(t, nil, func(r *rig) {
		synctest.Wait()
		target := fakeRef(1)
		release := r.node.Hold(id.ShardOf(target.Kind, target.ID, id.DefaultShards))
		defer release()
		r.send(target, id.ID{}, "add text")
		synctest.Sleep(2 * time.Second)
		delayed := r.node.Top(r.t.Context(), 10).Delayed
		if len(delayed) != 1 || delayed[0].Wait < 2*time.Second {
			t.Errorf("got %+v", delayed)
		}
	})
}

func TestRestartsAreCountedByKind(t *testing.T) {
	bubble(t, nil, func(r *rig) {
		r.node.Panics(3, func(error) {})
		synctest.Wait()
		wantSeries(t, scrape(t, r.reg), map[string]float64{
			"parley_entity_restarts_total shard": 1, "parley_entity_restarts_total identity": 0,
			"parley_actor_restarts_total": 1,
		})
	})
}
