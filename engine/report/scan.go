package report

import (
	"cmp"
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

// minBuffered is the number of values that a Scanner collects before it empties its cells into the table.
// It collects more for large histograms, which are rewritten each time, and bufferedPerCell more for each cell.
const minBuffered, bufferedPerCell = 1 << 14, 48

// Scanner counts blocks in a table, with the same result as Table.Add for each measurement.
//
// It decides once for each code whether the query selects it and for which rows it counts (selection.go).
// Then it goes through the facts column by column, and adds them up in cells.
type Scanner struct {
	table      *Table
	selector   *selector
	thresholds []queueThresholds // by the code of the queue; zero until they are needed
	candidates candidates
	batch      *batch

	// The cells have facts of one interval.
	// A cell is at its verdict plus one, so dropped facts need no branch.
	cells      []cell
	facts      []factCounts // by cell; a slice of their own lets those of 5,000 agents stay in the processor's cache
	interval   int
	isCompared bool // the facts add to what the figure is compared with
	buffered   int  // values in the cells
	seen       int  // values since the interval has changed, or the dense histograms have ended
	dense      denseHistograms
}

// factCounts has the numbers of facts by their hit.
type factCounts [2]uint64

// cell adds up the facts that count for the same rows.
type cell struct {
	threshold int64
	values    []int64

	sum, longest int64 // of the values in the dense histograms

	rows     []*row // in the table, so that they are not looked up for each shard
	interval int    // of the rows
}

// Buffers is the memory of a Scanner that depends on the size of the centre and of the blocks.
// Scanners can use it one after the other. The zero value is ready to use.
type Buffers struct {
	batch                                  batch
	seen, queues, classes, agents, members []int32
	thresholds                             []queueThresholds
}

// NewScanner returns a Scanner for blocks whose codes are all in the dictionary.
func (t *Table) NewScanner(d *Dictionary, buffers *Buffers) *Scanner {
	s := &Scanner{
		table: t, selector: newSelector(t, d, buffers), batch: &buffers.batch,
		candidates: candidates{query: t.query},
	}
	if t.metric.within {
		buffers.thresholds = append(buffers.thresholds[:0], make([]queueThresholds, len(d.Values[dimQueue]))...)
		s.thresholds = buffers.thresholds
	}
	return s
}

// Scan counts a shard. It stops early if the table has too many rows. Errors: those of the shard.
// The table is complete after Flush.
func (s *Scanner) Scan(shard Shard) error {
	t := s.table
	bounds := t.query.Bounds
	s.selector.tags.reset(shard)
	for _, kind := range t.kinds {
		if kind == Kind_ENTERED && !t.query.Entered {
			continue
		}
		for b, err := range shard.Blocks(kind, bounds[0], bounds[len(bounds)-1]) {
			if err == nil {
				s.scanBlock(b, kind)
				err = cmp.Or(b.Err(), s.selector.tags.err)
			}
			if err != nil {
				return err
			}
			if t.Len() > t.query.RowLimit() {
				break
			}
		}
	}
	return s.candidates.moveTo(t, shard)
}

// scanBlock counts the part of a block in each interval.
func (s *Scanner) scanBlock(b *Block, kind Kind) {
	q := s.table.query
	isCompared := kind.isWeighted() || slices.Contains(s.table.metric.of, kind)
	for from := b.search(q.Bounds[0]); from < b.rows && b.err == nil; {
		n, in := interval(q.Bounds, b.time(from))
		if !in {
			return
		}
		if n != s.interval || isCompared != s.isCompared {
			s.Flush()
			s.interval, s.isCompared, s.seen = n, isCompared, 0
		}
		before := b.search(q.Bounds[n+1])
		if q.By != By_HOUR || q.wants(hourKey(q.Hours[n])) {
			s.batch.reset(b, kind, from, before)
			s.selector.decide(s.batch)
			s.count(s.batch)
		}
		from = before
	}
}

// count adds the facts to their cells.
func (s *Scanner) count(b *batch) {
	metric := s.table.metric
	missing := len(s.selector.keys) + 1 - len(s.cells)
	s.cells = append(s.cells, make([]cell, missing)...)
	s.facts = append(s.facts, make([]factCounts, missing)...)
	isFull := s.buffered >= minBuffered+bufferedPerCell*len(s.cells)+2*s.table.buckets
	if isFull || s.dense.isUsed() && !s.dense.grow(len(s.cells)) {
		s.Flush()
	}
	if b.kind.isWeighted() {
		b.read(colValue, b.values)
		for n, cell := range b.cells {
			s.facts[cell+1][1] += uint64(b.values[n])
		}
		return
	}
	if metric.isCounted(b.kind) {
		b.hitFrom(metric.good)
	} else {
		fill(b.hits, 0)
	}
	hasValues := s.table.hasValues()
	if hasValues || metric.within {
		s.readValues(b)
	}
	if metric.within {
		s.checkThresholds(b)
	}
	s.countFacts(b)
	if hasValues {
		s.collectValues(b)
	}
	if s.table.query.Conversations > 0 {
		s.collectConversations(b, hasValues)
	}
}

func (s *Scanner) countFacts(b *batch) {
	if b.isPlain {
		facts, hits := &s.facts[plainCell+1], b.countHits()
		facts[0] += uint64(len(b.hits)) - hits
		facts[1] += hits
		return
	}
	facts, hits := s.facts, b.hits[:len(b.cells)]
	for n, cell := range b.cells {
		facts[cell+1][hits[n]&1]++
	}
}

// readValues sets the values of a batch as Table.value does.
func (s *Scanner) readValues(b *batch) {
	q := s.table.query
	switch {
	case s.table.metric.Unit == Messages:
		b.read(colExtra, b.values)
		return
	case b.kind == Kind_RESPONDED && q.ofAgents():
		b.read(colExtra, b.values)
		b.read(colAgent, b.codes)
		for n, agent := range b.codes {
			if agent == 0 {
				b.values[n] = b.at(colValue, n)
			}
		}
	default:
		b.read(colValue, b.values)
	}
	for n := 0; q.BusinessHours && n < len(b.cells); n++ {
		if b.cells[n] != dropped {
			b.values[n] = s.table.openFor(s.selector.queueOf(b.at(colQueue, n)), b.at(colAt, n), b.values[n])
		}
	}
}

// checkThresholds takes the hits from the waits that were too long. See Table.threshold.
func (s *Scanner) checkThresholds(b *batch) {
	b.read(colQueue, b.codes)
	queues, values, hits := b.codes[:len(b.cells)], b.values[:len(b.cells)], b.hits[:len(b.cells)]
	for n, cell := range b.cells {
		thresholds := &s.thresholds[queues[n]]
		if thresholds.present == 0 {
			*thresholds = s.thresholdsOf(queues[n])
		}
		threshold := thresholds.present
		if len(thresholds.past) > 0 {
			threshold = thresholds.at(max(b.at(colAt, n), b.at(colExtra, n)))
		}
		c := &s.cells[cell+1]
		if c.threshold != threshold && c.threshold != severalThresholds {
			c.threshold = joinThresholds(c.threshold, threshold)
		}
		hits[n] &= oneIf(values[n] <= threshold)
	}
}

func (s *Scanner) thresholdsOf(queue int64) queueThresholds {
	t := s.table
	if t.query.Within > 0 {
		return queueThresholds{present: t.query.Within}
	}
	return t.thresholds.of(s.selector.queueOf(queue))
}

func (s *Scanner) collectValues(b *batch) {
	s.seen += len(b.cells)
	if !s.dense.isUsed() {
		s.dense.observe(b.values)
		s.dense.beginIfCheaper(s.seen, len(s.cells), s.table.extraBits)
	}
	if s.dense.isUsed() {
		s.buffered += s.dense.add(b, s.cells)
		return
	}
	cells, hits, values := s.cells, b.hits[:len(b.cells)], b.values[:len(b.cells)]
	for n, cell := range b.cells {
		if cell != dropped && hits[n] == 1 {
			c := &cells[cell+1]
			c.values = append(c.values, values[n])
		}
	}
	s.buffered += len(b.cells)
}

// collectConversations offers the conversations of the facts to the answer.
func (s *Scanner) collectConversations(b *batch, hasValues bool) {
	missed := s.table.query.Missed
	withValue := hasValues && !missed || s.table.metric.within && missed
	for n := len(b.cells) - 1; n >= 0; n-- { // the newest first, which the others mostly cannot displace
		cell := b.cells[n]
		if cell == dropped || b.hits[n] == oneIf(missed) || len(s.selector.keys[cell]) == 0 {
			continue
		}
		one := candidate{at: b.at(colAt, n), ordinal: uint32(b.at(colOrdinal, n))}
		one.abandoned = missed && b.kind == Kind_ABANDONED
		if withValue {
			one.value = b.values[n]
		}
		s.candidates.add(one)
	}
}

// Flush adds the cells to the rows of the table, and empties them.
func (s *Scanner) Flush() {
	for n := range s.cells {
		c := &s.cells[n]
		if n > 0 && s.facts[n] != (factCounts{}) {
			s.addCell(c, s.facts[n], s.selector.keys[n-1], s.dense.take(n))
		}
		*c = cell{values: c.values[:0], rows: c.rows, interval: c.interval}
	}
	clear(s.facts)
	s.buffered = 0
	if s.dense.isUsed() {
		s.seen = 0
	}
	s.dense.end()
}

func (s *Scanner) addCell(c *cell, facts factCounts, keys []string, histogram []bucket) {
	t, q := s.table, s.table.query
	from, all := q.Bounds[s.interval], facts[0]+facts[1]
	if q.By == By_HOUR {
		from, keys = q.Bounds[0], []string{hourKey(q.Hours[s.interval])}
	}
	if len(c.rows) == 0 || c.interval != s.interval {
		c.rows, c.interval = c.rows[:0], s.interval
		for _, key := range keys {
			c.rows = append(c.rows, t.row(from, key))
		}
	}
	for _, r := range c.rows {
		r.Count += facts[1]
		if s.isCompared {
			r.Of += all
		}
		r.AddThreshold(c.threshold)
		r.Sum += c.sum
		r.Longest = max(r.Longest, c.longest)
		t.addHistogram(r, histogram, s.dense.extra)
		t.addValues(r, c.values...)
	}
	if q.By != By_REASON || t.metric.of == nil {
		return
	}
	for _, reason := range reasons[t.metric.counts] { // each is compared with all
		if q.wants(reason) && !slices.Contains(keys, reason) {
			t.row(from, reason).Of += all
		}
	}
}
