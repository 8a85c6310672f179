package routing

import (
	"iter"
	"slices"

	"parley/engine/order"
)

// line has the conversations of one queue that the same agents can take: they are of one kind, and require the same skills at present.
// Conversations that nobody can take are therefore skipped together.
type line struct {
	lineKey
	queue   *queueState
	needs   []need
	waiting *order.List[*waitingConversation]

	matchable bool      // it is in Pool.matchable
	keeps     []*member // agents who get no ticket because of this line
	awaits    *member   // the agent of a better rank for whom a conversation has waited last
}

type lineKey struct {
	ticket bool
	skills string // needs as text
}

func newLine(l *queueState, key lineKey, needs []need) *line {
	return &line{lineKey: key, queue: l, needs: needs, waiting: order.New(func(a, b *waitingConversation) int { return a.Compare(&b.Waiting) })}
}

func (n *line) kind() *kind { return n.queue.kind(n.ticket) }

// skillsAreFree reports whether each skill of the line is that of a free member. It saves most searches among the members.
func (n *line) skillsAreFree() bool {
	return !slices.ContainsFunc(n.needs, func(s need) bool { return n.kind().freeWith(s) == 0 })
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
	skilled := l.kind(ticket).skilled
	lines := skilled[needs[0].skill]
	if i := slices.IndexFunc(lines, func(n *line) bool { return n.lineKey == key }); i >= 0 {
		return lines[i]
	}
	n := newLine(l, key, needs)
	skilled[needs[0].skill] = append(lines, n)
	return n
}

// dropLine removes an empty line with skills.
func (k *kind) dropLine(n *line) {
	skill := n.needs[0].skill
	if k.skilled[skill] = slices.DeleteFunc(k.skilled[skill], func(o *line) bool { return o == n }); len(k.skilled[skill]) == 0 {
		delete(k.skilled, skill)
	}
}

// linesOf iterates over the lines for which an agent has the skills.
func (k *kind) linesOf(m *member) iter.Seq[*line] {
	return func(yield func(*line) bool) {
		if !yield(k.plain) || len(k.skilled) == 0 {
			return
		}
		for _, s := range m.skills {
			for _, n := range k.skilled[s.skill] {
				if m.meets(n.needs) && !yield(n) {
					return
				}
			}
		}
	}
}

// allLines iterates over the lines in no particular order.
func (l *queueState) allLines() iter.Seq[*line] {
	return func(yield func(*line) bool) {
		for _, k := range [...]*kind{&l.chats, &l.tickets} {
			if !yield(k.plain) {
				return
			}
			for _, lines := range k.skilled {
				for _, n := range lines {
					if !yield(n) {
						return
					}
				}
			}
		}
	}
}

func (l *queueState) requiresSkills() bool { return len(l.chats.skilled)+len(l.tickets.skilled) > 0 }
