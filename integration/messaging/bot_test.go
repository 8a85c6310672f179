package messaging_test

import (
	"cmp"
	"slices"
	"testing"
	"time"

	"parley/gateway/protocol"
)

func TestTheBotOfTheInboxAnswersFirst(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		bot := done[protocol.Credentials](r, "put_bot", protocol.Bot{Name: "Robin", URL: "http://bot.test/"})
		done[any](r, "put_inbox", map[string]any{"id": inbox, "name": "Shop", "queue": queue, "style": "live", "bot": bot.ID})
		conv := r.receive(message("Hello"))
		r.receive(message("Anybody there?"))
		r.expect(time.Second, "", "Hello", "", "Anybody there?") // the bot has the connector's server, and gets other events too
		must[protocol.SendOK](r, r.call(bot.Token, "send", protocol.Send{Conv: conv, Text: "I am Robin"}))
		if got := r.expect(time.Second, "I am Robin")[0].Data; got.To != "42" || r.row(conv).Status != "bot" {
			t.Errorf("%+v, and the conversation is %s", got, r.row(conv).Status)
		}
		r.receive(message("human"))
		if status := r.row(conv).Status; status != "new" {
			t.Errorf("after the request for a person it is %s", status)
		}
	})
}

func TestTheCustomerIsToldOfAHandoverOnce(t *testing.T) {
	const english = "A person will take over and answer you here."
	type step func(r *rig, conv, token string)
	word := func(r *rig, _, _ string) { r.receive(message("Agent!")) }
	handover := func(text string) step {
		return func(r *rig, conv, token string) {
			must[any](r, r.call(token, "handover", protocol.Handover{Conv: conv, Summary: "Sent a photo.", Text: text}))
		}
	}
	nothing := func(*rig, string, string) {}
	for _, tt := range []struct {
		name, first, language, setting string
		limits                         protocol.Capabilities
		then                           step
		want                           []string
	}{
		{name: "the word", then: word, want: []string{english}},
		{name: "the word as the first message", first: "human", then: word, want: []string{english}},
		{name: "a timeout", then: nothing, want: []string{english}},
		{name: "a bot without a text", then: handover(""), want: []string{english}},
		{name: "a bot with a text", then: handover("Ana will help."), want: []string{"Ana will help."}},
		{name: "the customer's language", language: "de-AT", then: word, want: []string{"Ein Mensch übernimmt und antwortet Ihnen hier."}},
		{name: "the inbox's text", setting: "Un momento, {{customer.name}}.\n[en]\nOne moment.", then: word, want: []string{"Un momento, Mia."}},
		{name: "a closed window", limits: protocol.Capabilities{WindowMS: 60_000}, then: nothing},
	} {
		t.Run(tt.name, func(t *testing.T) {
			inRig(t, tt.limits, func(r *rig) {
				bot := done[protocol.Credentials](r, "put_bot", map[string]any{"name": "Robin", "url": "http://bot.test/", "timeout_ms": 90_000})
				done[any](r, "put_inbox", map[string]any{"id": inbox, "name": "Shop", "queue": queue, "style": "live", "bot": bot.ID, "handover_text": tt.setting})
				first := message(cmp.Or(tt.first, "Hello"))
				first.From.Language = tt.language
				conv := r.receive(first)
				tt.then(r, conv, bot.Token)
				var got []string
				for _, q := range r.after(2 * time.Minute) {
					if q.Data.To != "" {
						got = append(got, q.Data.Text)
					}
				}
				if status := r.row(conv).Status; status != "new" || !slices.Equal(got, tt.want) {
					t.Errorf("the conversation is %s, and the customer got %q", status, got)
				}
				if n := len(r.events(conv, "delivery")); n != len(tt.want) {
					t.Errorf("%d states of replies", n)
				}
			})
		})
	}
}
