package report

import "math/bits"

// A histogram has 16 buckets for each power of two, so its buckets are at most 1/16 of their values wide. The numbers of buckets are
// exchanged between nodes and must not change.
const subBits = 4

// bucketOf returns the number of the bucket that contains a value. Values below 32 have one each.
func bucketOf(value int64) uint32 {
	v := uint64(max(value, 0))
	shift := max(bits.Len64(v)-subBits-1, 0)
	return uint32(shift)<<subBits + uint32(v>>shift)
}

// middleOf returns the middle of a bucket.
func middleOf(n uint32) int64 {
	if n < 2<<subBits {
		return int64(n)
	}
	shift := n>>subBits - 1
	low := int64(n-shift<<subBits) << shift
	return low + (int64(1)<<shift-1)/2
}
