package heap

import (
	"os"
	"regexp"
	"runtime"
	"runtime/debug"
	"strconv"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

// advised returns the size of the mappings that are marked for huge pages.
func advised(t *testing.T) (size int) {
	text, err := os.ReadFile("/proc/self/smaps")
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range regexp.MustCompile(`(?s)\nSize: +(\d+) kB.*?\nVmFlags:([^\n]*)`).FindAllStringSubmatch(string(text), -1) {
		if kb, _ := strconv.Atoi(m[1]); strings.Contains(m[2], " hg") {
			size += kb << 10
		}
	}
	return size
}

func resident(t *testing.T) int {
	t.Helper()
	text, err := os.ReadFile("/proc/self/statm")
	if err != nil {
		t.Fatal(err)
	}
	pages, _ := strconv.Atoi(strings.Fields(string(text))[1])
	return pages * os.Getpagesize()
}

func TestHeapAndLaterMappingsGetHugePages(t *testing.T) {
	if mode, _ := os.ReadFile("/sys/kernel/mm/transparent_hugepage/enabled"); !strings.Contains(string(mode), "[madvise]") || !mayMapUnused() {
		t.Skip("the kernel does not give huge pages on request")
	}
	const prepared = maxPrepared
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(2 * prepared))
	debug.FreeOSMemory()
	before := resident(t)
	UseHugePages()
	if grown := resident(t) - before; grown > prepared/8 {
		t.Errorf("preparing %d MB has made %d MB resident", prepared>>20, grown>>20)
	}
	heap := advised(t)
	if heap < prepared {
		t.Fatalf("%d MB of the heap are marked, want %d", heap>>20, prepared>>20)
	}
	memtable, err := unix.Mmap(-1, 0, 64<<20, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_PRIVATE|unix.MAP_ANON)
	if err != nil {
		t.Fatal(err)
	}
	defer unix.Munmap(memtable)
	for late := time.Now().Add(time.Minute); advised(t) < heap+len(memtable); runtime.GC() { // it follows a collection, on another goroutine
		if time.Now().After(late) {
			t.Fatal("a mapping outside of the heap is not marked")
		}
	}
}
