package routing

// An agent gets no ticket while a live conversation waits for them. Lines of tickets that are blocked in this way are not looked at again
// until that changes: each such agent is noted in one line that keeps them, and is checked again when that line may no longer do so.

// kept reports whether a live conversation waits for the agent.
func (p *Pool) kept(m *member) bool {
	if m.keptBy != nil {
		return true
	}
	for _, place := range m.places {
		if place.queue.pullOnly {
			continue
		}
		for n := range place.queue.chats.linesOf(m) {
			for it := range n.waiting.All() {
				if !it.Unattended() && !it.excludes(m.Agent, p.now) {
					m.keptBy, n.keeps = n, append(n.keeps, m)
					return true
				}
			}
		}
	}
	return false
}

// checkKept checks the agents again whom a line keeps, after it has lost a conversation or its queue has become pull-only.
func (p *Pool) checkKept(n *line) {
	if len(n.keeps) == 0 {
		return
	}
	if it, ok := n.waiting.First(); ok && len(it.Exclude) == 0 && !it.Unattended() && !n.queue.pullOnly {
		return // this one waits for all of them
	}
	keeps := n.keeps
	n.keeps = nil
	for _, m := range keeps {
		if m.keptBy != n {
			continue
		}
		m.keptBy = nil
		for _, place := range m.places {
			if place.tickets.free {
				p.markLinesOf(m, &place.queue.tickets)
			}
		}
	}
}

// markLinesOf makes Next look at the lines of one kind that a free agent may get a conversation from.
func (p *Pool) markLinesOf(m *member, k *kind) {
	for n := range k.linesOf(m) {
		if n.ticket && n.waiting.Len() > 0 && p.kept(m) {
			return
		}
		p.markMatchable(n)
	}
}
