package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"parley/bench"
	"parley/ops/probe"
)

// child is a server in its own process, so that its CPU time and memory can be measured. It has a temporary folder.
type child struct {
	serveOutput
	process *exec.Cmd
	dir     string
	remove  func() error
}

// startServer starts a node on free ports. env has additional variables.
func startServer(ctx context.Context, s streams, env []string, args ...string) (*child, error) {
	return startChild(ctx, s, append(env, "PARLEY_PEERS_GOSSIP_PORT=0", "PARLEY_PEERS_LINK_PORT=0"),
		append([]string{"serve", "--json", "--port", "0", "--ops-port", "0", "--log-level", "error"}, args...))
}

// startRelay starts the reference relay.
func startRelay(ctx context.Context, s streams) (*child, error) {
	return startChild(ctx, s, nil, []string{"bench", "floor"})
}

func startChild(ctx context.Context, s streams, env, args []string) (*child, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	c := &child{}
	if c.dir, c.remove, err = temporaryFolder(); err != nil {
		return nil, err
	}
	p := exec.CommandContext(ctx, self, append(args, "--data", filepath.Join(c.dir, "data"))...)
	p.Cancel = func() error { return p.Process.Signal(os.Interrupt) }
	p.WaitDelay, p.Stderr, p.Env, c.process = 2*stopWithin, s.Err, append(os.Environ(), env...), p
	out, err := p.StdoutPipe()
	if err == nil {
		err = p.Start()
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("start a server: %w", err), c.remove())
	}
	if err := json.NewDecoder(out).Decode(&c.serveOutput); err != nil {
		return nil, errors.Join(fmt.Errorf("the server did not start: %w", err), p.Wait(), c.remove())
	}
	return c, nil
}

func (c *child) pid() int { return c.process.Process.Pid }

// administrator signs in as the first administrator, and returns the token.
func (c *child) administrator(ctx context.Context) (string, error) {
	_, secret, _ := strings.Cut(c.AdminURL, "#link=")
	token, err := bench.Redeem(ctx, c.URL, secret)
	if err != nil {
		return "", fmt.Errorf("sign in to the server: %w", err)
	}
	return token, nil
}

func (c *child) stop() {
	_ = c.process.Process.Signal(os.Interrupt)
	_ = c.process.Wait()
	_ = c.remove()
}

// spareHandles is what a node needs beside its connections, mostly for the files of its databases.
const spareHandles = 500

// enoughHandles returns an error if a process may not open so many connections.
func enoughHandles(connections int) error {
	limit, err := probe.OpenFiles()
	if need := uint64(connections + spareHandles); err == nil && limit < need {
		return fmt.Errorf("bench: this run needs %d open files in one process, and the limit is %d. Raise it (ulimit -n %d), or use fewer connections", need, limit, need)
	}
	return nil
}
