// Package app assembles the product on top of the actors: the senders of effects, the services, and the
// gateway that serves them. A node and the tests of package nodetest start the same assembly.
package app

import (
	"context"
	"fmt"
	"io"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/gateway"
	"parley/gateway/auth"
	"parley/gateway/files"
	"parley/gateway/hub"
	"parley/gateway/webpush"
	"parley/privacy/export"
	"parley/service"
	"parley/service/accounts"
	"parley/service/archive"
	"parley/service/assistant"
	"parley/service/backend"
	"parley/service/channels"
	"parley/service/commands"
	"parley/service/conversations"
	"parley/service/integrations"
	"parley/service/limit"
	"parley/service/meaning"
	"parley/service/reports"
	"parley/service/settings"
	"parley/service/tracing"
)

// App is the product on one node. It is safe for use from any goroutine.
type App struct {
	*commands.Services
	Gateway *gateway.Gateway
	Auth    *auth.Auth

	options  Options
	files    *files.Store
	hub      *hub.Hub
	notifier *webpush.Notifier  // nil: there are no notifications
	endWaits context.CancelFunc // closes integrations.Options.Closing
}

// New starts an App; Close ends it.
func New(o Options) *App {
	o.ensureDefaults()
	a := &App{options: o}
	a.Auth = auth.New(auth.Options{
		Backend: o.Backend, Now: o.Now, Rand: o.Rand, Registerer: o.Registerer,
		TokenLife: o.Limits.TokenLife, Passwords: o.Limits.Passwords,
	})
	a.files = &files.Store{
		Backend: o.Backend, Now: o.Now,
		Bytes: o.Limits.FileBytes, Most: o.Limits.Files,
	}
	env := newEnv(&o)
	a.hub = hub.New(hub.Options{
		Backend: o.Backend, Now: o.Now, Logger: o.Logger, Registerer: o.Registerer,
		Access: env.StaffAccess, Faults: o.Faults,
	})
	env.Bans, env.RecentSeq = a.hub.Bans, a.hub.RecentSeq
	a.Services = commands.New(env, a.serviceOptions())
	a.Gateway = gateway.New(gateway.Options{
		Services: a.Services, Auth: a.Auth, Hub: a.hub, Files: a.files,
		UI: o.UI, Rand: o.Rand, Limits: o.Limits.Limits, Registerer: o.Registerer, Version: o.Version,
		OtherGateways: o.OtherGateways, ClusterGateways: o.ClusterGateways, Proxies: o.Proxies, Epoch: o.Epoch,
	})
	o.Senders.assistants.Start(a.Assistant)
	return a
}

// newEnv returns what all services share.
func newEnv(o *Options) *service.Env {
	env := &service.Env{
		Backend: backend.Recording{Backend: o.Backend}, Now: o.Now, Logger: o.Logger,
		TextLimit: o.Limits.Text, PublicURL: o.PublicURL, NoPublicURL: o.NoPublicURL,
		Queries: o.Queries, Admission: o.Admission, Panics: panicReporter(o.Logger, o.Registerer),
		ConfigConfirmed: o.ConfigConfirmed,
	}
	env.Tracer = tracing.New(tracing.Options{
		Now: o.Now, Rand: o.Rand, Logger: o.Logger, NodeName: o.NodeName, Exporter: o.Traces,
	})
	env.Meaning = meaning.Start(meaning.Options{
		Backend: o.Backend, Outgoing: o.Senders.outgoing, Now: o.Now, Logger: o.Logger,
		Searched: meaningMetrics(o.Registerer),
	})
	env.CustomerMessages = limit.NewCustomers(o.Limits.Messages, o.Limits.Burst)
	env.InboxStarts.Rate, env.InboxStarts.Burst = 1, 1 // only inboxes with a limit of their own are counted
	return env
}

// serviceOptions returns the dependencies of each package of commands.
func (a *App) serviceOptions() commands.Options {
	o := &a.options
	outgoing := o.Senders.outgoing
	closing, endWaits := context.WithCancel(context.Background())
	a.endWaits = endWaits
	return commands.Options{
		Conversations: conversations.Options{Files: a.files, StartsHour: o.Limits.StartsHour},
		Reports:       reports.Options{Link: a.Auth.Link},
		Settings:      settings.Options{Mail: o.Mail, PausedMail: o.PausedMail},
		Accounts: accounts.Options{
			Link: a.Auth.Link, Password: a.Auth.Password, Confirm: a.Auth.Confirm,
			Mail: o.Mail, Outgoing: outgoing, Push: a.startNotifier(),
		},
		Integrations: integrations.Options{
			Outgoing: outgoing, Hooks: o.Senders.Hooks, Unsent: o.Unsent,
			NextChange: o.NextChange, Closing: closing.Done(),
		},
		Assistant: assistant.Options{ModelUsed: modelMetrics(o.Registerer)},
		Channels:  channels.Options{Files: a.files, WhatsApp: o.Senders.WhatsApp},
		Pictures:  a.files,
		Archive: archive.Options{
			Files: a.files, FileBytes: o.Limits.FileBytes, Exporter: export.Exporter{Backend: o.Backend},
		},
	}
}

// startNotifier starts notifications for agents who have no page open. It returns nil if they are off.
func (a *App) startNotifier() *accounts.Push {
	o := &a.options
	if o.Push.Subscribed == nil || len(o.Push.Services) == 0 {
		return nil
	}
	a.notifier = webpush.New(webpush.Options{
		Backend: o.Backend, Subscribed: o.Push.Subscribed, Services: o.Push.Services, Client: o.Push.Client,
		Now: o.Now, Logger: o.Logger, Registerer: o.Registerer,
	})
	public := func(k centre.SecretKey) string { return webpush.NewKeys(k).Public }
	return &accounts.Push{Key: public, Takes: o.Push.Services.Take}
}

// Close waits for the sessions to end until the context is done, and stops. The backend stops after it.
func (a *App) Close(ctx context.Context) {
	a.endWaits() // readers of events would keep their sessions open
	if a.notifier != nil {
		a.notifier.Close()
	}
	a.Gateway.Close(ctx) // before all that its sessions use
	a.Meaning.Close()
	a.FlushUses()
	a.Settings.FlushImpressions(context.WithoutCancel(ctx)) // the sessions may have used up the time
	a.Auth.Close()
	a.hub.Close()
}

// IssueLink makes a one-time link for an agent in the operator's name, such as that of an empty centre's first
// administrator. invitation is as in protocol.IssueLink.
//
// Errors: the agent's refusals, the sentinels of actors, and those of the context.
func (a *App) IssueLink(ctx context.Context, agent id.ID, valid time.Duration, invitation bool) (string, error) {
	var random [10]byte
	if _, err := io.ReadFull(a.options.Rand, random[:]); err != nil {
		return "", fmt.Errorf("app: no randomness: %w", err)
	}
	key := id.V7(a.Now(), random)
	link, hash := a.Auth.Link(agent, key, invitation)
	issue := &agt.IssueLink{Hash: hash, ValidMs: valid.Milliseconds()}
	answer := backend.Await(ctx, a.options.Backend, actors.Ask{
		Target: id.Ref{Kind: id.Agent, ID: agent}, By: event.Author{Kind: event.Actor_OPERATOR}, Key: key,
		Body: &agt.Command{Body: &agt.Command_IssueLink{IssueLink: issue}},
	})
	if err := backend.Failure(answer); err != nil {
		return "", fmt.Errorf("app: link for %s: %w", id.Format(id.Agent, agent), err)
	}
	return link, nil
}
