//go:build linux

package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"syscall"
	"time"
)

// inSequence runs a scenario against each of some servers, one after the other.
func inSequence(ctx context.Context, client string, scenario []string, servers ...string) (reports []*report, err error) {
	for _, server := range servers {
		r, err := runAlone(ctx, client, scenario, server)
		if err != nil {
			return nil, err
		}
		reports = append(reports, r)
	}
	return reports, nil
}

// runAlone runs a scenario against a server, with additional environment variables. The clients are those of the program client, except in
// centre, because each build has a console of its own.
func runAlone(ctx context.Context, client string, scenario []string, server string, env ...string) (*report, error) {
	program, flags := client, []string{"--server", server}
	if scenario[0] == "centre" {
		program, flags = server, nil
		// Release 0.3.0 always measures the small centre too.
		if help, _ := exec.CommandContext(ctx, server, "bench", "centre", "--help").Output(); bytes.Contains(help, []byte("--no-small")) {
			flags = []string{"--no-small"}
		}
	}
	var stderr bytes.Buffer
	p := exec.CommandContext(ctx, program, slices.Concat([]string{"bench"}, scenario, flags, []string{"--json", "-"})...)
	p.Env, p.Stderr, p.WaitDelay = append(os.Environ(), env...), &stderr, 20*time.Second
	p.Cancel = func() error { return p.Process.Signal(os.Interrupt) } // it removes the folders of its servers
	p.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}               // with the terminal's signal it would get two, and end at once
	out, err := p.Output()
	var r report
	if err == nil {
		err = json.Unmarshal(out, &r)
	}
	if err != nil {
		return nil, fmt.Errorf("the run with %s has failed: %w\n%s", server, err, bytes.TrimSpace(stderr.Bytes()))
	}
	return &r, nil
}
