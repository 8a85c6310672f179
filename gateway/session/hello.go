package session

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strconv"
	"time"

	"parley/actors/stages"
	"parley/engine/contact"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/hub"
	"parley/gateway/protocol"
	"parley/internal/backoff"
	"parley/internal/dispatch"
	"parley/service"
	"parley/service/backend"
	"parley/service/tracing"
	"parley/service/wire"
)

// maxHelloConversations is the maximum number of a customer's conversations in the answer to hello. maxResumed is the maximum
// number of cursors in a hello.
const (
	maxHelloConversations = 20
	maxResumed            = 200
)

// A hello waits for its turn for helloWaits times Limits.Hello. By default that leaves readWait of the 15 s for which clients wait. An
// earlier refusal would only add the cost of another connection.
const (
	helloWaits = 2
	helloRetry = time.Second
)

// manyHellos is the number of hellos under way from which clients count as queueing to return.
const manyHellos = 16

// hello processes the first frame. It may block, because the session reads no other frames until it has returned.
func (s *Session) hello(data []byte, read time.Time) {
	defer close(s.ready)
	defer s.helloAnswered.Store(true)
	defer func() { s.server.metrics.hello.Observe(s.now().Sub(read).Seconds()) }()
	var r protocol.Request
	defer s.answerPanic("hello", func(_ any, err *protocol.Error) {
		s.answer(r.ID, nil, err)
		s.end(protocol.CloseDraining)
	})
	if err := protocol.Decode(data, &r); err != nil {
		s.endWithError(service.Unreadable(err))
		return
	}
	if r.Cmd != "hello" || r.ID == 0 {
		s.answer(r.ID, nil, protocol.NewError(protocol.HelloFirst))
		s.end(protocol.CloseBroken)
		return
	}
	if err := s.welcome(&r, read); err != nil {
		s.answer(r.ID, nil, err)
		s.end(closeOf(err))
	}
}

// closeOf returns the close code for a hello that was refused.
func closeOf(e *protocol.Error) int {
	switch e.Row().Do {
	case protocol.SignIn:
		return protocol.CloseSignIn
	case protocol.Stop:
		return protocol.CloseForbidden
	case protocol.Retry:
		return protocol.CloseDraining
	default:
		return protocol.CloseBroken
	}
}

func (s *Session) welcome(r *protocol.Request, read time.Time) (refusal *protocol.Error) {
	tracer, timer := s.server.Env.Tracer, new(stages.Timer)
	tracer.Begin(timer, read)
	defer func() { tracer.End(timer, tracing.Request{Command: "hello", Transport: tracing.WebSocket}, refusal) }()
	var h protocol.Hello
	if err := decodeBody(r.Body, &h); err != nil {
		return err
	}
	if len(h.Resume) > maxResumed {
		return protocol.NewError(protocol.Invalid).With("field", "resume")
	}
	timer.Enter(stages.Admission)
	began := s.now()
	late := began.Add(helloWaits * s.server.Limits.Hello)
	if h.Role == "customer" && len(h.Resume) > 0 {
		if !s.server.acquireHello(s.server.returning, late) {
			s.server.turnedAway()
			return protocol.NewError(protocol.Busy).After(helloRetry)
		}
		defer func() { <-s.server.returning }()
	}
	if h.Role == "customer" {
		slot, err := s.server.admitCustomer(&h)
		if err != nil {
			return err
		}
		defer func() { slot.Release(refusal == nil) }()
	}
	defer func() { s.server.helloEnded(began, refusal) }()
	if !s.server.acquireHello(s.server.hellos, late) {
		return protocol.NewError(protocol.Busy).After(helloRetry)
	}
	defer func() { <-s.server.hellos }()
	if len(s.server.hellos) >= manyHellos && (h.Role == "agent" || len(h.Resume) > 0) {
		s.server.Live.HoldRenewals()
	}
	ctx, cancel := s.ctx()
	defer cancel()
	timer.Enter(stages.Service)
	ctx = stages.NewContext(ctx, timer)
	switch h.Role {
	case "customer":
		return s.customer(ctx, r.ID, &h)
	case "agent":
		return s.agent(ctx, r.ID, &h)
	default:
		return protocol.NewError(protocol.Invalid).With("field", "role")
	}
}

// acquireHello waits until the client may be signed in, and returns false if that takes too long. When thousands of clients
// connect at once after a gateway has failed, the first are answered while the others wait. If all were signed in at the same
// time, each would exceed its timeout and try again.
func (s *Server) acquireHello(slots chan struct{}, until time.Time) bool {
	late := time.NewTimer(until.Sub(s.Env.Now()))
	defer late.Stop()
	select {
	case slots <- struct{}{}:
		return true
	case <-late.C:
	case <-s.ctx.Done():
	}
	return false
}

