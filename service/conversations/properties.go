package conversations

import (
	"context"
	"maps"
	"slices"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/wire"
)

// described returns the conversation or the contact that a body names. Customers may leave out their own contact.
func described(x *service.Exec, b *protocol.Described) (id.Ref, *protocol.Error) {
	switch {
	case b.Contact != "":
		return x.Target, nil
	case b.Conv == "" && x.Caller.Role == service.Customer:
		return x.Caller.Own(), nil
	}
	var r service.Reader
	return r.Conv(b.Conv), r.Err
}

func label(_ context.Context, x *service.Exec, b *protocol.Relabel) (service.Plan, *protocol.Error) {
	target, err := described(x, &b.Described)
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

func setAttributes(_ context.Context, x *service.Exec, b *protocol.SetAttributes) (service.Plan, *protocol.Error) {
	target, err := described(x, &b.Described)
	if err != nil {
		return service.Plan{}, err
	}
	r := service.Reader{}
	change := &centre.ValueChange{Values: readValues(&r, b.Values)}
	if r.Err == nil && x.Caller.Role == service.Customer {
		r.Err = convertWebsiteValues(x.Backend.Config(), target.Kind, change.Values)
	}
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

func setSkills(ctx context.Context, x *service.Exec, b *protocol.SetSkills) (service.Plan, *protocol.Error) {
	var r service.Reader
	target, required := r.Conv(b.Conv), wire.ReadRequirements(b.Skills)
	if b.Skills == nil {
		r.Fail("skills")
	}
	ok := &protocol.SetSkillsOK{}
	if r.Err == nil && len(required) > 0 && centre.ValidRequirements(required) {
		if v, bad := x.View(ctx, target.ID); bad == nil { // without access, the conversation refuses the command itself
			ok.Warnings = service.AppendSkillWarnings(nil, x.Backend.Config(), id.FromBytes(v.Queue), required)
		}
	}
	body := &conv.Command{Body: &conv.Command_SetSkills{SetSkills: &conv.Skills{Required: required}}}
	return service.Plan{Target: target, Body: body, OK: func(event.Message) any { return ok }}, r.Err
}
