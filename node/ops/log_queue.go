package ops

import (
	"bytes"
	"io"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// maxQueuedBytes bounds the lines that wait for the reader of the log.
	maxQueuedBytes = 1 << 20
	// flushWithin is how long a process that ends waits for the reader of its log.
	flushWithin = 2 * time.Second
)

// LogQueue writes the lines of a log on a goroutine of its own, so that a reader that is slow or has stopped holds up
// nothing. It drops and counts the lines that do not fit into its queue, and those that cannot be written.
type LogQueue struct {
	out     io.Writer
	dropped atomic.Uint64
	log     atomic.Pointer[slog.Logger]

	mu struct {
		sync.Mutex
		lines [][]byte
		bytes int           // of lines, and of the line that is being written
		idle  chan struct{} // closed when the goroutine ends; nil while none runs
		lost  int           // lines that were dropped since the reader last had all that waited
	}
}

// NewLogQueue returns a queue that writes to out. Call Flush before the process ends.
func NewLogQueue(out io.Writer) *LogQueue { return &LogQueue{out: out} }

// ReportTo sets the logger that marks a gap in the log when the reader has caught up.
func (q *LogQueue) ReportTo(log *slog.Logger) { q.log.Store(log) }

// Write queues one line. It neither blocks nor fails.
func (q *LogQueue) Write(line []byte) (int, error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.mu.bytes >= maxQueuedBytes {
		q.dropLocked()
		return len(line), nil
	}
	q.mu.lines = append(q.mu.lines, bytes.Clone(line))
	q.mu.bytes += len(line)
	if q.mu.idle == nil {
		q.mu.idle = make(chan struct{})
		go q.drain()
	}
	return len(line), nil
}

func (q *LogQueue) dropLocked() {
	q.mu.lost++
	q.dropped.Add(1)
}

// drain writes lines until none waits. Each has a write of its own, so that the lines of several processes do not
// mix in a pipe.
func (q *LogQueue) drain() {
	for line := q.next(); line != nil; line = q.next() {
		_, err := q.out.Write(line)
		gap := q.written(line, err)
		if log := q.log.Load(); gap > 0 && log != nil {
			log.Error("lines of the log were dropped, because they could not be written", "lines", gap)
		}
	}
}

// next takes the oldest line. If there is none, it returns nil, and the next Write starts another goroutine.
func (q *LogQueue) next() []byte {
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(q.mu.lines) == 0 {
		close(q.mu.idle)
		q.mu.lines, q.mu.idle = nil, nil
		return nil
	}
	line := q.mu.lines[0]
	q.mu.lines[0] = nil
	q.mu.lines = q.mu.lines[1:]
	return line
}

// written records the result of a write. If the reader has caught up, it returns how many lines were dropped before.
func (q *LogQueue) written(line []byte, err error) (gap int) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.mu.bytes -= len(line)
	if err != nil {
		q.dropLocked()
	} else if len(q.mu.lines) == 0 {
		gap, q.mu.lost = q.mu.lost, 0
	}
	return gap
}

// Flush waits until the queued lines are written, for at most flushWithin. It reports whether none is left.
func (q *LogQueue) Flush() bool {
	q.mu.Lock()
	idle := q.mu.idle
	q.mu.Unlock()
	if idle == nil {
		return true
	}
	select {
	case <-idle:
		return true
	case <-time.After(flushWithin):
		return false
	}
}

// Dropped returns the number of lines that were dropped. The queue may be nil.
func (q *LogQueue) Dropped() uint64 {
	if q == nil {
		return 0
	}
	return q.dropped.Load()
}

// Warning is a note for Checks from the first dropped line until the reader has caught up. The queue may be nil.
func (q *LogQueue) Warning() string {
	if q == nil {
		return ""
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.mu.lost == 0 {
		return ""
	}
	return "lines of the log are dropped. Check the program or the file that gets the standard error of the node"
}
