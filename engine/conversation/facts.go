package conversation

import (
	"bytes"
	"cmp"
	"slices"
	"strconv"
	"strings"

	"parley/engine/centre"
	"parley/engine/channel"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/rules"
	"parley/engine/template"
)

// cause is an event as rules see it.
type cause struct {
	on      rules.Trigger
	message *conv.Posted // nil = the last message, as far as the state has it
	target  conv.Target

	of      rules.Field // what has changed: labels, the labels of the customer, or attributes
	changed []string    // the keys of attributes, or the ids of labels as conditions have them
}

// causesOf passes the triggers of an event to add. A change of the status is noticed by comparing states. Messages of rules and programs trigger
// nothing, so that no rule answers an automatic reply.
func (d *draft) causesOf(body *conv.Event, by event.Author, add func(cause)) {
	command, _ := d.in.Body.(*conv.Command)
	inherits := body.GetLabelled() != nil || body.GetAttributesSet() != nil
	byMerge := command.GetAddSource() != nil || command.GetRemoveSource() != nil
	if inherits && byMerge && !by.IsRule() { // rules have reacted in the source
		return
	}
	switch b := body.GetBody().(type) {
	case *conv.Event_Posted:
		if !b.Posted.Note && !b.Posted.Notice && d.byCustomer(by) {
			add(cause{on: rules.Trigger_CUSTOMER_MESSAGE, message: b.Posted})
		} else if !b.Posted.Note && by.IsAgent() {
			add(cause{on: rules.Trigger_AGENT_MESSAGE, message: b.Posted})
		}
	case *conv.Event_Assigned:
		if b.Assigned.How != conv.How_RETURNED { // otherwise the agent is the same as before
			add(cause{on: rules.Trigger_ASSIGNED})
		}
	case *conv.Event_Labelled:
		why := cause{on: rules.Trigger_LABEL, of: rules.Label}
		for _, label := range slices.Concat(b.Labelled.Add, b.Labelled.Remove) {
			why.changed = append(why.changed, string(label))
		}
		add(why)
	case *conv.Event_AttributesSet:
		add(cause{on: rules.Trigger_ATTRIBUTE, of: rules.Attribute, changed: differingKeys(nil, b.AttributesSet.Values)})
	case *conv.Event_CustomerAttributesSet:
		now := b.CustomerAttributesSet
		keys, labels := differingKeys(d.examinedAttributes, now.Values), differingLabels(d.examinedLabels, now.Labels)
		d.examinedAttributes, d.examinedLabels = now.Values, now.Labels
		if keys != nil {
			add(cause{on: rules.Trigger_ATTRIBUTE, of: rules.Attribute, changed: keys})
		}
		if labels != nil {
			add(cause{on: rules.Trigger_LABEL, of: rules.CustomerLabel, changed: labels})
		}
	case *conv.Event_Rated:
		add(cause{on: rules.Trigger_RATED, message: &conv.Posted{Text: b.Rated.Comment}})
	case *conv.Event_TargetsSet:
		for _, clock := range b.TargetsSet.Results {
			if clock.Result == conv.Result_NEAR {
				add(cause{on: rules.Trigger_TARGET_NEAR, target: clock.Target})
			} else if clock.Result == conv.Result_MISSED {
				add(cause{on: rules.Trigger_TARGET_MISSED, target: clock.Target})
			}
		}
	}
}

// differingKeys returns the keys that only one of two lists has, or that have different values in them. A key may be repeated.
func differingKeys(a, b []*centre.Value) (keys []string) {
	for _, v := range slices.Concat(a, b) {
		if x, y := centre.ValueOf(a, v.Key), centre.ValueOf(b, v.Key); x == nil || y == nil || x.AsText() != y.AsText() {
			keys = append(keys, v.Key)
		}
	}
	return keys
}

// differingLabels returns the labels that only one of two lists has, as conditions have them.
func differingLabels(a, b [][]byte) (labels []string) {
	for _, l := range slices.Concat(a, b) {
		if same := func(other []byte) bool { return bytes.Equal(l, other) }; slices.ContainsFunc(a, same) != slices.ContainsFunc(b, same) {
			labels = append(labels, string(l))
		}
	}
	return labels
}

// The values of fields by the numbers of their enums.
var (
	statusWords   = wordsOf(conv.Status_name)
	styleWords    = wordsOf(centre.Style_name)
	targetWords   = wordsOf(conv.Target_name)
	priorityWords = [maxPriority + 1]string{"normal", "urgent", "high", "normal", "low"}
	scoreWords    = [...]string{"", "bad", "fine", "good"}
)

func wordsOf(names map[int32]string) []string {
	words := make([]string, len(names))
	for n, name := range names {
		words[n] = strings.ToLower(name)
	}
	words[0] = ""
	return words
}

