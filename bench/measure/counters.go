package measure

import (
	"errors"
	"fmt"
	"io"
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
	FailedConnections                           atomic.Int64 // attempts, also if a later one has succeeded
	first                                       sync.Once
	words                                       atomic.Value
	OnFault                                     func(string) // may be nil
	Abort                                       func(error)  // ends the run; may be nil
}

// Note counts a fault in one of the counters.
func (c *Counters) Note(n *atomic.Int64, format string, args ...any) {
	n.Add(1)
	words := fmt.Sprintf(format, args...)
	c.first.Do(func() { c.words.Store(words) })
	if c.OnFault != nil {
		c.OnFault(words)
	}
}

// FirstFault describes the first fault, if there was one.
func (c *Counters) FirstFault() string {
	s, _ := c.words.Load().(string)
	return s
}

// Count counts an event of a session. A conversation that cannot be resumed has lost messages.
func (c *Counters) Count(n client.Note) {
	switch n.What {
	case client.Lost:
		if n.Err != nil {
			c.FailedConnections.Add(1)
		}
	case client.Resumed:
		c.Resumed.Add(1)
	case client.Repeat:
		c.Repeated.Add(1)
	case client.Refused:
		c.Refused.Add(1)
		if n.Code == protocol.DiskFull && c.Abort != nil && c.OnFault == nil { // a test of faults fills disks on purpose
			c.Abort(ErrDiskFull)
		}
	case client.TooOld:
		c.Note(&c.OutOfOrder, "%s was not resumed", n.Conv)
	}
}

// ErrDiskFull ends a run. Clients would repeat their commands until their patience ends, and the messages would count as lost.
var ErrDiskFull = errors.New("the disk of the server is full, so there are no figures. Free some space; a temporary server uses the folder that TMPDIR names")

// Faults are the counts that every report has.
type Faults struct {
	Lost       int64  `json:"lost" bench:"sum"`
	Late       int64  `json:"late" bench:"sum"` // did not reach a reader within the patience
	Duplicated int64  `json:"duplicated" bench:"sum"`
	OutOfOrder int64  `json:"out_of_order" bench:"sum"`
	Failed     int64  `json:"failed" bench:"sum"`  // commands that were refused for good, and broken conversations
	Audited    int64  `json:"audited" bench:"sum"` // conversations that were read again at the end
	FirstFault string `json:"first_fault,omitempty"`
}

// Faults returns the counts so far.
func (c *Counters) Faults() Faults {
	return Faults{
		Lost: c.Lost.Load(), Late: c.Late.Load(), Duplicated: c.Duplicated.Load(), OutOfOrder: c.OutOfOrder.Load(),
		Failed: c.Failed.Load(), Audited: c.Audited.Load(), FirstFault: c.FirstFault(),
	}
}

// Add adds the counts of another run. The description of a wrong message replaces that of any other fault.
func (f *Faults) Add(other Faults) {
	if f.FirstFault == "" || f.OK() && !other.OK() {
		f.FirstFault = other.FirstFault
	}
	f.Lost += other.Lost
	f.Late += other.Late
	f.Duplicated += other.Duplicated
	f.OutOfOrder += other.OutOfOrder
	f.Failed += other.Failed
	f.Audited += other.Audited
}

// Wrong returns how many messages were lost, late, duplicated or out of order.
func (f Faults) Wrong() int64 { return f.Lost + f.Late + f.Duplicated + f.OutOfOrder }

// OK reports whether no message was wrong.
func (f Faults) OK() bool { return f.Wrong() == 0 }

// Err returns why the figures of a run do not count, or nil.
func (f Faults) Err() error {
	switch {
	case !f.OK():
		return errors.New("messages were lost, too late, duplicated or out of order")
	case f.Failed > 0:
		return fmt.Errorf("%d conversations or commands have failed, so the figures do not count: %s",
			f.Failed, f.FirstFault)
	}
	return nil
}

// WriteVerdict ends the report of a benchmark that has no thresholds for delays.
func (f Faults) WriteVerdict(w io.Writer) {
	if f.Err() == nil {
		fmt.Fprintln(w, "PASSED: every message arrived once and in order")
	} else {
		fmt.Fprintln(w, "FAILED: the run had faults, so its figures do not count")
	}
}

// WriteFaults prints a line. prefix and more are parts of it, and may be empty.
func (f Faults) WriteFaults(w io.Writer, prefix, more string) {
	fmt.Fprintf(w, "  %slost %d, duplicated %d, out of order %d%s; %d conversations read again; late %d\n",
		prefix, f.Lost, f.Duplicated, f.OutOfOrder, more, f.Audited, f.Late)
	if f.FirstFault != "" {
		fmt.Fprintf(w, "  first fault: %s\n", f.FirstFault)
	}
}
