package routing

import (
	"cmp"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/que"
)

// need is a skill with a level: one that a conversation requires at present, or one that an agent has.
type need struct {
	key   string // centre.SkillKey
	skill int32  // number of the key in the pool, which is much faster to compare
	level int32
}

// need returns a skill with its number. Numbers are never removed: only administrators make up names of skills.
func (p *Pool) need(key string, level int32) need {
	skill, ok := p.skills[key]
	if !ok {
		skill = int32(len(p.skills))
		p.skills[key] = skill
	}
	return need{key: key, skill: skill, level: min(level, centre.MaxLevel)}
}

// needsOf returns the skills that a conversation requires at present, sorted, each with its highest level.
func (p *Pool) needsOf(w *Waiting) (needs []need) {
	for _, r := range w.Rank.GetSkills() {
		if r.Applies(p.now.UnixMilli()) {
			needs = append(needs, p.need(centre.SkillKey(r.Name), r.LowestLevel()))
		}
	}
	slices.SortFunc(needs, func(a, b need) int { return cmp.Or(cmp.Compare(a.key, b.key), cmp.Compare(b.level, a.level)) })
	return slices.CompactFunc(needs, func(a, b need) bool { return a.key == b.key })
}

// meets reports whether the agent has all of the skills.
func (m *member) meets(needs []need) bool {
	for _, n := range needs {
		if !slices.ContainsFunc(m.skills, func(s need) bool { return s.skill == n.skill && s.level >= n.level }) {
			return false
		}
	}
	return true
}

// freeWith returns the number of free members who have a skill.
func (k *kind) freeWith(n need) int {
	if int(n.skill) >= len(k.freeBySkill) {
		return 0
	}
	return int(k.freeBySkill[n.skill][n.level-1])
}

// countSkills adds the skills of a member who has become free, or with -1 subtracts them.
func (k *kind) countSkills(m *member, change int32) {
	for _, s := range m.skills {
		for int(s.skill) >= len(k.freeBySkill) {
			k.freeBySkill = append(k.freeBySkill, [centre.MaxLevel]int32{})
		}
		for level := range s.level {
			k.freeBySkill[s.skill][level] += change
		}
	}
}

// skillTimerMost bounds the timer for the end of a requirement, because a timer stays in memory after its conversation has left.
const skillTimerMost = time.Minute

// armSkillTimer sets the time at which the conversation's requirements are looked at again.
func (p *Pool) armSkillTimer(it *waitingConversation) {
	it.skillsUntil = time.Time{}
	next := p.now.Add(skillTimerMost)
	for _, r := range it.Rank.GetSkills() {
		if r.Until != 0 && r.Until > p.now.UnixMilli() {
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
	return l != nil && l.requiresSkills()
}

// maxLacks is the number of sets of skills that Lacks returns at most.
const maxLacks = 10

// Lacks returns the sets of skills that waiting conversations require and that no accepting member of the queue has, with or without free
// capacity. The one with the most conversations is first.
func (p *Pool) Lacks(queue id.ID) []*que.Lack {
	l := p.queues[queue]
	if l == nil || l.pullOnly || !l.requiresSkills() {
		return nil
	}
	counts, lines := map[string]int{}, []*line{} // live conversations and tickets are counted together
	for n := range l.allLines() {
		if len(n.needs) == 0 || slices.ContainsFunc(l.holders[n.needs[0].skill], func(m *member) bool { return m.Accepting && m.meets(n.needs) }) {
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

// namedNeeds returns the needs with the names that the line's first conversation uses for them.
func (n *line) namedNeeds() (skills []*centre.Requirement) {
	first, _ := n.waiting.First()
	for _, need := range n.needs {
		i := slices.IndexFunc(first.Rank.Skills, func(r *centre.Requirement) bool { return centre.SkillKey(r.Name) == need.key })
		skills = append(skills, &centre.Requirement{Name: first.Rank.Skills[i].Name, Level: need.level})
	}
	return skills
}
