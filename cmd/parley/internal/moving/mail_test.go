package moving_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/node/nodetest"
)

func TestAnUncheckedMailboxConfirmsNoSenderAfterTheMove(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		a, b := newRigWith(t, gatewaytest.Options{ClusterVersion: centre.CheckedByNoneSince - 1}), newOtherRig(t)
		account := gatewaytest.SendingAccount()
		account.IMAP = &protocol.IMAP{Host: "mail.example", Folder: "Help"}
		ask[any](a, "put_mail", account)
		folder, _ := a.export()
		b.imports(folder, "confirms no sender until you replace checker.invalid")
		has(t, b.exported(), "checked_by: checker.invalid", "folder: Help", "from: help@shop.example")
	})
}

func TestARefusedReplyStaysFailedAfterTheMove(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		handlers, refusesNext := gatewaytest.DiscardMail(), make(chan bool, 1)
		handlers[0].Do = func(context.Context, id.Ref, uint64, entity.Send) (event.Message, error) {
			select {
			case <-refusesNext:
				return nil, entity.Refuse(conversation.MailRefused, "")
			default:
				return &conv.Mail{State: conv.MailState_MAIL_SENT}, nil
			}
		}
		a, b := newRigWith(t, gatewaytest.Options{Handlers: handlers}), newOtherRig(t)
		ask[any](a, "put_mail", gatewaytest.SendingAccount())
		ticket := a.mails("Shop", "cy@example.org", "My boots")
		reply := func(text string) {
			ask[any](a, "send", object{"conv": ticket.Conv, "text": text})
			time.Sleep(10 * time.Minute)
		}
		reply("This one arrives.")
		refusesNext <- true
		reply("This one is refused.")
		folder, _ := a.export()
		b.imports(folder)

		var failed []string
		for _, c := range ask[protocol.ExportConversationsOK](b, "export_conversations", object{}).Conversations {
			for _, e := range c.Events {
				if e.Failed {
					failed = append(failed, e.Text)
				}
			}
		}
		equal(t, fmt.Sprint(failed), "[This one is refused.]")
		if ask[protocol.RowOK](b, "view", object{"conv": ticket.Conv}).Row.UnansweredSince == 0 {
			t.Error("the customer counts as answered")
		}
	})
}
