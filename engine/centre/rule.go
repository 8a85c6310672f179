package centre

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"parley/engine/decimal"
	"parley/engine/id"
	"parley/engine/msg/act"
	"parley/engine/rules"
	"parley/engine/spelling"
	"parley/engine/template"
)

// Rules has no settings, because CheckRule checks a rule as a whole.
var Rules = Object{Kind: "rule", ID: id.Rule, Since: 4}

// Limits of a rule.
const (
	MaxActions   = 10 // also of a message
	MaxRuleOrder = 1_000_000
	maxRuleName  = 100 // characters
	maxAll       = 20
	maxAny       = 50
	maxRuleDelay = 28 * day // also of a target
	minTarget    = 10 * second
)

// Whom the action notify can name, beside an agent.
const (
	NotifyAssignee    = "assignee"
	NotifySupervisors = "supervisors"
)

// ActiveRules returns the rules and policies that are on, without the proactive messages. The result is nil if there are none.
func (c *Config) ActiveRules() *rules.Set {
	if c.logins == nil {
		return rules.NewSet(c.Rules, nil)
	}
	return c.active
}

// TestsCustomers reports whether a rule or a policy tests the labels or an attribute of customers.
func (c *Config) TestsCustomers() bool {
	return c.ActiveRules().Tests(rules.CustomerLabel) ||
		slices.ContainsFunc(c.ActiveRules().Keys(), func(key string) bool { return c.Attribute(key).GetSubject() == Subject_CONTACT })
}

// Tested returns the values that a rule or a policy tests.
func (c *Config) Tested(values []*Value) []*Value {
	return slices.DeleteFunc(slices.Clone(values), func(v *Value) bool { return !slices.Contains(c.ActiveRules().Keys(), v.Key) })
}

// TestedLabels returns the labels of a customer if a rule or a policy tests them, and otherwise nil.
func (c *Config) TestedLabels(labels [][]byte) [][]byte {
	if !c.ActiveRules().Tests(rules.CustomerLabel) {
		return nil
	}
	return labels
}

// AsText returns a value as conditions compare it.
func (v *Value) AsText() string {
	switch b := v.Value.(type) {
	case *Value_Number:
		return strconv.FormatFloat(b.Number, 'f', -1, 64)
	case *Value_Checked:
		return strconv.FormatBool(b.Checked)
	}
	return v.GetText()
}

// ParseValue parses KEY=VALUE for an attribute of conversations. An empty VALUE removes the attribute. It returns nil if there is no such
// attribute, or if it cannot have the value.
func (c *Config) ParseValue(text string) *Value {
	key, value, found := strings.Cut(text, "=")
	a, v := c.Attribute(key), &Value{Key: key}
	switch n, err := strconv.ParseFloat(value, 64); {
	case !found || a.GetSubject() != Subject_CONVERSATION:
		return nil
	case value == "":
		return v
	case a.Type == AttributeType_NUMBER && err == nil:
		v.Value = &Value_Number{Number: n}
	case a.Type == AttributeType_CHECKBOX && (value == "true" || value == "false"):
		v.Value = &Value_Checked{Checked: value == "true"}
	default:
		v.Value = &Value_Text{Text: value}
	}
	if !a.Allows(v) {
		return nil
	}
	return v
}

// LosesDigits reports whether an action gives a number attribute a value that would be rounded.
// Earlier releases have stored such actions. Their rules stay valid, but the action is not done.
func (c *Config) LosesDigits(a *act.Action) bool {
	key, value, _ := strings.Cut(a.Text, "=")
	isNumber := c.Attribute(key).GetType() == AttributeType_NUMBER
	return a.Do == act.Do_SET_ATTRIBUTE && isNumber && decimal.LosesDigits(value)
}

// hasAction reports whether the stored version of a rule has an action with the same text.
func (c *Config) hasAction(r *rules.Rule, a *act.Action) bool {
	stored := c.Rules[id.FromBytes(r.Id)].GetActions()
	return slices.ContainsFunc(stored, func(b *act.Action) bool { return b.Do == a.Do && b.Text == a.Text })
}

