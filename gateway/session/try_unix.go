//go:build unix

package session

import (
	"sync"
	"syscall"
)

// attempt has the arguments and results of a write, which would otherwise be four allocations.
type attempt struct {
	data  []byte
	n     int
	err   error
	write func(fd uintptr) bool
}

var attempts = sync.Pool{New: func() any {
	a := &attempt{}
	a.write = func(fd uintptr) bool {
		for a.err = syscall.EINTR; a.err == syscall.EINTR; {
			a.n, a.err = syscall.Write(int(fd), a.data)
		}
		return true
	}
	return a
}}

// tryWrite writes what the socket accepts without blocking, which may be nothing.
func tryWrite(raw syscall.RawConn, data []byte) (int, error) {
	a := attempts.Get().(*attempt)
	defer attempts.Put(a)
	a.data = data
	err := raw.Write(a.write)
	if a.data = nil; err != nil || a.err == syscall.EAGAIN {
		return 0, err
	}
	return max(a.n, 0), a.err
}
