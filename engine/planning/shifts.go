package planning

import (
	"cmp"
	"math"
	"slices"
	"sort"
	"time"

	"parley/engine/audit"
	"parley/engine/id"
	"parley/engine/msg/agt"
)

// This file estimates when the agents of imported chats were available. The times are in milliseconds.
const (
	maxAfterWork = int64(5 * time.Minute / time.Millisecond)  // a longer pause after a chat is an absence
	shiftMargin  = int64(30 * time.Minute / time.Millisecond) // an agent was not at work further than this from any of their chats
	maxEvidence  = int64(30 * time.Minute / time.Millisecond) // of one wait; a chat that everybody has ignored says nothing about them
)

// maxRing is the longest wait of an imported chat that counts as the time to accept an offer.
const maxRing = 15 * time.Second

// backlog has the times in which an imported chat waited, by queue. They are sorted and do not overlap.
type backlog map[id.ID][]span

// newBacklog expects the chats in order of time.
func newBacklog(chats []*Chat, until time.Time) backlog {
	b := backlog{}
	for _, c := range chats {
		if !c.imported || c.rang {
			continue
		}
		s := span{c.at.UnixMilli(), c.at.UnixMilli() + min(c.actual.waited(c.at, until).Milliseconds(), maxEvidence)}
		if all := b[c.queue]; len(all) > 0 && s.from <= all[len(all)-1].to {
			all[len(all)-1].to = max(all[len(all)-1].to, s.to)
		} else {
			b[c.queue] = append(all, s)
		}
	}
	return b
}

// markRings marks the imported chats that waited so briefly that an agent may have been about to accept them. The shortest tenth of the
// waits shows how long accepting took in the other product.
func markRings(chats []*Chat) {
	var waits []time.Duration
	for _, c := range chats {
		if c.imported && c.actual.end == answered {
			waits = append(waits, c.actual.wait)
		}
	}
	if len(waits) == 0 {
		return
	}
	slices.Sort(waits)
	longest := min(5*waits[len(waits)/10]+time.Second, maxRing)
	for _, c := range chats {
		c.rang = c.imported && c.actual.end != waiting && c.actual.wait <= longest
	}
}

// within returns the time from the first to the last moment of s at which a chat waited in one of the queues. It is empty if none did.
func (b backlog) within(s span, queues []id.ID) span {
	var found span
	for _, q := range queues {
		all := b[q]
		all = all[sort.Search(len(all), func(i int) bool { return all[i].to > s.from }):]
		if n := sort.Search(len(all), func(i int) bool { return all[i].from >= s.to }); n > 0 {
			found = found.join(span{max(s.from, all[0].from), min(s.to, all[n-1].to)})
		}
	}
	return found
}

func (s span) empty() bool { return s.to <= s.from }

// join returns the shortest span that contains both.
func (s span) join(other span) span {
	switch {
	case other.empty():
		return s
	case s.empty():
		return other
	}
	return span{min(s.from, other.from), max(s.to, other.to)}
}

// gap is the time in which a slot of an agent was free before a chat took it.
type gap struct {
	before, after pastHold
	waiting       span // from the first to the last moment of it at which a chat waited whom the agent could serve
	away          span // the part of it, after the agent's last assignment, in which the agent is known to have been away
}

// afterAll is the end of an agent's last gap.
const afterAll = math.MaxInt64 / 4

// gaps returns the gap before each hold, and one after the last. The holds are in order of their beginning.
//
// An agent with a free slot was not available while a chat waited. Shortly after a chat, that is work which belongs to the chat and moves
// with it in a replay. Otherwise the agent was away.
func (a *pastAgent) gaps(holds []pastHold, waits backlog) (gaps []gap) {
	slots := slices.Repeat([]pastHold{{hold: &hold{}}}, a.limit) // the last hold of each, by its end
	var assigned, idle int64                                     // the last assignment, and the end of all chats so far
	for _, h := range append(holds, pastHold{hold: &hold{}, offered: afterAll}) {
		g := gap{before: slots[0], after: h, waiting: waits.within(span{slots[0].to, h.offered}, a.queues)}
		if g.before.ended == nil || g.waiting.to > g.before.to+maxAfterWork {
			g.away = waits.within(span{max(g.before.to, assigned), h.offered}, a.queues)
		}
		g.away = g.away.join(span{idle + shiftMargin, h.offered - shiftMargin})
		gaps = append(gaps, g)
		assigned, idle = h.offered, max(idle, h.to)
		if h.to < slots[0].to { // an overlap beyond the limit frees no slot
			continue
		}
		n, _ := slices.BinarySearchFunc(slots[1:], h.to, func(s pastHold, end int64) int { return cmp.Compare(s.to, end) })
		slots = slices.Insert(slots[1:], n, h)
	}
	return gaps
}

// estimateStates returns the states of an agent. It is unknown when an absence began and ended, so it reaches halfway to the assignments
// before and after it.
func (a *pastAgent) estimateStates(gaps []gap) (states []*audit.State) {
	a.picked = map[int64]int{}
	var assigned, accepted int64 // when the agent was last offered chats, and had accepted all
	var chats int                // how many
	for _, g := range gaps {
		if n := len(states); !g.away.empty() {
			if n > 0 {
				leaves := max((assigned+g.away.from)/2, accepted+1)
				if states[n-1].At == assigned && g.away.from == assigned { // the agent took only some of the waiting chats
					a.picked[assigned], leaves = chats, assigned+min(g.after.offered-assigned, shiftMargin)/2 // a replay may free the slot later
				}
				states = append(states, &audit.State{At: min(leaves, (g.away.to+g.after.offered)/2), Presence: agt.Presence_NOT_ACCEPTING})
			}
			if g.after.offered != afterAll {
				states = append(states, &audit.State{At: (g.away.to + g.after.offered) / 2, Presence: agt.Presence_ACCEPTING})
			}
		}
		if g.after.offered != assigned {
			assigned, chats = g.after.offered, 0
		}
		chats, accepted = chats+1, max(accepted, g.after.from)
	}
	return states
}
