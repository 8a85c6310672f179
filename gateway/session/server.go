package session

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"hash/maphash"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"net/url"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gorilla/websocket"
	"golang.org/x/time/rate"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/internal/dispatch"
	"parley/service"
)

// heartbeatEvery is how often the list of connected sessions is sent to the backend.
const heartbeatEvery = 5 * time.Second

// Server upgrades requests to sessions and manages the sessions.
type Server struct {
	Options
	ctx         context.Context
	cancel      context.CancelFunc
	upgrader    websocket.Upgrader
	lanes       *lanes
	flushers    *flushers
	refreshes   dispatch.Pool
	workers     dispatch.Pool // run hellos and commands that may block
	wheel       *wheel
	metrics     *metrics
	seed        maphash.Seed
	customers   addresses
	handshakes  handshakes
	visitors    visitors
	refusals    atomic.Int64  // connections that limits have refused since the last log line
	screened    atomic.Int64  // connections whose hellos screen awaits
	fallback    atomic.Uint64 // selects the gateway that the next client tries first
	refusalLog  rate.Sometimes
	outages     rate.Sometimes
	hellos      chan struct{} // one element for each client that is being signed in
	returning   chan struct{} // bounds the customers with cursors who compete for hellos, so that agents overtake the others
	heartbeat   sync.WaitGroup
	unsubscribe func() // ends the subscription to the configuration
	mu          struct {
		sync.Mutex
		sessions map[*Session]struct{}
		n        int // sessions, and connections that are being upgraded
		draining bool
		outage   bool // clients cannot go to another gateway until this one is back
		rand     *rand.Rand
		gone     sync.WaitGroup
	}
}

// New starts a server; Close ends it.
func New(o Options) *Server {
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	o.Lanes = cmp.Or(o.Lanes, 4*runtime.GOMAXPROCS(0))
	o.Hellos = cmp.Or(o.Hellos, 256)
	if o.OtherGateways == nil {
		o.OtherGateways = func() []string { return nil }
	}
	if o.PageOrigins == nil {
		o.PageOrigins = func() []string { return Origins(o.OtherGateways()) }
	}
	o.Reconnect = cmp.Or(o.Reconnect, 5*time.Second)
	if o.Starts == nil {
		o.Starts = StartsAMinute(20)
	}
	s := &Server{Options: o, lanes: newLanes(o.Lanes), wheel: newWheel(o.Env.Now), metrics: newMetrics(o.Registerer), seed: maphash.MakeSeed()}
	s.flushers = newFlushers(runtime.GOMAXPROCS(0))
	s.refusalLog.Interval, s.outages.Interval = logRefusalEvery, reportOutageEvery
	s.hellos, s.returning = make(chan struct{}, o.Hellos), make(chan struct{}, o.Hellos)
	s.ctx, s.cancel = context.WithCancel(context.Background())
	s.mu.sessions = map[*Session]struct{}{}
	s.mu.rand = rand.New(rand.NewPCG(uint64(s.randomWord()), uint64(s.randomWord())))
	s.upgrader = websocket.Upgrader{
		HandshakeTimeout: o.Limits.Hello,
		ReadBufferSize:   256, WriteBufferSize: 512, WriteBufferPool: &sync.Pool{}, // frames are written without the library, so small buffers suffice
		Subprotocols: []string{protocol.Subprotocol},
		CheckOrigin:  func(*http.Request) bool { return true }, // the origin is checked in admit, which answers with an error code
	}
	s.unsubscribe = s.followConfig()
	o.Hub.FollowBans(func() { go s.endBanned() })
	s.heartbeat.Go(s.heartbeats)
	return s
}

// randomWord returns four random bytes.
func (s *Server) randomWord() uint32 {
	var b [4]byte
	if _, err := s.Rand.Read(b[:]); err != nil {
		panic(fmt.Sprintf("session: no randomness: %v", err))
	}
	return uint32(b[0])<<24 | uint32(b[1])<<16 | uint32(b[2])<<8 | uint32(b[3])
}

