package integrations

import (
	"context"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/rsd"
	"parley/engine/resending"
	"parley/gateway/protocol"
	"parley/internal/panics"
	"parley/service"
)

func resendWebhook(ctx context.Context, x *service.Exec, b *protocol.ResendWebhook) (service.Plan, *protocol.Error) {
	w, err := FindIntegration(x.Env, b.ID, id.Webhook)
	switch {
	case err != nil:
		return service.Plan{}, err
	case w.Disabled:
		return service.Plan{}, service.Invalid("id").Say("The webhook is disabled. Enable it first.")
	}
	_, err = startAt(ctx, x.Env, b.Since)
	return service.Plan{Target: resending.Of(w.Ref().ID), Body: &rsd.Command{Body: &rsd.Command_Start{Start: b.Since}}}, err
}

func cancelWebhookResend(_ context.Context, x *service.Exec, b *protocol.OfIntegration) (service.Plan, *protocol.Error) {
	w, err := FindIntegration(x.Env, b.ID, id.Webhook)
	return service.Plan{Target: resending.Of(w.Ref().ID), Body: &rsd.Command{Body: &rsd.Command_Cancel{Cancel: true}}}, err
}

var resendStatuses = map[rsd.Status]string{
	rsd.Status_RUNNING: "running", rsd.Status_DONE: "done", rsd.Status_CANCELLED: "cancelled", rsd.Status_EXPIRED: "expired", rsd.Status_FAILED: "failed",
}

// latestResends returns the latest resending of each webhook, or nil if it has none or its shard does not answer soon. It may block.
func latestResends(ctx context.Context, e *service.Env, webhooks []*centre.Integration) []*protocol.WebhookResend {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()
	all := make([]*protocol.WebhookResend, len(webhooks))
	var reading panics.Group
	for n, w := range webhooks {
		reading.Go(func() {
			if r, _ := service.ViewOf[*rsd.Run](ctx, e.Backend, resending.Of(w.Ref().ID)); r.GetStatus() != rsd.Status_NONE {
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
