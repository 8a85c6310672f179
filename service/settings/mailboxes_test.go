package settings_test

import (
	"fmt"
	"testing"

	"google.golang.org/protobuf/proto"

	"parley/demo"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/msg/mbx"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
)

func TestMailboxesAreShownToThoseWhoSeeTheirQueue(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		inbox, supervisor, admin := id.Format(id.Inbox, demo.OpenInbox), h.Agent(2), h.Agent(3)
		mailboxes := func(as *Client) []protocol.Mailbox {
			return Do[protocol.MailboxesOK](as, "mailboxes", protocol.Empty{}).Mailboxes
		}
		Do[protocol.VersionOK](admin, "put_mail", protocol.PutMail{Inbox: inbox,
			IMAP: &protocol.IMAP{Host: "mail.example", User: "help", Password: "x", CheckedBy: "none"}})
		if all := mailboxes(admin); len(all) != 1 || all[0].FailingSince != 0 {
			t.Errorf("a mailbox that was never read: %+v", all)
		}
		for _, c := range []*mbx.Command{
			{Body: &mbx.Command_Read{Read: &mbx.Position{Validity: 1, Uid: 1, LeftOut: &mbx.LeftOut{Uid: 1, At: 5, Why: "banned"}}}},
			{Body: &mbx.Command_Read{Read: &mbx.Position{Validity: 1, Uid: 2, LeftOut: &mbx.LeftOut{Uid: 2, At: 6, Why: "quarantine", Held: true}}}},
			{Body: &mbx.Command_Trouble{Trouble: &mbx.Trouble{Why: "mail.example refuses", Since: 7}}},
			{Body: &mbx.Command_SendTrouble{SendTrouble: &mbx.Trouble{Why: "daily limit", Since: 8}}},
		} {
			h.Node.Do(event.System, id.Ref{Kind: id.Mailbox, ID: demo.OpenInbox}, c)
		}
		for as, want := range map[*Client]string{admin: "7 mail.example refuses [{2 6 quarantine}] [{1 5 banned}]", supervisor: "7  [{2 6 }] [{1 5 }]"} {
			m := mailboxes(as)[0]
			if got := fmt.Sprintf("%d %s %v %v", m.FailingSince, m.Why, m.Held, m.LeftOut); got != want || m.Inbox.ID != inbox {
				t.Errorf("%s: %s, want %s", m.Inbox.ID, got, want)
			}
		}
		Do[protocol.VersionOK](admin, "put_mail", protocol.PutMail{
			Inbox: inbox, IMAP: &protocol.IMAP{}, SMTP: &protocol.SMTP{Host: "mail.example", From: "help@shop.example"},
		})
		for as, want := range map[*Client]string{admin: "daily limit", supervisor: ""} {
			if m := mailboxes(as)[0]; m.NotSendingSince != 8 || m.NotSendingWhy != want || m.FailingSince != 0 || m.Held != nil {
				t.Errorf("an account that only sends: %+v", m)
			}
		}
		elsewhere := proto.CloneOf(h.Node.Config().Agent(demo.People[2].ID))
		elsewhere.Access, elsewhere.Queues = "own_queues", nil
		h.Node.Do(event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, &cfg.Command{Body: &cfg.Command_PutAgent{PutAgent: elsewhere}})
		if all := mailboxes(supervisor); len(all) != 0 {
			t.Errorf("a supervisor of other queues: %+v", all)
		}
	})
}

func imapAt(host, checkedBy string) *protocol.IMAP {
	return &protocol.IMAP{Host: host, User: "help", Password: "x", CheckedBy: checkedBy}
}

func TestANewWayToReceiveNeedsADecisionAboutSenders(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		const secret = "sixteen characters"
		for _, step := range []struct {
			name    string
			put     protocol.PutMail
			refused string
		}{
			{"HTTP", protocol.PutMail{Push: &protocol.MailPush{Secret: secret}}, "push.checked_by"},
			{"HTTP with a name", protocol.PutMail{Push: &protocol.MailPush{Secret: secret, CheckedBy: "mx.example"}}, ""},
			{"a new secret", protocol.PutMail{Push: &protocol.MailPush{Secret: secret + "!"}}, ""},
			{"an unknown host", protocol.PutMail{IMAP: imapAt("mail.example", "")}, "imap.checked_by"},
			{"no checks", protocol.PutMail{IMAP: imapAt("mail.example", "none")}, ""},
			{"a new password", protocol.PutMail{IMAP: imapAt("mail.example", "")}, ""},
			{"another host", protocol.PutMail{IMAP: imapAt("other.example", "")}, "imap.checked_by"},
			{"a provider's host", protocol.PutMail{IMAP: imapAt("imap.gmail.com", "")}, ""},
		} {
			step.put.Inbox = id.Format(id.Inbox, demo.OpenInbox)
			answer := h.Agent(3).Call("put_mail", step.put)
			field, _ := answer.Detail("field").(string)
			if field != step.refused || (answer.Error == nil) != (step.refused == "") {
				t.Errorf("%s: %s", step.name, answer)
			}
		}
	})
}

func TestAStoredMailboxIsUncheckedUntilSomebodyDecides(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		server := &centre.MailServer{Host: "mail.example", Security: centre.MailTLS, User: "help", Password: "old"}
		stored := &centre.Mailbox{
			Id: demo.OpenInbox.Bytes(), Imap: &centre.Imap{Server: server},
			Push: &centre.MailPush{Secret: "sixteen characters"},
		}
		store := &cfg.Command{Body: &cfg.Command_PutMailbox{PutMailbox: stored}}
		h.Node.Do(event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, store)
		for _, step := range []struct {
			name string
			put  protocol.PutMail
			want bool
		}{
			{"a new password", protocol.PutMail{IMAP: imapAt("mail.example", "")}, true},
			{"a new secret", protocol.PutMail{Push: &protocol.MailPush{Secret: "another long secret"}}, true},
			{"a name for HTTP", protocol.PutMail{Push: &protocol.MailPush{CheckedBy: "mx.example"}}, true},
			{"no checks for IMAP", protocol.PutMail{IMAP: imapAt("mail.example", "none")}, false},
		} {
			step.put.Inbox = id.Format(id.Inbox, demo.OpenInbox)
			Do[protocol.VersionOK](h.Agent(3), "put_mail", step.put)
			all := Do[protocol.MailboxesOK](h.Agent(3), "mailboxes", protocol.Empty{}).Mailboxes
			if got := len(all) == 1 && all[0].Unchecked; got != step.want {
				t.Errorf("%s: %+v", step.name, all)
			}
		}
	})
}
