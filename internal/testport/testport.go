// Package testport chooses ports for the servers of tests. Only tests may import it.
//
// Port 0 is simpler, but the kernel can give the same port to another socket before a server has
// started, or while it restarts.
package testport

import (
	"math/rand/v2"
	"net"
	"strconv"
	"testing"
)

// The ports lie below the ephemeral range. Each has a lock below all of them: a port on which its
// test listens, so that the tests of other processes see that it is reserved.
const (
	first = 20_000
	count = 10_000
)

// Reserve returns a port that is free on loopback. No other test gets it until this one has ended.
func Reserve(t testing.TB) string {
	t.Helper()
	for range 1000 {
		port := first + rand.IntN(count)
		lock, err := listen(port - count)
		if err != nil {
			continue
		}
		t.Cleanup(func() { _ = lock.Close() })
		probe, err := listen(port)
		if err == nil && probe.Close() == nil {
			return strconv.Itoa(port)
		}
	}
	t.Fatal("no port is free")
	return ""
}

func listen(port int) (net.Listener, error) {
	return net.Listen("tcp", "127.0.0.1:"+strconv.Itoa(port))
}
