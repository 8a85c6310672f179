package send

import (
	"testing"
	"testing/synctest"
	"time"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
)

// requestCode begins a chat whose assistant has a code sent to customer(1).
func (r *rig) requestCode() id.ID {
	operator, org, bot := event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, id.ID{0: 7}
	assistant := &centre.Assistant{Url: "http://model.test/v1", Model: "m"}
	putBot := &cfg.Command_PutIntegration{PutIntegration: &centre.Integration{
		Id: bot.Bytes(), Name: "Ada", Kind: &centre.Integration_Bot{Bot: &centre.Bot{Assistant: assistant}},
	}}
	r.node.Do(operator, org, &cfg.Command{Body: putBot, Create: true})
	inbox := event.Clone(r.node.Config().Inbox(gatewaytest.Inbox))
	inbox.Bot = bot.Bytes()
	r.node.Do(operator, org, &cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: inbox}})

	c := r.node.Begin(id.ID{0: 8}, "Cy", "Where is my order?")
	verify := &conv.Verify{ReplyToSeq: r.node.Conversation(c).Bot.Latest, Email: customer(1)}
	r.node.Converse(event.Bot(bot), c, &conv.Command{Body: &conv.Command_Verify{Verify: verify}})
	return c
}

func TestACodeThatCannotBeSentAtOnceGoesToAgents(t *testing.T) {
	for _, tt := range []struct {
		name   string
		answer string // to RCPT
		mails  int
		status conv.Status
	}{
		{"accepted", "", 1, conv.Status_BOT},
		{"deferred", "450 4.2.0 try later", 0, conv.Status_NEW},
		{"busy", "421 4.3.2 shutting down", 0, conv.Status_NEW},
		{"refused", "550 5.1.1 no such user", 0, conv.Status_NEW},
	} {
		t.Run(tt.name, func(t *testing.T) {
			script := func(_ *client, verb string) string {
				if verb == "RCPT" {
					return tt.answer
				}
				return ""
			}
			inRig(t, &provider{script: script}, func(t *testing.T, r *rig) {
				c := r.requestCode()
				synctest.Sleep(codeWaitIn + 10*time.Second)
				status := r.node.Conversation(c).Status
				if r.countAccepted() != tt.mails || status != tt.status {
					t.Errorf("%d e-mails, and the conversation is %v", r.countAccepted(), status)
				}
			})
		})
	}
}
