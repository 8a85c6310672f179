package rebalancer

import (
	"strings"
	"testing"

	"parley/cluster/member"
)

// The version can be raised to the highest one that all nodes support. Nodes that do not report are counted with what was last
// known.
func TestRaisable(t *testing.T) {
	node := func(name string, newest int, alive bool) member.Member {
		return member.Member{Name: name, Newest: newest, Alive: alive}
	}
	a, b, quiet := node("a", 2, true), node("b", 3, true), node("q", 0, false)
	for _, c := range []struct {
		name    string
		all     []member.Member
		without bool
		to      int
		says    string
	}{
		{"the least of all", []member.Member{b, a}, false, 2, ""},
		{"one that does not tell, first", []member.Member{quiet, a, b}, false, 0, "q does not tell what it knows and is gone"},
		{"one that does not tell, last", []member.Member{a, b, quiet}, false, 0, "q does not tell what it knows and is gone"},
		{"left out, for it is gone", []member.Member{quiet, a, b}, true, 2, ""},
		{"nobody is left", []member.Member{quiet}, true, 0, "not all nodes"},
	} {
		t.Run(c.name, func(t *testing.T) {
			to, err := raisable(member.View{Members: c.all}, VersionRaise{From: 1, WithoutGone: c.without})
			if to != c.to || (err == nil) != (c.says == "") || err != nil && !strings.Contains(err.Error(), c.says) {
				t.Errorf("to %d, %v", to, err)
			}
		})
	}
}
