// Package mailbox runs actors of protoactor. It contains their mailboxes, goroutines for work that blocks, and an
// actor system without the parts of protoactor that are not needed.
package mailbox

import (
	"fmt"
	"runtime"
	"runtime/debug"
	"sync"
	"sync/atomic"

	"github.com/asynkron/protoactor-go/actor"

	"parley/internal/dispatch"
	"parley/internal/fifo"
)

// throughput is the number of messages after which a mailbox yields the processor.
const throughput = 300

// Bounded is a message that a full mailbox may refuse. All other messages are always accepted.
type Bounded interface {
	// Bound returns the maximum number of bounded messages that may be in a mailbox with the given limit for this one to be accepted.
	// A negative bound means that the message is always accepted and does not count.
	Bound(limit int) int
	// Refuse is called instead of delivering the message when the bound is reached.
	Refuse()
}

// Awaited is a message whose sender waits for an answer. The sender is informed if there will be no answer.
type Awaited interface {
	// Undelivered is called if the actor has stopped. The message was certainly not handled.
	Undelivered()
	// Interrupted is called if the actor has panicked while handling the message.
	Interrupted()
}

// Undelivered informs the sender of an Awaited message that it will not be handled. Other messages are dropped.
func Undelivered(message any) {
	if m, ok := message.(Awaited); ok {
		m.Undelivered()
	}
}

// Mailbox is the queue of one actor. It implements actor.Mailbox. System messages are handled first, as in protoactor's own
// mailboxes.
//
// A wrapper around protoactor's mailbox would use 230 bytes in four objects for an idle actor, and an additional object for each
// message. This mailbox uses 64 bytes while it is empty.
type Mailbox struct {
	mu struct {
		sync.Mutex
		user      fifo.Queue[any]
		system    fifo.Queue[any]
		bounded   int32 // messages in user that count against the limit
		running   bool  // a run is scheduled or in progress
		suspended bool  // until the supervisor has decided how to handle a panic
		stopped   bool
	}
	group   *Group
	invoker actor.MessageInvoker

	deferred      atomic.Int32  // see SetDeferred
	deferredSince atomic.Uint32 // the low bits of Unix milliseconds; 0 = not known
}

var queues fifo.Pool[any]

// New returns the mailbox of one actor, in a group of its own.
func New(d *dispatch.Pool, limit int) *Mailbox { return NewGroup(d, limit).New() }

// RegisterHandlers implements actor.Mailbox. It ignores protoactor's dispatcher, which starts a goroutine for each run: growing its stack
// takes up to 29 % of the CPU time of a message.
func (m *Mailbox) RegisterHandlers(invoker actor.MessageInvoker, _ actor.Dispatcher) {
	m.invoker = invoker
}

// Start implements actor.Mailbox.
func (m *Mailbox) Start() {}

// UserMessageCount implements actor.Mailbox.
func (m *Mailbox) UserMessageCount() int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.mu.user.Len()
}

// bound returns the bound of a message. It is negative for a message that does not count.
func (m *Mailbox) bound(message any) (Bounded, int) {
	if b, ok := message.(Bounded); ok {
		return b, b.Bound(m.group.limit)
	}
	return nil, -1
}

// PostUserMessage implements actor.Mailbox. It refuses a Bounded message if its bound is reached, and all messages after the
// actor has stopped.
func (m *Mailbox) PostUserMessage(message any) {
	b, bound := m.bound(message)
	m.mu.Lock()
	switch {
	case m.mu.stopped:
		m.mu.Unlock()
		Undelivered(message)
		return
	case bound >= 0 && int(m.mu.bounded) >= bound:
		m.mu.Unlock()
		b.Refuse()
		return
	case bound >= 0:
		m.mu.bounded++
	}
	m.mu.user.Push(&queues, message)
	m.group.waiting.Add(1)
	m.schedule()
}

// PostSystemMessage implements actor.Mailbox.
func (m *Mailbox) PostSystemMessage(message any) {
	m.mu.Lock()
	m.mu.system.Push(&queues, message)
	m.schedule()
}

// schedule releases the lock and starts a run unless one is in progress.
func (m *Mailbox) schedule() {
	idle := !m.mu.running
	m.mu.running = true
	m.mu.Unlock()
	if idle {
		m.group.dispatcher.Go(m)
	}
}

// Run implements dispatch.Runner. It handles messages until there are none.
func (m *Mailbox) Run() {
	for n := 1; ; n++ {
		message, system, ok := m.next()
		if !ok {
			return
		}
		m.handle(message, system)
		if n%throughput == 0 {
			runtime.Gosched()
		}
	}
}

// next removes and returns the next message. ok is false if there is none, which ends the run.
func (m *Mailbox) next() (message any, system, ok bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.mu.system.Len() > 0 {
		return m.mu.system.Pop(), true, true
	}
	if m.mu.suspended || m.mu.user.Len() == 0 {
		m.mu.running = false
		return nil, false, false
	}
	message = m.mu.user.Pop()
	m.group.waiting.Add(-1)
	if _, bound := m.bound(message); bound >= 0 {
		m.mu.bounded--
	}
	return message, false, true
}

// handle passes one message to the actor. A panic is reported to the actor's supervisor and to the sender of the message.
func (m *Mailbox) handle(message any, system bool) {
	defer func() {
		if reason := recover(); reason != nil {
			m.invoker.EscalateFailure(&failure{reason, string(debug.Stack())}, message)
			if a, ok := message.(Awaited); ok {
				a.Interrupted()
			}
		}
	}()
	switch message.(type) {
	case *actor.SuspendMailbox:
		m.suspend(true)
	case *actor.ResumeMailbox:
		m.suspend(false)
	default:
		if system {
			m.invoker.InvokeSystemMessage(message)
		} else {
			m.invoker.InvokeUserMessage(message)
		}
	}
}

// failure is the reason that a supervisor gets for a panic. It has the stack, which is gone after the recovery.
type failure struct {
	cause any
	stack string
}

// PanicAttrs returns the attributes with which a supervisor logs the reason of a failure: err and stack.
func PanicAttrs(reason any) []any {
	f, ok := reason.(*failure)
	if !ok {
		return []any{"err", fmt.Sprint(reason)}
	}
	return []any{"err", fmt.Sprint(f.cause), "stack", f.stack}
}

func (m *Mailbox) suspend(on bool) {
	m.mu.Lock()
	m.mu.suspended = on
	m.mu.Unlock()
}

// Stop reports all remaining and later messages as undelivered. The actor calls it when it has stopped.
func (m *Mailbox) Stop() {
	m.mu.Lock()
	m.mu.stopped = true
	left := m.mu.user
	m.group.waiting.Add(-int32(left.Len()))
	m.mu.user, m.mu.bounded = fifo.Queue[any]{}, 0
	m.mu.Unlock()
	for _, message := range left.Items() {
		Undelivered(message)
	}
}
