package pushes

import (
	"errors"
	"sync"
	"time"

	"parley/actors"
	"parley/engine/entity"
	"parley/internal/backoff"
	"parley/internal/pace"
)

// attacher is the only goroutine that attaches follows to leaders and detaches them.
type attacher struct {
	signal chan struct{} // 1 slot
	mu     struct {
		sync.Mutex
		list  []*follow
		ended bool // closed; no follows are attached any more
		hurry bool // something has changed: waiting subscriptions are retried immediately
		beat  bool // the shards that this node leads have changed; the other nodes are informed soon
	}
	waiting map[*follow]bool // follows that are not attached
	all     map[*follow]bool
}

func (k *attacher) init() {
	k.signal, k.waiting, k.all = make(chan struct{}, 1), map[*follow]bool{}, map[*follow]bool{}
}

func (k *attacher) put(f *follow) {
	k.mu.Lock()
	ended := k.mu.ended
	if !ended {
		k.mu.list = append(k.mu.list, f)
	}
	k.mu.Unlock()
	if ended {
		go f.stop()
		return
	}
	k.wake()
}

// retryNow retries all waiting follows immediately. If beat is set, heartbeats are sent soon.
func (k *attacher) retryNow(beat bool) {
	k.mu.Lock()
	k.mu.hurry = true
	k.mu.beat = k.mu.beat || beat
	k.mu.Unlock()
	k.wake()
}

func (k *attacher) wake() {
	select {
	case k.signal <- struct{}{}:
	default:
	}
}

func (k *attacher) take() (list []*follow, hurry, beat bool) {
	k.mu.Lock()
	defer k.mu.Unlock()
	list, hurry, beat = k.mu.list, k.mu.hurry, k.mu.beat
	k.mu.list, k.mu.hurry, k.mu.beat = nil, false, false
	return list, hurry, beat
}

// Lead implements actors.Pushes.
func (p *Pushes) Lead(shard uint16, term uint64) {
	if term != 0 {
		p.claimed(p.opts.Self, []claim{{shard, term}})
	}
	p.news.retryNow(true)
}

// runAttacher runs the attacher's goroutine.
func (p *Pushes) runAttacher() {
	k := &p.news
	tick := time.NewTimer(pace.Next(p.opts.Now(), beatEvery))
	defer tick.Stop()
	var retry, claims <-chan time.Time // nil if none is scheduled
	for {
		select {
		case <-p.stop:
			p.endAll()
			return
		case <-k.signal:
			list, hurry, beat := k.take()
			for _, f := range list {
				p.settle(f)
			}
			if hurry {
				p.retry(true)
			}
			if beat && claims == nil {
				claims = time.After(claimWait)
			}
		case <-tick.C:
			p.sendHeartbeats()
			tick.Reset(pace.Next(p.opts.Now(), beatEvery))
		case <-claims:
			claims = nil
			p.sendClaims()
		case <-retry:
			retry = nil
			p.retry(false)
		}
		if len(k.waiting) > 0 && retry == nil {
			retry = time.After(retryFirst)
		}
	}
}

func (p *Pushes) retry(now bool) {
	t := p.opts.Now()
	for f := range p.news.waiting {
		if now {
			f.next = time.Time{}
		}
		if !f.next.After(t) {
			p.settle(f)
		}
	}
}

// settle attaches a follow, or detaches one that has ended. A follow that has missed events is detached and attached again.
func (p *Pushes) settle(f *follow) {
	k := &p.news
	f.mu.Lock()
	gen, cursor, ended, heard := f.mu.gen, f.mu.cursor, f.mu.ended, f.mu.heard
	f.mu.Unlock()
	gone := ended || f.gone.Load()
	attached := f.host != nil || f.local != nil
	if attached && f.attached == gen && !gone {
		return
	}
	f.detach()
	if gone {
		p.leave(f)
		return
	}
	if !f.kept {
		f.kept, k.all[f] = true, true
		p.metrics.follows.Inc()
	}
	if heard == f.attached {
		f.tries = 0 // the follow was answered there
	}
	if attached && f.tries > 0 { // the last attempt was refused immediately: wait before the next one
		f.wait(p)
		return
	}
	if !p.attach(f, gen, cursor) {
		f.wait(p)
		return
	}
	f.tries++
	f.attached = gen
	delete(k.waiting, f)
}

// wait postpones the next attempt to attach a follow.
func (f *follow) wait(p *Pushes) {
	p.news.waiting[f] = true
	f.next = p.opts.Now().Add(backoff.Delay(retryFirst, retryLast, f.tries))
	f.tries++
}

func (p *Pushes) leave(f *follow) {
	delete(p.news.waiting, f)
	if p.news.all[f] {
		delete(p.news.all, f)
		p.metrics.follows.Dec()
	}
}

// attach attaches a follow to the leader of its shard. It tries this node first.
func (p *Pushes) attach(f *follow, gen, cursor uint64) bool {
	shard, err := p.localShards.Shard(f.ref)
	var refusal *entity.Refusal
	if errors.As(err, &refusal) {
		f.Lost(gen, err)
		return false
	}
	if err != nil {
		return false
	}
	f.shard = shard
	if _, leads := p.localShards.Leads(shard); leads {
		f.local = p.localShards.Listen(f.ref, cursor, &localListener{f, gen})
		return true
	}
	node, ok := p.leaderOf(shard)
	if !ok {
		return false
	}
	o := p.peer(node)
	if f.sub, ok = o.attach(f, gen, cursor, shard); ok {
		f.host = o
	}
	return ok
}

// detach ends the current attachment of a follow.
func (f *follow) detach() {
	if f.host != nil {
		f.host.detach(f.sub)
	}
	if f.local != nil {
		f.local()
	}
	f.host, f.local = nil, nil
}

func (p *Pushes) endAll() {
	p.news.mu.Lock()
	p.news.mu.ended = true
	p.news.mu.Unlock()
	list, _, _ := p.news.take()
	for _, f := range list {
		p.news.all[f] = true
	}
	for f := range p.news.all {
		f.stop()
		f.detach()
	}
	clear(p.news.all)
	clear(p.news.waiting)
	p.metrics.follows.Set(0)
}

// stop ends a follow because its node stops.
func (f *follow) stop() {
	f.mu.Lock()
	defer f.mu.Unlock()
	if !f.mu.ended {
		f.end(actors.ErrStopped)
	}
}
