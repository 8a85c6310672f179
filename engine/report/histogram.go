package report

import (
	"encoding/binary"
	"iter"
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
	// maxPending is the number of values at which a table sorts them into buckets.
	maxPending = 1 << 19
)

// bucketOf returns the number of the bucket that contains a value.
func bucketOf(value int64, extra uint32) uint32 {
	v, sub := uint64(max(value, 0)), (subBits+extra)&31 // the masks spare the checks of large shifts
	shift := uint32(bits.Len64(v|1<<sub)) - 1 - sub
	return shift<<sub + uint32(v>>(shift&63))
}

// rangeOf returns the lowest value of a bucket, and its width.
func rangeOf(n, extra uint32) (low, width int64) {
	sub := subBits + extra
	shift := max(n>>sub, 1) - 1
	return int64(n-shift<<sub) << shift, 1 << shift
}

// coarseBucket returns the bucket that contains a bucket of a precision that is not lower.
func coarseBucket(n, from, to uint32) uint32 {
	for extra := from; extra > to; extra-- {
		exact := uint32(1) << ((subBits + extra) & 31) // so many buckets keep their width of 1
		n = min(n, (n+exact)/2)
	}
	return n
}

// bucket is a Bucket without the weight of a message.
type bucket struct {
	n     uint32
	count uint64
}

// addValues adds values to a row. A few wait for countPending, because the whole histogram is rewritten.
func (t *Table) addValues(r *row, values ...int64) {
	sum, longest := r.Sum, r.Longest
	for _, value := range values {
		sum += value
		longest = max(longest, value)
	}
	r.Sum, r.Longest = sum, longest
	if len(values) > len(r.histogram)/4 {
		t.countValues(r, values)
		return
	}
	r.pending = append(r.pending, values...)
	t.pending += len(values)
	if t.pending >= maxPending {
		t.countPending()
	}
}

// countPending moves the pending values into the histograms.
func (t *Table) countPending() {
	for _, r := range t.rows {
		if len(r.pending) > 0 {
			t.countValues(r, r.pending)
			r.pending = r.pending[:0]
		}
	}
	t.pending = 0
}

func (t *Table) countValues(r *row, values []int64) {
	t.setHistogram(r, t.counter.add(r.histogram, values, t.extraBits))
}

// setHistogram replaces that of a row, and gives up precision until all are small enough.
func (t *Table) setHistogram(r *row, histogram []bucket) {
	t.buckets += len(histogram) - len(r.histogram)
	r.histogram = histogram
	for t.buckets > maxBuckets && t.extraBits > 0 {
		t.coarsen(t.extraBits - 1)
	}
}

// bucketCounter sorts values into buckets. All counts are zero after add.
type bucketCounter struct {
	counts []uint64 // by the number of the bucket
	used   []uint64 // a bit for each count that is not zero
}

// add returns a histogram with more values. It reuses the memory of the old one.
func (c *bucketCounter) add(histogram []bucket, values []int64, extra uint32) []bucket {
	for _, b := range histogram {
		c.count(b.n, b.count)
	}
	for _, value := range values {
		c.count(bucketOf(value, extra), 1)
	}
	size := 0
	for _, word := range c.used {
		size += bits.OnesCount64(word)
	}
	histogram = slices.Grow(histogram[:0], size)
	for i, word := range c.used {
		for ; word != 0; word &= word - 1 {
			n := i*64 + bits.TrailingZeros64(word)
			histogram = append(histogram, bucket{uint32(n), c.counts[n]})
			c.counts[n] = 0
		}
	}
	clear(c.used)
	return histogram
}

func (c *bucketCounter) count(n uint32, count uint64) {
	if int(n) >= len(c.counts) {
		c.grow(int(n/64) + 1)
	}
	c.counts[n] += count
	c.used[n/64] |= 1 << (n % 64)
}

