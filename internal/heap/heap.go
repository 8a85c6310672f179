// Package heap paces the garbage collector of a node, and chooses the size of its pages.
package heap

import (
	"runtime"
	"runtime/debug"
	"runtime/metrics"
)

// headroom is the least growth of the heap between two collections. By default the heap may only double, so a busy node with a small
// heap would collect several times a second.
const headroom = 100 << 20

// defaultMinimum is the heap size below which the runtime does not collect at 100 percent. It scales with the percentage.
const defaultMinimum = 4 << 20

// scanFactor is the growth of the heap for each byte that a collection has to scan. The cost of a collection follows these bytes. The
// runtime's own rule also doubles caches and write buffers, which have no pointers and cost the collector nearly nothing.
const scanFactor = 2

// KeepHeadroom lets the heap grow between collections by twice the memory that has pointers, and by at least 100 MB, for the rest of the
// process. It sets the collector's percentage for the present heap, and runs again after each collection. GOMEMLIMIT still applies. It must
// be called only once.
func KeepHeadroom() {
	sizes := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/gc/scan/heap:bytes"}, {Name: "/gc/scan/stack:bytes"}, {Name: "/gc/scan/globals:bytes"}}
	metrics.Read(sizes)
	live, roots := sizes[0].Value.Uint64(), sizes[2].Value.Uint64()+sizes[3].Value.Uint64()
	scanned := min(sizes[1].Value.Uint64(), live) // it includes what was allocated since the collection
	growth := max(headroom, scanFactor*(scanned+roots))
	debug.SetGCPercent(int(max(1, 100*growth/max(live+roots, defaultMinimum))))
	afterCollection(KeepHeadroom)
}

// afterCollection calls f after the next collection.
func afterCollection(f func()) {
	runtime.AddCleanup(new(*byte), func(struct{}) { f() }, struct{}{}) // with a pointer, the object shares its block with no other
}
