package bot_test

import (
	"strings"
	"testing"

	"parley/gateway/protocol"
	ot "parley/internal/openai/openaitest"
)

// The first message is older than the setting, and is stored with the number.
func TestAModelGetsNoCardNumber(t *testing.T) {
	withAssistant(t, func(r *assistantRig) {
		const text = "My card is 4000 0566 5566 5556"
		c := r.ask(1, text, ot.Say("[HANDOVER] A card."), ot.Say("One."), ot.Say("Two."), ot.Say("Three."))
		before, i := len(r.model.Requests()), r.inbox()
		i.Redact = &[]string{"card"}
		done[any](r.rig, r.admin, "put_inbox", i)
		done[any](r.rig, r.ana, "draft_reply", protocol.DraftReply{Conv: c, Text: text})
		done[any](r.rig, r.ana, "summarize", protocol.Summarize{Conv: c})
		done[any](r.rig, r.ana, "translate", protocol.Translate{Conv: c, Text: text, Language: "de"})
		for _, got := range r.model.Requests()[before:] {
			if strings.Contains(got.Raw, " 0566") || !strings.Contains(got.Raw, "▇ 5556") {
				t.Errorf("the model got %s", got.Raw)
			}
		}
	})
}

// The value of a button is its label by default. One that a program has chosen is an identifier, which masking would make useless.
func TestTheDefaultValueOfAButtonIsMaskedWithItsLabel(t *testing.T) {
	inRig(t, func(r *rig) {
		const masked, order = "Card ▇▇▇▇ ▇▇▇▇ ▇▇▇▇ 5556", "4111111111111111"
		i := r.inbox()
		i.Redact = &[]string{"card"}
		done[any](r, r.admin, "put_inbox", i)
		c := r.begin(1)
		done[any](r, r.robin, "send", protocol.Send{Conv: c, Text: "Which?", Choices: []protocol.Choice{{Label: "Card 4000 0566 5566 5556"}, {Label: "My order", Value: order}}})
		if got := r.history(r.customer, c); r.Keeps(refOf(c), "0566") || !strings.Contains(got, `"value":"`+masked) || !strings.Contains(got, order) {
			t.Fatalf("the customer reads %s", got)
		}
		done[any](r, r.customer, "send", protocol.Send{Conv: c, Choice: &protocol.Chosen{Seq: 4, Value: masked}})
	})
}
