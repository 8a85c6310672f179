//go:build !linux

package heap

// UseHugePages does nothing, because only Linux has transparent huge pages.
func UseHugePages() {}
