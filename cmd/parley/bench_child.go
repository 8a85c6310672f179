package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"

	"parley/bench"
	"parley/config"
)

// child is a server with a temporary folder.
type child struct {
	*bench.Child
	serveOutput
	remove func() error
}

// startServer starts a node on free ports, with room for so many connections.
func startServer(s streams, connections int, args ...string) (*child, error) {
	env := []string{"PARLEY_PEERS_GOSSIP_PORT=0", "PARLEY_PEERS_LINK_PORT=0", "PARLEY_LIMITS_CONNECTIONS=" + strconv.Itoa(2*connections+100)}
	return startChild(s, "the server", env, append([]string{"serve", "--json", "--port", "0", "--ops-port", "0", "--log-level", "error"}, args...))
}

func startChild(s streams, name string, env, args []string) (*child, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	dir, remove, err := temporaryFolder()
	if err != nil {
		return nil, err
	}
	c := &child{remove: remove}
	p := exec.Command(self, append(args, "--data", filepath.Join(dir, "data"))...)
	p.Stderr, p.Env = s.Err, append(os.Environ(), env...)
	out, err := p.StdoutPipe()
	if err == nil {
		c.Child, err = bench.StartChild(name, p)
	}
	if err != nil {
		return nil, errors.Join(err, remove())
	}
	if err := json.NewDecoder(out).Decode(&c.serveOutput); err != nil {
		c.stop()
		return nil, fmt.Errorf("%s did not start; its message is above", name)
	}
	return c, nil
}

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
	c.Stop()
	_ = c.remove()
}

// spareSpace is what a short run writes at most.
const spareSpace = 256 * config.MiB

// enoughSpace returns an error if a temporary server would refuse commands soon, because its disk is full.
func enoughSpace(freeBytes func(dir string) (uint64, error)) error {
	loaded, err := loadConfig("", config.Flags{})
	if err != nil {
		return err
	}
	free, err := freeBytes(os.TempDir())
	if need := uint64(loaded.Config.Limits.DiskReserve + spareSpace); err == nil && free < need {
		return fmt.Errorf("bench: the disk of %s is full: %d MiB are free, and a temporary server needs %d MiB. Free some space, or name a folder on another disk with TMPDIR",
			os.TempDir(), free>>20, need>>20)
	}
	return nil
}
