package intake

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/mbx"
	"parley/integration/mail/mailstate"
	"parley/integration/mail/receive"
	"parley/integration/mail/text"
)

// replyTest reports whether a message is the e-mail that the test of an account has sent to the inbox's own reply address, or a bounce of it.
// If so, it records the result.
func (i *Intake) replyTest(ctx context.Context, inbox id.ID, m *receive.Mail) (bool, error) {
	derive, bounced := text.Derive(i.Service.Backend.Derive), m.Kind == receive.Bounce
	from := i.Service.Backend.Config().Mailboxes[inbox].GetSmtp().GetFrom()
	if !bounced && !strings.EqualFold(text.ASCIIDomain(from), text.ASCIIDomain(m.From.Address)) {
		return false, nil
	}
	named, _ := derive.FromMessageIDs(strings.Join(slices.Concat([]string{m.ID}, m.Report.Original, m.References), " ")) // some servers replace the id
	if named.IsZero() {
		named, _ = derive.FromAddress(m.Report.Recipient)
	}
	sent, ok := derive.FromReplyTest(inbox, named)
	if !ok || m.Report.Delayed {
		return ok, nil
	}
	result := &mbx.ReplyTest{Sent: sent, Arrived: !bounced}
	if bounced {
		result.Failure = mailstate.Reason(cmp.Or(m.Report.Reason, m.Report.Status, m.Subject, "undeliverable"))
	}
	err := mailstate.Write(ctx, i.Service.Backend, inbox, &mbx.Command{Body: &mbx.Command_ReplyTest{ReplyTest: result}})
	if errors.As(err, new(*entity.Refusal)) {
		return true, nil
	}
	return true, err
}
