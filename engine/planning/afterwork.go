package planning

import (
	"slices"
	"time"
)

// minAfterWork is the smallest sample that is used.
const minAfterWork = 30

// AfterWork is a sample of the times, in milliseconds and sorted, for which imported chats kept their slots after their end. A history shows
// such a time only if a customer was waiting for the slot.
type AfterWork []int64

// Mean returns the mean of the sample, and false if the sample is too small to be used.
func (w AfterWork) Mean() (time.Duration, bool) {
	var sum int64
	for _, ms := range w {
		sum += ms
	}
	return time.Duration(sum/int64(max(1, len(w)))) * time.Millisecond, len(w) >= minAfterWork
}

// estimate sets the after-chat work of the chats before some gaps, and returns the times that the gaps show exactly. Each of the others
// is drawn from those of the sample that fit the gap. Without one, it is the shortest possible time.
func (w AfterWork) estimate(gaps []gap) (seen AfterWork) {
	for _, g := range gaps {
		least, most := max(0, g.waiting.to-g.before.to), max(0, g.after.offered-g.before.to)
		if g.before.ended == nil || least > maxAfterWork {
			continue
		}
		g.before.ended.afterWork = least
		from, _ := slices.BinarySearch(w, least)
		to, _ := slices.BinarySearch(w, most+1)
		if g.after.waited && least == most {
			seen = append(seen, least)
		} else if from < to && len(w) >= minAfterWork {
			g.before.ended.afterWork = w[from+int(g.before.to/1000%int64(to-from))] // the second of its end serves as a random number
		}
	}
	return seen
}
