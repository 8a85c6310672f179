// Package labelled remembers the series of a metric by their labels. The library of Prometheus checks and hashes the labels under a lock
// for each use, which costs more than the counting.
package labelled

import (
	"maps"
	"sync/atomic"
)

// Cache returns a function that has the results of series, which it calls about once for each key. There must be few keys.
func Cache[K comparable, S any](series func(K) S) func(K) S {
	var known atomic.Pointer[map[K]S]
	known.Store(&map[K]S{})
	return func(key K) S {
		before := known.Load()
		s, ok := (*before)[key]
		if !ok {
			s = series(key)
			after := maps.Clone(*before)
			after[key] = s
			known.CompareAndSwap(before, &after) // if another key was faster, the next call adds this one
		}
		return s
	}
}
