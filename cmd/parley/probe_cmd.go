package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"os"
	"strings"
	"time"

	"parley/bench/fixture"
	"parley/bench/probe"
	"parley/cmd/parley/internal/centrefile"
)

// probeCmd is `parley probe`. The API key has no flag, because other users of a machine can read command lines.
type probeCmd struct {
	URL      string        `help:"Public address of the centre, such as https://chat.example.org." required:"" env:"PARLEY_URL" placeholder:"URL"`
	Inbox    string        `help:"Key of the probe's inbox, which --setup prints. Without it, PARLEY_TOKEN must have an API key with the role administrator." env:"PARLEY_PROBE_INBOX" placeholder:"KEY"`
	Setup    bool          `help:"Create the probe's inbox with the API key in PARLEY_TOKEN, print its key, and exit." xor:"mode"`
	Once     bool          `help:"Check once. The exit code is 0 if the centre is available, and 1 if it is not." xor:"mode"`
	Listen   string        `help:"Address at which /metrics is served." default:"127.0.0.1:9091" env:"PARLEY_PROBE_LISTEN" placeholder:"HOST:PORT"`
	Interval time.Duration `help:"Time between two checks, from 1s to 1m." default:"15s"`
	Timeout  time.Duration `help:"Time in which a check must succeed. It is cut to the interval." default:"5s"`
	Config   string        `help:"Configuration file of a node, for its proxy and its certificate authorities." env:"PARLEY_CONFIG" placeholder:"FILE"`
}

func (c *probeCmd) Run(ctx context.Context, s streams) error {
	o := probe.Options{
		URL: strings.TrimRight(c.URL, "/"), Inbox: strings.TrimSpace(c.Inbox),
		Token: strings.TrimSpace(os.Getenv("PARLEY_TOKEN")), Timeout: min(c.Timeout, c.Interval),
		Logger: slog.New(slog.NewTextHandler(s.Err, nil)),
	}
	if err := c.check(o); err != nil {
		return usageError{fmt.Errorf("probe: %w", err)}
	}
	if err := useNetwork(c.Config); err != nil {
		return err
	}
	if c.Setup {
		api := &fixture.API{Gateways: []string{o.URL}, Token: o.Token, Patience: 10 * time.Second}
		inbox, err := probe.Setup(ctx, api)
		if err == nil {
			_, err = fmt.Fprintln(s.Out, inbox)
		}
		return err
	}
	p := probe.New(o)
	defer p.Close()
	if !c.Once {
		return c.serve(ctx, p, s)
	}
	if err := p.Check(ctx); err != nil {
		return fmt.Errorf("%s is not available: %w", o.URL, err)
	}
	_, err := fmt.Fprintf(s.Out, "%s is available: a message was stored and has come back.\n", o.URL)
	return err
}

func (c *probeCmd) check(o probe.Options) error {
	at, err := url.Parse(o.URL)
	switch {
	case err != nil || at.Host == "" || at.User != nil || at.Scheme != "http" && at.Scheme != "https":
		return fmt.Errorf("--url must be an address such as https://chat.example.org, not %q", centrefile.RedactURL(c.URL))
	case c.Interval < time.Second || c.Interval > time.Minute: // the alert rules need two checks in two minutes
		return errors.New("--interval must be from 1s to 1m")
	case c.Timeout <= 0:
		return errors.New("--timeout must be more than 0")
	case o.Token == "" && c.Setup:
		return errors.New("set PARLEY_TOKEN to an API key with the role administrator (Settings, API keys)")
	case o.Token == "" && o.Inbox == "":
		return errors.New("set PARLEY_PROBE_INBOX to the key that parley probe --setup prints, " +
			"or PARLEY_TOKEN to an API key with the role administrator")
	case o.Inbox != "" && !probe.IsInbox(o.Inbox):
		return errors.New("--inbox must be the key that parley probe --setup prints. " +
			"In another inbox, the messages of the probe would reach agents")
	}
	return nil
}

// serve checks and serves the metrics until ctx ends.
func (c *probeCmd) serve(ctx context.Context, p *probe.Probe, s streams) error {
	listener, err := net.Listen("tcp", c.Listen)
	if err != nil {
		return fmt.Errorf("--listen: %w", err)
	}
	fmt.Fprintf(s.Out, "Metrics: http://%s/metrics\n", listener.Addr())
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	server := &http.Server{Handler: p.Handler(), ReadHeaderTimeout: 10 * time.Second, IdleTimeout: 2 * time.Minute}
	served := make(chan error, 1)
	go func() {
		served <- server.Serve(listener)
		cancel()
	}()
	err = errors.Join(p.Run(ctx, c.Interval), server.Close())
	if failed := <-served; !errors.Is(failed, http.ErrServerClosed) {
		return failed
	}
	return err
}
