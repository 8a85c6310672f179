package member

import (
	"net"
	"sync/atomic"
	"testing"
	"time"
)

// stallingEnd is the end of a process that sends nothing until a time.
type stallingEnd struct {
	*gossipEnd
	until atomic.Pointer[time.Time]
}

func (e *stallingEnd) stall() {
	if until := e.until.Load(); until != nil {
		time.Sleep(time.Until(*until))
	}
}

func (e *stallingEnd) WriteTo(b []byte, addr string) (time.Time, error) {
	e.stall()
	return e.gossipEnd.WriteTo(b, addr)
}

func (e *stallingEnd) DialTimeout(addr string, timeout time.Duration) (net.Conn, error) {
	e.stall()
	return e.gossipEnd.DialTimeout(addr, timeout)
}

func (w *world) untilServing(c *Cluster, name string) {
	w.t.Helper()
	w.until(name+" is seen as serving", 2*lookEvery, func() bool {
		m, _ := sees(c, name)
		return m.Alive && m.State == Serving
	})
}

func TestANodeThatStallsWhileItJoinsServes(t *testing.T) {
	inBubble(t, func(w *world) {
		a := w.join(w.options(1, 1, "a"))
		o := w.options(2, 2, "b", seed(1))
		end := &stallingEnd{gossipEnd: o.transport.(*gossipEnd)}
		o.Self.State, o.transport = Joining, end
		b := w.join(o)

		began := time.Now()
		end.until.Store(new(began.Add(leaveWithin + time.Second)))
		if err := b.Set(func(i *Info) { i.State = Serving }); err != nil {
			t.Error(err)
		}
		if waited := time.Since(began); waited < leaveWithin {
			t.Errorf("the change was sent after %v, although the node stalls", waited)
		}
		w.untilServing(a, "b")
	})
}

func TestAChangeThatMemberlistHasDroppedIsRepeated(t *testing.T) {
	inBubble(t, func(w *world) {
		a := w.join(w.options(1, 1, "a"))
		o := w.options(2, 2, "b", seed(1))
		o.Self.State = Joining
		b := w.join(o)
		b.register.set(func(i *Info) { i.State = Serving }) // this is all that remains of such a change
		w.untilServing(a, "b")
		if !b.register.announced() {
			t.Error("the node goes on repeating its change")
		}
	})
}
