package conversation

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"strings"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/hook"
)

// This file decides the steps of a tool call (F87). Each step is a note, and only the step
// TOOL_RUNNING has the effect that sends a request. A conversation has one open call at most.

// callTool handles the call that the model of an assistant has asked for.
//
// Errors: those of checkAssistantStep, entity.ErrForbidden if the customer has to be verified,
// entity.ErrInvalid.
func (d *draft) callTool(c *conv.CallTool) error {
	if err := d.checkAssistantStep(c.ReplyToSeq); err != nil {
		return err
	}
	tool := d.env.Config.Assistant(d.in.By.ID).Tool(c.Name)
	step := &conv.ToolStep{Call: d.seq + 1, Name: tool.GetName(), Changes: tool.GetChanges()}
	first := &conv.Posted{Tool: step, Quoted: c.Arguments}
	if d.env.ClusterVersion >= FingerprintsSince {
		first.Reasoning = c.Reasoning
	}
	switch {
	case tool == nil:
		first.Quoted = c.Name + " " + c.Arguments
		d.rejectToolCall(first, ToolNoSuchTool)
		d.continueTurn()
	case c.Rejected != "":
		d.rejectToolCall(first, c.Rejected)
		d.continueTurn()
	case !tool.Public && !IsVerified(d.view(nil), d.now()):
		return entity.ErrForbidden
	case c.Arguments == "" || !short(c.Arguments, MaxToolArguments):
		return entity.Invalid("arguments")
	case tool.Changes:
		d.proposeChange(tool, first, c.UnsettledIn)
	default:
		d.beginToolCall(first, conv.ToolState_TOOL_RUNNING)
		d.sendToolCall()
	}
	return nil
}

// proposeChange asks the customer to confirm a change, unless it would be made a second time.
// unsettledIn is as in conv.CallTool.
func (d *draft) proposeChange(tool *centre.Tool, first *conv.Posted, unsettledIn uint64) {
	step := first.Tool
	if d.env.ClusterVersion >= FingerprintsSince {
		step.Fingerprint = ToolFingerprint(d.env.Derive, tool.Name, first.Quoted)
		step.Email = VerifiedEmail(d.verification, d.now())
		step.Proof = d.proof(step.Email)
	}
	switch {
	case d.hasSent(step.Fingerprint):
		d.rejectToolCall(first, ToolRepeated)
		d.continueTurn()
	case unsettledIn != 0:
		d.rejectToolCall(first, ToolRepeated)
		fact := fmt.Sprintf("The customer has asked again for “%s”, which is still open or has an unknown "+
			"result in conversation #%d. It was not sent again.", clip(tool.Title(), MaxChoiceLabel), unsettledIn)
		d.handOverWithFact(fact, toolRepeatedText)
	default:
		d.beginToolCall(first, conv.ToolState_TOOL_PROPOSED)
		d.askToConfirm(tool)
	}
}

// checkAssistantStep checks that a call or a step of the verification is the assistant's answer
// to the latest message or step.
//
// Errors: entity.ErrClusterVersion, entity.ErrForbidden, ErrOvertaken.
func (d *draft) checkAssistantStep(replyTo uint64) error {
	switch {
	case d.env.ClusterVersion < centre.ToolsSince:
		return entity.ErrClusterVersion
	case d.env.Config.Assistant(d.in.By.ID) == nil:
		return entity.ErrForbidden
	case replyTo != d.bot.Latest || !d.bot.Owes || d.toolCall != nil:
		return ErrOvertaken
	}
	return nil
}

// beginToolCall emits the first note of a call. first has its step, arguments and reasoning.
func (d *draft) beginToolCall(first *conv.Posted, state conv.ToolState) {
	first.Tool.State = state
	note := toolNote(first.Tool, clip(first.Quoted, MaxToolArguments))
	note.GetPosted().Reasoning = first.Reasoning
	d.emit(note)
}

func (d *draft) rejectToolCall(first *conv.Posted, reason string) {
	first.Tool.Reason = reason
	d.beginToolCall(first, conv.ToolState_TOOL_REJECTED)
}

// continueTurn lets the assistant go on after the last event, which is a note.
func (d *draft) continueTurn() {
	d.send(id.Bot, idOf(d.bot.Id), &hook.Delivery{Seqs: []uint64{d.seq}})
}

func (d *draft) sendToolCall() {
	d.send(id.Bot, idOf(d.toolCall.Bot), &hook.Delivery{ToolCall: d.toolCall.Id})
}

// toolNote returns the event of a step. Its text is for programs that know only notes.
func toolNote(step *conv.ToolStep, data string) *conv.Event {
	text := strings.TrimSpace("Tool "+step.Name) + ": " + toolOutcome(step)
	note := &conv.Posted{Text: text, Quoted: data, Note: true, Tool: step}
	return &conv.Event{Body: &conv.Event_Posted{Posted: note}}
}

// ToolStateName returns the word for a state in the protocol, such as awaiting_approval.
func ToolStateName(s conv.ToolState) string {
	return strings.ToLower(strings.TrimPrefix(s.String(), "TOOL_"))
}

