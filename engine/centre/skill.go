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

// highestLevels returns the highest levels among the members of each queue, and under the zero id among all agents.
func (c *Config) highestLevels() map[id.ID]Levels {
	highest := map[id.ID]Levels{}
	raise := func(queue id.ID, levels Levels) {
		if highest[queue] == nil {
			highest[queue] = Levels{}
		}
		for key, level := range levels {
			highest[queue][key] = max(highest[queue][key], level)
		}
	}
	for _, a := range c.Agents {
		if a.Deactivated || len(a.Skills) == 0 {
			continue
		}
		levels := LevelsOf(a.Skills)
		raise(id.ID{}, levels)
		for _, m := range a.Queues {
			raise(id.FromBytes(m.Queue), levels)
		}
	}
	return highest
}

// HighestLevels returns the highest level of each skill among the members of a queue. The result must not be changed.
func (c *Config) HighestLevels(queue id.ID) Levels {
	if c.logins == nil {
		return c.highestLevels()[queue]
	}
	return c.levels[queue]
}

// UnknownSkill returns the name of the first required skill that no agent has and that was not required before, or "" if there is none.
func (c *Config) UnknownSkill(required, before []*Requirement) string {
	for _, r := range required {
		key := SkillKey(r.Name)
		if c.HighestLevels(id.ID{})[key] == 0 && !slices.ContainsFunc(before, func(b *Requirement) bool { return SkillKey(b.Name) == key }) {
			return r.Name
		}
	}
	return ""
}
