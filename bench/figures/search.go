//go:build linux

package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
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

	// runsOfLargest is how often the step that is published as the capacity must pass.
	runsOfLargest = 3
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
		step := measureStep(n, run)
		if ctx.Err() != nil {
			break
		}
		steps = append(steps, step)
		if !step.Passed() {
			break
		}
	}
	return steps
}

// confirm repeats the largest step that has passed. If a repetition does not pass, the search ends with that run, and
// the step before it is repeated.
func confirm(ctx context.Context, steps []load, run runFunc) []load {
	for i, step := range slices.Backward(steps) {
		delays := []float64{step.AckP99}
		for step.Passed() && len(delays) < runsOfLargest && ctx.Err() == nil {
			again := measureStep(step.Agents, run)
			if ctx.Err() != nil {
				return steps
			}
			delays = append(delays, again.AckP99)
			if !again.Passed() || again.AckP99 > step.AckP99 {
				step = again
			}
		}
		if len(delays) > 1 && step.Error == "" {
			step.AckP99OfRuns = delays
		}
		steps[i] = step
		if step.Passed() {
			break
		}
		steps = steps[:i+1]
	}
	return steps
}

func measureStep(agents int, run runFunc) load {
	step := load{Agents: agents, Nodes: 1, Wanted: conversationsOf(agents)}
	var report scenario.CentreReport
	if err := run(step.Command(), &report); err != nil {
		step.Error = err.Error()
		return step
	}
	step = loadOf(report.Large, 1)
	step.Wanted = conversationsOf(step.Agents)
	return step
}

// AckRange returns the p99 of acknowledgements, as a range if the step was repeated.
func (l load) AckRange() string {
	runs := l.AckP99OfRuns
	if len(runs) == 0 {
		return milliseconds(l.AckP99)
	}
	return fmt.Sprintf("%s to %s in %d runs", milliseconds(slices.Min(runs)), milliseconds(slices.Max(runs)), len(runs))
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
