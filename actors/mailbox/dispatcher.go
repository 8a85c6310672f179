package mailbox

import "parley/internal/dispatch"

// throughput is the number of messages after which a mailbox yields the processor.
const throughput = 300

// Dispatcher runs mailboxes on goroutines that it keeps. With a goroutine per run, which is protoactor's default, growing its stack takes
// up to 29 % of the CPU time of a message.
type Dispatcher struct{ dispatch.Pool }

// NewDispatcher returns a dispatcher without goroutines. Close stops those that wait.
func NewDispatcher() *Dispatcher { return &Dispatcher{} }

// Schedule implements actor.Dispatcher.
func (d *Dispatcher) Schedule(run func()) { d.Go(dispatch.Func(run)) }

// Throughput implements actor.Dispatcher.
func (d *Dispatcher) Throughput() int { return throughput }