// toolOutcome describes a step in English, such as "cancelled (other message)".
func toolOutcome(step *conv.ToolStep) string {
	text := ToolStateName(step.State)
	if step.Reason != "" {
		text += " (" + step.Reason + ")"
	}
	return strings.ReplaceAll(text, "_", " ")
}

// nextToolStep returns a step of the open call.
func (c *core) nextToolStep(state conv.ToolState, reason string) *conv.ToolStep {
	call := c.toolCall
	return &conv.ToolStep{
		Call: call.Id, Name: call.Name, Changes: call.Changes, State: state, Reason: reason,
	}
}

// advanceToolCall gives the open call a state, in the name of its assistant.
func (d *draft) advanceToolCall(state conv.ToolState, reason string) {
	d.emitAs(toolNote(d.nextToolStep(state, reason), ""), event.Bot(idOf(d.toolCall.Bot)), id.ID{})
}

// openTool returns the tool of the open call, or nil if the call cannot be sent any more.
func (d *draft) openTool() *centre.Tool {
	bot := d.env.Config.Integration(id.Ref{Kind: id.Bot, ID: idOf(d.toolCall.Bot)})
	if d.toolCall.Arguments == "" || !bot.Active() {
		return nil
	}
	return bot.GetBot().GetAssistant().Tool(d.toolCall.Name)
}

// reviewToolCall handles an agent's decision about a call that the customer has confirmed.
//
// Errors: ErrNotOwner, ErrNoToolCall.
func (d *draft) reviewToolCall(who *centre.Agent, c *conv.ReviewToolCall) error {
	switch {
	case d.assignee() != d.in.By.ID && !d.leads(who):
		return ErrNotOwner.With(&conv.Reply{Agent: d.assignee().Bytes()})
	case d.toolCall.GetState() != conv.ToolState_TOOL_AWAITING_APPROVAL || d.toolCall.Id != c.Call:
		return ErrNoToolCall
	case !c.Approve:
		d.noteToolReview(false)
		d.emit(toolNote(d.nextToolStep(conv.ToolState_TOOL_CANCELLED, ToolNotApproved), ""))
	case d.openTool() == nil:
		d.advanceToolCall(conv.ToolState_TOOL_CANCELLED, ToolRemoved)
	default:
		d.noteToolReview(true)
		d.emit(toolNote(d.nextToolStep(conv.ToolState_TOOL_RUNNING, ""), ""))
		d.sendToolCall()
	}
	d.answer()
	return nil
}

// toolVerdict records the result of a call. The model writes after a change only if that was
// done, so it cannot tell the customer of a success that has not happened.
func (d *draft) toolVerdict(a *entity.Answered, sent *hook.Delivery) {
	call := d.toolCall
	if call.GetState() != conv.ToolState_TOOL_RUNNING || call.Id != sent.ToolCall {
		return
	}
	var result conv.ToolResult
	if a.Code != "" || result.UnmarshalVT(a.Reply) != nil || result.State == conv.ToolState_TOOL_UNSET {
		result.State, result.Reason = conv.ToolState_TOOL_UNKNOWN, ToolInterrupted
	}
	if result.State == conv.ToolState_TOOL_UNKNOWN && !call.Changes {
		result.State = conv.ToolState_TOOL_FAILED
	}
	if result.State == conv.ToolState_TOOL_DONE && call.Changes && !d.ended() {
		d.announceSuccess(call)
	}
	step := d.nextToolStep(result.State, result.Reason)
	step.Status, step.TookMs = result.Status, result.TookMs
	d.emitAs(toolNote(step, clip(result.Text, MaxToolResult)), event.Bot(idOf(call.Bot)), id.ID{})
	switch {
	case !d.withBot() && call.Changes && d.hasSummary(): // the summary precedes the result
		tool := d.env.Config.Assistant(idOf(call.Bot)).Tool(call.Name)
		line := SummarizeToolCall(tool, step, call.Arguments, result.Text)
		d.postSummary(d.resultFact(call, result.State) + "\n\n- " + line)
	case !d.withBot():
	case result.State == conv.ToolState_TOOL_UNKNOWN:
		d.handOverWithFact(d.resultFact(call, result.State), toolUnknownText)
	case result.State == conv.ToolState_TOOL_FAILED && call.Changes:
		d.handOverWithFact(d.resultFact(call, result.State), toolFailedText)
	default:
		d.continueTurn()
	}
}

// announceSuccess tells the customer that a change is done, because the model may fail or go on to
// another call without a word. It precedes the step, after which the assistant owes an answer again.
func (d *draft) announceSuccess(call *conv.ToolCall) {
	by := event.System
	if d.withBot() && call.Id >= d.bot.From {
		by = event.Bot(idOf(call.Bot))
	}
	d.tellCustomer(by, d.render(centre.CustomerReader, toolDoneText)+" "+d.titleOf(call))
}

