package conversations_test

import (
	"slices"
	"strings"
	"testing"

	"parley/gateway/protocol"
	. "parley/node/nodetest"
)

func TestChoicesOutOfBoundsAreRefused(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		customer, conv := h.Talk()
		ana := h.Agent(0)
		Do[protocol.Empty](ana, "pick", protocol.OfConv{Conv: conv})
		yes := []protocol.Choice{{Label: "Yes"}}
		for _, tt := range []struct {
			name    string
			by      *Client
			cmd     string
			choices []protocol.Choice
			want    string
		}{
			{"500 buttons", ana, "send", slices.Repeat(yes, 500), "up to 10 choices"},
			{"the same value", ana, "send", slices.Repeat(yes, 2), "its own value"},
			{"no label", ana, "send", []protocol.Choice{{Label: " ", Value: "a"}}, "needs a label"},
			{"two lines", ana, "send", []protocol.Choice{{Label: "a\nb"}}, "one line"},
			{"a long label", ana, "send", []protocol.Choice{{Label: strings.Repeat("ä", 81)}}, "up to 80"},
			{"a long value", ana, "send", []protocol.Choice{{Label: "a", Value: strings.Repeat("ä", 201)}}, "up to 200"},
			{"a note", ana, "note", yes, "to the customer"},
			{"a customer", customer, "send", yes, "to the customer"},
		} {
			f := tt.by.Call(tt.cmd, protocol.Send{Conv: conv, Text: "Which?", Choices: tt.choices})
			if f.Code() != protocol.Invalid || !strings.Contains(f.Error.Message, tt.want) {
				t.Errorf("%s: %+v", tt.name, f.Error)
			}
		}
	})
}
