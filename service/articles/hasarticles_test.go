package articles

import (
	"testing"
	"testing/synctest"
	"time"

	"parley/engine/id"
)

func TestHasArticlesCache(t *testing.T) {
	var cache hasArticlesCache
	start := time.Unix(1e9, 0)
	for _, step := range []struct {
		name    string
		inbox   byte
		changes uint64
		after   time.Duration
		has, ok bool
		want    bool
	}{
		{"first lookup", 1, 0, 0, false, true, false},
		{"cached", 1, 0, 0, true, true, false},
		{"another inbox", 2, 0, 0, true, true, true},
		{"changed at this node", 1, 1, 0, true, true, true},
		{"a failure keeps the answer", 1, 1, hasArticlesTTL, false, false, true},
		{"no retry at once", 1, 1, hasArticlesTTL, false, true, true},
		{"changed at another node", 1, 1, 2 * hasArticlesTTL, false, true, false},
	} {
		lookUp := func() (bool, bool) { return step.has, step.ok }
		got := cache.get(id.ID{step.inbox}, step.changes, start.Add(step.after), lookUp)
		if got != step.want {
			t.Errorf("%s: got %t", step.name, got)
		}
	}
}

func TestHasArticlesInARush(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const customers = 100
		var cache hasArticlesCache
		// All wait for the first lookup, and only one waits for the next.
		for _, wantWaiting := range []int{customers, 1} {
			result := make(chan bool)
			answers := make(chan bool, customers)
			lookUp := func() (bool, bool) { return <-result, true }
			for range customers {
				go func() { answers <- cache.get(id.ID{1}, 0, time.Now(), lookUp) }()
			}
			synctest.Wait()
			if waiting := customers - len(answers); waiting != wantWaiting {
				t.Errorf("%d customers wait, want %d", waiting, wantWaiting)
			}
			result <- true // a second lookup would never end
			for range customers {
				if !<-answers {
					t.Error("a customer is told of no articles")
				}
			}
			time.Sleep(hasArticlesTTL)
		}
	})
}
