package session

import (
	"container/list"
	"context"
	"errors"
	"net/netip"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gorilla/websocket"

	"parley/engine/event"
	"parley/engine/id"
	"parley/gateway/frame"
	"parley/gateway/hub"
	"parley/gateway/live"
	"parley/gateway/protocol"
	"parley/internal/dispatch"
	"parley/service"
	"parley/service/limit"
	"parley/service/wire"
)

// Session is one client on one WebSocket.
type Session struct {
	out
	server        *Server
	id            id.ID
	lane          uint32
	lastWatch     chan struct{} // closed when the latest watch has taken effect; used only by the lane
	slot          int           // in the timer wheel; guarded by the wheel's lock
	taken         int64         // bytes that the socket had accepted at the last tick
	addr          netip.Addr
	loopback      bool
	counted       bool          // among the customers of its address
	handshake     func()        // frees its slot among the handshakes of its address; nil: it has none
	amongVisitors *list.Element // nil: it is not listed; guarded by the lock of the list
	origin        string        // as sent by the browser; empty if the client is not a browser
	followsMoves  bool          // its address had protocol.MovesQuery
	ws            *websocket.Conn
	ready         chan struct{} // closed when hello has been answered
	helloReceived atomic.Bool   // hello was received
	helloAnswered atomic.Bool
	ended         atomic.Bool
	short         atomic.Bool  // hello has asked for the short form
	seen          atomic.Int64 // time of the peer's last frame, Unix milliseconds
	active        atomic.Int64 // time of the last command other than ping, Unix milliseconds
	moved         atomic.Bool  // the client was asked to move to another gateway
	pinged        atomic.Int64
	frames        limit.Bucket // used only by the lane
	reading       atomic.Int32
	waiting       atomic.Int32                   // as reading, for commands that wait for another system or for news
	querying      atomic.Int32                   // likewise, for queries, which may wait for their turns
	life          atomic.Pointer[lifetime]       // nil before the first read
	subscriptions atomic.Pointer[live.Client]    // nil before the first one
	caller        atomic.Pointer[service.Caller] // nil before hello
	state         followState
}

// followState contains what a session follows.
type followState struct {
	sync.Mutex
	follows  map[id.ID]*followed
	notified map[id.Ref]bool // entities that know of this session
	listener *hub.Listener
	self     personState
	started  map[id.ID]bool // conversations of the contact that the session knows
	ended    bool
}

// followed is one conversation that a session follows.
type followed struct {
	follow *hub.Follow
	opened bool      // opened by the client; otherwise it is the agent's own work
	cursor bool      // opened by a cursor of hello; does not count towards maxOpened
	silent bool      // the client receives nothing: it is not offered to the agent yet, or may be an internal ticket
	leave  time.Time // when the follow of ended work is closed; zero while the work continues
}

// serve reads frames until the connection ends. It is the only goroutine of an idle session and does nothing but read, because
// its stack would not shrink again after deeper calls.
func (s *Session) serve() {
	defer s.server.sessionEnded(s)
	first := true
	for {
		kind, data, err := s.receive()
		if err != nil {
			if errors.Is(err, errTooLarge) {
				s.answer(0, nil, protocol.NewError(protocol.TooLarge).With("limit", s.server.Limits.FrameBytes()))
				s.end(protocol.CloseTooLarge)
			}
			_, peerDone := errors.AsType[*websocket.CloseError](err)
			s.linger(peerDone)
			return
		}
		now := s.now()
		s.seen.Store(now.UnixMilli())
		switch {
		case s.ended.Load(): // frames after a close are discarded
		case kind != websocket.TextMessage:
			s.endWithError(protocol.NewError(protocol.BadJSON))
		case first:
			first = false
			s.helloReceived.Store(true)
			s.server.workers.Go(dispatch.Func(func() { s.hello(data, now) }))
			<-s.ready
			s.ready = nil
		default:
			s.server.lanes.put(s, data, now)
		}
	}
}

// receive reads one frame and returns its type and content.
func (s *Session) receive() (kind int, data []byte, err error) {
	kind, r, err := s.ws.NextReader()
	if err != nil {
		return 0, nil, err
	}
	data, err = readAll(r, s.server.Limits.FrameBytes())
	return kind, data, err
}

// tick is called by the timer wheel. It pings a silent client and ends a session that is dead or whose token has expired. It
// returns the delay until the next call, or 0 if there is none.
func (s *Session) tick(now time.Time) time.Duration {
	next, caller := s.checkSilence(now), s.caller.Load()
	if next == 0 || caller == nil || caller.Until == 0 {
		return next
	}
	if caller.Ended(now) { // this is the only place where an idle session notices this
		s.bye("signed_out", protocol.CloseSignIn, 0)
		return 0
	}
	s.server.Auth.Renew(caller) // an open page counts as use, even if the agent does nothing
	return min(next, time.UnixMilli(caller.Until).Sub(now))
}

