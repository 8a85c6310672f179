package send

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/mbx"
	"parley/integration/mail/mailstate"
	"parley/integration/mail/text"
)

const (
	reportIn  = 5 * time.Second  // for storing whether an account works
	warnAfter = 65 * time.Second // of brief pauses; a limit for each minute ends before that
)

// errUnwritable is wrapped by the error of an e-mail that cannot be encoded or signed.
var errUnwritable = errors.New("the e-mail cannot be written")

// server is what a node knows about the server of one account.
type server struct {
	account *centre.Smtp
	*pool
	turn chan struct{} // has an element while an e-mail is first in line
	mu   struct {
		sync.Mutex
		outage      outage
		serialUntil time.Time // e-mails are sent one at a time until then
		dice        *rand.Rand
	}
}

// server returns the server of an account. A changed account starts anew.
func (s *Sender) server(inbox id.ID, a *centre.Smtp) *server {
	s.mu.Lock()
	defer s.mu.Unlock()
	if x := s.mu.servers[inbox]; x != nil && proto.Equal(x.account, a) {
		return x
	}
	x := &server{account: a, pool: s.poolOf(a.GetServer()), turn: make(chan struct{}, 1)}
	x.mu.dice = rand.New(rand.NewPCG(uint64(s.Now().UnixNano()), 0))
	s.mu.servers[inbox] = x
	return x
}

// lastServer returns the server that an inbox has last used on this node, or nil.
func (s *Sender) lastServer(inbox id.ID) *server {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.mu.servers[inbox]
}

// deliver signs an e-mail and gives it to the server, unless the account is paused.
//
// Errors: *failure, which a *postponed wraps if the e-mail only has to wait; errUnwritable; the context's.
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
	case <-time.After(waitIn):
		f := &failure{stepConnect, errBusy}
		if x.ended.Load() == ended {
			return x.pause(s.Now(), f, "")
		}
		return &postponed{outage{why: f, since: s.Now()}} // the server works, and many inboxes share it
	case <-ctx.Done():
		return ctx.Err()
	}
	if err := x.down(s.Now()); err != nil {
		return err
	}
	data, err := m.Bytes()
	if err == nil {
		data, err = sign(a, data)
	}
	if err != nil {
		return fmt.Errorf("%w: %w", errUnwritable, err)
	}
	err = s.submitPooled(ctx, x.pool, inbox, a, envelope{a.From, m.To, copies, data})
	switch f, failed := errors.AsType[*failure](err); {
	case !failed || !f.unusable():
		x.resume()
	case !errors.Is(ctx.Err(), context.Canceled):
		err = x.pause(s.Now(), f, limitedRecipient(f, m.To, copies))
	}
	s.report(ctx, inbox, a, err)
	return err
}

// limitedRecipient returns the address that the server has answered with a rate limit, or "". Such
// an answer does not tell whether the limit is that of the account or of the address.
func limitedRecipient(f *failure, to string, copies []*carbonCopy) string {
	if f.step != stepRecipient || !f.rateLimited() {
		return ""
	}
	for _, x := range copies {
		if errors.Is(f, x.refused) {
			return x.address
		}
	}
	return to
}

// Status names the inboxes whose waiting e-mails this node cannot send, and why. It is empty if there are none.
// An outage of an inbox without such e-mails is left out, because nothing on this node would notice its end.
func (s *Sender) Status(waiting []actors.Unsent) string {
	boxes, now := s.Backend.Config().Mailboxes, s.Now()
	s.mu.Lock()
	defer s.mu.Unlock()
	var all []string
	for _, u := range waiting {
		inbox := u.Target.ID
		x := s.mu.servers[inbox]
		if u.Target.Kind != id.Mail || x == nil {
			continue
		}
		x.mu.Lock()
		o := x.mu.outage
		x.mu.Unlock()
		minor := o.recipient != "" || o.brief && o.last.Sub(o.since) < warnAfter
		if !o.current(now) || minor || !proto.Equal(x.account, boxes[inbox].GetSmtp()) {
			continue
		}
		name, since := id.Format(id.Inbox, inbox), o.since.UTC().Format(time.RFC3339)
		all = append(all, fmt.Sprintf("%s: cannot send since %s: %v", name, since, withoutText(o.why)))
	}
	slices.Sort(all)
	return strings.Join(all, "; ")
}

// report stores for administrators why an account cannot send, or with nil that it can. Other failures change nothing. If it cannot be
// stored, the next e-mail stores it.
func (s *Sender) report(ctx context.Context, inbox id.ID, a *centre.Smtp, err error) {
	trouble := &mbx.Trouble{Since: s.Now().UnixMilli()}
	if err != nil {
		var f *failure
		p, waits := errors.AsType[*postponed](err)
		lasting := waits && !p.brief
		if !errors.As(err, &f) || !f.needsAdministrator() && !lasting || ctx.Err() != nil {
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
