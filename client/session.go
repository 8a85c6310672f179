package client

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"net"
	"slices"
	"strings"
	"sync"
	"time"

	"parley/gateway/protocol"
	"parley/internal/backoff"
)

// SessionOptions define who signs in, and where.
type SessionOptions struct {
	Gateways []string       // base URLs in the order in which they are tried; those that the server names are added
	Hello    map[string]any // body of hello without resume
	Events   func(Frame)    // every event and push behind hello's answer, one at a time, in the order they came; must not block for long
	Answer   time.Duration  // the connection is closed when a command or a requested sign of life is unanswered for so long; 0 = 15 s
	Silence  time.Duration  // the connection is closed when nothing has arrived for so long, although a sign of life was requested after half of it; 0 = 30 s
	Noted    func(Note)     // called for what happens to the session, for statistics; must not call the session; may be nil

	// Received is called with every frame, answers included, and its size in bytes, for statistics. It may be nil.
	Received func(f Frame, size int)
	// Sent is called with every frame before it is written, from any goroutine. It may be nil.
	Sent func(frame []byte)
	// DialContext opens the network connections, as in http.Transport. It may be nil.
	DialContext func(ctx context.Context, network, address string) (net.Conn, error)
}

// Note is something that happened to a session.
type Note struct {
	What    What
	Gateway string
	From    string        // Resumed, Moved: the gateway of the connection before
	Code    string        // of a refusal
	Conv    string        // TooOld
	Away    time.Duration // Resumed, Moved: since the connection before ended
	Err     error         // Lost: why a connection could not be made; nil if one has ended, or the session has
}

// What happened.
type What int

// The kinds of Note.
const (
	Lost    What = iota // a connection ended, or one could not be made
	Resumed             // signed in again, at a gateway that may be another one
	Repeat              // a command is sent again: the connection under it ended, or no answer came
	Refused             // a command was refused for now, and is sent again
	TooOld              // the server does not resume a conversation any more, or was restored: drop what you have of it
	Moved               // signed in again where Move said, in the place of Lost and Resumed
)

// Session stays signed in. When its gateway has stopped or is stopping, it connects to the next one, resumes from its cursors,
// and sends unanswered commands again under their keys. Its methods may be called from several goroutines.
type Session struct {
	o      SessionOptions
	ctx    context.Context
	cancel context.CancelFunc
	ended  chan struct{}

	tell sync.Mutex // held while an event is delivered: events are delivered one at a time, from any connection

	mu struct {
		sync.Mutex
		gateways []string
		conn     *Conn         // nil while there is none
		up       chan struct{} // closed when there is one again
		offset   int64
		bye      time.Duration
		left     bool   // the gateway said bye
		moveTo   string // the gateway that bye has named
		silent   bool   // nothing arrived from it any more
		moved    bool   // the connection is ended by Move
		epoch    string // of the last hello that had one
		restored bool   // the epoch has changed with the present connection
		cursors  map[string]uint64
		fills    map[string][]Frame // events that are kept until the earlier ones of their conversation are read
		err      error              // why the session is over
	}
}

// Open connects to the first gateway and signs in. The answer to hello is decoded into ok unless nil. A session ends with
// Close, with the context, or when the server refuses it permanently. While the server is busy, Open waits as told, for up to a minute.
func Open(ctx context.Context, o SessionOptions, ok any) (*Session, error) {
	o.Answer = cmp.Or(o.Answer, 15*time.Second)
	o.Silence = cmp.Or(o.Silence, 30*time.Second)
	if o.Noted == nil {
		o.Noted = func(Note) {}
	}
	s := &Session{o: o, ended: make(chan struct{})}
	s.ctx, s.cancel = context.WithCancel(ctx)
	s.mu.gateways = slices.Clone(o.Gateways)
	s.mu.up = make(chan struct{})
	s.mu.cursors = map[string]uint64{}
	conn, g, err := s.dial(handshakeWithin)
	for tries, late := 0, time.Now().Add(2*longestWait); isBusy(err); tries++ {
		o.Noted(Note{What: Refused, Gateway: s.Gateway(), Code: protocol.Busy})
		if wait := retryDelay(err, tries); wait >= time.Until(late) || !backoff.Sleep(ctx, wait) {
			break
		}
		conn, g, err = s.dial(handshakeWithin)
	}
	if err != nil {
		s.cancel()
		return nil, err
	}
	go s.stay(conn)
	if ok != nil {
		if err := json.Unmarshal(g.raw, ok); err != nil {
			return nil, errors.Join(fmt.Errorf("hello: %w", err), s.Close())
		}
	}
	return s, nil
}

