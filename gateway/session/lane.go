package session

import (
	"sync"
	"time"
)

// laneCap is the maximum number of frames in a lane's queue. While the queue is full, nothing is read from the sessions of the
// lane.
const laneCap = 256

// lanes decode and dispatch frames. A session always uses the same lane, so its frames stay in order. The goroutines that read
// from connections do nothing else, because deeper calls would permanently enlarge their stacks.
type lanes struct {
	of   []chan queuedFrame
	done sync.WaitGroup
}

type queuedFrame struct {
	s    *Session
	data []byte
	read time.Time
}

func newLanes(n int) *lanes {
	l := &lanes{of: make([]chan queuedFrame, n)}
	for i := range l.of {
		c := make(chan queuedFrame, laneCap)
		l.of[i] = c
		l.done.Go(func() {
			for j := range c {
				j.s.frame(j.data, j.read)
			}
		})
	}
	return l
}

// put queues a frame. It blocks while the lane is full.
func (l *lanes) put(s *Session, data []byte, read time.Time) {
	l.of[int(s.lane)%len(l.of)] <- queuedFrame{s, data, read}
}

// close waits until all queued frames are dispatched. put must not be called after it.
func (l *lanes) close() {
	for _, c := range l.of {
		close(c)
	}
	l.done.Wait()
}
