// Package heap paces the garbage collector of a node, and chooses the size of its pages.
package heap

import (
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"time"
)

// headroom is the least growth of the heap between two collections. By default the heap may only double, so a busy node with a small
// heap would collect several times a second.
const headroom = 100 << 20

// defaultMinimum is the heap size below which the runtime does not collect at 100 percent. It scales with the percentage.
const defaultMinimum = 4 << 20

// scanFactor is the growth of the heap for each byte that a collection has to scan. The cost of a collection follows these bytes. The
// runtime's own rule also doubles caches and write buffers, which have no pointers and cost the collector nearly nothing.
const scanFactor = 2

// A node that allocates its growth in less than busyInterval gets more, up to busyFactor times as much. At its limit it
// would otherwise spend a seventh of its CPU time on collections.
const (
	busyInterval = 5 * time.Second
	busyFactor   = 2
)

// KeepHeadroom lets the heap grow between collections by twice the memory that has pointers and by at least 100 MB, and
// under load by up to twice that. It sets the collector's percentage after each collection, for the rest of the
// process. GOMEMLIMIT still applies. It must be called only once.
func KeepHeadroom(clock func() time.Time) { pace(clock, clock(), 0) }

// pace gets the time of its previous call, and the bytes that were allocated until then.
func pace(clock func() time.Time, previous time.Time, allocatedBefore uint64) {
	sizes := []metrics.Sample{
		{Name: "/gc/heap/live:bytes"}, {Name: "/gc/scan/heap:bytes"}, {Name: "/gc/scan/stack:bytes"},
		{Name: "/gc/scan/globals:bytes"}, {Name: "/gc/heap/allocs:bytes"},
	}
	metrics.Read(sizes)
	now, allocated := clock(), sizes[4].Value.Uint64()
	live, roots := sizes[0].Value.Uint64(), sizes[2].Value.Uint64()+sizes[3].Value.Uint64()
	scanned := min(sizes[1].Value.Uint64(), live) // it includes what was allocated since the collection
	growth := growthFor(scanned+roots, allocated-allocatedBefore, now.Sub(previous))
	debug.SetGCPercent(int(max(1, 100*growth/max(live+roots, defaultMinimum))))
	afterCollection(func() { pace(clock, now, allocated) })
}

// growthFor returns by how many bytes the heap may grow, after a cycle in which so many were allocated.
func growthFor(scanned, allocated uint64, cycle time.Duration) uint64 {
	least := max(headroom, scanFactor*scanned)
	if allocated < headroom/2 { // the collection was forced, or the process has just started
		return least
	}
	needed := float64(allocated) * busyInterval.Seconds() / max(cycle, time.Millisecond).Seconds()
	return min(max(least, uint64(needed)), busyFactor*least)
}

// afterCollection calls f after the next collection.
func afterCollection(f func()) {
	runtime.AddCleanup(new(*byte), func(struct{}) { f() }, struct{}{}) // with a pointer, the object shares its block with no other
}
