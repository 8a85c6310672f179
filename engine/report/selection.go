package report

import (
	"slices"
	"strings"

	"parley/engine/id"
)

// A verdict on a fact is the number of its cell, or dropped. Each column that a query looks at has one, and they
// are joined by a bitwise or. Only one column groups; the others say plainCell or dropped.
const (
	dropped   = -1
	plainCell = 0 // has the empty key
)

// verdicts has one for each code of a dimension. It is nil if all are plainCell.
type verdicts []int32

func verdictsOn(values []string, decide func(code int64) int32) verdicts {
	all, isPlain := make(verdicts, len(values)), true
	for code := range all {
		all[code] = decide(int64(code))
		isPlain = isPlain && all[code] == plainCell
	}
	if isPlain {
		return nil
	}
	return all
}

func (v verdicts) on(code int64) int32 {
	if v == nil {
		return plainCell
	}
	return v[code]
}

// passAny reports whether one of some codes passes.
func (v verdicts) passAny(codes varints) bool {
	for len(codes) > 0 {
		if v.on(int64(codes.next())) != dropped {
			return true
		}
	}
	return false
}

// passFew reports whether at most one code in eight passes.
func (v verdicts) passFew() bool {
	passing := 0
	for _, verdict := range v {
		passing += int(oneIf(verdict != dropped))
	}
	return v != nil && passing*8 <= len(v)
}

func passIf(condition bool) int32 {
	if condition {
		return plainCell
	}
	return dropped
}

// selector applies the filters and the grouping of a query to blocks.
type selector struct {
	table      *Table
	dictionary *Dictionary

	queues, seen, classes verdicts
	agents, members       verdicts // in queues that the viewer sees, and in others
	tags                  tagVerdicts
	fewQueues, fewAgents  bool

	keys       [][]string // of the rows for which each cell counts
	cellByKeys map[string]int32
	unions     map[[2]int32]int32
}

func newSelector(t *Table, d *Dictionary) *selector {
	q := t.query
	s := &selector{table: t, dictionary: d, cellByKeys: map[string]int32{}, unions: map[[2]int32]int32{}}
	s.internCell("", []string{""}) // plainCell
	if t.scope.Sees != nil {
		s.seen = verdictsOn(d[dimQueue], func(code int64) int32 { return passIf(t.scope.Sees(s.queueOf(code))) })
	}
	s.queues = verdictsOn(d[dimQueue], s.decideQueue)
	byClass := slices.Contains([]By{By_TOPIC, By_STYLE, By_INBOX, By_CHANNEL, By_PRIORITY, By_POLICY}, q.By)
	if byClass || t.metric.policy || len(q.Inbox) > 0 {
		s.classes = verdictsOn(d[dimClass], func(code int64) int32 { return s.decideClass(code, byClass) })
	}
	if q.ofAgents() {
		s.agents = verdictsOn(d[dimAgent], func(code int64) int32 { return s.decideAgent(true, code) })
	}
	if q.ofAgents() && s.seen != nil {
		s.members = verdictsOn(d[dimAgent], func(code int64) int32 {
			if s.agents.on(code) == dropped {
				return dropped
			}
			return s.decideAgent(false, code)
		})
	}
	s.fewQueues, s.fewAgents = s.queues.passFew(), s.agents.passFew()
	if q.needsTags() {
		s.tags = newTagVerdicts(q, d, s.decideTags)
	}
	return s
}

// cellOf returns the cell for the rows with some keys, or dropped if the query wants none of them.
func (s *selector) cellOf(keys ...string) int32 {
	keys = slices.DeleteFunc(keys, func(key string) bool { return !s.table.query.wants(key) })
	if len(keys) == 0 {
		return dropped
	}
	return s.internCell(strings.Join(keys, "\x00"), keys)
}

func (s *selector) internCell(name string, keys []string) int32 {
	cell, known := s.cellByKeys[name]
	if !known {
		cell = int32(len(s.keys))
		s.cellByKeys[name] = cell
		s.keys = append(s.keys, keys)
	}
	return cell
}

func (s *selector) queueOf(code int64) id.ID {
	queue := id.FromBytes([]byte(s.dictionary[dimQueue][code]))
	if s.table.metric.inQueueOfInbox {
		return s.table.queueOfInbox(queue)
	}
	return queue
}

