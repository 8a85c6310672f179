package conversation

import (
	"cmp"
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
	"parley/engine/spelling"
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

// toolButton returns a button of the open call with an automatic text.
func (d *draft) toolButton(label, answer string) *conv.Choice {
	return &conv.Choice{Label: d.render(centre.CustomerReader, label), Value: toolValue(d.toolCall, answer)}
}

// askToConfirm shows the open call to the customer, with two buttons.
func (d *draft) askToConfirm(tool *centre.Tool) {
	call := d.toolCall
	description, label := DescribeToolCall(tool, call.Arguments)
	if d.messaging != nil || !short(label, MaxChoiceLabel) { // channels cut labels after a few words
		label = d.render(centre.CustomerReader, confirmLabel)
	}
	question := &conv.Posted{
		Text:    d.render(centre.CustomerReader, confirmText) + "\n\n" + description,
		Choices: []*conv.Choice{{Label: label, Value: toolValue(call, "yes")}, d.toolButton(declineLabel, "no")},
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

// Typed answers to the question, in the languages of the widget.
var (
	yesWords = strings.Fields(spelling.Phrase("yes yeah yep ok okay sure confirm confirmed ja bestätigen " +
		"sí vale confirmar confirmo oui confirmer tak potwierdzam نعم تأكيد"))
	noWords     = strings.Fields(spelling.Phrase("no nein non nie لا"))
	politeWords = strings.Fields(spelling.Phrase("please thanks thank you bitte danke por favor gracias " +
		"merci svp proszę dziękuję شكرا"))
)

// typedAnswer reports whether a message is no press, and has some of these words and only polite others.
func typedAnswer(p *conv.Posted, answers []string) bool {
	if p.Value != "" || len(p.Attachments) > 0 || !short(p.Text, MaxChoiceLabel) {
		return false
	}
	words := strings.FieldsFunc(spelling.Phrase(OwnWords(p)), func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r)
	})
	words = slices.DeleteFunc(words, func(word string) bool { return slices.Contains(politeWords, word) })
	isOther := func(word string) bool { return !slices.Contains(answers, word) }
	return len(words) > 0 && !slices.ContainsFunc(words, isOther)
}

// answerProposal handles the customer's message after the question. Any message but a typed "yes"
// ends the question, so neither an old button nor a second press confirms a change.
func (d *draft) answerProposal(p *conv.Post) {
	call, tool := d.toolCall, d.openTool()
	typedYes := typedAnswer(d.customerMessage(), yesWords)
	switch {
	case p.Value == toolValue(call, "no"):
		d.cancelProposal(ToolDeclined)
	case p.Value != toolValue(call, "yes") && !typedYes:
		d.cancelProposal(ToolOtherMessage)
	case d.now()-call.At > confirmWithin.Milliseconds():
		d.cancelProposal(ToolExpired)
	case tool == nil:
		d.cancelProposal(ToolRemoved)
	case typedYes: // the chat shows only the buttons of the last message
		hint := d.render(centre.CustomerReader, pressButtonText) + "\n\n**" + d.titleOf(call) + "**"
		d.tellCustomer(event.Bot(idOf(call.Bot)), hint, d.toolButton(confirmLabel, "yes"), d.toolButton(declineLabel, "no"))
	case tool.Approval:
		d.advanceToolCall(conv.ToolState_TOOL_AWAITING_APPROVAL, "")
		fact := d.confirmed(call) + ". It waits for your approval. " + d.proofFact(call)
		d.handOverWithFact(fact, toolApprovalText, d.toolButton(withdrawLabel, "no"))
	default:
		d.advanceToolCall(conv.ToolState_TOOL_RUNNING, "")
		d.sendToolCall()
	}
}

// proofFact tells the approver of a change who has asked for it.
func (d *draft) proofFact(call *conv.ToolCall) string {
	recorded := Customer(d.view(nil)).Email
	switch proof := d.proof(call.Email); {
	case proof == conv.ToolProof_PROOF_NONE:
		return "They are not verified."
	case proof == conv.ToolProof_PROOF_SIGN_IN:
		return "They are signed in on the site."
	case recorded != "" && call.Email != recorded:
		return "They have proven another address than that of their record."
	}
	return "They have proven their address with a code."
}

// customerMessage returns the message that the customer has sent with this decision, or an empty one.
func (d *draft) customerMessage() *conv.Posted {
	for _, e := range d.out.Events {
		p := e.Body.(*conv.Event).GetPosted()
		if p != nil && !p.Note && !p.Notice && d.byCustomer(cmp.Or(e.By, d.sender)) {
			return p
		}
	}
	return &conv.Posted{}
}

// withdraws reports whether the customer takes back the change that awaits approval. A typed "no"
// counts only until an agent has written, because it may answer that agent.
func (d *draft) withdraws(before *core) bool {
	p, toAssistant := d.customerMessage(), before.lastByBot() || !before.answered
	return p.Value == toolValue(d.toolCall, "no") || toAssistant && typedAnswer(p, noWords)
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
	bot, text := event.Bot(idOf(d.toolCall.Bot)), d.cancelledText(reason)
	if reason == ToolDeclined {
		d.advanceToolCall(conv.ToolState_TOOL_CANCELLED, reason)
		d.tellCustomer(bot, text)
		return
	}
	d.tellCustomer(bot, text)
	d.advanceToolCall(conv.ToolState_TOOL_CANCELLED, reason) // the assistant owes an answer again
	d.continueTurn()
}

// cancelledText tells the customer that a change was not made, and why if they could not know.
func (d *draft) cancelledText(reason string) string {
	if reason == ToolCustomerChanged {
		return d.render(centre.CustomerReader, toolCustomerChangedText)
	}
	return d.render(centre.CustomerReader, toolCancelledText)
}

// tellCustomer sends an automatic text, unless the channel would refuse it.
func (d *draft) tellCustomer(by event.Author, text string, buttons ...*conv.Choice) {
	message := &conv.Posted{Text: text, Choices: buttons, Mailed: !by.IsBot() && d.expectsMail()}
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
