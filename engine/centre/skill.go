package centre

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"parley/engine/id"
	"parley/engine/spelling"
)

// Limits of skills.
const (
	MaxLevel        = 5
	MaxRequirements = 10 // of one conversation or topic
	maxSkills       = 50 // of one agent
	maxSkillName    = 50 // characters
	maxRequiredFor  = 7 * day
)

// SkillKey returns the form in which the names of skills are compared, so that "German" and "german" are one skill.
func SkillKey(name string) string { return spelling.Login(name) }

// Levels has the levels of skills by SkillKey.
type Levels map[string]int32

// LevelsOf returns the levels of an agent's skills, or nil if there are none.
func LevelsOf(skills []*Skill) Levels {
	if len(skills) == 0 {
		return nil
	}
	levels := make(Levels, len(skills))
	for _, s := range skills {
		levels[SkillKey(s.Name)] = s.Level
	}
	return levels
}

// Meets reports whether the level of the required skill is high enough.
func (l Levels) Meets(r *Requirement) bool { return l[SkillKey(r.Name)] >= r.LowestLevel() }

// LowestLevel returns the level that an agent must have at least.
func (r *Requirement) LowestLevel() int32 { return max(1, r.Level) }

// Applies reports whether a conversation's requirement has not been dropped at a time (Unix milliseconds).
func (r *Requirement) Applies(now int64) bool { return r.Until == 0 || now < r.Until }

// ValidSkills reports whether an agent may have the skills.
func ValidSkills(skills []*Skill) bool {
	return len(LevelsOf(skills)) == len(skills) && !slices.ContainsFunc(skills, func(s *Skill) bool {
		return !validSkillName(s.Name) || s.Level < 1 || s.Level > MaxLevel
	})
}

// ValidRequirements reports whether a topic or a command may have the requirements. A skill may be listed several times, with a higher
// level for a shorter time.
func ValidRequirements(all []*Requirement) bool {
	return len(all) <= MaxRequirements && !slices.ContainsFunc(all, func(r *Requirement) bool {
		return !validSkillName(r.Name) || r.Level < 0 || r.Level > MaxLevel || r.Until != 0 ||
			r.ForMs != 0 && (r.ForMs < second || r.ForMs > maxRequiredFor)
	})
}

func validSkillName(name string) bool {
	return SkillKey(name) != "" && strings.TrimSpace(name) == name && utf8.RuneCountInString(name) <= maxSkillName &&
		!strings.ContainsFunc(name, unicode.IsControl)
}

// SkillsOf returns the levels of an agent's skills. The result is shared and must not be changed.
func (c *Config) SkillsOf(agent id.ID) Levels {
	switch {
	case c.logins == nil:
		return LevelsOf(c.Agents[agent].GetSkills())
	case len(c.staff.all.holders) == 0:
		return nil
	}
	return c.staff.all.members[agent]
}

// MemberMeets reports whether a member of the queue meets the requirement.
func (c *Config) MemberMeets(queue id.ID, r *Requirement) bool {
	return c.indexedStaff().queues[queue].has(r)
}

// MostMet returns the requirements that one member of the queue meets: the member who meets most, and of several the one with the lowest id.
func (c *Config) MostMet(queue id.ID, required []*Requirement) []*Requirement {
	t := c.indexedStaff().queues[queue]
	required = slices.DeleteFunc(slices.Clone(required), func(r *Requirement) bool { return !t.has(r) })
	if len(required) <= 1 {
		return required
	}
	keys := make([]string, len(required))
	for i, r := range required {
		keys[i] = SkillKey(r.Name)
	}
	best, most := id.ID{}, 0
	for agent, levels := range t.members {
		met := 0
		for i, r := range required {
			if levels[keys[i]] >= r.LowestLevel() {
				met++
			}
		}
		if met == len(required) {
			return required
		}
		if met > most || met == most && compareIDs(agent, best) < 0 {
			best, most = agent, met
		}
	}
	return slices.DeleteFunc(required, func(r *Requirement) bool { return !t.members[best].Meets(r) })
}

// Unmet returns the requirements that no member of the queue meets. If each is met by a member but no member meets all, it returns all.
func (c *Config) Unmet(queue id.ID, required []*Requirement) []*Requirement {
	unmet := slices.DeleteFunc(slices.Clone(required), c.indexedStaff().queues[queue].has)
	if len(unmet) == 0 && len(c.MostMet(queue, required)) < len(required) {
		return required
	}
	return unmet
}

// UnknownSkill returns the name of the first required skill that no agent has and that was not required before, or "" if there is none.
func (c *Config) UnknownSkill(required, before []*Requirement) string {
	for _, r := range required {
		key := SkillKey(r.Name)
		if c.indexedStaff().all.holders[key][0] == 0 && !slices.ContainsFunc(before, func(b *Requirement) bool { return SkillKey(b.Name) == key }) {
			return r.Name
		}
	}
	return ""
}