// ServeHTTP upgrades the request to a session and returns; the session continues.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	addr, loopback := AddressOf(r.RemoteAddr)
	session := &Session{server: s, addr: addr, loopback: loopback, origin: r.Header.Get("Origin"), ready: make(chan struct{})}
	session.followsMoves = strings.HasSuffix(r.URL.RawQuery, protocol.MovesQuery)
	if code := s.admit(session, r); code != "" {
		session.endHandshake()
		s.metrics.refused.WithLabelValues(code).Inc()
		refuse(w, protocol.NewError(code))
		return
	}
	h := &hijacker{ResponseWriter: w}
	ws, err := s.upgrader.Upgrade(h, r, nil)
	if err != nil {
		s.forget(session)
		return // the library has already answered
	}
	session.ws = ws
	s.prepare(session, h.socket)
	s.register(session)
	s.wheel.add(session, s.Limits.Hello)
	go session.serve() // the handler returns, which frees the buffers of net/http
}

// refuse answers a request that is not upgraded, with the status and the error from the table.
func refuse(w http.ResponseWriter, e *protocol.Error) {
	b, err := json.Marshal(e)
	if err != nil {
		http.Error(w, e.Message, e.Row().Status)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(e.Row().Status)
	_, _ = w.Write(b)
}

// register adds a session to the server. If the server is draining, it ends the session like all others.
func (s *Server) register(n *Session) {
	s.mu.Lock()
	s.mu.sessions[n] = struct{}{}
	draining := s.mu.draining
	s.mu.Unlock()
	if draining {
		wait := s.Reconnect
		if len(s.OtherGateways()) > 0 {
			wait = reconnectElsewhere
		}
		n.bye("draining", protocol.CloseDraining, wait)
	}
}

// prepare initialises a session after its connection was upgraded.
func (s *Server) prepare(n *Session, socket *socket) {
	now := s.Env.Now()
	n.id = id.V7(now, s.random())
	n.lane = uint32(maphash.Bytes(s.seed, n.id[:]))
	n.seen.Store(now.UnixMilli())
	n.state.follows, n.state.notified, n.state.started = map[id.ID]*followed{}, map[id.Ref]bool{}, map[id.ID]bool{}
	n.out.conn, n.out.raw, n.out.limit, n.out.now, n.out.m = socket.Conn, rawConn(socket.Conn), s.Limits.OutBuffer, s.Env.Now, s.metrics
	n.out.flusher = s.flushers.of[int(n.lane)%len(s.flushers.of)]
	n.out.fill, n.out.resend = fill, n.resendPushes
	n.out.over = func(code int) {
		if code == 0 {
			n.closeNow()
			return
		}
		n.end(code)
	}
	socket.out = &n.out
	n.ws.SetPongHandler(func(string) error { n.seen.Store(s.Env.Now().UnixMilli()); return nil })
}

func (s *Server) random() (b [10]byte) {
	if _, err := s.Rand.Read(b[:]); err != nil {
		panic(fmt.Sprintf("session: no randomness: %v", err))
	}
	return b
}

// admit counts a connection. If the connection is refused, admit returns the code of the reason.
func (s *Server) admit(n *Session, r *http.Request) string {
	if !s.allowedOrigin(n.origin, r.Host) {
		return protocol.OriginRefused
	}
	if n.origin != "" && s.ownPage(n.origin, r.Host) {
		n.origin = ownOrigin
	}
	if !n.loopback {
		if n.handshake = s.handshakes.acquire(r.Context(), n.addr, &s.Limits); n.handshake == nil {
			s.logRefusal("limits.per_address", n.addr)
			return protocol.TooManyConns
		}
	}
	evicted, code := s.count()
	if evicted != nil {
		evicted.evict()
	}
	if code == protocol.TooManyConns {
		s.logRefusal("limits.connections", n.addr)
		s.turnedAway()
	}
	return code
}

// count counts a connection among those of the node, or returns the code of the reason why it is refused. On a full node it takes
// the place of a visitor, whom the caller has to evict.
func (s *Server) count() (evicted *Session, code string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case s.mu.draining:
		return nil, protocol.Draining
	case s.mu.n >= s.Limits.Connections:
		if evicted = s.visitors.takeOldest(); evicted == nil {
			return nil, protocol.TooManyConns
		}
	}
	s.mu.n++
	s.mu.gone.Add(1)
	s.metrics.sessions.WithLabelValues("new").Inc()
	return evicted, ""
}

