package fetch

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-imap/v2/imapclient"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/erasures"
	"parley/engine/id"
	"parley/engine/mailbox"
	"parley/engine/msg/era"
	"parley/engine/msg/mbx"
	"parley/gateway/protocol"
	"parley/integration/mail/mailstate"
	"parley/internal/backoff"
)

// session is one connection to a server.
type session struct {
	*Fetcher
	*account
	client   *imapclient.Client
	position *mbx.Position
	news     chan struct{} // the server has reported a new message
	poll     time.Duration // until the next look for messages that were not reported
	download download
}

// session connects, takes the messages after the position, and waits for more. It returns when the connection fails or ctx ends.
func (f *Fetcher) session(ctx context.Context, a *account) error {
	s := &session{Fetcher: f, account: a, news: make(chan struct{}, 1), poll: pollFirst}
	var err error
	if s.position, err = f.look(ctx, a); err != nil {
		return err
	}
	selected, err := s.enter(ctx)
	if s.client != nil {
		defer s.client.Close()
		defer context.AfterFunc(ctx, func() { _ = s.client.Close() })()
	}
	if err != nil {
		return err
	}
	if err := s.begin(ctx, selected); err != nil {
		return err
	}
	for {
		err := s.takeNew(ctx)
		if err == nil || errors.Is(err, errFull) { // the held messages may make room
			err = cmp.Or(s.takeHeld(ctx), err)
		}
		if err != nil {
			return err
		}
		s.report(ctx, a, nil)
		if err := s.wait(ctx); err != nil {
			return err
		}
	}
}

// The steps at which a mailbox can fail after the connection.
var (
	ErrSignIn = errors.New("sign in")
	ErrFolder = errors.New("open the folder")
)

// Check connects to a mailbox, signs in and opens the folder. It reads no messages. Of the options, it uses those that a sign-in needs.
//
// Errors: ErrSignIn, ErrFolder, and those of the connection.
func Check(ctx context.Context, o Options, inbox id.ID, c *centre.Imap) error {
	s := &session{Fetcher: newFetcher(o), account: &account{inbox: inbox, config: c}, news: make(chan struct{}, 1)}
	_, err := s.enter(ctx)
	if s.client != nil {
		_ = s.client.Close()
	}
	return err
}

// enter connects, signs in and selects the folder. The caller must close the client if there is one.
func (s *session) enter(ctx context.Context) (*imap.SelectData, error) {
	if err := s.connect(ctx); err != nil {
		return nil, err
	}
	defer context.AfterFunc(ctx, func() { _ = s.client.Close() })()
	if err := s.within(s.Patience, func() error { return s.signIn(ctx) }); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrSignIn, err)
	}
	folder := cmp.Or(s.config.Folder, "INBOX")
	var selected *imap.SelectData
	err := s.within(s.Patience, func() (err error) {
		selected, err = s.client.Select(folder, &imap.SelectOptions{ReadOnly: true}).Wait()
		return err
	})
	if err == nil {
		err = s.completeNumbers(selected)
	}
	if err != nil {
		return nil, fmt.Errorf("%w %s: %w", ErrFolder, folder, err)
	}
	return selected, nil
}

// completeNumbers sets UIDNext if the server has not sent it, as Courier does: any number above that of the last message will do.
func (s *session) completeNumbers(selected *imap.SelectData) error {
	switch {
	case selected.UIDValidity == 0:
		return errors.New("the server does not number its messages")
	case selected.UIDNext != 0:
		return nil
	case selected.NumMessages == 0:
		selected.UIDNext = 1
		return nil
	}
	last, err := s.search(&imap.SearchCriteria{UID: []imap.UIDSet{imap.UIDSetNum(0)}}) // 0 is written as *
	if len(last) == 0 {
		return cmp.Or(err, errors.New("the server does not name its last message"))
	}
	selected.UIDNext = last[len(last)-1] + 1
	return nil
}

func (s *session) connect(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, s.Patience)
	defer cancel()
	server := s.config.Server
	conn, host, err := s.dial(ctx, server)
	if err != nil {
		return err
	}
	config := &tls.Config{}
	if s.TLS != nil {
		config = s.TLS.Clone()
	}
	config.ServerName = host
	o := &imapclient.Options{TLSConfig: config, UnilateralDataHandler: &imapclient.UnilateralDataHandler{Fetch: s.download.add, Mailbox: func(d *imapclient.UnilateralDataMailbox) {
		if d.NumMessages != nil {
			select {
			case s.news <- struct{}{}:
			default:
			}
		}
	}}}
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	switch server.Security {
	case centre.MailStartTLS:
		s.client, err = imapclient.NewStartTLS(conn, o)
	case centre.MailPlain:
		s.client = imapclient.New(conn, o)
	default:
		t := tls.Client(conn, config)
		if err = t.HandshakeContext(ctx); err == nil {
			s.client = imapclient.New(t, o)
		}
	}
	if err == nil {
		err = s.client.WaitGreeting()
	}
	if err != nil {
		_ = conn.Close()
		s.client = nil
		return fmt.Errorf("connect to %s: %w", host, err)
	}
	return nil
}

