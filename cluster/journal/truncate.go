package journal

import (
	"encoding/binary"
	"fmt"

	"github.com/cockroachdb/pebble/v2"
)

// Part of a shard's log that is kept although it is applied, for replicas that were unavailable for a short time.
const (
	keepEntries = 2000
	keepBytes   = 4 << 20
	cutEntries  = 256 // the log is truncated in steps of this many entries, with one range delete each
)

func indexOf(logKey []byte) uint64 { return binary.BigEndian.Uint64(logKey[3:]) }

// logSize tracks the size of a shard's log in segments of cutEntries entries or a quarter of keepBytes.
type logSize struct {
	cut   uint64 // entries up to this index were truncated
	last  uint64
	bytes int
	segs  []segment
}

type segment struct {
	last  uint64
	bytes int
}

// reset initialises the size for a log that was found on disk. The size of its entries is unknown and counts as 0, so their
// number limits the log until new entries have replaced them.
func (l *logSize) reset(cut, last uint64) {
	*l = logSize{cut: cut, last: last}
	for i := cut; i < last; {
		i = min(i+cutEntries, last)
		l.segs = append(l.segs, segment{last: i})
	}
}

func (l *logSize) add(index uint64, bytes int) {
	n := len(l.segs)
	if n == 0 || l.segs[n-1].bytes > keepBytes/4 || index%cutEntries == 0 {
		l.segs = append(l.segs, segment{})
		n++
	}
	l.segs[n-1].last = index
	l.segs[n-1].bytes += bytes
	l.bytes += bytes
	l.last = index
}

// due returns the index up to which the log can be truncated, or 0 if it should not be truncated. Entries that are not applied
// are kept.
func (l *logSize) due(applied uint64) uint64 {
	var cut uint64
	for len(l.segs) > 1 && l.segs[0].last < applied {
		s := l.segs[0]
		if l.last-s.last < keepEntries && l.bytes <= keepBytes {
			break
		}
		cut = s.last
		l.bytes -= s.bytes
		l.segs = l.segs[1:]
		l.cut = cut
	}
	return cut
}

// rewind removes the entries starting with index. If a part of a segment remains, it keeps the size of the whole segment.
func (l *logSize) rewind(index uint64) {
	for n := len(l.segs); n > 0 && l.segs[n-1].last >= index; n-- {
		first := l.cut + 1
		if n > 1 {
			first = l.segs[n-2].last + 1
		}
		if first < index {
			l.segs[n-1].last = index - 1
			break
		}
		l.bytes -= l.segs[n-1].bytes
		l.segs = l.segs[:n-1]
	}
	l.last = index - 1
}

// CutDue returns the index up to which a LogWrite of this round may truncate the shard's log, or 0 if it should not be truncated.
// It keeps about 2,000 entries or 4 MB, truncates in steps of 256 entries, and never truncates above upTo or above the applied
// index. It must be called only by the writer. Each index is returned only once.
func (s *Store) CutDue(shard uint16, upTo uint64) uint64 {
	g := &s.groups[shard]
	return g.writing.size.due(min(upTo, g.applied()))
}

// cutLog deletes the entries up to w.Cut. The state that results from them is written to the write-ahead log before this deletion, so no
// crash can keep the deletion and lose the state.
func (s *Store) cutLog(b *pebble.Batch, g *group, l *logState, w *LogWrite) error {
	cut := w.Cut
	if s.opts.Faults.CutTooEarly {
		cut = l.last
	} else if applied := g.applied(); cut > applied {
		return fmt.Errorf("journal: shard %d: cut at %d, applied is %d", w.Shard, cut, applied)
	}
	if err := s.flushIf(w.Shard, func(p *pending) bool { return p.stored < cut }); err != nil {
		return err
	}
	term, ok := l.termOf(cut)
	if !ok {
		v, closer, err := s.db.Get(logKey(w.Shard, cut))
		if err != nil {
			return fmt.Errorf("journal: shard %d: read entry %d to cut there: %w", w.Shard, cut, err)
		}
		e, _, err := readEntry(w.Shard, cut, v)
		closer.Close()
		if err != nil {
			return err
		}
		term = e.Term
	}
	if err := b.DeleteRange(logKey(w.Shard, l.cut.index+1), logKey(w.Shard, cut+1), nil); err != nil {
		return fmt.Errorf("journal: shard %d: delete up to %d: %w", w.Shard, cut, err)
	}
	l.cutTo(entryPosition{cut, term})
	if err := b.Set(shardKey(rangeTrunc, w.Shard), l.cut.value(), nil); err != nil {
		return fmt.Errorf("journal: shard %d: note the cut at %d: %w", w.Shard, cut, err)
	}
	g.writing.size.dropTo(cut)
	return nil
}

// dropTo removes the segments up to the cut. If due has proposed the cut, it has already removed them.
func (l *logSize) dropTo(cut uint64) {
	for len(l.segs) > 0 && l.segs[0].last <= cut {
		l.bytes -= l.segs[0].bytes
		l.segs = l.segs[1:]
	}
	l.cut = cut
}
