package conversation

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/contactmask"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// This file has the summary of a handover: the bot's text, and the last calls of its tools.
// The state keeps those calls, because most kinds of handover do not involve the bot.

// Limits of a summary. Lengths are in code points.
const (
	maxSummary      = 500 // in an offer. The note has all of it
	maxSummaryCalls = 5
	maxToolExcerpt  = 150 // of arguments, and of a result
)

// postSummary adds a note of the bot with a text and the calls that no summary has listed yet.
// Without either it does nothing. An offer has room for few calls, so changes and newer ones come first.
func (d *draft) postSummary(text string) {
	var changes, others string
	for _, call := range slices.Backward(d.bot.Calls) {
		tool := d.env.Config.Assistant(idOf(d.bot.Id)).Tool(call.Step.GetName())
		line := "\n- " + SummarizeToolCall(tool, call.Step, call.Arguments, call.Result)
		if isChange(call) {
			changes += line
		} else {
			others += line
		}
	}
	if short(text, maxSummary/2) {
		text += "\n" + changes + others
	} else { // it would push the changes out of an offer
		text = changes + "\n\n" + text + "\n" + others
	}
	text = strings.TrimSpace(text)
	text = withoutMentions(text)                   // it may quote the customer or a tool
	text = d.env.Config.Masker(d.inbox).Mask(text) // the setting may be newer than a call
	if text != "" {
		note := posted(&conv.Post{Text: clip(text, MaxText), Note: true})
		d.emitAs(note, event.Bot(idOf(d.bot.Id)), id.ID{})
	}
}

// SummarizeToolCall returns a call as one line. step is its latest one. tool may be nil.
func SummarizeToolCall(tool *centre.Tool, step *conv.ToolStep, arguments, result string) string {
	tool = cmp.Or(tool, &centre.Tool{Name: step.Name})
	outcome := toolOutcome(step)
	switch step.State {
	case conv.ToolState_TOOL_RUNNING: // a summary is read later
		outcome = "sent"
	case conv.ToolState_TOOL_PROPOSED:
		outcome = "not done (not confirmed)"
	case conv.ToolState_TOOL_CANCELLED: // "cancel_order: cancelled" would read as a success
		outcome = strings.Replace(outcome, "cancelled", "not done", 1)
	}
	line := clip(tool.Title(), MaxChoiceLabel)
	if values := labelledValues(arguments, tool.ParameterTitles()); values != "" {
		line += " (" + values + ")"
	}
	line += ": " + outcome
	// Other errors may show the company's internals.
	if step.State == conv.ToolState_TOOL_DONE || step.Reason == ToolRefused {
		line += " " + labelledValues(result, nil)
	}
	return strings.TrimSpace(line)
}

// labelledValues returns the excerpt of arguments or of a result as a list of fields. Only labels
// are outside of backticks, so the data cannot format the summary.
func labelledValues(data string, labels map[string]string) string {
	var values []string
	for _, field := range excerptFields(toolExcerpt(data)) {
		parts := jsonField.FindStringSubmatch(field)
		switch {
		case parts == nil:
			values = append(values, "`"+field+"`")
		case labels[parts[1]] == "":
			values = append(values, "`"+parts[1]+": "+excerptValue(parts[2])+"`")
		default:
			values = append(values, labels[parts[1]]+": `"+excerptValue(parts[2])+"`")
		}
	}
	return strings.Join(values, ", ")
}

// An excerpt may be cut or masked anywhere, so it is read without a JSON decoder.
var (
	jsonToken = regexp.MustCompile(`"(?:[^"\\]|\\.)*"?|[^"]`)
	jsonField = regexp.MustCompile(`^"((?:[^"\\]|\\.)*)" ?: ?(.+)`)
)

// excerptFields splits an excerpt at the commas of its outermost object. Other text is one field.
func excerptFields(excerpt string) []string {
	fields, depth := []string{""}, 0
	isObject := strings.HasPrefix(excerpt, "{")
	for _, token := range jsonToken.FindAllString(excerpt, -1) {
		if token == "}" || token == "]" {
			depth--
		}
		outer := depth == 0 && (token == "{" || token == "}") || depth == 1 && token == ","
		if isObject && outer {
			fields = append(fields, "")
		} else {
			fields[len(fields)-1] = strings.TrimLeft(fields[len(fields)-1]+token, " ")
		}
		if token == "{" || token == "[" {
			depth++
		}
	}
	return slices.DeleteFunc(fields, func(field string) bool { return field == "" })
}

