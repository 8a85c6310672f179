package centrefile_test

import (
	"fmt"
	"strings"
	"testing"

	"parley/gateway/protocol"
	"parley/node/nodetest"
)

const assistant = `bots:
  - name: Aida
    model:
      url: "https://model.test/v1"
      name: small
`

// withTools is written as an export has it.
const withTools = assistant + `    tools:
      - name: refund
        description: Refunds an order.
        url: "https://shop:${PASSWORD}@shop.test/refund"
        parameters:
          type: object
          properties:
            order:
              type: string
              enum: ["1", "no", "<$${A}>"]
            amount: {type: number, minimum: 0.10, maximum: 9007199254740993, default: null}
          required: [order]
          additionalProperties: false
        changes: true
      - name: hours
        description: Opening hours.
        url: "https://shop.test/h"
        public: true
        changes: false
`

func (r *rig) tools() []protocol.Tool {
	var ok protocol.BotsOK
	r.must(r.api(r.t.Context(), "bots", protocol.Empty{}, &ok))
	if ok.Bots[0].Tools == nil {
		return nil
	}
	return *ok.Bots[0].Tools
}

func contains(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("there is no\n%s\nin\n%s", part, text)
		}
	}
}

func TestToolsSurviveAnExport(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := emptyCentre(t)
		r.env["PASSWORD"] = "hunter2"
		shown := r.apply(withTools)
		contains(t, shown, `tools.refund.url: "https://REDACTED@shop.test/refund"`,
			"tools.hours.public: true", "signs the calls of its tools")
		equal(t, string(r.tools()[0].Parameters), `{"type":"object","properties":{`+
			`"order":{"type":"string","enum":["1","no","\u003c${A}\u003e"]},`+
			`"amount":{"type":"number","minimum":0.10,"maximum":9007199254740993,"default":null}},`+
			`"required":["order"],"additionalProperties":false}`)

		exported := r.export()
		contains(t, exported, edit(t, withTools, "shop:${PASSWORD}", "REDACTED"))
		equal(t, r.printed(r.plan(exported)), "No changes.\n")
	})
}

func TestAPlanShowsEachChangeOfATool(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := emptyCentre(t)
		r.env["PASSWORD"] = "hunter2"
		r.apply(withTools)
		exported := r.export()

		shown := r.apply(edit(t, exported, "0.10", "5", "changes: true", "public: true\n        changes: false",
			"name: hours", "name: open"))
		contains(t, shown, "tools.refund.parameters: ", "tools.refund.public: false -> true",
			"tools.refund.changes: true -> false", "tools.open.public: true", "tools.hours is removed")

		r.apply(edit(t, exported, "name: refund", "name: pay_back"))
		equal(t, r.tools()[0].URL, "https://shop:hunter2@shop.test/refund")
		_, err := r.tryPlan(r.api, edit(t, exported, "shop.test/refund", "other.test/refund"))
		contains(t, fmt.Sprint(err), "the centre does not have them")

		contains(t, r.apply(assistant), "tools.pay_back is removed")
		if left := r.tools(); left != nil {
			t.Errorf("a file without tools has left %v", left)
		}
	})
}

func TestAFileThatDoesNotSayWhatAToolDoes(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := emptyCentre(t)
		r.env["PASSWORD"] = "hunter2"
		silent := edit(t, withTools, "        changes: false\n", "", "        changes: true\n", "")
		contains(t, r.apply(silent), "The tool hours does not say whether it changes something")
		equal(t, fmt.Sprint(*r.tools()[0].Changes, *r.tools()[1].Changes), "true true")

		contains(t, r.apply(withTools), "tools.hours.changes: true -> false")
		equal(t, r.printed(r.plan(silent)), "No changes.\n")
	})
}

func TestAFaultOfAToolNamesItsLine(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := emptyCentre(t)
		r.env["PASSWORD"] = "hunter2"
		for _, c := range []struct{ old, now, want string }{
			{"type: number", "type: money", `c.yaml:10: bot "Aida": The schema cannot be used`},
			{"name: hours", "name: refund", `c.yaml:20: bot "Aida": Two tools have the name refund.`},
			{"public: true", "parameters: [a]", "c.yaml:23: parameters needs keys with values"},
		} {
			_, err := r.tryPlan(r.api, edit(t, withTools, c.old, c.now))
			contains(t, fmt.Sprint(err), c.want)
		}
	})
}
