package report

import (
	"encoding/binary"
	"slices"
	"strings"

	"parley/engine/id"
)

// A verdict on a code is one of these, or the number of a later cell.
const (
	undecided = iota
	dropped
	plainCell // has the empty key; also the verdict of a column that does not group
)

// verdicts decides on each code of a dimension when it is first seen.
type verdicts struct {
	known  []int32
	decide func(code int64) int32
}

func (v *verdicts) on(code int64) int32 {
	verdict := v.known[code]
	if verdict == undecided {
		verdict = v.decide(code)
		v.known[code] = verdict
	}
	return verdict
}

func passIf(condition bool) int32 {
	if condition {
		return plainCell
	}
	return dropped
}

// selected is a fact that has passed the filters so far.
type selected struct{ row, cell int32 }

// selector applies the filters and the grouping of a query to blocks.
type selector struct {
	table      *Table
	dictionary *Dictionary

	queues, seen    verdicts
	classes         verdicts // only if the query needs them, as the next ones
	agents, members verdicts // in queues that the viewer sees, and in others
	tags            tagVerdicts

	cells    []cell
	cellOfID map[string]int32 // by its joined keys
	selected []selected
}

func (s *selector) prepare(t *Table, d *Dictionary) {
	q := t.query
	s.table, s.dictionary = t, d
	s.cells, s.cellOfID = []cell{plainCell: {keys: []string{""}}}, map[string]int32{"": plainCell}
	on := func(dim int, decide func(code int64) int32) verdicts {
		return verdicts{make([]int32, len(d[dim])), decide}
	}
	s.queues = on(dimQueue, s.decideQueue)
	s.seen = on(dimQueue, func(code int64) int32 { return passIf(t.seen(s.queueOf(code))) })
	byClass := slices.Contains([]By{By_TOPIC, By_STYLE, By_INBOX, By_CHANNEL, By_PRIORITY, By_POLICY}, q.By)
	if byClass || t.metric.policy || len(q.Inbox) > 0 {
		s.classes = on(dimClass, func(code int64) int32 { return s.decideClass(code, byClass) })
	}
	if q.ofAgents() {
		s.agents = on(dimAgent, func(code int64) int32 { return s.decideAgents(true, code) })
		s.members = on(dimAgent, func(code int64) int32 { return s.decideAgents(false, code) })
	}
	if q.needsTags() {
		s.tags = tagVerdicts{
			needed: on(dimTag, func(code int64) int32 { return passIf(q.needsTag(d[dimTag][code])) }),
			decide: s.decideTags, known: map[string]int32{},
		}
	}
}

// cellOf returns the cell for the rows with some keys, of which the query may want none.
func (s *selector) cellOf(keys ...string) int32 {
	keys = slices.DeleteFunc(keys, func(key string) bool { return !s.table.query.wants(key) })
	if len(keys) == 0 {
		return dropped
	}
	joined := strings.Join(keys, "\x00")
	if s.cellOfID[joined] == undecided {
		s.cellOfID[joined] = int32(len(s.cells))
		s.cells = append(s.cells, cell{keys: keys})
	}
	return s.cellOfID[joined]
}

func (s *selector) queueOf(code int64) id.ID {
	queue := id.FromBytes([]byte(s.dictionary[dimQueue][code]))
	if s.table.metric == RepeatContacts {
		return s.table.queueOfInbox(queue)
	}
	return queue
}

func (s *selector) decideQueue(code int64) int32 {
	q, queue := s.table.query, s.queueOf(code)
	switch {
	case len(q.Queue) > 0 && id.FromBytes(q.Queue) != queue, !q.ofAgents() && !s.table.seen(queue):
		return dropped
	case q.By == By_QUEUE:
		return s.cellOf(id.Format(id.Queue, queue))
	}
	return plainCell
}

func (s *selector) decideClass(code int64, groups bool) int32 {
	class := &Measurement{}
	_ = class.UnmarshalVT([]byte(s.dictionary[dimClass][code])) // written by classOf
	switch {
	case !s.table.includesClass(class):
		return dropped
	case groups:
		return s.cellOf(s.table.group(class))
	}
	return plainCell
}

// decideAgents decides on the agents for whom a fact counts, in a queue that the viewer sees or not.
func (s *selector) decideAgents(seen bool, codes ...int64) int32 {
	t := s.table
	var agents []id.ID
	for _, code := range codes {
		agent := id.FromBytes([]byte(s.dictionary[dimAgent][code]))
		if t.countsFor(agent, seen) {
			agents = append(agents, agent)
		}
	}
	switch {
	case len(agents) == 0:
		return dropped
	case t.query.By == By_TEAM:
		return s.cellOf(t.teamKeys(agents...)...)
	case t.query.By != By_AGENT:
		return plainCell
	}
	keys := make([]string, len(agents))
	for n, agent := range agents {
		keys[n] = agentKey(t.metric.counts, agent)
	}
	return s.cellOf(keys...)
}

func (s *selector) decideTags(codes varints) int32 {
	q := s.table.query
	var tags Tags
	for len(codes) > 0 {
		tags = append(tags, s.dictionary[dimTag][codes.next()])
	}
	switch {
	case !tags.pass(q.Attributes):
		return dropped
	case q.By == By_LABEL || q.By == By_ATTRIBUTE:
		return s.cellOf(tags.keys(q)...)
	}
	return plainCell
}

