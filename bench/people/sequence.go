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
func (s *sequence) keepFrame(f client.Frame, now time.Time) {
	if h := (heard{f.Ev, f.Seq, f.At, now.UnixMilli()}); len(s.heard) < maxHeard {
		s.heard = append(s.heard, h)
	} else {
		s.heard[s.oldest], s.oldest = h, (s.oldest+1)%maxHeard
	}
}

// String describes the last frames.
func (s *sequence) String() string {
	if s == nil {
		return "nobody"
	}
	var all []string
	for _, h := range slices.Concat(s.heard[s.oldest:], s.heard[:s.oldest]) {
		all = append(all, fmt.Sprintf("%d %s of %s at %s", h.seq, h.ev, time.UnixMilli(h.at).Format("05.000"), time.UnixMilli(h.arrived).Format("05.000")))
	}
	return s.who + " heard " + strings.Join(all, ", ")
}

// record records the next number and reports whether it is new.
func (s *sequence) record(seq uint64) bool {
	switch {
	case seq <= s.last:
		s.all.Note(&s.all.Duplicated, "%s of %s got %d again, was at %d", s.who, s.conv, seq, s.last)
		return false
	case s.last != 0 && seq != s.last+1 && seq > s.gap+1:
		s.all.Note(&s.all.OutOfOrder, "%s of %s got %d after %d", s.who, s.conv, seq, s.last)
	}
	s.last, s.left = seq, s.left && seq != s.gap+1
	return true
}

// resume records a row of a conversation that the reader had lost; seq is its last number. Several rows can come before the next event.
func (s *sequence) resume(seq uint64) { s.gap = seq }
