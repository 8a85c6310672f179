package centre

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"parley/engine/id"
	"parley/engine/msg/act"
	"parley/engine/rules"
	"parley/engine/spelling"
	"parley/engine/template"
)

// Limits of proactive messages.
const (
	MaxProactive  = 300 // characters of a text as it is shown
	maxTimeOnPage = 10 * minute
	maxPerVisit   = 20 // messages that a page gets to choose from
)

// visitFields are the fields that are known of somebody who has no conversation.
var visitFields = []rules.Field{rules.Inbox, rules.Page, rules.Language, rules.OpenHours}

// Visit is what is known of somebody who opens a page with the chat of an inbox.
type Visit struct {
	Inbox          *Inbox
	Page, Language string
	Open           bool // whether the queue of the inbox is within its business hours
}

func (v *Visit) facts() *rules.Facts {
	return &rules.Facts{Values: [rules.Attribute]string{
		rules.Inbox: string(v.Inbox.Id), rules.Page: v.Page, rules.Language: v.Language, rules.OpenHours: strconv.FormatBool(v.Open),
	}}
}

// ProactiveMessage is the message of a rule on visit, in one language and with its variables filled in (F13).
type ProactiveMessage struct {
	Rule   *rules.Compiled
	Text   string
	Author *Agent // nil: the centre
}

// ProactiveRules returns the rules on visit that are on. The result is nil if there are none.
func (c *Config) ProactiveRules() *rules.Set {
	if c.logins == nil {
		return rules.NewProactiveSet(c.Rules, nil)
	}
	return c.proactive
}

// HasProactiveRules reports whether a rule can show a message to the visitors of an inbox.
func (c *Config) HasProactiveRules(inbox id.ID) bool {
	return slices.ContainsFunc(c.ProactiveRules().On(rules.Trigger_VISIT), func(r *rules.Compiled) bool { return r.MayMatchIn(inbox) })
}

// ProactiveMessages returns the first messages whose conditions hold for a visit, in the order of their rules.
func (c *Config) ProactiveMessages(v Visit) (all []ProactiveMessage) {
	facts := v.facts()
	var budget rules.Budget
	for _, r := range c.ProactiveRules().On(rules.Trigger_VISIT) {
		if len(all) < maxPerVisit && r.Matches(facts, &budget) {
			all = append(all, c.proactiveMessage(r, v.Inbox, v.Language))
		}
	}
	return all
}

// AnsweredMessage returns the message of the inbox that has a text in one of its languages. Page, language and hours may have changed since the
// message was shown, so they only decide between rules with the same text.
func (c *Config) AnsweredMessage(v Visit, text string) (found ProactiveMessage, ok bool) {
	var budget rules.Budget
	for _, r := range c.ProactiveRules().On(rules.Trigger_VISIT) {
		if !r.MayMatchIn(id.FromBytes(v.Inbox.Id)) {
			continue
		}
		for _, language := range template.Languages(r.Actions[0].Text) {
			switch m := c.proactiveMessage(r, v.Inbox, language); {
			case m.Text != text:
			case r.Matches(v.facts(), &budget):
				return m, true
			case !ok:
				found, ok = m, true
			}
		}
	}
	return found, ok
}

func (c *Config) proactiveMessage(r *rules.Compiled, inbox *Inbox, language string) ProactiveMessage {
	m := ProactiveMessage{Rule: r}
	if a := c.Agent(id.FromBytes(r.Author)); a != nil && !a.Deactivated {
		m.Author = a
	}
	m.Text = c.renderProactive(r.Actions[0].Text, m.Author, inbox, language)
	return m
}

// ProactiveText returns the inbox's own proactive message as visitors read it, or "".
func (c *Config) ProactiveText(inbox *Inbox) string {
	if template.Plain(inbox.Proactive) {
		return inbox.Proactive
	}
	return c.renderProactive(inbox.Proactive, c.Agent(id.FromBytes(inbox.ProactiveAgent)), inbox, inbox.Language)
}

// renderProactive fills in the variables of a proactive message. author may be nil.
func (c *Config) renderProactive(text string, author *Agent, inbox *Inbox, language string) string {
	text = strings.TrimSpace(template.Render(text, template.Values{
		Language: language, Agent: CustomerReader.AgentName(author), Inbox: c.BrandName(inbox), Queue: c.Queue(id.FromBytes(inbox.Queue)).GetName(),
	}))
	if utf8.RuneCountInString(text) > MaxProactive { // because of long names
		text = text[:spelling.CharacterStart(text, len(string([]rune(text)[:MaxProactive])))]
	}
	return text
}

// checkProactive checks the author and the action of a rule on visit, and that other rules have no author.
func (c *Config) checkProactive(r *rules.Rule) *RuleError {
	switch {
	case len(r.Author) > 0 && !r.IsProactive():
		return &RuleError{"author", -1, errors.New("only a rule on visit has an author")}
	case len(r.Author) > 0 && c.Agents[id.FromBytes(r.Author)] == nil:
		return &RuleError{"author", -1, errors.New("there is no such agent")}
	case !r.IsProactive():
		return nil
	case len(r.Actions) != 1 || r.Actions[0].GetDo() != act.Do_REPLY:
		return &RuleError{"actions", -1, errors.New("a rule on visit has one action, reply, because there is no conversation yet")}
	}
	text := r.Actions[0].Text
	if name := template.Other(text, "agent.name", "queue.name", "inbox.name"); name != "" {
		return &RuleError{"actions", 0, fmt.Errorf("a proactive message has the variables agent.name, queue.name and inbox.name, but not %.60q", name)}
	}
	if utf8.RuneCountInString(text) > maxGreeting {
		return nil // checkAction refuses it
	}
	for _, language := range template.Languages(text) {
		if shown := template.Render(text, template.Values{Language: language}); spelling.Blank(shown) || utf8.RuneCountInString(shown) > MaxProactive {
			return &RuleError{"actions", 0, fmt.Errorf("a proactive message has 1 to %d characters in each language", MaxProactive)}
		}
	}
	return nil
}
