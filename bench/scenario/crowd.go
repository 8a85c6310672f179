package scenario

import (
	"context"
	"fmt"
	"io"
	"time"

	"parley/bench/loadgen"
	"parley/bench/measure"
	"parley/bench/people"
	"parley/bench/reporting"
	"parley/client"
)

// Crowd is the scenario of many customers who are connected and write nothing. Each has a conversation that waits in the queue,
// except at the relay.
type Crowd struct {
	Preset
	Connections int
	Rest        time.Duration     // for which the CPU time of the idle server is measured
	Storm       bool              // afterwards all connections end at once, and the customers resume
	Profiles    *measure.Profiles // of the rest, or of the storm; may be nil
}

// CrowdReport is the result of Crowd, as --json writes it.
type CrowdReport struct {
	Scenario    string             `json:"scenario"`
	Settings    reporting.Settings `json:"settings"`
	Connections int                `json:"connections"`
	Commit      string             `json:"commit"`
	LoadAverage float64            `json:"load_average"`

	Connected    *measure.Memory `json:"per_connection,omitempty"`    // of a customer who has only connected
	Conversation *measure.Memory `json:"per_conversation,omitempty"`  // in addition, with contact and place in the queue
	IdleCPU      float64         `json:"idle_cpu_percent"`            // of one core; with several nodes, their mean
	EmptyCPU     float64         `json:"empty_cpu_percent,omitempty"` // the same before the customers connect, with several nodes

	Resume         *measure.Quantiles `json:"resume_ms,omitempty"` // from the end of a connection until it is signed in again
	StormSeconds   float64            `json:"storm_seconds,omitempty"`
	ResumeCPU      float64            `json:"server_cpu_us_per_resume,omitempty"`
	FloorResumeCPU float64            `json:"floor_cpu_us_per_upgrade,omitempty"`
	RateOfFloor    float64            `json:"rate_of_floor,omitempty"`
	CPUOfFloor     float64            `json:"cpu_of_floor,omitempty"`
	ResumeOfFloor  float64            `json:"resume_p99_of_floor,omitempty"`

	measure.Profile

	measure.Faults

	Rounds []*CrowdReport `json:"rounds,omitempty"` // if there were several; the other figures are their medians
}

// Run runs the scenario. A report with faults is no error; an error means that nothing could be measured.
func (c Crowd) Run(ctx context.Context) (*CrowdReport, error) {
	rep := &CrowdReport{Scenario: "idle", Connections: c.Connections, Commit: c.Commit, Settings: c.Settings}
	resumed, away := make(chan struct{}, c.Connections), measure.NewLatencies()
	c.People = idlePeople
	c.People.Noted = func(n client.Note) {
		if n.What == client.Moved || n.What == client.Resumed {
			away.Add(n.Away)
			select {
			case resumed <- struct{}{}:
			default:
			}
		}
	}
	err := c.generate(ctx, withoutAgents, func(ctx context.Context, g *loadgen.Generator) error {
		err := c.measure(ctx, rep, g, resumed)
		rep.Faults, rep.LoadAverage = g.Counters.Faults(), measure.LoadAverage()
		if !rep.OK() && rep.Conversation != nil { // the figures are there
			return nil
		}
		return err
	})
	if c.Storm {
		rep.Resume = new(away.Quantiles())
	}
	return rep, err
}

// idlePeople do not ask whether their connections are alive.
var idlePeople = people.Options{Patience: time.Minute, Answer: time.Minute, Silence: 10 * time.Minute}

