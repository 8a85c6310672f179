package session

import (
	"cmp"
	"context"
	"errors"
	"io"
	"sync"
	"time"

	"parley/actors/stages"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/internal/dispatch"
	"parley/service"
	"parley/service/tracing"
)

// errTooLarge is returned for a frame that is larger than the limit.
var errTooLarge = errors.New("session: frame too large")

// smallFrame is memory for a frame from its reading until it is decoded. Most frames fit.
type smallFrame [1024]byte

var smallFrames = sync.Pool{New: func() any { return new(smallFrame) }}

// release allows the memory of a frame from readAll to be used for another one.
func release(data []byte) {
	if cap(data) == len(smallFrame{}) {
		smallFrames.Put((*smallFrame)(data[:cap(data)]))
	}
}

// readAll reads one frame of at most limit bytes. The limit of the WebSocket library is not used, because the library would close
// the connection without an explanation.
func readAll(r io.Reader, limit int) ([]byte, error) {
	buf := smallFrames.Get().(*smallFrame)[:0]
	for {
		n, err := r.Read(buf[len(buf):cap(buf)])
		if buf = buf[:len(buf)+n]; len(buf) > limit {
			return nil, errTooLarge
		}
		if err == io.EOF {
			return buf, nil
		}
		if err != nil {
			return nil, err
		}
		if len(buf) == cap(buf) {
			buf = append(buf, 0)[:len(buf)]
		}
	}
}

// frame processes one frame, in the session's lane.
func (s *Session) frame(data []byte, read time.Time) {
	if s.ended.Load() || s.caller.Load() == nil {
		return
	}
	defer s.endOnPanic()
	var r protocol.Request
	err := protocol.Decode(data, &r)
	if release(data); err != nil {
		s.server.metrics.refused.WithLabelValues("broken").Inc()
		s.endWithError(service.Unreadable(err))
		return
	}
	now := s.now()
	s.server.metrics.frameWait.Observe(now.Sub(read).Seconds())
	if wait, ok := s.frames.Take(now, float64(s.server.Limits.Commands), 2*s.server.Limits.Commands); !ok && !s.loopback {
		s.server.metrics.refused.WithLabelValues("rate").Inc()
		s.answer(r.ID, nil, service.TooFast(float64(s.server.Limits.Commands)).After(wait))
		return
	}
	c := s.server.Env.Table.Find(r.Cmd)
	if c == nil {
		s.answer(r.ID, nil, protocol.NewError(protocol.UnknownCommand))
		return
	}
	if c.Kind == service.Export {
		s.answer(r.ID, nil, protocol.NewError(protocol.UnknownCommand).Say("This command is available only over REST."))
		return
	}
	if r.ID == 0 && c.Kind != service.Volatile {
		s.endWithError(protocol.NewError(protocol.Invalid).With("field", "id"))
		return
	}
	if c.Name != "ping" {
		s.active.Store(now.UnixMilli())
	}
	s.request(&r, c, read, now)
}

// request checks and executes a command.
func (s *Session) request(r *protocol.Request, c *service.Command, read, now time.Time) {
	x := &service.Exec{Env: s.server.Env, Followed: s.followed}
	c.BeginTrace(x, read)
	done := func(ok any, err *protocol.Error) {
		result := "ok"
		if err != nil {
			result = err.Code
		}
		s.server.metrics.answered(c.Name, result, s.now().Sub(now))
		if err != nil && r.ID == 0 {
			return // a volatile command that requested no answer
		}
		s.answer(r.ID, ok, err)
		c.EndTrace(x, tracing.Request{Transport: tracing.WebSocket}, err)
	}
	defer s.answerPanic(c.Name, done)
	key, bad := protocol.ParseKey(r.Key)
	if bad != nil {
		done(nil, protocol.NewError(protocol.Invalid).With("field", "key"))
		return
	}
	if !s.refreshed() {
		return
	}
	x.Caller, x.Key = s.caller.Load(), key
	body, err := c.Admit(x, r.Body)
	if err == nil {
		err = s.checkRate(c, key, now)
	}
	switch watch, watches := body.(*protocol.Watch); {
	case err != nil:
		done(nil, err)
	case c.Name == "subscribe" || c.Name == "unsubscribe":
		s.subscribe(body, done)
	case watches:
		s.watchInOrder(c, watch, done)
	case c.Kind == service.Session || c.Blocks(x, body):
		s.runBlocking(c, func(ctx context.Context) {
			ctx = stages.NewContext(ctx, &x.Timer)
			if c.Kind == service.Session {
				x.Timer.Enter(stages.Service)
				s.openOrClose(ctx, x, c, body.(*protocol.OfConv), done)
				return
			}
			c.Run(ctx, x, body, s.after(c, x.Key, done))
		}, done)
	default:
		c.Run(s.server.ctx, x, body, s.after(c, x.Key, done))
	}
}

// answerPanic is deferred around the session's own part of a request, which submits nothing. Command.Run recovers by itself.
func (s *Session) answerPanic(command string, done service.Done) {
	if cause := recover(); cause != nil {
		s.server.Env.Panics.Report(command, cause)
		done(nil, service.PanicError(false))
	}
}

// endOnPanic is deferred around work that has no request to answer. The client connects again, and resumes from its cursors.
func (s *Session) endOnPanic() {
	if cause := recover(); cause != nil {
		s.server.Env.Panics.Report("session", cause)
		s.end(protocol.CloseDraining)
	}
}

