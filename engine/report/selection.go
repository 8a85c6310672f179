package report

import (
	"slices"
	"strings"

	"parley/engine/id"
)

// selector applies the filters and the grouping of a query to blocks.
type selector struct {
	table      *Table
	dictionary *Dictionary

	queues, seen, classes verdicts
	agents, members       verdicts // in queues that the viewer sees, and in others
	tags                  tagVerdicts

	keys       [][]string // of the rows for which each cell counts
	cellByKeys map[string]int32
	unions     map[[2]int32]int32
}

func newSelector(t *Table, d *Dictionary, buffers *Buffers) *selector {
	q := t.query
	s := &selector{table: t, dictionary: d, cellByKeys: map[string]int32{}, unions: map[[2]int32]int32{}}
	s.internCell("", []string{""}) // plainCell
	queues := len(d.Values[dimQueue])
	if t.scope.Sees != nil {
		s.seen = newVerdicts(&buffers.seen, queues, s.decideSeen)
	}
	s.queues = newVerdicts(&buffers.queues, queues, s.decideQueue)
	if q.byClass() || t.metric.policy || len(q.Inbox) > 0 {
		s.classes = newVerdicts(&buffers.classes, len(d.Values[dimClass]), s.decideClass)
	}
	if q.ofAgents() {
		s.selectAgents(buffers)
	}
	if !s.agents.passFew() || len(q.Queue) > 0 {
		s.queues.decideAll() // shows whether few pass
	}
	if q.needsTags() {
		s.tags = newTagVerdicts(q, d, s.decideTags)
	}
	return s
}

// selectAgents sets the verdicts of a query about agents.
func (s *selector) selectAgents(buffers *Buffers) {
	q, agents := s.table.query, len(s.dictionary.Values[dimAgent])
	s.agents = newVerdicts(&buffers.agents, agents, func(code int64) int32 { return s.decideAgent(true, code) })
	s.members = newVerdicts(&buffers.members, agents, func(code int64) int32 { return s.decideAgent(false, code) })
	switch {
	case len(q.Agent) > 0:
		s.agents.decideOnly(s.dictionary.agentCodes(map[id.ID]bool{id.FromBytes(q.Agent): true}))
	case len(q.Team) > 0:
		s.agents.decideOnly(s.dictionary.agentCodes(s.table.members))
	case q.Key != nil || len(q.Keys) > 0:
		s.agents.decideAll() // shows whether few pass
	}
	if !s.agents.passFew() {
		s.seen.decideAll() // shows whether the viewer sees all queues
	}
}

// byClass reports whether the query groups by a field of classOf.
func (x *Query) byClass() bool {
	return slices.Contains([]By{By_TOPIC, By_STYLE, By_INBOX, By_CHANNEL, By_PRIORITY, By_POLICY, By_TOOL}, x.By)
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
	queue := id.FromBytes([]byte(s.dictionary.Values[dimQueue][code]))
	if s.table.metric.inQueueOfInbox {
		return s.table.queueOfInbox(queue)
	}
	return queue
}

func (s *selector) decideSeen(code int64) int32 { return passIf(s.table.scope.Sees(s.queueOf(code))) }

func (s *selector) decideQueue(code int64) int32 {
	q, queue := s.table.query, s.queueOf(code)
	switch {
	case queue.OfLoadTest():
		return dropped
	case len(q.Queue) > 0 && id.FromBytes(q.Queue) != queue, !q.ofAgents() && s.seen.on(code) == dropped:
		return dropped
	case q.By == By_QUEUE:
		return s.cellOf(id.Format(id.Queue, queue))
	}
	return plainCell
}

func (s *selector) decideClass(code int64) int32 {
	class := &Measurement{}
	_ = class.UnmarshalVT([]byte(s.dictionary.Values[dimClass][code])) // written by classOf
	switch {
	case !s.table.includesClass(class):
		return dropped
	case s.table.query.byClass():
		return s.cellOf(s.table.group(class))
	}
	return plainCell
}

// decideAgent decides on the agent for whom a fact counts, in a queue that the viewer sees or not.
func (s *selector) decideAgent(seen bool, code int64) int32 {
	t, agent := s.table, s.dictionary.agent(code)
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
	case s.queues.passFew():
		b.keep(colQueue, &s.queues)
	case s.agents.passFew() && b.hasSeveralAgents():
		b.keepWithLists(colAgent, &s.agents)
	case s.agents.passFew():
		b.keep(colAgent, &s.agents)
	}
	b.join(colQueue, &s.queues)
	b.join(colClass, &s.classes)
	switch {
	case b.kind == Kind_ABANDONED && b.lowestValue() < q.Short:
		b.refine(func(n int) int32 { return passIf(b.at(colValue, n) >= q.Short) })
	case b.kind.canBeWithdrawn() && b.lowestValue() <= withdrawn:
		b.refine(func(n int) int32 { return passIf(b.at(colValue, n) != withdrawn) })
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
	if s.seen.isPlain() && !hasSeveral {
		b.join(colAgent, &s.agents)
		return
	}
	b.read(colAgent, b.codes)
	b.refine(func(n int) int32 {
		v := &s.agents
		if !s.seen.isPlain() && s.seen.on(b.at(colQueue, n)) == dropped {
			v = &s.members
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
