//go:build linux

package main

import (
	"context"
	"fmt"
	"net/http"
	"sync"
	"sync/atomic"

	"github.com/gorilla/websocket"

	"parley/bench/fixture"
	"parley/bench/scenario"
)

// socket is a WebSocket with requests that wait for their answers. Library, buffers and goroutines are those of package client.
type socket struct {
	ws      *websocket.Conn
	writing sync.Mutex
	last    atomic.Uint64
	waiting sync.Map // by id: chan error
	readers sync.Map // by channel, subject or conversation: func(text string)
	done    chan struct{}
	err     error // set before done is closed
}

// sockets are the connections of a protocol.
type sockets struct {
	all   []*socket
	agent *socket // who gets the next conversation
}

// dial connects, and runs read until it returns an error.
func (all *sockets) dial(ctx context.Context, url string, header http.Header, read func(*socket) error) (*socket, error) {
	ws, _, err := (&websocket.Dialer{ReadBufferSize: 4096, WriteBufferSize: 4096}).DialContext(ctx, url, header)
	if err != nil {
		return nil, fmt.Errorf("connect to %s: %w", url, err)
	}
	s := &socket{ws: ws, done: make(chan struct{})}
	all.all = append(all.all, s)
	go func() {
		defer close(s.done)
		s.err = read(s)
	}()
	return s, nil
}

// pair returns the connections of a conversation: a new one for its customer, and one for every fixture.PerAgent conversations for its agent.
func (all *sockets) pair(ctx context.Context, number int, connect func(context.Context) (*socket, error)) (sides [2]*socket, err error) {
	if number%fixture.PerAgent == 0 {
		if all.agent, err = connect(ctx); err != nil {
			return sides, err
		}
	}
	sides[scenario.Agent] = all.agent
	sides[scenario.Customer], err = connect(ctx)
	return sides, err
}

func (all *sockets) Close() {
	for _, s := range all.all {
		s.ws.Close()
		<-s.done
	}
}

func (s *socket) write(kind int, data []byte) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	return s.ws.WriteMessage(kind, data)
}

// request calls send with a new id, and waits until answer is called with it.
func (s *socket) request(ctx context.Context, send func(id uint64) error) error {
	id, answer := s.last.Add(1), make(chan error, 1)
	s.waiting.Store(id, answer)
	defer s.waiting.Delete(id)
	if err := send(id); err != nil {
		return err
	}
	select {
	case err := <-answer:
		return err
	case <-s.done:
		return s.err
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (s *socket) answer(id uint64, err error) {
	if answer, waits := s.waiting.LoadAndDelete(id); waits {
		answer.(chan error) <- err
	}
}

// listen passes the texts of a topic to got.
func (s *socket) listen(topic string, at scenario.Side, got func(scenario.Side, string)) {
	s.readers.Store(topic, func(text string) { got(at, text) })
}

func (s *socket) deliver(topic, text string) {
	if reader, known := s.readers.Load(topic); known {
		reader.(func(string))(text)
	}
}

// message is the payload for servers that do not look into it.
type message struct {
	Text string `json:"text"`
}
