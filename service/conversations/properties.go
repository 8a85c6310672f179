package conversations

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/wire"
)

// ofContact marks a command that blocks when it names a contact, because conversations are read to decide who may.
func ofContact[B any](c *service.Command, contact func(*B) string) *service.Command {
	c.BlocksIf = func(_ *service.Exec, body any) bool { return contact(body.(*B)) != "" }
	return c
}

// described returns what a body names. Errors: not_found for a contact that the caller may not read.
func described(ctx context.Context, x *service.Exec, b *protocol.Described) (id.Ref, *protocol.Error) {
	var r service.Reader
	switch {
	case b.Conv != "" && b.Contact != "":
		r.Fail("contact")
	case b.Conv == "" && b.Contact == "" && x.Caller.Role == service.Customer:
		return x.Caller.Own(), nil
	case b.Contact == "":
		target := r.Conv(b.Conv)
		return target, cmp.Or(x.Caller.Needs(service.ConversationLabel), r.Err)
	}
	target := id.Ref{Kind: id.Contact, ID: r.ID(id.Contact, "contact", b.Contact)}
	if err := cmp.Or(x.Caller.Needs(service.ContactEdit), r.Err); err != nil {
		return target, err
	}
	return x.MayReadContact(ctx, target)
}

func label(ctx context.Context, x *service.Exec, b *protocol.Relabel) (service.Plan, *protocol.Error) {
	target, err := described(ctx, x, &b.Described)
	if err != nil {
		return service.Plan{}, err
	}
	r := service.Reader{}
	labels := x.Backend.Config().Labels
	change := &centre.LabelChange{Add: readLabels(&r, b.Add, labels), Remove: readLabels(&r, b.Remove, labels)}
	if r.Err != nil && x.Caller.Role != service.Customer {
		return service.Plan{}, r.Err.Say("One of the labels does not exist. An administrator creates it in the settings, or with put_label.")
	}
	if target.Kind == id.Contact {
		return service.Plan{Target: target, Body: &ctc.Command{Body: &ctc.Command_Label{Label: change}}}, r.Err
	}
	return service.Plan{Target: target, Body: &conv.Command{Body: &conv.Command_Label{Label: change}}}, r.Err
}

// readLabels reads labels, each by its identifier or its name.
func readLabels(r *service.Reader, from []string, known map[id.ID]*centre.Label) [][]byte {
	var out [][]byte
	for _, s := range from {
		l, err := id.Parse(id.Label, s)
		if err != nil {
			l = labelNamed(known, s)
		}
		if l.IsZero() {
			r.Fail("labels") // as for one that the sender may not set
		}
		out = append(out, l.Bytes())
	}
	return out
}

func labelNamed(known map[id.ID]*centre.Label, name string) id.ID {
	for i, l := range known {
		if l.Name == name {
			return i
		}
	}
	return id.ID{}
}

func setAttributes(ctx context.Context, x *service.Exec, b *protocol.SetAttributes) (service.Plan, *protocol.Error) {
	target, err := described(ctx, x, &b.Described)
	if err != nil {
		return service.Plan{}, err
	}
	r := service.Reader{}
	change := &centre.ValueChange{Values: readValues(&r, b.Values)}
	if target.Kind == id.Contact {
		change = centre.Masked(x.Backend.Config(), x.Caller.Inbox, change) // a customer without a conversation has no inbox on the card
		return service.Plan{Target: target, Body: &ctc.Command{Body: &ctc.Command_SetAttributes{SetAttributes: change}}}, r.Err
	}
	return service.Plan{Target: target, Body: &conv.Command{Body: &conv.Command_SetAttributes{SetAttributes: change}}}, r.Err
}

// readValues reads values of attributes, sorted by key.
func readValues(r *service.Reader, from protocol.Values) []*centre.Value {
	var out []*centre.Value
	for _, key := range slices.Sorted(maps.Keys(from)) {
		v := wire.ReadValue(key, from[key])
		if v == nil {
			r.Fail(key)
		}
		out = append(out, v)
	}
	return out
}
