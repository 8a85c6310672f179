package intake

import (
	"bytes"
	"context"

	"parley/gateway/protocol"
	"parley/integration/mail/receive"
	"parley/service"
)

// keepOriginal stores the e-mail with the conversation that has its messages. It is the last step, because a ticket has no id before it begins.
func (t *taken) keepOriginal(ctx context.Context) error {
	wanted := t.Service.Backend.Config().Inbox(t.inbox).KeepsOriginal(t.masked) || t.mail.Text == unreadable // nothing else has its content
	if !t.keeps || !wanted {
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
	return failure(t.Service.KeepOriginal(ctx, t.originalKey(), in, found.messages, bytes.NewReader(t.raw)))
}

// Display implements integrations.Intake.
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
