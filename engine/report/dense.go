package report

import "slices"

const (
	// maxDenseCounts bounds the memory of denseHistograms.
	maxDenseCounts = 1 << 22
	// denseCountsPerValue is how many counts can be read and cleared in the time that one buffered value takes.
	denseCountsPerValue = 8
	// sampleValues is the number of values that show which are usual.
	sampleValues = 1000
)

// denseHistograms has a count for each cell and each bucket of the usual values. Adding a value costs a third of
// buffering and merging it, but all counts have to be read in the end. So a Scanner changes to them once it has
// buffered many values.
type denseHistograms struct {
	sample []int64 // the first values since the last end; sorted once it is full

	extra  uint32
	first  uint32   // the lowest bucket
	stride int      // counts of one cell
	counts []uint32 // empty while they are not used
	taken  []bucket
}

func (d *denseHistograms) isUsed() bool { return len(d.counts) > 0 }

// observe adds values to the sample.
func (d *denseHistograms) observe(values []int64) {
	missing := sampleValues - len(d.sample)
	d.sample = append(d.sample, values[:min(missing, len(values))]...)
	if missing > 0 && len(d.sample) == sampleValues {
		slices.Sort(d.sample)
	}
}

// beginIfCheaper begins to use the histograms if that pays after so many values.
// They leave out the lowest and the highest hundredth of the sample, because an outlier would make them large.
func (d *denseHistograms) beginIfCheaper(values, cells int, extra uint32) {
	if len(d.sample) < sampleValues {
		return
	}
	const outliers = sampleValues / 100
	first := bucketOf(d.sample[outliers], extra)
	stride := int(bucketOf(d.sample[sampleValues-1-outliers], extra)-first) + 1
	size := cells * stride
	if size > 2*maxBuckets && extra > 0 { // the table will give up precision once they are filled
		return
	}
	if values*denseCountsPerValue >= size {
		d.extra, d.first, d.stride = extra, first, stride
		d.grow(cells)
	}
}

// grow makes room for a number of cells, and reports whether they fit.
func (d *denseHistograms) grow(cells int) bool {
	size := cells * d.stride
	if size > maxDenseCounts {
		return false
	}
	d.counts = slices.Grow(d.counts, size-len(d.counts))[:size] // those behind the end are zero
	return true
}

// add counts the values of a batch. Those without a hit go to the cell of dropped facts.
// It returns how many it has buffered in their cells, because it has no bucket for them.
func (d *denseHistograms) add(b *batch, cells []cell) (buffered int) {
	counts, first, stride, extra := d.counts, d.first, d.stride, d.extra
	hits, values := b.hits[:len(b.cells)], b.values[:len(b.cells)]
	for n, verdict := range b.cells {
		at, value := int(verdict+1)*int(hits[n]), values[n]
		c := &cells[at]
		offset := bucketOf(value, extra) - first // wraps around below the first bucket
		if offset >= uint32(stride) {
			c.values = append(c.values, value)
			buffered++
			continue
		}
		c.sum += value
		c.longest = max(c.longest, value)
		counts[at*stride+int(offset)]++
	}
	return buffered
}

// take returns the histogram of a cell, which is valid until the next call.
func (d *denseHistograms) take(cell int) []bucket {
	d.taken = d.taken[:0]
	if cell*d.stride >= len(d.counts) {
		return nil
	}
	for n, count := range d.counts[cell*d.stride:][:d.stride] {
		if count > 0 {
			d.taken = append(d.taken, bucket{d.first + uint32(n), uint64(count)})
		}
	}
	return d.taken
}

// end forgets the counts and the sample, and keeps their memory.
func (d *denseHistograms) end() {
	clear(d.counts)
	d.counts, d.sample = d.counts[:0], d.sample[:0]
}
