package entityactor

import (
	"sync/atomic"
	"time"

	"parley/actors"
	"parley/actors/stages"
	"parley/engine/entity"
	"parley/engine/id"
)

// Class determines how much of a queue a call may use. Commands of clients are refused with busy when three quarters are in use,
// so that an overload does not block the calls that resolve it. Effects, reads and wake-ups may use the rest. Answers to effects
// are never refused.
type Class uint8

const (
	ClientCall Class = iota + 1
	InternalCall
	VerdictCall
)

// Call is one request to an entity: a command, an effect, the answer to an effect, a wake-up or a read. It is answered
// exactly once.
type Call struct {
	Class    Class
	Target   id.Ref
	Input    entity.Input
	From     id.ID         // the node that has sent a command; zero = this one
	BodyHash uint64        // hash of the body, for a call with a client's key
	Read     *Read         // a read of the committed state; it decides nothing
	mark     *mark         // raises marks; it decides nothing, and is written later
	Deadline time.Time     // time until which the caller waits; zero = no deadline
	Timer    *stages.Timer // may be nil
	Done     func(actors.Answer)
	Reroute  func() // sends the call to the current leader of the shard; nil = the caller does so itself
	InDoubt  bool   // an earlier attempt may have been executed
	ended    atomic.Bool
	Marked   bool // for verdicts: the batch that contains the decision marks the effect as finished
	starved  bool // it has waited for a block of numbers

	// Since when the call has waited, in Unix milliseconds; 0 = that wait is over, or is not measured.
	Arrived   int64 // for its shard; set for the commands of clients and the calls of other nodes
	Forwarded int64 // for its decision
}

// Finish answers the call unless it was answered before.
func (c *Call) Finish(a actors.Answer) {
	if c.ended.CompareAndSwap(false, true) && c.Done != nil {
		c.Done(a)
	}
}

// Fail answers the call with one of the sentinel errors.
func (c *Call) Fail(err error) {
	// The next leader knows the outcome of a command that was interrupted by the change, and remembers it by its key.
	unsure := err == actors.ErrUnknown && !c.Input.Key.IsZero()
	if c.Reroute != nil && (err == actors.ErrNotHere || unsure) {
		if c.ended.CompareAndSwap(false, true) {
			c.InDoubt = c.InDoubt || unsure
			c.Reroute()
		}
		return
	}
	a := actors.Answer{Err: err}
	if err == actors.ErrBusy {
		a.RetryAfter = busyFor
	}
	c.Finish(a)
}

// busyFor is the delay that a caller is asked for on overload.
const busyFor = 100 * time.Millisecond

// Answered reports whether the call was already answered because its deadline has passed.
func (c *Call) Answered() bool { return c.ended.Load() }

// enter begins a stage of the call. After the answer, the timer belongs to the caller again.
func (c *Call) enter(s stages.Stage) {
	if c.Timer != nil && !c.Answered() {
		c.Timer.Enter(s)
	}
}

// Bound returns how much of a queue of the given length the class may use.
func (k Class) Bound(limit int) int {
	if k == ClientCall {
		return limit * 3 / 4
	}
	return limit
}

// Bound implements mailbox.Bounded. Verdicts are never refused.
func (c *Call) Bound(limit int) int {
	if c.Class == VerdictCall {
		return -1
	}
	return c.Class.Bound(limit)
}

// Refuse implements mailbox.Bounded.
func (c *Call) Refuse() { c.Fail(actors.ErrBusy) }

// Undelivered implements mailbox.Awaited.
func (c *Call) Undelivered() { c.Fail(actors.ErrNotHere) }

// Interrupted implements mailbox.Awaited.
func (c *Call) Interrupted() { c.Fail(actors.ErrUnknown) }

// IgnoreDeadLetterLogging prevents protoactor from logging calls, which contain text of conversations.
func (c *Call) IgnoreDeadLetterLogging() {}

// Copy returns an unanswered copy of the call.
func (c *Call) Copy() *Call {
	return &Call{Class: c.Class, Target: c.Target, Input: c.Input, BodyHash: c.BodyHash, Read: c.Read, mark: c.mark, Deadline: c.Deadline, Timer: c.Timer, Done: c.Done, InDoubt: c.InDoubt}
}
