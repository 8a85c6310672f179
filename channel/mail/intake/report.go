package intake

import (
	"cmp"
	"context"

	"parley/channel/mail/receive"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// report shows a bounce or a complaint in the conversation whose e-mail it is about. A delay is not shown, because the server still tries.
func (i *Intake) report(ctx context.Context, m *receive.Mail) (string, error) {
	m.References = append(m.Report.Original, m.References...)
	t := &taken{Intake: i, mail: m}
	about, err := t.conversation(ctx)
	if err != nil || about == nil || m.Report.Delayed {
		return "ignored", err
	}
	detail := cmp.Or(m.Report.Reason, m.Report.Status, m.Subject)
	if m.Kind == receive.Complaint {
		detail = "marked as spam by the recipient"
	}
	failed := &conv.MailFailed{To: cmp.Or(m.Report.Recipient, about.Email), Detail: detail}
	return "report", failure(i.Service.MailFailed(ctx, t.key(0), id.FromBytes(about.Id), failed))
}
