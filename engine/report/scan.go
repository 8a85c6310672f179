package report

import (
	"iter"
	"slices"

	"parley/engine/id"
)

// Shard is the stored measurements of a shard. The errors of its methods are those of the store.
type Shard interface {
	// Blocks iterates over the blocks that may have facts of a kind in a time. Each is valid until the next one.
	Blocks(kind Kind, from, before int64) iter.Seq2[*Block, error]
	// TagPage returns a result of Encoder.SetTags by its number, or nil. It is valid until the next call.
	TagPage(n uint32) ([]byte, error)
	// Conversation returns the conversation with an ordinal.
	Conversation(ordinal uint32) (id.ID, error)
}

// maxBuffered is the number of values at which a Scanner empties its cells into the table.
const maxBuffered = 1 << 18

// Scanner counts blocks in a table, with the same result as Table.Add for each measurement.
//
// It decides once for each code whether the query selects it and for which rows it counts.
// Then it goes through the facts column by column (selection.go), and adds up what remains in cells.
type Scanner struct {
	table *Table
	selector

	kind     Kind
	interval int // to which the cells belong
	touched  []int32
	buffered int

	thresholds []queueThresholds // by the code of the queue
	candidates candidates
}

// cell adds up the facts of one kind and one interval that count for the same rows.
type cell struct {
	keys      []string // of the rows
	facts     uint64
	counted   uint64
	threshold int64
	values    []int64
}

// NewScanner returns a Scanner for blocks whose codes are all in the dictionary.
func (t *Table) NewScanner(d *Dictionary) *Scanner {
	s := &Scanner{table: t, candidates: candidates{query: t.query}}
	s.selector.prepare(t, d)
	if t.metric.within {
		s.thresholds = make([]queueThresholds, len(d[dimQueue]))
	}
	return s
}

// Scan counts a shard. It stops early if the table has too many rows. Errors: those of the shard.
func (s *Scanner) Scan(shard Shard) error {
	t := s.table
	bounds := t.query.Bounds
	s.tags.reset(shard)
	for _, s.kind = range t.kinds {
		if s.kind == Kind_ENTERED && !t.query.Entered {
			continue
		}
		for b, err := range shard.Blocks(s.kind, bounds[0], bounds[len(bounds)-1]) {
			if err == nil {
				err = s.scanBlock(b)
			}
			if err != nil {
				return err
			}
			if t.Len() > t.query.RowLimit() {
				break
			}
		}
		s.flush()
	}
	return s.candidates.moveTo(t, shard)
}

// scanBlock counts the part of a block in each interval.
func (s *Scanner) scanBlock(b *Block) error {
	q := s.table.query
	for from := b.search(q.Bounds[0]); from < b.rows; {
		n, in := interval(q.Bounds, b.columns[colAt].at(int32(from)))
		if !in {
			return nil
		}
		if n != s.interval || s.buffered >= maxBuffered {
			s.flush()
			s.interval = n
		}
		before := b.search(q.Bounds[n+1])
		if q.By != By_HOUR || q.wants(hourKey(q.Hours[n])) {
			if err := s.selectFacts(b, s.kind, from, before); err != nil {
				return err
			}
			s.count(b)
		}
		from = before
	}
	return nil
}

// count adds the selected facts to their cells.
func (s *Scanner) count(b *Block) {
	q, metric := s.table.query, s.table.metric
	for _, f := range s.selected {
		c := &s.cells[f.cell]
		if c.facts == 0 {
			s.touched = append(s.touched, f.cell)
		}
		c.facts++
	}
	switch {
	case s.kind.isWeighted():
		for _, f := range s.selected {
			s.cells[f.cell].counted += uint64(b.columns[colValue].at(f.row))
		}
	case metric.within:
		s.countInTime(b)
	case !metric.isCounted(s.kind) && !q.Missed:
	case metric.Unit == Count || metric.Unit == Share:
		s.countGood(b)
	default:
		s.countValues(b)
	}
}

// countGood counts the facts whose value is high enough.
func (s *Scanner) countGood(b *Block) {
	q, metric := s.table.query, s.table.metric
	values, isCounted, names := &b.columns[colValue], metric.isCounted(s.kind), q.Conversations > 0
	for _, f := range s.selected {
		good := isCounted && values.at(f.row) >= metric.good
		s.cells[f.cell].counted += oneIf(good)
		if names && good != q.Missed {
			s.name(b, f, 0)
		}
	}
}

