package journal

import "sync/atomic"

// HighestNumber is the highest public number that a node has seen since it started. The store raises it with each row of SubNumbers
// that it applies, also in the shards that the node follows.
type HighestNumber struct{ atomic.Uint64 }

// Raise sets the number unless it is higher already.
func (h *HighestNumber) Raise(number uint64) {
	for old := h.Load(); old < number && !h.CompareAndSwap(old, number); {
		old = h.Load()
	}
}

// HighestNumber returns the number that all shards of the store share.
func (s *Store) HighestNumber() *HighestNumber { return &s.highestNumber }
