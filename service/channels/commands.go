// Package channels turns what arrives by e-mail or from a messenger into conversations, and has the commands
// about messaging channels and received e-mail.
package channels

import (
	"time"

	"parley/gateway/protocol"
	"parley/service"
	"parley/service/integrations"
)

// Options are the dependencies of the commands.
type Options struct {
	Files    service.Files
	WhatsApp WhatsApp // calls the Cloud API
}

// Service runs the commands. It is safe for concurrent use.
type Service struct {
	*service.Env
	Options

	// Intake reads received e-mails. It is set before the first one is stored.
	Intake       Intake
	integrations *integrations.Service
}

// New returns a Service.
func New(base *integrations.Service, o Options) *Service {
	return &Service{Env: base.Env, Options: o, integrations: base}
}

// Commands returns the rows of this package.
func (svc *Service) Commands() []*service.Command {
	return []*service.Command{
		service.NewExport[protocol.OriginalMail, protocol.Original](service.Command{Name: "original_mail",
			Needs: service.ConversationRead, Scope: service.OnConversation, Query: true,
			Summary: "Return the e-mail that has become a message, for display or as it arrived."}, svc.originalMail),
		service.NewRead(service.Command{Name: "set_aside_mails", Needs: service.SetAsideManage, Scope: service.ByEntity,
			Summary: "List the e-mails that were set aside, the newest first."}, findSetAside),
		service.NewExport[protocol.SetAsideOriginal, protocol.Original](service.Command{Name: "set_aside_original",
			Needs: service.SetAsideManage, Scope: service.ByEntity, Query: true,
			Summary: "Return a set-aside e-mail, for display or as it arrived."}, svc.setAsideOriginal),
		service.NewWrite[protocol.AcceptMail, protocol.OfConv](service.Command{Name: "accept_mail",
			Needs: service.SetAsideManage, Scope: service.ByEntity, BlocksIf: service.Always,
			Summary: "Turn a set-aside e-mail into a ticket. A reply of a customer joins its conversation.",
		}, svc.acceptMail),
		service.NewWrite[protocol.OfIDs, protocol.Empty](service.Command{Name: "erase_set_aside_mails",
			Needs: service.ConversationErase, Scope: service.ByEntity,
			Summary: "Erase set-aside e-mails for good."}, eraseSetAside),
		service.NewRead(service.Command{Name: "accepted_senders", Needs: service.SetAsideManage,
			Scope:   service.ByEntity,
			Summary: "List the senders that are always accepted, the newest first."}, acceptedSenders),
		service.NewWrite[protocol.OfIDs, protocol.Empty](service.Command{Name: "remove_accepted_senders",
			Needs: service.SetAsideManage, Scope: service.ByEntity,
			Summary: "Stop accepting senders always."}, removeAcceptedSenders),
		service.NewWrite[protocol.PutChannel, protocol.Credentials](service.Command{Name: "put_channel",
			Needs: service.IntegrationManage, BlocksIf: service.Always,
			Summary: "Connect an inbox to a messaging channel, or change its channel. " +
				"Only the answer for a new channel has the token."}, svc.putChannel),
		service.NewRead(service.Command{Name: "channels", Needs: service.IntegrationManage,
			Summary: "List the messaging channels."}, svc.listChannels),
		service.NewRead(service.Command{Name: "receive", Needs: service.ChannelUse, Within: time.Minute,
			InlineFiles: true,
			Summary: "Pass on a customer's message from a messaging channel. " +
				"It needs no key: a message counts once by its id."}, svc.receive),
		service.NewRead(service.Command{Name: "report_delivery", Needs: service.ChannelUse, Scope: service.ByResult,
			Summary: "Report what has become of a reply in a messaging channel. " +
				"Reports may come in any order, and repeatedly."}, svc.reportDelivery),
		service.NewWrite[protocol.OfMessage, protocol.Empty](service.Command{Name: "resend",
			Needs: service.ConversationReply, Scope: service.ByEntity,
			Summary: "Send a reply in a messaging channel again that has failed, or whose fate is unknown."}, resend),
		service.NewRead(service.Command{Name: "test_channel", Needs: service.IntegrationManage, Within: graphWithin,
			Waits:   true,
			Summary: "Check the settings of an inbox's WhatsApp channel with Meta. It sends no message.",
		}, svc.testChannel),
		service.NewRead(service.Command{Name: "templates", Needs: service.ConversationReply, Within: graphWithin,
			Waits: true, Scope: service.OnConversation,
			Summary: "List the approved templates for a conversation on WhatsApp."}, svc.listTemplates),
		service.NewWrite[protocol.SendTemplate, protocol.SendOK](service.Command{Name: "send_template",
			Needs: service.ConversationReply, Within: graphWithin, Waits: true, Scope: service.OnConversation,
			Summary: "Send a template in a conversation on WhatsApp, also outside the reply window. " +
				"The message has its text with the parameters."}, svc.sendTemplate),
	}
}
