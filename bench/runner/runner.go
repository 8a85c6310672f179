// Package runner starts the servers that the scenarios measure, and repeats the measurements. Servers, the reference relay and
// crowds of customers are further processes of the running program, which must be parley, unless Runner.Server names another build.
package runner

import (
	"fmt"
	"io"

	"parley/bench/measure"
)

// Runner measures scenarios in rounds, each on new servers.
type Runner struct {
	Rounds  int       // at least 1; a report has the medians
	Nodes   int       // of the cluster in which conversations are measured; 0 = 1
	Server  string    // program whose servers are measured; empty: the running one; Relay: only the reference relay
	Profile string    // folder for the profiles of the server; empty: none are taken
	Wait    func()    // called before and after the measurement of conversations, for bench/compare; may be nil
	Stderr  io.Writer // for the messages of the servers

	cores [][]int // that each node has to itself; nil: they share all
}

// Relay is the Runner.Server that stands for the reference relay.
const Relay = "relay"

// profilesOf returns those of the nodes with these operations addresses, or nil without a folder for profiles.
func (r Runner) profilesOf(ops []string) *measure.Profiles {
	if r.Profile == "" {
		return nil
	}
	return &measure.Profiles{Dir: r.Profile, Ops: ops}
}

// announce reports the beginning of each round of a measurement.
func announce[R any](r Runner, progress measure.Progress, round func() (R, error)) func() (R, error) {
	number := 0
	return func() (R, error) {
		number++
		progress(fmt.Sprintf("the server, round %d of %d:", number, r.Rounds), 0, 0)
		return round()
	}
}

// Report is the result of a scenario.
type Report interface {
	Write(io.Writer)
	Err() error // why its figures do not count
}
