// Package testport reserves ports for the length of a test. Only tests may import it.
package testport

import (
	"strconv"
	"testing"

	"parley/internal/freeport"
)

// Reserve returns a port that is free on loopback. No other test gets it until this one has ended.
func Reserve(t testing.TB) string {
	t.Helper()
	port, lock, err := freeport.Reserve()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = lock.Close() })
	return strconv.Itoa(port)
}