// ownOrigin is the origin of a session whose page comes from this cluster.
const ownOrigin = "self"

// allowedOrigin reports whether pages of an origin may connect: there is no origin (the client is not a browser), the page
// belongs to this cluster, or an inbox lists the site. The session's hello names the inbox, and is accepted only from the sites
// of that inbox.
func (s *Server) allowedOrigin(origin, host string) bool {
	if origin == "" || s.ownPage(origin, host) {
		return true
	}
	for _, b := range s.Env.Backend.Config().Inboxes {
		if b.Lists(origin) {
			return true
		}
	}
	return false
}

// ownPage reports whether an origin belongs to this gateway or to another gateway of the cluster.
func (s *Server) ownPage(origin, host string) bool {
	return sameHost(origin, host) || slices.Contains(s.PageOrigins(), origin)
}

// sockets returns the WebSocket addresses of the cluster's other gateways. Clients try them in this order, so each
// call begins with the next one.
func (s *Server) sockets() (all []string) {
	others := s.OtherGateways()
	first := s.fallback.Add(1)
	for i := range uint64(len(others)) {
		all = append(all, socketOf(others[(first+i)%uint64(len(others))]))
	}
	return all
}

// socketOf returns the WebSocket address of the gateway with this public URL.
func socketOf(url string) string { return "ws" + strings.TrimPrefix(url, "http") + "/ws" }

// Origins returns the origins of URLs as browsers write them: scheme and host in lower case, without a path and a default port.
func Origins(urls []string) (all []string) {
	for _, address := range urls {
		if o := centre.Origin(address); o != "" {
			all = append(all, o)
		}
	}
	return all
}

func sameHost(origin, host string) bool {
	u, err := url.Parse(origin)
	return err == nil && u.Host != "" && strings.EqualFold(u.Host, host)
}

// originOf reports whether the session's page belongs to this cluster, or to a site that the inbox lists. inbox may be nil.
func (s *Server) originOf(n *Session, inbox *centre.Inbox) bool {
	return n.origin == "" || n.origin == ownOrigin || inbox.Lists(n.origin)
}

// sessionEnded is called when the connection of a session has ended.
func (s *Server) sessionEnded(n *Session) {
	if !n.ended.Swap(true) {
		s.metrics.closes.WithLabelValues("peer").Inc()
	}
	n.stopReads()
	n.closeNow()
	s.wheel.remove(n)
	if n.caller.Load() != nil {
		n.leave()
	}
	s.forget(n)
}

func (s *Server) forget(n *Session) {
	role := "new"
	if c := n.caller.Load(); c != nil {
		role = "agent"
		if c.Role == service.Customer {
			role = "customer"
		}
	}
	s.metrics.sessions.WithLabelValues(role).Dec()
	n.endHandshake()
	if n.counted {
		s.customers.release(n.addr)
	}
	s.mu.Lock()
	delete(s.mu.sessions, n)
	s.mu.n--
	s.mu.Unlock()
	s.mu.gone.Done()
}

func (s *Server) all() []*Session {
	s.mu.Lock()
	defer s.mu.Unlock()
	out := make([]*Session, 0, len(s.mu.sessions))
	for n := range s.mu.sessions {
		out = append(out, n)
	}
	return out
}

