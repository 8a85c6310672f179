package service

import (
	"context"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/rsd"
	"parley/engine/resending"
	"parley/gateway/protocol"
	"parley/index/eventstream"
	"parley/internal/panics"
)

// webhookResends are the commands that send the events of a webhook again.
var webhookResends = []*Command{
	blocking(ask[protocol.ResendWebhook, protocol.Empty](Command{Name: "resend_webhook", Needs: integrationManage,
		Summary: "Begin to send the events of a webhook again since a time, in place of a resending that is running. The command webhooks has the progress."}, resendWebhook)),
	ask[protocol.OfIntegration, protocol.Empty](Command{Name: "cancel_webhook_resend", Needs: integrationManage, Summary: "Stop sending them again."}, cancelWebhookResend),
}

func resendWebhook(ctx context.Context, x *Exec, b *protocol.ResendWebhook) (plan, *protocol.Error) {
	w, err := x.integration(b.ID, id.Webhook)
	switch {
	case err != nil:
		return plan{}, err
	case w.Disabled:
		return plan{}, invalid("id").Say("The webhook is disabled. Enable it first.")
	case b.Since <= 0 || b.Since > x.Now().UnixMilli():
		return plan{}, invalid("since").Say("The field since needs a time in the past, in Unix milliseconds.")
	}
	_, oldest, bad := eventstream.Start(ctx, x.Backend, time.UnixMilli(b.Since))
	switch {
	case bad != nil:
		return plan{}, streamFault(bad)
	case b.Since < oldest.UnixMilli():
		return plan{}, invalid("since").With("oldest", oldest.UnixMilli()).
			Say("Events from before %s are no longer kept. Choose a later time.", oldest.UTC().Add(time.Second).Format(time.RFC3339))
	}
	return plan{target: resending.Of(w.Ref().ID), body: &rsd.Command{Body: &rsd.Command_Start{Start: b.Since}}}, nil
}

func cancelWebhookResend(_ context.Context, x *Exec, b *protocol.OfIntegration) (plan, *protocol.Error) {
	w, err := x.integration(b.ID, id.Webhook)
	return plan{target: resending.Of(w.Ref().ID), body: &rsd.Command{Body: &rsd.Command_Cancel{Cancel: true}}}, err
}

var resendStatuses = map[rsd.Status]string{
	rsd.Status_RUNNING: "running", rsd.Status_DONE: "done", rsd.Status_CANCELLED: "cancelled", rsd.Status_EXPIRED: "expired", rsd.Status_FAILED: "failed",
}

// resends returns the latest resending of each webhook, or nil if it has none or its shard does not answer soon. It may block.
func (e *Env) resends(ctx context.Context, webhooks []*centre.Integration) []*protocol.WebhookResend {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()
	all := make([]*protocol.WebhookResend, len(webhooks))
	var reading panics.Group
	for n, w := range webhooks {
		reading.Go(func() {
			if r, _ := viewOf[*rsd.Run](ctx, e, resending.Of(w.Ref().ID)); r.GetStatus() != rsd.Status_NONE {
				all[n] = &protocol.WebhookResend{
					Status: resendStatuses[r.Status], Since: r.Since, Until: r.Until, Reached: max(r.Since, r.Progress.GetReached()),
					Sent: r.Sent, GivenUp: r.GivenUp, Error: r.Error, NextAt: r.NextAt,
				}
			}
		})
	}
	reading.Wait()
	return all
}
