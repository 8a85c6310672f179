package history

import (
	"context"
	"fmt"
	"io"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"parley/bench/measure"
	"parley/client"
	"parley/gateway/protocol"
)

// RushAckTarget is the longest time that an acknowledgement may take at the 99th percentile, in milliseconds.
const RushAckTarget = 50.0

// rushNoteEvery is the schedule of each supervisor's notes. Twenty write 100 a second.
const rushNoteEvery = 200 * time.Millisecond

// OverviewRush is what writers notice while many supervisors open the overview.
type OverviewRush struct {
	Supervisors int               `json:"supervisors"`
	Rounds      int               `json:"rounds"`     // in each, all of them open it at once
	Round       Elapsed           `json:"round"`      // the medians
	Incomplete  int64             `json:"incomplete"` // as in LoadTimes
	Notes       int64             `json:"notes"`
	Ack         measure.Quantiles `json:"ack_ms"` // of the notes, from when each was due
}

// OK reports whether all overviews came and the acknowledgements met their target.
// A rush that was not measured is nil.
func (r *OverviewRush) OK() bool { return r == nil || r.Ack.P99 < RushAckTarget && r.Incomplete == 0 }

func (r *OverviewRush) write(w io.Writer) {
	if r == nil {
		return
	}
	fmt.Fprintf(w, "  while %d supervisors open the overview: ", r.Supervisors)
	fmt.Fprintf(w, "acknowledgement p50 %.2f  p99 %.2f ms (%d notes), target %.0f ms\n",
		r.Ack.P50, r.Ack.P99, r.Notes, RushAckTarget)
	fmt.Fprintf(w, "  the last of them has it after %.0f ms (CPU %.0f ms, %d rounds)",
		r.Round.MS, r.Round.CPU, r.Rounds)
	writeIncomplete(w, r.Incomplete)
}

// MeasureRush lets twenty supervisors open the overview again and again, until twice Queries notes
// are acknowledged. They write these by a schedule, over connections of their own.
// The result is nil if no conversation is open.
func (h Scenario) MeasureRush(ctx context.Context, server *measure.Child) (*OverviewRush, error) {
	if err := h.AwaitList(ctx); err != nil {
		return nil, err
	}
	conns, err := h.dialSupervisors(ctx, 2*largeSupervisors)
	defer closeAll(conns)
	if err != nil {
		return nil, err
	}
	readers, writers := conns[:largeSupervisors], conns[largeSupervisors:]
	open, err := listOn(ctx, readers[0])(protocol.List{Ended: new(false)})
	if err != nil || len(open.Rows) == 0 {
		return nil, err
	}
	rush := &OverviewRush{Supervisors: len(readers)}
	notes := &noteWriters{acks: measure.NewLatencies(), stop: make(chan struct{})}
	group, ctx := errgroup.WithContext(ctx)
	conv := func(writer int) string { return open.Rows[writer%len(open.Rows)].Conv }
	for n, conn := range writers {
		if err := writeNote(ctx, conn, conv(n)); err != nil { // loads the conversation
			return nil, err
		}
	}
	for n, conn := range writers {
		first := time.Now().Add(rushNoteEvery * time.Duration(n) / largeSupervisors)
		group.Go(func() error { return notes.write(ctx, conn, conv(n), first) })
	}
	group.Go(func() error {
		defer close(notes.stop)
		var rounds []Elapsed
		for wanted := 2 * h.Queries; len(rounds) == 0 || notes.count.Load() < int64(wanted); {
			began, cpu := time.Now(), server.CPU()
			incomplete, err := askAtOnce(ctx, readers, h.Scope.overview())
			if err != nil {
				return fmt.Errorf("open the overview: %w", err)
			}
			rounds = append(rounds, Elapsed{inMilliseconds(time.Since(began)), inMilliseconds(server.CPU() - cpu)})
			rush.Incomplete += incomplete
			h.Progress("notes beside overviews", min(int(notes.count.Load()), wanted), wanted)
		}
		rush.Rounds, rush.Round = len(rounds), medianElapsed(rounds)
		return nil
	})
	err = group.Wait()
	rush.Notes, rush.Ack = notes.count.Load(), notes.acks.Quantiles()
	return rush, err
}

// noteWriters collects the acknowledgements of several writers.
type noteWriters struct {
	acks  *measure.Latencies
	count atomic.Int64
	stop  chan struct{}
}

// write writes notes until stop is closed. One that is due while the last is under way counts from when it was due.
func (w *noteWriters) write(ctx context.Context, conn *client.Conn, conv string, due time.Time) error {
	for ; ; due = due.Add(rushNoteEvery) {
		select {
		case <-w.stop:
			return nil
		case <-time.After(time.Until(due)):
		}
		if err := writeNote(ctx, conn, conv); err != nil {
			return err
		}
		w.acks.Add(time.Since(due))
		w.count.Add(1)
	}
}

func writeNote(ctx context.Context, conn *client.Conn, conv string) error {
	if err := conn.Do(ctx, "note", protocol.Send{Conv: conv, Text: noteText}, nil); err != nil {
		return fmt.Errorf("write a note: %w", err)
	}
	return nil
}