// excerptValue is shownValue for a value that may lack its end.
func excerptValue(raw string) string {
	if strings.HasSuffix(raw, "…") {
		raw = strings.TrimPrefix(raw, `"`)
	}
	return shownValue([]byte(strings.TrimSpace(raw)))
}

// toolExcerpt returns the beginning of arguments or of a result as one line, without the contact
// details that some agents must not see.
func toolExcerpt(data string) string {
	words := strings.Fields(strings.ReplaceAll(data, "`", "'"))
	line := contactmask.Text(strings.Join(words, " "))
	if short(line, maxToolExcerpt) {
		return line
	}
	return clip(line, maxToolExcerpt-1) + "…"
}

// keepForSummary applies a note with a step to the calls of the next summary.
func (c *core) keepForSummary(p *conv.Posted, seq uint64) {
	if c.bot == nil || p.Tool.Name == "" || p.Tool.State == conv.ToolState_TOOL_FOLLOWED_UP {
		return
	}
	c.changeBot(func(s *conv.BotState) {
		last := len(s.Calls) - 1
		switch {
		case p.Tool.Call == seq:
			call := &conv.ToolExcerpt{Step: p.Tool, Arguments: toolExcerpt(p.Quoted)}
			s.Calls = append(withRoomForCall(s.Calls), call)
		case last >= 0 && s.Calls[last].Step.GetCall() == p.Tool.Call:
			call := s.Calls[last]
			call.Step = p.Tool
			call.Result, call.ResultSeq = toolExcerpt(p.Quoted), seq
		}
	})
}

// isChange reports whether a call is a change that was sent, or can still be sent.
func isChange(call *conv.ToolExcerpt) bool {
	state := call.Step.GetState()
	dropped := state == conv.ToolState_TOOL_REJECTED || state == conv.ToolState_TOOL_CANCELLED
	return call.Step.GetChanges() && !dropped
}

// withRoomForCall removes the oldest call from a full list, and a change only if all are changes.
func withRoomForCall(calls []*conv.ToolExcerpt) []*conv.ToolExcerpt {
	if len(calls) < maxSummaryCalls {
		return calls
	}
	isOther := func(call *conv.ToolExcerpt) bool { return !isChange(call) }
	i := max(0, slices.IndexFunc(calls, isOther))
	return slices.Delete(calls, i, i+1)
}

// dropToolExcerpt forgets what was kept of a note that is masked or deleted.
func (c *core) dropToolExcerpt(seq uint64) {
	for i, call := range c.bot.GetCalls() {
		switch seq {
		case call.Step.GetCall():
			c.changeBot(func(s *conv.BotState) { s.Calls[i].Arguments = "" })
		case call.ResultSeq:
			c.changeBot(func(s *conv.BotState) { s.Calls[i].Result = "" })
		}
	}
}

// isSummary reports whether a note is that of postSummary. p is no step of a call.
func (c *core) isSummary(p *conv.Posted, by event.Author) bool {
	if c.bot == nil || !by.IsBot() || p.Kind() != conv.ColleagueNote || p.Notice {
		return false
	}
	return c.withBot() || len(c.bot.Calls) > 0 || c.hasSummary()
}

// hasSummary reports whether the next offer would show a summary. It is kept until an agent is
// assigned, also in a conversation that has ended, because that can be reopened.
func (c *core) hasSummary() bool {
	return c.bot.GetSummarySeq() != 0
}

func (c *core) applySummary(text string, seq uint64) {
	c.changeBot(func(s *conv.BotState) {
		s.Summary, s.SummarySeq = clip(text, maxSummary), seq
		s.Calls = nil
	})
}

// dropSummary forgets the bot's summary, and the calls for the next one.
func (c *core) dropSummary() {
	if c.hasSummary() || len(c.bot.GetCalls()) > 0 {
		c.changeBot(func(s *conv.BotState) { s.Summary, s.SummarySeq, s.Calls = "", 0, nil })
	}
}
