package search

import (
	"syscall"

	zap "github.com/blevesearch/zapx/v16"
)

// releasePages takes the mapped files of a view out of the resident memory of the process, which would otherwise grow with every page that was
// ever read. The pages stay in the cache of the kernel.
func (v *view) releasePages() {
	for _, s := range v.segments {
		if file, mapped := s.Segment().(*zap.Segment); mapped {
			_ = syscall.Madvise(file.Data(), syscall.MADV_DONTNEED) // only advice
		}
	}
}