// countInTime counts the waits within the threshold of the service level.
func (s *Scanner) countInTime(b *Block) {
	q := s.table.query
	values, isCounted, names := &b.columns[colValue], s.table.metric.isCounted(s.kind), q.Conversations > 0
	for _, f := range s.selected {
		c, wait, threshold := &s.cells[f.cell], values.at(f.row), q.Within
		if threshold <= 0 {
			threshold = s.threshold(b, f.row)
		}
		c.threshold = joinThresholds(c.threshold, threshold)
		inTime := isCounted && wait >= 0
		if q.BusinessHours {
			wait = s.openFor(b, f.row, wait)
		}
		hit := oneIf(inTime) & oneIf(wait <= threshold)
		c.counted += hit
		switch {
		case !names:
		case q.Missed && hit == 0:
			s.name(b, f, wait)
		case !q.Missed && hit == 1:
			s.name(b, f, 0)
		}
	}
}

// countValues collects durations or lengths.
func (s *Scanner) countValues(b *Block) {
	q, unit := s.table.query, s.table.metric.Unit
	values, extra, agents := &b.columns[colValue], &b.columns[colExtra], &b.columns[colAgent]
	ownPart, names := s.kind == Kind_RESPONDED && q.ofAgents(), q.Conversations > 0
	for _, f := range s.selected {
		value := values.at(f.row)
		if value < 0 { // a clock was set back
			continue
		}
		if unit == Messages || ownPart && agents.at(f.row) != 0 {
			value = extra.at(f.row)
		}
		if q.BusinessHours && unit == Duration {
			value = s.openFor(b, f.row, value)
		}
		c := &s.cells[f.cell]
		c.counted++
		c.values = append(c.values, value)
		if names {
			s.name(b, f, value)
		}
	}
	s.buffered += len(s.selected)
}

// oneIf compiles to an instruction without a branch, which the processor could not predict.
func oneIf(condition bool) uint64 {
	if condition {
		return 1
	}
	return 0
}

// threshold returns the threshold that the queue of a fact had. See Table.threshold.
func (s *Scanner) threshold(b *Block, row int32) int64 {
	code := b.columns[colQueue].at(row)
	known := &s.thresholds[code]
	if known.present == 0 {
		*known = s.table.thresholds.of(s.queueOf(code))
	}
	if len(known.past) == 0 {
		return known.present
	}
	return known.at(max(b.columns[colAt].at(row), b.columns[colExtra].at(row)))
}

func (s *Scanner) openFor(b *Block, row int32, ms int64) int64 {
	return s.table.openFor(s.queueOf(b.columns[colQueue].at(row)), b.columns[colAt].at(row), ms)
}

// name offers the conversation of a fact to the answer.
func (s *Scanner) name(b *Block, f selected, value int64) {
	if len(s.cells[f.cell].keys) == 0 {
		return
	}
	s.candidates.add(candidate{
		value: value, at: b.columns[colAt].at(f.row), ordinal: uint32(b.columns[colOrdinal].at(f.row)),
		abandoned: s.table.query.Missed && s.kind == Kind_ABANDONED,
	})
}

// flush adds the cells to the rows of the table, and empties them.
func (s *Scanner) flush() {
	for _, n := range s.touched {
		c := &s.cells[n]
		s.addCell(c)
		*c = cell{keys: c.keys, values: c.values[:0]}
	}
	s.touched, s.buffered = s.touched[:0], 0
}

func (s *Scanner) addCell(c *cell) {
	t, q := s.table, s.table.query
	from, keys := q.Bounds[s.interval], c.keys
	if q.By == By_HOUR {
		from, keys = q.Bounds[0], []string{hourKey(q.Hours[s.interval])}
	}
	var of uint64
	switch {
	case s.kind.isWeighted():
		of = c.counted
	case slices.Contains(t.metric.of, s.kind):
		of = c.facts
	}
	for _, key := range keys {
		r := t.row(from, key)
		r.Count += c.counted
		r.Of += of
		r.AddThreshold(c.threshold)
		t.addValues(r, c.values...)
	}
	if q.By != By_REASON || t.metric.of == nil {
		return
	}
	for _, reason := range reasons[t.metric.counts] { // each is compared with all
		if q.wants(reason) && !slices.Contains(keys, reason) {
			t.row(from, reason).Of += c.facts
		}
	}
}
