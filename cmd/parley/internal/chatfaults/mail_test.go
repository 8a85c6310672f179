//go:build linux

package chatfaults_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"parley/bench/fixture"
	"parley/client"
	"parley/gateway/protocol"
	"parley/integration/mail/receive"
	"parley/internal/testlevel"
)

// mailBoxes are the inboxes of the centre. They are in four shards, more than one node leads, so several nodes read mailboxes.
var mailBoxes = []string{"help", "orders", "returns", "service"}

// mailsEach is how many e-mails one customer causes: a question, its answer, another question in reply, and the answer to that.
const mailsEach = 4

// TestChatsMail sends e-mails through Postfix and Dovecot in both directions, while the mail servers restart and nodes are killed.
func TestChatsMail(t *testing.T) {
	if *mailsFlag == 0 {
		testlevel.Elsewhere(t, "make proofs, or make mail")
	}
	s := startMailServers(t, mailBoxes...)
	c := newNodes(t, 3, nil)
	m := &correspondence{t: t, mailServers: s, nodes: c, customers: max(1, *mailsFlag/mailsEach), read: map[string]bool{}}
	m.prepare()

	ctx, cancel := context.WithCancelCause(t.Context())
	var people sync.WaitGroup
	people.Go(func() { m.ask(ctx, cancel) })
	people.Go(func() { m.follow(ctx, cancel) })
	people.Go(func() { m.reply(ctx, cancel) })
	defer func() { cancel(nil); people.Wait() }()
	dice, began := rand.New(rand.NewPCG(*seedFlag, 0)), time.Now()
	for i := 0; m.open.Load() > 0; i++ {
		switch i % 3 {
		case 0:
			s.postfix.stop()
			wait(time.Duration(dice.IntN(3000)) * time.Millisecond)
			s.startPostfix()
		case 1:
			s.dovecot.stop()
			wait(time.Duration(dice.IntN(3000)) * time.Millisecond)
			s.startDovecot()
		case 2:
			victim := c.all[dice.IntN(len(c.all))]
			victim.kill()
			victim.start()
			c.settle()
		}
		t.Logf("%4.0f s, load %s: %d faults, %d of %d customers have both answers", time.Since(began).Seconds(), load(), i+1, m.customers-int(m.open.Load()), m.customers)
		for pause := time.Now().Add(15 * time.Second); m.open.Load() > 0 && time.Now().Before(pause) && ctx.Err() == nil; wait(100 * time.Millisecond) {
			c.upright()
		}
		if ctx.Err() != nil {
			t.Fatal(context.Cause(ctx))
		}
		if time.Since(began) > *mailsWithinFlag {
			t.Errorf("%d customers have no second answer after %v", m.open.Load(), *mailsWithinFlag)
			break
		}
	}
	cancel(nil)
	people.Wait()
	m.check()
	m.checkMailboxes()
}

// checkMailboxes waits until every node says of every mailbox that it is read, whichever node has reported trouble with it.
func (m *correspondence) checkMailboxes() {
	m.t.Helper()
	for _, n := range m.all {
		var ok protocol.MailboxesOK
		m.until(patience, "all mailboxes are read", func() bool {
			ok = protocol.MailboxesOK{}
			return client.REST(m.t.Context(), n.at.URL, m.admin, "mailboxes", protocol.Empty{}, &ok) == nil && len(ok.Mailboxes) == len(mailBoxes) &&
				!slices.ContainsFunc(ok.Mailboxes, func(b protocol.Mailbox) bool { return b.FailingSince != 0 || len(b.Held)+len(b.LeftOut) > 0 })
		}, func() string { return fmt.Sprintf("%+v", ok) })
	}
}

// correspondence is the traffic between customers and the centre.
type correspondence struct {
	t *testing.T
	*mailServers
	*nodes
	customers int
	agent     *client.Session
	admin     string // token
	queue     string
	open      atomic.Int64    // customers who wait for their second answer
	read      map[string]bool // Message-IDs that customers have answered
}

func customerAddress(i int) string { return fmt.Sprintf("cy%d@%s", i, customersDomain) }

