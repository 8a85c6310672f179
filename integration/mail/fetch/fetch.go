// Package fetch reads the mailboxes of inboxes by IMAP. The node that leads the shard of a mailbox reads it. The position is stored with the
// mailbox after a message was taken, so the next leader continues there.
package fetch

import (
	"cmp"
	"context"
	"crypto/tls"
	"fmt"
	"log/slog"
	"net"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/emersion/go-imap/v2"
	"github.com/prometheus/client_golang/prometheus"
	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/mbx"
	"parley/integration/mail/mailstate"
	"parley/integration/mail/oauth"
	"parley/internal/backoff"
	"parley/internal/outgoing"
	"parley/internal/pace"
)

// Backend runs the entities.
type Backend interface {
	mailstate.Backend
	Config() *centre.Config
}

// Options configure a Fetcher.
type Options struct {
	Backend Backend
	// Leads reports whether this node leads the shard of a mailbox.
	Leads func(inbox id.ID) bool
	// Take takes a message of an inbox. It gets a message again after an error, unless Refused says that a repetition is useless.
	Take    func(ctx context.Context, inbox id.ID, raw []byte, checkedBy string) error
	Refused func(error) bool
	// Held reports that the conversation of the message cannot be used: others go on, and it is taken later. If the error has a method
	// GiveUp(context.Context) error, that is called when the message has been held for too long. A message that is both held and refused
	// is held only while fewer than half of the places are in use, so that a flood of such messages cannot make others wait.
	Held       func(error) bool
	TLS        *tls.Config   // nil: the certificates of the system
	OAuth      *oauth.Client // nil: one of its own
	Now        func() time.Time
	Patience   time.Duration // how long a server may take to answer; 0 = a minute
	Logger     *slog.Logger
	Registerer prometheus.Registerer
	// Dial connects to a server; nil: over the network.
	Dial func(ctx context.Context, network, address string) (net.Conn, error)
}

// Times of a connection.
const (
	lookEvery  = time.Second      // for changes of the configuration and of the leaders
	firstPause = time.Second      // before the next attempt; doubled up to longPause
	longPause  = 5 * time.Minute  // of an account that does not work
	retryPause = 10 * time.Second // before a message is taken again
	busyFor    = 15 * time.Minute // a message that is shed for longer makes its mailbox count as failing
	heldPause  = time.Minute      // before those that are held are taken again; doubled up to an hour
	heldFor    = 5 * 24 * time.Hour
	messageIn  = 10 * time.Minute // 36 MB at 500 kbit/s
	pollFirst  = time.Second      // after a message: some servers do not report in IDLE what has arrived before it
	pollEvery  = 30 * time.Second // later, also with IDLE, which shows that the connection works
)

// Fetcher reads the mailboxes that this node leads.
type Fetcher struct {
	Options
	failing  prometheus.Gauge
	renewing sync.WaitGroup

	mu       sync.Mutex
	accounts map[id.ID]*account
	renewed  map[renewal]time.Time
}

// account is a mailbox that is being read.
type account struct {
	inbox  id.ID
	config *centre.Imap
	number uint32 // Mailbox.accounts
	stop   context.CancelFunc
	done   chan struct{}
	taken  int // messages, since this node has read the account

	breaks  map[imap.UID]int // connections that have failed while a message was read
	tryHeld time.Time        // when the messages that are held are taken again
	pause   time.Duration    // the time after that

	since  time.Time // of the first of the failures that follow each other
	stored string    // the trouble that the mailbox has

	mu      sync.Mutex
	trouble string // why the last attempt failed
	leftOut []*mbx.LeftOut
}

// New returns a Fetcher. Run starts it.
func New(o Options) *Fetcher {
	f := newFetcher(o)
	f.failing = prometheus.NewGauge(prometheus.GaugeOpts{Name: "parley_mailboxes_failing", Help: "Mailboxes that this node should read and cannot."})
	o.Registerer.MustRegister(f.failing)
	return f
}

func newFetcher(o Options) *Fetcher {
	o.Patience = cmp.Or(o.Patience, time.Minute)
	if o.Dial == nil {
		o.Dial = new(net.Dialer).DialContext
	}
	if o.OAuth == nil {
		o.OAuth = oauth.New(outgoing.Network{TLS: o.TLS}, o.Now, o.Logger)
	}
	return &Fetcher{Options: o, accounts: map[id.ID]*account{}, renewed: map[renewal]time.Time{}}
}

// Run reads the mailboxes until ctx ends.
func (f *Fetcher) Run(ctx context.Context) {
	f.follow(ctx)
	for pace.Wait(ctx.Done(), f.Now(), lookEvery) {
		f.follow(ctx)
	}
	f.mu.Lock()
	running := f.accounts
	f.accounts = map[id.ID]*account{}
	f.mu.Unlock()
	for _, a := range running {
		a.stop()
		<-a.done
	}
	f.renewing.Wait()
}

