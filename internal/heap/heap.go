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

// KeepHeadroom lets the heap grow by at least 100 MB between collections, for the rest of the process. It sets the collector's percentage
// for the present size of the heap, and runs again after each collection. GOMEMLIMIT still applies. It must be called only once.
func KeepHeadroom() {
	sizes := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/gc/scan/stack:bytes"}, {Name: "/gc/scan/globals:bytes"}}
	metrics.Read(sizes)
	var base uint64
	for _, s := range sizes {
		base += s.Value.Uint64()
	}
	debug.SetGCPercent(percent(base))
	afterCollection(KeepHeadroom)
}

// afterCollection calls f after the next collection.
func afterCollection(f func()) {
	runtime.AddCleanup(new(*byte), func(struct{}) { f() }, struct{}{}) // with a pointer, the object shares its block with no other
}

// percent returns the growth in percent of base, which is the live heap with stacks and global variables.
func percent(base uint64) int {
	return max(100, int(100*headroom/max(base, defaultMinimum)))
}
