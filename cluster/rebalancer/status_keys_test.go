package rebalancer_test

import (
	"strings"
	"testing"

	"parley/cluster/link/keys"
	"parley/cluster/member"
	"parley/cluster/rebalancer"
)

func TestStatusOfKeys(t *testing.T) {
	has := func(uses string, accepts ...string) keys.Fingerprints {
		return keys.Fingerprints{Uses: uses, Accepts: accepts}
	}
	both := func(f keys.Fingerprints) *keys.Summary { return &keys.Summary{Authority: f, Gossip: f} }
	files := map[string]*keys.Summary{
		"before": both(has("1", "1")), "trust": both(has("1", "1", "2")), "use": both(has("2", "1", "2")), "drop": both(has("2", "2")),
		"other": both(has("1", "1", "3")), "mixed": {Authority: has("1", "1", "2"), Gossip: has("2", "1", "2")},
	}
	for _, c := range []struct {
		nodes string
		safe  bool
		want  string
	}{
		{"before before down", false, "keys: authority 1 and gossip key 1 on a, b\n"},
		{"trust trust before", false, "keys: phase trust; the next phase is not safe yet: c is behind"},
		{"trust trust trust replaced", true, "all nodes are in the phase trust, and the next one is safe: parley cluster rotate-keys use\n"},
		{"trust trust down", false, "c is down: start it"},
		{"trust trust silent", false, "c has not reported its keys"},
		{"trust trust older", false, "c runs a release that cannot replace keys"},
		{"trust trust other", false, "c has keys of another rotation"},
		{"trust use use", false, "keys: phase use; the next phase is not safe yet: a is behind"},
		{"use trust before", false, "b is behind"},
		{"use trust before", false, "c has missed a phase"},
		{"use use mixed", false, "c is behind"},
		{"use use use", true, "the next one is safe: parley cluster rotate-keys drop\n"},
		{"drop use drop", false, "a        2          -             2           -\nb        2          1             2           1\n"},
		{"drop use drop", false, "keys: phase drop; the rotation is not complete: b is behind"},
		{"drop drop drop", false, "keys: authority 2 and gossip key 2 on a, b, c\n"},
	} {
		var view member.View
		var reports []rebalancer.Report
		for i, state := range strings.Fields(c.nodes) {
			info := member.Info{ID: nodeID(byte(i + 1)), Name: string(rune('a' + i)), State: member.Serving}
			m := member.Member{Info: info, Alive: state != "down", Replaced: state == "replaced"}
			view.Members = append(view.Members, m)
			if files[state] != nil || state == "older" {
				reports = append(reports, rebalancer.Report{Node: m.ID, Keys: files[state]})
			}
		}
		s := rebalancer.Combine(2, view, reports, statusNow)
		var text strings.Builder
		if err := s.Text(&text); err != nil {
			t.Fatal(err)
		}
		if safe := s.Rotation != nil && s.Rotation.Safe; safe != c.safe || !strings.Contains(text.String(), c.want) {
			t.Errorf("%s: safe is %v, want %v and %q in\n%s", c.nodes, safe, c.safe, c.want, &text)
		}
	}
}
