package conversations

import (
	"context"
	"slices"

	"parley/engine/bans"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ban"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/wire"
)

func banContact(ctx context.Context, x *service.Exec, b *protocol.PutBan) (service.Plan, *protocol.Error) {
	var r service.Reader
	v, err := x.LoadContact(ctx, x.Target)
	if err != nil {
		return service.Plan{}, err
	}
	rows, err := x.ContactRows(ctx, v, service.MaxCardLooks, service.MaxCardLooks)
	me := id.Format(id.Agent, x.Caller.ID)
	switch {
	case err != nil:
		return service.Plan{}, err
	case len(rows) == 0:
		return service.Plan{}, protocol.NewError(protocol.NotFound)
	case !x.Has(service.BanUnserved) && x.Caller.Key == nil && !slices.ContainsFunc(rows, func(r protocol.Row) bool { return r.Owner != nil && r.Owner.ID == me }):
		return service.Plan{}, protocol.NewError("not_owner")
	}
	if err := x.CheckAddress(ctx, v); err != nil {
		return service.Plan{}, err
	}
	put := &ban.Ban{Contact: v.Id, Name: v.Name, Until: b.Until, Reason: b.Reason}
	for _, row := range rows {
		put.Queues = append(put.Queues, r.IDBytes(id.Queue, "contact", row.Queue.ID))
	}
	for _, m := range v.Merged {
		put.Also = append(put.Also, m.Contact)
	}
	if b.Device {
		put.Device = v.Device
	}
	switch b.Range {
	case "":
	case "last":
		if put.Network = v.Network; len(put.Network) == 0 {
			return service.Plan{}, service.Invalid("range")
		}
		if id.FromBytes(put.Network) == x.Network(x.Caller.Address) {
			return service.Plan{}, protocol.NewError(protocol.OwnAddress)
		}
	default:
		p, bad := bans.ParseRange(b.Range)
		if bad != nil {
			return service.Plan{}, service.Invalid("range")
		}
		if p.Contains(x.Caller.Address) {
			return service.Plan{}, protocol.NewError(protocol.OwnAddress)
		}
		put.Range = p.String()
	}
	return service.Plan{Target: bans.All, Body: &ban.Command{Body: &ban.Command_Put{Put: put}}, OK: func(reply event.Message) any {
		a, _ := reply.(*ban.Reply)
		return &protocol.BanOK{Ban: id.Format(id.Ban, id.FromBytes(a.GetId()))}
	}}, nil
}

func unban(_ context.Context, _ *service.Exec, b *protocol.Unban) (service.Plan, *protocol.Error) {
	var r service.Reader
	lift := &ban.Lift{}
	if b.Ban == "" {
		lift.Contact = r.IDBytes(id.Contact, "contact", b.Contact)
	} else {
		lift.Id = r.IDBytes(id.Ban, "ban", b.Ban)
	}
	return service.Plan{Target: bans.All, Body: &ban.Command{Body: &ban.Command_Lift{Lift: lift}}}, r.Err
}

func listBans(ctx context.Context, x *service.Exec, b *protocol.Page) (*protocol.BansOK, *protocol.Error) {
	var r service.Reader
	limit := r.PageLimit(b.Limit)
	after := id.FromBytes(r.OptionalID(id.Ban, "after", b.After))
	if r.Err != nil {
		return nil, r.Err
	}
	v, err := service.Load[*ban.View](ctx, x.Backend, bans.All)
	if err != nil {
		return nil, err
	}
	config := x.Backend.Config()
	all := slices.DeleteFunc(slices.Clone(v.GetBans()), func(b *ban.Ban) bool { return !bans.ManagedBy(b, config, x.Caller.ID) })
	if !after.IsZero() {
		i := slices.IndexFunc(all, func(b *ban.Ban) bool { return id.FromBytes(b.Id) == after })
		all = all[i+1:] // from the beginning if that ban was lifted meanwhile
	}
	ok := &protocol.BansOK{Bans: []protocol.Ban{}, More: len(all) > limit}
	for _, b := range all[:min(limit, len(all))] {
		ok.Bans = append(ok.Bans, banOf(x, b))
	}
	return ok, nil
}

func banOf(x *service.Exec, b *ban.Ban) protocol.Ban {
	by := id.FromBytes(b.By)
	return protocol.Ban{
		Ban: id.Format(id.Ban, id.FromBytes(b.Id)), Contact: id.Format(id.Contact, id.FromBytes(b.Contact)), Name: b.Name, Device: len(b.Device) > 0,
		Address: len(b.Network) > 0, Range: b.Range, Until: b.Until, Reason: b.Reason, At: b.At,
		By: wire.Named(by, x.Backend.Config()),
	}
}