// within closes the connection if f takes longer, so that a server that never answers costs one attempt.
func (s *session) within(d time.Duration, f func() error) error {
	late := time.AfterFunc(d, func() { _ = s.client.Close() })
	err := f()
	if !late.Stop() {
		return fmt.Errorf("the server has not answered within %s", d)
	}
	return err
}

// begin finds out where to continue in the selected folder. An account that was never read begins with the next message. A server
// that numbers its messages anew gives no position to continue from: the messages of the last day are taken, and those that were taken before
// are recognised.
func (s *session) begin(ctx context.Context, selected *imap.SelectData) error {
	switch p := s.position; {
	case p == nil || p.Account != s.name():
		return s.advance(ctx, selected.UIDValidity, uint32(selected.UIDNext)-1, nil)
	case p.Validity != selected.UIDValidity:
		first, err := s.firstOfLastDay(uint32(selected.UIDNext))
		if err != nil {
			return err
		}
		return s.advance(ctx, selected.UIDValidity, first-1, nil)
	}
	return nil
}

// again is how far back messages are taken after a server has numbered them anew: an hour less than entities remember keys.
const again = 23 * time.Hour

// firstOfLastDay returns the first message that arrived within that time. A search knows only whole days. A message whose time the server
// does not return counts as a recent one.
func (s *session) firstOfLastDay(next uint32) (uint32, error) {
	since := s.Now().Add(-again)
	found, err := s.search(&imap.SearchCriteria{Since: since})
	if len(found) == 0 {
		return next, err
	}
	var dates []*imapclient.FetchMessageBuffer
	err = s.within(s.Patience, func() (err error) {
		dates, err = s.client.Fetch(imap.UIDSetNum(found...), &imap.FetchOptions{UID: true, InternalDate: true}).Collect()
		return err
	})
	if err != nil && !refusal(err) {
		return 0, err
	}
	old := map[imap.UID]bool{}
	for _, m := range dates {
		old[m.UID] = !m.InternalDate.IsZero() && !m.InternalDate.After(since)
	}
	for _, uid := range found {
		if !old[uid] {
			return min(next, uint32(uid)), nil
		}
	}
	return next, nil
}

// name identifies the account and its folder. One that was removed and set again is another one: it begins with the next message.
func (a *account) name() string {
	name := strings.Join([]string{a.config.Server.GetHost(), a.config.Server.GetUser(), cmp.Or(a.config.Folder, "INBOX")}, "\n")
	if a.number > 0 {
		name += fmt.Sprintf("\n%d", a.number)
	}
	return name
}

// advance stores the position. A position with UID 0 is that of an empty folder. why is the reason if the message was left out.
func (s *session) advance(ctx context.Context, validity, uid uint32, why error) error {
	p := &mbx.Position{Validity: validity, Uid: uid, Account: s.name()}
	if why != nil {
		p.LeftOut = &mbx.LeftOut{Uid: uid, At: s.Now().UnixMilli(), Why: mailstate.Reason(why.Error()), Held: s.holds(why)}
	}
	if err := s.store(ctx, s.inbox, p); err != nil {
		return err
	}
	s.position = p
	if why == nil {
		return nil
	}
	_, err := s.look(ctx, s.account)
	return err
}

// holds reports whether a message that was not taken for a reason is tried again later.
func (s *session) holds(why error) bool {
	return why != nil && (errors.Is(why, errUnavailable) || s.Held(why))
}

// takeNew takes all messages after the position, one after the other, except those that somebody has marked as deleted.
func (s *session) takeNew(ctx context.Context) error {
	var after imap.UIDSet
	after.AddRange(imap.UID(s.position.Uid+1), 0)
	found, err := s.list(after)
	if err != nil {
		return err
	}
	for _, uid := range found {
		if uint32(uid) <= s.position.Uid { // the last message is always part of n:*
			continue
		}
		s.poll = pollFirst
		why, err := s.takeOne(ctx, uid)
		if err != nil {
			return err
		}
		if soon := s.Now().Add(heldPause); s.holds(why) && (len(s.held()) == 0 || soon.Before(s.tryHeld)) {
			s.pause, s.tryHeld = heldPause, soon
		}
		if err := s.advance(ctx, s.position.Validity, uint32(uid), why); err != nil {
			return err
		}
		s.taken++
		s.report(ctx, s.account, nil)
	}
	return nil
}

