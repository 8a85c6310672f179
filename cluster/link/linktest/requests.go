package linktest

import (
	"bytes"
	"context"
	"errors"
	"strings"

	"parley/cluster/link"
	"parley/engine/id"
)

// requests checks that a request gets the answer or the error of the handler.
func requests(s *suite) {
	a, b := s.pair(Options{Handler: link.Handler{Request: func(from id.ID, kind string, body []byte) ([]byte, error) {
		if kind != "echo" || from != name(1) {
			return nil, errors.New("no such thing")
		}
		return body, nil
	}}})
	for _, size := range []int{0, 1, 2<<20 + 17} {
		got, err := a.Request(s.Context(), b.id, "echo", content(size))
		if err != nil || !bytes.Equal(got, content(size)) {
			s.Errorf("%d of %d bytes: %v", len(got), size, err)
		}
	}
	_, err := a.Request(s.Context(), b.id, "weather", nil)
	if !errors.Is(err, link.ErrRemote) || !strings.Contains(err.Error(), "no such thing") {
		s.Errorf("an error of the handler: %v", err)
	}
	if _, err := b.Request(s.Context(), a.id, "echo", nil); !errors.Is(err, link.ErrNotSent) {
		s.Errorf("a peer without a handler: %v", err)
	}
	if _, err := a.Request(s.Context(), name(9), "echo", nil); !errors.Is(err, link.ErrNotSent) {
		s.Errorf("an unknown peer: %v", err)
	}
	_ = b.Close()
	a.until("b is down", func() bool { return a.is("down", b) })
	if _, err := a.Request(s.Context(), b.id, "echo", nil); !errors.Is(err, link.ErrNotSent) {
		s.Errorf("a peer that is down: %v", err)
	}
}

// requestsHang checks that handlers that outlast their requests are bounded, and delay no message.
func requestsHang(s *suite) {
	giveUp, release := make(chan context.CancelFunc, 1), make(chan struct{})
	defer close(release)
	a, b := s.pair(Options{Handler: link.Handler{Request: func(id.ID, string, []byte) ([]byte, error) {
		(<-giveUp)()
		<-release
		return nil, nil
	}}})
	var err error
	for range link.DefaultStreams + 1 {
		ctx, cancel := context.WithCancel(s.Context())
		giveUp <- cancel
		if _, err = a.Request(ctx, b.id, "hang", nil); !errors.Is(err, link.ErrDown) {
			break
		}
	}
	if !errors.Is(err, link.ErrBusy) {
		s.Errorf("the last request: %v", err)
	}
	s.say(a, b, link.Raft, "beat", 3)
	s.hear(b, link.Raft, "beat", 3)
}
