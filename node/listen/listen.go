package main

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
)

// listen opens an address. When next is set and the port is taken, it tries the following hundred: a demo should start, but
// a server should use the configured port. Errors name the port and the remedy.
func listen(bind string, port int, flag string, next bool) (net.Listener, error) {
	tries := 1
	if next && port != 0 {
		tries = 100
	}
	var err error
	for i := range tries {
		var l net.Listener
		if l, err = net.Listen("tcp", net.JoinHostPort(bind, strconv.Itoa(port+i))); err == nil {
			return l, nil
		}
		if !errors.Is(err, syscall.EADDRINUSE) {
			break
		}
	}
	return nil, notFree(err, bind, port, flag)
}

// hostAddress returns the address of a host name of this machine. The gossip accepts only addresses; for a name it would
// listen on every address of the machine. Like net.Listen it prefers IPv4.
func hostAddress(ctx context.Context, setting, host string) (string, error) {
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

// notFree returns the reason why a port cannot be opened, with the remedy.
func notFree(err error, bind string, port int, flag string) error {
	switch {
	case errors.Is(err, syscall.EADDRINUSE):
		return fmt.Errorf("port %d on %s is taken by another program: stop that program, or choose another port with %s (0 takes any free one)", port, bind, flag)
	case errors.Is(err, syscall.EADDRNOTAVAIL):
		return fmt.Errorf("%s is not an address of this machine, so port %d cannot be opened there: give one of its addresses: %w", bind, port, err)
	}
	return fmt.Errorf("listen on %s, port %d: %w", bind, port, err)
}

// tryPort checks whether a port is free on each of the networks.
func tryPort(bind string, port int, networks ...string) error {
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

// shut closes a listener that may be closed already, because its owner failed later.
func shut(l net.Listener) error {
	if err := l.Close(); !errors.Is(err, net.ErrClosed) {
		return err
	}
	return nil
}

// listenBoth opens the two listeners of a node. After an error neither is open.
func listenBoth(bind string, port int, opsBind string, opsPort int, next, nextOps bool) (clients, ops net.Listener, err error) {
	if clients, err = listen(bind, port, "--port", next); err != nil {
		return nil, nil, err
	}
	if ops, err = listen(opsBind, opsPort, "--ops-port", nextOps); err != nil {
		return nil, nil, errors.Join(err, clients.Close())
	}
	return clients, ops, nil
}