func (m *correspondence) prepare() {
	m.open.Store(int64(m.customers))
	admin, base := m.token(), m.all[0].at.URL
	m.admin = admin
	stage, err := fixture.Prepare(m.t.Context(), base, admin, 1, 1)
	must(m.t, err)
	put := func(cmd string, body map[string]any) {
		m.t.Helper()
		must(m.t, insist(func() error { return client.REST(m.t.Context(), base, admin, cmd, body, nil) }))
	}
	m.queue = "que_" + strings.Repeat("a", 32)
	put("put_queue", map[string]any{"id": m.queue, "name": "Mail", "pool": stage.Pool, "pull_only": true, "pull_beyond_limit": true})
	for i, box := range mailBoxes {
		inbox := "inb_" + strings.Repeat(strconv.Itoa(i+1), 32)
		server := map[string]any{"host": "127.0.0.1", "port": m.smtp, "security": "none", "from": box + "@" + shopDomain}
		mailbox := map[string]any{"host": "127.0.0.1", "port": m.imap, "security": "none", "user": box, "password": mailPassword}
		mailbox["checked_by"] = "none"
		put("put_inbox", map[string]any{"id": inbox, "name": box, "queue": m.queue, "style": "messaging", "anonymous": true})
		put("put_mail", map[string]any{"inbox": inbox, "smtp": server, "imap": mailbox})
	}
	var hello struct{ Self named }
	var all []string
	for _, n := range m.all {
		all = append(all, n.at.URL)
	}
	known := make(chan struct{})
	m.agent, err = client.Open(m.t.Context(), client.SessionOptions{Gateways: all, Hello: map[string]any{"role": "agent", "token": stage.Tokens[0]},
		Events: func(f client.Frame) { <-known; m.agent.Forget(f.Conv) }}, &hello) // thousands of conversations cannot be resumed
	must(m.t, err)
	close(known)
	m.t.Cleanup(func() { _ = m.agent.Close() })
	put("put_agent", map[string]any{"id": hello.Self.ID, "name": "Ann", "login": hello.Self.ID, "role": "agent", "limit": -1, "queues": []map[string]any{{"queue": m.queue}}})
	must(m.t, m.agent.Do(m.t.Context(), "presence", map[string]any{"state": "accepting"}, nil))
	// A mailbox begins with the next message that arrives, so each must have been read once.
	m.until(patience, "every mailbox is read", func() bool {
		log, _ := os.ReadFile(m.path("dovecot.log"))
		return !slices.ContainsFunc(mailBoxes, func(box string) bool { return !strings.Contains(string(log), "Login: user=<"+box+">") })
	}, func() string { return m.path("dovecot.log") })
	wait(3 * time.Second)
}

// several calls f for many things, 16 at a time, and ends everything after an error.
func several[T any](ctx context.Context, cancel context.CancelCauseFunc, all []T, f func(T) error) {
	var running sync.WaitGroup
	slots := make(chan struct{}, 16)
	for _, x := range all {
		if ctx.Err() != nil {
			break
		}
		slots <- struct{}{}
		running.Go(func() {
			defer func() { <-slots }()
			if err := f(x); err != nil && ctx.Err() == nil {
				cancel(err)
			}
		})
	}
	running.Wait()
}

// ask sends the first question of each customer.
func (m *correspondence) ask(ctx context.Context, cancel context.CancelCauseFunc) {
	all := make([]int, m.customers)
	for i := range all {
		all[i] = i
	}
	several(ctx, cancel, all, func(i int) error {
		box := mailBoxes[i%len(mailBoxes)] + "@" + shopDomain
		return m.post(customerAddress(i), box, fmt.Sprintf("From: Cy <%s>\nTo: %s\nMessage-ID: <first.%d@%s>\nSubject: Order %d\n\nquestion %d.1\n",
			customerAddress(i), box, i, customersDomain, i, i))
	})
}

var answerText = regexp.MustCompile(`answer \d+ to \d+\.\d`)

// follow replies to the first answer that each customer gets, as mail programs do.
func (m *correspondence) follow(ctx context.Context, cancel context.CancelCauseFunc) {
	known := map[string]bool{}
	for ; ctx.Err() == nil; wait(200 * time.Millisecond) {
		var replies []*receive.Mail
		for _, file := range m.arrived("customers") {
			if known[file] {
				continue
			}
			known[file] = true
			mail, err := readMail(file)
			if err != nil {
				cancel(err)
				return
			}
			if m.read[mail.ID] {
				continue
			}
			m.read[mail.ID] = true
			if strings.HasSuffix(answerText.FindString(mail.Text), ".2") {
				m.open.Add(-1)
			} else {
				replies = append(replies, mail)
			}
		}
		several(ctx, cancel, replies, func(mail *receive.Mail) error {
			i, to := strings.TrimPrefix(strings.TrimSuffix(mail.To[0], "@"+customersDomain), "cy"), mail.ReplyTo.Address
			return m.post(mail.To[0], to, fmt.Sprintf("From: Cy <%s>\nTo: %s\nMessage-ID: <second.%s@%s>\nIn-Reply-To: <%s>\nSubject: Re: %s\n\nquestion %s.2\n\nOn Monday at 17:00, %s wrote:\n> %s\n",
				mail.To[0], to, i, customersDomain, mail.ID, mail.Subject, i, to, answerText.FindString(mail.Text)))
		})
	}
}

func readMail(file string) (*receive.Mail, error) {
	raw, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	mail, err := receive.Parse(raw)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return mail, nil
}

