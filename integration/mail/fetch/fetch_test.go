package fetch_test

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-imap/v2/imapserver"
	"github.com/emersion/go-imap/v2/imapserver/imapmemserver"
	"github.com/prometheus/client_golang/prometheus"
	"google.golang.org/grpc/test/bufconn"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/erasures"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/mailbox"
	"parley/engine/msg/cfg"
	"parley/engine/msg/era"
	"parley/engine/msg/mbx"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/integration/mail/fetch"
	"parley/node/nodetest"
)

// The servers listen in memory, so that the pauses of a Fetcher take no time in a bubble.
var (
	listeners sync.Map // by address
	ports     atomic.Int32
)

func newAddress() string { return fmt.Sprint("127.0.0.1:", ports.Add(1)) }

func listen(address string) net.Listener {
	l := bufconn.Listen(1 << 16)
	listeners.Store(address, l)
	return l
}

func dial(ctx context.Context, _, address string) (net.Conn, error) {
	l, _ := listeners.Load(address)
	c, err := l.(*bufconn.Listener).DialContext(ctx)
	if err != nil {
		return nil, fmt.Errorf("connect: %w", err)
	}
	return c, nil
}

// inBubble runs a test in virtual time, with a node and a server.
func inBubble(t *testing.T, test func(*testing.T, *gatewaytest.Node, *server)) {
	nodetest.Bubble(t, func(t *testing.T) { test(t, gatewaytest.Start(t, gatewaytest.Options{}), newServer(t)) })
}

// server is an IMAP server with one account, which keeps its messages while it is stopped.
type server struct {
	t       *testing.T
	memory  *imapmemserver.Server
	user    *imapmemserver.User
	address string
	secure  *tls.Config // nil: without TLS
	token   string      // signs in instead of the password
	arrived time.Time   // of delivered messages; zero = now
	listens net.Listener
	running *imapserver.Server
}

func newServer(t *testing.T, change ...func(*server)) *server {
	user := imapmemserver.NewUser("help", "hidden")
	s := &server{t: t, memory: imapmemserver.New(), user: user, address: newAddress()}
	for _, c := range change {
		c(s)
	}
	if err := s.user.Create("INBOX", nil); err != nil {
		t.Fatal(err)
	}
	s.memory.AddUser(s.user)
	s.start()
	t.Cleanup(s.stop)
	return s
}

func (s *server) start() {
	l := listen(s.address)
	s.listens = l
	if s.secure != nil {
		l = tls.NewListener(l, s.secure)
	}
	s.running = imapserver.New(&imapserver.Options{
		InsecureAuth: true, Caps: imap.CapSet{imap.CapIMAP4rev1: {}, imap.CapIMAP4rev2: {}}, Logger: quiet{},
		NewSession: func(*imapserver.Conn) (imapserver.Session, *imapserver.GreetingData, error) {
			return &signingIn{s.memory.NewSession().(imapserver.SessionIMAP4rev2), s.token}, nil, nil
		},
	})
	running := s.running
	go func() { _ = running.Serve(l) }()
}

func (s *server) stop() {
	_ = s.listens.Close() // the server knows it only once it serves
	_ = s.running.Close()
}

type quiet struct{}

func (quiet) Printf(string, ...any) {}

func (s *server) deliver(texts ...string) {
	s.t.Helper()
	for _, text := range texts {
		s.raw("Subject: x\r\n\r\n" + text)
	}
}

func (s *server) raw(message string, flags ...imap.Flag) {
	s.t.Helper()
	o := &imap.AppendOptions{Time: s.arrived, Flags: flags}
	if _, err := s.user.Append("INBOX", literal{bytes.NewReader([]byte(message))}, o); err != nil {
		s.t.Fatal(err)
	}
}

type literal struct{ *bytes.Reader }

func (l literal) Size() int64 { return l.Reader.Size() }

// backend can refuse to store positions, as a node that no longer leads the mailbox.
type backend struct {
	*gatewaytest.Node
	deposed atomic.Bool
}

func (b *backend) Ask(a actors.Ask) {
	if b.deposed.Load() && a.Target.Kind == id.Mailbox {
		a.Done(actors.Answer{Err: actors.ErrNotHere})
		return
	}
	b.Node.Ask(a)
}

// reader is a node that reads the mailbox while it leads it.
type reader struct {
	*fetch.Fetcher
	*backend
	leads atomic.Bool
}

// inbox has the messages that were taken, by all readers.
type inbox struct {
	mu    sync.Mutex
	taken []string
	fail  map[string]error // once
	news  chan struct{}
}

