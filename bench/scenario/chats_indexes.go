package scenario

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"time"

	"parley/bench/measure"
	"parley/internal/backoff"
)

// IndexWork is what the servers do after a measurement, until lists, search, reports and audit have processed all of it.
type IndexWork struct {
	Seconds         float64 `json:"seconds"`
	ServerCPU       float64 `json:"server_cpu_us_per_message"`
	ConversationCPU float64 `json:"cpu_us_per_conversation"`
}

// writeIndexWork prints a line, unless the indexes were not waited for.
func (r *Report) writeIndexWork(w io.Writer) {
	if r.IndexWork == nil {
		return
	}
	unit, during, after := "message", r.ServerCPU, r.IndexWork.ServerCPU
	if r.byConversation() {
		unit, during, after = "conversation", r.ConversationCPU, r.IndexWork.ConversationCPU
	}
	fmt.Fprintf(w, "  index work      %.0f us CPU per %s in the %.0f s after the run, %.0f us together\n", after, unit, r.IndexWork.Seconds, during+after)
}

// addIndexWork waits until the indexes have caught up and the servers are quiet, and adds the CPU time until then to the report. After
// idleWithin it gives up, and adds nothing.
func (c Chats) addIndexWork(ctx context.Context, rep *Report) error {
	began, before := time.Now(), measure.ReadUsages(c.PIDs).Sum().CPU
	for caughtUp := false; time.Since(began) < idleWithin; {
		c.Progress("waiting for the indexes", 0, 0)
		used := measure.CPUOf(c.PIDs, func() { backoff.Sleep(ctx, time.Second) })
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if used > time.Second*idlePercent/100*time.Duration(len(c.PIDs)) {
			continue // a busy server is not asked, because the answers cost CPU time too
		}
		if caughtUp {
			cpu := measure.Microseconds(measure.ReadUsages(c.PIDs).Sum().CPU - before)
			rep.IndexWork = &IndexWork{time.Since(began).Seconds(), measure.Ratio(cpu, float64(rep.Messages)), measure.Ratio(cpu, float64(rep.Finished))}
			return nil
		}
		var err error
		if caughtUp, err = indexed(ctx, c.Ops, rep.Finished*int64(max(1, c.Replicas))); err != nil {
			return err
		}
	}
	c.Progress(fmt.Sprintf("the indexes have not caught up in %v, so the report leaves out their work", idleWithin), 0, 0)
	return nil
}

// indexed reports whether the search indexes of some nodes have so many conversations together, and no index is behind the log. The search
// index writes a conversation some seconds after it has read it from the log.
func indexed(ctx context.Context, ops []string, conversations int64) (bool, error) {
	for _, at := range ops {
		var page bytes.Buffer
		var status struct {
			Conversations int64 `json:"conversations"`
		}
		err := measure.Get(ctx, at+"/search", &page)
		if err == nil {
			err = json.Unmarshal(page.Bytes(), &status)
		}
		if err != nil {
			return false, fmt.Errorf("read the status of the search index: %w", err)
		}
		conversations -= status.Conversations
	}
	if conversations > 0 {
		return false, nil
	}
	m, err := measure.ReadMetrics(ctx, ops)
	return m["parley_effects"]+m["parley_feed_lag_entries"] == 0, err
}
