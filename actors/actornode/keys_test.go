package actornode_test

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/cluster/journal"
	"parley/engine/id"
)

// expired lists the client keys that log entries of the shards have deleted since the last call.
func (t *journalProxy) expired() (keys []journal.ExpiredKey) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, b := range t.batches {
		if b.Entity.Kind == id.Shard {
			for _, x := range b.Expire {
				if !x.Key.IsZero() {
					keys = append(keys, x)
				}
			}
		}
	}
	t.batches = nil
	return keys
}

// A repeated key gets the first answer for 24 hours, also after a crash. Then a log entry of the shard deletes it, and the
// same key starts a new command.
func TestKeysExpire(t *testing.T) {
	bubble(t, nil, func(r *rig) {
		a := fakeRef(1)
		want(t, "first", show(<-r.send(a, key(1), "add one")), "ok: 1 one")
		time.Sleep(time.Hour)
		want(t, "second", show(<-r.send(a, key(2), "add two")), "ok: 2 two")
		time.Sleep(23*time.Hour - time.Minute)
		want(t, "within the day", show(<-r.send(a, key(1), "add one")), "ok: 1 one")
		want(t, "deleted", len(r.proxy.expired()), 0)
		time.Sleep(3 * time.Minute)
		gone := r.proxy.expired()
		if len(gone) != 1 || gone[0].Key != key(1) || gone[0].Sender != sender.ID || gone[0].Entity != a {
			t.Fatalf("deleted %v", gone)
		}
		want(t, "the younger", show(<-r.send(a, key(2), "add two")), "ok: 2 two")
		want(t, "another command", show(<-r.send(a, key(1), "add three")), "ok: 3 three")
		r.kill()
		want(t, "the new one's answer", show(<-r.send(a, key(1), "add three")), "ok: 3 three")
		left, err := r.host.Load(id.ShardOf(a.Kind, a.ID, id.DefaultShards), a, func([]journal.Row) uint64 { return 0 })
		if err != nil || len(left.Keys) != 2 {
			t.Errorf("keys %v, %v", left.Keys, err)
		}
	})
}

// A shard deletes 500 keys with one entry. With few shards it must not rest for seconds between them.
func TestKeysExpireAsFastWithFewShards(t *testing.T) {
	bubble(t, nil, func(r *rig) {
		const keys = 2000
		for n := range keys {
			if a := r.send(fakeRef(1), key(n), "add x"); n%200 == 199 {
				<-a
			}
		}
		time.Sleep(24*time.Hour - time.Second)
		gone := 0
		for range 62 {
			time.Sleep(time.Second)
			if gone = len(r.proxy.expired()); gone > 0 {
				break
			}
		}
		time.Sleep(time.Second)
		want(t, "deleted", gone+len(r.proxy.expired()), keys)
	})
}

// An entity remembers 4,096 keys of one sender. The oldest one is then removed from memory at once and from the log soon. Keys
// of other senders are not affected.
func TestOldestKeyGoes(t *testing.T) {
	bubble(t, nil, func(r *rig) {
		const most = 4096
		a := fakeRef(1)
		theirs := make(chan actors.Answer, 1)
		r.node.Ask(actors.Ask{Target: a, By: operator, Key: key(0), Body: newText("add theirs"), Done: func(a actors.Answer) { theirs <- a }})
		<-theirs
		var last chan actors.Answer
		for n := range most + 10 {
			last = r.send(a, key(n), "add x")
			if n%200 == 0 {
				<-last // not more than an entity's queue takes
			}
		}
		<-last
		synctest.Wait()
		time.Sleep(10 * time.Second)
		gone := r.proxy.expired()
		want(t, "deleted", len(gone), 10)
		for n, x := range gone {
			want(t, "in order", x.Key, key(n))
		}
		for _, when := range []string{"at once", "after a crash"} {
			want(t, "the oldest that is kept, "+when, show(<-r.send(a, key(10), "add x")), "ok: 12 x")
			r.kill()
		}
		want(t, "one that is gone is another command", show(<-r.send(a, key(9), "add again")), "ok: 4108 again")
		r.node.Ask(actors.Ask{Target: a, By: operator, Key: key(0), Body: newText("add theirs"), Done: func(a actors.Answer) { theirs <- a }})
		want(t, "another sender's", show(<-theirs), "ok: 1 theirs")
	})
}

// A command that is too large for a log entry is refused with a clear error, also as the verdict on an effect. Commands before
// and after it are carried out.
func TestTooLarge(t *testing.T) {
	bubble(t, nil, func(r *rig) {
		a, b, long := fakeRef(1), fakeRef(2), strings.Repeat("x", 300<<10)
		before, large, behind := r.send(a, key(1), "add one"), r.send(a, key(2), "add %s", long), r.send(a, key(3), "add two")
		want(t, "before", show(<-before), "ok: 1 one")
		want(t, "too large", show(<-large), "too_large")
		want(t, "behind", show(<-behind), "ok: 2 two")
		want(t, "the same key, shorter", show(<-r.send(a, key(2), "add three")), "ok: 3 three")
		want(t, "an effect", r.reply(a, "send %d %s triple %s", id.Identity, b, strings.Repeat("x", 70<<10)), "too_large: told ")
		want(t, "its target", r.reply(b, "add one"), "ok: 1 one")
		time.Sleep(time.Second)
		want(t, "unfinished effects", r.metric("parley_effects"), 0)
		want(t, "quarantined", r.metric("parley_quarantined"), 0)
	})
}
