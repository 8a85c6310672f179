package send

import (
	"context"
	"errors"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/mbx"
	"parley/integration/mail/mailstate"
	"parley/integration/mail/text"
	"parley/internal/backoff"
)

// lookEvery is how often a test looks whether its e-mail has arrived.
const lookEvery = 200 * time.Millisecond

// testReply sends a test e-mail to the address to which customers reply, and waits until a node has received it or ctx ends. The result
// is in the mailbox entity, also if it comes later. There is no finding if the entity cannot record tests.
func (s *Sender) testReply(ctx context.Context, inbox id.ID, a *centre.Smtp, m text.Mail) []Finding {
	sent := s.Now().UnixMilli()
	record := func(failure string) error {
		return mailstate.Write(ctx, s.Backend, inbox, &mbx.Command{Body: &mbx.Command_ReplyTest{ReplyTest: &mbx.ReplyTest{Sent: sent, Failure: failure}}})
	}
	if record("") != nil {
		return nil
	}
	// A mailbox that was just set is read from the next message on, so the e-mail must not come before its reader.
	if s.Backend.Config().Mailboxes[inbox].GetImap() != nil && s.await(ctx, inbox, func(v *mbx.View) bool { return v.Position != nil || v.Trouble != nil }) == nil {
		return []Finding{{Check: "reply", Code: "timeout"}}
	}
	test := s.derive().ReplyTest(inbox, sent)
	m.To, m.ReplyTo, m.ID, m.Thread = a.From, "", s.derive().MessageID(a.From, test, 1), s.derive().MessageID(a.From, test, 0)
	if !a.PlainReply {
		m.To = s.derive().ReplyAddress(a.From, test)
	}
	data, err := m.Bytes()
	if err == nil {
		data, err = sign(a, data)
	}
	if err == nil {
		err = s.submit(ctx, inbox, a, m.To, data)
	}
	if err != nil {
		f := explain(err, a.Server)
		var at *failure
		if f.Check = "reply"; ctx.Err() != nil {
			f.Code = "timeout"
		} else if errors.As(err, &at) && at.final() {
			f.Code = "reply_refused"
		}
		_ = record(mailstate.Reason(f.Detail)) // the finding has the same result
		return []Finding{f}
	}
	switch v := s.await(ctx, inbox, func(v *mbx.View) bool { return v.ReplyTest.GetArrived() || v.ReplyTest.GetFailure() != "" }); {
	case v == nil:
		return []Finding{{Check: "reply", Code: "reply_waiting", Detail: m.To}}
	case v.ReplyTest.Arrived:
		return []Finding{{Check: "reply", OK: true, Code: "reply_arrived"}}
	default:
		return []Finding{{Check: "reply", Code: "reply_refused", Detail: v.ReplyTest.Failure}}
	}
}

// await returns the state of a mailbox as soon as it meets a condition, or nil when ctx ends.
func (s *Sender) await(ctx context.Context, inbox id.ID, met func(*mbx.View) bool) *mbx.View {
	for {
		if v, err := mailstate.Read(ctx, s.Backend, inbox); err == nil && met(v) {
			return v
		}
		if !backoff.Sleep(ctx, lookEvery) {
			return nil
		}
	}
}
