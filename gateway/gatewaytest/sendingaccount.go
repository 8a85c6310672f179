package gatewaytest

import (
	"context"
	"time"

	"parley/actors"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
)

// SendingAccount returns the body of put_mail with which Inbox sends as help@shop.example.
func SendingAccount() protocol.PutMail {
	return protocol.PutMail{
		Inbox: id.Format(id.Inbox, Inbox),
		SMTP:  &protocol.SMTP{Host: "mail.example", From: "help@shop.example"},
	}
}

// DiscardMail returns the handlers of a node that reports each e-mail as sent, and sends none.
func DiscardMail() []actors.Handler {
	return []actors.Handler{{
		Kind: id.Mail, Command: func() event.Message { return &conv.Mail{} },
		Retry: actors.RetryPolicy{Timeout: time.Minute, First: time.Minute, Most: time.Minute, Deadline: time.Hour},
		Do: func(context.Context, id.Ref, uint64, entity.Send) (event.Message, error) {
			return &conv.Mail{State: conv.MailState_MAIL_SENT}, nil
		},
	}}
}
