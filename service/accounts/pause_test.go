package accounts_test

import (
	"context"
	"testing"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

func TestAPausedCentreSendsNoInvitation(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		sent := 0
		r.App.Accounts.Mail.Invite = func(context.Context, id.ID, *centre.Agent, string, string) *protocol.MailFinding {
			sent++
			return nil
		}
		ana := gatewaytest.People()[0]
		ana.Email = "ana@example.org"
		r.Node.Put(ana)
		r.Configure(&cfg.Command{Body: &cfg.Command_PutMailbox{PutMailbox: &centre.Mailbox{
			Id: gatewaytest.Inbox.Bytes(), Smtp: &centre.Smtp{Server: &centre.MailServer{Host: "mail.example", Security: centre.MailTLS}, From: "help@shop.example"},
		}}})
		admin, invite := r.As(service.Administrator), protocol.InviteAgent{Agent: id.Format(id.Agent, gatewaytest.Ana)}
		Do[protocol.VersionOK](admin, "put_settings", map[string]any{"name": "Shop", "invitation_inbox": id.Format(id.Inbox, gatewaytest.Inbox)})

		r.Configure(&cfg.Command{Body: &cfg.Command_Pause{Pause: &cfg.Pause{BackupAt: 1}}})
		if a := admin.Call("invite_agent", invite); a.Code() != "invitation_not_sent" || a.Detail("reason") != "paused" || sent != 0 {
			t.Errorf("%d sent: %s", sent, a)
		}
		r.Configure(&cfg.Command{Body: &cfg.Command_Resume{Resume: &cfg.Resume{}}})
		if Do[protocol.Empty](admin, "invite_agent", invite); sent != 1 {
			t.Errorf("%d sent after the pause", sent)
		}
	})
}
