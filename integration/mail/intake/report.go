package intake

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"parley/engine/id"
	"parley/engine/msg/asd"
	"parley/engine/msg/conv"
	"parley/integration/mail/receive"
)

// report shows a bounce or a complaint in the conversation whose e-mail it is about. A delay is not shown, because the server still tries.
// It returns the reason to set the report aside, where its whole text can be read, or an error of failure.
func (t *taken) report(ctx context.Context) (err error) {
	m := *t.mail
	m.References = slices.Concat(m.Report.Original, m.References)
	why := &aside{reason: asd.Reason_BOUNCE, detail: m.Reason}
	detail := cmp.Or(m.Report.Reason, m.Report.Status, m.Subject)
	if m.Kind == receive.Complaint {
		why.reason, detail = asd.Reason_COMPLAINT, "marked as spam by the recipient"
	}
	if t.about, err = (&taken{Intake: t.Intake, mail: &m, side: t.side}).conversation(ctx); err != nil {
		return err
	}
	if t.about == nil || m.Report.Delayed {
		return why
	}
	failed := &conv.MailFailed{To: cmp.Or(m.Report.Recipient, t.mainRecipient()), Detail: detail}
	failed.Complaint = m.Kind == receive.Complaint
	failed.Rating = m.Kind == receive.Bounce && t.isAboutRating(&m)
	all := []*conv.MailFailed{failed}
	for _, other := range m.Report.Others {
		all = append(all, &conv.MailFailed{
			To: other.Recipient, Detail: cmp.Or(other.Reason, other.Status, m.Subject), Complaint: failed.Complaint,
		})
	}
	return t.showFailures(ctx, why, all...)
}

// showFailures shows failures in the conversation t.about. It returns why, or an error of failure.
func (t *taken) showFailures(ctx context.Context, why *aside, all ...*conv.MailFailed) error {
	for n, failed := range all {
		if t.side != nil {
			failed.Side, failed.Seq = t.side.Side, t.side.Seq
		}
		key := hashed(t.mail.Key, byte(n))
		err := failure(t.Service.MailFailed(ctx, key, id.FromBytes(t.about.Id), failed))
		if err != nil && !errors.As(err, new(*aside)) {
			return err
		}
		t.reported = t.reported || err == nil
	}
	return why
}
