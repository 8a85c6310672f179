package integrations

import (
	"context"
	"net/url"
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/webhook"
	"parley/gateway/protocol"
	"parley/service"
)

// Hooks is what commands need of the part that sends signed requests. Its methods may block.
type Hooks interface {
	// Test sends a request of the type protocol.HookTest.
	Test(ctx context.Context, to *centre.Integration, key id.ID) protocol.Attempt
	// Attempts returns at most limit attempts for each integration, from all nodes that answer.
	Attempts(ctx context.Context, of []id.ID, limit int) []protocol.AttemptsOK
}

// hookTypes are the names of protocol.Hooks.
func hookTypes() []string {
	names := make([]string, len(protocol.Hooks))
	for i, h := range protocol.Hooks {
		names[i] = h.Type
	}
	return names
}

// readHookTypes returns a list of types in the form in which it is stored.
func readHookTypes(field string, given []string) ([]string, *protocol.Error) {
	known := hookTypes()
	for _, t := range given {
		if t != webhook.All && !slices.Contains(known, t) {
			return nil, service.Invalid(field).Say("There are no events of the type %.60q. The types are %s; \"*\" means all.", t, strings.Join(known, ", "))
		}
	}
	if slices.Contains(given, webhook.All) {
		return []string{webhook.All}, nil
	}
	return slices.Compact(slices.Sorted(slices.Values(given))), nil
}

func (svc *Service) putWebhook(ctx context.Context, x *service.Exec, b *protocol.PutWebhook) (service.Plan, *protocol.Error) {
	events, err := readHookTypes("events", b.Events)
	switch {
	case err != nil:
		return service.Plan{}, err
	case len(events) == 0:
		return service.Plan{}, service.Invalid("events").Say("Choose at least one type of event, or all events.")
	case strings.TrimSpace(b.URL) == "":
		return service.Plan{}, service.Invalid("url").Say("The address is missing.")
	}
	i := &centre.Integration{Name: strings.TrimSpace(b.Name), Url: b.URL, Disabled: b.Disabled, Kind: &centre.Integration_Webhook{Webhook: &centre.Webhook{Events: events, Notes: b.Notes}}}
	if u, err := url.Parse(strings.TrimSpace(b.URL)); err == nil && i.Name == "" {
		i.Name = u.Host[:min(len(u.Host), 100)]
	}
	return svc.PutIntegration(ctx, x, b.ID, i)
}

func (svc *Service) listWebhooks(ctx context.Context, x *service.Exec, _ *protocol.Empty) (*protocol.WebhooksOK, *protocol.Error) {
	all := x.Backend.Config().IntegrationsOf(id.Webhook)
	ok := &protocol.WebhooksOK{Webhooks: make([]protocol.Webhook, len(all)), Types: hookTypes()}
	resends := latestResends(ctx, x.Env, all)
	for n, deliveries := range svc.deliveries(ctx, all) {
		i, w := all[n], all[n].GetWebhook()
		ok.Webhooks[n] = protocol.Webhook{
			ID: i.Ref().String(), Name: i.Name, URL: i.Url, Events: w.Events, Notes: w.Notes, Disabled: i.Disabled,
			StoppedAt: w.StoppedAt, StoppedWhy: w.StoppedWhy, Deliveries: deliveries, Resend: resends[n],
		}
	}
	return ok, nil
}

// deliveries returns the state of the requests to each integration. It may block.
func (svc *Service) deliveries(ctx context.Context, of []*centre.Integration) []protocol.Deliveries {
	all, ids := make([]protocol.Deliveries, len(of)), make([]id.ID, len(of))
	if len(of) == 0 {
		return all
	}
	for n, i := range of {
		ids[n] = i.Ref().ID
	}
	for n, recent := range svc.Hooks.Attempts(ctx, ids, 1) {
		all[n].Waiting = recent.Waiting
		if len(recent.Attempts) > 0 {
			all[n].Last = &recent.Attempts[0]
		}
	}
	return all
}

func (svc *Service) testWebhook(ctx context.Context, x *service.Exec, b *protocol.OfIntegration) (*protocol.Attempt, *protocol.Error) {
	i, err := FindIntegration(x.Env, b.ID, id.Webhook, id.Bot)
	switch {
	case err != nil:
		return nil, err
	case i.Url == "":
		return nil, service.Invalid("id").Say("It has no URL to which a test could be sent.")
	}
	return new(svc.Hooks.Test(ctx, i, x.Backend.Derive("test", []byte(x.Now().String())))), nil
}

// maxAttempts is how many attempts the command attempts returns.
const maxAttempts = 100

func (svc *Service) listAttempts(ctx context.Context, x *service.Exec, b *protocol.OfIntegration) (*protocol.AttemptsOK, *protocol.Error) {
	i, err := FindIntegration(x.Env, b.ID)
	if err != nil {
		return nil, err
	}
	return &svc.Hooks.Attempts(ctx, []id.ID{i.Ref().ID}, maxAttempts)[0], nil
}
