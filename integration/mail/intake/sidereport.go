package intake

import (
	"context"
	"slices"

	"parley/engine/msg/asd"
	"parley/engine/msg/conv"
	"parley/integration/mail/text"
)

// isOwnSideMail reports whether parley has sent the e-mail in a side conversation. Some servers
// replace the Message-ID, and groups replace the sender.
func (t *taken) isOwnSideMail() bool {
	_, own := text.Derive(t.Service.Backend.Derive).FindSide(t.mail.ID, t.mail.ReplyTo.Address)
	return own
}

// reportSideLoop tells the agent of a recipient that is an alias of an inbox, from which no
// answer will come. It returns the reason to set the e-mail aside, or an error of failure.
func (t *taken) reportSideLoop(ctx context.Context) (err error) {
	why := &aside{reason: asd.Reason_LOOP, detail: "It was sent by parley."}
	t.about, err = t.conversation(ctx)
	if err != nil {
		return err
	}
	for _, to := range normal(slices.Concat(t.mail.Addressees, t.mail.Cc)) {
		if t.about != nil && slices.Contains(t.mail.DeliveredTo, to) {
			failed := &conv.MailFailed{To: to, Detail: "the address leads back to an inbox"}
			return t.showFailures(ctx, why, failed)
		}
	}
	return why
}

// mainRecipient returns whom a report concerns that names no recipient.
func (t *taken) mainRecipient() string {
	if t.side == nil {
		return t.about.Email
	}
	for _, s := range t.about.Sides {
		if s.Id == t.side.Side && len(s.To) > 0 {
			return s.To[0]
		}
	}
	return ""
}
