// Package listen opens the ports of a node, with errors that name the remedy, and formats their addresses.
package listen

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"syscall"

	"parley/node/config"
)

// TCP opens an address. When next is set and the port is taken, it tries the following hundred: a demo should start, but
// a server should use the configured port. Errors name the port and the remedy.
func TCP(bind string, port int, flag string, next bool) (net.Listener, error) {
	return open(net.ListenConfig{}, bind, port, flag, next)
}

func open(with net.ListenConfig, bind string, port int, flag string, next bool) (net.Listener, error) {
	tries := 1
	if next && port != 0 {
		tries = 100
	}
	var err error
	for i := range tries {
		var l net.Listener
		if l, err = with.Listen(context.Background(), "tcp", net.JoinHostPort(bind, strconv.Itoa(port+i))); err == nil {
			return l, nil
		}
		if !errors.Is(err, syscall.EADDRINUSE) {
			break
		}
	}
	return nil, Explain(err, bind, port, flag)
}

// Resolve returns the address of a host name of this machine. The gossip accepts only addresses; for a name it would
// listen on every address of the machine. Like net.Listen it prefers IPv4.
func Resolve(ctx context.Context, setting, host string) (string, error) {
	if _, err := netip.ParseAddr(host); err == nil {
		return host, nil
	}
	all, err := net.DefaultResolver.LookupNetIP(ctx, "ip", host)
	if err != nil {
		return "", fmt.Errorf("%s: cannot find an address for the host name %s: correct the name, or give an IP address: %w", setting, host, err)
	}
	slices.SortStableFunc(all, func(a, b netip.Addr) int { return a.Unmap().BitLen() - b.Unmap().BitLen() })
	return all[0].Unmap().String(), nil
}

// Explain returns the reason why a port cannot be opened, with the remedy.
func Explain(err error, bind string, port int, flag string) error {
	switch {
	case errors.Is(err, syscall.EADDRINUSE):
		return fmt.Errorf("port %d on %s is taken by another program: stop that program, or choose another port with %s (0 takes any free one)", port, bind, flag)
	case errors.Is(err, syscall.EADDRNOTAVAIL):
		return fmt.Errorf("%s is not an address of this machine, so port %d cannot be opened there: give one of its addresses: %w", bind, port, err)
	}
	return fmt.Errorf("listen on %s, port %d: %w", bind, port, err)
}

// Try checks whether a port is free on each of the networks.
func Try(bind string, port int, networks ...string) error {
	address := net.JoinHostPort(bind, strconv.Itoa(port))
	for _, network := range networks {
		var c io.Closer
		var err error
		if network == "udp" {
			c, err = net.ListenPacket(network, address)
		} else {
			c, err = net.Listen(network, address)
		}
		if err != nil {
			return err
		}
		if err := c.Close(); err != nil {
			return err
		}
	}
	return nil
}

// Both opens the listeners for clients and for operators. After an error neither is open.
func Both(bind string, port int, opsBind string, opsPort int, next, nextOps bool) (clients, ops net.Listener, err error) {
	// Both options cost CPU time for each connection, also one that is shed. Paced turns keepalive on for the others.
	plain := net.ListenConfig{KeepAlive: -1}
	plain.SetMultipathTCP(false)
	if clients, err = open(plain, bind, port, "--port", next); err != nil {
		return nil, nil, err
	}
	if ops, err = TCP(opsBind, opsPort, "--ops-port", nextOps); err != nil {
		return nil, nil, errors.Join(err, clients.Close())
	}
	return clients, ops, nil
}

// PublicURL returns the address that browsers use: the configured one, otherwise the one on which the node listens.
// When it listens on every address of the machine, it is the one by which other nodes reach it.
func PublicURL(conf config.Config, listens net.Addr) string {
	if conf.PublicURL != "" {
		return conf.PublicURL
	}
	tcp, ok := listens.(*net.TCPAddr)
	if peers, err := netip.ParseAddr(conf.Peers.Advertised()); ok && tcp.IP.IsUnspecified() && err == nil && !peers.IsLoopback() {
		return "http://" + netip.AddrPortFrom(peers, uint16(tcp.Port)).String()
	}
	return URL(listens)
}

// URL returns the address at which this machine reaches a listener.
func URL(a net.Addr) string { return "http://" + hostPort(a) }

func hostPort(a net.Addr) string {
	tcp, ok := a.(*net.TCPAddr)
	if !ok {
		return a.String()
	}
	host := tcp.IP.String()
	if tcp.IP.IsUnspecified() {
		host = "127.0.0.1"
	}
	return net.JoinHostPort(host, strconv.Itoa(tcp.Port))
}
