package service

import (
	"cmp"
	"context"
	"net/netip"
	"slices"
	"strings"

	"parley/engine/bans"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ban"
	"parley/gateway/protocol"
	"parley/service/wire"
)

// banning are the commands about banned customers.
var banning = []*Command{
	blocking(ask[protocol.PutBan, protocol.BanOK](Command{Name: "ban", Needs: contactBan,
		Summary: "Refuse a customer, and on request the browser and addresses, and close the customer's conversations. Agents ban customers whom they have served."}, banContact)),
	ask[protocol.Unban, protocol.Empty](Command{Name: "unban", Needs: banManage, Summary: "Lift a ban."}, unban),
	read[protocol.Page, protocol.BansOK](Command{Name: "bans", Needs: banManage, Summary: "List the bans of the customers of one's queues, the newest first."}, listBans),
}

// Identify completes the caller of a customer's connection. Errors: banned.
func (e *Env) Identify(c *Caller, secret string, from netip.Addr) *protocol.Error {
	own := secret[strings.LastIndexByte(secret, '.')+1:] // a browser that has signed in names its customer before its secret
	c.Address, c.Device, c.Network = from, e.Backend.Derive("device", []byte(own)), e.network(from)
	return e.Banned(c)
}

// Banned returns the refusal of a customer who is banned, and nil for everybody else.
func (e *Env) Banned(c *Caller) *protocol.Error {
	if c.Role != Customer {
		return nil
	}
	return e.bannedBy(e.Bans(), c)
}

func (e *Env) bannedBy(all *bans.State, c *Caller) *protocol.Error {
	b := all.Find(bans.Visitor{Contact: c.ID, Device: c.Device, Network: c.Network, Address: c.Address}, e.Now())
	if b == nil {
		return nil
	}
	refused := protocol.NewError(protocol.Banned)
	if b.Until != 0 {
		refused = refused.With("until", b.Until)
	}
	return refused
}

// network stands for an address where the address itself is not stored.
func (e *Env) network(a netip.Addr) id.ID {
	if !a.IsValid() {
		return id.ID{}
	}
	return e.Backend.Derive("network", a.AsSlice())
}

func banContact(ctx context.Context, x *Exec, b *protocol.PutBan) (plan, *protocol.Error) {
	var r reader
	target := id.Ref{Kind: id.Contact, ID: r.id(id.Contact, "contact", b.Contact)}
	if r.err != nil {
		return plan{}, r.err
	}
	v, err := x.contact(ctx, target)
	if err != nil {
		return plan{}, err
	}
	rows, err := x.rows(ctx, v, maxCardLooks, maxCardLooks)
	me := id.Format(id.Agent, x.Caller.ID)
	switch {
	case err != nil:
		return plan{}, err
	case len(rows) == 0:
		return plan{}, protocol.NewError(protocol.NotFound)
	case x.Caller.Role == Agent && x.Caller.Key == nil && !slices.ContainsFunc(rows, func(r protocol.Row) bool { return r.Owner != nil && r.Owner.ID == me }):
		return plan{}, protocol.NewError("not_owner")
	}
	if err := cmp.Or(x.checkCard(ctx, v), x.checkAddress(ctx, v)); err != nil {
		return plan{}, err
	}
	put := &ban.Ban{Contact: v.Id, Name: v.Name, Until: b.Until, Reason: b.Reason}
	for _, row := range rows {
		put.Queues = append(put.Queues, r.idBytes(id.Queue, "contact", row.Queue.ID))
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
			return plan{}, invalid("range")
		}
		if id.FromBytes(put.Network) == x.network(x.Caller.Address) {
			return plan{}, protocol.NewError(protocol.OwnAddress)
		}
	default:
		p, bad := bans.ParseRange(b.Range)
		if bad != nil {
			return plan{}, invalid("range")
		}
		if p.Contains(x.Caller.Address) {
			return plan{}, protocol.NewError(protocol.OwnAddress)
		}
		put.Range = p.String()
	}
	return plan{target: bans.All, body: &ban.Command{Body: &ban.Command_Put{Put: put}}, ok: func(reply event.Message) any {
		a, _ := reply.(*ban.Reply)
		return &protocol.BanOK{Ban: id.Format(id.Ban, id.FromBytes(a.GetId()))}
	}}, nil
}

func unban(_ context.Context, _ *Exec, b *protocol.Unban) (plan, *protocol.Error) {
	var r reader
	lift := &ban.Lift{}
	if b.Ban == "" {
		lift.Contact = r.idBytes(id.Contact, "contact", b.Contact)
	} else {
		lift.Id = r.idBytes(id.Ban, "ban", b.Ban)
	}
	return plan{target: bans.All, body: &ban.Command{Body: &ban.Command_Lift{Lift: lift}}}, r.err
}

func listBans(ctx context.Context, x *Exec, b *protocol.Page) (*protocol.BansOK, *protocol.Error) {
	var r reader
	limit := r.pageLimit(b.Limit)
	var after id.ID
	if b.After != "" {
		after = r.id(id.Ban, "after", b.After)
	}
	if r.err != nil {
		return nil, r.err
	}
	m, err := x.Backend.View(ctx, bans.All)
	if err != nil {
		return nil, Fault(err)
	}
	v, _ := m.(*ban.View)
	config := x.Backend.Config()
	all := slices.DeleteFunc(slices.Clone(v.GetBans()), func(b *ban.Ban) bool { return !bans.ManagedBy(b, config, x.Caller.ID) })
	if !after.IsZero() {
		i := slices.IndexFunc(all, func(b *ban.Ban) bool { return id.FromBytes(b.Id) == after })
		all = all[i+1:] // from the beginning if that ban was lifted meanwhile
	}
	ok := &protocol.BansOK{Bans: []protocol.Ban{}, More: len(all) > limit}
	for _, b := range all[:min(limit, len(all))] {
		ok.Bans = append(ok.Bans, x.ban(b))
	}
	return ok, nil
}

func (x *Exec) ban(b *ban.Ban) protocol.Ban {
	by := id.FromBytes(b.By)
	return protocol.Ban{
		Ban: id.Format(id.Ban, id.FromBytes(b.Id)), Contact: id.Format(id.Contact, id.FromBytes(b.Contact)), Name: b.Name, Device: len(b.Device) > 0,
		Address: len(b.Network) > 0, Range: b.Range, Until: b.Until, Reason: b.Reason, At: b.At,
		By: wire.Named(by, x.Backend.Config()),
	}
}
