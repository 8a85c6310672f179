package people

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"net/url"
	"os"
	"runtime"
	"strings"
	"sync/atomic"
)

// sourceAddresses is the number of addresses of loopback from which simulated people connect.
const sourceAddresses = 16

var dials atomic.Uint32

// dialSpread connects to loopback from several addresses in turn, on Linux. With more than about 14,000 connections from one address, the
// kernel's search for a free port takes milliseconds, which would count as a delay of the server.
func dialSpread(ctx context.Context, network, address string) (net.Conn, error) {
	var d net.Dialer
	if runtime.GOOS == "linux" && strings.HasPrefix(address, "127.0.0.1:") {
		d.LocalAddr = &net.TCPAddr{IP: net.IPv4(127, 0, 0, byte(1+dials.Add(1)%sourceAddresses))}
	}
	return d.DialContext(ctx, network, address)
}

// HostPort returns the address to dial for the URL of a gateway.
func HostPort(gateway string) string {
	at, err := url.Parse(gateway)
	if err != nil {
		return gateway
	}
	return net.JoinHostPort(at.Hostname(), cmp.Or(at.Port(), at.Scheme))
}

// EnoughPorts returns an error if this machine cannot have so many connections to the gateways. Only Linux is checked.
func EnoughPorts(connections int, gateways []string) error {
	var first, last int
	text, _ := os.ReadFile("/proc/sys/net/ipv4/ip_local_port_range")
	if _, err := fmt.Sscan(string(text), &first, &last); err != nil {
		return nil
	}
	ports := (last - first + 1) * len(gateways)
	if strings.HasPrefix(HostPort(gateways[0]), "127.0.0.1:") {
		ports *= sourceAddresses
	}
	if connections > ports {
		return fmt.Errorf("this run needs about %d ports, and this machine has %d. "+
			"Widen net.ipv4.ip_local_port_range, or give more gateways", connections, ports)
	}
	return nil
}
