//go:build linux

package main

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"parley/bench/scenario"
)

const (
	// recordedFile has dialogues of real people. Those that people.Corpus keeps have messagesPerDialogue
	// messages on average.
	recordedFile        = "bench/figures/recorded.ndjson.gz"
	messagesPerDialogue = 18

	// busyHours is how many hours of the measured load count as a day. The busiest hour of such a day has an
	// eighth of its conversations.
	busyHours = 8

	agentsPerQueue = 25
)

// search is the steps in which the number of agents was raised. All but the last one have passed.
type search struct {
	origin
	Steps []load `json:"steps"`
}

// Largest returns the largest step that has passed, or nil.
func (s search) Largest() (largest *load) {
	for _, step := range s.Steps {
		if step.Passed() {
			largest = &step
		}
	}
	return largest
}

// Failed returns the step that has not passed, or nil if the search ended before one.
func (s search) Failed() *load {
	if n := len(s.Steps); n > 0 && !s.Steps[n-1].Passed() {
		return &s.Steps[n-1]
	}
	return nil
}

// PerDay returns the conversations of a day at the rate of a step.
func (l load) PerDay() float64 { return l.Rate / messagesPerDialogue * busyHours * 3600 }

// LackedFiles reports whether the step was not run, because the machine allows too few open files.
func (l load) LackedFiles() bool { return strings.Contains(l.Error, "ulimit -n") }

// conversationsOf returns how many conversations the agents of a step hold.
func conversationsOf(agents int) int { return agents * 5 / 2 }

// Command returns the arguments of parley bench for a step.
func (l load) Command() string {
	return fmt.Sprintf("centre --agents %d --queues %d --conversations %d --corpus %s --duration 60s --no-small --no-kill",
		l.Agents, max(1, l.Agents/agentsPerQueue), l.Wanted, recordedFile)
}

// raise measures one number of agents after the other, until a step does not pass. If ctx ends, it returns the
// steps that were complete by then.
func raise(ctx context.Context, agents []int, run runFunc) (steps []load) {
	for _, n := range agents {
		step := load{Agents: n, Nodes: 1, Wanted: conversationsOf(n)}
		var report scenario.CentreReport
		err := run(step.Command(), &report)
		if ctx.Err() != nil {
			break
		}
		if err != nil {
			step.Error = err.Error()
		} else {
			step = loadOf(report.Large, 1)
			step.Wanted = conversationsOf(step.Agents)
		}
		steps = append(steps, step)
		if !step.Passed() {
			break
		}
	}
	return steps
}

// parseSteps reads rising numbers of agents, such as "500,1000".
func parseSteps(list string) (agents []int, err error) {
	for word := range strings.SplitSeq(list, ",") {
		n, err := strconv.Atoi(word)
		if err != nil || n < 10 || len(agents) > 0 && n <= agents[len(agents)-1] {
			return nil, errors.New("--agents must be rising numbers from 10 on, separated by commas")
		}
		agents = append(agents, n)
	}
	return agents, nil
}