// Close ends the session.
func (s *Session) Close() error {
	s.cancel()
	<-s.ended
	return nil
}

// Gateway returns the gateway of the present connection, or of the last one.
func (s *Session) Gateway() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.mu.gateways[0]
}

// Move connects to another gateway, like a page that is opened there.
func (s *Session) Move(to string) {
	if to != s.Gateway() {
		s.leaveFor(to)
	}
}

// Reconnect connects to the same gateway again, like a page that is loaded again.
func (s *Session) Reconnect() { s.leaveFor(s.Gateway()) }

// leaveFor ends the connection, if there is one, so that the next is made at once with the given gateway.
func (s *Session) leaveFor(to string) {
	s.mu.Lock()
	here, conn := s.mu.gateways[0], s.mu.conn
	if conn != nil {
		rest := slices.DeleteFunc(s.mu.gateways[1:], func(g string) bool { return g == to })
		s.mu.gateways = append([]string{here, to}, rest...)
		s.mu.left, s.mu.bye, s.mu.moved = true, time.Millisecond, true
	}
	s.mu.Unlock()
	if conn != nil {
		_ = conn.Close()
	}
}

// Follow resumes a conversation after seq from now on, unless the session knows it already.
func (s *Session) Follow(conv string, seq uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, known := s.mu.cursors[conv]; !known {
		s.mu.cursors[conv] = seq
	}
}

// Forget ends the resuming of a conversation.
func (s *Session) Forget(conv string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.mu.cursors, conv)
}

// stay runs the session: it waits until a connection has ended and makes the next one.
func (s *Session) stay(conn *Conn) {
	defer close(s.ended)
	for {
		lost := s.watch(conn)
		if s.ctx.Err() != nil {
			return
		}
		if conn = s.again(conn.base, lost); conn == nil {
			return
		}
	}
}

// watch waits until a connection has ended and returns when that was.
func (s *Session) watch(conn *Conn) time.Time {
	tick := time.NewTimer(s.o.Silence / 2)
	defer tick.Stop()
	var asked int64 // when the last thing had come before it was asked
	for {
		select {
		case <-conn.Done():
			s.down(conn)
			return time.Now()
		case <-tick.C:
			heard := conn.heard.Load()
			silent := max(0, time.Since(time.UnixMilli(heard)))
			tick.Reset(s.o.Silence/2 - silent%(s.o.Silence/2))
			switch {
			case silent >= s.o.Silence:
				s.giveUp(conn)
			case silent >= s.o.Silence/2 && asked != heard:
				asked = heard
				go conn.ask() // writing may block if the gateway reads nothing
			}
		case <-s.ctx.Done():
			_ = conn.Close()
			<-conn.Done()
			s.down(conn)
			return time.Now()
		}
	}
}

// giveUp closes a connection on which nothing arrives.
func (s *Session) giveUp(conn *Conn) {
	s.mu.Lock()
	s.mu.silent = s.mu.silent || s.mu.conn == conn
	s.mu.Unlock()
	_ = conn.Close()
}

// again signs in until it succeeds; nil when the session has ended. from is the previous gateway.
func (s *Session) again(from string, lost time.Time) *Conn {
	back := Resumed
	s.mu.Lock()
	if s.mu.moved {
		back, s.mu.moved = Moved, false
	}
	s.mu.Unlock()
	if conn := s.moveAsTold(from); conn != nil {
		s.o.Noted(Note{What: Resumed, Gateway: conn.base, From: from, Away: time.Since(lost)})
		return conn
	}
	var failure error
	for tries, reached := 0, 0; ; tries++ {
		failures := tries
		if _, unreached := errors.AsType[unreachedError](failure); !unreached { // the attempts during an outage say nothing about the load
			failures, reached = reached, reached+1
		}
		if !s.pause(tries, reconnectDelay(failures, failure), failure) {
			return nil
		}
		conn, _, err := s.dial(handshakeWithin)
		if err == nil {
			s.o.Noted(Note{What: back, Gateway: s.Gateway(), From: from, Away: time.Since(lost)})
			return conn
		}
		var refusal *Error
		if errors.As(err, &refusal) && !refusal.Retry() {
			s.halt(err)
			return nil
		}
		note := Note{What: Lost, Gateway: s.Gateway()}
		if s.ctx.Err() == nil {
			note.Err = err
		}
		s.o.Noted(note)
		back = Resumed // it is not where Move said
		failure = err
	}
}

