package demo

import (
	"errors"
	"slices"
)

// Gateways returns the addresses of the running nodes.
type Gateways func() []string

var errNoGateway = errors.New("no node is running")

// of returns the gateways in the order in which the nth simulated person tries them. People take turns, as behind a
// load balancer, so that every node has clients.
func (g Gateways) of(n int) ([]string, error) {
	all := g()
	if len(all) == 0 {
		return nil, errNoGateway
	}
	first := n % len(all)
	return slices.Concat(all[first:], all[:first]), nil
}
