package member

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"time"
)

// lookupWithin is how long the resolver may take for one name.
const lookupWithin = 2 * time.Second

// resolve returns the gossip addresses that a seed has now. Names are looked up each time, because the address of a container
// changes when it restarts, and its name may not exist meanwhile. Errors: ErrNobody.
func (c *Cluster) resolve(seed string) ([]string, error) {
	host, port, err := net.SplitHostPort(c.withPort(seed))
	if err != nil {
		return []string{seed}, nil // memberlist adds the port that it has chosen, or reports the mistake
	}
	if a, err := netip.ParseAddr(host); err == nil {
		return []string{net.JoinHostPort(a.Unmap().String(), port)}, nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), lookupWithin)
	defer cancel()
	found, err := c.opts.lookup(ctx, "ip", host)
	if err != nil {
		return nil, fmt.Errorf("%s: the name has no address (%w): %w", seed, err, ErrNobody)
	}
	addrs := make([]string, len(found))
	for i, a := range found {
		addrs[i] = net.JoinHostPort(a.Unmap().String(), port)
	}
	return addrs, nil
}
