package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"parley/bench"
	"parley/ops"
	"parley/ops/probe"
)

// benchCmd is `parley bench`.
type benchCmd struct {
	Chats    benchChatsCmd    `cmd:"" help:"Measure conversations without pauses, or at a fixed rate."`
	Routing  benchRoutingCmd  `cmd:"" help:"Measure conversations with one message each: how many are routed, and how soon."`
	Fanout   benchFanoutCmd   `cmd:"" help:"Measure conversations that supervisors and invited agents follow."`
	Failover benchFailoverCmd `cmd:"" help:"Measure conversations on three nodes, one of which is killed."`
	Mixed    benchMixedCmd    `cmd:"" set:"duration=3m" help:"Measure an hour of a contact centre in minutes."`
	Idle     benchIdleCmd     `cmd:"" help:"Measure memory and CPU time for customers who are connected and write nothing."`
	Storm    benchStormCmd    `cmd:"" help:"Measure customers who all reconnect and resume at once."`
	History  benchHistoryCmd  `cmd:"" help:"Measure queries of the list of all conversations after many conversations."`

	Floor benchFloorCmd `cmd:"" hidden:"" help:"Run the reference relay."`
}

// reportFlags are the flags of all scenarios.
type reportFlags struct {
	JSON    string `name:"json" help:"Write the report as JSON to this file; - for standard output." placeholder:"FILE"`
	HTML    string `name:"html" help:"Write the report as a page with charts to this file." placeholder:"FILE"`
	Profile string `help:"Save profiles of the server's CPU, memory, locks and waiting in this folder, and show what used the CPU." placeholder:"DIR"`
	Quick   bool   `help:"Measure less, in under a minute."`
}

// prepare finds what would waste a run: files that cannot be written, and a disk without room for a temporary server.
func (c *reportFlags) prepare(temporary bool) error {
	for _, file := range []string{c.JSON, c.HTML} {
		if _, err := os.Stat(filepath.Dir(file)); err != nil {
			return fmt.Errorf("bench: the report cannot be written to %s: %w", file, err)
		}
	}
	if c.Profile != "" {
		if err := os.MkdirAll(c.Profile, 0o755); err != nil {
			return fmt.Errorf("bench: folder of the profiles: %w", err)
		}
	}
	if !temporary {
		return nil
	}
	return enoughSpace(probe.FreeBytes)
}

// profilesOf returns nil without --profile.
func (c *reportFlags) profilesOf(server *child) *bench.Profiles {
	if c.Profile == "" {
		return nil
	}
	return &bench.Profiles{Ops: server.OpsURL, Dir: c.Profile}
}

// roundFlags are the flags of the scenarios that can be repeated.
type roundFlags struct {
	Rounds int `default:"1" help:"Measure so many times, each with a new server, and report the medians."`
	reportFlags
}

func (c *roundFlags) Validate() error {
	if c.Rounds < 1 {
		return errors.New("--rounds must be greater than 0")
	}
	if c.Quick {
		c.Rounds = 1
	}
	return nil
}

// announce returns a function that reports the beginning of the next round.
func (c *roundFlags) announce(progress func(stage string, done, of int)) func() {
	round := 0
	return func() {
		round++
		progress(fmt.Sprintf("the server, round %d of %d:", round, c.Rounds), 0, 0)
	}
}

// benchReport is the result of a scenario.
type benchReport interface {
	Write(io.Writer)
	OK() bool
}

// tell writes a report, and fails if messages did not arrive as they should.
func (c *reportFlags) tell(s streams, report benchReport) error {
	if err := c.write(s, report); err != nil {
		return err
	}
	if !report.OK() {
		return errors.New("bench: messages were lost, duplicated or out of order")
	}
	if r, talked := report.(*bench.Report); talked && r.Failed > 0 {
		return fmt.Errorf("bench: %d conversations or commands have failed, so the figures do not count: %s", r.Failed, r.FirstFault)
	}
	return nil
}

// write prints a report for people, and writes the files that are named.
func (c *reportFlags) write(s streams, report benchReport) error {
	out := s.Out
	if c.JSON == "-" {
		out = s.Err
	}
	report.Write(out)
	if c.HTML != "" {
		var page bytes.Buffer
		if err := bench.WriteHTML(&page, report); err != nil {
			return err
		}
		if err := saveReport(c.HTML, page.Bytes()); err != nil {
			return err
		}
	}
	if c.JSON == "" {
		return nil
	}
	data, err := json.MarshalIndent(report, "", "  ")
	if err != nil {
		return err
	}
	if c.JSON == "-" {
		_, err = fmt.Fprintf(s.Out, "%s\n", data)
		return err
	}
	return saveReport(c.JSON, append(data, '\n'))
}

func saveReport(file string, data []byte) error {
	if err := os.WriteFile(file, data, 0o644); err != nil {
		return fmt.Errorf("bench: the report above is not saved: %w", err)
	}
	return nil
}

// progressOn returns a function that shows a progress bar for each stage on a terminal, and nil elsewhere.
func progressOn(w io.Writer) func(stage string, done, of int) {
	if !ops.IsTerminal(w) {
		return nil
	}
	return bench.ProgressOn(w)
}
