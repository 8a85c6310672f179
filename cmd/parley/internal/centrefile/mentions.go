package centrefile

import (
	"regexp"
	"strings"

	"parley/engine/centre"
	"parley/engine/id"
)

// A note mentions an agent or a team by an id, which means nothing in another centre. Files have @{agent:LOGIN} and @{team:NAME} instead.
var (
	mentionByID   = regexp.MustCompile(`@(` + id.Agent.Prefix() + `|` + id.Team.Prefix() + `)_[0-9a-f]{32}`)
	mentionByName = regexp.MustCompile(`@\{(agent|team):([^}\n]+)\}`)
)

// A text that only looks like a mention gets a backslash behind its @, and so does one that looks like the result.
var (
	likeMention    = regexp.MustCompile(`@(\\*\{(?:agent|team):)`)
	escapedMention = regexp.MustCompile(`@\\(\\*\{(?:agent|team):)`)
)

func escapeMentions(text string) string   { return likeMention.ReplaceAllString(text, `@\$1`) }
func unescapeMentions(text string) string { return escapedMention.ReplaceAllString(text, `@$1`) }

// isAudience reports whether the value of the action notify is a word for people, and not an agent.
func isAudience(value string) bool {
	return value == centre.NotifyAssignee || value == centre.NotifySupervisors
}

// notifiedPrefix marks a login in the action notify that would be taken for a word.
const notifiedPrefix = "agent:"

// formatNotified returns a login as the action notify has it.
func formatNotified(login string) string {
	if _, marked := cutNotified(login); marked || isAudience(login) {
		return notifiedPrefix + login
	}
	return login
}

// cutNotified is the inverse of formatNotified. Other logins that begin with the prefix stay as they are.
func cutNotified(text string) (login string, marked bool) {
	word := text
	for strings.HasPrefix(word, notifiedPrefix) {
		word = word[len(notifiedPrefix):]
	}
	if word == text || !isAudience(word) {
		return text, false
	}
	return text[len(notifiedPrefix):], true
}

// MentionedIDs returns the ids by which a text mentions agents and teams.
func MentionedIDs(text string) (all []string) {
	for _, mention := range mentionByID.FindAllString(text, -1) {
		all = append(all, mention[1:])
	}
	return all
}

// MentionsByName replaces the ids of mentions by their names, as far as they are known and can be written.
func MentionsByName(text string, names map[string]string) string {
	return mentionByID.ReplaceAllStringFunc(text, func(mention string) string {
		switch name := names[mention[1:]]; {
		case name == "" || strings.ContainsAny(name, "}\n"):
			return mention
		case strings.HasPrefix(mention[1:], id.Team.Prefix()):
			return "@{team:" + name + "}"
		default:
			return "@{agent:" + name + "}"
		}
	})
}

// MentionsByID is the inverse of MentionsByName. find returns what follows the @.
func MentionsByID(text string, find func(k id.Kind, name string) string) string {
	return mentionByName.ReplaceAllStringFunc(text, func(mention string) string {
		m := mentionByName.FindStringSubmatch(mention)
		return "@" + find(map[string]id.Kind{"agent": id.Agent, "team": id.Team}[m[1]], m[2])
	})
}