// RuleError is why a rule or a policy cannot be saved.
type RuleError struct {
	Field string
	Index int   // in the list that the field is; -1 if it is none
	Err   error // a sentence for people
}

// CheckRule checks a rule or a policy, and that the objects which it names exist. They are never deleted, so a valid rule stays valid.
// RuleProblems has what can change.
func (c *Config) CheckRule(r *rules.Rule) *RuleError {
	if field, err := checkRuleFields(r); err != nil {
		return &RuleError{field, -1, err}
	}
	if wrong := c.checkProactive(r); wrong != nil {
		return wrong
	}
	for i, one := range r.All {
		if err := c.checkCondition(r, one); err != nil {
			return &RuleError{"all", i, err}
		}
	}
	for i, one := range r.Any {
		if err := c.checkCondition(r, one); err != nil {
			return &RuleError{"any", i, err}
		}
	}
	for i, a := range r.Actions {
		if err := c.checkAction(r, a); err != nil {
			return &RuleError{"actions", i, err}
		}
	}
	return nil
}

func checkRuleFields(r *rules.Rule) (field string, _ error) {
	switch {
	case spelling.Blank(r.Name) || utf8.RuneCountInString(r.Name) > maxRuleName || strings.ContainsFunc(r.Name, unicode.IsControl):
		return "name", fmt.Errorf("a name has 1 to %d characters on one line", maxRuleName)
	case r.On < rules.Trigger_STARTED || r.On > rules.Trigger_VISIT:
		return "on", errors.New("there is no such trigger")
	case r.AfterMs != 0 && r.IsProactive() && (r.AfterMs < second || r.AfterMs > maxTimeOnPage):
		return "after_ms", errors.New("the time on the page is between 1 second and 10 minutes")
	case r.AfterMs != 0 && (r.AfterMs < second || r.AfterMs > maxRuleDelay || r.IsPolicy()):
		return "after_ms", errors.New("a delay is between 1 second and 28 days")
	case r.Order < 0 || r.Order > MaxRuleOrder:
		return "order", fmt.Errorf("the order is between 1 and %d", MaxRuleOrder)
	case len(r.All) > maxAll:
		return "all", fmt.Errorf("at most %d conditions can be required", maxAll)
	case len(r.Any) > maxAny:
		return "any", fmt.Errorf("at most %d conditions can be alternatives", maxAny)
	case r.IsPolicy() != (len(r.Actions) == 0) || len(r.Actions) > MaxActions:
		return "actions", fmt.Errorf("a rule has 1 to %d actions", MaxActions)
	case r.IsPolicy() && r.FirstReplyMs == 0 && r.NextReplyMs == 0 && r.ResolveMs == 0:
		return "first_reply_ms", errors.New("a policy has at least one target")
	}
	for i, ms := range [...]int64{r.FirstReplyMs, r.NextReplyMs, r.ResolveMs} {
		if ms != 0 && (ms < minTarget || ms > maxRuleDelay) {
			return [...]string{"first_reply_ms", "next_reply_ms", "resolve_ms"}[i], errors.New("a target is between 10 seconds and 28 days")
		}
	}
	return "", nil
}