var (
	errRefused = errors.New("refused")
	errHeld    = errors.New("quarantined")
)

func (i *inbox) take(_ context.Context, _ id.ID, raw []byte, _ string) error {
	i.mu.Lock()
	defer i.mu.Unlock()
	_, text, _ := strings.Cut(string(raw), "\r\n\r\n")
	if err := i.fail[text]; err != nil {
		delete(i.fail, text)
		return err
	}
	i.taken = append(i.taken, text)
	i.news <- struct{}{}
	return nil
}

// want waits until as many messages were taken, and compares them.
func (i *inbox) want(t *testing.T, want ...string) {
	t.Helper()
	late := time.After(30 * time.Second)
	for range want {
		select {
		case <-i.news:
		case <-late:
			t.Fatalf("taken: %v, want %v", i.taken, want)
		}
	}
	i.mu.Lock()
	defer i.mu.Unlock()
	if !slices.Equal(i.taken, want) {
		t.Fatalf("taken: %v, want %v", i.taken, want)
	}
	i.taken = nil
}

func configure(n *gatewaytest.Node, address string, change ...func(*centre.MailServer)) {
	host, port, _ := net.SplitHostPort(address)
	var number int32
	_, _ = fmt.Sscan(port, &number)
	server := &centre.MailServer{Host: host, Port: number, Security: centre.MailPlain, User: "help", Password: "hidden"}
	for _, c := range change {
		c(server)
	}
	n.Do(event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, &cfg.Command{Body: &cfg.Command_PutMailbox{PutMailbox: &centre.Mailbox{
		Id: gatewaytest.Inbox.Bytes(), Imap: &centre.Imap{Server: server},
	}}})
}

type take = func(context.Context, id.ID, []byte, string) error

func read(t *testing.T, n *gatewaytest.Node, take take, leads bool, change ...func(*fetch.Options)) *reader {
	r := &reader{backend: &backend{Node: n}}
	r.leads.Store(leads)
	o := fetch.Options{
		Backend: r.backend, Leads: func(id.ID) bool { return r.leads.Load() }, Take: take, Refused: func(err error) bool { return errors.Is(err, errRefused) },
		Held: func(err error) bool { return errors.Is(err, errHeld) }, Dial: dial,
		Now: time.Now, Logger: slog.New(slog.DiscardHandler), Registerer: prometheus.NewRegistry(),
	}
	for _, c := range change {
		c(&o)
	}
	r.Fetcher = fetch.New(o)
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() {
		defer close(done)
		r.Run(ctx)
	}()
	t.Cleanup(func() { cancel(); <-done })
	return r
}

// until waits for a condition that another goroutine brings about.
func until(t *testing.T, what string, f func() bool) {
	t.Helper()
	tick := time.NewTicker(10 * time.Millisecond)
	defer tick.Stop()
	<-tick.C // a Fetcher looks for changes at full seconds, and a pause that began at one would end together with that
	for late := time.After(30 * time.Second); !f(); {
		select {
		case <-tick.C:
		case <-late:
			t.Fatal(what)
		}
	}
}

func (r *reader) begun() bool {
	v, err := r.View(context.Background(), id.Ref{Kind: id.Mailbox, ID: gatewaytest.Inbox})
	return err == nil && strings.Contains(fmt.Sprint(v), "position")
}

// awaitPosition waits until the mailbox has stored a position. A message is taken before that, and another reader would take it again.
func (r *reader) awaitPosition(t *testing.T, uid int) {
	t.Helper()
	until(t, "the position is not stored", func() bool {
		v, err := r.View(t.Context(), id.Ref{Kind: id.Mailbox, ID: gatewaytest.Inbox})
		return err == nil && int(v.(*mbx.View).GetPosition().GetUid()) >= uid
	})
}

