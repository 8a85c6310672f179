package service

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"parley/gateway/protocol"
)

// endless works until it is stopped.
func endless(ctx context.Context) error {
	for {
		time.Sleep(100 * time.Millisecond)
		if err := ctx.Err(); err != nil {
			return err
		}
	}
}

func TestANodeRunsOneSimulationAtATime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		x := &Exec{Env: &Env{Now: time.Now}}
		quick := func(context.Context) error { return nil }
		first, leave := context.WithCancel(t.Context())
		go x.simulate(first, endless)
		synctest.Wait()
		if err := x.simulate(t.Context(), quick); err == nil || err.Code != protocol.SimulationRunning {
			t.Errorf("beside another one: %v", err)
		}
		leave()
		if err := x.simulate(t.Context(), quick); err != nil {
			t.Errorf("after the first caller has left: %v", err)
		}
		func() {
			defer func() { _ = recover() }() // as Command.Run does; the simulator must be free afterwards
			x.simulate(t.Context(), func(context.Context) error { panic("a defect") })
		}()
		if err := x.simulate(t.Context(), endless); err == nil || err.Code != protocol.PeriodTooLarge {
			t.Errorf("too long: %v", err)
		}
	})
}