func (c *Config) checkCondition(r *rules.Rule, one *rules.Condition) error {
	if err := one.Check(); err != nil {
		return err
	}
	field, key, _ := rules.FieldOf(one.Field)
	a, ref := c.Attribute(key), one.Refers()
	switch {
	case r.IsPolicy() && rules.Fields[field].Transient:
		return fmt.Errorf("a policy cannot test %s, which changes while the time runs", one.Field)
	case r.IsProactive() && !slices.Contains(visitFields, field):
		return fmt.Errorf("a rule on visit can test inbox, page, language and open_hours, but not %.60s", one.Field)
	case field == rules.Target && r.On != rules.Trigger_TARGET_NEAR && r.On != rules.Trigger_TARGET_MISSED:
		return errors.New("only rules on target_near and target_missed can test the target")
	case field == rules.Attribute && a == nil:
		return fmt.Errorf("there is no attribute with the key %.60q", key)
	case ref.Kind == id.Inbox && c.Inboxes[ref.ID] == nil, ref.Kind == id.Queue && c.Queues[ref.ID] == nil,
		ref.Kind == id.Label && c.Labels[ref.ID] == nil, ref.Kind == id.Agent && c.Agents[ref.ID] == nil:
		return fmt.Errorf("there is no %s %s", ref.Kind, one.Value)
	case ref.Kind == id.Queue && isClosedTo(r, ref.ID):
		return errSyntheticQueue
	case field != rules.Attribute || !slices.Contains([]string{"is", "is_not", "less", "more"}, one.Op):
		return nil
	}
	if _, err := strconv.ParseFloat(one.Value, 64); a.Type == AttributeType_NUMBER && err != nil {
		return fmt.Errorf("the attribute %s is a number, such as 12.5", key)
	}
	if a.Type == AttributeType_DATE && !a.Allows(&Value{Value: &Value_Text{Text: one.Value}}) {
		return fmt.Errorf("the attribute %s is a date, such as 2026-12-31", key)
	}
	if a.Type == AttributeType_CHECKBOX && one.Value != "true" && one.Value != "false" {
		return fmt.Errorf("the attribute %s is true or false", key)
	}
	return nil
}

var errSyntheticQueue = errors.New("the queue belongs to a load test or to the availability probe")

// isClosedTo reports whether a queue belongs to a load test or to the probe, while the rule is one of the centre.
func isClosedTo(r *rules.Rule, queue id.ID) bool {
	return queue.OfLoadTest() && !id.FromBytes(r.Id).OfLoadTest()
}

func (c *Config) checkAction(r *rules.Rule, a *act.Action) error {
	if a.GetDo() == act.Do_TRANSFER && isClosedTo(r, id.FromBytes(a.Id)) {
		return errSyntheticQueue
	}
	problem := ""
	switch exists := c.Agents[id.FromBytes(a.GetId())] != nil; a.GetDo() {
	case act.Do_SET_STATUS:
		if !c.Can(a) && a.Status != "closed" {
			problem = "the status is one of pending, on_hold, snoozed, resolved and closed"
		} else if r.On == rules.Trigger_STARTED && r.AfterMs == 0 && a.Status != "resolved" && a.Status != "closed" {
			problem = "a conversation that has just started has no agent, and can only be resolved or closed"
		}
	case act.Do_SET_PRIORITY:
		if !c.Can(a) {
			problem = "the priority is one of urgent, high, normal and low"
		}
	case act.Do_ASSIGN, act.Do_NOTIFY:
		if !exists && (a.Do == act.Do_ASSIGN || a.Text != NotifyAssignee && a.Text != NotifySupervisors) {
			problem = "there is no such agent"
		}
	case act.Do_REQUIRE_SKILL:
		if !validSkillName(a.Text) {
			problem = "the name of the skill is missing or too long"
		}
	case act.Do_SET_STYLE:
		if !slices.Contains(rules.Fields[rules.Style].Values, a.Text) {
			problem = "the style is one of live, live_return and messaging"
		} else if r.On != rules.Trigger_STARTED || r.AfterMs != 0 {
			problem = "the style is fixed when the conversation starts, so only a rule on started without a delay can set it"
		}
	case act.Do_SET_ATTRIBUTE:
		if c.ParseValue(a.Text) == nil {
			problem = "the value is KEY=VALUE, with an attribute of conversations and a value that it can have"
		} else if c.LosesDigits(a) && !c.hasAction(r, a) {
			problem = "the number has too many digits, which only an attribute of the type text can keep"
		}
	case act.Do_REPLY, act.Do_NOTE:
		if spelling.Blank(a.Text) || utf8.RuneCountInString(a.Text) > maxGreeting {
			problem = "a text has 1 to 10,000 characters"
		} else if name := template.Unknown(a.Text); name != "" {
			problem = fmt.Sprintf("there is no variable %.60q", name)
		}
	default:
		if !c.Can(a) {
			problem = "there is no such label or queue"
		}
	}
	if problem != "" {
		return errors.New(problem)
	}
	return nil
}