func (s *selector) decideQueue(code int64) int32 {
	q, queue := s.table.query, s.queueOf(code)
	switch {
	case len(q.Queue) > 0 && id.FromBytes(q.Queue) != queue, !q.ofAgents() && s.seen.on(code) == dropped:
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

// decideAgent decides on the agent for whom a fact counts, in a queue that the viewer sees or not.
func (s *selector) decideAgent(seen bool, code int64) int32 {
	t, agent := s.table, id.FromBytes([]byte(s.dictionary[dimAgent][code]))
	switch {
	case !t.countsFor(agent, seen):
		return dropped
	case t.query.By == By_TEAM:
		return s.cellOf(t.teamKeys(agent)...)
	case t.query.By == By_AGENT:
		return s.cellOf(agentKey(t.metric.counts, agent))
	}
	return plainCell
}

// union returns the cell for the rows of two cells.
func (s *selector) union(a, b int32) int32 {
	if a == dropped || b == dropped || a == b {
		return max(a, b)
	}
	pair := [2]int32{min(a, b), max(a, b)}
	cell, known := s.unions[pair]
	if !known {
		keys := slices.Concat(s.keys[a], s.keys[b])
		slices.Sort(keys)
		cell = int32(len(s.keys))
		s.unions[pair], s.keys = cell, append(s.keys, slices.Compact(keys))
	}
	return cell
}

func (s *selector) decideTags(tags Tags) int32 {
	q := s.table.query
	switch {
	case !tags.pass(q.Attributes):
		return dropped
	case q.By == By_LABEL || q.By == By_ATTRIBUTE:
		return s.cellOf(tags.keys(q)...)
	}
	return plainCell
}

// decide sets the cells of a batch of facts.
func (s *selector) decide(b *batch) {
	q := s.table.query
	switch {
	case s.fewQueues:
		b.keep(colQueue, s.queues, false)
	case s.fewAgents:
		b.keep(colAgent, s.agents, b.hasSeveralAgents())
	}
	b.join(colQueue, s.queues)
	b.join(colClass, s.classes)
	switch {
	case b.kind == Kind_ABANDONED && b.lowestValue() < q.Short:
		b.refine(func(n int) int32 { return passIf(b.at(colValue, n) >= q.Short) })
	case b.kind == Kind_CONTACTED && b.lowestValue() == refused:
		b.refine(func(n int) int32 { return passIf(b.at(colValue, n) != refused) })
	case b.kind == Kind_ENTERED && !q.OfQueues():
		b.refine(func(n int) int32 { return passIf(!s.seen.passAny(b.list(n))) })
	}
	if q.ofAgents() {
		s.joinAgents(b)
	}
	if q.By == By_REASON {
		s.groupByReason(b)
	}
	if q.needsTags() {
		s.tags.join(b)
	}
}

// joinAgents is batch.join for the agents, of whom a fact can have several.
func (s *selector) joinAgents(b *batch) {
	hasSeveral := b.hasSeveralAgents()
	if s.seen == nil && !hasSeveral {
		b.join(colAgent, s.agents)
		return
	}
	b.read(colAgent, b.codes)
	b.refine(func(n int) int32 {
		v := s.agents
		if s.seen != nil && s.seen[b.at(colQueue, n)] == dropped {
			v = s.members
		}
		cell := v.on(b.codes[n])
		if hasSeveral {
			for others := b.list(n); len(others) > 0; {
				cell = s.union(cell, v.on(int64(others.next())))
			}
		}
		return cell
	})
}

// groupByReason drops no fact, because each reason is compared with all.
// Those without a wanted reason get a cell that has no rows.
func (s *selector) groupByReason(b *batch) {
	cells, other := map[int64]int32{}, s.internCell("\x00", nil)
	for value, reason := range reasons[b.kind] {
		if b.kind == s.table.metric.counts && s.table.query.wants(reason) {
			cells[value] = s.cellOf(reason)
		}
	}
	b.refine(func(n int) int32 {
		cell, isWanted := cells[b.at(colValue, n)]
		if !isWanted {
			return other
		}
		return cell
	})
}
