package people

import (
	"strings"
	"testing"

	"parley/bench/measure"
	"parley/client"
)

func TestConsoleIsShownWithACompleteValue(t *testing.T) {
	const partial = `"value":{"partial":true} `
	for results, want := range map[string]bool{
		`"value":{"rows":["error"]}`:         true,
		`"error":{"code":"busy"}`:            false,
		partial + `"patch":{"total":2}`:      false,
		partial + `"patch":{"partial":null}`: true,
		`"version":"a","patch":{}`:           true,
		partial + `"version":"a","value":{}`: true,
		partial + `"value":{}`:               true,
	} {
		var c Console
		c.mu.awaited = map[string]bool{"7": true}
		c.mu.values = map[string]heldValue{}
		for result := range strings.FieldsSeq(results) {
			c.received(client.Frame{Ev: "result", Body: []byte(`{"sub":7,` + result + `}`)}, 1, &measure.Counters{})
		}
		if c.shown() != want {
			t.Errorf("after %s: shown is not %v", results, want)
		}
	}
}
