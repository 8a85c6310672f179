package centrefile

import (
	"slices"

	"parley/engine/centre"
)

// orderStep leaves room between rules, as the server does.
const orderStep = 500

// place gives rules or policies the order of the files. As many as possible keep their numbers, so that moving one rule is one write.
// present has those of the centre in their order.
func place(entries []*entry, present []*object) {
	kept := longestRun(entries, present)
	previous, from := int64(0), 0
	for _, to := range append(kept, len(entries)) {
		next := int64(centre.MaxRuleOrder + 1)
		if to < len(entries) {
			next = entries[to].old.order
			entries[to].order = next
		}
		step := min(orderStep, (next-previous)/int64(to-from+1))
		if step == 0 && to > from {
			for i, e := range entries {
				e.order = int64(i+1) * orderStep
			}
			return
		}
		for i, e := range entries[from:to] {
			e.order = previous + int64(i+1)*step
		}
		previous, from = next, to+1
	}
}

// longestRun returns the indexes of the most entries that are in the same order in the centre.
func longestRun(entries []*entry, present []*object) (run []int) {
	rank, length, before, last := make([]int, len(entries)), make([]int, len(entries)), make([]int, len(entries)), -1
	for i, e := range entries {
		if rank[i], before[i] = slices.Index(present, e.old), -1; rank[i] < 0 {
			continue
		}
		length[i] = 1
		for j := range i {
			if rank[j] < rank[i] && length[j] >= length[i] {
				length[i], before[i] = length[j]+1, j
			}
		}
		if last < 0 || length[i] > length[last] {
			last = i
		}
	}
	for ; last >= 0; last = before[last] {
		run = append(run, last)
	}
	slices.Reverse(run)
	return run
}
