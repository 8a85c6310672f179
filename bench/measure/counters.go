package measure

import (
	"errors"
	"fmt"
	"sync"
	"sync/atomic"

	"parley/client"
	"parley/gateway/protocol"
)

// Counters count faults and other events, and keep the first descriptions of faults.
type Counters struct {
	Lost, Duplicated, OutOfOrder, Failed, Taken atomic.Int64
	Late                                        atomic.Int64 // messages that did not reach a reader in time; the audit decides whether they are lost
	Resumed, Repeated, Refused, Audited         atomic.Int64
	Overheard                                   atomic.Int64 // messages that an agent got without being assigned
	TurnedAway                                  atomic.Int64 // how often a busy server made a new customer wait for over a minute
	first                                       sync.Once
	words                                       atomic.Value
	OnFault                                     func(string) // may be nil
	Abort                                       func(error)  // ends the run; may be nil
}

// Note counts a fault in one of the counters.
func (t *Counters) Note(n *atomic.Int64, format string, args ...any) {
	n.Add(1)
	words := fmt.Sprintf(format, args...)
	t.first.Do(func() { t.words.Store(words) })
	if t.OnFault != nil {
		t.OnFault(words)
	}
}

// FirstFault describes the first fault, if there was one.
func (t *Counters) FirstFault() string {
	s, _ := t.words.Load().(string)
	return s
}

// Count counts an event of a session. A conversation that cannot be resumed has lost messages.
func (t *Counters) Count(n client.Note) {
	switch n.What {
	case client.Resumed:
		t.Resumed.Add(1)
	case client.Repeat:
		t.Repeated.Add(1)
	case client.Refused:
		t.Refused.Add(1)
		if n.Code == protocol.DiskFull && t.Abort != nil && t.OnFault == nil { // a test of faults fills disks on purpose
			t.Abort(ErrDiskFull)
		}
	case client.TooOld:
		t.Note(&t.OutOfOrder, "%s was not resumed", n.Conv)
	}
}

// ErrDiskFull ends a run. Clients would repeat their commands until their patience ends, and the messages would count as lost.
var ErrDiskFull = errors.New("the disk of the server is full, so there are no figures. Free some space; a temporary server uses the folder that TMPDIR names")
