package shardactor

import (
	"testing"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"parley/actors/mailbox"
)

// A timer that is set again while it fires causes one extra call. This must not be taken for a clock that was set back.
func TestRingTooMany(t *testing.T) {
	s := newShardActor(newTestShard(), mailbox.New(nil, 16))
	defer s.agenda.end()
	s.after(time.Minute, func(*shardActor) { t.Error("a minute early") })
	s.runDue()
}

// The clock is set back while due entries are handled. One that schedules itself again must not be called for ever, and the others keep their delays.
func TestClockSetBackDuringARun(t *testing.T) {
	l, now := newTestShard(), time.Now()
	l.host.Now = func() time.Time { return now }
	s := newShardActor(l, mailbox.New(nil, 16))
	l.host.System = actor.NewActorSystem() // it drops the wake-ups, because the shard has no actor
	l.pid.Store(l.host.System.NewLocalPID("nobody"))
	defer s.agenda.end()
	calls, later := 0, false
	var repeat func(*shardActor)
	repeat = func(s *shardActor) {
		if calls++; calls == 1 {
			now = now.Add(-24 * time.Hour)
		}
		if calls < 10 {
			s.after(time.Minute, repeat)
		}
	}
	s.after(0, repeat)
	s.after(100*time.Millisecond, func(*shardActor) { later = true })
	if s.runDue(); calls > 2 || later { // what was scheduled by the corrected clock is adjusted too, and so is early once
		t.Fatalf("%d calls, and the later entry: %v", calls, later)
	}
	now = now.Add(100 * time.Millisecond)
	if s.runDue(); !later {
		t.Error("the later entry waits for the day by which the clock was set back")
	}
}

// The clock is set forward, as after a machine was suspended, while the timer waits for an entry in an hour. Later
// entries must not wait for that timer.
func TestClockSetForward(t *testing.T) {
	l, now := newTestShard(), time.Now()
	l.host.Now = func() time.Time { return now }
	s := newShardActor(l, mailbox.New(nil, 16))
	defer s.agenda.end()
	s.after(time.Hour, func(*shardActor) {})
	now = now.Add(50 * time.Minute)
	s.after(20*time.Minute, func(*shardActor) {})
	if s.agenda.wait != 10*time.Minute {
		t.Errorf("the timer waits %v for an entry that is due in 10 minutes", s.agenda.wait)
	}
}
