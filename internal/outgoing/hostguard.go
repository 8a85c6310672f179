package outgoing

import (
	"context"
	"net"
	"net/netip"
	"regexp"
	"strings"
	"sync"
	"time"

	"golang.org/x/net/idna"
)

// A network with a proxy often has no answers about public names, and may not say so. Its requests must not wait for DNS each time.
const (
	guardWithin = 500 * time.Millisecond
	guardKeeps  = time.Minute
)

// hostGuard checks the hosts of requests that go through a proxy. It cannot be complete, because the proxy looks a name up again and may
// get another answer.
type hostGuard struct {
	allow   []netip.Prefix
	results sync.Map // func() error, by name
}

// numeric matches what the C library of a proxy may take for an address, such as 127.1, 0x7f.0.0.1 or 2130706433.
var numeric = regexp.MustCompile(`(^|\.)([0-9]+|0x[0-9a-f]*)\.?$`)

// check refuses a host with an address that is not allowed. A name that this machine cannot look up passes, and so does every host if g is
// nil. It may block. Errors: *RefusedError.
func (g *hostGuard) check(host string) error {
	if g == nil {
		return nil
	}
	if ascii, err := idna.Lookup.ToASCII(host); err == nil { // as net/http does before it sends the name
		host = ascii
	}
	if a, err := netip.ParseAddr(host); err == nil {
		return g.checkAll(a)
	}
	if host = strings.ToLower(host); numeric.MatchString(host) {
		return &RefusedError{host: host}
	}
	result, known := g.results.LoadOrStore(host, sync.OnceValue(func() error {
		ctx, cancel := context.WithTimeout(context.Background(), guardWithin)
		defer cancel()
		found, _ := net.DefaultResolver.LookupNetIP(ctx, "ip", host)
		return g.checkAll(found...)
	}))
	if !known {
		time.AfterFunc(guardKeeps, func() { g.results.Delete(host) })
	}
	return result.(func() error)()
}

// checkAll wants every address to be allowed, because the proxy chooses among them.
func (g *hostGuard) checkAll(addresses ...netip.Addr) error {
	for _, a := range addresses {
		if !Allowed(a, g.allow) {
			return &RefusedError{Addr: a.Unmap()}
		}
	}
	return nil
}
