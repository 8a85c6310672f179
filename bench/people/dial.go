package people

import (
	"context"
	"fmt"
	"net"
	"os"
	"runtime"
	"strings"
	"sync/atomic"

	"parley/client"
)

// sourceAddresses is the number of addresses of loopback from which simulated people connect.
const sourceAddresses = 16

var dials atomic.Uint32

// spreads reports whether the connections to a gateway come from several addresses of loopback in turn, which Linux
// allows. With more than about 14,000 connections from one address, the kernel's search for a free port takes
// milliseconds, which would count as a delay of the server.
func spreads(gateway string) bool {
	return runtime.GOOS == "linux" && strings.Contains(gateway, "://127.0.0.1:")
}

// dialerOf returns what opens the connections to a gateway, or nil if the usual dialer does.
func dialerOf(gateway string) client.DialFunc {
	if !spreads(gateway) {
		return nil
	}
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		var d net.Dialer
		if strings.HasPrefix(address, "127.0.0.1:") { // a session may move to another gateway
			d.LocalAddr = &net.TCPAddr{IP: net.IPv4(127, 0, 0, byte(1+dials.Add(1)%sourceAddresses))}
		}
		return d.DialContext(ctx, network, address)
	}
}

// EnoughPorts returns an error if this machine cannot have so many connections to the gateways. Only Linux is checked.
func EnoughPorts(connections int, gateways []string) error {
	var first, last int
	text, _ := os.ReadFile("/proc/sys/net/ipv4/ip_local_port_range")
	if _, err := fmt.Sscan(string(text), &first, &last); err != nil {
		return nil
	}
	ports := (last - first + 1) * len(gateways)
	if spreads(gateways[0]) {
		ports *= sourceAddresses
	}
	if connections > ports {
		return fmt.Errorf("this run needs about %d ports, and this machine has %d. "+
			"Widen net.ipv4.ip_local_port_range, or give more gateways", connections, ports)
	}
	return nil
}
