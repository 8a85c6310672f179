package service

import (
	"context"
	"errors"
	"strconv"
	"strings"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/org"
	"parley/gateway/protocol"
	"parley/internal/cpushare"
	"parley/internal/zone"
	"parley/service/backend"
)

// draftConfig is a backend with a private copy of the org entity. Commands of the table run on it as they do on the real one, with the
// same checks, but nothing is saved.
type draftConfig struct {
	backend.Backend
	org     *org.Machine
	env     entity.Env
	foreign bool // a command was for another entity, and was not executed
}

// DraftConfig copies the org entity. It reads the entity's log, so that it needs no list of the kinds of objects.
func (x *Exec) DraftConfig(ctx context.Context) (*draftConfig, error) {
	d := &draftConfig{Backend: x.Backend, org: org.New(),
		env: entity.Env{Self: org.Self, Now: x.Now().UTC(), Derive: x.Backend.Derive, Zone: zone.OrUTC, ClusterVersion: x.Backend.ClusterVersion()}}
	err := backend.EachEventOf(ctx, x.Backend, org.Self, func(e *event.Event) bool {
		d.org.Evolve(e)
		d.env.Seq = e.Seq
		return cpushare.Yield(ctx) == nil
	})
	return d, errors.Join(err, ctx.Err())
}

// Config implements backend.Backend.
func (d *draftConfig) Config() *centre.Config { return d.org.Config() }

// ClusterVersion implements backend.Backend.
func (d *draftConfig) ClusterVersion() uint32 { return d.env.ClusterVersion }

// Ask implements backend.Backend. It answers before it returns.
func (d *draftConfig) Ask(a actors.Ask) {
	if d.foreign = a.Target != org.Self; d.foreign {
		a.Done(actors.Answer{Err: actors.ErrNotHere})
		return
	}
	in := entity.Input{By: a.By, Key: a.Key, Body: a.Body}
	out, err := d.org.Decide(in, &d.env)
	if refusal, ok := errors.AsType[*entity.Refusal](err); ok {
		a.Done(actors.Answer{Refusal: refusal})
		return
	}
	end := entity.Position{Seq: d.env.Seq}
	for _, n := range out.Events {
		var e event.Event
		end.Next(&e, &n, &in, d.env.Now)
		d.org.Evolve(&e)
	}
	d.env.Seq = end.Seq
	a.Done(actors.Answer{Reply: out.Reply, Err: err})
}

// Apply runs the change with the given index as the caller. A refusal is that of the command, with the index as its detail "change".
func (d *draftConfig) Apply(ctx context.Context, x *Exec, t *Table, index int, change protocol.ConfigChange) *protocol.Error {
	notAllowed := Invalid("changes").With("change", index).Say("%.40q is not a command that changes the configuration.", change.Cmd)
	// Other commands may have effects beside the one on their entity, such as connect_mail.
	c := t.Find(change.Cmd)
	if c == nil || c.Kind != Write || c.Needs == nil || c.Needs.Role < Supervisor || !strings.HasPrefix(c.Name, "put_") && !strings.HasPrefix(c.Name, "delete_") {
		return notAllowed
	}
	env := &Env{Backend: d, Now: x.Now, TextLimit: x.TextLimit, Table: t, Panics: x.Panics}
	draft := &Exec{Env: env, Caller: x.Caller, Key: HashedKey([]byte(strconv.Itoa(index)))}
	body, refusal := c.Admit(draft, change.Body)
	if refusal == nil {
		_, refusal = c.Await(context.WithoutCancel(ctx), draft, body)
	}
	switch {
	case d.foreign:
		return notAllowed
	case refusal != nil && refusal.Code == protocol.Unknown: // it has panicked, and was submitted only to the copy
		return PanicError(false).With("change", index)
	case refusal != nil:
		return refusal.With("change", index)
	}
	return nil
}
