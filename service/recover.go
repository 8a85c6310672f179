package service

import (
	"parley/actors"
	"parley/actors/stages"
	"parley/gateway/protocol"
)

// PanicError returns the error of a request that has panicked. internal tells the client that nothing was changed, so it is not used
// once an entity may have received a command.
func PanicError(submitted bool) *protocol.Error {
	if submitted {
		return Fault(actors.ErrUnknown)
	}
	return Fault(actors.ErrInternal)
}

// Submitted reports whether the execution has sent a command to an entity.
func (x *Exec) Submitted() bool { return x.submitted.Load() }

// execKey is the key of the Exec in the context of a command that may block.
type execKey struct{}

// endOnPanic ends the command if it panics. Each goroutine and callback of a command defers it, or belongs to a panics.Group.
func (x *Exec) endOnPanic() {
	if cause := recover(); cause != nil {
		x.Panics.Report(x.command.Name, cause)
		x.end(nil, PanicError(x.Submitted()))
	}
}

// end answers the command with err, or with ok if err is nil. Only the first call has an effect.
func (x *Exec) end(ok any, err *protocol.Error) {
	if x.ended.Swap(true) {
		return
	}
	x.Timer.Enter(stages.Delivery)
	if err != nil {
		ok = nil
	}
	if x.slot != nil {
		x.slot.Release(err == nil)
		x.slot = nil
	}
	defer func() {
		if cause := recover(); cause != nil {
			x.Panics.Report(x.command.Name, cause)
			if err == nil { // the transport could not mask or encode ok
				x.ended.Store(false)
				x.end(nil, PanicError(x.Submitted()))
			}
		}
	}()
	x.done(ok, err)
}
