//go:build linux

package chatfaults_test

import (
	"fmt"
	"net"
	"os"
	"runtime"
	"testing"

	"golang.org/x/sys/unix"
)

// space is a network namespace with one interface whose other end is a port of the switch. It belongs to one thread and
// disappears with that thread and the processes started there, however the test ends.
type space struct {
	do  chan func()
	tap *os.File
}

// newSpace creates a namespace with an address.
func newSpace(t *testing.T, ip string) (*space, error) {
	t.Helper()
	s := &space{do: make(chan func())}
	made := make(chan error)
	go func() {
		runtime.LockOSThread() // never unlocked, so that the thread ends with the goroutine
		err := unix.Unshare(unix.CLONE_NEWNET)
		if err == nil {
			s.tap, err = equip(ip)
		}
		made <- err
		for f := range s.do {
			f()
		}
	}()
	if err := <-made; err != nil {
		return nil, err
	}
	t.Cleanup(func() { close(s.do); _ = s.tap.Close() })
	return s, nil
}

// run calls f in the namespace.
func (s *space) run(f func() error) error {
	done := make(chan error)
	s.do <- func() { done <- f() }
	return <-done
}

// equip adds loopback and a TAP interface with an address to the thread's namespace.
func equip(ip string) (*os.File, error) {
	if err := bringUp("lo", "127.0.0.1", net.CIDRMask(8, 32)); err != nil {
		return nil, fmt.Errorf("loopback: %w", err)
	}
	fd, err := unix.Open("/dev/net/tun", unix.O_RDWR|unix.O_CLOEXEC|unix.O_NONBLOCK, 0)
	if err != nil {
		return nil, fmt.Errorf("/dev/net/tun: %w", err)
	}
	r, err := unix.NewIfreq("parley0")
	if err != nil {
		return nil, err
	}
	r.SetUint16(unix.IFF_TAP | unix.IFF_NO_PI)
	if err := unix.IoctlIfreq(fd, unix.TUNSETIFF, r); err != nil {
		_ = unix.Close(fd)
		return nil, fmt.Errorf("TAP interface: %w", err)
	}
	if err := bringUp("parley0", ip, net.CIDRMask(24, 32)); err != nil {
		_ = unix.Close(fd)
		return nil, fmt.Errorf("address %s: %w", ip, err)
	}
	return os.NewFile(uintptr(fd), "parley0"), nil
}

func bringUp(name, ip string, mask net.IPMask) error {
	s, err := unix.Socket(unix.AF_INET, unix.SOCK_DGRAM|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return err
	}
	defer func() { _ = unix.Close(s) }()
	for _, step := range []struct {
		request uint
		address []byte
	}{{unix.SIOCSIFADDR, net.ParseIP(ip).To4()}, {unix.SIOCSIFNETMASK, mask}} {
		r, err := unix.NewIfreq(name)
		if err != nil {
			return err
		}
		if err := r.SetInet4Addr(step.address); err != nil {
			return err
		}
		if err := unix.IoctlIfreq(s, step.request, r); err != nil {
			return err
		}
	}
	r, err := unix.NewIfreq(name)
	if err != nil {
		return err
	}
	if err := unix.IoctlIfreq(s, unix.SIOCGIFFLAGS, r); err != nil {
		return err
	}
	r.SetUint16(r.Uint16() | unix.IFF_UP | unix.IFF_RUNNING)
	return unix.IoctlIfreq(s, unix.SIOCSIFFLAGS, r)
}
