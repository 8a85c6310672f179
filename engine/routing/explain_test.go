package routing_test

import (
	"testing"

	"parley/engine/centre"
	"parley/engine/routing"
)

// The reason does not depend on how many members come before the one who matters. The pool does not know the conversation yet.
func TestExplainInALargeQueue(t *testing.T) {
	p, w := routing.NewPool(), requiring(waits(10_001, sales, 1), &centre.Requirement{Name: "German"})
	put := func(agent uint64, level int32, accepting bool, room int) {
		c := free(agent, sales)
		c.Skills, c.Accepting, c.Room = centre.Levels{"tents": 1}, accepting, room
		if level > 0 {
			c.Skills["german"] = level
		}
		p.PutCandidate(c)
	}
	expect := func(want routing.Explanation_Cause) {
		t.Helper()
		if e := p.Explain(w, now); e.Cause != want || len(e.Excluded) != 20 || e.Excluded[0].Reason != routing.Reason_NOT_ACCEPTING {
			t.Errorf("%v, want %s", e, want)
		}
	}
	for agent := range uint64(1000) {
		put(1+agent, 1, false, 1)
	}
	put(2000, 0, true, 1)
	expect(routing.Explanation_NOBODY_ACCEPTS)
	put(1000, 1, true, 0)
	expect(routing.Explanation_NO_ROOM)
	put(999, 1, true, 1)
	expect(routing.Explanation_ITS_TURN)
}
