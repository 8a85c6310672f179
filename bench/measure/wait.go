package measure

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"
)

// ErrPatience is returned when a wait has reached its limit.
var ErrPatience = errors.New("nothing came in time")

// Await receives a value. Errors: ErrPatience, and that of the context.
func Await[T any](ctx context.Context, from <-chan T, patience time.Duration) (T, error) {
	select {
	case v := <-from: // it is often there already, which saves the timer
		return v, nil
	default:
	}
	timer := time.NewTimer(patience)
	defer timer.Stop()
	var none T
	select {
	case v := <-from:
		return v, nil
	case <-timer.C:
		return none, ErrPatience
	case <-ctx.Done():
		return none, ctx.Err()
	}
}

// AtOnce is how many clients are set up, or check their conversations, at the same time.
const AtOnce = 64

// ForAll calls f for each number below n, for some at a time, until the first error.
func ForAll(stage string, n int, progress Progress, f func(i int) error) error {
	var done atomic.Int64
	group, failed := errgroup.WithContext(context.Background())
	group.SetLimit(AtOnce)
	for i := 0; i < n && failed.Err() == nil; i++ {
		group.Go(func() error {
			defer done.Add(1)
			return f(i)
		})
		progress(stage, int(done.Load()), n)
	}
	defer progress(stage, n, n)
	return group.Wait()
}
