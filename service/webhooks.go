package service

import (
	"context"
	"net/url"
	"slices"
	"strings"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/webhook"
	"parley/gateway/protocol"
)

// webhooks are the commands that set up webhooks and show their deliveries.
var webhooks = []*Command{
	blocking(ask[protocol.PutWebhook, protocol.Credentials](Command{Name: "put_webhook", Needs: integrationManage,
		Summary: "Create or replace a webhook, which gets events as signed requests."}, putWebhook)),
	read[protocol.Empty, protocol.WebhooksOK](Command{Name: "webhooks", Needs: integrationManage, Summary: "List the webhooks, and the types of events."}, listWebhooks),
	read[protocol.OfIntegration, protocol.Attempt](Command{Name: "test_webhook", Needs: integrationManage, Within: 20 * time.Second,
		Summary: "Send a request of the type webhook.test to a webhook or a bot, and return its result."}, testWebhook),
	read[protocol.OfIntegration, protocol.AttemptsOK](Command{Name: "attempts", Needs: integrationManage,
		Summary: "Return the latest requests to a webhook, a bot or a channel, with their answers."}, listAttempts),
}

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
			return nil, invalid(field).Say("There are no events of the type %.60q. The types are %s; \"*\" means all.", t, strings.Join(known, ", "))
		}
	}
	if slices.Contains(given, webhook.All) {
		return []string{webhook.All}, nil
	}
	return slices.Compact(slices.Sorted(slices.Values(given))), nil
}

func putWebhook(ctx context.Context, x *Exec, b *protocol.PutWebhook) (plan, *protocol.Error) {
	events, err := readHookTypes("events", b.Events)
	switch {
	case err != nil:
		return plan{}, err
	case len(events) == 0:
		return plan{}, invalid("events").Say("Choose at least one type of event, or all events.")
	case strings.TrimSpace(b.URL) == "":
		return plan{}, invalid("url").Say("The address is missing.")
	}
	i := &centre.Integration{Name: strings.TrimSpace(b.Name), Url: b.URL, Disabled: b.Disabled, Kind: &centre.Integration_Webhook{Webhook: &centre.Webhook{Events: events, Notes: b.Notes}}}
	if u, err := url.Parse(strings.TrimSpace(b.URL)); err == nil && i.Name == "" {
		i.Name = u.Host[:min(len(u.Host), 100)]
	}
	return x.putIntegration(ctx, b.ID, i)
}

func listWebhooks(ctx context.Context, x *Exec, _ *protocol.Empty) (*protocol.WebhooksOK, *protocol.Error) {
	all := x.Backend.Config().IntegrationsOf(id.Webhook)
	ok := &protocol.WebhooksOK{Webhooks: make([]protocol.Webhook, len(all)), Types: hookTypes()}
	resends := x.resends(ctx, all)
	for n, deliveries := range x.deliveries(ctx, all) {
		i, w := all[n], all[n].GetWebhook()
		ok.Webhooks[n] = protocol.Webhook{
			PutWebhook: protocol.PutWebhook{ID: i.Ref().String(), Name: i.Name, URL: i.Url, Events: w.Events, Notes: w.Notes, Disabled: i.Disabled},
			StoppedAt:  w.StoppedAt, StoppedWhy: w.StoppedWhy, Deliveries: deliveries, Resend: resends[n],
		}
	}
	return ok, nil
}

// deliveries returns the state of the requests to each integration. It may block.
func (e *Env) deliveries(ctx context.Context, of []*centre.Integration) []protocol.Deliveries {
	all, ids := make([]protocol.Deliveries, len(of)), make([]id.ID, len(of))
	if e.Hooks == nil || len(of) == 0 {
		return all
	}
	for n, i := range of {
		ids[n] = i.Ref().ID
	}
	for n, recent := range e.Hooks.Attempts(ctx, ids, 1) {
		all[n].Waiting = recent.Waiting
		if len(recent.Attempts) > 0 {
			all[n].Last = &recent.Attempts[0]
		}
	}
	return all
}

func testWebhook(ctx context.Context, x *Exec, b *protocol.OfIntegration) (*protocol.Attempt, *protocol.Error) {
	i, err := x.integration(b.ID, id.Webhook, id.Bot)
	switch {
	case err != nil:
		return nil, err
	case i.Url == "" || x.Hooks == nil:
		return nil, invalid("id").Say("It has no URL to which a test could be sent.")
	}
	return new(x.Hooks.Test(ctx, i, x.Backend.Derive("test", []byte(x.Now().String())))), nil
}

// maxAttempts is how many attempts the command attempts returns.
const maxAttempts = 100

func listAttempts(ctx context.Context, x *Exec, b *protocol.OfIntegration) (*protocol.AttemptsOK, *protocol.Error) {
	i, err := x.integration(b.ID)
	if err != nil || x.Hooks == nil {
		return &protocol.AttemptsOK{Attempts: []protocol.Attempt{}}, err
	}
	return &x.Hooks.Attempts(ctx, []id.ID{i.Ref().ID}, maxAttempts)[0], nil
}
