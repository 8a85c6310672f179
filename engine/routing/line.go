package routing

import (
	"iter"
	"slices"

	"parley/engine/centre"
	"parley/engine/order"
)

// line has the conversations of one queue that the same agents can take: they are of one kind, and require the same skills at present.
// Conversations that nobody can take are therefore skipped together.
type line struct {
	lineKey
	queue   *queueState
	needs   []need
	waiting *order.List[*waitingConversation]
}

type lineKey struct {
	ticket bool
	skills string // needs as text
}

func newLine(l *queueState, key lineKey, needs []need) *line {
	return &line{lineKey: key, queue: l, needs: needs, waiting: order.New(func(a, b *waitingConversation) int { return a.Compare(&b.Waiting) })}
}

// skillsAreFree reports whether each skill of the line is that of a free member, at any level. It saves most searches among the members.
func (n *line) skillsAreFree() bool {
	return !slices.ContainsFunc(n.needs, func(s need) bool { return n.queue.kind(n.ticket).freeWith[s.key] == 0 })
}

// lineFor returns the line for conversations with these needs, and creates it if there is none.
func (l *queueState) lineFor(ticket bool, needs []need) *line {
	if len(needs) == 0 {
		return l.kind(ticket).plain
	}
	key := lineKey{ticket: ticket}
	for _, n := range needs {
		key.skills += n.key + "\n" + string('0'+n.level)
	}
	lines := l.skilled[needs[0].key]
	if i := slices.IndexFunc(lines, func(n *line) bool { return n.lineKey == key }); i >= 0 {
		return lines[i]
	}
	n := newLine(l, key, needs)
	l.skilled[needs[0].key] = append(lines, n)
	return n
}

// dropLine removes an empty line with skills.
func (l *queueState) dropLine(n *line) {
	key := n.needs[0].key
	if l.skilled[key] = slices.DeleteFunc(l.skilled[key], func(o *line) bool { return o == n }); len(l.skilled[key]) == 0 {
		delete(l.skilled, key)
	}
}

// linesOf iterates over the lines of one kind for which an agent has the skills.
func (l *queueState) linesOf(skills centre.Levels, ticket bool) iter.Seq[*line] {
	return func(yield func(*line) bool) {
		if !yield(l.kind(ticket).plain) || len(l.skilled) == 0 {
			return
		}
		for key := range skills {
			for _, n := range l.skilled[key] {
				if n.ticket == ticket && meets(skills, n.needs) && !yield(n) {
					return
				}
			}
		}
	}
}

// allLines iterates over the lines in no particular order.
func (l *queueState) allLines() iter.Seq[*line] {
	return func(yield func(*line) bool) {
		if !yield(l.chats.plain) || !yield(l.tickets.plain) {
			return
		}
		for _, lines := range l.skilled {
			for _, n := range lines {
				if !yield(n) {
					return
				}
			}
		}
	}
}