func TestEachMessageIsTakenOnce(t *testing.T) {
	inBubble(t, func(t *testing.T, n *gatewaytest.Node, s *server) {
		in := &inbox{news: make(chan struct{}, 100), fail: map[string]error{}}
		s.deliver("from before the account was added")
		configure(n, s.address)
		a := read(t, n, in.take, true)
		until(t, "the mailbox is not read", a.begun)

		s.deliver("1", "2")
		in.want(t, "1", "2")

		in.fail["poison"] = errRefused
		s.deliver("poison", "3")
		in.want(t, "3")
		if !strings.Contains(a.Status(), "refused") {
			t.Errorf("status: %q", a.Status())
		}

		s.stop()
		s.deliver("4")
		until(t, "the status says nothing about a server that is gone", func() bool {
			return strings.Contains(a.Status(), "refused it") || strings.Contains(a.Status(), "connect")
		})
		s.start()
		in.want(t, "4")
		a.awaitPosition(t, 5)

		// The node takes a message and loses the mailbox before it can store the position. The next leader gets the
		// message again, and recognises it by its key (package intake).
		b := read(t, n, in.take, false)
		a.deposed.Store(true)
		s.deliver("5")
		in.want(t, "5")
		a.leads.Store(false)
		b.leads.Store(true)
		s.deliver("6")
		in.want(t, "5", "6")
		if !strings.Contains(b.Status(), "refused") {
			t.Errorf("the next leader does not know what was left out: %q", b.Status())
		}
	})
}

func TestAShedMessageIsNoFailure(t *testing.T) {
	inBubble(t, func(t *testing.T, n *gatewaytest.Node, s *server) {
		configure(n, s.address)
		var attempts, ahead atomic.Int64
		a := read(t, n, func(context.Context, id.ID, []byte, string) error {
			attempts.Add(1)
			return protocol.NewError(protocol.Busy).After(time.Millisecond)
		}, true, func(o *fetch.Options) {
			o.Now = func() time.Time { return time.Now().Add(time.Duration(ahead.Load())) }
		})
		until(t, "the mailbox is not read", a.begun)
		s.deliver("1")
		until(t, "the message is not tried again when it was told to", func() bool { return attempts.Load() > 5 })
		if status := a.Status(); status != "" {
			t.Errorf("status: %q", status)
		}
		ahead.Store(int64(time.Hour))
		until(t, "a mailbox that is stuck is not reported", func() bool { return a.Status() != "" })
	})
}

// A message whose conversation cannot be used does not hold up the others. It is taken later, also by the next leader.
func TestAMessageIsHeld(t *testing.T) {
	inBubble(t, func(t *testing.T, n *gatewaytest.Node, s *server) {
		in := &inbox{news: make(chan struct{}, 100), fail: map[string]error{"1": errHeld}}
		configure(n, s.address)
		a := read(t, n, in.take, true)
		until(t, "the mailbox is not read", a.begun)
		s.deliver("1", "2")
		in.want(t, "2")
		until(t, "the status says nothing", func() bool {
			return strings.Contains(a.Status(), "is held and tried again: quarantined")
		})
		a.awaitPosition(t, 2)
		a.leads.Store(false)
		b := read(t, n, in.take, true)
		in.want(t, "1")
		until(t, "it is still held", func() bool { return b.Status() == "" })
	})
}

// Messages for which there is no room are held. A flood of them does not hold up the others.
func TestAFloodOfRefusedMessagesBlocksNothing(t *testing.T) {
	inBubble(t, func(t *testing.T, n *gatewaytest.Node, s *server) {
		in := &inbox{news: make(chan struct{}, 100), fail: map[string]error{}}
		var flood []string
		for i := range mailbox.MaxHeld + 1 {
			flood = append(flood, fmt.Sprint(i))
			in.fail[flood[i]] = errors.Join(errRefused, errHeld)
		}
		configure(n, s.address)
		a := read(t, n, in.take, true)
		until(t, "the mailbox is not read", a.begun)
		s.deliver(append(flood, "customer")...)
		in.want(t, "customer")
		a.awaitPosition(t, len(flood)+1)
		a.leads.Store(false)
		read(t, n, in.take, true)
		in.want(t, flood[:mailbox.MaxHeld/2]...)
	})
}

// keptError is the error of a held message that can be set aside.
type keptError struct{ in *inbox }

func (keptError) Error() string { return errHeld.Error() }
func (keptError) Unwrap() error { return errHeld }

func (e keptError) GiveUp(ctx context.Context) error {
	return e.in.take(ctx, id.ID{}, []byte("\r\n\r\nset aside"), "")
}

func TestAMessageThatWasHeldForTooLongIsSetAside(t *testing.T) {
	inBubble(t, func(t *testing.T, n *gatewaytest.Node, s *server) {
		in := &inbox{news: make(chan struct{}, 100)}
		held := func(context.Context, id.ID, []byte, string) error { return keptError{in} }
		configure(n, s.address)
		a := read(t, n, held, true)
		until(t, "the mailbox is not read", a.begun)
		s.deliver("1")
		until(t, "it is not held", func() bool { return strings.Contains(a.Status(), "is held") })
		a.leads.Store(false)
		later := func() time.Time { return time.Now().Add(6 * 24 * time.Hour) }
		read(t, n, held, true, func(o *fetch.Options) { o.Now = later })
		in.want(t, "set aside")
		until(t, "it is still listed", func() bool {
			v, err := n.View(t.Context(), id.Ref{Kind: id.Mailbox, ID: gatewaytest.Inbox})
			return err == nil && len(v.(*mbx.View).LeftOut) == 0
		})
	})
}

