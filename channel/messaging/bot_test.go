package messaging_test

import (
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
