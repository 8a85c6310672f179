package simulation

import (
	"cmp"

	"parley/engine/order"
)

// timer calls a function at a virtual time.
type timer struct {
	fire func()
	at   int64  // milliseconds
	seq  uint64 // orders timers with the same time; zero = the timer is not set
}

// timers are the timers that are set. A stopped timer is removed at once, so that it keeps no finished conversation in memory.
type timers struct {
	*order.List[*timer]
	seq uint64
}

func newTimers() timers {
	return timers{List: order.New(func(a, b *timer) int { return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.seq, b.seq)) })}
}

func (l *timers) set(t *timer, at int64) {
	l.stop(t)
	l.seq++
	t.at, t.seq = at, l.seq
	l.Insert(t)
}

func (l *timers) stop(t *timer) {
	if t.seq != 0 {
		l.Delete(t)
		t.seq = 0
	}
}
