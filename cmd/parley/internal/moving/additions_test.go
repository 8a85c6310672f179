package moving_test

import (
	"testing"

	"parley/cmd/parley/internal/moving"
	"parley/gateway/protocol"
	"parley/node/nodetest"
)

func TestAdditionsSurviveAMove(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		a, c := newRig(t), pastChat("mia", day)
		reply := c.Events[3]
		c.Events = append(c.Events[:4:4], protocol.ArchivedEvent{Type: "message", At: reply.At + 1, By: "customer", Text: "[Quote]\nGröße: M", Additions: []protocol.Addition{
			{Kind: "quotation", End: 7, Excerpt: reply.Text}, {Kind: "form", Start: 8, End: 16, Text: "M", Name: "Größe"},
		}})
		a.imports(history{c}, "problems: 0")
		folder, first := a.export()
		excerpt := `"excerpt":"` + reply.Text + `"`
		has(t, first, `{"kind":"quotation","start":0,"end":7,`+excerpt+`}`, `{"kind":"form","start":8,"end":16,"text":"M","name":"Größe"}`)

		b := newOtherRig(t)
		b.imports(folder, "problems: 0")
		equal(t, b.exported(), first)
		conv := b.rows()[0].Conv
		type event struct {
			Seq  uint64
			Body struct{ Text string }
		}
		for _, e := range ask[struct{ Events []event }](b, "history", protocol.History{Conv: conv}).Events {
			if e.Body.Text == reply.Text {
				ask[any](b, "delete_message", protocol.OfMessage{Conv: conv, Seq: e.Seq})
			}
		}
		lacks(t, b.exported(), excerpt)

		c.ID, c.Events[4].Text = "another", "Too short"
		out, _ := b.tryImport(history{c}, moving.Options{})
		has(t, out, "additions")
	})
}
