package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"

	"parley/bench"
	"parley/config"
	"parley/node/datadir"
)

// child is another process of this program, mostly a server with a temporary folder.
type child struct {
	*bench.Child
	serveOutput
	remove func() error
}

// startServer starts a node on free ports, with room for so many connections.
func startServer(s streams, connections int, args ...string) (*child, error) {
	serve, env := bench.ServeCommand(connections)
	return startChild(s, "the server", env, append(serve, args...))
}

// startChild starts this program with a temporary data folder.
func startChild(s streams, name string, env, args []string) (*child, error) {
	dir, remove, err := datadir.Temporary()
	if err != nil {
		return nil, err
	}
	c, err := startSelf(s, name, env, append(args, "--data", filepath.Join(dir, "data")))
	if err != nil {
		return nil, errors.Join(err, remove())
	}
	c.remove = remove
	return c, nil
}

// startSelf starts this program, and waits until it has printed its addresses.
func startSelf(s streams, name string, env, args []string) (*child, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	c := &child{remove: func() error { return nil }}
	p := exec.Command(self, args...)
	p.Stderr, p.Env = s.Err, append(os.Environ(), env...)
	out, err := p.StdoutPipe()
	if err == nil {
		c.Child, err = bench.StartChild(name, p)
	}
	if err != nil {
		return nil, err
	}
	if err := json.NewDecoder(out).Decode(&c.serveOutput); err != nil {
		c.stop()
		return nil, fmt.Errorf("%s did not start; its message is above", name)
	}
	return c, nil
}

func (c *child) stop() {
	http.DefaultClient.CloseIdleConnections() // a server that stops waits 5 s for those that were never used
	c.Stop()
	_ = c.remove()
}

// spareSpace is what a short run writes at most.
const spareSpace = 256 * config.MiB

// enoughSpace returns an error if a server in dir would refuse commands soon after it has written so many bytes, because its disk is full.
func enoughSpace(freeBytes func(dir string) (uint64, error), dir string, written uint64) error {
	loaded, err := loadConfig("", config.Flags{})
	if err != nil {
		return err
	}
	free, err := freeBytes(dir)
	if need := uint64(loaded.Config.Limits.DiskReserve+spareSpace) + written; err == nil && free < need {
		return fmt.Errorf("bench: the disk of %s is full: %d MiB are free, and the server needs %d MiB. Free some space, or name a folder on another disk (TMPDIR, if it is temporary)",
			dir, free>>20, need>>20)
	}
	return nil
}
