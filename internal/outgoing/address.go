package outgoing

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"syscall"
	"time"

	"code.dny.dev/ssrf"
)

// RefusedError is the error of a request to an address that is not allowed.
type RefusedError struct {
	Addr netip.Addr
	host string // in place of Addr: a number in an unusual form
}

func (e *RefusedError) Error() string {
	if e.host != "" {
		return fmt.Sprintf("%s is neither a host name nor an address in its usual form, such as 192.0.2.1", e.host)
	}
	return fmt.Sprintf("%s is a private or special address, which the node's setting outgoing.allow (PARLEY_OUTGOING_ALLOW) does not permit", e.Addr)
}

// public knows the ranges that IANA reserves.
var public = ssrf.New()

// Allowed reports whether requests may go to an address: it is public, or in one of the allowed ranges.
func Allowed(a netip.Addr, allow []netip.Prefix) bool {
	a = a.Unmap().WithZone("")
	if slices.ContainsFunc(allow, func(p netip.Prefix) bool { return p.Contains(a) }) {
		return true
	}
	if ssrf.IPv6NAT64Prefix.Contains(a) { // a network without IPv4 reaches such hosts through a translator
		raw := a.As16()
		return Allowed(netip.AddrFrom4([4]byte(raw[12:])), allow)
	}
	return a.IsValid() && public.SafeAddr(a) == nil
}

// control checks the address of each connection. Checking the name before would let a second answer of DNS pass.
func (o Options) control(_, address string, _ syscall.RawConn) error {
	to, err := netip.ParseAddrPort(address)
	if err != nil {
		return err
	}
	if !Allowed(to.Addr(), o.Allow) {
		return &RefusedError{Addr: to.Addr()}
	}
	return nil
}

// lookUpWithin bounds the time for which Check waits for DNS.
const lookUpWithin = 2 * time.Second

// Check returns why requests to a URL cannot succeed, for whoever enters it. It connects to nothing. A host that is not found passes,
// because it may be set up later. It may block.
func (c *Client) Check(ctx context.Context, raw string) error {
	if lower := strings.ToLower(raw); !strings.HasPrefix(lower, "https://") && !strings.HasPrefix(lower, "http://") {
		return errors.New("it must begin with https:// or http://")
	}
	u, err := url.Parse(raw)
	if err != nil || u.Hostname() == "" {
		return errors.New("it is not an address such as https://example.org/path")
	}
	if !validPort(u) {
		return errors.New("its port is not between 1 and 65535")
	}
	if c.opts.Trusted {
		return nil
	}
	if c.network != nil && c.opts.Proxy.Serves(u) {
		return c.network.hosts.check(u.Hostname())
	}
	var found []netip.Addr
	if a, err := netip.ParseAddr(u.Hostname()); err == nil {
		found = append(found, a)
	} else if c.network != nil {
		ctx, cancel := context.WithTimeout(ctx, lookUpWithin)
		defer cancel()
		found, _ = net.DefaultResolver.LookupNetIP(ctx, "ip", u.Hostname())
	}
	if len(found) > 0 && !slices.ContainsFunc(found, func(a netip.Addr) bool { return Allowed(a, c.opts.Allow) }) {
		return &RefusedError{Addr: found[0].Unmap()}
	}
	return nil
}