// The mailbox has the reason why it cannot be read, so that every node knows it. The next leader takes it back.
func TestTroubleIsStored(t *testing.T) {
	inBubble(t, func(t *testing.T, n *gatewaytest.Node, s *server) {
		trouble := func() *mbx.Trouble {
			v, err := n.View(t.Context(), id.Ref{Kind: id.Mailbox, ID: gatewaytest.Inbox})
			if err != nil {
				t.Fatal(err)
			}
			return v.(*mbx.View).Trouble
		}
		configure(n, s.address, func(m *centre.MailServer) { m.Password = "wrong" })
		a := read(t, n, (&inbox{}).take, true)
		until(t, "no trouble", func() bool {
			return strings.HasPrefix(trouble().GetWhy(), "sign in") && trouble().Since > 0
		})
		a.leads.Store(false)
		until(t, "the first node still reads", func() bool { return a.Status() == "" })
		configure(n, s.address)
		read(t, n, (&inbox{}).take, true)
		until(t, "still in trouble", func() bool { return trouble() == nil })
	})
}

// Many mail programs only mark what somebody deletes.
func TestDeletedMessagesAreNotTaken(t *testing.T) {
	inBubble(t, func(t *testing.T, n *gatewaytest.Node, s *server) {
		in := &inbox{news: make(chan struct{}, 100)}
		configure(n, s.address)
		until(t, "the mailbox is not read", read(t, n, in.take, true).begun)
		s.raw("Subject: x\r\n\r\nspam", imap.FlagDeleted)
		s.deliver("1")
		in.want(t, "1")
	})
}

func TestOldMailBeginsNoTickets(t *testing.T) {
	inBubble(t, func(t *testing.T, n *gatewaytest.Node, s *server) {
		in := &inbox{news: make(chan struct{}, 100)}
		configure(n, s.address)
		r := read(t, n, in.take, true)
		position := func() string {
			v, err := r.View(context.Background(), id.Ref{Kind: id.Mailbox, ID: gatewaytest.Inbox})
			if err != nil {
				return ""
			}
			return v.(*mbx.View).Position.GetAccount()
		}
		until(t, "the mailbox is not read", func() bool { return position() != "" })

		// The server numbers its messages anew.
		s.stop()
		if err := errors.Join(s.user.Delete("INBOX"), s.user.Create("INBOX", nil)); err != nil {
			t.Fatal(err)
		}
		s.arrived = time.Now().Add(-30 * time.Hour)
		s.deliver("taken long ago")
		s.arrived = time.Now().Add(-time.Hour)
		s.deliver("1")
		s.start()
		in.want(t, "1")

		// The account is removed and entered again, whoever leads the mailbox meanwhile.
		s.stop()
		s.deliver("answered elsewhere")
		before := position()
		configure(n, s.address, func(m *centre.MailServer) { m.Host = "" })
		configure(n, s.address)
		s.start()
		until(t, "the mailbox is not read", func() bool { return position() != before })
		s.deliver("2")
		in.want(t, "2")
	})
}

// The position of a restored mailbox is that of the backup, so it has messages whose conversations were erased since.
func TestMessagesFromBeforeARepeatedErasureAreLeftOut(t *testing.T) {
	inBubble(t, func(t *testing.T, n *gatewaytest.Node, s *server) {
		in := &inbox{news: make(chan struct{}, 100), fail: map[string]error{}}
		configure(n, s.address)
		a := read(t, n, in.take, true)
		until(t, "the mailbox is not read", a.begun)
		erased := time.Now().Add(-time.Hour)
		erasure := &era.Erasure{Conversation: id.ID{15: 1}.Bytes(), At: erased.UnixMilli()}
		n.Do(event.System, erasures.Register, &era.Command{Body: &era.Command_Record{Record: erasure}})
		s.arrived = erased.Add(-time.Minute)
		s.deliver("before")
		s.arrived = erased.Add(time.Minute)
		s.deliver("after")
		in.want(t, "after")
		if !strings.Contains(a.Status(), "may have been erased") {
			t.Errorf("status: %q", a.Status())
		}
	})
}
