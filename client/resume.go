package client

import (
	"cmp"
	"context"
	"encoding/json"

	"parley/gateway/protocol"
)

// welcome processes the answer to hello: the other gateways, what is resumed, and conversations of a customer that were started
// without the session's knowledge, by a start whose answer was lost.
func (s *Session) welcome(conn *Conn, base string, g *greeting) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.mu.gateways = []string{base}
	for _, more := range append(httpOf(g.gateways), s.o.Gateways...) {
		s.mu.gateways = appendNew(s.mu.gateways, more)
	}
	s.mu.offset = conn.offset.Load()
	s.mu.fills = map[string][]Frame{}
	s.mu.restored = s.mu.epoch != "" && g.epoch != "" && s.mu.epoch != g.epoch
	s.mu.epoch = cmp.Or(g.epoch, s.mu.epoch) // a node of an older release has none
	for _, r := range g.resumed {
		if r.TooOld || s.mu.restored {
			delete(s.mu.cursors, r.Conv)
			defer s.o.Noted(Note{What: TooOld, Gateway: base, Conv: r.Conv})
		}
	}
	for _, c := range g.conversations {
		if _, known := s.mu.cursors[c.Conv]; known || c.Status == "closed" {
			continue
		}
		s.mu.fills[c.Conv] = []Frame{}
		go s.fill(conn, c.Conv, c.Seq)
	}
	s.mu.conn = conn
	close(s.mu.up)
}

// event delivers a frame, or keeps it until the earlier events of its conversation are delivered.
func (s *Session) event(f Frame) {
	s.tell.Lock()
	defer s.tell.Unlock()
	s.mu.Lock()
	if held, filling := s.mu.fills[f.Conv]; filling && f.Seq != 0 {
		s.mu.fills[f.Conv] = append(held, f)
		s.mu.Unlock()
		return
	}
	s.mu.Unlock()
	s.pass(f)
}

// dismissed processes bye: the session connects to another gateway once the connection has ended.
func (s *Session) dismissed(f Frame) {
	var bye protocol.Bye
	if json.Unmarshal(f.Body, &bye) != nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.mu.left, s.mu.bye, s.mu.moveTo = true, ms(bye.ReconnectMS), ""
	if named := httpOf([]string{bye.Gateway}); len(named) > 0 {
		s.mu.moveTo = named[0]
	}
}

// pass delivers a frame; tell is held.
func (s *Session) pass(f Frame) {
	if f.Seq != 0 {
		s.mu.Lock()
		repeated := s.mu.restored && f.Seq <= s.mu.cursors[f.Conv] // the server resumes the dropped cursor, and fill reads these events too
		s.mu.cursors[f.Conv] = max(s.mu.cursors[f.Conv], f.Seq)
		s.mu.Unlock()
		if repeated {
			return
		}
	}
	s.o.Events(f)
}

// fill reads the events of a conversation up to the one that hello named, and then delivers those that arrived meanwhile. If it
// fails, the connection is closed and the next hello starts again.
func (s *Session) fill(conn *Conn, conv string, upTo uint64) {
	var past []Frame
	for last := uint64(0); last < upTo; {
		ctx, cancel := context.WithTimeout(s.ctx, s.o.Answer)
		var page struct {
			Events []Frame `json:"events"`
		}
		err := conn.Do(ctx, "history", map[string]any{"conv": conv, "after": last, "limit": 200}, &page)
		cancel()
		if err != nil || len(page.Events) == 0 {
			_ = conn.Close()
			return
		}
		for _, f := range page.Events {
			if last = f.Seq; last <= upTo {
				past = append(past, f)
			}
		}
	}
	s.tell.Lock()
	defer s.tell.Unlock()
	s.mu.Lock()
	held, current := s.mu.fills[conv]
	current = current && s.mu.conn == conn
	if current {
		delete(s.mu.fills, conv)
	}
	s.mu.Unlock()
	if !current {
		return
	}
	for _, f := range append(past, held...) {
		s.pass(f)
	}
}
