//go:build linux

package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"time"
)

// runFunc runs parley bench with these arguments, and decodes its report if it has succeeded.
type runFunc func(args string, report any) error

const (
	scenarioTimeout = 15 * time.Minute // about twice the time of the longest scenario
	peersTimeout    = 30 * time.Minute // its first run compiles the other products
)

// runScenario runs parley bench and decodes its report. The error of a failed run is one line without temporary paths, for the page.
func runScenario(ctx context.Context, program, args string, report any) error {
	dir, err := os.MkdirTemp("", "parley-figures-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir) // a killed benchmark leaves its data folders
	words, timeout := append(strings.Fields(args), "--json", "-"), scenarioTimeout
	command := append([]string{program, "bench"}, words...)
	if words[0] == peersScenario {
		command = append([]string{"go", "run", "./bench/peers", "--parley", program}, words[1:]...)
		timeout = peersTimeout
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	var stderr bytes.Buffer
	cmd := exec.CommandContext(ctx, command[0], command[1:]...)
	cmd.Env, cmd.Stderr, cmd.WaitDelay = append(os.Environ(), "TMPDIR="+dir), io.MultiWriter(os.Stderr, &stderr), 10*time.Second
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} // go run passes no signal on
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGINT) }
	out, err := cmd.Output()
	switch {
	case err == nil, strings.HasPrefix(args, "history") && json.Valid(out): // history also ends with 1 if it has measured slow queries
		return json.Unmarshal(out, report)
	case ctx.Err() != nil:
		return fmt.Errorf("no result within %v", timeout)
	}
	text := strings.TrimSpace(strings.ReplaceAll(stderr.String(), dir, "TMPDIR"))
	return fmt.Errorf("%s (%w)", text[strings.LastIndexByte(text, '\n')+1:], err)
}