func (s *Server) heartbeats() {
	t := time.NewTicker(heartbeatEvery)
	defer t.Stop()
	for {
		select {
		case <-t.C:
		case <-s.ctx.Done():
			return
		}
		if s.Env.Admission.TakeStalled() {
			s.turnedAway()
		}
		var live []actors.SessionPair
		for _, n := range s.all() {
			live = n.pairs(live)
		}
		s.Env.Backend.Beat(live)
	}
}

// endBanned ends the sessions of banned customers. Their clients connect again at once, and the refusal of hello says why.
func (s *Server) endBanned() {
	for _, n := range s.all() {
		if c := n.caller.Load(); c != nil && s.Env.Banned(c) != nil {
			n.bye("banned", protocol.CloseDraining, reconnectElsewhere)
		}
	}
}

// reconnectElsewhere is the delay after which a client may connect to another gateway. It can be short because the clients
// already leave at different times.
const reconnectElsewhere = time.Millisecond

// Drain refuses new connections and ends all sessions within Reconnect. If there are other gateways, each client is served until
// its turn to leave, and then connects to another gateway immediately. Otherwise each client is given a time at which to
// reconnect.
func (s *Server) Drain() { s.drain(s.Reconnect) }

// drain does the work of Drain. spread is the period in which clients leave if they can use another gateway; it must be positive.
func (s *Server) drain(spread time.Duration) {
	others := len(s.OtherGateways()) > 0
	s.mu.Lock()
	s.mu.draining, s.mu.outage = true, !others
	s.mu.Unlock()
	if !others {
		spread = s.Reconnect // all clients leave immediately, and the times at which they come back are spread
	}
	for _, n := range s.all() {
		s.mu.Lock()
		wait := time.Duration(s.mu.rand.Int64N(int64(spread)))
		s.mu.Unlock()
		if !others {
			n.bye("draining", protocol.CloseDraining, wait)
			continue
		}
		// Nobody leaves in the first tenth. A load balancer needs that time to notice the drain, and would send the client
		// back to this node, which refuses it.
		time.AfterFunc(spread/10+wait*9/10, func() {
			s.mu.Lock()
			draining := s.mu.draining
			s.mu.Unlock()
			if draining {
				n.bye("draining", protocol.CloseDraining, reconnectElsewhere)
			}
		})
	}
}

// Resume accepts connections again after a Drain.
func (s *Server) Resume() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.mu.draining, s.mu.outage = false, false
}

// draining reports whether the server sends its clients away, and whether they have no other gateway.
func (s *Server) draining() (draining, outage bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.mu.draining, s.mu.outage
}

// Close drains the server, waits until all sessions have ended or the context is done, and stops the server. The drain takes at
// most half of the remaining time, so that every client receives bye before its connection is closed. Connections that still
// exist after three quarters of the time are closed, so that the caller has time for its next steps.
func (s *Server) Close(ctx context.Context) {
	spread := s.Reconnect
	if end, bounded := ctx.Deadline(); bounded {
		left := end.Sub(s.Env.Now())
		spread = max(1, min(spread, left/2))
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, left*3/4)
		defer cancel()
	}
	s.drain(spread)
	gone := make(chan struct{})
	go func() { s.mu.gone.Wait(); close(gone) }()
	select {
	case <-gone:
	case <-ctx.Done():
		for _, n := range s.all() {
			n.closeNow()
		}
		<-gone
	}
	s.unsubscribe()
	s.cancel()
	s.heartbeat.Wait()
	s.wheel.close()
	s.lanes.close()
	s.workers.Close()
	s.refreshes.Close()
	s.flushers.close()
}

func codeLabel(code int) string {
	if code == 0 {
		return "cut"
	}
	return strconv.Itoa(code)
}

func reasonOf(code int) string {
	for _, c := range protocol.Closes {
		if c.Code == code {
			return c.Reason
		}
	}
	return ""
}