// titleOf returns what customers read for the tool of a call.
func (d *draft) titleOf(call *conv.ToolCall) string {
	tool := d.env.Config.Assistant(idOf(call.Bot)).Tool(call.Name)
	return clip(cmp.Or(tool, &centre.Tool{Name: call.Name}).Title(), MaxChoiceLabel)
}

// confirmed begins a fact about a change.
func (d *draft) confirmed(call *conv.ToolCall) string {
	return "The customer has confirmed “" + d.titleOf(call) + "”"
}

// resultFact describes the result of a change for agents.
func (d *draft) resultFact(call *conv.ToolCall, result conv.ToolState) string {
	switch result {
	case conv.ToolState_TOOL_DONE:
		return d.confirmed(call) + ", and it is done."
	case conv.ToolState_TOOL_FAILED:
		return d.confirmed(call) + ", but the other system has refused it."
	}
	return d.confirmed(call) + ", but its result is unknown. " +
		"Check in the other system whether it was done before you repeat it."
}

// handOverWithFact hands the conversation over in the name of its bot, with a summary and an
// automatic text for the customer.
func (d *draft) handOverWithFact(fact, text string, buttons ...*conv.Choice) {
	actor := d.actor
	d.actor = event.Bot(idOf(d.bot.Id))
	d.tellCustomer(d.actor, d.render(centre.CustomerReader, text), buttons...)
	d.postSummary(fact)
	d.handOver(conv.Handover_HANDOVER_BOT, id.ID{})
	d.actor = actor
}

// settleToolCall runs after each decision, because many things can end a call or leave it
// without an agent. before is the state before the decision.
func (d *draft) settleToolCall(before *core) {
	call := d.toolCall
	switch call.GetState() {
	case conv.ToolState_TOOL_PROPOSED:
		reason := d.whyProposalEnds(before)
		switch {
		case reason == "":
		case d.withBot():
			d.cancelProposal(reason)
		default:
			d.advanceToolCall(conv.ToolState_TOOL_CANCELLED, reason)
		}
	case conv.ToolState_TOOL_AWAITING_APPROVAL:
		switch {
		case d.withdraws(before):
			d.cancelConfirmed(ToolDeclined)
		case d.withBot():
			d.cancelConfirmed(ToolHandedOver)
		case d.customerChanged(before):
			d.cancelConfirmed(ToolCustomerChanged)
		case d.ended() && (d.muted || d.mailStopped()): // the team does not want to go on
			d.advanceToolCall(conv.ToolState_TOOL_CANCELLED, ToolEnded)
		case d.ended():
			d.advanceToolCall(conv.ToolState_TOOL_CANCELLED, ToolEnded)
			d.followUp(call, d.confirmed(call)+", but the conversation has ended before an agent "+
				"approved it. It was not done, so do it in the other system or tell the customer.")
		}
	case conv.ToolState_TOOL_UNKNOWN, conv.ToolState_TOOL_FAILED:
		if d.ended() || d.parked() || d.withBot() {
			d.followUp(call, d.resultFact(call, call.State))
		}
	}
	awaited := before.toolCall.GetState() == conv.ToolState_TOOL_AWAITING_APPROVAL
	if awaited && d.toolCall == nil && d.hasSummary() { // the summary still asks for the approval
		d.postSummary(d.confirmed(before.toolCall) + ", but it is not done, and no longer waits for approval.")
	}
}

// cancelConfirmed cancels a change that awaits approval. The customer was told that it waits, and no
// agent has decided, so nobody else would tell them.
func (d *draft) cancelConfirmed(reason string) {
	d.advanceToolCall(conv.ToolState_TOOL_CANCELLED, reason)
	d.tellCustomer(event.System, d.cancelledText(reason))
}

// followUp creates a linked ticket for a call that needs an agent, in a conversation that will
// get none.
func (d *draft) followUp(call *conv.ToolCall, fact string) {
	step := &conv.ToolStep{
		Call: call.Id, Name: call.Name, Changes: true, State: conv.ToolState_TOOL_FOLLOWED_UP,
	}
	d.emitAs(toolNote(step, ""), event.Bot(idOf(call.Bot)), id.ID{})

	key := d.env.Self.ID
	binary.BigEndian.PutUint64(key[8:], binary.BigEndian.Uint64(key[8:])^call.Id)
	d.send(id.Contact, d.contact, &ctc.Command{Body: &ctc.Command_Start{Start: &ctc.Start{
		Inbox: d.inbox.Bytes(), Name: d.name, Email: cmp.Or(call.Email, d.email),
		Language: d.language, Topic: d.topic,
		Kind: conv.Kind_KIND_TICKET, Subject: d.titleOf(call), Key: key.Bytes(),
		Message: &conv.Post{Text: fact + " The linked conversation has the details.", Note: true},
		Created: &conv.Creation{
			Agent: call.Bot, Queue: d.home().Bytes(), Origin: d.asLink(),
			CardAccess: conv.CardAccess_CARD_ACCESS_NONE,
		},
	}}})
}
