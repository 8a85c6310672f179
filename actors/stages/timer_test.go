package stages_test

import (
	"maps"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors/stages"
)

func TestSeveralCalls(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var timer stages.Timer
		timer.Start(time.Now, stages.Service, time.Now().Add(-time.Second))
		ctx := stages.NewContext(t.Context(), &timer)
		for _, shard := range []uint16{1, 3, 2} {
			call, after := stages.BeginCall(ctx)
			call.Send(stages.Mailbox, stages.Route{Shard: shard})
			parallel, afterParallel := stages.BeginCall(ctx)
			parallel.Enter(afterParallel)
			time.Sleep(time.Duration(shard) * time.Second)
			call.Enter(after)
		}
		time.Sleep(time.Second)
		times, _, _ := timer.Stop()
		want := map[stages.Stage]time.Duration{stages.Service: 2 * time.Second, stages.Mailbox: 6 * time.Second}
		if got := maps.Collect(times.All()); !maps.Equal(got, want) || times.Route.Shard != 3 {
			t.Errorf("%v in shard %d, want %v in shard 3", got, times.Route.Shard, want)
		}
		if _, _, again := timer.Stop(); again {
			t.Error("the timer has stopped twice")
		}
	})
}

func TestReportOfAClockThatHasJumped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var timer stages.Timer
		timer.Start(time.Now, stages.Link, time.Now().Add(-time.Second))
		timer.Merge(stages.Report{}, stages.Report{60e6})
		if times, _, _ := timer.Stop(); times.Spent[stages.Link] != 0 || times.Spent[stages.Mailbox] != time.Second {
			t.Error(maps.Collect(times.All()))
		}
	})
}
