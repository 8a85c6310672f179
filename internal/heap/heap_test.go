package heap

import (
	"runtime"
	"runtime/metrics"
	"testing"
	"time"
)

// TestHeadroom keeps heaps of several sizes alive, and reads how far the runtime lets each of them grow.
func TestHeadroom(t *testing.T) {
	KeepHeadroom(time.Now)
	for _, c := range []struct{ live, pointers, growth uint64 }{{20 << 20, 0, headroom}, {400 << 20, 0, headroom}, {0, 80 << 20, 160 << 20}, {0, 0, headroom}} {
		kept, scanned := make([]byte, c.live), make([]*byte, c.pointers/8)
		sizes := []metrics.Sample{{Name: "/gc/heap/goal:bytes"}, {Name: "/gc/heap/live:bytes"}}
		for late := time.Now().Add(time.Minute); ; { // the adjustment follows a collection, on another goroutine
			runtime.GC()
			metrics.Read(sizes)
			growth := sizes[0].Value.Uint64() - sizes[1].Value.Uint64()
			if growth > c.growth*9/10 && growth < c.growth*11/10 {
				break
			}
			if time.Now().After(late) {
				t.Fatalf("a heap of %d MB may grow by %d MB, want %d", c.live>>20, growth>>20, c.growth>>20)
			}
		}
		runtime.KeepAlive(kept)
		runtime.KeepAlive(scanned)
	}
}

func TestGrowthUnderLoad(t *testing.T) {
	const mb = 1 << 20
	for _, c := range []struct {
		name               string
		scanned, allocated uint64
		cycle              time.Duration
		want               uint64
	}{
		{"calm", 200 * mb, 400 * mb, time.Minute, 400 * mb},
		{"busy", 200 * mb, 400 * mb, 4 * time.Second, 500 * mb},
		{"at the limit", 200 * mb, 400 * mb, time.Second, 800 * mb},
		{"a forced collection", 200 * mb, mb, time.Millisecond, 400 * mb},
	} {
		if got := growthFor(c.scanned, c.allocated, c.cycle); got != c.want {
			t.Errorf("%s: %d MB, want %d", c.name, got/mb, c.want/mb)
		}
	}
}
