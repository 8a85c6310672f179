package server

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"net"
	"slices"
	"sync"
	"time"

	"parley/demo"
	"parley/integration/mail/sink"
)

// keptMails is the number of e-mails that the demo keeps. They are only in memory.
const keptMails = 100

// MailOptions configures StartMail. All fields are required.
type MailOptions struct {
	Secret  string        // as in demo.MailAccount
	NodeURL func() string // returns the address of a running node, or ""
	Now     func() time.Time
	Logger  *slog.Logger
}

// Mail is the demo's mail server. It shows on a page what the inboxes send, and simulates a
// customer and a carrier who write to them. It runs in the process of parley demo, so it survives
// the nodes of a cluster.
type Mail struct {
	options  MailOptions
	port     int
	smtp     io.Closer
	forwards chan sink.Message // wait for the carrier's answer
	stop     context.CancelFunc
	carrier  sync.WaitGroup
	mu       struct {
		sync.Mutex
		sent []sink.Message // the newest first
	}
}

// StartMail starts a mail server on a free port of loopback. The caller must call Close.
func StartMail(ctx context.Context, o MailOptions) (*Mail, error) {
	l, err := net.Listen("tcp", net.JoinHostPort(demo.MailHost, "0"))
	if err != nil {
		return nil, fmt.Errorf("start the mail server: %w", err)
	}
	m := &Mail{
		options:  o,
		port:     l.Addr().(*net.TCPAddr).Port,
		forwards: make(chan sink.Message, keptMails),
	}
	m.smtp = sink.Serve(l, m.take)
	ctx, m.stop = context.WithCancel(ctx)
	m.carrier.Go(func() { m.answerForwards(ctx) })
	return m, nil
}

// Account returns how nodes reach the server. It is zero if m is nil.
func (m *Mail) Account() demo.MailAccount {
	if m == nil {
		return demo.MailAccount{}
	}
	return demo.MailAccount{Port: m.port, Secret: m.options.Secret}
}

// Close stops the server, unless m is nil.
func (m *Mail) Close() {
	if m == nil {
		return
	}
	m.stop()
	_ = m.smtp.Close() // nothing is stored
	m.carrier.Wait()
}

func (m *Mail) take(sent sink.Message) {
	m.mu.Lock()
	defer m.mu.Unlock()
	older := m.mu.sent[:min(len(m.mu.sent), keptMails-1)]
	m.mu.sent = slices.Concat([]sink.Message{sent}, older)
	if !isForward(sent) {
		return
	}
	select {
	case m.forwards <- sent:
	default: // the carrier is too busy to answer
	}
}

// sent returns the kept e-mails, the newest first. The caller must not change them.
func (m *Mail) sent() []sink.Message {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.mu.sent
}
