// Command pagetest serves contact centres in memory to the browser tests of web/e2e: each is a whole node with the seeded
// centre of the demo, a gateway and the pages, at a port of its own on loopback. It prints its own address, where tests make
// centres and move their clocks, and ends when its input is closed.
//
// Only this program is for tests. What people do goes through the gateway, as anybody's program would do it.
package main

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"sync"
	"time"
)

func main() {
	if err := run(os.Stdin, os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "pagetest:", err)
		os.Exit(1)
	}
}

func run(stdin io.Reader, stdout io.Writer) error {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	h := &centres{centres: map[string]*centre{}}
	mux := http.NewServeMux()
	mux.HandleFunc("POST /centres", h.open)
	mux.HandleFunc("DELETE /centres/{id}", h.of(func(ctx context.Context, c *centre, _ request) (any, error) { return nil, h.close(ctx, c) }))
	mux.HandleFunc("POST /centres/{id}/links", h.of(func(ctx context.Context, c *centre, _ request) (any, error) { return c.links(ctx) }))
	mux.HandleFunc("POST /centres/{id}/connect", h.of(func(ctx context.Context, c *centre, r request) (any, error) { return nil, c.connect(ctx, r.Hello) }))
	mux.HandleFunc("POST /centres/{id}/disconnect", h.of(func(_ context.Context, c *centre, r request) (any, error) { return nil, c.disconnect(r.Hello) }))
	mux.HandleFunc("POST /centres/{id}/pass", h.of(func(ctx context.Context, c *centre, r request) (any, error) {
		err := c.advanceClock(ctx, time.Duration(r.MS)*time.Millisecond)
		return map[string]int64{"now": c.now().UnixMilli()}, err
	}))
	mux.HandleFunc("POST /centres/{id}/mails", h.of(func(_ context.Context, c *centre, _ request) (any, error) { return c.mail.Sent(), nil }))
	mux.HandleFunc("POST /centres/{id}/deliver", h.of(func(_ context.Context, c *centre, r request) (any, error) { return nil, c.mail.Deliver(r.Message) }))
	server := &http.Server{Handler: mux, ReadHeaderTimeout: 5 * time.Second}
	if _, err := fmt.Fprintf(stdout, "http://%s\n", l.Addr()); err != nil {
		return err
	}
	go func() {
		_, _ = io.Copy(io.Discard, stdin)
		_ = server.Close()
	}()
	_ = server.Serve(l) // ends with stdin
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, c := range h.centres {
		c.stop()
	}
	return nil
}

// centres holds the centres by the names that tests call them.
type centres struct {
	mu      sync.Mutex
	centres map[string]*centre
}

// request is the body of each request.
type request struct {
	Hello   map[string]any `json:"hello"`   // of the person whose page is opened or closed
	MS      int64          `json:"ms"`      // how far the clock goes forward, or behind the real one it starts
	Message string         `json:"message"` // an e-mail for the mailbox
	Version int            `json:"version"` // the cluster version of a new centre; 0 = the newest
}

func (h *centres) open(w http.ResponseWriter, r *http.Request) {
	var body request
	if err := json.NewDecoder(r.Body).Decode(&body); err != nil {
		answer(w, nil, err)
		return
	}
	c, err := start(r.Context(), time.Duration(body.MS)*time.Millisecond, body.Version)
	if err != nil {
		answer(w, nil, err)
		return
	}
	id := rand.Text()
	h.mu.Lock()
	h.centres[id] = c
	h.mu.Unlock()
	answer(w, map[string]any{"id": id, "url": c.url, "now": c.now().UnixMilli(), "mail": map[string]int{"smtp": c.mail.SMTP, "imap": c.mail.IMAP}}, nil)
}

func (h *centres) close(_ context.Context, c *centre) error {
	h.mu.Lock()
	for id, one := range h.centres {
		if one == c {
			delete(h.centres, id)
		}
	}
	h.mu.Unlock()
	c.stop()
	return nil
}

func (h *centres) of(do func(context.Context, *centre, request) (any, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		h.mu.Lock()
		c := h.centres[r.PathValue("id")]
		h.mu.Unlock()
		if c == nil {
			http.NotFound(w, r)
			return
		}
		var body request
		if r.ContentLength != 0 {
			if err := json.NewDecoder(r.Body).Decode(&body); err != nil {
				answer(w, nil, err)
				return
			}
		}
		ok, err := do(r.Context(), c, body)
		answer(w, ok, err)
	}
}

func answer(w http.ResponseWriter, ok any, err error) {
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(ok) // the test that asked is gone
}
