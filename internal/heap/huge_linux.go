package heap

import (
	"bytes"
	"fmt"
	"math"
	"os"
	"runtime/debug"
	"strings"

	"golang.org/x/sys/unix"
)

// minHuge is the size from which a mapping gets huge pages. It leaves out the stacks of threads, which would take a huge page each.
const minHuge = 16 << 20

// maxPrepared bounds the part of the heap that has huge pages from its first use on.
const maxPrepared = min(2<<30, math.MaxInt/4)

// UseHugePages asks the kernel to back the heap and Pebble's memory with transparent huge pages, if it does so only on request. A node
// touches its memory all over, so this saves page faults and misses of the TLB. It must be called only once, after the memory limit is set
// and before KeepHeadroom.
func UseHugePages() {
	mode, _ := os.ReadFile("/sys/kernel/mm/transparent_hugepage/enabled")
	if !bytes.Contains(mode, []byte("[madvise]")) {
		return
	}
	mapAhead(min(maxPrepared, debug.SetMemoryLimit(-1)/2))
	adviseAfterCollections()
}

// mapAhead makes the runtime map address space for the heap, without touching it. A later mapping has small pages until the kernel
// merges them, which by default takes ten minutes for each gigabyte.
func mapAhead(size int64) {
	if !mayMapUnused() {
		return
	}
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	pieces := make([][]byte, size/minHuge) // the runtime clears all of an allocation that begins in memory which it has used before
	for i := range pieces {
		pieces[i] = make([]byte, minHuge)
	}
	clear(pieces)
	debug.FreeOSMemory() // or they would count towards the memory limit
}

// mayMapUnused reports whether address space is free of charge until it is touched.
func mayMapUnused() bool {
	for _, resource := range []int{unix.RLIMIT_AS, unix.RLIMIT_DATA} {
		var limit unix.Rlimit
		if err := unix.Getrlimit(resource, &limit); err != nil || limit.Cur != unix.RLIM_INFINITY {
			return false
		}
	}
	overcommit, err := os.ReadFile("/proc/sys/vm/overcommit_memory")
	return err == nil && !bytes.HasPrefix(overcommit, []byte("2"))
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
