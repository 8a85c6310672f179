package tracing

import (
	"cmp"
	"time"

	"parley/actors/stages"
	"parley/engine/id"
)

const (
	usualWithin = 5 * time.Second
	slowPart    = 10 // a command is slow after a tenth of the time that it may take

	linesAtOnce    = 5
	linesPerSecond = 0.1
)

func (r *Request) slow(times *stages.Times) bool {
	took, within := times.Total(), cmp.Or(r.Within, usualWithin)
	if r.Waits { // for news or for another system, which is its purpose
		return took >= within || took-times.Spent[stages.Service] >= usualWithin/slowPart
	}
	return took >= within/slowPart
}

// mayLog applies the rate limit to a slow command.
func (t *Tracer) mayLog(command string, now time.Time) bool {
	_, ok := t.lines.Take(command, now)
	if !ok {
		t.suppressed.Add(1)
	}
	return ok
}

func (t *Tracer) log(trace Trace, traceID string) {
	line := []any{"command", trace.Command, "transport", trace.Transport, "result", trace.Result, "request_id", trace.ID}
	if traceID != "" {
		line = append(line, "trace_id", traceID)
	}
	if e := trace.Route.Entity; e.Kind == id.Conversation {
		line = append(line, "conv", e.String())
	}
	if r := trace.Route; r != (stages.Route{}) {
		line = append(line, "shard", r.Shard, "leader", trace.Leader)
	}
	line = append(line, "total_ms", milliseconds(trace.Total()))
	for stage, d := range trace.All() {
		line = append(line, stage.String()+"_ms", milliseconds(d))
	}
	if n := t.suppressed.Swap(0); n > 0 {
		line = append(line, "suppressed", n)
	}
	t.opts.Logger.Warn("a command was slow", line...)
}

// milliseconds keeps one decimal.
func milliseconds(d time.Duration) float64 { return float64(d/(100*time.Microsecond)) / 10 }
