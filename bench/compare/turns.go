//go:build linux

package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"syscall"
	"time"

	"parley/bench/measure"
)

// turn is how long a run has the machine for itself. It is well below the timeouts of Raft and of the clients.
const turn = 100 * time.Millisecond

// run is a benchmark with its servers, which share a process group. Before and after its measurement it prints an empty line, and waits
// for one. Then it prints its report.
type run struct {
	*measure.Child
	server string
	stdin  io.WriteCloser
	stderr bytes.Buffer

	waits  chan struct{} // has a value for each of the two lines, and is closed when stdout is complete
	stdout []byte
}

func start(client string, scenario []string, server string) (r *run, err error) {
	r = &run{server: server, waits: make(chan struct{}, 2)}
	out, in, err := os.Pipe() // not StdoutPipe, which is closed when the process ends, possibly before the report is read
	if err != nil {
		return nil, err
	}
	defer in.Close()
	go r.read(out)
	p := exec.Command(client, slices.Concat([]string{"bench"}, scenario, []string{"--server", server, "--json", "-", "--turns"})...)
	p.Stdout, p.Stderr, p.SysProcAttr = in, &r.stderr, &syscall.SysProcAttr{Setpgid: true}
	if r.stdin, err = p.StdinPipe(); err == nil {
		r.Child, err = measure.StartChild(client, p)
	}
	return r, err
}

func (r *run) read(out io.ReadCloser) {
	defer close(r.waits)
	defer out.Close()
	text := bufio.NewReader(out)
	for range cap(r.waits) {
		if line, _ := text.ReadString('\n'); line != "\n" {
			return
		}
		r.waits <- struct{}{}
	}
	r.stdout, _ = io.ReadAll(text) // a part of a report is no JSON
}

func (r *run) signal(s syscall.Signal) {
	select {
	case <-r.Exited():
	default:
		_ = syscall.Kill(-r.PID(), s) // it may have ended meanwhile
	}
}

// proceed ends the wait of a run.
func (r *run) proceed() { _, _ = io.WriteString(r.stdin, "\n") } // the end of a run shows in waits

// stop lets the benchmark remove the folders of its servers.
func (r *run) stop() {
	r.signal(syscall.SIGCONT)
	_ = r.stdin.Close()
	r.Stop()
}

// failure stops a run that has failed, and returns what it has printed.
func (r *run) failure() error {
	r.stop()
	return fmt.Errorf("the run with %s has failed:\n%s", r.server, bytes.TrimSpace(r.stderr.Bytes()))
}

// report waits for the end of a run, and returns its figures.
func (r *run) report(ctx context.Context) (*report, error) {
	select {
	case <-r.Exited():
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	<-r.waits
	var report report
	if err := json.Unmarshal(r.stdout, &report); err != nil || report.Err() != nil {
		return nil, r.failure()
	}
	return &report, nil
}

// inTurns runs a scenario of the program client against each of some servers. The measurements begin together when all are ready, and
// during them only one is running at any time.
func inTurns(ctx context.Context, client string, scenario []string, servers ...string) (reports []*report, err error) {
	var runs []*run
	for _, server := range servers {
		r, err := start(client, scenario, server)
		if err != nil {
			return nil, err
		}
		defer r.stop()
		runs = append(runs, r)
	}
	for _, r := range runs {
		select {
		case _, ready := <-r.waits:
			if !ready {
				return nil, r.failure()
			}
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	if err := alternate(ctx, runs); err != nil {
		return nil, err
	}
	for _, r := range runs {
		r.signal(syscall.SIGCONT)
		r.proceed()
	}
	for _, r := range runs {
		report, err := r.report(ctx)
		if err != nil {
			return nil, err
		}
		reports = append(reports, report)
	}
	return reports, nil
}

// alternate begins the measurements, and lets the runs take turns until all have measured. A run that has finished keeps its turn, so that
// the others go on as before.
func alternate(ctx context.Context, runs []*run) error {
	for _, r := range runs {
		r.signal(syscall.SIGSTOP)
		r.proceed()
	}
	for i, measuring := 0, len(runs); measuring > 0; i = (i + 1) % len(runs) {
		r := runs[i]
		r.signal(syscall.SIGCONT)
		select {
		case <-time.After(turn):
		case <-ctx.Done():
			return ctx.Err()
		}
		r.signal(syscall.SIGSTOP)
		select {
		case _, measured := <-r.waits:
			if !measured {
				return r.failure()
			}
			measuring--
		default:
		}
	}
	return nil
}
