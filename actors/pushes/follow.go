package pushes

import (
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"parley/actors"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
)

// follow is one subscription of this node to an entity that any node may lead. It is attached to the leader of the shard, and to
// the next leader when the leader changes. Its listener receives each event once and in order.
type follow struct {
	p    *Pushes
	ref  id.Ref
	to   actors.Listener
	gone atomic.Bool // the listener has cancelled the subscription

	// The following fields are used only by the attacher.
	shard    uint16
	host     *peer  // node to which it is attached; nil = this node or none
	sub      uint64 // number of the subscription at that node
	attached uint64 // generation of the attachment
	local    func() // ends the subscription at this node; nil = not attached to this node
	tries    int
	next     time.Time // time of the next attempt
	kept     bool      // counted in the metric of follows

	mu struct {
		sync.Mutex
		gen    uint64 // generation of the attachment; messages of earlier ones are dropped
		cursor uint64 // last event that was delivered
		heard  uint64 // newest attachment that has started
		ended  bool
		term   uint64 // of the leader that has answered last
		marks  recentMarks
	}
}

// Subscribe implements actors.Pushes.
func (p *Pushes) Subscribe(target id.Ref, sink actors.Sink) (cancel func()) {
	f := &follow{p: p, ref: target}
	f.to, f.mu.gen = &actors.SinkListener{Sink: sink, Fail: f.end}, 1 // Fail is called with the lock held
	p.news.put(f)
	return f.Cancel
}

// Follow implements actors.Pushes.
func (p *Pushes) Follow(target id.Ref, after uint64, to actors.Listener) actors.Following {
	f := &follow{p: p, ref: target, to: to}
	f.mu.cursor, f.mu.gen = after, 1
	p.news.put(f)
	return f
}

// Cancel implements actors.Following. The listener may receive one more call.
func (f *follow) Cancel() {
	f.gone.Store(true)
	f.p.news.put(f)
}

// Renew implements actors.Following.
func (f *follow) Renew() {
	f.mu.Lock()
	f.mu.gen++
	f.mu.Unlock()
	f.p.news.put(f)
}

// attachAgain renews attachments that have missed events. They continue from their cursors.
func (p *Pushes) attachAgain(list map[uint64]*attachment, why string) {
	for _, a := range list {
		if a.f.invalidate(a.gen) {
			p.metrics.heals.WithLabelValues(why).Inc()
		}
	}
}

// invalidate ends the attachment gen if it is still the current one, and makes the attacher create another.
func (f *follow) invalidate(gen uint64) bool {
	f.mu.Lock()
	present := f.mu.gen == gen && !f.mu.ended
	if present {
		f.mu.gen++
	}
	f.mu.Unlock()
	if present {
		f.p.news.put(f)
	}
	return present
}

// receive handles a message from another node.
func (f *follow) receive(gen uint64, m *message) {
	var view event.Message
	var behind actors.EventBatch
	var err error
	switch {
	case m.kind == kindOpened, m.kind == kindView, m.kind == kindResumed && m.shows:
		view, err = f.p.localShards.View(f.ref.Kind, m.view)
	}
	if err == nil && (m.kind == kindEvents || m.kind == kindResumed) {
		behind, err = f.p.localShards.DecodeEvents(f.ref.Kind, m.events)
	}
	if err != nil {
		f.p.opts.Logger.Error("a message from another node cannot be decoded", "kind", f.ref.Kind, "entity", f.ref, "err", err)
		f.p.metrics.refused.WithLabelValues("broken").Inc()
		f.Lost(gen, actors.ErrInternal)
		return
	}
	switch m.kind {
	case kindOpened:
		f.opened(gen, m.head.term, m.seq, view)
	case kindResumed:
		f.resumed(gen, m.head.term, m.seq, behind, view)
	case kindEvents:
		f.events(gen, behind)
	case kindView:
		f.notify(gen, func() { f.to.View(view) })
	case kindPush:
		f.volatile(gen, m.volatile)
	case kindLost:
		f.Lost(gen, m.err)
	}
}

// notify calls the listener if gen is the current attachment. There is only one call at a time.
func (f *follow) notify(gen uint64, call func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.mu.gen == gen && !f.mu.ended && !f.gone.Load() {
		call()
	}
}

func (f *follow) opened(gen, term, seq uint64, view event.Message) {
	f.notify(gen, func() {
		f.mu.heard, f.mu.cursor = gen, max(f.mu.cursor, seq)
		f.to.Opened(term, f.mu.cursor, view)
		f.repeatMarks(term)
	})
}

func (f *follow) resumed(gen, term, seq uint64, behind actors.EventBatch, view event.Message) {
	f.notify(gen, func() {
		behind = behind.After(f.mu.cursor)
		f.mu.heard, f.mu.cursor = gen, max(f.mu.cursor, seq)
		f.to.Resumed(term, f.mu.cursor, behind, view)
		f.repeatMarks(term)
	})
}

func (f *follow) events(gen uint64, t actors.EventBatch) {
	gap := false
	f.notify(gen, func() {
		if t = t.After(f.mu.cursor); t.Last() == 0 {
			f.p.metrics.repeated.Inc()
			return
		}
		if gap = t.First() != f.mu.cursor+1; gap {
			return
		}
		f.mu.cursor = t.Last()
		f.to.Events(t)
	})
	if gap && f.invalidate(gen) {
		f.p.metrics.heals.WithLabelValues("gap").Inc()
	}
}

// Lost ends an attachment. The listener is informed only if the subscription has ended permanently.
func (f *follow) Lost(gen uint64, err error) {
	var refusal *entity.Refusal
	if !errors.As(err, &refusal) && !errors.Is(err, actors.ErrQuarantined) && !errors.Is(err, actors.ErrInternal) && !errors.Is(err, actors.ErrStopped) {
		f.invalidate(gen)
		return
	}
	f.notify(gen, func() { f.end(err) })
	f.p.news.put(f)
}

// end makes the last call to the listener. The lock must be held.
func (f *follow) end(err error) {
	f.mu.ended = true
	if !f.gone.Swap(true) {
		f.to.Lost(err)
	}
}

// localListener attaches a follow to this node.
type localListener struct {
	f   *follow
	gen uint64
}

func (i *localListener) Opened(term, seq uint64, view event.Message) {
	i.f.opened(i.gen, term, seq, view)
}
func (i *localListener) Events(t actors.EventBatch) { i.f.events(i.gen, t) }
func (i *localListener) View(view event.Message)    { i.f.notify(i.gen, func() { i.f.to.View(view) }) }
func (i *localListener) Volatile(v actors.Volatile) { i.f.volatile(i.gen, v) }
func (i *localListener) Lost(err error)             { i.f.Lost(i.gen, err) }

func (i *localListener) Resumed(term, seq uint64, behind actors.EventBatch, view event.Message) {
	i.f.resumed(i.gen, term, seq, behind, view)
}
