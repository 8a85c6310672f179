// Package probe measures the availability of a centre from outside. It is a customer who keeps one conversation going
// through the public address. ../DESIGN.md has the decisions.
package probe

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"parley/bench/fixture"
	"parley/client"
	"parley/gateway/protocol"
	"parley/internal/backoff"
)

// Options configure a Probe. It needs URL, Timeout, Logger, and either Inbox or Token.
type Options struct {
	URL     string        // the public address, without a slash at its end
	Inbox   string        // the result of Setup
	Token   string        // of an administrator; without Inbox, the first check calls Setup with it
	Timeout time.Duration // in which a check must succeed
	Life    time.Duration // after which the conversation is replaced by a new one; 0 = a day
	Logger  *slog.Logger
}

// Step is a part of a check. It is the label result of a check that has failed there.
type Step string

// The steps of a check, in their order.
const (
	StepSetup   Step = "setup"   // finding or creating the inbox
	StepConnect Step = "connect" // a new connection, up to the answer to hello
	StepSend    Step = "send"    // a message, up to its acknowledgement
	StepDeliver Step = "deliver" // the message comes back as an event
)

// Failure is the error of a check.
type Failure struct {
	Step Step
	Err  error
}

func (f *Failure) Error() string { return fmt.Sprintf("the step %s has failed: %v", f.Step, f.Err) }
func (f *Failure) Unwrap() error { return f.Err }

// ErrSetupRefused means that the centre has refused the setup for a reason that does not pass, such as a wrong token.
var ErrSetupRefused = errors.New("the centre refuses to create the inbox of the probe")

// retryAfter is the pause between two attempts of a check. A customer may send one message a second.
const retryAfter = time.Second

// Probe checks one centre. Only its Handler is safe for concurrent use.
type Probe struct {
	opts     Options
	metrics  *metrics
	customer *customer // stays connected between checks; nil after a failure
}

// New returns a probe that has not connected yet.
func New(o Options) *Probe {
	o.Life = cmp.Or(o.Life, 24*time.Hour)
	return &Probe{opts: o, metrics: newMetrics()}
}

// Run checks at once and then after each interval, until ctx ends. It logs the changes between success and failure.
//
// Errors: ErrSetupRefused.
func (p *Probe) Run(ctx context.Context, interval time.Duration) error {
	logged := ""
	for tick := time.Tick(interval); ; {
		err := p.Check(ctx)
		switch result := resultOf(err); {
		case ctx.Err() != nil:
			return nil
		case errors.Is(err, ErrSetupRefused):
			return errors.Unwrap(err)
		case result == logged:
		case err == nil:
			logged = result
			p.opts.Logger.Info("the centre is available", "url", p.opts.URL)
		default:
			logged = result
			p.opts.Logger.Warn("the centre is not available", "url", p.opts.URL, "err", err)
		}
		select {
		case <-tick:
		case <-ctx.Done():
			return nil
		}
	}
}

// Check connects, sends a message and waits until it has come back. Like a customer's page, it tries again after a
// failure, until the timeout. It counts the result unless ctx has ended.
//
// Errors: *Failure.
func (p *Probe) Check(ctx context.Context) error {
	began := time.Now()
	due, cancel := context.WithTimeout(ctx, p.opts.Timeout)
	defer cancel()
	err := p.attempt(due)
	for err != nil {
		p.Close()
		if errors.Is(err, ErrSetupRefused) || !backoff.Sleep(due, retryAfter) || due.Err() != nil {
			break
		}
		again := p.attempt(due)
		if again == nil || due.Err() == nil { // an attempt that the timeout cuts short says less about the cause
			err = again
		}
	}
	if ctx.Err() == nil {
		p.metrics.count(err, time.Since(began))
	}
	return err
}

// Close ends the connection. The conversation stays open for the next check, also that of another process.
func (p *Probe) Close() {
	if p.customer != nil {
		_ = p.customer.conn.Close() // nothing is left to send
		p.customer = nil
	}
}

func (p *Probe) attempt(ctx context.Context) error {
	if err := p.setup(ctx); err != nil {
		return &Failure{StepSetup, err}
	}
	if err := p.connect(ctx); err != nil {
		return &Failure{StepConnect, err}
	}
	if err := p.customer.renew(ctx, p.opts.Life); err != nil {
		return &Failure{StepSend, err}
	}
	seq, err := p.customer.send(ctx)
	if err != nil {
		return &Failure{StepSend, err}
	}
	if err := p.customer.await(ctx, seq); err != nil {
		return &Failure{StepDeliver, err}
	}
	return nil
}

func (p *Probe) setup(ctx context.Context) error {
	if p.opts.Inbox != "" {
		return nil
	}
	inbox, err := Setup(ctx, &fixture.API{Gateways: []string{p.opts.URL}, Token: p.opts.Token})
	refusal, refused := errors.AsType[*client.Error](err)
	switch {
	case err == nil:
		p.opts.Inbox = inbox
	case refused && !refusal.Retry():
		return fmt.Errorf("%w: %w", ErrSetupRefused, err)
	}
	return err
}

// connect makes one new connection, because an old one can outlive a proxy's ability to accept others. If the customer
// is still connected, a visitor makes it: each new connection of the customer adds two events to the conversation.
func (p *Probe) connect(ctx context.Context) (err error) {
	if p.customer == nil || p.customer.conn.Err() != nil {
		p.customer, err = dialCustomer(ctx, p.opts.URL, p.opts.Inbox)
		return err
	}
	hello := protocol.Hello{Role: "customer", Inbox: p.opts.Inbox, Secret: client.NewSecret()}
	visitor, err := client.Dial(ctx, p.opts.URL, hello, nil, func(client.Frame) {})
	if err == nil {
		_ = visitor.Close() // the answer to hello was all that it needed
	}
	return err
}
