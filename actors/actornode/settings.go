package actornode

import (
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"parley/actors/shardactor"
	"parley/engine/centre"
)

// settings is this node's copy of the configuration, which is used by every decision. It follows the org entity.
type settings struct {
	config atomic.Pointer[centre.Config] // changed only under mu
	taking sync.Mutex                    // held while a version takes effect, so that versions are applied one after the other
	mu     struct {
		sync.Mutex
		loaded   bool
		reading  bool
		again    []func() // called after a read that has not started yet
		watchers map[int]func(*centre.Config)
		next     int
	}
}

// Config returns the current configuration. It is never nil and must not be changed.
func (n *Node) Config() *centre.Config { return n.settings.config.Load() }

// OnConfig calls f with each later configuration in order, until cancel is called. f must not block.
func (n *Node) OnConfig(f func(*centre.Config)) (cancel func()) {
	s := &n.settings
	s.mu.Lock()
	defer s.mu.Unlock()
	i := s.mu.next
	s.mu.next++
	s.mu.watchers[i] = f
	return func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		delete(s.mu.watchers, i)
	}
}

// refreshConfig reads the committed state of the org entity. done is called after the result of a read that has started after
// this call has taken effect.
func (n *Node) refreshConfig(done func()) {
	s := &n.settings
	s.mu.Lock()
	if done != nil {
		s.mu.again = append(s.mu.again, done)
	}
	if s.mu.reading {
		if done == nil {
			s.mu.again = append(s.mu.again, func() {})
		}
		s.mu.Unlock()
		return
	}
	s.mu.reading = true
	waiting := s.mu.again
	s.mu.again = nil
	s.mu.Unlock()

	n.readConfig(func(c *centre.Config, err error) {
		if err != nil {
			n.refreshSoon()
		} else {
			n.takeConfig(c)
		}
		n.configRead(waiting)
	})
}

// refreshIn is the delay after a failed read before the configuration is read again.
const refreshIn = 200 * time.Millisecond

func (n *Node) refreshSoon() {
	if l := n.shards[0].Load(); l != nil {
		l.After(refreshIn, func() { n.refreshConfig(nil) })
	} else if n.options.Calls != nil && !n.stopped.Load() {
		time.AfterFunc(refreshIn, func() { n.refreshConfig(nil) })
	}
}

// configRead ends a read, and starts another one if it was requested in the meantime.
func (n *Node) configRead(waiting []func()) {
	for _, f := range waiting {
		f()
	}
	s := &n.settings
	s.mu.Lock()
	s.mu.reading = false
	more := len(s.mu.again) > 0
	s.mu.Unlock()
	if more {
		n.refreshConfig(nil)
	}
}

// takeConfig applies a newer configuration and informs everything that depends on it.
func (n *Node) takeConfig(c *centre.Config) {
	s := &n.settings
	s.taking.Lock()
	defer s.taking.Unlock()
	s.mu.Lock()
	first := !s.mu.loaded
	if !first && c.Version <= n.Config().Version {
		s.mu.Unlock()
		return
	}
	var x *shardactor.Change
	if !first {
		x = shardactor.Compare(n.Config(), c)
	}
	s.mu.loaded = true
	s.config.Store(c)
	watchers := slices.Collect(maps.Values(s.mu.watchers))
	s.mu.Unlock()
	for _, f := range watchers {
		f(c)
	}
	for i := range n.shards {
		if l := n.shards[i].Load(); l != nil {
			l.Configured(x)
		}
	}
	n.checkReady()
}

func (n *Node) configLoaded() bool {
	n.settings.mu.Lock()
	defer n.settings.mu.Unlock()
	return n.settings.mu.loaded
}