// word returns the value of a field, or "" for a number of a later release.
func word[N ~int32](words []string, n N) string {
	if n < 0 || int(n) >= len(words) {
		return ""
	}
	return words[n]
}

func idText(i id.ID) string {
	if i.IsZero() {
		return ""
	}
	return string(i[:])
}

// facts returns what the conditions of a set test. Those about a message are only known with a trigger.
func (d *draft) facts(why cause, set *rules.Set) rules.Facts {
	f := rules.Facts{Labels: d.labels, CustomerLabels: id.ListFromBytes(d.ruleState.GetCustomerLabels()), Values: [...]string{
		rules.Kind: "live", rules.Target: word(targetWords, why.target),
		rules.Subject: d.subject, rules.Topic: d.topic, rules.Language: d.language, rules.Page: d.page, rules.Email: d.email,
		rules.Inbox: idText(d.inbox), rules.Queue: idText(d.queue), rules.Agent: idText(d.presentOrLastAgent()),
		rules.Status: word(statusWords, d.status), rules.Style: word(styleWords, d.style),
		rules.Priority: word(priorityWords[:], d.rank.Priority), rules.Score: word(scoreWords[:], d.score),
		rules.Channel: cmp.Or(channel.Name(d.channel), "web"), rules.LastFrom: "agent", rules.Verified: strconv.FormatBool(d.verified),
		rules.OpenHours: strconv.FormatBool(d.env.Hours(d.queue).OpenAt(d.env.Now)),
	}}
	if d.ticket() {
		f.Values[rules.Kind] = "ticket"
	}
	message := why.message
	if message == nil && why.on != 0 && (set.Tests(rules.Text) || set.Tests(rules.Addition) || set.Tests(rules.AdditionText)) {
		message = d.last.message()
	}
	if message != nil {
		f.Values[rules.Text], f.Message = message.Text, ruleMessage{message}
		f.Values[rules.Addition], f.Values[rules.AdditionText] = additionFacts(message)
	}
	if d.lastByCustomer || d.lastByBot() && d.unansweredSince != 0 { // after a handover the customer waits for an answer
		f.Values[rules.LastFrom] = "customer"
	}
	for _, key := range set.Keys() {
		if v := cmp.Or(centre.ValueOf(d.attributes, key), centre.ValueOf(d.ruleState.GetCustomerAttributes(), key)); v != nil {
			if f.Attributes == nil {
				f.Attributes = map[string]string{}
			}
			f.Attributes[key] = v.AsText()
			if _, ok := v.Value.(*centre.Value_Number); ok {
				f.Numbers = append(f.Numbers, key)
			}
		}
	}
	return f
}

// presentOrLastAgent returns who has the conversation, or had it when it was parked or ended.
func (c *core) presentOrLastAgent() id.ID {
	if c.ended() || c.parked() {
		return c.lastAgent
	}
	return c.owner
}

// render returns an automatic text in the customer's language, with its variables filled in for a reader.
func (d *draft) render(r centre.Reader, text string) string {
	return d.renderIn(d.language, r, text)
}

func (d *draft) renderIn(language string, r centre.Reader, text string) string {
	if template.Plain(text) {
		return text
	}
	return clip(template.Render(text, d.variables(language, r)), MaxText)
}

// variables returns the values of the variables for a reader.
func (d *draft) variables(language string, r centre.Reader) template.Values {
	c := d.env.Config
	return template.Values{
		Language: language, Customer: withoutMentions(d.name), Email: withoutMentions(d.email), Number: strconv.FormatUint(d.number, 10),
		Agent: r.AgentName(c.Agent(d.presentOrLastAgent())), Queue: c.Queue(d.queue).GetName(), Inbox: c.BrandName(c.Inbox(d.inbox)),
	}
}

// withoutMentions breaks the mentions in a text that a customer may have chosen, because a mention gives access.
func withoutMentions(s string) string {
	for _, k := range [...]id.Kind{id.Agent, id.Team} {
		mark := mentionMark(k)
		s = strings.ReplaceAll(s, mark, "@ "+mark[1:])
	}
	return s
}

// copyCustomerAttributes records the attributes and labels of the customer that rules test, if they have changed.
func (d *draft) copyCustomerAttributes(values []*centre.Value, labels [][]byte) {
	if d.env.ClusterVersion < 5 {
		labels = nil
	}
	same := slices.EqualFunc(values, d.ruleState.GetCustomerAttributes(), func(a, b *centre.Value) bool { return a.Key == b.Key && a.AsText() == b.AsText() })
	same = same && differingLabels(labels, d.ruleState.GetCustomerLabels()) == nil
	if !same && d.status != conv.Status_CLOSED && d.env.ClusterVersion >= 4 {
		d.emit(&conv.Event{Body: &conv.Event_CustomerAttributesSet{CustomerAttributesSet: &conv.CustomerAttributes{Values: values, Labels: labels}}})
	}
}