// takeHeld tries the held messages again. After five days they are set aside or left out, except that those which the server does not return stay
// as long as it lists them and there is room.
func (s *session) takeHeld(ctx context.Context) error {
	all, now := s.held(), s.Now()
	if len(all) == 0 || now.Before(s.tryHeld) {
		return nil
	}
	for _, one := range all {
		why, err := s.takeOne(ctx, imap.UID(one.Uid))
		if err != nil {
			return err
		}
		p := &mbx.Position{Validity: s.position.Validity, Uid: s.position.Uid, Account: s.name(), Tried: one.Uid}
		late := now.Sub(time.UnixMilli(one.At)) > heldFor && (!errors.Is(why, errUnavailable) || len(all) >= mailbox.MaxHeld)
		if held, ok := why.(interface{ GiveUp(context.Context) error }); ok && late && held.GiveUp(ctx) == nil {
			why = nil
		}
		switch {
		case s.holds(why) && !late:
			continue
		case why != nil:
			p.LeftOut = &mbx.LeftOut{Uid: one.Uid, At: one.At, Why: mailstate.Reason(why.Error())}
		default:
			s.taken++
		}
		if err := s.store(ctx, s.inbox, p); err != nil {
			return err
		}
	}
	s.pause = min(max(heldPause, 2*s.pause), time.Hour)
	s.tryHeld = now.Add(s.pause)
	clear(s.breaks)
	_, err := s.look(ctx, s.account)
	return err
}

var errFull = errors.New("too many messages are held")

var errMayBeErased = errors.New("it is older than an erasure that was repeated when a backup was restored, and may have been erased")

// mayBeErased reports whether a message may have been taken and erased by the cluster from whose backup this one was restored. The position in
// the mailbox is that of the backup, and an erasure does not say which messages it has concerned.
func (s *session) mayBeErased(ctx context.Context, arrived time.Time) (bool, error) {
	m, err := s.Backend.View(ctx, erasures.Register)
	if errors.Is(err, entity.ErrUnknownEntity) { // a node of an older version leads its shard
		return false, nil
	}
	v, _ := m.(*era.View)
	repeated := v.GetHead().GetRepeated()
	return repeated != 0 && arrived.UnixMilli() <= repeated, err
}

// takeOne takes a message, again and again until it is taken, refused or held. It returns the reason why it was not taken.
func (s *session) takeOne(ctx context.Context, uid imap.UID) (refused, err error) {
	others := 0 // one that is held already stays so
	if uint32(uid) > s.position.Uid {
		others = len(s.held())
	}
	room := others < mailbox.MaxHeld
	m, err := s.fetch(uid)
	switch {
	case errors.Is(err, errUnavailable) && room:
		s.Logger.Warn("an e-mail is held, because the server does not return it", "inbox", id.Format(id.Inbox, s.inbox), "uid", uid, "err", err)
		return err, nil
	case errors.Is(err, errUnavailable):
		return nil, fmt.Errorf("%w: message %d: %w", errFull, uid, err)
	case m == nil:
		return nil, err
	}
	switch old, err := s.mayBeErased(ctx, m.arrived); {
	case err != nil:
		return nil, err
	case old:
		s.Logger.Warn("an e-mail was left out", "inbox", id.Format(id.Inbox, s.inbox), "uid", uid, "err", errMayBeErased)
		return errMayBeErased, nil
	}
	for began := s.Now(); ; {
		err := s.Take(ctx, s.inbox, m.raw, s.config.Checker())
		switch {
		case err == nil:
			return nil, nil
		case ctx.Err() != nil:
			return nil, ctx.Err()
		case s.Refused(err) && (!s.Held(err) || others >= mailbox.MaxHeld/2):
			s.Logger.Warn("an e-mail was left out", "inbox", id.Format(id.Inbox, s.inbox), "uid", uid, "err", err)
			return errors.New(err.Error()), nil // it does not count as held
		case s.Held(err) && room:
			s.Logger.Warn("an e-mail is held, and tried again later", "inbox", id.Format(id.Inbox, s.inbox), "uid", uid, "err", err)
			return err, nil
		}
		if shed, ok := errors.AsType[*protocol.Error](err); ok && shed.Code == protocol.Busy && s.Now().Sub(began) < busyFor {
			backoff.Sleep(ctx, cmp.Or(time.Duration(shed.RetryAfterMS)*time.Millisecond, retryPause))
			continue
		}
		s.Logger.Warn("an e-mail has to wait", "inbox", id.Format(id.Inbox, s.inbox), "uid", uid, "err", err)
		s.report(ctx, s.account, fmt.Errorf("take message %d: %w", uid, err))
		backoff.Sleep(ctx, retryPause)
	}
}

// wait returns when there may be new messages.
func (s *session) wait(ctx context.Context) error {
	pause := s.poll
	s.poll = min(2*s.poll, pollEvery)
	if caps := s.client.Caps(); len(s.news) == 0 && (caps.Has(imap.CapIdle) || caps.Has(imap.CapIMAP4rev2)) {
		idle, err := s.client.Idle()
		if err != nil {
			return err
		}
		defer func() {
			_ = s.within(s.Patience, func() error { return errors.Join(idle.Close(), idle.Wait()) })
		}()
	}
	select {
	case <-s.news:
		return nil
	case <-s.client.Closed():
		return errors.New("the server has closed the connection")
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(pause):
		return nil
	}
}
