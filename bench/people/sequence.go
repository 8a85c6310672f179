package people

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"parley/bench/measure"
	"parley/client"
)

// sequence checks the numbers that one reader sees of one conversation: each once, without a gap.
type sequence struct {
	who    string
	conv   string
	last   uint64
	all    *measure.Counters
	left   bool    // the reader no longer has the conversation, and sees no further numbers
	gap    uint64  // numbers up to here may be missing, because the reader did not have the conversation
	heard  []heard // the last frames, as a ring
	oldest int     // index in heard
}

// heard is a frame with the time of its arrival.
type heard struct {
	ev          string
	seq         uint64
	at, arrived int64 // unix ms
}

// maxHeard is how many frames are kept.
const maxHeard = 24

// keepFrame keeps a frame for the description of a fault.
func (t *sequence) keepFrame(f client.Frame, now time.Time) {
	if h := (heard{f.Ev, f.Seq, f.At, now.UnixMilli()}); len(t.heard) < maxHeard {
		t.heard = append(t.heard, h)
	} else {
		t.heard[t.oldest], t.oldest = h, (t.oldest+1)%maxHeard
	}
}

// String describes the last frames.
func (t *sequence) String() string {
	if t == nil {
		return "nobody"
	}
	var all []string
	for _, h := range slices.Concat(t.heard[t.oldest:], t.heard[:t.oldest]) {
		all = append(all, fmt.Sprintf("%d %s of %s at %s", h.seq, h.ev, time.UnixMilli(h.at).Format("05.000"), time.UnixMilli(h.arrived).Format("05.000")))
	}
	return t.who + " heard " + strings.Join(all, ", ")
}

// record records the next number and reports whether it is new.
func (t *sequence) record(seq uint64) bool {
	switch {
	case seq <= t.last:
		t.all.Note(&t.all.Duplicated, "%s of %s got %d again, was at %d", t.who, t.conv, seq, t.last)
		return false
	case t.last != 0 && seq != t.last+1 && seq > t.gap+1:
		t.all.Note(&t.all.OutOfOrder, "%s of %s got %d after %d", t.who, t.conv, seq, t.last)
	}
	t.last, t.left = seq, t.left && seq != t.gap+1
	return true
}

// resume records a row of a conversation that the reader had lost; seq is its last number. Several rows can come before the next event.
func (t *sequence) resume(seq uint64) { t.gap = seq }
