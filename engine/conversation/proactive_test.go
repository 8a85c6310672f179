package conversation_test

import (
	"strings"
	"testing"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/rules"
)

func TestF13AConversationBeginsWithTheAnsweredMessage(t *testing.T) {
	for _, tt := range []struct {
		name, page, text string
		rule             string // that has acted
		kept             bool
		author           id.ID
	}{
		{name: "the default version", page: "/tents", text: "Need a tent?", rule: "1", kept: true, author: bo},
		{name: "another language", page: "/tents", text: "Ein Zelt?", rule: "1", kept: true, author: bo},
		{name: "the page decides between equal texts", page: "/sale", text: "Need a tent?", rule: "2", kept: true},
		{name: "the visitor has left the page", page: "/", text: "Need a tent?", rule: "1", kept: true, author: bo},
		{name: "a text that was cut", page: "/", text: strings.Repeat("ä", 299) + "Q", rule: "5", kept: true},
		{name: "the message of the inbox", page: "/tents", text: "Questions?", kept: true},
		{name: "a rule of other inboxes", page: "/tents", text: "Elsewhere"},
		{name: "a rule that is off", page: "/tents", text: "Off"},
		{name: "a text of the customer", page: "/tents", text: "You have won"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			tents := on(rules.Trigger_VISIT, when("page contains /tents"), reply("Need a tent?\n[de]\nEin Zelt?"))
			off := on(rules.Trigger_VISIT, nil, reply("Off"))
			tents.Author, off.Off = bo.Bytes(), true
			k := newTalk(t).rules(tents, on(rules.Trigger_VISIT, when("page contains /sale"), reply("Need a tent?")),
				on(rules.Trigger_VISIT, when("inbox is_not "+id.Format(id.Inbox, inbox)), reply("Elsewhere")), off,
				on(rules.Trigger_VISIT, nil, reply(strings.Repeat("ä", 299)+"{{queue.name}}")))
			k.cfg.Inboxes[inbox].Proactive, k.cfg.Queue(id.FromBytes(k.cfg.Inboxes[inbox].Queue)).Name = "Questions?", "Queue"
			if k.cfg.ActiveRules() != nil {
				t.Error("messages would be tested against the proactive rules")
			}
			begin := start(centre.Style_LIVE_RETURN)
			begin.GetStart().Page, begin.GetStart().Proactive = tt.page, tt.text
			k.do(event.Entity(id.Ref{Kind: id.Contact, ID: contact}), begin)
			k.acted(tt.rule)
			if s := k.log[0].Body.(*conv.Event).GetStarted(); (s.Proactive == tt.text) != tt.kept || id.FromBytes(s.ProactiveAgent) != tt.author {
				t.Errorf("started %v", s)
			}
		})
	}
}