// runBlocking runs a function that may block on a worker. The number of such functions per session is limited.
// A read stops when the session ends. Other commands go on, because a client may leave right after it has sent one.
func (s *Session) runBlocking(c *service.Command, run func(context.Context), done service.Done) (started bool) {
	running := &s.reading
	switch {
	case c.Waits:
		running = &s.waiting
	case c.Query:
		running = &s.querying
	}
	if int(running.Add(1)) > s.server.Limits.Reading {
		running.Add(-1)
		done(nil, protocol.NewError(protocol.Busy).After(meEvery))
		return false
	}
	s.server.workers.Go(dispatch.Func(func() {
		defer running.Add(-1)
		defer s.answerPanic(c.Name, done)
		parent := s.server.ctx
		if c.Kind == service.Read {
			parent = s.lifetime()
		}
		ctx, cancel := context.WithTimeout(parent, cmp.Or(c.Within, readWait))
		defer cancel()
		run(ctx)
	}))
	return true
}

// lifetime is a context that ends with the session.
type lifetime struct {
	ctx    context.Context
	cancel context.CancelFunc
}

// lifetime returns a context that ends with the session. It is created by the first read, so an idle session has none.
func (s *Session) lifetime() context.Context {
	l := s.life.Load()
	if l == nil {
		l = &lifetime{}
		l.ctx, l.cancel = context.WithCancel(s.server.ctx)
		if !s.life.CompareAndSwap(nil, l) {
			l.cancel()
			l = s.life.Load()
		}
	}
	if s.ended.Load() { // stopReads may have come first
		l.cancel()
	}
	return l.ctx
}

// stopReads stops the reads of a session that has ended.
func (s *Session) stopReads() {
	if l := s.life.Load(); l != nil {
		l.cancel()
	}
}

// checkRate limits the rate of a customer's messages. A message that is repeated because it was not answered counts only once.
func (s *Session) checkRate(c *service.Command, key id.ID, now time.Time) *protocol.Error {
	if s.loopback || c.Kind != service.Write || s.caller.Load().Role != service.Customer {
		return nil
	}
	if c.Starts {
		if err := s.server.Env.MayStart(s.server.Starts, s.addr, s.caller.Load().Inbox, key); err != nil {
			s.server.metrics.refused.WithLabelValues("starts").Inc()
			return err
		}
	}
	wait, ok := s.server.Env.CustomerMessages.Take(s.caller.Load().ID, key, now)
	if !ok {
		s.server.metrics.refused.WithLabelValues("rate").Inc()
		return protocol.NewError(protocol.RateLimited).After(wait)
	}
	return nil
}

// refreshed updates the agent's role from the configuration. It returns false if the session has to end, because the agent was
// deactivated or the token has expired.
func (s *Session) refreshed() bool {
	caller := s.caller.Load()
	if caller.Role == service.Customer {
		return true
	}
	if caller.Revoked(s.server.Env.Backend.Config()) || caller.Ended(s.now()) {
		s.bye("signed_out", protocol.CloseSignIn, 0)
		return false
	}
	s.updateRole()
	return true
}

// after wraps done for commands that may start a conversation: the conversation is followed from its first event before the
// client receives the answer. If the key is older than the session, the command repeats a start from an earlier session, and the
// conversation knows the identifier of that session instead. Answers that may tell an agent of a parked conversation start its follow.
func (s *Session) after(c *service.Command, key id.ID, done service.Done) service.Done {
	if (c.Name == "ticket" || c.Name == "view" || c.Name == "find") && s.caller.Load().Role != service.Customer {
		return func(ok any, err *protocol.Error) {
			done(ok, err)
			s.findParkedInAnswer(ok)
		}
	}
	if c.Name != "start" && c.Name != "send" || s.caller.Load().Role != service.Customer {
		return done
	}
	s.beginStart()
	return func(ok any, err *protocol.Error) {
		tell := func() { done(ok, err) }
		if a, started := ok.(*protocol.StartOK); started {
			s.followStartedConversation(a.Conv, !key.Time().Before(s.id.Time()), tell)
		} else if a, sent := ok.(*protocol.SendOK); sent && a.Moved != nil {
			s.followStartedConversation(a.Moved.Conv, false, tell)
		} else {
			tell()
		}
		s.endStart() // not deferred: after a panic this function is called again
	}
}

// followStartedConversation follows a conversation that this session has started, and sends the answer to the client. A start
// contains the session's identifier; a message to a closed conversation does not. It does not block.
func (s *Session) followStartedConversation(name string, knows bool, tell func()) {
	c, err := id.Parse(id.Conversation, name)
	if err != nil {
		tell()
		return
	}
	ref := id.Ref{Kind: id.Conversation, ID: c}
	s.state.Lock()
	if s.state.ended {
		s.state.Unlock()
		tell()
		return
	}
	s.state.started[c] = true
	listener := s.state.listener
	s.state.Unlock()
	if listener != nil && listener.Ended() {
		s.state.Lock()
		if !s.state.ended {
			s.state.listener = s.server.Hub.Listen(s.caller.Load().Own(), s.wake)
		}
		s.state.Unlock()
		listener.Close()
	}
	if knows {
		s.markNotified(ref)
	}
	s.introduce(c, 0, false, tell)
	if !knows {
		go func() { // no command is sent while the backend delivers an answer
			defer s.endOnPanic()
			s.connect(ref)
		}()
	}
}
