package dispatch

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
)

// TestNoRunWaitsForAnother schedules more runs that block than there are idle goroutines, twice, so that the second round meets those that were kept.
func TestNoRunWaitsForAnother(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var p Pool
		defer p.Close()
		for range 2 {
			var begun atomic.Int32
			release := make(chan struct{})
			for range 3 * mostIdle {
				p.Go(Func(func() {
					begun.Add(1)
					<-release
				}))
			}
			synctest.Wait()
			if got := begun.Load(); got != 3*mostIdle {
				t.Errorf("%d runs have begun, want %d", got, 3*mostIdle)
			}
			close(release)
			synctest.Wait()
		}
	})
}

// TestEveryRunIsExecutedOnce closes the pool while runs schedule further ones.
func TestEveryRunIsExecutedOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var p Pool
		var counts [4000]atomic.Int32
		for i := 0; i < len(counts); i += 2 {
			p.Go(Func(func() {
				counts[i].Add(1)
				p.Go(Func(func() { counts[i+1].Add(1) }))
			}))
		}
		p.Close()
		synctest.Wait()
		for i := range counts {
			if got := counts[i].Load(); got != 1 {
				t.Fatalf("run %d was executed %d times", i, got)
			}
		}
	})
}
