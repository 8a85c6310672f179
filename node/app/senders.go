package app

import (
	"context"
	"io"
	"log/slog"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/actors"
	"parley/engine/channel"
	"parley/engine/event"
	"parley/engine/msg/conv"
	"parley/engine/msg/hook"
	"parley/integration/bot"
	"parley/integration/mail/send"
	"parley/integration/messaging"
	"parley/integration/webhook"
	"parley/integration/whatsapp"
	"parley/internal/outgoing"
	"parley/service/backend"
)

// SenderOptions configure Senders. AskOthers and Registerer may be nil.
type SenderOptions struct {
	Outgoing   *outgoing.Client
	Mail       send.Options
	FileBytes  int64                                               // as in whatsapp.Options
	Paused     func() bool                                         // whether a restored centre is paused
	AskOthers  func(ctx context.Context, question []byte) [][]byte // as in webhook.Options
	Now        func() time.Time
	Rand       io.Reader
	Logger     *slog.Logger
	Registerer prometheus.Registerer
}

// Senders execute the effects on other systems. They exist before the rest of an App, because the actors
// are created with their handlers.
type Senders struct {
	Mail     *send.Sender
	Hooks    *webhook.Sender
	WhatsApp *whatsapp.Channel
	Replies  *messaging.Sender

	assistants bot.Assistants
	outgoing   *outgoing.Client
	paused     func() bool
}

// NewSenders returns senders that are ready after SetBackend.
func NewSenders(o SenderOptions) *Senders {
	s := &Senders{Mail: send.New(o.Mail), outgoing: o.Outgoing, paused: o.Paused}
	s.Hooks = webhook.New(webhook.Options{
		Client: o.Outgoing, AskOthers: o.AskOthers, Now: o.Now, Logger: o.Logger, Registerer: o.Registerer,
	})
	s.WhatsApp = whatsapp.New(whatsapp.Options{
		Client: o.Outgoing, FileBytes: o.FileBytes, Paused: o.Paused,
		Now: o.Now, Rand: o.Rand, Logger: o.Logger, Registerer: o.Registerer,
	})
	s.Replies = &messaging.Sender{Now: o.Now, Registerer: o.Registerer, Kinds: map[string]messaging.Kind{
		channel.API.Via:      messaging.API{Hooks: s.Hooks},
		channel.WhatsApp.Via: s.WhatsApp,
	}}
	return s
}

// Backend is what the senders need of the actors.
type Backend interface {
	backend.Backend
	send.Backend
}

// SetBackend hands the senders the actors. It is called before the first effect is executed.
func (s *Senders) SetBackend(b Backend) {
	s.Mail.Backend = b
	s.Hooks.Backend = b
	s.WhatsApp.Backend = b
	s.Replies.Backend = b
}

// Handlers returns the handlers of the effects. All of them wait while a restored centre is paused.
func (s *Senders) Handlers() []actors.Handler {
	all := []actors.Handler{
		withOutgoing(s.Mail.Handler(), outgoingMail),
		withOutgoing(s.Hooks.Handler(), outgoingWebhook),
		s.Hooks.ResendHandler(),
		withOutgoing(s.Replies.Handler(), outgoingChannel),
		(&bot.Bots{Hooks: s.Hooks, Assistants: &s.assistants}).Handler(),
	}
	for i := range all {
		all[i].Paused = s.paused
	}
	return all
}

// The kinds of things that wait to be sent, with the times of their effects.
var (
	outgoingMail = &actors.Outgoing{Kind: "mail", Requested: func(body event.Message) (int64, uint64) {
		return body.(*conv.Mail).At, 0
	}}
	outgoingChannel = &actors.Outgoing{Kind: "channel", Requested: func(body event.Message) (int64, uint64) {
		return body.(*conv.Delivery).At, 0
	}}
	outgoingWebhook = &actors.Outgoing{Kind: "webhook", Requested: func(body event.Message) (int64, uint64) {
		if seqs := body.(*hook.Delivery).Seqs; len(seqs) > 0 {
			return 0, seqs[0]
		}
		return 0, 0
	}}
)

func withOutgoing(h actors.Handler, o *actors.Outgoing) actors.Handler {
	h.Outgoing = o
	return h
}
