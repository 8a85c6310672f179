package messaging_test

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"parley/gateway/protocol"
)

func TestAConnectorTellsOfQuotationsAndForwards(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		conv := r.receive(message("Hello"))
		seq := r.reply(conv, "Hi")
		quote, both := message("Yes"), message("Größe")
		quote.ReplyTo = r.expect(time.Second, "Hi")[0].Data.ID
		both.ReplyTo, both.Forwarded = "Hello", true
		r.receive(quote)
		r.receive(both)
		r.expectMessages(conv, "Hello", "Hi", "Yes", "Größe")
		all := r.events(conv, "message")
		want := []protocol.Addition{
			{Kind: "quotation", MessageSeq: seq, Excerpt: "Hi"}, {Kind: "quotation", MessageSeq: 2, Excerpt: "Hello"}, {Kind: "forward", End: 5, Text: "Größe"},
		}
		if got := slices.Concat(all[2].Body.Additions, all[3].Body.Additions); !slices.Equal(got, want) {
			t.Errorf("%+v", got)
		}
	})
}

func TestARefusalIsMaskedLikeAMessage(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		done[any](r, "put_inbox", map[string]any{"id": inbox, "name": "Shop", "queue": queue, "style": "live", "redact": []string{"card"}})
		conv := r.receive(message("Hello"))
		r.fails(http.StatusUnprocessableEntity, `{"reason": "Card 4111 1111 1111 1111 is blocked."}`)
		seq := r.reply(conv, "Hi")
		r.expectStates(conv, seq, "failed Card ▇▇▇▇ ▇▇▇▇ ▇▇▇▇ 1111 is blocked.")
		if got := r.events(conv, "delivery")[0].Body.ExternalID; got != "42" {
			t.Errorf("beside the reason, a masked role needs the customer's id, not %q", got)
		}
	})
}
