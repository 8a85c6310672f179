package heap

import (
	"fmt"
	"io/fs"
	"math"
	"path"
	"strings"
)

// Limit returns a limit for debug.SetMemoryLimit: 90 % of the memory that Linux allows the process, by its control groups and the size
// of the machine. root is the root of the file system. On other systems the result is math.MaxInt64, which is no limit.
func Limit(root fs.FS) int64 {
	limit := int64(math.MaxInt64)
	lower := func(file, format string, unit int64) {
		text, _ := fs.ReadFile(root, file) // a missing file and the value "max" set no limit
		var n int64
		if _, err := fmt.Sscanf(string(text), format, &n); err == nil && n > 0 {
			limit = min(limit, n*unit/10*9)
		}
	}
	lower("proc/meminfo", "MemTotal: %d", 1024)
	groups, _ := fs.ReadFile(root, "proc/self/cgroup")
	for line := range strings.Lines(string(groups)) {
		mount, file := "sys/fs/cgroup", "memory.max"
		group, found := strings.CutPrefix(line, "0::")
		if !found { // version 1
			mount, file = "sys/fs/cgroup/memory", "memory.limit_in_bytes"
			_, group, found = strings.Cut(line, ":memory:")
		}
		for dir := path.Join(mount, strings.TrimSpace(group)); found && strings.HasPrefix(dir, mount); dir = path.Dir(dir) {
			lower(path.Join(dir, file), "%d", 1)
		}
	}
	return limit
}
