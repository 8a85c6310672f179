package heap

import (
	"bytes"
	"fmt"
	"os"
	"runtime"
	"strings"

	"golang.org/x/sys/unix"
)

// minHuge is the size from which a mapping gets huge pages. It leaves out the stacks of threads, which would take a huge page each.
const minHuge = 16 << 20

// prepared is the size of the heap that has huge pages from its first use on.
const prepared = 2 * headroom

// UseHugePages asks the kernel to back the heap and Pebble's memory with transparent huge pages, if it does so only on request. A node
// touches its memory all over, so this saves page faults and misses of the TLB. It must be called only once.
func UseHugePages() {
	mode, _ := os.ReadFile("/sys/kernel/mm/transparent_hugepage/enabled")
	if !bytes.Contains(mode, []byte("[madvise]")) {
		return
	}
	// The runtime maps the heap when it grows, and a new mapping has small pages until the kernel merges them. So the heap is mapped ahead,
	// without being touched.
	ahead := make([]byte, prepared)
	adviseAfterCollections()
	runtime.KeepAlive(ahead)
	runtime.GC()
}

// adviseAfterCollections marks the large mappings that exist now, and runs again after each collection.
func adviseAfterCollections() {
	maps, _ := os.ReadFile("/proc/self/maps") // without it, the pages stay small
	for _, m := range largeMappings(string(maps)) {
		_, _, _ = unix.Syscall(unix.SYS_MADVISE, m.start, m.end-m.start, unix.MADV_HUGEPAGE) // it may have been removed meanwhile
	}
	afterCollection(adviseAfterCollections)
}

type mapping struct{ start, end uintptr }

// largeMappings returns the large private mappings without a file, from the text of /proc/self/maps.
func largeMappings(maps string) (all []mapping) {
	for line := range strings.Lines(maps) {
		var m mapping
		if !strings.Contains(line, " rw-p 00000000 00:00 0") {
			continue
		}
		if _, err := fmt.Sscanf(line, "%x-%x", &m.start, &m.end); err == nil && m.end-m.start >= minHuge {
			all = append(all, m)
		}
	}
	return all
}
