//go:build linux

package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"math"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"parley/bench"
)

// figures are the results of one run. The report of a scenario that has failed is nil.
type figures struct {
	Commit, Date, Machine string

	Capacity                 *centre // agents who hold several conversations each
	Centres                  []centre
	Chats, Webhook, Failover *bench.Report
	Idle                     *bench.CrowdReport
	History                  *bench.HistoryReport

	Commands []string // the arguments of parley bench
	Failures []failure
}

type failure struct{ Command, Reason string }

// centre is one size of the scenario centre.
type centre struct {
	bench.CentreSize
	Nodes    int
	NoResult bool // the scenario has failed
}

func (c centre) Name() string {
	if c.Nodes == 1 {
		return number(float64(c.Agents)) + " agents, 1 node"
	}
	return fmt.Sprintf("%s agents, %d nodes", number(float64(c.Agents)), c.Nodes)
}

// Overloaded applies the limit of parley bench capacity, which the page names.
func (c centre) Overloaded() bool { return c.Ack.P99 > 100 }

// Advice returns what to give a node: three times the measured cores and twice the memory, rounded up to powers of two.
func (c centre) Advice() string {
	roundUp := func(x float64) float64 { return math.Exp2(math.Ceil(math.Log2(x))) }
	return fmt.Sprintf("%.0f cores and %.0f GB", roundUp(max(2, 3*c.Cores)), roundUp(max(2, 2*c.PeakRSS/1e9)))
}

// SingleNodes returns the centres that were measured on one node.
func (f *figures) SingleNodes() []centre {
	all := slices.DeleteFunc(slices.Clone(f.Centres), func(c centre) bool { return c.Nodes > 1 || c.NoResult })
	if f.Capacity != nil {
		all = append(all, *f.Capacity)
	}
	return all
}

// recordedFile has dialogues of real people.
const recordedFile = "bench/figures/recorded.ndjson.gz"

// measure runs all scenarios with run, which decodes the report of a scenario only if it has succeeded.
func (f *figures) measure(quick bool, run func(args string, report any) error) {
	scenario := func(args string, report any) bool {
		if quick {
			args += " --quick"
		}
		f.Commands = append(f.Commands, args)
		err := run(args, report)
		if err != nil {
			f.Failures = append(f.Failures, failure{args, err.Error()})
		}
		return err == nil
	}
	const chats = "chats --conversations 500 --lines 400 --duration 10s --no-floor --no-indexes"
	scenario(chats, &f.Chats)
	scenario(chats+" --webhook", &f.Webhook)
	scenario("failover --duration 6s", &f.Failover)
	scenario("idle --rest 1s", &f.Idle)
	scenario("history --queries 100", &f.History)

	most, duration := 5000, 40*time.Second
	if quick {
		most, duration = 100, 4*time.Second
	}
	var busy bench.CentreReport
	if scenario(fmt.Sprintf("centre --agents %d --queues %d --conversations %d --corpus %s --duration 60s --no-small --no-kill",
		most, most/25, most*5/2, recordedFile), &busy) {
		f.Capacity = &centre{CentreSize: busy.Large, Nodes: 1}
	}
	for _, nodes := range []int{1, 3} {
		for _, agents := range []int{most, most / 10} { // a machine that fails with the first size still gets figures
			var r bench.CentreReport
			if !scenario(fmt.Sprintf("centre --agents %d --queues %d --nodes %d --duration %v", agents, max(1, agents/25), nodes, duration), &r) {
				f.Centres = append(f.Centres, centre{CentreSize: bench.CentreSize{Agents: agents}, Nodes: nodes, NoResult: true})
				continue
			}
			for _, size := range []bench.CentreSize{r.Small, r.Large} {
				f.Centres = append(f.Centres, centre{CentreSize: size, Nodes: nodes})
			}
			break
		}
	}
}

// scenarioTimeout is about twice the time of the longest scenario.
const scenarioTimeout = 10 * time.Minute

// runScenario runs parley bench and decodes its report. The error of a failed run is one line without temporary paths, for the page.
func runScenario(ctx context.Context, program, args string, report any) error {
	dir, err := os.MkdirTemp("", "parley-figures-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir) // a killed benchmark leaves its data folders
	ctx, cancel := context.WithTimeout(ctx, scenarioTimeout)
	defer cancel()
	var stderr bytes.Buffer
	cmd := exec.CommandContext(ctx, program, strings.Fields("bench "+args+" --json -")...)
	cmd.Env, cmd.Stderr, cmd.WaitDelay = append(os.Environ(), "TMPDIR="+dir), io.MultiWriter(os.Stderr, &stderr), 10*time.Second
	out, err := cmd.Output()
	switch {
	case err == nil, strings.HasPrefix(args, "history") && json.Valid(out): // history also ends with 1 if it has measured slow queries
		return json.Unmarshal(out, report)
	case ctx.Err() != nil:
		return fmt.Errorf("no result within %v", scenarioTimeout)
	}
	text := strings.TrimSpace(strings.ReplaceAll(stderr.String(), dir, "TMPDIR"))
	return fmt.Errorf("%s (%w)", text[strings.LastIndexByte(text, '\n')+1:], err)
}
