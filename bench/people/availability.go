package people

import (
	"sync/atomic"
	"time"
)

// AvailableWithin is how long a step may take, from the moment at which it was due, for the centre to count as
// available to that person.
const AvailableWithin = time.Second

// Steps counts what people have waited for: a first message with its connection, each further message until the other
// side had it, the end of a conversation, and the return after a lost connection.
type Steps struct {
	InTime atomic.Int64
	Slow   atomic.Int64 // took longer than AvailableWithin, or never succeeded
}

func (s *Steps) add(took time.Duration) {
	if took > AvailableWithin {
		s.Slow.Add(1)
	} else {
		s.InTime.Add(1)
	}
}
