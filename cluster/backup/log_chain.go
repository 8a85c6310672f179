package backup

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"slices"
	"time"
)

// cutLasts is how long after a cut its state still counts as that of the time, if nothing else is known.
const cutLasts = 3 * time.Second

// chain is a sequence of segments without a missing number. It is found by their names alone.
type chain struct {
	segments []listedSegment
	missing  uint64 // the number after them if that segment is known to have existed, or the whole log is gone; otherwise 0
}

// listChain lists a log from a segment on, until its end, a missing number, or a segment for which enough returns true. All segments
// before written are known to have existed.
func listChain(ctx context.Context, d Destination, l LogName, from, written uint64, enough func(segmentName) bool) (c chain, err error) {
	folders, err := subfolders(ctx, d, l.folder())
	if err != nil {
		return c, err
	}
	first, _ := slices.BinarySearch(folders, path.Base(l.folderOf(from)))
	next := from
	for some := range slices.Chunk(folders[first:], parallel) {
		listed := make([][]listedSegment, len(some))
		err := each(ctx, len(some), func(ctx context.Context, i int) (err error) {
			listed[i], err = segmentsIn(ctx, d, l, some[i])
			return err
		})
		if err != nil {
			return c, err
		}
		for _, s := range slices.Concat(listed...) {
			switch {
			case s.seq < from:
				continue
			case s.seq > next:
				c.missing = next
				return c, nil
			case s.seq == next && len(c.segments) > 0 && enough(c.segments[len(c.segments)-1].segmentName):
				return c, nil
			}
			c.segments, next = append(c.segments, s), s.seq+1
		}
	}
	lost := next < written
	if !lost && len(c.segments) == 0 { // pruning keeps the newest segment, so a log without any was removed
		newest, err := newestSegment(ctx, d, l, folders)
		if err != nil {
			return c, err
		}
		lost = newest.seq == 0
	}
	if lost {
		c.missing = next
	}
	return c, nil
}

// numberAt returns the number of the segment in which a replay until a time ends, or 0 if the chain does not have that time.
//
// After a clock was set, several segments have the time, which twice reports. A jump of the clock looks like a long idle period, so the
// shortest one is taken, and of equally short ones the last.
func (c chain) numberAt(t time.Time) (seq uint64, twice bool) {
	var shortest time.Duration
	var previous, shortlyBefore uint64
	for _, s := range c.segments {
		switch length := max(s.at.Sub(s.since), 2*cutLasts); {
		case t.After(s.at) && t.Sub(s.at) <= cutLasts:
			shortlyBefore = s.seq
		case t.After(s.at) || t.Before(s.since) && !t.Equal(s.at):
		case t.Equal(s.since) && seq != 0 && s.seq == previous+1: // the segment before ends at this time, and this one may be damaged
		default:
			twice, previous = twice || seq != 0 && s.seq > previous+1, s.seq
			if seq == 0 || length <= shortest {
				seq, shortest = s.seq, length
			}
		}
	}
	if last := len(c.segments) - 1; seq == 0 && (c.missing == 0 || last >= 0 && shortlyBefore < c.segments[last].seq) {
		seq = shortlyBefore
	}
	return seq, twice
}

// before returns the segments with a lower number.
func (c chain) before(seq uint64) []listedSegment {
	n, _ := slices.BinarySearchFunc(c.segments, seq, func(s listedSegment, seq uint64) int { return cmp.Compare(s.seq, seq) })
	return c.segments[:n]
}

// lastTimeBefore returns the last time whose restore needs only segments before a number. It is not earlier than the backup.
func (c chain) lastTimeBefore(seq uint64, backup time.Time) time.Time {
	for _, s := range slices.Backward(c.before(seq)) {
		if !s.at.After(backup) {
			break
		}
		if needed, _ := c.numberAt(s.at); needed < seq {
			return s.at
		}
	}
	return backup
}

// missingText describes the missing segment.
func (c chain) missingText(d Destination, l LogName) string {
	return fmt.Sprintf("segment %d is missing in %s", c.missing, Location(d, l.folderOf(c.missing)))
}
