package main

import (
	"context"
	"crypto/rand"
	"errors"
	"log/slog"
	"maps"
	"net"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/actors"
	"parley/actors/actornode"
	"parley/channel/mail"
	"parley/channel/mail/mailtest"
	"parley/channel/mail/send"
	"parley/channel/mail/text"
	"parley/client"
	"parley/demo"
	"parley/engine/id"
	"parley/gateway"
	"parley/gateway/gatewaytest"
	"parley/internal/zone"
	"parley/web"
)

// centre is a whole node with a log in memory. Its clock is real, and may begin behind the real one.
type centre struct {
	url         string
	behind      atomic.Int64 // ms
	mail        *mailtest.Server
	stopReading func() // of mailboxes
	node        *gatewaytest.Node
	gateway     *gateway.Gateway
	server      *http.Server

	mu    sync.Mutex
	pages map[any]page // that connect opened, by secret
}

// page is somebody's open page.
type page struct {
	hello   map[string]any
	session *client.Session
}

func (c *centre) now() time.Time {
	return time.Now().Add(-time.Duration(c.behind.Load()) * time.Millisecond)
}

// start makes a centre whose clock is behind the real one.
func start(ctx context.Context, behind time.Duration) (*centre, error) {
	c := &centre{pages: map[any]page{}}
	c.behind.Store(behind.Milliseconds())
	var err error
	if c.mail, err = mailtest.Start(); err != nil {
		return nil, err
	}
	sender := send.New(send.Options{Now: c.now, Zone: zone.OrUTC, TLS: c.mail.TLS, Resolver: c.mail, Logger: slog.New(slog.DiscardHandler)})
	c.node, err = gatewaytest.New(ctx, gatewaytest.Options{Now: c.now, Rand: rand.Reader, Lists: true, Handlers: []actors.Handler{sender.Handler()},
		Seed: func(ctx context.Context, n *actornode.Node) error { return demo.Seed(ctx, n) }})
	if err != nil {
		return nil, err
	}
	sender.Backend = c.node
	limits := gateway.DefaultLimits()
	limits.Messages, limits.Burst, limits.Commands = 1000, 1000, 1000 // a test writes a long conversation at once
	c.gateway = gateway.New(gateway.Options{Backend: c.node.Node, Limits: limits, Mail: mail.Tests(sender), Format: text.HTML, UI: web.Handler(), Now: c.now, Rand: rand.Reader, Version: "test"})
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	c.url = "http://" + l.Addr().String()
	_, fetcher := mail.Receive(mail.Options{Backend: c.node.Node, Service: c.gateway.Service(), Leads: func(id.ID) bool { return true }, TLS: c.mail.TLS, Upload: limits.FileBytes,
		Now: c.now, Logger: slog.New(slog.DiscardHandler), Registerer: prometheus.NewRegistry()})
	c.stopReading = mail.Run(fetcher)
	c.server = &http.Server{Handler: c.gateway, ReadHeaderTimeout: 5 * time.Second}
	go func() { _ = c.server.Serve(lagging{l, c}) }() // ends with stop
	return c, nil
}

func (c *centre) stop() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, p := range c.pages {
		_ = p.session.Close()
	}
	ctx, cancel := context.WithTimeout(context.Background(), 3*time.Second)
	defer cancel()
	c.gateway.Close(ctx)
	_ = c.server.Close()
	c.stopReading()
	c.node.Stop()
	_ = c.mail.Close()
}

// links are one-time links of the seeded people by their names.
func (c *centre) links(ctx context.Context) (map[string]string, error) {
	links := map[string]string{}
	for _, p := range demo.People {
		link, err := c.gateway.IssueLink(ctx, p.ID, time.Hour)
		if err != nil {
			return nil, err
		}
		links[p.Name] = link
	}
	return links, nil
}

// connect opens a page for somebody, without which an agent is offered and given nothing, and a customer counts as gone.
func (c *centre) connect(ctx context.Context, hello map[string]any) error {
	s, err := client.Open(context.WithoutCancel(ctx), client.SessionOptions{Gateways: []string{c.url}, Hello: hello, Events: func(client.Frame) {}}, nil)
	if err != nil {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if old := c.pages[secret(hello)].session; old != nil {
		_ = old.Close()
	}
	c.pages[secret(hello)] = page{hello, s}
	return nil
}

// advanceClock moves the clock forward. The actors take sessions whose last sign of life is long ago for dead, so each open page
// gets a new one.
func (c *centre) advanceClock(ctx context.Context, by time.Duration) error {
	c.behind.Add(-by.Milliseconds())
	c.mu.Lock()
	open := slices.Collect(maps.Values(c.pages))
	c.mu.Unlock()
	errs := make([]error, len(open))
	var wait sync.WaitGroup
	for i, p := range open {
		wait.Go(func() { errs[i] = c.connect(ctx, p.hello) })
	}
	wait.Wait()
	return errors.Join(errs...)
}

// disconnect closes the page that connect opened for somebody, if there is one.
func (c *centre) disconnect(hello map[string]any) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	s := c.pages[secret(hello)].session
	delete(c.pages, secret(hello))
	if s == nil {
		return nil
	}
	return s.Close()
}

// secret is what a hello proves its sender by.
func secret(hello map[string]any) any {
	if token, ok := hello["token"]; ok {
		return token
	}
	return hello["secret"]
}
