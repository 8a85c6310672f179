package bench

import (
	"errors"
	"fmt"
	"sync"
	"sync/atomic"

	"parley/client"
	"parley/gateway/protocol"
)

// counters count faults and other events, and keep the first descriptions of faults.
type counters struct {
	lost, duplicated, outOfOrder, failed, taken atomic.Int64
	late                                        atomic.Int64 // messages that did not reach a reader in time; the audit decides whether they are lost
	resumed, repeated, refused, audited         atomic.Int64
	overheard                                   atomic.Int64 // messages that an agent got without being assigned
	turnedAway                                  atomic.Int64 // how often a busy server made a new customer wait for over a minute
	first                                       sync.Once
	words                                       atomic.Value
	tell                                        func(string) // may be nil
	abort                                       func(error)  // ends the run; may be nil
}

// note counts a fault in one of the counters.
func (t *counters) note(n *atomic.Int64, format string, args ...any) {
	n.Add(1)
	words := fmt.Sprintf(format, args...)
	t.first.Do(func() { t.words.Store(words) })
	if t.tell != nil {
		t.tell(words)
	}
}

// firstFault describes the first fault, if there was one.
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

// errDiskFull ends a run. Clients would repeat their commands until their patience ends, and the messages would count as lost.
var errDiskFull = errors.New("the disk of the server is full, so there are no figures. Free some space; a temporary server uses the folder that TMPDIR names")
