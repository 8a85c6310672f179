package bench

import (
	"fmt"
	"sync"
	"sync/atomic"

	"parley/client"
	"parley/gateway/protocol"
)

// counters count faults and other events, and keep the first descriptions of faults.
type counters struct {
	lost, duplicated, outOfOrder, failed, taken atomic.Int64
	resumed, repeated, refused, audited         atomic.Int64
	overheard                                   atomic.Int64 // messages that an agent got without being assigned
	turnedAway                                  atomic.Int64 // how often a busy server made a new customer wait for over a minute
	first                                       sync.Once
	words                                       atomic.Value
	tell                                        func(string) // may be nil
	abort                                       func(error)  // ends the run; may be nil
}

func (t *counters) note(n *atomic.Int64, format string, args ...any) {
	n.Add(1)
	words := fmt.Sprintf(format, args...)
	t.first.Do(func() { t.words.Store(words) })
	if t.tell != nil {
		t.tell(words)
	}
}

func (t *counters) firstFault() string {
	s, _ := t.words.Load().(string)
	return s
}

// count counts an event of a session. A conversation that cannot be resumed has lost messages.
func (t *counters) count(n client.Note) {
	switch n.What {
	case client.Resumed:
		t.resumed.Add(1)
	case client.Repeat:
		t.repeated.Add(1)
	case client.Refused:
		t.refused.Add(1)
		if n.Code == protocol.DiskFull && t.abort != nil && t.tell == nil { // a test of faults fills disks on purpose
			t.abort(errDiskFull)
		}
	case client.TooOld:
		t.note(&t.outOfOrder, "%s was not resumed", n.Conv)
	}
}