// reply answers every customer who waits, as one agent.
func (m *correspondence) reply(ctx context.Context, cancel context.CancelCauseFunc) {
	var count atomic.Int64
	done := sync.Map{} // messages that were answered, because the list may be behind
	for ; ctx.Err() == nil; wait(200 * time.Millisecond) {
		for _, status := range []string{"new", "open"} {
			var list protocol.ListOK
			if err := m.agent.Do(ctx, "list", map[string]any{"kind": "ticket", "status": status, "sort": "unanswered", "limit": 200}, &list); err != nil {
				if ctx.Err() == nil {
					cancel(err)
				}
				return
			}
			several(ctx, cancel, list.Rows, func(row protocol.ListRow) error {
				if row.Last == nil || row.Last.From != "customer" {
					return nil
				}
				about := row.Conv + row.Last.Text
				if _, again := done.LoadOrStore(about, true); again {
					return nil
				}
				conv := map[string]any{"conv": row.Conv}
				var refusal *client.Error
				if err := m.agent.Do(ctx, "pick", conv, nil); errors.As(err, &refusal) { // it is on its way to this agent
					done.Delete(about)
					return nil
				} else if err != nil {
					return err
				}
				text := fmt.Sprintf("answer %d to %s", count.Add(1), strings.TrimPrefix(row.Last.Text, "question "))
				if err := m.agent.Do(ctx, "send", map[string]any{"conv": row.Conv, "text": text}, nil); err != nil {
					return err
				}
				return m.agent.Do(ctx, "resolve", conv, nil)
			})
		}
	}
}

// check compares what conversations and mailboxes contain.
func (m *correspondence) check() {
	m.t.Helper()
	delivered, copies := map[string][]string{}, 0 // answers, with the address of each e-mail
	ids := map[string]bool{}
	for _, file := range m.arrived("customers") {
		mail, err := readMail(file)
		must(m.t, err)
		if ids[mail.ID] {
			copies++
			continue
		}
		ids[mail.ID] = true
		for _, text := range answerText.FindAllString(mail.Text, -1) {
			delivered[text] = append(delivered[text], mail.To[0])
		}
	}
	asked := map[string]int{}
	rows := m.conversations()
	for _, row := range rows {
		m.compare(row, delivered, asked)
	}
	for i := range m.customers {
		for _, n := range []string{"1", "2"} {
			if text := fmt.Sprintf("question %d.%s", i, n); asked[text] != 1 {
				m.t.Errorf("%q is in %d messages", text, asked[text])
			}
		}
	}
	m.t.Logf("%d conversations, %d e-mails received by the centre, %d by customers; %d of these came twice, with one Message-ID", len(rows), len(asked), len(ids), copies)
	if len(rows) != m.customers {
		m.t.Errorf("%d conversations of %d customers", len(rows), m.customers)
	}
}

// conversations returns all conversations. While a shard changes its leader or an index is behind, pages are partial. What such a page lacks
// is on no later page either, so the list is read again from the beginning.
func (m *correspondence) conversations() (all []protocol.ListRow) {
	m.t.Helper()
	m.until(patience, "the list is complete", func() bool {
		all = nil
		query := map[string]any{"kind": "ticket", "sort": "started", "limit": 200}
		for {
			var page protocol.ListOK
			must(m.t, m.agent.Do(m.t.Context(), "list", query, &page))
			if all = append(all, page.Rows...); page.Partial {
				return false
			}
			if !page.More {
				return true
			}
			query["after"] = page.Rows[len(page.Rows)-1].Cursor
		}
	}, func() string { return fmt.Sprintf("%d conversations are listed", len(all)) })
	return all
}

// compare checks one conversation: it has messages of its customer only, and each answer is in one e-mail, to this customer.
func (m *correspondence) compare(row protocol.ListRow, delivered map[string][]string, asked map[string]int) {
	m.t.Helper()
	var history struct {
		Events []struct {
			Ev   string                 `json:"ev"`
			Body protocol.PublicMessage `json:"body"`
		} `json:"events"`
	}
	must(m.t, m.agent.Do(m.t.Context(), "history", map[string]any{"conv": row.Conv, "after": 0, "limit": 200}, &history))
	customer := strings.TrimPrefix(strings.TrimSuffix(row.Email, "@"+customersDomain), "cy")
	for _, e := range history.Events {
		text := e.Body.Text
		switch {
		case e.Ev != "message":
		case e.Body.From.Kind == "agent":
			if to := delivered[text]; len(to) != 1 || to[0] != row.Email {
				m.t.Errorf("%s: %q was sent to %v", row.Email, text, to)
			}
		case !strings.HasPrefix(text, "question "+customer+"."):
			m.t.Errorf("%s has written %q", row.Email, text)
		default:
			asked[text]++
		}
	}
}

// insist repeats a command that is refused temporarily.
func insist(do func() error) error {
	var refusal *client.Error
	for late := time.Now().Add(patience); ; wait(50 * time.Millisecond) {
		err := do()
		if err == nil || !errors.As(err, &refusal) || !refusal.Retry() || time.Now().After(late) {
			return err
		}
	}
}
