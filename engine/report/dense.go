package report

import "slices"

const (
	// denseBelow bounds the values of denseHistograms: 24 days in milliseconds.
	denseBelow = 1 << 31
	// maxDenseCounts bounds their memory. It is enough for 9,000 agents at the lowest precision.
	maxDenseCounts = 1 << 22
	// denseCountsPerValue is how many counts can be read and cleared in the time that one buffered value takes.
	denseCountsPerValue = 8
)

// denseHistograms has a count for each bucket of each cell. Adding a value costs a third of buffering and merging it,
// but all counts have to be read in the end. So a Scanner changes to them once it has seen many values of an interval.
type denseHistograms struct {
	extra  uint32
	stride int      // counts of one cell
	counts []uint32 // empty while they are not used
	taken  []bucket
}

func strideAt(extra uint32) int { return int(bucketOf(denseBelow, extra)) }

func (d *denseHistograms) isUsed() bool { return len(d.counts) > 0 }

// beginIfCheaper begins to use them if that pays after so many values.
func (d *denseHistograms) beginIfCheaper(values, cells int, extra uint32) {
	if values*denseCountsPerValue >= cells*strideAt(extra) {
		d.extra, d.stride = extra, strideAt(extra)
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
func (d *denseHistograms) add(b *batch, cells []cell) {
	counts, stride, extra := d.counts, d.stride, d.extra
	hits, values := b.hits[:len(b.cells)], b.values[:len(b.cells)]
	for n, verdict := range b.cells {
		at, value := int(verdict+1)*int(hits[n]), values[n]
		c := &cells[at]
		if uint64(value) >= denseBelow {
			c.values = append(c.values, value)
			continue
		}
		c.sum += value
		c.longest = max(c.longest, value)
		counts[at*stride+int(bucketOf(value, extra))]++
	}
}

// take returns the histogram of a cell, which is valid until the next call.
func (d *denseHistograms) take(cell int) []bucket {
	d.taken = d.taken[:0]
	if cell*d.stride >= len(d.counts) {
		return nil
	}
	for n, count := range d.counts[cell*d.stride:][:d.stride] {
		if count > 0 {
			d.taken = append(d.taken, bucket{uint32(n), uint64(count)})
		}
	}
	return d.taken
}

// end forgets the counts, and keeps their memory.
func (d *denseHistograms) end() {
	clear(d.counts)
	d.counts = d.counts[:0]
}
