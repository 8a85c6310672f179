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
	"time"

	"parley/bench"
)

// figures are the results of one run. The report of a scenario that has failed is nil.
type figures struct {
	Commit, Date, Machine string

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
	Cores    float64 // that all nodes used before the kill
	NoResult bool    // the scenario has failed
}

func (c centre) Name() string {
	if c.Nodes == 1 {
		return number(float64(c.Agents)) + " agents, 1 node"
	}
	return fmt.Sprintf("%s agents, %d nodes", number(float64(c.Agents)), c.Nodes)
}

// Overloaded applies the limit of parley bench capacity, which the page names.
func (c centre) Overloaded() bool { return c.Ack.P99 > 100 }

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
	for _, nodes := range []int{1, 3} {
		for _, agents := range []int{most, most / 10} { // a machine that fails with the first size still gets figures
			var r bench.CentreReport
			if !scenario(fmt.Sprintf("centre --agents %d --queues %d --nodes %d --duration %v", agents, max(1, agents/25), nodes, duration), &r) {
				f.Centres = append(f.Centres, centre{CentreSize: bench.CentreSize{Agents: agents}, Nodes: nodes, NoResult: true})
				continue
			}
			for _, size := range []bench.CentreSize{r.Small, r.Large} {
				cores := size.CPUBeforeKill * float64(size.Agents) / float64((duration / 2).Microseconds())
				f.Centres = append(f.Centres, centre{CentreSize: size, Nodes: nodes, Cores: cores})
			}
			break
		}
	}
}

// scenarioTimeout is about twice the time of the longest scenario.
const scenarioTimeout = 7 * time.Minute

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
