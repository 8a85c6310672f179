package configlease_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"parley/node/configlease"
)

// rig is a lease whose leader can be taken away, and whose clock can jump.
type rig struct {
	*configlease.Lease
	leaderless       atomic.Bool
	ahead            atomic.Int64
	lapses, renewals atomic.Int32 // calls of Changed
}

// inBubble runs a test with a leader that refuses at once while it is away, and with one that does not answer.
func inBubble(t *testing.T, leaderless bool, test func(*testing.T, *rig)) {
	for name, silent := range map[string]bool{"refused": false, "silent": true} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				r := new(rig)
				r.leaderless.Store(leaderless)
				r.Lease = configlease.New(configlease.Options{
					Confirm: func(ctx context.Context) error { return r.confirm(ctx, silent) },
					Changed: r.changed,
					Now:     func() time.Time { return time.Now().Add(time.Duration(r.ahead.Load())) },
				})
				go r.Run(t.Context())
				test(t, r)
			})
		})
	}
}

func (r *rig) confirm(ctx context.Context, silent bool) error {
	for r.leaderless.Load() {
		if !silent || ctx.Err() != nil {
			return errors.New("no leader")
		}
		time.Sleep(50 * time.Millisecond)
	}
	return nil
}

func (r *rig) changed(err error) {
	if err != nil {
		r.lapses.Add(1)
	} else {
		r.renewals.Add(1)
	}
}

func TestAnElectionDelaysNobody(t *testing.T) {
	inBubble(t, false, func(t *testing.T, r *rig) {
		time.Sleep(3900 * time.Millisecond) // just before a renewal
		r.leaderless.Store(true)
		time.AfterFunc(7*time.Second, func() { r.leaderless.Store(false) })
		for range 200 {
			time.Sleep(100 * time.Millisecond)
			if asked := time.Now(); !r.Valid(t.Context()) || time.Since(asked) > 0 {
				t.Fatal("a caller was refused or had to wait")
			}
		}
		if r.lapses.Load() > 0 {
			t.Error("the clients were sent away")
		}
	})
}

func TestALeaderThatAnswersSlowlyRenewsTheLease(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		lease := configlease.New(configlease.Options{
			Confirm: func(ctx context.Context) error {
				select {
				case <-time.After(4500 * time.Millisecond):
					return nil
				case <-ctx.Done():
					return ctx.Err()
				}
			},
			Changed: func(err error) { t.Errorf("the clients were sent away: %v", err) },
			Now:     time.Now,
		})
		go lease.Run(t.Context())
		time.Sleep(time.Minute)
		if !lease.Valid(t.Context()) {
			t.Error("a caller was refused")
		}
	})
}

func TestANodeThatIsCutOffRefusesCallersUntilItIsBack(t *testing.T) {
	inBubble(t, false, func(t *testing.T, r *rig) {
		time.Sleep(time.Minute)
		r.leaderless.Store(true)
		time.Sleep(configlease.Term)
		if r.Valid(t.Context()) || !r.Lapsed() {
			t.Fatal("a caller was served after the term")
		}
		time.Sleep(time.Minute)
		r.leaderless.Store(false)
		time.Sleep(time.Second)
		if !r.Valid(t.Context()) || r.lapses.Load() != 1 || r.renewals.Load() != 1 {
			t.Errorf("it has lapsed %d times, and was renewed %d times", r.lapses.Load(), r.renewals.Load())
		}
	})
}

func TestASuspendedNodeConfirmsBeforeItServes(t *testing.T) {
	inBubble(t, false, func(t *testing.T, r *rig) {
		time.Sleep(time.Second)
		r.ahead.Add(int64(time.Hour))
		if !r.Valid(t.Context()) || r.lapses.Load() > 0 {
			t.Error("a caller was refused although the leader answers")
		}
		r.leaderless.Store(true)
		r.ahead.Add(int64(time.Hour))
		if r.Valid(t.Context()) {
			t.Error("a caller was served with the configuration of an hour ago")
		}
	})
}

func TestNobodyIsServedBeforeTheFirstConfirmation(t *testing.T) {
	inBubble(t, true, func(t *testing.T, r *rig) {
		began := time.Now()
		time.AfterFunc(4*time.Second, func() { r.leaderless.Store(false) })
		if !r.Valid(t.Context()) || time.Since(began) < 4*time.Second || r.lapses.Load() > 0 {
			t.Errorf("the first caller was answered after %v, with %d lapses", time.Since(began), r.lapses.Load())
		}
	})
}
