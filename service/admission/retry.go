package admission

import (
	"math/rand/v2"
	"time"
)

// The range of the time after which a refused client is asked to try again. Clients wait up to 30 s between connections anyway.
const (
	minRetry = time.Second
	maxRetry = 30 * time.Second
)

// retrySchedule spreads the next attempts of refused clients over the time that the node needs to admit all of them. With a fixed delay,
// refusing them again and again would take a growing share of the CPU.
type retrySchedule struct {
	rand *rand.Rand
	end  time.Time // at which all who were refused could have been admitted
}

// next returns the delay for one more client. each is the time between two admissions.
func (s *retrySchedule) next(now time.Time, each time.Duration) time.Duration {
	backlog := min(max(0, s.end.Sub(now))+each, maxRetry-2*minRetry)
	s.end = now.Add(backlog)
	return minRetry + backlog/2 + time.Duration(s.rand.Int64N(int64(minRetry+backlog/2)))
}
