//go:build !linux

package search

func (v *view) releasePages() {}
