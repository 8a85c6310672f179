// Package commands assembles the table of everything that customers, agents and programs may request.
package commands

import (
	"slices"

	"parley/internal/outgoing"
	"parley/service"
	"parley/service/accounts"
	"parley/service/archive"
	"parley/service/articles"
	"parley/service/assistant"
	"parley/service/channels"
	"parley/service/conversations"
	"parley/service/integrations"
	"parley/service/reports"
	"parley/service/settings"
)

// Options has the dependencies of each package of commands.
type Options struct {
	Conversations conversations.Options
	Reports       reports.Options
	Settings      settings.Options
	Accounts      accounts.Options
	Integrations  integrations.Options
	Assistant     assistant.Options
	Channels      channels.Options
	Pictures      articles.Pictures
	Archive       archive.Options
}

// Services are the services that gateway, e-mail and senders also use without the table.
type Services struct {
	*service.Env
	Conversations *conversations.Service
	Settings      *settings.Service
	Accounts      *accounts.Service
	Integrations  *integrations.Service
	Assistant     *assistant.Service
	Channels      *channels.Service
	Articles      *articles.Service
}

// New returns the services, and sets the table of env to their commands.
func New(env *service.Env, o Options) *Services {
	o.Reports.DraftTable = Reference
	return assemble(env, o)
}

func assemble(env *service.Env, o Options) *Services {
	s := &Services{
		Env:           env,
		Conversations: conversations.New(env, o.Conversations),
		Settings:      settings.New(env, o.Settings),
		Accounts:      accounts.New(env, o.Accounts),
		Integrations:  integrations.New(env, o.Integrations),
		Articles:      articles.New(env, o.Pictures),
	}
	s.Assistant = assistant.New(s.Integrations, o.Assistant)
	s.Channels = channels.New(s.Integrations, o.Channels)
	env.Table = service.NewTable(slices.Concat(
		s.Conversations.Commands(),
		s.Articles.Commands(),
		reports.New(o.Reports).Commands(),
		s.Settings.Commands(),
		s.Accounts.Commands(),
		s.Channels.Commands(),
		s.Assistant.Commands(),
		s.Integrations.Commands(),
		archive.New(o.Archive).Commands(),
	))
	return s
}

// Reference describes the commands, and runs those that change a configuration which is not saved. The others lack their dependencies.
var Reference = assemble(&service.Env{}, Options{Integrations: integrations.Options{Outgoing: draftOutgoing}}).Table

// draftOutgoing checks only the form of the addresses in a configuration that is not saved.
var draftOutgoing = outgoing.New(outgoing.Options{Trusted: true})
