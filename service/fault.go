package service

import (
	"context"
	"errors"
	"strconv"
	"strings"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/ans"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/protocol"
	"parley/service/wire"
)

// RetryAfter is how long a client waits before it repeats a command of unknown outcome.
const RetryAfter = 500 * time.Millisecond

var faults = []struct {
	err  error
	code string
	wait time.Duration // 0 = repeating it later does not help
}{
	{actors.ErrBusy, protocol.Busy, RetryAfter},
	{actors.ErrNotHere, protocol.Busy, RetryAfter},
	{actors.ErrUnknown, protocol.Unknown, RetryAfter},
	{actors.ErrInternal, protocol.Internal, 0},
	{actors.ErrQuarantined, protocol.Quarantined, 0},
	{actors.ErrDiskFull, protocol.DiskFull, 5 * time.Second},
	{actors.ErrStoreUnavailable, protocol.FilesUnavailable, 30 * time.Second},
	{actors.ErrKeyReused, protocol.KeyReused, 0},
	{actors.ErrStopped, protocol.Draining, RetryAfter},
	{context.DeadlineExceeded, protocol.Unknown, RetryAfter},
	{context.Canceled, protocol.Unknown, RetryAfter},
}

// Fault converts an error of the backend to an error for the client. An unknown error becomes internal, and nil stays nil.
func Fault(err error) *protocol.Error {
	if err == nil {
		return nil
	}
	if converted, ok := err.(*protocol.Error); ok {
		return converted
	}
	if refusal, ok := errors.AsType[*entity.Refusal](err); ok {
		return protocol.NewError(string(refusal.Code))
	}
	for _, f := range faults {
		if errors.Is(err, f.err) {
			e := protocol.NewError(f.code)
			if f.wait > 0 {
				e = e.After(f.wait)
			}
			return e
		}
	}
	return protocol.NewError(protocol.Internal)
}

// refused converts a refusal to an error for the client: the row of the table, and the details.
func (x *Exec) refused(a *actors.Answer) *protocol.Error {
	code := string(a.Refusal.Code)
	if code == "taken" {
		code = protocol.OfferTaken
	}
	if code == protocol.Forbidden && x.Caller.Role == Customer {
		code = protocol.NotFound // does not reveal whether the conversation exists
	}
	if a.Refusal.Code == entity.ErrUnknownCommand.Code { // the entity runs on a node of an older release
		return Fault(entity.ErrClusterVersion).Say("A node still runs an older release. Try again when all nodes are upgraded.")
	}
	e := protocol.NewError(code)
	if code == "not_owner" && x.Caller.Key != nil { // a program is refused so only if it parks a conversation that waits
		e = e.Say("No agent has this conversation. Assign it to an agent first.")
	}
	if d := a.Refusal.Detail; code == protocol.Invalid && d != "" && !strings.Contains(d, " ") {
		e = e.With("field", d)
	}
	if d := a.Refusal.Detail; a.Refusal.Code == entity.ErrUnknownSkill.Code {
		e = UnknownSkill(d)
	}
	if limit, err := strconv.Atoi(a.Refusal.Detail); err == nil && (code == protocol.TextTooLong || code == protocol.TooLarge) {
		e = beyondChannel(a.Refusal.Code, limit)
	}
	if d := a.Refusal.Detail; code == "overflow_cycle" {
		e = e.Say("The overflow would lead in a circle: %s. Remove one of these steps.", d).With("path", d)
	}
	switch r := RefusalReply(a).(type) {
	case *conv.Reply:
		if r.Action != nil {
			e = BecauseOf(wire.Action(r.Action), e)
		}
		if agent := id.FromBytes(r.Agent); !agent.IsZero() {
			return withOwner(e, agent, x.Caller.Reader(), x.Backend.Config())
		}
		if len(r.Attributes) > 0 {
			e = e.With("attributes", r.Attributes)
		}
	case *ans.Reply:
		if r.Taken != "" {
			return e.Say("Another response has the short name %s.", r.Taken).With("short", r.Taken)
		}
	case *ctc.Reply:
		if len(r.Missing) > 0 {
			e = e.With("missing", r.Missing)
		}
		if len(r.Invalid) > 0 {
			e = e.With("invalid", r.Invalid)
		}
		if c := id.FromBytes(r.Conversation); !c.IsZero() {
			e = e.With("conv", id.Format(id.Conversation, c))
			if r.Number > 0 {
				e = e.With("number", r.Number)
			}
		}
	}
	return e
}

// UnknownSkill returns the error for a required skill that no agent has.
func UnknownSkill(name string) *protocol.Error {
	return protocol.NewError(string(entity.ErrUnknownSkill.Code)).Say("No agent has the skill %s. Give it to an agent first.", name).With("skill", name)
}

// RefusalReply returns the details of a refusal. Depending on the backend they are in the answer or in the refusal.
func RefusalReply(a *actors.Answer) any {
	if a.Reply != nil {
		return a.Reply
	}
	return a.Refusal.Reply
}

// withOwner adds the name of the agent who has the conversation.
func withOwner(e *protocol.Error, agent id.ID, r centre.Reader, c *centre.Config) *protocol.Error {
	name := r.AgentName(c.Agent(agent))
	if (e.Code == protocol.OfferTaken || e.Code == "offer_lapsed") && name != "" {
		e = e.Say("Taken by %s", name)
	}
	return e.With("agent", id.Format(id.Agent, agent)).With("name", name)
}

// Invalid returns the error for a field whose value is not allowed.
func Invalid(field string) *protocol.Error {
	return protocol.NewError(protocol.Invalid).With("field", field)
}

// TooMany returns the error for a list with more entries than its limit.
func TooMany(field string, limit int) *protocol.Error {
	return Invalid(field).With("limit", limit).Say("The field %s can have up to %d entries.", field, limit)
}

// TooFast returns the error for a caller who has exceeded a rate of commands.
func TooFast(perSecond float64) *protocol.Error {
	return protocol.NewError(protocol.RateLimited).With("limit", perSecond).Say("More than %g commands a second were sent. Wait a moment.", perSecond)
}

// BecauseOf adds to the refusal of a message the action that is the reason.
func BecauseOf(a protocol.Action, e *protocol.Error) *protocol.Error {
	return e.With("action", a.Do).With("value", a.Value).Say("Nothing was sent, because the action %s was refused. %s", a.Do, e.Message)
}

// beyondChannel returns the error for a reply that exceeds a limit of its messaging channel.
func beyondChannel(code entity.Code, limit int) *protocol.Error {
	e := protocol.NewError(string(code)).With("limit", limit)
	switch {
	case code == conversation.ErrTextTooLong.Code:
		return e.Say("A reply in this channel has at most %d characters.", limit)
	case limit == 0:
		return e.Say("This channel takes no files.")
	}
	return e.Say("A file in this channel has at most %d bytes.", limit)
}
