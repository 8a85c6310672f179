// Package integrations has the commands about other systems: webhooks, bots, panels, the embeddings server and
// the stream of events. Assistant and channels are integrations too, so their packages build on this one.
package integrations

import (
	"context"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/gateway/protocol"
	"parley/internal/outgoing"
	"parley/service"
	"parley/service/meaning"
)

// Options are the dependencies of the commands.
type Options struct {
	// Outgoing sends requests to integrations.
	Outgoing *outgoing.Client
	// Hooks sends signed requests.
	Hooks Hooks
	// NextChange returns a channel that is closed when the log on this node gets further events; nil: readers that wait only poll.
	NextChange func() <-chan struct{}
	// Unsent returns what waits to be sent in the cluster, the oldest first. It may block; nil: nothing does.
	Unsent func(context.Context) []actors.Unsent
	// Closing is closed when the node stops. It ends the commands that wait for events.
	Closing <-chan struct{}
}

// Service runs the commands. It is safe for concurrent use.
type Service struct {
	*service.Env
	Options
}

// New returns a Service.
func New(env *service.Env, o Options) *Service { return &Service{Env: env, Options: o} }

// Commands returns the rows of this package.
func (svc *Service) Commands() []*service.Command {
	return []*service.Command{
		service.NewRead(service.Command{Name: "outgoing_delays", Needs: service.QueueManage, Scope: service.ByResult,
			Summary: "Return where e-mails, replies in channels or events for webhooks have waited for more than five minutes."}, svc.outgoingDelays),
		service.NewWrite[protocol.Panel, protocol.Credentials](service.Command{Name: "put_panel", Needs: service.IntegrationManage, BlocksIf: service.Always,
			Summary: "Create or change a panel, which shows data of the company's own system beside conversations."}, svc.putPanel),
		service.NewRead(service.Command{Name: "panels", Needs: service.IntegrationManage, Summary: "List the panels."}, listPanels),
		service.NewRead(service.Command{Name: "test_panel", Needs: service.IntegrationManage, Within: panelCommandWithin, Waits: true,
			Summary: "Request a panel for a sample customer."}, svc.testPanel),
		service.NewRead(service.Command{Name: "panel", Needs: service.PanelUse, Scope: service.OnConversation, Within: panelCommandWithin, Waits: true,
			Summary: "Request a panel for a conversation."}, svc.loadPanel),
		writes(service.NewRead(service.Command{Name: "press_panel_button", Needs: service.PanelUse, Scope: service.OnConversation, Within: panelCommandWithin, Waits: true,
			Summary: "Press a button of a panel. The request is sent at most once for each key, and its answer replaces the panel."}, svc.pressPanelButton)),
		service.NewRead(service.Command{Name: "events", Needs: service.EventRead, Within: maxEventsWait + service.QueryWithin, Waits: true, Scope: service.ByResult,
			Summary: "Return the events that webhooks get, after a cursor. It can wait for the next one."}, svc.readEvents),
		service.NewWrite[protocol.PutEmbeddings, protocol.VersionOK](service.Command{
			Name: "put_embeddings", Needs: service.IntegrationManage, BlocksIf: service.Always,
			Since:   centre.EmbeddingsObject.Since,
			Summary: "Set or remove the embeddings server, with which articles are found by meaning.",
		}, svc.putEmbeddings),
		service.NewRead(service.Command{
			Name: "embeddings", Needs: service.IntegrationManage,
			Summary: "Return the embeddings server, the progress of indexing, and the last failure.",
		}, embeddings),
		service.NewRead(service.Command{
			Name: "test_embeddings", Needs: service.IntegrationManage,
			Within: meaning.TryTimeout + 5*time.Second, Waits: true,
			Summary: "Send sample texts to an embeddings server, without saving the settings.",
		}, svc.testEmbeddings),
		service.NewWrite[protocol.RotateSecret, protocol.RotateSecretOK](service.Command{Name: "rotate_secret", Needs: service.IntegrationManage,
			Summary: "Replace the secret with which the requests to a webhook, a bot, a channel or a panel are signed."}, rotateSecret),
		service.NewWrite[protocol.OfIntegration, protocol.RotateTokenOK](service.Command{Name: "rotate_token", Needs: service.IntegrationManage,
			Summary: "Replace the token of a bot or a channel. The previous one is refused at once."}, rotateToken),
		service.NewWrite[protocol.OfIntegration, protocol.Empty](service.Command{Name: "delete_integration", Needs: service.IntegrationManage,
			Summary: "Delete a webhook, a bot, a channel or a panel, and revoke its token."}, deleteIntegration),
		service.NewWrite[protocol.PutWebhook, protocol.Credentials](service.Command{Name: "put_webhook", Needs: service.IntegrationManage, BlocksIf: service.Always,
			Summary: "Create or replace a webhook, which gets events as signed requests."}, svc.putWebhook),
		service.NewRead(service.Command{Name: "webhooks", Needs: service.IntegrationManage, Summary: "List the webhooks, and the types of events."}, svc.listWebhooks),
		service.NewRead(service.Command{Name: "test_webhook", Needs: service.IntegrationManage, Within: 20 * time.Second,
			Summary: "Send a request of the type webhook.test to a webhook or a bot, and return its result."}, svc.testWebhook),
		service.NewRead(service.Command{Name: "attempts", Needs: service.IntegrationManage,
			Summary: "Return the latest requests to a webhook, a bot or a channel, with their answers."}, svc.listAttempts),
		service.NewWrite[protocol.ResendWebhook, protocol.Empty](service.Command{Name: "resend_webhook", Needs: service.IntegrationManage, BlocksIf: service.Always,
			Summary: "Begin to send the events of a webhook again since a time, in place of a resending that is running. The command webhooks has the progress."}, resendWebhook),
		service.NewWrite[protocol.OfIntegration, protocol.Empty](service.Command{Name: "cancel_webhook_resend", Needs: service.IntegrationManage,
			Summary: "Stop sending them again."}, cancelWebhookResend),
		service.NewWrite[protocol.PutBot, protocol.Credentials](service.Command{Name: "put_bot", Needs: service.IntegrationManage, BlocksIf: service.Always,
			Summary: "Create or replace a bot. Only the answer about a new one contains its token. The setting bot of an inbox gives it conversations."}, svc.putBot),
		service.NewRead(service.Command{Name: "bots", Needs: service.IntegrationManage, Summary: "List the bots."}, listBots),
	}
}