// selectFacts leaves in selected those of some rows of a block that the query counts. Errors: those of the shard.
func (s *selector) selectFacts(b *Block, kind Kind, from, before int) error {
	q := s.table.query
	s.selectByQueue(b, int32(from), int32(before))
	if s.classes.known != nil {
		s.narrowBy(&b.columns[colClass], &s.classes)
	}
	values := &b.columns[colValue]
	switch {
	case kind == Kind_ABANDONED:
		s.narrow(func(row int32) int32 { return passIf(values.at(row) >= q.Short) })
	case kind == Kind_CONTACTED:
		s.narrow(func(row int32) int32 { return passIf(values.at(row) != refused) })
	case kind == Kind_ENTERED && !q.OfQueues():
		s.narrow(func(row int32) int32 { return passIf(!s.seesAny(b.list(row))) })
	}
	if q.ofAgents() {
		s.narrowByAgents(b, kind)
	}
	if q.By == By_REASON {
		s.groupByReason(values, kind)
	}
	if q.needsTags() {
		ordinals := &b.columns[colOrdinal]
		s.narrow(func(row int32) int32 { return s.tags.on(ordinals.at(row)) })
	}
	return s.tags.err
}

func (s *selector) selectByQueue(b *Block, from, before int32) {
	queues, kept := &b.columns[colQueue], slices.Grow(s.selected[:0], int(before-from))
	for row := from; row < before; row++ {
		code := queues.at(row)
		verdict := s.queues.known[code]
		if verdict == undecided {
			verdict = s.queues.on(code)
		}
		if verdict != dropped {
			kept = append(kept, selected{row, verdict})
		}
	}
	s.selected = kept
}

// narrow applies a verdict to each selected fact.
func (s *selector) narrow(decide func(row int32) int32) {
	kept := s.selected[:0]
	for _, f := range s.selected {
		verdict := decide(f.row)
		if verdict != dropped {
			kept = append(kept, selected{f.row, max(f.cell, verdict)})
		}
	}
	s.selected = kept
}

// narrowBy is narrow for the codes of a column, without a call for each fact.
func (s *selector) narrowBy(codes *column, v *verdicts) {
	kept := s.selected[:0]
	for _, f := range s.selected {
		code := codes.at(f.row)
		verdict := v.known[code]
		if verdict == undecided {
			verdict = v.on(code)
		}
		if verdict != dropped {
			kept = append(kept, selected{f.row, max(f.cell, verdict)})
		}
	}
	s.selected = kept
}

func (s *selector) narrowByAgents(b *Block, kind Kind) {
	queues, agents := &b.columns[colQueue], &b.columns[colAgent]
	hasSeveral := kind != Kind_ENTERED // whose lists have queues
	s.narrow(func(row int32) int32 {
		seen := s.seen.on(queues.at(row)) != dropped
		if hasSeveral && b.columns[colList].at(row) != 0 {
			return s.decideAgents(seen, b.list(row).all()...)
		}
		if seen {
			return s.agents.on(agents.at(row))
		}
		return s.members.on(agents.at(row))
	})
}

func (s *selector) seesAny(queues varints) bool {
	for len(queues) > 0 {
		if s.seen.on(int64(queues.next())) != dropped {
			return true
		}
	}
	return false
}

// groupByReason drops no fact, because each reason is compared with all. Those without a wanted reason go to
// the cell dropped, which has no keys.
func (s *selector) groupByReason(values *column, kind Kind) {
	cells := map[int64]int32{}
	for value, reason := range reasons[kind] {
		if kind == s.table.metric.counts {
			cells[value] = s.cellOf(reason)
		}
	}
	for n, f := range s.selected {
		s.selected[n].cell = max(cells[values.at(f.row)], dropped)
	}
}

// tagVerdicts decides on the conversations of a shard by their present tags, a page at a time.
type tagVerdicts struct {
	needed verdicts
	decide func(codes varints) int32
	known  map[string]int32 // by the codes of the needed tags

	shard Shard
	pages []*[TagPageSize]int32
	err   error // the first one of the shard
}

func (v *tagVerdicts) reset(shard Shard) { v.shard, v.pages = shard, nil }

func (v *tagVerdicts) on(ordinal int64) int32 {
	n := int(ordinal / TagPageSize)
	if n >= len(v.pages) || v.pages[n] == nil {
		v.load(n)
	}
	return v.pages[n][ordinal%TagPageSize]
}

func (v *tagVerdicts) load(n int) {
	data, err := v.shard.TagPage(uint32(n))
	if v.err == nil {
		v.err = err
	}
	page, rest := new([TagPageSize]int32), varints(data)
	var needed []byte
	for i := range page {
		needed = needed[:0]
		for codes := varints(rest.nextBytes()); len(codes) > 0; {
			code := codes.next()
			if v.needed.on(int64(code)) != dropped {
				needed = binary.AppendUvarint(needed, code)
			}
		}
		page[i] = v.known[string(needed)]
		if page[i] == undecided {
			page[i] = v.decide(needed)
			v.known[string(needed)] = page[i]
		}
	}
	v.pages = append(v.pages, make([]*[TagPageSize]int32, max(n+1-len(v.pages), 0))...)
	v.pages[n] = page
}
