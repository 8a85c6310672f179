// Package mail is the e-mail channel. It connects the packages below it with a node and its gateway.
package mail

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"log/slog"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/actors/actornode"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/files"
	"parley/gateway/protocol"
	"parley/integration/mail/fetch"
	"parley/integration/mail/intake"
	"parley/integration/mail/oauth"
	"parley/integration/mail/receive"
	"parley/integration/mail/send"
	"parley/service"
	"parley/service/channels"
)

// Options configure the receiving of e-mail. All fields but TLS are required.
type Options struct {
	Backend    *actornode.Node
	Service    *channels.Service
	Leads      func(inbox id.ID) bool // whether this node reads the mailbox of an inbox
	TLS        *tls.Config            // for connections to mail servers; nil: the certificates of the system
	OAuth      *oauth.Client          // that of the sender, because both may use the same refresh token
	Upload     int64                  // largest file in bytes
	Now        func() time.Time
	Logger     *slog.Logger
	Registerer prometheus.Registerer
}

// Receive returns an Intake, which also takes messages over HTTP, and a Fetcher, which gives it those of mailboxes while it runs.
func Receive(o Options) (*intake.Intake, *fetch.Fetcher) {
	store := &files.Store{Backend: o.Backend, Now: o.Now, Bytes: o.Upload}
	in := intake.New(intake.Options{
		Service: o.Service, Now: o.Now, Logger: o.Logger, Registerer: o.Registerer,
		Store: func(_ context.Context, c id.ID, by event.Author, f receive.File) (*conv.Attachment, error) {
			return store.Attach(c, by, f.Name, f.Data)
		},
	})
	return in, fetch.New(fetch.Options{
		Backend: o.Backend, Leads: o.Leads, Take: in.Take, TLS: o.TLS, OAuth: o.OAuth, Now: o.Now, Logger: o.Logger, Registerer: o.Registerer,
		Refused: func(err error) bool {
			var refused *intake.Refused
			return errors.As(err, &refused)
		},
		Held: func(err error) bool {
			var refused *intake.Refused
			return errors.As(err, new(*intake.Held)) || errors.As(err, &refused) && refused.Temporary
		},
	})
}

// Run reads mailboxes until stop is called.
func Run(f *fetch.Fetcher) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		f.Run(ctx)
	}()
	return func() {
		cancel()
		<-ended
	}
}

// Accounts returns the functions by which administrators connect and test the e-mail account of an inbox.
func Accounts(s *send.Sender, random io.Reader) service.Mail {
	connector := &oauth.Connector{Client: s.OAuth, Providers: s.Providers, Rand: random, Config: s.Backend.Config, Derive: s.Backend.Derive}
	return service.Mail{
		Authorize: func(by, inbox id.ID, b *protocol.AuthorizeMail) (*protocol.AuthorizeMailOK, *protocol.Error) {
			address, flow, err := connector.Begin(oauth.Request{
				By: by, Inbox: inbox, Provider: b.Provider, Tenant: b.Tenant, Client: b.Client, ClientSecret: b.ClientSecret, Address: b.Address, User: b.User, RedirectURI: b.RedirectURI,
			})
			switch {
			case errors.Is(err, oauth.ErrNoSecret):
				return nil, protocol.NewError(protocol.Invalid).With("field", "client_secret")
			case err != nil:
				return nil, service.Fault(err)
			}
			return &protocol.AuthorizeMailOK{URL: address, Flow: flow}, nil
		},
		Connect: func(ctx context.Context, by id.ID, b *protocol.ConnectMail) (*centre.Mailbox, *protocol.Error) {
			m, err := connector.Complete(ctx, by, b.Flow, b.State, b.Code)
			switch refused := protocol.NewError(protocol.Invalid); {
			case errors.Is(err, oauth.ErrFlow):
				return nil, refused.With("field", "flow").Say("The sign-in has expired, or was begun by somebody else.")
			case err != nil:
				return nil, refused.With("field", "code").With("reason", err.Error()).Say("The account was not connected: %v", err)
			}
			return m, nil
		},
		Test: func(ctx context.Context, inbox id.ID, to, language string) []protocol.MailFinding {
			var all []protocol.MailFinding
			for _, f := range s.Test(ctx, inbox, to, language) {
				all = append(all, protocol.MailFinding(f))
			}
			return all
		},
		PasswordReset: func(ctx context.Context, inbox id.ID, to *centre.Agent, link, language string) *protocol.MailFinding {
			return (*protocol.MailFinding)(s.PasswordReset(ctx, inbox, to, link, language))
		},
		Invite: func(ctx context.Context, inbox id.ID, to *centre.Agent, link, language string) *protocol.MailFinding {
			return (*protocol.MailFinding)(s.Invite(ctx, inbox, to, link, language))
		},
		Preview: func(inbox id.ID, language, text, signature string) (p protocol.PreviewMailOK) {
			p.Subject, p.Text, p.HTML = s.Preview(inbox, language, text, signature)
			return p
		},
	}
}
