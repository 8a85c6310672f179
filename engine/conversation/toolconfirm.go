package conversation

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/redact"
)

// This file has the question with which the customer confirms a change. Its text follows from the
// recorded arguments and the tool's schema, so the model cannot describe one change and make another.

// confirmWithin is how long the button of a change works.
const confirmWithin = 30 * time.Minute

// toolValuePrefix begins the values of both buttons. They fit into the 64 bytes that Telegram allows.
const toolValuePrefix = "parley:tool:"

// IsToolValue reports whether the value of a button belongs to the question about a change.
func IsToolValue(value string) bool { return strings.HasPrefix(value, toolValuePrefix) }

func toolValue(call *conv.ToolCall, answer string) string {
	return fmt.Sprintf("%s%d:%d:%s", toolValuePrefix, call.Id, call.At, answer)
}

// askToConfirm shows the open call to the customer, with two buttons.
func (d *draft) askToConfirm(tool *centre.Tool) {
	call := d.toolCall
	description, label := DescribeToolCall(tool, call.Arguments)
	if d.messaging != nil || !short(label, MaxChoiceLabel) { // channels cut labels after a few words
		label = d.render(centre.CustomerReader, confirmLabel)
	}
	question := &conv.Posted{
		Text: d.render(centre.CustomerReader, confirmText) + "\n\n" + description,
		Choices: []*conv.Choice{
			{Label: label, Value: toolValue(call, "yes")},
			{Label: d.render(centre.CustomerReader, declineLabel), Value: toolValue(call, "no")},
		},
	}
	if !d.canAsk(question) {
		d.advanceToolCall(conv.ToolState_TOOL_CANCELLED, ToolNoButtons)
		fact := "The assistant has proposed “" + d.titleOf(call) + "”, but the channel cannot show " +
			"the question with its buttons. It was not done."
		d.handOverWithFact(fact, handoverText)
		return
	}
	d.emit(&conv.Event{Body: &conv.Event_Posted{Posted: question}})
}

// maskToolLabel masks the button of a question of which a part was masked, because it repeats the
// arguments.
func maskToolLabel(p *conv.Posted) {
	if len(p.Choices) > 0 && IsToolValue(p.Choices[0].Value) {
		p.Choices[0].Label = redact.Range(p.Choices[0].Label, 0, MaxChoiceLabel)
	}
}

// canAsk reports whether the customer would get a message whole and with its buttons.
func (d *draft) canAsk(question *conv.Posted) bool {
	if !short(question.Text, MaxText) || d.checkReply(question) != nil {
		return false
	}
	if d.messaging == nil {
		return true
	}
	limits, _ := d.channelLimits(false) // checkReply has returned the refusal
	return ForChannel(question, limits).Choices != nil
}

// DescribeToolCall returns the formatted text that lists all arguments of a call, and a label of
// one line with their values.
func DescribeToolCall(tool *centre.Tool, arguments string) (text, label string) {
	var byName map[string]json.RawMessage
	_ = json.Unmarshal([]byte(arguments), &byName) // the service has validated them
	text = "**" + tool.Title() + "**"
	var values []string
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		value := shownValue(byName[name])
		text += "\n" + tool.ParameterTitle(name) + ": `" + value + "`"
		if len(byName) > 1 {
			value = tool.ParameterTitle(name) + " " + value
		}
		values = append(values, value)
	}
	if len(values) == 0 {
		return text, tool.Title()
	}
	return text, tool.Title() + ": " + strings.Join(values, ", ")
}

// shownValue returns an argument as one line without backticks. Characters that could hide or
// format a part of it are escaped.
func shownValue(raw json.RawMessage) string {
	var text string
	if json.Unmarshal(raw, &text) != nil || strings.TrimSpace(text) == "" {
		text = string(raw)
	}
	var b strings.Builder
	for _, r := range text {
		switch {
		case r == '`':
			b.WriteString(`\x60`)
		case unicode.IsGraphic(r):
			b.WriteRune(r)
		default:
			b.WriteString(strings.Trim(strconv.QuoteRuneToASCII(r), "'"))
		}
	}
	return b.String()
}

