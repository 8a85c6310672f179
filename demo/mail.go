package demo

import (
	"context"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
)

// MailAddresses has the e-mail address of each inbox.
var MailAddresses = map[id.ID]string{
	ShopInbox:    "help@nordlicht-outdoor.example",
	OpenInbox:    "advice@nordlicht-outdoor.example",
	ReturnsInbox: "returns@nordlicht-outdoor.example",
	OrdersInbox:  "orders@nordlicht-outdoor.example",
	BotInbox:     "robin@nordlicht-outdoor.example",
}

// MailHost is where the demo's mail server listens.
const MailHost = "127.0.0.1"

// MailAccount describes the demo's mail server. Both fields change with every start.
type MailAccount struct {
	Port   int    // of SMTP
	Secret string // signs the e-mails that the server delivers by HTTP
}

// ConnectMail lets the demo's inboxes send to its mail server, and receive from it. An account
// that an administrator has removed or replaced stays so.
func ConnectMail(ctx context.Context, to Asker, c *centre.Config, account MailAccount) error {
	for inbox, address := range MailAddresses {
		old := c.Mailboxes[inbox]
		if c.Inbox(inbox) == nil || old != nil && !isDemoAccount(old.Smtp, address) {
			continue
		}
		push := &centre.MailPush{CheckedBy: centre.CheckedByNone}
		box := &centre.Mailbox{Id: inbox.Bytes(), Smtp: &centre.Smtp{From: address}, Push: push}
		if old != nil {
			box = event.Clone(old)
		} else if err := ask(ctx, to, Org, askForRatings(c.Inbox(inbox))); err != nil {
			return err
		}
		box.Smtp.Server = &centre.MailServer{
			Host: MailHost, Port: int32(account.Port), Security: centre.MailPlain,
		}
		box.Push = &centre.MailPush{Secret: account.Secret, CheckedBy: box.Push.GetCheckedBy()}
		if proto.Equal(box, old) { // another node was first
			continue
		}
		put := &cfg.Command{Body: &cfg.Command_PutMailbox{PutMailbox: box}}
		if err := ask(ctx, to, Org, put); err != nil {
			return err
		}
	}
	return nil
}

func isDemoAccount(s *centre.Smtp, address string) bool {
	return s.GetFrom() == address && s.GetServer().GetHost() == MailHost
}

// askForRatings returns the command after which each resolved ticket gets a rating e-mail at once.
// Unread replies of chats are not sent, because those of simulated customers would hide the rest.
func askForRatings(inbox *centre.Inbox) *cfg.Command {
	inbox = event.Clone(inbox)
	inbox.RatingByEmail = true
	inbox.RatingDelayMs = centre.Immediately
	inbox.RatingIntervalMs = centre.Off
	inbox.MailUnreadOff = true
	return &cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: inbox}}
}
