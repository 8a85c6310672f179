package reports

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"parley/gateway/protocol"
	"parley/service"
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
		svc, x := New(Options{}), &service.Exec{Env: &service.Env{Now: time.Now}}
		quick := func(context.Context) error { return nil }
		first, leave := context.WithCancel(t.Context())
		go svc.simulate(first, x, endless)
		synctest.Wait()
		if err := svc.simulate(t.Context(), x, quick); err == nil || err.Code != protocol.SimulationRunning {
			t.Errorf("beside another one: %v", err)
		}
		leave()
		if err := svc.simulate(t.Context(), x, quick); err != nil {
			t.Errorf("after the first caller has left: %v", err)
		}
		func() {
			defer func() { _ = recover() }() // as Command.Run does; the simulator must be free afterwards
			svc.simulate(t.Context(), x, func(context.Context) error { panic("a defect") })
		}()
		if err := svc.simulate(t.Context(), x, endless); err == nil || err.Code != protocol.PeriodTooLarge {
			t.Errorf("too long: %v", err)
		}
	})
}
