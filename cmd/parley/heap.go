package main

import (
	"os"
	"runtime/debug"
	"strings"
	"sync"

	"parley/internal/heap"
)

// tuneHeap prepares the process for the load of a node, or of a benchmark's clients. The runtime's own variables take precedence.
var tuneHeap = sync.OnceFunc(func() {
	env := environ()
	if env["GOMEMLIMIT"] == "" {
		debug.SetMemoryLimit(heap.Limit(os.DirFS("/")))
	}
	if !strings.Contains(env["GODEBUG"], "disablethp=1") {
		heap.UseHugePages()
	}
	if env["GOGC"] == "" {
		heap.KeepHeadroom(wallClock)
	}
})
