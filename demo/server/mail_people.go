package server

import (
	"context"
	"fmt"
	"mime"
	"net/http"
	"net/mail"
	"strconv"
	"strings"
	"time"

	"parley/demo"
	"parley/engine/id"
	"parley/integration/mail/intake"
	"parley/integration/mail/sink"
)

// This file simulates the people who write e-mails to the demo.

const (
	answerAfter    = 5 * time.Second
	answerAttempts = 6 // a node may be killed meanwhile
	deliverWithin  = 10 * time.Second
)

// incomingMail is an e-mail to an inbox.
type incomingMail struct {
	inbox         id.ID
	from          mail.Address
	to            string
	subject, text string
	answers       string // a Message-ID; empty for the first e-mail of a thread
	date          time.Time
}

func customerMail(now time.Time) incomingMail {
	order := now.Unix()%90_000 + 10_000
	return incomingMail{
		inbox:   demo.ShopInbox,
		from:    mail.Address{Name: "Greta Lindqvist", Address: "greta@customer.example"},
		to:      demo.MailAddresses[demo.ShopInbox],
		subject: fmt.Sprintf("Where is my order %d?", order),
		text:    "Hello,\n\nFjordpost has had my tent for a week. Could you ask them where it is?\n\nGreta",
		date:    now,
	}
}

// isForward reports whether an e-mail belongs to a side conversation.
func isForward(m sink.Message) bool { return strings.Contains(m.Text, "\n[ref:") }

// carrierMail returns the answer of the first recipient of a forward.
func carrierMail(forward sink.Message, now time.Time) incomingMail {
	answer := incomingMail{
		from:    mail.Address{Name: "Fjordpost", Address: forward.To[0]},
		to:      forward.ReplyTo,
		subject: "Re: " + strings.TrimPrefix(forward.Subject, "Re: "),
		text:    "Hello,\n\nWe have found the parcel in our depot in Kiel. It will arrive tomorrow.",
		answers: forward.ID,
		date:    now,
	}
	for inbox, address := range demo.MailAddresses {
		if address == forward.From {
			answer.inbox = inbox
		}
	}
	return answer
}

func (e incomingMail) String() string {
	header := []string{
		"From: " + e.from.String(),
		"To: " + e.to,
		"Subject: " + mime.QEncoding.Encode("utf-8", e.subject),
		"Date: " + e.date.Format(time.RFC1123Z),
		fmt.Sprintf("Message-ID: <%d@demo.example>", e.date.UnixNano()),
		"Content-Type: text/plain; charset=utf-8",
	}
	if e.answers != "" {
		header = append(header, "In-Reply-To: <"+e.answers+">")
	}
	return strings.Join(header, "\r\n") + "\r\n\r\n" + e.text + "\r\n"
}

// answerForwards answers one forward after the other, until ctx ends.
func (m *Mail) answerForwards(ctx context.Context) {
	for {
		select {
		case forward := <-m.forwards:
			err := m.answer(ctx, carrierMail(forward, m.options.Now().Add(answerAfter)))
			if err != nil && ctx.Err() == nil {
				m.options.Logger.Warn("the simulated carrier cannot answer", "err", err)
			}
		case <-ctx.Done():
			return
		}
	}
}

func (m *Mail) answer(ctx context.Context, e incomingMail) (err error) {
	for range answerAttempts {
		select {
		case <-time.After(answerAfter):
		case <-ctx.Done():
			return ctx.Err()
		}
		err = m.deliver(ctx, e)
		if err == nil {
			break
		}
	}
	return err
}

// deliver posts an e-mail to a node, as any mail server can.
func (m *Mail) deliver(ctx context.Context, e incomingMail) error {
	ctx, cancel := context.WithTimeout(ctx, deliverWithin)
	defer cancel()
	url := m.options.NodeURL() + "/mail/" + id.Format(id.Inbox, e.inbox)
	raw := e.String()
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, url, strings.NewReader(raw))
	if err != nil {
		return err
	}
	now := m.options.Now().Unix()
	request.Header.Set("Parley-Time", strconv.FormatInt(now, 10))
	request.Header.Set("Parley-Signature", intake.Sign(m.options.Secret, now, []byte(raw)))
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusNoContent {
		return fmt.Errorf("deliver an e-mail to %s: %s", e.to, response.Status)
	}
	return nil
}
