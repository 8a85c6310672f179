package service

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"time"

	"parley/actors"
	"parley/actors/stages"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/service/tracing"
)

// Command is one row of the table.
type Command struct {
	Name      string
	Customers bool        // customers may use it
	Bots      bool        // bots may use it, for a conversation that they have
	Needs     *Permission // of agents and programs; nil: they cannot use it
	Or        *Permission // allows another use of it, such as for a contact or for another agent; the body decides which one is needed
	NoAgents  bool        // of those who have the permission, only programs may use it
	Keyed     bool        // it has an idempotency key
	Summary   string      // for the reference pages
	Body      reflect.Type
	OK        reflect.Type
	Kind      Kind
	table     *Table
	run       func(ctx context.Context, x *Exec, body any) // calls x.end, at once or later

	Scope      Scope
	Privileges Privileges
	Since      uint32 // the cluster version below which the command is refused; 0 = its function or its entity checks that
	// Also returns the permission that a body needs, if Needs or Or may not be enough for it. It may be nil, and return nil.
	Also func(who *Caller, body any) *Permission
	// Unmasks reports whether a body would send the customer's address elsewhere, replace it, or sort by it. It may be nil.
	Unmasks func(body any) bool
	// BlocksIf reports whether the command's function may block for a body, although its kind does not. It may be nil.
	BlocksIf func(x *Exec, body any) bool

	Within time.Duration // how long it may take; 0 = QueryWithin for a query, otherwise as long as the transport allows
	// Waits is set if the command waits for another system or for news. A session limits such commands separately, so that they keep
	// no other one from running.
	Waits bool
	// Query is set if the command reads the indexes, or its cost grows with the centre. It takes turns with other queries in their share
	// of the CPU. So does its Done, which encodes the answer.
	Query  bool
	Starts bool // it may begin a conversation
	// Streams is set if the command sends a chunk of a stream. Transports count chunks apart from other commands, so that a bot which
	// streams to many customers can still send its messages.
	Streams bool
	// InlineFiles is set if the body can contain files in Base64, so that it may be larger over REST than that of other commands.
	InlineFiles bool
	// LargeBody, if it is not nil, replaces the limit of a body over REST. It returns the limit in
	// bytes, and the error for a larger body.
	LargeBody func() (int64, *protocol.Error)
}

// Kind is how a command is executed.
type Kind uint8

// The kinds.
const (
	Write    Kind = iota // sent to an entity, which answers later
	Read                 // reads, and may block
	Volatile             // sent to connected participants, answered only on request
	Session              // changes what a session follows; executed by the session, over WebSocket only
	Export               // reads much and answers with a Download; over REST only
)

// Done ends a command, once: ok, or an error.
type Done func(ok any, err *protocol.Error)

// Admit decodes the body of a command and makes all checks that need no entity: permission, key and JSON.
func (c *Command) Admit(x *Exec, raw json.RawMessage) (any, *protocol.Error) {
	if err := c.Check(x.Caller); err != nil {
		return nil, err
	}
	if c.Keyed {
		if err := x.checkKey(); err != nil {
			return nil, err
		}
	}
	body := reflect.New(c.Body)
	if len(raw) == 0 {
		raw = json.RawMessage("{}")
	}
	if err := protocol.Decode(raw, body.Interface()); err != nil {
		return nil, Unreadable(err)
	}
	return body.Interface(), c.CheckBody(x.Caller, body.Interface())
}

// Unreadable is the error of a frame or body that Decode refused.
func Unreadable(err error) *protocol.Error {
	var unknown protocol.UnknownFieldError
	var mistyped *json.UnmarshalTypeError
	switch {
	case errors.Is(err, protocol.ErrUTF8):
		return protocol.NewError(protocol.BadUTF8)
	case errors.As(err, &unknown):
		field := fmt.Sprintf("%.60s", string(unknown))
		return protocol.NewError(protocol.UnknownField).With("field", field).Say("The request has the field %q, which this server does not know.", field)
	case errors.As(err, &mistyped) && mistyped.Field != "":
		return protocol.NewError(protocol.BadJSON).With("field", mistyped.Field).Say("The value of %s has the wrong type. It must be %s.", mistyped.Field, jsonType(mistyped.Type))
	default:
		return protocol.NewError(protocol.BadJSON)
	}
}

