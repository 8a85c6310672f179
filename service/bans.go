package service

import (
	"context"
	"net/netip"
	"strings"

	"parley/engine/bans"
	"parley/engine/id"
	"parley/engine/msg/ban"
	"parley/gateway/protocol"
)

// Identify completes the caller of a customer's connection. Errors: banned.
func (e *Env) Identify(c *Caller, secret string, from netip.Addr) *protocol.Error {
	own := secret[strings.LastIndexByte(secret, '.')+1:] // a browser that has signed in names its customer before its secret
	c.Address, c.Device, c.Network = from, e.Backend.Derive("device", []byte(own)), e.Network(from)
	return e.Banned(c)
}

// Banned returns the refusal of a customer who is banned, and nil for everybody else.
func (e *Env) Banned(c *Caller) *protocol.Error {
	if c.Role != Customer {
		return nil
	}
	return e.BannedBy(e.Bans(), c)
}

// BannedBy is Banned with the given bans, such as those of StoredBans.
func (e *Env) BannedBy(all *bans.State, c *Caller) *protocol.Error {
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

// Network stands for an address where the address itself is not stored.
func (e *Env) Network(a netip.Addr) id.ID {
	if !a.IsValid() {
		return id.ID{}
	}
	return e.Backend.Derive("network", a.AsSlice())
}

// StoredBans reads the bans. Env.Bans is empty for a moment after the start of a node, which is when the messages that have waited arrive.
//
// Errors: busy.
func (e *Env) StoredBans(ctx context.Context) (*bans.State, *protocol.Error) {
	stored, bad := e.Backend.View(ctx, bans.All)
	if bad != nil { // whatever the reason is, it concerns every sender, so all messages wait
		return nil, protocol.NewError(protocol.Busy).After(RetryAfter).Say("The bans cannot be read at the moment.")
	}
	return bans.Follow(stored.(*ban.View)), nil
}
