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
}

func newSelector(t *Table, d *Dictionary) *selector {
	q := t.query
	s := &selector{table: t, dictionary: d, keys: [][]string{plainCell: {""}}, cellByKeys: map[string]int32{"": plainCell}}
	s.seen = verdictsOn(d[dimQueue], func(code int64) int32 { return passIf(t.seen(s.queueOf(code))) })
	s.queues = verdictsOn(d[dimQueue], s.decideQueue)
	byClass := slices.Contains([]By{By_TOPIC, By_STYLE, By_INBOX, By_CHANNEL, By_PRIORITY, By_POLICY}, q.By)
	if byClass || t.metric.policy || len(q.Inbox) > 0 {
		s.classes = verdictsOn(d[dimClass], func(code int64) int32 { return s.decideClass(code, byClass) })
	}
	if q.ofAgents() {
		s.agents = verdictsOn(d[dimAgent], func(code int64) int32 { return s.decideAgents(true, code) })
	}
	if q.ofAgents() && s.seen != nil {
		s.members = verdictsOn(d[dimAgent], func(code int64) int32 {
			if s.agents.on(code) == dropped {
				return dropped
			}
			return s.decideAgents(false, code)
		})
	}
	s.fewQueues, s.fewAgents = s.queues.passFew(), s.agents.passFew()
	if q.needsTags() {
		needed := verdictsOn(d[dimTag], func(code int64) int32 { return passIf(q.needsTag(d[dimTag][code])) })
		s.tags = tagVerdicts{query: q, needed: needed, decide: s.decideTags, known: map[string]int32{}}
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
	if s.table.metric == RepeatContacts {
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
		tag := s.dictionary[dimTag][codes.next()]
		if tag == "" {
			tag = string(codes.nextBytes())
		}
		tags = append(tags, tag)
	}
	switch {
	case !tags.pass(q.Attributes):
		return dropped
	case q.By == By_LABEL || q.By == By_ATTRIBUTE:
		return s.cellOf(tags.keys(q)...)
	}
	return plainCell
}

// decide sets the cells of a batch of facts. Errors: those of the shard.
func (s *selector) decide(b *batch) error {
	q := s.table.query
	hasSeveralAgents := b.kind != Kind_ENTERED && b.hasLists()
	switch {
	case s.fewQueues:
		b.keep(colQueue, s.queues, false)
	case s.fewAgents:
		b.keep(colAgent, s.agents, hasSeveralAgents)
	}
	clear(b.cells)
	b.join(colQueue, s.queues)
	b.join(colClass, s.classes)
	switch {
	case b.kind == Kind_ABANDONED:
		b.refine(func(n int) int32 { return passIf(b.at(colValue, n) >= q.Short) })
	case b.kind == Kind_CONTACTED:
		b.refine(func(n int) int32 { return passIf(b.at(colValue, n) != refused) })
	case b.kind == Kind_ENTERED && !q.OfQueues():
		b.refine(func(n int) int32 { return passIf(!s.seen.passAny(b.list(n))) })
	}
	switch {
	case !q.ofAgents():
	case s.seen == nil && !hasSeveralAgents:
		b.join(colAgent, s.agents)
	default:
		b.refine(func(n int) int32 { return s.decideAgentsOf(b, n) })
	}
	if q.By == By_REASON {
		s.groupByReason(b)
	}
	if q.needsTags() {
		b.refine(func(n int) int32 { return s.tags.on(b.at(colOrdinal, n)) })
	}
	return s.tags.err
}

func (s *selector) decideAgentsOf(b *batch, n int) int32 {
	seen := s.seen.on(b.at(colQueue, n)) != dropped
	switch {
	case b.kind != Kind_ENTERED && b.at(colList, n) != 0:
		if !s.agents.passAny(b.list(n)) {
			return dropped
		}
		return s.decideAgents(seen, b.list(n).all()...)
	case seen:
		return s.agents.on(b.at(colAgent, n))
	}
	return s.members.on(b.at(colAgent, n))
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
