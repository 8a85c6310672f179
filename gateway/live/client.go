package live

import (
	"bytes"
	"sync"
	"time"

	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/service"
)

// MaxSubscriptions is how many subscriptions a connection may have.
const MaxSubscriptions = 100

// Sink is the connection of a client. Its methods must not block, or call the registry.
type Sink interface {
	// SendValue sends a frame that does not depend on earlier ones. It returns how often the sink has discarded frames before. A large
	// frame may be discarded itself.
	SendValue(frame []byte) (discards uint32, sent bool)
	// SendPatch sends a frame unless others were discarded since SendValue returned discards. A sink that discards frames calls
	// Client.Resend later.
	SendPatch(frame []byte, discards uint32)
}

// Client has the subscriptions of one connection of an agent.
type Client struct {
	registry *Registry
	agent    id.ID
	sink     Sink
	created  time.Time

	// The lock of the registry guards these.
	caller        *reader // nil if the agent is deactivated; replaced whenever the agent's permissions may have changed
	subscriptions map[uint32]*subscription
	closed        bool
}

// reader is an agent with the permissions of one time.
type reader struct {
	service.Caller
	scope func() scope
}

type subscription struct {
	*request
	client  *Client
	number  uint32
	version string // of the value that the client had before, until its first result

	query       *query    // nil while the caller may not send the request
	firstRead   uint64    // of the query; earlier reads began before the subscription
	hasResult   bool      // it was sent the query's present result, or base
	base        *outline  // of the value that it has from another query, until the next read of this one; nil: none
	discardable bool      // its last push was one that the sink may discard
	notBefore   time.Time // in a group, the end of the pause after its last own read
	discards    uint32    // see Sink
}

// NewClient returns a client without subscriptions. It must be closed.
func (r *Registry) NewClient(agent id.ID, sink Sink) *Client {
	return &Client{registry: r, agent: agent, sink: sink, created: r.env.Now(), subscriptions: map[uint32]*subscription{}}
}

// Subscribe adds or replaces a subscription. It does not block.
func (c *Client) Subscribe(b *protocol.Subscribe) *protocol.Error {
	r := c.registry
	request, err := parseRequest(r.env.Table, b)
	if err != nil {
		return err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if c.closed {
		return nil
	}
	if c.remove(b.Sub); len(c.subscriptions) == MaxSubscriptions {
		return service.Invalid("sub").With("most", MaxSubscriptions).Say("A connection can have %d subscriptions. End one first.", MaxSubscriptions)
	}
	r.applyConfig()
	if len(c.subscriptions) == 0 {
		r.mu.clients.add(c.agent, c)
		c.updateCaller()
	}
	s := &subscription{request: request, client: c, number: b.Sub, version: b.Version}
	c.subscriptions[s.number] = s
	r.metrics.subscriptions.Inc()
	s.join(r.env.Now())
	return nil
}

// Unsubscribe ends a subscription, if there is one with this number.
func (c *Client) Unsubscribe(number uint32) {
	c.registry.mu.Lock()
	defer c.registry.mu.Unlock()
	c.remove(number)
}

// Close ends all subscriptions.
func (c *Client) Close() {
	r := c.registry
	r.mu.Lock()
	defer r.mu.Unlock()
	c.closed = true
	for number := range c.subscriptions {
		c.remove(number)
	}
	r.mu.clients.remove(c.agent, c)
}

// Resend sends the whole result of each subscription that may have lost a push, if it is current. The others get it with their next read.
func (c *Client) Resend() {
	c.registry.mu.Lock()
	defer c.registry.mu.Unlock()
	c.registry.applyConfig()
	for _, s := range c.subscriptions {
		q, lost := s.query, s.hasResult && s.discardable
		if s.hasResult = false; lost && !q.outdated && q.cancel == nil && q.failures == 0 {
			s.send(&q.result)
		}
	}
}

func (c *Client) remove(number uint32) {
	if s := c.subscriptions[number]; s != nil {
		s.leave()
		delete(c.subscriptions, number)
		c.registry.metrics.subscriptions.Dec()
	}
}

func (c *Client) updateCaller() {
	config := c.registry.mu.config
	c.caller = nil
	if a := config.Agent(c.agent); a != nil && !a.Deactivated {
		scope := sync.OnceValue(func() scope { return scopeOf(c.agent, c.registry.env.Backend.Config()) })
		c.caller = &reader{service.PersonOf(a, config), scope}
	}
}

// join assigns the subscription to the query that its caller's present permissions select. A necessary read begins at the given time.
func (s *subscription) join(at time.Time) {
	r, who := s.client.registry, s.client.caller
	if who == nil { // the session is ending
		s.leave()
		return
	}
	if err := s.check(&who.Caller); err != nil {
		s.leave()
		s.send(new(refusal(err)))
		return
	}
	key := queryKey{request: s.text, role: who.Role, reader: who.Reader()}
	if !isShared(s.request, &who.Caller, r.mu.config) {
		key.viewer = who.ID
	}
	if s.query == nil || s.query.key != key {
		old, next := s.query, r.queryFor(key, s.request, who)
		if old == nil || !old.isGroup() || old.key.role != key.role || old.key.reader != key.reader {
			s.leave()
		} else if next.reads == 0 {
			next.result = old.result // so that a partial read does not replace it at once
		}
		s.moveTo(next)
	} else if key.viewer.IsZero() {
		return // the result does not depend on the caller
	}
	q := s.query
	if key.viewer.IsZero() && q.isCurrent() {
		s.send(&q.result)
		return
	}
	isNew := q.reads == 0 && q.due.IsZero() // otherwise a visible page may depend on it
	if isNew && s.wasPaused() {
		at = r.mu.shownTabs.next(at)
	}
	q.outdated = true
	q.schedule(at)
}

// wasPaused reports whether the subscription renews the value of a hidden tab. Thousands may be shown at once.
func (s *subscription) wasPaused() bool {
	return s.version != "" && s.client.registry.env.Now().Sub(s.client.created) > renewWithin
}

func (s *subscription) leave() {
	if q := s.query; q != nil {
		if delete(q.subscriptions, s); len(q.subscriptions) == 0 {
			q.close()
		}
	}
	s.query, s.hasResult, s.base = nil, false, nil
}

// moveTo assigns the subscription to another query. A value that it has is patched by the next read of that query.
func (s *subscription) moveTo(q *query) {
	base := s.base
	if base == nil && s.hasResult && s.query.result.field == "value" {
		base = s.query.result.outlined()
	}
	hasValue := s.hasResult && base != nil
	s.leave()
	s.query, s.request, s.firstRead = q, q.request, q.reads+1
	s.hasResult, s.base = hasValue, base
	q.subscriptions[s] = struct{}{}
}

// catchUp sends the difference between the subscription's base and a result.
func (s *subscription) catchUp(r *result) {
	old := s.base
	s.base = nil
	if r.field != "value" {
		s.send(r)
		return
	}
	switch patch := patchBetween(old, r.outlined()); {
	case patch == nil:
		s.send(r)
	case !bytes.Equal(patch, emptyPatch):
		s.sendPatch(r.asPatch(patch))
	}
}

func (s *subscription) sendPatch(patch *result) {
	s.discardable = true
	s.client.sink.SendPatch(patch.frameFor(s.number), s.discards)
}

func (s *subscription) send(r *result) {
	discards, sent := s.client.sink.SendValue(r.since(s.version).frameFor(s.number))
	s.version, s.base = "", nil
	s.discards, s.hasResult, s.discardable = discards, s.query != nil, !sent
}