// updateCaller changes the caller. It may be called concurrently.
func (s *Session) updateCaller(change func(*service.Caller)) {
	for {
		old := s.caller.Load()
		n := *old
		change(&n)
		if s.caller.CompareAndSwap(old, &n) {
			return
		}
	}
}

// checkSilence does the part of tick that does not concern the token.
func (s *Session) checkSilence(now time.Time) time.Duration {
	l := &s.server.Limits
	if s.ended.Load() {
		return 0
	}
	if taken := s.written.Load(); taken != s.taken { // a slow reader is alive: its pong is delayed by the data that it still has to read
		s.taken = taken
		s.seen.Store(now.UnixMilli())
	}
	silent := now.Sub(time.UnixMilli(s.seen.Load()))
	switch {
	case s.caller.Load() == nil && s.helloReceived.Load(): // the client waits for the answer to its hello
		return l.Hello
	case s.caller.Load() == nil && silent >= l.Hello:
		s.end(protocol.CloseNoHello)
		return 0
	case s.caller.Load() == nil:
		return l.Hello - silent
	case silent >= l.Dead:
		s.server.metrics.refused.WithLabelValues("dead").Inc()
		s.closeNow()
		return 0
	case silent < l.Ping:
		return l.Ping - silent
	case s.pinged.Load() <= s.seen.Load(): // a pong can arrive in the millisecond of its ping
		s.pinged.Store(now.UnixMilli())
		s.send(item{data: frame.Ping, push: true})
	}
	return l.Dead - silent
}

// endWithError reports data that is not a valid frame, and ends the session.
func (s *Session) endWithError(e *protocol.Error) {
	s.answer(0, nil, e)
	code := protocol.CloseBroken
	if e.Code == protocol.BadUTF8 {
		code = protocol.CloseUTF8
	}
	s.end(code)
}

// end closes the session with a close code. Only the first call has an effect. With code 0 the connection is closed without a
// close frame.
func (s *Session) end(code int) {
	if s.ended.Swap(true) {
		return
	}
	s.server.metrics.closes.WithLabelValues(codeLabel(code)).Inc()
	s.close(code, reasonOf(code))
}

// bye sends the reason and then ends the session.
func (s *Session) bye(why string, code int, reconnect time.Duration) {
	s.byeWith(protocol.Bye{Why: why, ReconnectMS: reconnect.Milliseconds()}, code)
}

func (s *Session) byeWith(b protocol.Bye, code int) {
	if !s.ended.Load() {
		s.push(protocol.Push{Ev: "bye", Body: b})
		s.end(code)
	}
}

// answer sends the result of a request. If re is 0, an error refers to a frame that could not be decoded, and a success is not
// sent.
func (s *Session) answer(re uint64, ok any, err *protocol.Error) {
	if re == 0 && err == nil {
		return
	}
	r, c := s.caller.Load().Reader(), s.server.Env.Backend.Config()
	answer := protocol.Answer{Re: re, OK: wire.Project(r, c, ok), Error: wire.Project(r, c, err)}
	b, bad := frame.Of(answer.AppendJSON)
	if bad != nil {
		s.server.Logger.Error("answer not encoded", "err", bad)
		b, _ = frame.JSON(r, c, protocol.Answer{Re: re, Error: protocol.NewError(protocol.Internal)})
	}
	s.send(item{data: b})
}

// push sends a frame that is never discarded.
func (s *Session) push(p protocol.Push) {
	b, err := frame.JSON(s.caller.Load().Reader(), s.server.Env.Backend.Config(), p)
	if err != nil {
		s.server.Logger.Error("push not encoded", "ev", p.Ev, "err", err)
		return
	}
	s.send(item{data: b})
}

// Event implements hub.Subscriber.
func (s *Session) Event(f *hub.Follow, n uint64, data []byte) { s.event(f, n, data) }

// Push implements hub.Subscriber.
func (s *Session) Push(f *hub.Follow, data []byte) {
	s.volatile(f, item{data: data, push: true, broadcast: f == nil})
}

// Behind implements hub.Subscriber.
func (s *Session) Behind(f *hub.Follow) {
	s.Lock()
	defer s.Unlock()
	s.fallBehind(f)
}

// Changed implements hub.Subscriber.
func (s *Session) Changed(f *hub.Follow) {
	s.mark(f.Conv)
	s.wake()
}

// Gone implements hub.Subscriber.
func (s *Session) Gone(f *hub.Follow) { go s.unfollow(f.Conv) }

// Author implements hub.Subscriber.
func (s *Session) Author() event.Author { return s.caller.Load().Author() }

// Lock implements hub.Subscriber. The lock guards the cursors of the session's follows.
func (s *Session) Lock() { s.mu.Lock() }

// Unlock implements hub.Subscriber.
func (s *Session) Unlock() { s.mu.Unlock() }

func (s *Session) ctx() (context.Context, context.CancelFunc) {
	return context.WithTimeout(s.server.ctx, readWait)
}

// readWait is how long a session waits for the disk and for other nodes.
const readWait = 5 * time.Second
