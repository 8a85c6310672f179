package people

import (
	"strings"
	"testing"

	"parley/bench/measure"
)

func TestTheAuditFindsWhatIsWrongInAHistory(t *testing.T) {
	for history, want := range map[string][3]int64{ // lost, duplicated, out of order
		"a b c":   {},
		"a b c x": {},
		"a c":     {1, 0, 1},
		"a b b c": {0, 1, 1},
		"a c b":   {0, 0, 1},
		"a b c d": {0, 0, 1},
	} {
		all := &measure.Counters{}
		entry{conv: "cnv_1", keys: []string{"a", "b", "c"}, unanswered: "x"}.check(strings.Fields(history), all)
		if got := [3]int64{all.Lost.Load(), all.Duplicated.Load(), all.OutOfOrder.Load()}; got != want {
			t.Errorf("%s: %v, want %v", history, got, want)
		}
	}
}
