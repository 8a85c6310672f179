package main

import (
	"encoding/json"
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"parley/internal/testlevel"
)

// program is a node that runs for a test.
type program struct {
	process *exec.Cmd
	at      serveOutput
}

// startProgram starts a program with the data folder of a node and waits until it serves.
func startProgram(t *testing.T, path, dir string, args ...string) *program {
	t.Helper()
	testlevel.Slow(t)
	args = append([]string{"serve", "--json", "--data", dir, "--port", "0", "--ops-port", "0", "--gossip-port", "0", "--link-port", "0", "--log-level", "warn"}, args...)
	p := exec.Command(path, args...)
	p.Stderr = t.Output()
	out, err := p.StdoutPipe()
	do(t, err)
	do(t, p.Start())
	n := &program{process: p}
	t.Cleanup(func() {
		if n.process != nil {
			n.kill(t)
		}
	})
	if err := json.NewDecoder(out).Decode(&n.at); err != nil {
		t.Fatalf("%s did not start: %v", path, err)
	}
	go func() { _, _ = io.Copy(io.Discard, out) }()
	return n
}

func (n *program) ops() string { return strings.TrimPrefix(n.at.OpsURL, "http://") }

func (n *program) kill(t *testing.T) {
	t.Helper()
	do(t, n.process.Process.Kill())
	_ = n.process.Wait() // it was killed
	n.process = nil
}

func (n *program) stop(t *testing.T) {
	t.Helper()
	do(t, n.process.Process.Signal(os.Interrupt))
	do(t, n.process.Wait())
	n.process = nil
}

// runProgram runs a command until it ends.
func runProgram(t *testing.T, path string, args ...string) []byte {
	t.Helper()
	testlevel.Slow(t)
	out, err := exec.CommandContext(t.Context(), path, args...).Output()
	var failed *exec.ExitError
	if errors.As(err, &failed) {
		t.Fatalf("%s %q: %v\n%s", filepath.Base(path), args, err, failed.Stderr)
	}
	do(t, err)
	return out
}

// configFile returns the name of a new file with this text.
func configFile(t *testing.T, text string) string {
	name := filepath.Join(t.TempDir(), "config.yaml")
	do(t, os.WriteFile(name, []byte(text), 0o600))
	return name
}

// eventually waits for a condition, which it checks four times a second.
func eventually(t *testing.T, what string, is func() bool) {
	t.Helper()
	for tick, late := time.Tick(250*time.Millisecond), time.Now().Add(settleWithin); !is(); <-tick {
		if time.Now().After(late) {
			t.Fatalf("it does not happen that %s", what)
		}
	}
}
