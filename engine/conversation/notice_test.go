package conversation_test

import (
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/rules"
)

// notice passes on a notice of a messaging channel.
func (k *talk) notice() {
	k.t.Helper()
	channel := name("pigeon")
	if k.cfg.Integrations == nil {
		k.cfg.Integrations = map[id.ID]*centre.Integration{}
	}
	k.cfg.Integrations[channel] = &centre.Integration{Id: channel.Bytes(), Kind: &centre.Integration_Connector{Connector: &centre.Connector{}}}
	p := &conv.Post{Text: "A new number", Via: "api", Notice: true, From: &conv.ExternalAddress{Channel: channel.Bytes(), Id: "4917"}}
	k.do(event.Entity(id.Ref{Kind: id.Contact, ID: contact}), &conv.Command{Body: &conv.Command_Receive{Receive: &conv.Receive{Message: p}}})
}

func TestABotOwesANoticeNoAnswer(t *testing.T) {
	k := atBot(t, centre.Style_MESSAGING)
	k.notice()
	k.do(robin, replyTo(2)) // the notice has not overtaken it
	k.notice()
	k.advance(time.Minute)
	if v := k.s.View(); v.Status != conv.Status_BOT || v.Bot.Owes {
		t.Errorf("%v", v)
	}
}

func TestANoticeIsNoCauseForRules(t *testing.T) {
	k := opened(t, centre.Style_MESSAGING).rules(on(rules.Trigger_CUSTOMER_MESSAGE, nil, addLabel(vip)))
	k.do(customer, say("Hello?"))
	k.acted("1")
	k.notice()
	k.acted("")
	var head conv.State
	if err := head.UnmarshalVT(k.s.Head()); err != nil || len(head.RuleState.GetActed()) == 0 {
		t.Errorf("the rule may act again: %v", err)
	}
}