func (c Crowd) measure(ctx context.Context, rep *CrowdReport, g *loadgen.Generator, resumed chan struct{}) (err error) {
	rep.Connected, err = measure.MemoryOfEach(ctx, c.Ops, c.Connections, func() error {
		return g.Connect(ctx, c.Connections, func(int) people.Habits { return g.Habits(0) })
	})
	if err == nil && !c.Relay {
		rep.Conversation, err = measure.MemoryOfEach(ctx, c.Ops, c.Connections, func() error {
			start := func(i int) error { return g.Customers[i].Start(ctx) }
			return measure.ForAll("beginning conversations", c.Connections, c.Progress, start)
		})
	}
	if err == nil && !c.Relay && c.Storm { // the storm is short, so it ends before the search index begins
		err = awaitIdle(ctx, c.PIDs, c.Connections, 0, c.Progress)
	}
	if err != nil {
		return err
	}
	if c.Storm {
		c.Profiles.Start(ctx, time.Second+time.Duration(c.Connections)*time.Millisecond) // it cannot be ended early
		err = c.storm(ctx, rep, g.Customers, resumed)
	} else {
		c.Profiles.Start(ctx, c.Rest)
		rep.IdleCPU = measure.IdleCPU(ctx, c.PIDs, c.Rest, "resting", c.Progress)
	}
	if err == nil {
		rep.Profile, err = c.Profiles.Finish(ctx)
	}
	if err != nil || c.Relay {
		return err
	}
	// Another message must have the next number on the same session.
	if err := measure.ForAll("writing again", c.Connections, c.Progress, func(i int) error {
		defer g.Customers[i].Record()
		return g.Customers[i].Echo(ctx)
	}); err != nil {
		return err
	}
	return g.Audit(ctx)
}

// storm ends all connections, and waits until each has resumed.
func (c Crowd) storm(ctx context.Context, rep *CrowdReport, talks []*people.Customer, resumed <-chan struct{}) (err error) {
	began := time.Now()
	cpu := measure.CPUOf(c.PIDs, func() {
		for _, t := range talks {
			t.Reconnect()
		}
		for back := 0; back < len(talks) && err == nil; back++ {
			if _, err = measure.Await(ctx, resumed, time.Minute); err != nil {
				err = fmt.Errorf("%d of %d customers have resumed: %w", back, len(talks), err)
			}
			c.Progress("resuming", back+1, len(talks))
		}
	})
	rep.Scenario, rep.StormSeconds, rep.ResumeCPU = "storm", time.Since(began).Seconds(), float64(cpu.Microseconds())/float64(len(talks))
	return err
}

// Compare adds the figures of the reference relay, which only upgrades the connection and answers hello.
func (r *CrowdReport) Compare(floor *CrowdReport) {
	r.FloorResumeCPU, r.CPUOfFloor = floor.ResumeCPU, measure.Ratio(r.ResumeCPU, floor.ResumeCPU)
	r.RateOfFloor, r.ResumeOfFloor = measure.Ratio(floor.StormSeconds, r.StormSeconds), measure.Ratio(r.Resume.P99, floor.Resume.P99)
}

// Keep adds the reports of the rounds.
func (r *CrowdReport) Keep(rounds []*CrowdReport) { r.Rounds = rounds }

// Write prints the report for people.
func (r *CrowdReport) Write(w io.Writer) {
	fmt.Fprintf(w, "%s: %d connections, load %.2f, commit %s\n", r.Settings.Heading(r.Scenario), r.Connections, r.LoadAverage, r.Commit)
	r.Connected.Write(w, "a connection")
	r.Conversation.Write(w, "a conversation")
	if r.EmptyCPU > 0 {
		fmt.Fprintf(w, "  without clients %.2f %% of a core\n", r.EmptyCPU)
	}
	if r.Resume == nil {
		fmt.Fprintf(w, "  idle server     %.2f %% of a core\n", r.IdleCPU)
	} else {
		r.Resume.Write(w, "cut to resumed")
		fmt.Fprintf(w, "  all resumed     after %.2f s, %.0f us of server CPU each\n", r.StormSeconds, r.ResumeCPU)
	}
	if r.RateOfFloor > 0 {
		fmt.Fprintf(w, "  reference relay %.0f us CPU for each upgrade\n", r.FloorResumeCPU)
		fmt.Fprintf(w, "  against it      %.2f of the rate, %.2f times the CPU, %.2f times the p99 of a resume\n", r.RateOfFloor, r.CPUOfFloor, r.ResumeOfFloor)
		r.Settings.WriteBias(w)
	}
	r.WriteFaults(w, "", "")
	if len(r.Rounds) > 0 {
		fmt.Fprintf(w, "  medians of %d rounds\n", len(r.Rounds))
	}
	r.Profile.Write(w)
	r.WriteVerdict(w)
}