func decodeBody(raw json.RawMessage, v any) *protocol.Error {
	if len(raw) == 0 {
		raw = json.RawMessage("{}")
	}
	if err := protocol.Decode(raw, v); err != nil {
		return service.Unreadable(err)
	}
	return nil
}

// begin assigns the session to its caller.
func (s *Session) begin(c service.Caller, role string) {
	c.Session = s.id
	s.active.Store(s.now().UnixMilli())
	s.caller.Store(&c)
	s.endHandshake()
	s.server.metrics.sessions.WithLabelValues("new").Dec()
	s.server.metrics.sessions.WithLabelValues(role).Inc()
}

func (s *Session) helloOK(self protocol.Self) *protocol.HelloOK {
	l := &s.server.Limits
	var epoch string
	if s.server.Epoch != nil {
		epoch = strconv.FormatUint(s.server.Epoch(), 36)
	}
	return &protocol.HelloOK{
		Now: s.now().UnixMilli(), Session: s.id.String(), Epoch: epoch, Self: self,
		Limits:   protocol.Limits{Text: l.Text, FileBytes: l.FileBytes, Files: l.Files, PingMS: l.Ping.Milliseconds(), FrameBytes: l.FrameBytes()},
		Gateways: s.server.sockets(),
	}
}

// customer signs in a customer and follows all of its conversations.
func (s *Session) customer(ctx context.Context, re uint64, h *protocol.Hello) *protocol.Error {
	if err := s.countCustomer(h.Inbox); err != nil { // before a token of the site is used up
		return err
	}
	caller, err := s.visitor(ctx, h)
	if err != nil {
		return err
	}
	if err := s.server.Env.Identify(&caller, h.Secret, s.addr); err != nil {
		return err
	}
	c := s.server.Env.Backend.Config()
	inbox := c.Inbox(caller.Inbox)
	if !s.server.originOf(s, inbox) {
		return protocol.NewError(protocol.OriginRefused)
	}
	card, err := s.card(ctx, caller.Own())
	switch {
	case err != nil:
		return err
	case len(card.Joined) > 0:
		return protocol.NewError(string(contact.ErrSignedIn.Code))
	}
	views, err := s.own(ctx, &caller, card, h.Resume)
	if err != nil {
		return err
	}
	internal := slices.DeleteFunc(slices.Clone(views), func(v *conv.View) bool { return !conversation.Internal(v) })
	views = slices.DeleteFunc(views, conversation.Internal)
	ok := s.helloOK(protocol.Self{ID: id.Format(id.Contact, caller.ID), Name: card.Name, Role: "customer"})
	ok.Inbox = wire.Inbox(inbox, c)
	ok.HasArticles = s.server.HasArticles != nil && s.server.HasArticles(ctx, caller.Inbox)
	available := s.server.Hub.Availability(ctx, caller.Inbox)
	ok.Availability = &available
	s.begin(caller, "customer")
	if err := s.server.Env.Banned(&caller); err != nil { // since the check above; from here on endBanned finds the session
		return err
	}
	from := s.cursors(h.Resume, views, ok)
	for _, v := range views {
		if len(ok.Conversations) < maxHelloConversations {
			n := backend.Numbers{Backend: s.server.Env.Backend, View: v}
			ok.Conversations = append(ok.Conversations, wire.Conv(v, c, func(seq uint64) uint64 { return n.Pub(ctx, seq) }))
		}
	}
	s.answer(re, ok, nil)
	for _, v := range views {
		ref := id.Ref{Kind: id.Conversation, ID: id.FromBytes(v.Id)}
		s.follow(ref.ID, from[ref.ID])
		if v.Status != conv.Status_CLOSED {
			s.connect(ref)
		}
	}
	for _, v := range internal {
		s.followSilently(id.FromBytes(v.Id))
	}
	s.listen(caller.Own(), card)
	s.followAvailability(caller.Inbox, ok)
	return nil
}

// visitor authenticates a customer, and signs in one who has a token of the site.
func (s *Session) visitor(ctx context.Context, h *protocol.Hello) (service.Caller, *protocol.Error) {
	if h.Identity == "" {
		return s.server.Auth.Visitor(ctx, h.Inbox, h.Secret)
	}
	var former service.Caller
	if h.Former != "" { // a ban does not end when the visitor signs in
		var err *protocol.Error
		if former, err = s.browser(h.Inbox, h.Former); err != nil {
			return former, err
		}
	}
	browser, err := s.browser(h.Inbox, h.Secret)
	if err != nil {
		return browser, err
	}
	return s.server.Auth.SignIn(ctx, browser, former.ID, h.Identity)
}

// browser returns the anonymous customer of a browser, unless it is banned.
func (s *Session) browser(inbox, secret string) (service.Caller, *protocol.Error) {
	c, err := s.server.Auth.Browser(inbox, secret)
	if err == nil {
		err = s.server.Env.Identify(&c, secret, s.addr)
	}
	return c, err
}

