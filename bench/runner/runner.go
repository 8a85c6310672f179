// Package runner starts the servers that the scenarios of package bench measure, and repeats the measurements. Servers, the reference relay and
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
}

// Relay is the Runner.Server that stands for the reference relay.
const Relay = "relay"

// profilesOf returns nil without a folder for profiles.
func (r Runner) profilesOf(nodes ...*child) *measure.Profiles {
	if r.Profile == "" {
		return nil
	}
	p := &measure.Profiles{Dir: r.Profile}
	for _, n := range nodes {
		p.Ops = append(p.Ops, n.OpsURL)
	}
	return p
}

// announce returns a function that reports the beginning of the next round.
func (r Runner) announce(progress func(stage string, done, of int)) func() {
	round := 0
	return func() {
		round++
		progress(fmt.Sprintf("the server, round %d of %d:", round, r.Rounds), 0, 0)
	}
}

// Report is the result of a scenario.
type Report interface {
	Write(io.Writer)
	OK() bool
}