// jsonType describes the JSON values that fit a type.
func jsonType(t reflect.Type) string {
	switch v := reflect.Zero(t); {
	case t.Kind() == reflect.Pointer:
		return jsonType(t.Elem())
	case t.Kind() == reflect.String, t == reflect.TypeFor[[]byte]():
		return "a string"
	case t.Kind() == reflect.Bool:
		return "true or false"
	case t.Kind() == reflect.Slice:
		return "an array"
	case v.CanInt():
		return fmt.Sprintf("an integer of %d bits", t.Bits())
	case v.CanUint():
		return fmt.Sprintf("an unsigned integer of %d bits", t.Bits())
	case v.CanFloat():
		return "a number"
	}
	return "an object"
}

// Blocks reports whether Run may wait for disk, other nodes or a computation, and therefore needs its own goroutine.
func (c *Command) Blocks(x *Exec, body any) bool {
	return c.Kind == Read || c.Scope.blocks(body) || c.BlocksIf != nil && c.BlocksIf(x, body)
}

// Run executes an admitted command. done is called once, possibly from the goroutine of an actor, and must not block. A panic ends
// the command with PanicError; if done itself panics on a result, it is called again with that error.
func (c *Command) Run(ctx context.Context, x *Exec, body any, done Done) {
	x.command, x.done = c, done
	defer x.endOnPanic()
	if c.Kind == Export || c.Kind != Volatile && c.Blocks(x, body) { // only these can wait for an entity
		ctx = context.WithValue(ctx, execKey{}, x)
	}
	if c.Query {
		x.Timer.Enter(stages.Admission)
	}
	if c.Starts && needsSlot(x.Caller, body) {
		c.runStart(ctx, x, body)
		return
	}
	c.yieldToCustomers(ctx, x)
	if !c.TakesTurns(x, body) {
		c.runInScope(ctx, x, body)
	} else if err := x.InTurn(ctx, x.Caller.ID, func(ctx context.Context) { c.runInScope(ctx, x, body) }); err != nil {
		x.end(nil, err)
	}
}

func (c *Command) runInScope(ctx context.Context, x *Exec, body any) {
	x.Timer.Enter(stages.Service)
	switch err := x.checkScope(ctx, body); {
	case err != nil:
		x.end(nil, err)
	case c.Since > 0 && x.Backend.ClusterVersion() < c.Since:
		x.end(nil, Fault(entity.ErrClusterVersion))
	default:
		c.run(ctx, x, body)
	}
}

// Await executes an admitted command and waits for its answer.
func (c *Command) Await(ctx context.Context, x *Exec, body any) (_ any, failure *protocol.Error) {
	if x.Tracer != nil {
		c.BeginTrace(x, x.Now())
		ctx = stages.NewContext(ctx, &x.Timer)
		defer func() { c.EndTrace(x, tracing.Request{Transport: tracing.Internal}, failure) }()
	}
	type result struct {
		ok  any
		err *protocol.Error
	}
	done := make(chan result, 1)
	c.Run(ctx, x, body, func(ok any, err *protocol.Error) { done <- result{ok, err} })
	select {
	case r := <-done:
		return r.ok, r.err
	case <-ctx.Done():
		return nil, Fault(ctx.Err())
	}
}

// Plan is a command for an entity, and the conversion of its reply.
type Plan struct {
	Target id.Ref
	Key    id.ID // under which the entity remembers the command; zero: the key of the caller
	Body   event.Message
	OK     func(reply event.Message) any
	// Instead returns another body for the same entity after a refusal, or nil; it may block. Instead itself may be nil.
	Instead func(refused *actors.Answer) event.Message
	// Then does what is left before the client gets the answer; it may block. It may be nil.
	Then func(reply event.Message) func() *protocol.Error
}

// finish completes a command that the entity has accepted.
func (p *Plan) finish(x *Exec, reply event.Message) {
	var ok any = protocol.Empty{}
	if p.OK != nil {
		ok = p.OK(reply)
	}
	if p.Then != nil {
		if rest := p.Then(reply); rest != nil {
			x.Timer.Enter(stages.Service)
			go func() {
				defer x.endOnPanic()
				x.end(ok, rest())
			}()
			return
		}
	}
	x.end(ok, nil)
}

