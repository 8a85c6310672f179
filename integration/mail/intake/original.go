package intake

import (
	"bytes"
	"context"

	"parley/engine/conversation"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/integration/mail/receive"
	"parley/service"
)

// keepOriginal stores the e-mail with the conversation that has its messages. It is the last step, because a ticket has no id before it begins.
func (t *taken) keepOriginal(ctx context.Context) error {
	if !t.keeps || !t.allowsOriginal(t.inbox) {
		return nil
	}
	v, err := t.view(ctx, t.joined)
	if err != nil || v == nil || v.ErasedAt != 0 {
		return err
	}
	in, found, err := t.traceInChain(ctx, v)
	if err != nil || found.complete || len(found.messages) == 0 {
		return err
	}
	if in != t.joined { // it was merged
		v, err = t.view(ctx, in)
	}
	if v == nil || !t.allowsOriginal(id.FromBytes(v.Inbox)) { // the conversation may be in a stricter inbox
		return err
	}
	return failure(t.Service.KeepOriginal(ctx, t.originalKey(), in, found.messages, bytes.NewReader(t.raw)))
}

// allowsOriginal reports whether an inbox keeps the original of this e-mail.
func (t *taken) allowsOriginal(inbox id.ID) bool {
	if t.mail.Text == unreadable { // nothing else has its content
		return true
	}
	config, masked := t.Service.Backend.Config(), t.masked
	if inbox != t.inbox {
		there := &taken{Intake: t.Intake, inbox: inbox}
		there.maskMail(t.mail)
		masked = masked || there.masked
	}
	return config.Inbox(inbox).KeepsOriginal(masked)
}

// Display implements channels.Intake.
func (i *Intake) Display(ctx context.Context, raw []byte) (*protocol.Original, *protocol.Error) {
	select {
	case i.displaying <- struct{}{}:
		defer func() { <-i.displaying }()
	case <-ctx.Done():
		return nil, service.Fault(ctx.Err())
	}
	d := receive.Display(raw)
	out := &protocol.Original{Headers: []protocol.MailHeader{}, HTML: d.HTML, Text: d.Text, Size: int64(len(raw)), Cut: d.Cut}
	for _, h := range d.Headers {
		out.Headers = append(out.Headers, protocol.MailHeader(h))
	}
	return out, nil
}

// losesQuotation reports whether a part of the quotation is left to an original that is not kept.
func (t *taken) losesQuotation() bool {
	isCut := len(receive.Limit(t.mail.Quoted, conversation.MaxText)) < len(t.mail.Quoted)
	leftOut := t.quotesOther && (isCut || len(t.mail.QuotedFiles) > 0)
	return leftOut && (!t.keeps || !t.allowsOriginal(t.inbox))
}
