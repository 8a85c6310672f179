package routing

import (
	"cmp"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/que"
)

// need is a skill that a conversation requires at present.
type need struct {
	key   string // centre.SkillKey
	level int32
}

// needsAt returns the skills that the conversation requires at a time, sorted, each with its highest level.
func (w *Waiting) needsAt(now time.Time) (needs []need) {
	for _, r := range w.Rank.GetSkills() {
		if r.Applies(now.UnixMilli()) {
			needs = append(needs, need{centre.SkillKey(r.Name), r.LowestLevel()})
		}
	}
	slices.SortFunc(needs, func(a, b need) int { return cmp.Or(cmp.Compare(a.key, b.key), cmp.Compare(b.level, a.level)) })
	return slices.CompactFunc(needs, func(a, b need) bool { return a.key == b.key })
}

func meets(skills centre.Levels, needs []need) bool {
	for _, n := range needs {
		if skills[n.key] < n.level {
			return false
		}
	}
	return true
}

// skillTimerMost bounds the timer for the end of a requirement, because a timer stays in memory after its conversation has left.
const skillTimerMost = time.Minute

// armSkillTimer sets the time at which the conversation's requirements are looked at again.
func (p *Pool) armSkillTimer(it *waitingConversation) {
	it.skillsUntil = time.Time{}
	next := p.now.Add(skillTimerMost)
	for _, r := range it.Rank.GetSkills() {
		if r.Until > p.now.UnixMilli() {
			next = time.UnixMilli(min(r.Until, next.UnixMilli())).UTC()
			it.skillsUntil = next
		}
	}
	if !it.skillsUntil.IsZero() {
		p.changes.add(it.skillsUntil, it.Conversation)
	}
}

// RequiresSkills reports whether conversations that require skills wait in a queue.
func (p *Pool) RequiresSkills(queue id.ID) bool {
	l := p.queues[queue]
	return l != nil && len(l.skilled) > 0
}

// maxLacks is the number of sets of skills that Lacks returns at most.
const maxLacks = 10

// Lacks returns the sets of skills that waiting conversations require and that no accepting member of the queue has, with or without free
// capacity. The one with the most conversations is first.
func (p *Pool) Lacks(queue id.ID) []*que.Lack {
	l := p.queues[queue]
	if l == nil || l.pullOnly || len(l.skilled) == 0 {
		return nil
	}
	accepting, highest := p.acceptingSkills(l)
	counts, lines := map[string]int{}, []*line{} // live conversations and tickets are counted together
	for n := range l.allLines() {
		if len(n.needs) == 0 || meets(highest, n.needs) && slices.ContainsFunc(accepting, func(s centre.Levels) bool { return meets(s, n.needs) }) {
			continue
		}
		if counts[n.skills] == 0 {
			lines = append(lines, n)
		}
		counts[n.skills] += n.waiting.Len()
	}
	slices.SortFunc(lines, func(a, b *line) int {
		return cmp.Or(cmp.Compare(counts[b.skills], counts[a.skills]), cmp.Compare(a.skills, b.skills))
	})
	var lacks []*que.Lack
	for _, n := range lines[:min(len(lines), maxLacks)] {
		lacks = append(lacks, &que.Lack{Skills: n.namedNeeds(), Waiting: int32(counts[n.skills])})
	}
	return lacks
}

// acceptingSkills returns the skills of each accepting member, and the highest levels among them.
func (p *Pool) acceptingSkills(l *queueState) (all []centre.Levels, highest centre.Levels) {
	highest = centre.Levels{}
	for s := range l.chats.all() {
		if m := p.agents[s.agent]; m.Accepting {
			all = append(all, m.Skills)
			for key, level := range m.Skills {
				highest[key] = max(highest[key], level)
			}
		}
	}
	return all, highest
}

// namedNeeds returns the needs with the names that the line's first conversation uses for them.
func (n *line) namedNeeds() (skills []*centre.Requirement) {
	first, _ := n.waiting.First()
	for _, need := range n.needs {
		i := slices.IndexFunc(first.Rank.Skills, func(r *centre.Requirement) bool { return centre.SkillKey(r.Name) == need.key })
		skills = append(skills, &centre.Requirement{Name: first.Rank.Skills[i].Name, Level: need.level})
	}
	return skills
}
