package tracing_test

import (
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors/stages"
	"parley/internal/randtest"
	"parley/service/tracing"
)

func newTracer() (*tracing.Tracer, *strings.Builder) {
	var log strings.Builder
	return tracing.New(tracing.Options{Now: time.Now, Rand: randtest.New(1), Logger: slog.New(slog.NewTextHandler(&log, nil))}), &log
}

// end ends a command that has spent all of its time in one stage.
func end(tracer *tracing.Tracer, r tracing.Request, stage stages.Stage, took time.Duration) {
	var timer stages.Timer
	timer.Start(time.Now, stage, time.Now().Add(-took))
	tracer.End(&timer, r, nil)
}

func TestWhatIsSlow(t *testing.T) {
	query, poll := tracing.Request{Within: 30 * time.Second}, tracing.Request{Within: time.Minute, Waits: true}
	synctest.Test(t, func(t *testing.T) {
		for _, c := range []struct {
			name    string
			request tracing.Request
			stage   stages.Stage
			want    time.Duration
		}{
			{"a message", tracing.Request{}, stages.Commit, 500 * time.Millisecond},
			{"a query", query, stages.Service, 3 * time.Second},
			{"a wait for news", poll, stages.Service, time.Minute},
			{"before a wait for news", poll, stages.Gateway, 500 * time.Millisecond},
		} {
			tracer, log := newTracer()
			if end(tracer, c.request, c.stage, c.want-1); log.Len() > 0 {
				t.Errorf("%s is slow before %v", c.name, c.want)
			}
			if end(tracer, c.request, c.stage, c.want); log.Len() == 0 {
				t.Errorf("%s is not slow after %v", c.name, c.want)
			}
		}
	})
}

func TestRateOfTheLog(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		tracer, log := newTracer()
		flood := func(command string, lines int, part string) {
			t.Helper()
			log.Reset()
			for range 100 {
				end(tracer, tracing.Request{Command: command}, stages.Commit, time.Second)
			}
			if strings.Count(log.String(), "\n") != lines || !strings.Contains(log.String(), part) {
				t.Errorf("want %d lines and %s:\n%s", lines, part, log)
			}
		}
		flood("start", 5, "total_ms=1000 commit_ms=1000\n")
		flood("send", 5, "suppressed=95\n")
		time.Sleep(10 * time.Second)
		flood("start", 1, "suppressed=95\n")
	})
}

// message does all that measuring adds to a message whose leader is on another node. Both timers are part of larger objects there.
func message(tracer *tracing.Tracer, now func() time.Time, timers *[2]stages.Timer) {
	clear(timers[:])
	timer, leader := &timers[0], &timers[1]
	arrived := now()
	tracer.Begin(timer, arrived)
	timer.Enter(stages.Service)
	timer.Send(stages.Link, stages.Route{Shard: 1})
	leader.Start(now, stages.Mailbox, arrived)
	leader.Enter(stages.Decision)
	leader.Enter(stages.Commit)
	timer.Merge(stages.Report{}, leader.Report())
	timer.Enter(stages.Delivery)
	tracer.End(timer, tracing.Request{Command: "send"}, nil)
}

func TestNoAllocationsWithoutTraces(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		tracer, _ := newTracer()
		var timers [2]stages.Timer
		if n := testing.AllocsPerRun(100, func() { message(tracer, time.Now, &timers) }); n != 0 {
			t.Errorf("%v allocations", n)
		}
	})
}

func BenchmarkWithoutTraces(b *testing.B) {
	began := time.Now()
	now := func() time.Time { return began.Add(time.Since(began)) } // as the program, it reads only the monotonic clock
	tracer := tracing.New(tracing.Options{Now: now, Rand: randtest.New(1), Logger: slog.New(slog.DiscardHandler)})
	var timers [2]stages.Timer
	for b.Loop() {
		message(tracer, now, &timers)
	}
}
