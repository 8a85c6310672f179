package report

import (
	"maps"
	"math"
	"math/bits"
	"slices"
)

const (
	// A histogram has 2^(subBits+extra) buckets for each power of two. The numbers of buckets are exchanged between nodes and must not change.
	subBits = 4
	// MaxExtraBits is the precision at which a bucket is at most 1/1024 of its values wide.
	MaxExtraBits = 6
	// maxBuckets is the number of buckets in all rows above which a table gives up extra bits. So the precision of a report depends only on its
	// values, and not on the nodes that count them.
	maxBuckets = 200_000
)

// bucketOf returns the number of the bucket that contains a value.
func bucketOf(value int64, extra uint32) uint32 {
	v, sub := uint64(max(value, 0)), int(subBits+extra)
	shift := max(bits.Len64(v)-sub-1, 0)
	return uint32(shift)<<sub + uint32(v>>shift)
}

// rangeOf returns the lowest value of a bucket, and its width.
func rangeOf(n, extra uint32) (low, width int64) {
	sub := subBits + extra
	shift := max(n>>sub, 1) - 1
	return int64(n-shift<<sub) << shift, 1 << shift
}

// addValues adds a value to the histogram of a row, count times.
func (t *Table) addValues(r *row, value int64, count uint64) {
	n := bucketOf(value, t.extraBits)
	if r.histogram[n] == 0 {
		t.buckets++
	}
	r.histogram[n] += count
	for t.buckets > maxBuckets && t.extraBits > 0 {
		t.coarsen(t.extraBits - 1)
	}
}

// addHistogram adds the histogram of another table's row.
func (t *Table) addHistogram(to *row, from *Row) {
	if len(from.Histogram) > 0 && from.ExtraBits < t.extraBits {
		t.coarsen(from.ExtraBits)
	}
	for _, b := range from.Histogram {
		low, _ := rangeOf(b.N, from.ExtraBits)
		t.addValues(to, low, b.Count)
	}
}

// coarsen joins the buckets of all rows to those of a lower precision.
func (t *Table) coarsen(extra uint32) {
	t.buckets = 0
	for _, r := range t.rows {
		joined := map[uint32]uint64{}
		for n, count := range r.histogram {
			low, _ := rangeOf(n, t.extraBits)
			joined[bucketOf(low, extra)] += count
		}
		r.histogram, t.buckets = joined, t.buckets+len(joined)
	}
	t.extraBits = extra
}

// putHistogram copies the histogram into the exported row.
func (r *row) putHistogram(extra uint32) {
	for _, n := range slices.Sorted(maps.Keys(r.histogram)) {
		r.Histogram, r.ExtraBits = append(r.Histogram, &Bucket{N: n, Count: r.histogram[n]}), extra
	}
}

// Mean returns the mean of the values.
func (x *Row) Mean() float64 {
	if x.Count == 0 {
		return 0
	}
	return float64(x.Sum) / float64(x.Count)
}

// Percentile returns the lowest value that so many percent of the values do not exceed (the nearest rank).
func (x *Row) Percentile(percent uint64) int64 {
	return x.at(max((x.Count*percent+99)/100, 1) - 1)
}

// Median returns the middle value, or the rounded mean of the two in the middle.
func (x *Row) Median() int64 {
	if x.Count == 0 {
		return 0
	}
	return (x.at((x.Count-1)/2) + x.at(x.Count/2) + 1) / 2
}

// at estimates the value that has rank values before it. The values of a bucket are taken as evenly spread, so that the result does not move
// in steps. Without extra bits it is the middle of the bucket, which keeps the error within 1/32 there too.
func (x *Row) at(rank uint64) int64 {
	if rank+1 >= x.Count {
		return x.Longest
	}
	for _, b := range x.Histogram {
		if rank >= b.Count {
			rank -= b.Count
			continue
		}
		low, width := rangeOf(b.N, x.ExtraBits)
		position := 0.5
		if x.ExtraBits > 0 {
			position = (float64(rank) + 0.5) / float64(b.Count)
		}
		return min(low+int64(math.Round(position*float64(width-1))), x.Longest)
	}
	return 0
}