// follow starts and stops accounts as the configuration and the leaders of shards say.
func (f *Fetcher) follow(ctx context.Context) {
	f.mu.Lock()
	defer f.mu.Unlock()
	boxes := f.Backend.Config().Mailboxes
	f.renew(ctx, f.Backend.Config())
	for inbox, a := range f.accounts {
		if m := boxes[inbox]; !proto.Equal(m.GetImap(), a.config) || m.GetAccounts() != a.number || !f.Leads(inbox) {
			a.stop()
			<-a.done
			delete(f.accounts, inbox)
		}
	}
	for inbox, m := range boxes {
		if m.Imap == nil || f.accounts[inbox] != nil || !f.Leads(inbox) {
			continue
		}
		a := &account{inbox: inbox, config: m.Imap, number: m.Accounts, done: make(chan struct{}), breaks: map[imap.UID]int{}}
		var reading context.Context
		reading, a.stop = context.WithCancel(ctx)
		f.accounts[inbox] = a
		go func() {
			defer close(a.done)
			f.read(reading, a)
		}()
	}
	failing := 0
	for _, a := range f.accounts {
		if a.state() != "" {
			failing++
		}
	}
	f.failing.Set(float64(failing))
}

// read reads an account until ctx ends. After an error, it waits longer and longer before the next attempt, until a connection has taken
// messages or has lasted.
func (f *Fetcher) read(ctx context.Context, a *account) {
	for retries := 0; ctx.Err() == nil; retries++ {
		began, taken := f.Now(), a.taken
		err := f.session(ctx, a)
		if ctx.Err() != nil {
			return
		}
		if a.taken > taken || a.state() == "" && f.Now().Sub(began) > longPause {
			retries = 0
		}
		pause := backoff.Delay(firstPause, longPause, retries)
		f.Logger.Warn("a mailbox cannot be read", "inbox", id.Format(id.Inbox, a.inbox), "host", a.config.Server.GetHost(), "err", err, "again_in", pause)
		f.report(ctx, a, err)
		backoff.Sleep(ctx, pause)
	}
}

// report records why an attempt has failed, or with nil that it has not. The mailbox gets the reason from the second failure in a row,
// because servers end connections for no reason. If it cannot be stored, the next attempt stores it.
func (f *Fetcher) report(ctx context.Context, a *account, err error) {
	why := ""
	if err != nil {
		why = mailstate.Reason(err.Error())
	}
	a.mu.Lock()
	first := a.trouble == "" && err != nil
	a.trouble = why
	a.mu.Unlock()
	if first {
		a.since = f.Now()
		return
	}
	if why != a.stored && mailstate.Write(ctx, f.Backend, a.inbox, &mbx.Command{Body: &mbx.Command_Trouble{Trouble: &mbx.Trouble{Why: why, Since: a.since.UnixMilli()}}}) == nil {
		a.stored = why
	}
}

func (a *account) state() string {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.trouble
}

// Status describes the accounts that do not work, and the last messages that were refused, for operators. It is empty if there are none.
func (f *Fetcher) Status() string {
	f.mu.Lock()
	defer f.mu.Unlock()
	var all []string
	for inbox, a := range f.accounts {
		a.mu.Lock()
		name := id.Format(id.Inbox, inbox)
		if a.trouble != "" {
			all = append(all, name+": "+a.trouble)
		}
		for _, one := range a.leftOut[max(0, len(a.leftOut)-listed):] {
			if !one.Held && f.Now().Sub(time.UnixMilli(one.At)) > listedFor {
				continue
			}
			what := "was left out"
			if one.Held {
				what = "is held and tried again"
			}
			all = append(all, fmt.Sprintf("%s: message %d of %s %s: %s", name, one.Uid, time.UnixMilli(one.At).UTC().Format(time.RFC3339), what, one.Why))
		}
		a.mu.Unlock()
	}
	slices.Sort(all)
	return strings.Join(all, "; ")
}

// listed is how many messages that were left out the status lists for each mailbox.
const listed = 5

// listedFor is how long the status lists a message that was left out. Nothing else would end that warning.
const listedFor = time.Hour

func (a *account) held() (all []*mbx.LeftOut) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for _, one := range a.leftOut {
		if one.Held {
			all = append(all, one)
		}
	}
	return all
}

func (a *account) setLeftOut(all []*mbx.LeftOut) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.leftOut = all
}

// look reads how far the mailbox has been read, and what was left out.
func (f *Fetcher) look(ctx context.Context, a *account) (*mbx.Position, error) {
	v, err := mailstate.Read(ctx, f.Backend, a.inbox)
	if err != nil {
		return nil, fmt.Errorf("read the position: %w", err)
	}
	a.stored = v.Trouble.GetWhy()
	if v.Position.GetAccount() == a.name() {
		a.setLeftOut(v.LeftOut)
	}
	return v.Position, nil
}

// store records that everything up to p has been taken.
func (f *Fetcher) store(ctx context.Context, inbox id.ID, p *mbx.Position) error {
	if err := mailstate.Write(ctx, f.Backend, inbox, &mbx.Command{Body: &mbx.Command_Read{Read: p}}); err != nil {
		return fmt.Errorf("store the position: %w", err)
	}
	return nil
}

// dial connects to the server.
func (f *Fetcher) dial(ctx context.Context, s *centre.MailServer) (net.Conn, string, error) {
	port := s.Port
	if port == 0 {
		port = 143
		if s.Security == centre.MailTLS {
			port = 993
		}
	}
	host := strings.Trim(s.Host, "[]")
	c, err := f.Dial(ctx, "tcp", net.JoinHostPort(host, fmt.Sprint(port)))
	return c, host, err
}