func (c *bucketCounter) grow(words int) {
	c.used = append(c.used, make([]uint64, words-len(c.used))...)
	c.counts = append(c.counts, make([]uint64, words*64-len(c.counts))...)
}

// addHistogram adds a histogram of any precision to a row.
func (t *Table) addHistogram(to *row, added []bucket, extra uint32) {
	if len(added) == 0 {
		return
	}
	if extra < t.extraBits {
		t.coarsen(extra)
	}
	for _, b := range added {
		t.counter.count(coarseBucket(b.n, extra, t.extraBits), b.count)
	}
	t.setHistogram(to, t.counter.add(to.histogram, nil, t.extraBits))
}

// coarsen joins the buckets of all rows to those of a lower precision.
func (t *Table) coarsen(extra uint32) {
	t.buckets = 0
	for _, r := range t.rows {
		r.histogram = coarsened(r.histogram, t.extraBits, extra)
		t.buckets += len(r.histogram)
	}
	t.extraBits = extra
}

// coarsened joins ascending buckets in place to those of a precision that is not higher.
func coarsened(histogram []bucket, from, to uint32) []bucket {
	joined := histogram[:0]
	for _, b := range histogram {
		n, last := coarseBucket(b.n, from, to), len(joined)-1
		if last >= 0 && joined[last].n == n {
			joined[last].count += b.count
		} else {
			joined = append(joined, bucket{n, b.count})
		}
	}
	return joined
}

// putHistogram copies the histogram into the exported row.
func (r *row) putHistogram(extra uint32, packed bool) {
	if len(r.histogram) == 0 {
		return
	}
	r.ExtraBits, r.Histogram, r.PackedHistogram = extra, nil, nil
	if !packed {
		for _, b := range r.histogram {
			r.Histogram = append(r.Histogram, &Bucket{N: b.n, Count: b.count})
		}
		return
	}
	data, before := make([]byte, 0, 2*len(r.histogram)+8), uint32(0)
	for _, b := range r.histogram {
		data = binary.AppendUvarint(data, uint64(b.n-before))
		data = binary.AppendUvarint(data, b.count)
		before = b.n
	}
	r.PackedHistogram = data
}

// buckets iterates over the histogram in either form.
func (x *Row) buckets() iter.Seq[bucket] {
	return func(yield func(bucket) bool) {
		for _, b := range x.Histogram {
			if !yield(bucket{b.N, b.Count}) {
				return
			}
		}
		data, n := varints(x.PackedHistogram), uint32(0)
		for len(data) > 0 {
			n += uint32(data.next())
			if !yield(bucket{n, data.next()}) {
				return
			}
		}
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
	return x.at(max((x.Count*percent+99)/100, 1)-1, x.ExtraBits > 0)
}

// Median returns the middle value, or the rounded mean of the two in the middle.
func (x *Row) Median() int64 { return x.median(x.ExtraBits > 0) }

// RankingMedian is Median for sorting rows. It tells apart rows whose medians are in the same wide bucket.
func (x *Row) RankingMedian() int64 { return x.median(true) }

func (x *Row) median(interpolate bool) int64 {
	if x.Count == 0 {
		return 0
	}
	return (x.at((x.Count-1)/2, interpolate) + x.at(x.Count/2, interpolate) + 1) / 2
}

// at estimates the value that has rank values before it. If it interpolates, the values of a bucket are taken as
// evenly spread, so that the result does not move in steps. Otherwise it is the middle of the bucket, which keeps the
// error within 1/32 also without extra bits.
func (x *Row) at(rank uint64, interpolate bool) int64 {
	if rank+1 >= x.Count {
		return x.Longest
	}
	for b := range x.buckets() {
		if rank >= b.count {
			rank -= b.count
			continue
		}
		low, width := rangeOf(b.n, x.ExtraBits)
		position := 0.5
		if interpolate {
			position = (float64(rank) + 0.5) / float64(b.count)
		}
		return min(low+int64(math.Round(position*float64(width-1))), x.Longest)
	}
	return 0
}