// answerProposal handles the customer's message after the question. Only the very next message can
// confirm a change, so neither an old button nor a second press does.
func (d *draft) answerProposal(p *conv.Post) {
	call, tool := d.toolCall, d.openTool()
	switch {
	case p.Value == toolValue(call, "no"):
		d.cancelProposal(ToolDeclined)
	case p.Value != toolValue(call, "yes"):
		d.cancelProposal(ToolOtherMessage)
	case d.now()-call.At > confirmWithin.Milliseconds():
		d.cancelProposal(ToolExpired)
	case tool == nil:
		d.cancelProposal(ToolRemoved)
	case tool.Approval:
		d.advanceToolCall(conv.ToolState_TOOL_AWAITING_APPROVAL, "")
		fact := d.confirmed(call) + ". It waits for your approval."
		recorded := Customer(d.view(nil)).Email
		if call.Email != "" && recorded != "" && call.Email != recorded {
			fact += " They have proven another address than that of their record."
		}
		d.handOverWithFact(fact, toolApprovalText)
	default:
		d.advanceToolCall(conv.ToolState_TOOL_RUNNING, "")
		d.sendToolCall()
	}
}

// isOldButton reports whether a message, which is not yet applied, presses a button of a call that
// has ended. A press that arrives before the model has written about its call does not count, because
// an answer to it would overtake that text.
func (c *core) isOldButton(p *conv.Post) bool {
	return IsToolValue(p.Value) && c.toolCall == nil && !c.bot.GetOwes()
}

// refuseOldButton answers in the model's place, which would repeat its text about the last call.
func (d *draft) refuseOldButton() {
	if d.withBot() && d.env.Config.Assistant(idOf(d.bot.Id)) != nil {
		d.tellCustomer(event.Bot(idOf(d.bot.Id)), d.render(centre.CustomerReader, oldButtonText))
	}
}

// cancelProposal tells the customer that the change was not made, whatever the model writes next.
// After a "no" that is the whole answer.
func (d *draft) cancelProposal(reason string) {
	bot, text := event.Bot(idOf(d.toolCall.Bot)), d.render(centre.CustomerReader, toolCancelledText)
	if reason == ToolDeclined {
		d.advanceToolCall(conv.ToolState_TOOL_CANCELLED, reason)
		d.tellCustomer(bot, text)
		return
	}
	d.tellCustomer(bot, text)
	d.advanceToolCall(conv.ToolState_TOOL_CANCELLED, reason) // the assistant owes an answer again
	d.continueTurn()
}

// tellCustomer sends an automatic text, unless the channel would refuse it.
func (d *draft) tellCustomer(by event.Author, text string) {
	message := &conv.Posted{Text: text, Mailed: !by.IsBot() && d.expectsMail()}
	if d.checkReply(message) == nil {
		d.emitAs(&conv.Event{Body: &conv.Event_Posted{Posted: message}}, by, id.ID{})
	}
}

// whyProposalEnds returns why the customer cannot confirm the open call any more, or "".
func (d *draft) whyProposalEnds(before *core) string {
	switch {
	case d.ended():
		return ToolEnded
	case !d.withBot():
		return ToolHandedOver
	case d.customerChanged(before):
		return ToolCustomerChanged
	}
	return ""
}

// customerChanged reports whether the customer has another record, sign-in or address than before,
// or has lost the proof on which the open call relies. The first address is no change, because the
// chat may ask for it at any time.
func (c *core) customerChanged(before *core) bool {
	otherAddress := before.email != "" && c.email != before.email
	lostProof := c.toolCall.Email != "" && c.toolCall.Email != c.verification.GetEmail()
	return c.contact != before.contact || c.verified != before.verified || otherAddress || lostProof
}
