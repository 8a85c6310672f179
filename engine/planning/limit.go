package planning

import (
	"slices"

	"parley/engine/id"
)

// The shares of an agent's assignments up to which the highest numbers of chats at once are noise.
const (
	strayShare = 0.02 // always
	rareShare  = 0.1  // if the agent usually let customers wait instead
)

// minPassedOver is how often the agent must have let a customer wait, for each rare overlap.
const minPassedOver = 4

// estimateLimit returns how many chats an agent of some queues could hold at once. The holds are in
// order of their beginning.
//
// A log has overlaps that no capacity explains, such as those of a consultation or a shared login. In
// a quiet centre, real overlaps are rare too. The waits tell them apart: an agent with a free slot
// would have taken the customers who waited.
func estimateLimit(holds []pastHold, queues []id.ID, waits backlog) int {
	levels := levelsOf(holds)
	limit := slices.Max(levels)
	// By level: the holds that began at it, and those of them during which a customer waited.
	taken, passedOver := make([]int, limit+1), make([]int, limit+1)
	for i, h := range holds {
		taken[levels[i]]++
		if !waits.within(span{h.from, h.to}, queues).empty() {
			passedOver[levels[i]]++
		}
	}
	for overlaps := 0; limit > 1; limit-- {
		overlaps += taken[limit]
		part := share(overlaps, len(holds))
		if part > strayShare && (part > rareShare || passedOver[limit-1] < minPassedOver*overlaps) {
			break
		}
	}
	return limit
}

// levelsOf returns how many chats an agent had when each hold began, including that one. It ignores
// overlaps of a second, which come from rounded times.
func levelsOf(holds []pastHold) (levels []int) {
	var ends []int64 // sorted
	for _, h := range holds {
		ended, _ := slices.BinarySearch(ends, h.from+1000+1)
		n, _ := slices.BinarySearch(ends[ended:], h.to)
		ends = slices.Insert(ends[ended:], n, h.to)
		levels = append(levels, len(ends))
	}
	return levels
}
