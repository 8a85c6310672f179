// Package freeport chooses ports for the servers of tests, benchmarks and the demo.
//
// Port 0 is simpler, but the kernel can give the same port to another socket before a server has
// started, or while it restarts. web/e2e/lib/ports.mjs follows the same scheme.
package freeport

import (
	"errors"
	"io"
	"math/rand/v2"
	"net"
	"strconv"
)

// The ports lie below the ephemeral range. Each has a lock below all of them: a port on which its
// owner listens, so that other processes see that it is reserved.
const (
	first = 20_000
	count = 10_000
)

// Reserve returns a port that is free on loopback. No other caller gets it until lock is closed.
func Reserve() (port int, lock io.Closer, err error) {
	for range 1000 {
		port = first + rand.IntN(count)
		lock, err = listen(port - count)
		if err != nil {
			continue
		}
		probe, err := listen(port)
		if err == nil && probe.Close() == nil {
			return port, lock, nil
		}
		_ = lock.Close()
	}
	return 0, nil, errors.New("freeport: no port is free")
}

func listen(port int) (net.Listener, error) {
	return net.Listen("tcp", "127.0.0.1:"+strconv.Itoa(port))
}
