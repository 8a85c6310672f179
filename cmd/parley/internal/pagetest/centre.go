package main

import (
	"context"
	"crypto/rand"
	"errors"
	"log/slog"
	"maps"
	"net"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/client"
	"parley/cluster/journal"
	"parley/demo"
	"parley/integration/mail/mailtest"
	"parley/integration/mail/send"
	"parley/node"
	"parley/node/app"
	"parley/node/config"
)

// centre is a whole node with a log in memory. Its clock is real, and may begin behind the real one.
type centre struct {
	url    string
	behind atomic.Int64 // ms
	mail   *mailtest.Server
	node   *node.Node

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
func start(ctx context.Context, behind time.Duration, clusterVersion int) (*centre, error) {
	c := &centre{pages: map[any]page{}}
	c.behind.Store(behind.Milliseconds())
	var err error
	if c.mail, err = mailtest.Start(); err != nil {
		return nil, err
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	conf := config.Default()
	conf.PublicURL = "http://" + l.Addr().String()
	conf.Limits.DiskReserve = 0
	conf.Outgoing.Allow = "127.0.0.1"
	c.node, err = node.Start(ctx, node.Options{
		Config: conf, Clients: newLagging(l, c), Version: "test", Now: c.now, Rand: rand.Reader, FS: vfs.NewMem(), Logger: slog.New(slog.DiscardHandler),
		NewestVersion: clusterVersion,
		Journal:       func(o *journal.Options) { o.MemTableBytes, o.CacheBytes = 1<<20, 1<<20 },
		Mail:          func(o *send.Options) { o.TLS, o.Resolver, o.Providers = c.mail.TLS, c.mail, c.mail.Providers() },
		App: func(o *app.Options) {
			o.Limits.Messages, o.Limits.Burst, o.Limits.Commands = 1000, 1000, 1000 // tests write many messages at once
			o.Push = app.Push{}                                                     // no push service is called
		},
	})
	if err != nil {
		return nil, errors.Join(err, c.mail.Close())
	}
	c.url = c.node.LocalURL()
	if err := demo.Seed(ctx, c.node.Core().Actors); err != nil {
		c.stop()
		return nil, err
	}
	return c, nil
}

func (c *centre) stop() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, p := range c.pages {
		_ = p.session.Close()
	}
	_ = c.node.Stop()
	_ = c.mail.Close()
}

// links returns the secrets of one-time links of the seeded people by their names.
func (c *centre) links(ctx context.Context) (map[string]string, error) {
	links := map[string]string{}
	for _, p := range demo.People {
		link, err := c.node.SignInLink(ctx, p.ID)
		if err != nil {
			return nil, err
		}
		_, links[p.Name], _ = strings.Cut(link, "#link=")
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
