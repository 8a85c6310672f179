//go:build linux

package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"parley/bench/measure"
	"parley/bench/scenario"
	"parley/internal/freeport"
)

// server is a product that is measured.
type server struct {
	name, stores string
	nodes        int
	start        starter
}

// starter starts the processes of a server, all on loopback, and returns its protocol.
type starter func(context.Context, *sandbox) (scenario.Protocol, error)

// sandbox has the temporary folder and the processes of one round of one server.
type sandbox struct {
	dir      string
	log      *os.File
	children []*measure.Child
	ports    []io.Closer // the locks of its ports
}

// measure measures a new server. An error has the last lines that its processes have written.
func (s server) measure(ctx context.Context, load scenario.Pairs) (report *scenario.Report, err error) {
	box := &sandbox{}
	if box.dir, err = os.MkdirTemp("", "parley-peers-"); err != nil {
		return nil, err
	}
	defer os.RemoveAll(box.dir)
	if box.log, err = os.Create(filepath.Join(box.dir, "log")); err != nil {
		return nil, err
	}
	defer box.log.Close()
	defer func() {
		for _, c := range slices.Backward(box.children) {
			c.Stop()
		}
		for _, lock := range box.ports {
			_ = lock.Close()
		}
	}()
	protocol, err := s.start(ctx, box)
	if err == nil {
		var pids []int
		for _, c := range box.children {
			pids = append(pids, c.PID())
		}
		err = box.during(ctx, func(ctx context.Context) (err error) {
			report, err = load.Run(ctx, protocol, pids...)
			return err
		})
	}
	if err != nil && ctx.Err() == nil {
		log, _ := os.ReadFile(box.log.Name())
		lines := strings.Split(strings.TrimSpace(string(log)), "\n")
		err = errors.Join(err, errors.New(strings.Join(lines[max(0, len(lines)-10):], "\n")))
	}
	return report, err
}

// during calls f, and ends it if any process stops.
func (s *sandbox) during(ctx context.Context, f func(context.Context) error) error {
	for _, c := range s.children {
		inner := f
		f = func(ctx context.Context) error { return c.During(ctx, inner) }
	}
	return f(ctx)
}

// command returns a command that runs in the sandbox's folder. It gets none of our variables, which could override its configuration.
func (s *sandbox) command(program string, args ...string) *exec.Cmd {
	cmd := exec.Command(program, args...)
	cmd.Dir, cmd.Env, cmd.Stdout, cmd.Stderr = s.dir, []string{"PATH=" + os.Getenv("PATH"), "HOME=" + s.dir}, s.log, s.log
	return cmd
}

// start starts a process, and waits until ready returns nil.
func (s *sandbox) start(ctx context.Context, cmd *exec.Cmd, ready func() error) error {
	name := filepath.Base(cmd.Path)
	child, err := measure.StartChild(name, cmd)
	if err != nil {
		return err
	}
	s.children = append(s.children, child)
	return s.during(ctx, func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(ctx, time.Minute)
		defer cancel()
		for {
			err := ready()
			if err == nil {
				return nil
			}
			select {
			case <-time.After(50 * time.Millisecond):
			case <-ctx.Done():
				return fmt.Errorf("%s is not ready: %w", name, err)
			}
		}
	})
}

// write writes a file into the sandbox's folder.
func (s *sandbox) write(name, format string, args ...any) error {
	return os.WriteFile(filepath.Join(s.dir, name), fmt.Appendf(nil, format, args...), 0o600)
}

// freeAddress returns an address on loopback that is reserved until the round ends.
func (s *sandbox) freeAddress() (*net.TCPAddr, error) {
	port, lock, err := freeport.Reserve()
	if err != nil {
		return nil, err
	}
	s.ports = append(s.ports, lock)
	return &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: port}, nil
}

// freeAddresses returns several of them.
func (s *sandbox) freeAddresses(n int) (all []*net.TCPAddr, err error) {
	for range n {
		at, err := s.freeAddress()
		if err != nil {
			return nil, err
		}
		all = append(all, at)
	}
	return all, nil
}

func listens(at *net.TCPAddr) func() error {
	return func() error {
		conn, err := net.DialTCP("tcp", nil, at)
		if err != nil {
			return err
		}
		return conn.Close()
	}
}
