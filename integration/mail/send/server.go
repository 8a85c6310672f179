package send

import (
	"context"
	"errors"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/mbx"
	"parley/integration/mail/mailstate"
	"parley/integration/mail/text"
)

const (
	pauseAfter   = 30 * time.Second // of a server that could not be used
	pauseAccount = 5 * time.Minute  // of an account that the server refuses
	connections  = 3                // of one user at a time; Exchange Online allows no more
	reportIn     = 5 * time.Second  // for storing whether an account works
)

// exchangeOnline matches the servers of Microsoft 365.
var exchangeOnline = regexp.MustCompile(`(?i)\.(office365|outlook)\.com$`)

// login is a user of a server. Several inboxes may have the same one.
type login struct{ host, user string }

// pool limits the connections of a login.
type pool struct {
	slots chan struct{}
	ended atomic.Uint64 // connections
}

// server remembers that the server of one account could not be used. Otherwise each e-mail of an unreachable server would wait for an answer,
// and those of other inboxes behind it.
type server struct {
	account *centre.Smtp
	*pool
	mu struct {
		sync.Mutex
		until time.Time
		why   error
	}
}

// server returns the server of an account. A changed account starts anew.
func (s *Sender) server(inbox id.ID, a *centre.Smtp) *server {
	s.mu.Lock()
	defer s.mu.Unlock()
	if x := s.mu.servers[inbox]; x != nil && proto.Equal(x.account, a) {
		return x
	}
	l := login{strings.ToLower(a.GetServer().GetHost()), strings.ToLower(a.GetServer().GetUser())}
	if s.mu.pools[l] == nil {
		most := connections
		if s.Clustered && exchangeOnline.MatchString(l.host) { // its limit is that of all nodes together
			most = 1
		}
		s.mu.pools[l] = &pool{slots: make(chan struct{}, most)}
	}
	s.mu.servers[inbox] = &server{account: a, pool: s.mu.pools[l]}
	return s.mu.servers[inbox]
}

func (x *server) down(now time.Time) error {
	x.mu.Lock()
	defer x.mu.Unlock()
	if now.Before(x.mu.until) {
		return x.mu.why
	}
	return nil
}

// pause leaves the server alone for a while. Its e-mails end with f until then.
func (x *server) pause(now time.Time, f *failure) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.mu.until, x.mu.why = now.Add(pauseAfter), f; f.ofAccount() {
		x.mu.until = now.Add(pauseAccount)
	}
}

func (x *server) resume() {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.mu.until = time.Time{}
}

// errBusy is returned for an e-mail that has got no connection.
var errBusy = errors.New("all connections to the server are in use")

// deliver signs an e-mail and gives it to the server. Errors: *failure, the context's.
func (s *Sender) deliver(ctx context.Context, inbox id.ID, a *centre.Smtp, m *text.Mail, copies ...*carbonCopy) error {
	x := s.server(inbox, a)
	if err := x.down(s.Now()); err != nil {
		return err
	}
	ended := x.ended.Load()
	select {
	case x.slots <- struct{}{}:
		defer func() {
			x.ended.Add(1)
			<-x.slots
		}()
	case <-time.After(connectIn): // so that the e-mails of other inboxes are sent
		err := &failure{stepConnect, errBusy}
		if x.ended.Load() == ended { // otherwise the server works, and there are just many e-mails
			x.pause(s.Now(), err)
		}
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
	if err := x.down(s.Now()); err != nil {
		return err
	}
	data, err := m.Bytes()
	if err != nil {
		return err
	}
	if data, err = sign(a, data); err != nil {
		return err
	}
	err = s.submit(ctx, inbox, a, m.To, data, copies...)
	var f *failure
	if errors.As(err, &f) && f.unusable() && !errors.Is(ctx.Err(), context.Canceled) {
		x.pause(s.Now(), f.withoutRecipient(a)) // the conversations of other customers show this error too
	}
	s.report(ctx, inbox, a, err)
	return err
}

// report stores for administrators why an account cannot send, or with nil that it can. Other failures change nothing. If it cannot be
// stored, the next e-mail stores it.
func (s *Sender) report(ctx context.Context, inbox id.ID, a *centre.Smtp, err error) {
	trouble := &mbx.Trouble{Since: s.Now().UnixMilli()}
	if err != nil {
		var f *failure
		if !errors.As(err, &f) || !f.needsAdministrator() || ctx.Err() != nil {
			return
		}
		trouble.Why = mailstate.Reason(f.withoutRecipient(a).err.Error())
	}
	ctx, cancel := context.WithTimeout(ctx, reportIn)
	defer cancel()
	v, unread := mailstate.Read(ctx, s.Backend, inbox)
	if unread != nil || v.SendTrouble.GetWhy() == trouble.Why {
		return
	}
	if trouble.Why != "" && v.SendTrouble == nil {
		s.Logger.Error("an e-mail account cannot send; its e-mails wait", "inbox", id.Format(id.Inbox, inbox), "err", trouble.Why)
	}
	_ = mailstate.Write(ctx, s.Backend, inbox, &mbx.Command{Body: &mbx.Command_SendTrouble{SendTrouble: trouble}})
}