// moveAsTold signs in at the gateway that bye has named. It returns nil if there is none. It also returns nil if the
// attempt fails, and then the previous gateway is tried next, without a delay.
func (s *Session) moveAsTold(from string) *Conn {
	s.mu.Lock()
	to := s.mu.moveTo
	s.mu.moveTo = ""
	if to == "" {
		s.mu.Unlock()
		return nil
	}
	within := moveWithin
	if to == from || strings.HasPrefix(from, "https:") && !strings.HasPrefix(to, "https:") { // a move never gives up TLS
		to, within = from, handshakeWithin
	}
	rest := slices.DeleteFunc(s.mu.gateways, func(g string) bool { return g == to || g == from })
	s.mu.gateways = slices.Concat([]string{to, from}, rest)
	s.mu.left, s.mu.bye = false, 0
	s.mu.Unlock()
	conn, _, err := s.dial(within)
	if err != nil {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.mu.left, s.mu.bye = true, 0
	}
	return conn
}

func isBusy(err error) bool {
	refusal, ok := errors.AsType[*Error](err)
	return ok && refusal.Code == protocol.Busy
}

// The delay before the next connection doubles from first to longest. Its upper half is random, as in the browsers' client.
const (
	firstWait   = 500 * time.Millisecond
	longestWait = 30 * time.Second
)

// A gateway that cannot be reached is tried nearTries times about once a second, and until quickTries
// at least every 2 s. Then the delay grows, because a full node refuses the upgrade too.
const (
	nearTries  = 15
	quickTries = 120
)

// reconnectDelay returns the longest delay after so many attempts, of which the last one ended with failure.
func reconnectDelay(tries int, failure error) time.Duration {
	if _, unreached := errors.AsType[unreachedError](failure); unreached {
		tries = max(min(2, max(1, tries-nearTries)), tries-quickTries)
	}
	return backoff.Delay(firstWait, longestWait, tries)
}

// pause selects the gateway that is tried next and waits. A gateway that has stopped, is stopping or does not answer is
// skipped; after a lost connection the same one is tried once more.
func (s *Session) pause(tries int, longest time.Duration, failure error) bool {
	wait := backoff.Jitter(longest, rand.Int64N)
	s.mu.Lock()
	if tries > 0 || s.mu.left || s.mu.silent {
		s.mu.gateways = append(s.mu.gateways[1:], s.mu.gateways[0])
	}
	if s.mu.left {
		wait = min(longestWait, s.mu.bye+rand.N(s.mu.bye/2+1))
	}
	s.mu.left, s.mu.silent, s.mu.bye = false, false, 0
	s.mu.Unlock()
	return backoff.Sleep(s.ctx, max(wait, retryAfter(failure)))
}

// dial makes one connection and signs in. Events are delivered only after the answer to hello was processed.
func (s *Session) dial(within time.Duration) (*Conn, *greeting, error) {
	ctx, cancel := context.WithTimeout(s.ctx, s.o.Answer)
	defer cancel()
	body := make(map[string]any, len(s.o.Hello)+1)
	maps.Copy(body, s.o.Hello)
	s.mu.Lock()
	cursors := make([]protocol.Cursor, 0, len(s.mu.cursors))
	for conv, seq := range s.mu.cursors {
		cursors = append(cursors, protocol.Cursor{Conv: conv, Seq: seq})
	}
	base := s.mu.gateways[0]
	s.mu.Unlock()
	body["resume"] = cursors
	known, welcomed := make(chan struct{}), false
	defer close(known)
	o := s.o
	o.Events = func(f Frame) {
		if f.Ev == "bye" {
			s.dismissed(f)
			select {
			case <-known:
			default: // this replaces the answer, because its receiver does not read the end of the connection
				return
			}
		}
		<-known
		if welcomed { // otherwise the next connection resumes from the same cursors
			s.event(f)
		}
	}
	conn, g, err := dial(ctx, base, "?"+protocol.MovesQuery, body, o, within)
	if err != nil {
		return nil, nil, err
	}
	s.welcome(conn, base, g)
	welcomed = true
	return conn, g, nil
}

func (s *Session) down(conn *Conn) {
	s.mu.Lock()
	gateway, was, moved := s.mu.gateways[0], s.mu.conn == conn, s.mu.moved
	if was {
		s.mu.conn, s.mu.up = nil, make(chan struct{})
	}
	s.mu.Unlock()
	if was && !moved {
		s.o.Noted(Note{What: Lost, Gateway: gateway})
	}
}

func (s *Session) halt(err error) {
	s.mu.Lock()
	s.mu.err = err
	s.mu.Unlock()
	s.cancel()
}
