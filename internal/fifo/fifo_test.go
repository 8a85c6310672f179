package fifo

import (
	"slices"
	"testing"

	"pgregory.net/rapid"
)

// Two queues share a pool. Each behaves as a slice does, and keeps nothing that was removed.
func TestQueuesAgainstSlices(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var pool Pool[int]
		var queues [2]Queue[int]
		var models [2][]int
		which, next := rapid.IntRange(0, 1), 0
		t.Repeat(map[string]func(*rapid.T){
			"push": func(t *rapid.T) {
				i := which.Draw(t, "queue")
				for range rapid.IntRange(1, 5).Draw(t, "items") {
					next++
					queues[i].Push(&pool, next)
					models[i] = append(models[i], next)
				}
			},
			"pop": func(t *rapid.T) {
				i := which.Draw(t, "queue")
				for range rapid.IntRange(0, len(models[i])).Draw(t, "items") {
					if got := queues[i].Pop(); got != models[i][0] {
						t.Fatalf("got %d, want %d", got, models[i][0])
					}
					models[i] = models[i][1:]
				}
			},
			"truncate": func(t *rapid.T) {
				i := which.Draw(t, "queue")
				n := rapid.IntRange(0, len(models[i])).Draw(t, "kept")
				queues[i].Truncate(n)
				models[i] = models[i][:n]
			},
			"": func(t *rapid.T) {
				for i, q := range queues {
					if !slices.Equal(q.Items(), models[i]) || (q.buffer == nil) != (len(models[i]) == 0) {
						t.Fatalf("the queue has %v in %v, want %v", q.Items(), q.buffer, models[i])
					}
					if q.buffer == nil {
						continue
					}
					if all := slices.DeleteFunc(slices.Clone(q.items[:cap(q.items)]), func(n int) bool { return n == 0 }); len(all) != q.Len() {
						t.Fatalf("the memory of %v has %v", q.Items(), all)
					}
				}
			},
		})
	})
}

func TestAQueueThatIsNeverEmptyDoesNotGrow(t *testing.T) {
	var pool Pool[int]
	var q Queue[int]
	for i := range 10_000 {
		if q.Push(&pool, i); i >= 10 {
			q.Pop()
		}
	}
	if cap(q.items) > 64 {
		t.Errorf("room for %d items, of which %d are used", cap(q.items), q.Len())
	}
}
