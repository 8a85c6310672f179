package service

import (
	"context"
	"time"

	"parley/actors/stages"
	"parley/gateway/protocol"
	"parley/internal/backoff"
	"parley/service/admission"
)

// backgroundPause is how long background work waits before it runs on an overloaded node. A refusal would end programs that do not repeat.
const backgroundPause = time.Second

// atConsole reports whether the caller is a person of the centre, whose work does not wait for that of others.
func (c *Caller) atConsole() bool { return c.Role != Customer && c.Key == nil }

// needsSlot reports whether a command that may begin a conversation is new work. A waiting conversation that becomes a ticket is not.
func needsSlot(who *Caller, body any) bool {
	ticket, isTicket := body.(*protocol.Ticket)
	return !who.atConsole() && !(isTicket && ticket.Conv != "")
}

// runStart runs a command that begins a conversation when it has a slot.
func (c *Command) runStart(ctx context.Context, x *Exec, body any) {
	run := func(slot admission.Slot, err *protocol.Error) {
		defer x.endOnPanic()
		if err != nil {
			x.InboxStarts.GiveBack(x.Caller.Inbox, x.Key)
			x.end(nil, err)
			return
		}
		x.slot = &slot
		c.runInScope(ctx, x, body)
	}
	x.Timer.Enter(stages.Admission)
	switch slot, free := x.Admission.TryAcquire(admission.Start); {
	case free:
		run(slot, nil)
	case c.Blocks(x, body): // ctx ends when Run returns
		run(x.Admission.Acquire(ctx, admission.Start))
	default:
		go func() { run(x.Admission.Acquire(ctx, admission.Start)) }()
	}
}

// yieldToCustomers delays imports, exports and the queries of programs and visitors while new customers are refused.
func (c *Command) yieldToCustomers(ctx context.Context, x *Exec) {
	background := c.Needs == CentreImport || c.Needs == CentreExport || c.Query && !x.Caller.atConsole() && !x.Caller.IsBot()
	if background && x.Admission.Overloaded() {
		x.Timer.Enter(stages.Admission)
		backoff.Sleep(ctx, backgroundPause)
	}
}