// newRow completes a row with the body B and the answer O.
func newRow[B, O any](c Command, kind Kind, run func(context.Context, *Exec, any)) *Command {
	c.Kind, c.Keyed, c.Body, c.OK, c.run = kind, kind == Write, reflect.TypeFor[B](), reflect.TypeFor[O](), run
	if c.Query {
		c.Within = cmp.Or(c.Within, QueryWithin)
	}
	return &c
}

// NewWrite makes a row that goes to an entity.
func NewWrite[B, O any](c Command, make func(ctx context.Context, x *Exec, b *B) (Plan, *protocol.Error)) *Command {
	return newRow[B, O](c, Write, func(ctx context.Context, x *Exec, body any) {
		p, err := make(ctx, x, body.(*B))
		if err != nil {
			x.end(nil, err)
			return
		}
		(&asking{Plan: p, x: x}).send(p.Body)
	})
}

// asking is a plan that is being executed.
type asking struct {
	Plan
	x       *Exec
	refused *actors.Answer // the refusal after which another body was sent
}

func (k *asking) send(body event.Message) {
	k.x.submitted.Store(true)
	k.x.Backend.Ask(actors.Ask{Target: k.Target, By: k.x.Caller.Author(), Key: cmp.Or(k.Key, k.x.Key), Body: body, Timer: &k.x.Timer, Done: k.answered})
}

func (k *asking) answered(a actors.Answer) {
	defer k.x.endOnPanic()
	if a.Refusal != nil {
		k.x.Timer.Enter(stages.Service)
	}
	switch {
	case a.Refusal != nil && k.Instead != nil:
		go k.tryInstead(new(a))
	case a.Refusal != nil:
		k.x.refuse(k.Target, new(a))
	case k.refused != nil && errors.Is(a.Err, actors.ErrKeyReused): // by a node of an older release, for which bodies differ
		k.x.end(nil, k.x.refused(k.refused))
	case a.Err != nil:
		e := Fault(a.Err)
		if a.RetryAfter > 0 {
			e = e.After(a.RetryAfter)
		}
		k.x.end(nil, e)
	default:
		k.finish(k.x, a.Reply)
	}
}

// tryInstead sends another body after a refusal, or passes the refusal on. It may block.
func (k *asking) tryInstead(refused *actors.Answer) {
	defer k.x.endOnPanic()
	other := k.Instead(refused)
	if other == nil {
		k.x.refuse(k.Target, refused)
		return
	}
	k.refused = refused
	k.send(other)
}

// NewRead makes a row that reads.
func NewRead[B, O any](c Command, do func(ctx context.Context, x *Exec, b *B) (*O, *protocol.Error)) *Command {
	return newRow[B, O](c, Read, func(ctx context.Context, x *Exec, body any) {
		x.end(do(ctx, x, body.(*B)))
	})
}

// NewVolatile makes a volatile row.
func NewVolatile[B any](c Command, do func(ctx context.Context, x *Exec, b *B) *protocol.Error) *Command {
	return newRow[B, protocol.Empty](c, Volatile, func(ctx context.Context, x *Exec, body any) {
		x.end(protocol.Empty{}, do(ctx, x, body.(*B)))
	})
}

// NewSession makes a row that the session carries out.
func NewSession[B, O any](c Command) *Command {
	return newRow[B, O](c, Session, nil)
}

// Always is the BlocksIf of a command whose preparation may take a while: it computes, or reads an entity.
func Always(*Exec, any) bool { return true }

// Download is the result of a command of the kind Export: a file.
type Download struct {
	Name string // contains no personal data, because the audit log keeps it after an erasure
	Page []byte // HTML
	Mail []byte // an e-mail
	Data any    // without Page and Mail, the file is this as JSON
	// LeftOut counts what the file lacks, because the caller may not read it.
	LeftOut int
}

// NewExport makes a row that answers with a file.
func NewExport[B, O any](c Command, do func(ctx context.Context, x *Exec, b *B) (*Download, *protocol.Error)) *Command {
	return newRow[B, O](c, Export, func(ctx context.Context, x *Exec, body any) {
		x.end(do(ctx, x, body.(*B)))
	})
}
