// Package integrations has the commands about other systems: webhooks, bots, the assistant, panels, channels and received e-mail.
package integrations

import (
	"context"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/gateway/protocol"
	"parley/internal/openai"
	"parley/internal/outgoing"
	"parley/service"
	"parley/service/meaning"
)

// Options are the dependencies of the commands.
type Options struct {
	Files service.Files
	// Outgoing sends requests to integrations.
	Outgoing *outgoing.Client
	// Hooks sends signed requests; nil: there are none.
	Hooks Hooks
	// WhatsApp calls the Cloud API. It is nil only in tests that have no such channel.
	WhatsApp WhatsApp
	// ModelUsed counts a request to a model.
	ModelUsed func(result string, tokens int)
	// NextChange returns a channel that is closed when the log on this node gets further events; nil: readers that wait only poll.
	NextChange func() <-chan struct{}
	// Unsent returns what waits to be sent in the cluster, the oldest first. It may block; nil: nothing does.
	Unsent func(context.Context) []actors.Unsent
	// Closing is closed when the gateway stops. It ends the commands that wait for events.
	Closing <-chan struct{}
}

// Service runs the commands. It is safe for concurrent use.
type Service struct {
	*service.Env
	Options

	// Intake reads received e-mails. It is set before the first one is stored.
	Intake Intake
	models openai.Client
}

// New returns a Service.
func New(env *service.Env, o Options) *Service { return &Service{Env: env, Options: o} }

// Commands returns the rows of this package.
func (svc *Service) Commands() []*service.Command {
	return []*service.Command{
		service.NewExport[protocol.OriginalMail, protocol.Original](service.Command{Name: "original_mail", Needs: service.ConversationRead, Scope: service.OnConversation,
			Query:   true,
			Summary: "Return the e-mail that has become a message, for display or as it arrived."}, svc.originalMail),
		service.NewRead(service.Command{Name: "set_aside_mails", Needs: service.SetAsideManage, Scope: service.ByEntity,
			Summary: "List the e-mails that were set aside, the newest first."}, findSetAside),
		service.NewExport[protocol.SetAsideOriginal, protocol.Original](service.Command{Name: "set_aside_original", Needs: service.SetAsideManage, Scope: service.ByEntity,
			Query:   true,
			Summary: "Return a set-aside e-mail, for display or as it arrived."}, svc.setAsideOriginal),
		service.NewWrite[protocol.AcceptMail, protocol.OfConv](service.Command{Name: "accept_mail", Needs: service.SetAsideManage, Scope: service.ByEntity, BlocksIf: service.Always,
			Summary: "Turn a set-aside e-mail into a ticket. A reply of a customer joins its conversation."}, svc.acceptMail),
		service.NewWrite[protocol.OfIDs, protocol.Empty](service.Command{Name: "erase_set_aside_mails", Needs: service.ConversationErase, Scope: service.ByEntity,
			Summary: "Erase set-aside e-mails for good."}, eraseSetAside),
		service.NewRead(service.Command{Name: "accepted_senders", Needs: service.SetAsideManage, Scope: service.ByEntity,
			Summary: "List the senders that are always accepted, the newest first."}, acceptedSenders),
		service.NewWrite[protocol.OfIDs, protocol.Empty](service.Command{Name: "remove_accepted_senders", Needs: service.SetAsideManage, Scope: service.ByEntity,
			Summary: "Stop accepting senders always."}, removeAcceptedSenders),
		service.NewWrite[protocol.PutChannel, protocol.Credentials](service.Command{Name: "put_channel", Needs: service.IntegrationManage, BlocksIf: service.Always,
			Summary: "Connect an inbox to a messaging channel, or change its channel. Only the answer for a new channel has the token."}, svc.putChannel),
		service.NewRead(service.Command{Name: "channels", Needs: service.IntegrationManage, Summary: "List the messaging channels."}, svc.listChannels),
		service.NewRead(service.Command{Name: "outgoing_delays", Needs: service.QueueManage, Scope: service.ByResult,
			Summary: "Return where e-mails, replies in channels or events for webhooks have waited for more than five minutes."}, svc.outgoingDelays),
		service.NewRead(service.Command{Name: "receive", Needs: service.ChannelUse, Within: time.Minute, InlineFiles: true,
			Summary: "Pass on a customer's message from a messaging channel. It needs no key: a message counts once by its id."}, svc.receive),
		service.NewRead(service.Command{Name: "report_delivery", Needs: service.ChannelUse, Scope: service.ByResult,
			Summary: "Report what has become of a reply in a messaging channel. Reports may come in any order, and repeatedly."}, svc.reportDelivery),
		service.NewWrite[protocol.OfMessage, protocol.Empty](service.Command{Name: "resend", Needs: service.ConversationReply, Scope: service.ByEntity,
			Summary: "Send a reply in a messaging channel again that has failed, or whose fate is unknown."}, resend),
		service.NewRead(service.Command{Name: "test_channel", Needs: service.IntegrationManage, Within: graphWithin, Waits: true,
			Summary: "Check the settings of an inbox's WhatsApp channel with Meta. It sends no message."}, svc.testChannel),
		service.NewRead(service.Command{Name: "templates", Needs: service.ConversationReply, Within: graphWithin, Waits: true, Scope: service.OnConversation,
			Summary: "List the approved templates for a conversation on WhatsApp."}, svc.listTemplates),
		service.NewWrite[protocol.SendTemplate, protocol.SendOK](service.Command{Name: "send_template", Needs: service.ConversationReply, Within: graphWithin, Waits: true, Scope: service.OnConversation,
			Summary: "Send a template in a conversation on WhatsApp, also outside the reply window. The message has its text with the parameters."}, svc.sendTemplate),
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
		service.NewRead(service.Command{Name: "draft_reply", Needs: service.AssistantUse, Within: centre.MaxModelTime, Waits: true, Scope: service.OnConversation,
			Summary: "Let the assistant write a reply from the conversation and the knowledge base. It is not sent."}, svc.draftReply),
		service.NewRead(service.Command{Name: "summarize", Needs: service.AssistantUse, Within: centre.MaxModelTime, Waits: true, Scope: service.OnConversation,
			Summary: "Let the assistant summarize a conversation without the notes of agents, such as for a transfer."}, svc.summarize),
		service.NewRead(service.Command{Name: "translate", Needs: service.AssistantUse, Within: centre.MaxModelTime, Waits: true, Scope: service.OnConversation,
			Summary: "Let the assistant translate a message, or a text that is to be sent."}, svc.translate),
		service.NewRead(service.Command{Name: "test_assistant", Needs: service.IntegrationManage, Within: centre.MaxModelTime, Waits: true,
			Summary: "Ask an assistant a question as a customer would, and return its answer with the articles that it got."}, svc.testAssistant),
		service.NewRead(service.Command{Name: "assistant_usage", Needs: service.IntegrationManage,
			Summary: "Return how many tokens an assistant has used today, and its last failure."}, assistantUsage),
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