// card reads the contact. A contact who has never started a conversation does not exist; an empty view is returned for it.
func (s *Session) card(ctx context.Context, ref id.Ref) (*ctc.View, *protocol.Error) {
	v, err := service.ViewOf[*ctc.View](ctx, s.server.Env.Backend, ref)
	return cmp.Or(v, &ctc.View{}), err
}

// own reads a customer's newest conversations and those that the client wants to resume, sorted from the newest to the oldest.
// It leaves out those of other inboxes, which may be other brands.
func (s *Session) own(ctx context.Context, customer *service.Caller, card *ctc.View, resume []protocol.Cursor) ([]*conv.View, *protocol.Error) {
	var wanted []id.ID
	for _, line := range slices.Backward(card.GetConversations()) {
		if id.FromBytes(line.Inbox) != customer.Inbox {
			continue
		}
		c := id.FromBytes(line.Conversation)
		if len(wanted) < maxHelloConversations || slices.ContainsFunc(resume, func(r protocol.Cursor) bool {
			return r.Conv == id.Format(id.Conversation, c)
		}) {
			wanted = append(wanted, c)
		}
	}
	for tries := joiningTries; ; tries-- {
		views, err := s.views(ctx, wanted)
		views = slices.DeleteFunc(views, func(v *conv.View) bool { return v.DeletedAt != 0 })
		mine := slices.DeleteFunc(slices.Clone(views), func(v *conv.View) bool { return id.FromBytes(v.Contact) != customer.ID })
		if err != nil || len(mine) == len(views) || tries == 0 {
			return mine, err
		}
		if !backoff.Sleep(ctx, joiningWait) {
			return mine, nil
		}
	}
}

// After a customer has signed in, their card has the conversations of the anonymous visitor before these know their new contact. The
// session waits for that, because a conversation refuses everybody but its contact.
const (
	joiningTries = 40
	joiningWait  = 25 * time.Millisecond
)

// cursors returns the position from which each conversation continues, and adds the result for each of the client's cursors to
// the answer. The cursor of another customer's conversation is reported as too old, as for a conversation that does not exist.
func (s *Session) cursors(resume []protocol.Cursor, views []*conv.View, ok *protocol.HelloOK) map[id.ID]hub.Cursor {
	from := make(map[id.ID]hub.Cursor, len(views))
	for _, v := range views {
		from[id.FromBytes(v.Id)] = hub.Cursor{Last: s.last(v)}
	}
	for _, r := range resume {
		c, err := id.Parse(id.Conversation, r.Conv)
		at, known := from[c]
		end := at.Last
		if err != nil || !known || r.Seq > end || end-r.Seq > s.server.Limits.TooOld {
			s.server.metrics.resumes.WithLabelValues("too_old").Inc()
			ok.Resumed = append(ok.Resumed, protocol.Resumed{Conv: r.Conv, TooOld: true})
			if known {
				from[c] = hub.Cursor{Last: end, Stale: true}
			}
			continue
		}
		from[c] = hub.Cursor{Last: r.Seq}
		s.server.metrics.resumes.WithLabelValues("resumed").Inc()
		ok.Resumed = append(ok.Resumed, protocol.Resumed{Conv: r.Conv, Seq: r.Seq})
	}
	return from
}

// last returns the number of a conversation's last event in the numbering of the session's audience.
func (s *Session) last(v *conv.View) uint64 {
	if s.caller.Load().Role == service.Customer {
		return v.Pub
	}
	return v.Seq
}

// agent signs in an agent.
func (s *Session) agent(ctx context.Context, re uint64, h *protocol.Hello) *protocol.Error {
	caller, err := s.server.Auth.Token(ctx, h.Token)
	if err != nil {
		return err
	}
	if !s.server.originOf(s, nil) {
		return protocol.NewError(protocol.OriginRefused)
	}
	var named []id.ID
	for _, r := range h.Resume {
		if c, bad := id.Parse(id.Conversation, r.Conv); bad == nil {
			named = append(named, c)
		}
	}
	views, err := s.views(ctx, named)
	if err == nil {
		views, err = s.readable(ctx, &caller, views)
	}
	if err != nil {
		return err
	}
	c := s.server.Env.Backend.Config()
	self := wire.Person(c.Agent(caller.ID))
	ok := s.helloOK(protocol.Self(self))
	ok.CustomRole = caller.OwnRole()
	if s.short.Store(h.Short); h.Short {
		ok.Centre = wire.ShortCentre(c)
	} else {
		ok.Centre = wire.Centre(c)
	}
	caller.Address = s.addr
	s.begin(caller, "agent")
	from := s.cursors(h.Resume, views, ok)
	s.answer(re, ok, nil)
	for _, v := range views {
		s.resume(id.FromBytes(v.Id), from[id.FromBytes(v.Id)])
	}
	s.connect(caller.Own())
	s.listen(caller.Own(), nil)
	s.server.workers.Go(dispatch.Func(func() { s.findParked(parkedRetry) }))
	return nil
}
