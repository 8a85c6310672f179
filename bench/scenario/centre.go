package scenario

import (
	"cmp"
	"context"
	"fmt"
	"runtime"
	"slices"
	"time"

	"parley/bench/fixture"
	"parley/bench/loadgen"
	"parley/bench/measure"
	"parley/bench/people"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/internal/backoff"
)

// The centre of the scenario. These are assumptions, not measurements of a real centre.
const (
	centreWalls = 3           // supervisors who watch the whole centre, whatever its size is
	teamSize    = 200         // at most
	changeEvery = time.Second // between two changes of the settings, whatever its size is
)

// fillPaces is the warm-up of a given number of conversations, in paces. At a real pace it is longer than searchedAfter.
const fillPaces = 6

// wallsSettle is the time in which walls get all pushes about a change.
const wallsSettle = 2 * time.Second

// Centre is the scenario of a whole centre. Every agent has a console, and conversations as in Chats.Mixed. Each queue has a
// supervisor, whose team its members are. The settings change, and after half of the time a gateway is killed.
type Centre struct {
	// Chats has Agents, Queues, Duration and Corpus. Begun and Ended are called before and after the time before the kill.
	// Conversations are open at all times. If that is 0, each agent has a place, which is empty between two customers.
	Chats
	Speed  float64 // how many times faster than real people everybody acts
	NoKill bool
	// ShowTabs adds a last step, in which the hidden tabs of all agents are shown at the same moment.
	ShowTabs bool

	// KillGateway kills the last node. It returns the id of the process that replaces it, or 0.
	KillGateway func() (pid int, err error)
}

// Tenth returns the centre with which c is compared.
func (c Centre) Tenth() Centre {
	c.Agents, c.Queues, c.Conversations = c.Agents/10, max(1, c.Queues/10), (c.Conversations+9)/10
	c.Conversations = min(c.Conversations, c.MaxConversations())
	return c
}

// Connections returns how many connections the scenario has at a time.
func (c Centre) Connections() int {
	return c.Agents + cmp.Or(c.Conversations, c.Agents) + c.Queues + centreWalls + 1
}

// MaxConversations returns how many conversations the agents can hold if each queue gets the same number.
func (c Centre) MaxConversations() int { return c.Agents / c.Queues * c.Queues * people.MixedPerAgent }

// BeforeKill returns how long the centre is measured while all nodes run.
func (c Centre) BeforeKill() time.Duration {
	if c.NoKill {
		return c.Duration
	}
	return c.Duration / 2
}

// centreRun is the state of one run.
type centreRun struct {
	Centre
	g                                     *loadgen.Generator
	everybody, agents, supervisors, walls people.Consoles
	noGap                                 bool // as in people.Mix
	killed                                time.Time
	report                                CentreSize
}

// Run measures one centre. Figures with faults are no error; an error means that nothing could be measured.
func (c Centre) Run(ctx context.Context) (CentreSize, error) {
	pace, noGap := time.Duration(float64(people.MixedPace)/c.Speed), c.Conversations > 0
	c.WarmUp, c.People.Patience, c.People.Speed = pace, time.Minute, c.Speed
	if noGap {
		c.WarmUp *= fillPaces
	} else {
		c.Conversations = c.Agents
	}
	c.Rate, c.Mixed = float64(c.Conversations)/pace.Seconds(), true
	r := &centreRun{Centre: c, noGap: noGap, report: CentreSize{Agents: c.Agents, Queues: c.Queues}}
	load := loadgen.Load{Limit: people.MixedPerAgent, Shape: c.shape}
	err := c.generate(ctx, load, func(ctx context.Context, g *loadgen.Generator) error {
		r.g = g
		for _, step := range []func(context.Context) error{r.createTeams, r.signIn, r.deactivate, r.work, g.Audit} {
			if err := step(ctx); err != nil {
				return err
			}
		}
		r.report.Faults, r.report.TurnedAway = g.Counters.Faults(), g.Counters.TurnedAway.Load()
		return nil
	})
	return r.report, err
}

// shape has the agents, a supervisor for each queue, the walls, and last an agent who is deactivated.
func (c Centre) shape(limit int) (fixture.Shape, error) {
	sh := fixture.EvenShape(c.Agents, c.Queues)
	sh.Rating = true
	sh.AddMembers(c.Queues, protocol.AgentConfig{Role: "supervisor", Access: new("own_queues")})
	sh.AddSupervisors(centreWalls)
	sh.AddMembers(1, protocol.AgentConfig{})
	if most := c.MaxConversations() / people.MixedPerAgent * limit; c.Conversations > most {
		return sh, fmt.Errorf("the centre allows %d conversations for each agent, so these can hold only %d", limit, most)
	}
	return sh, nil
}

func (r *centreRun) leaver() int { return r.Agents + r.Queues + centreWalls }

// createTeams gives each supervisor a team of the first members of their queue.
func (r *centreRun) createTeams(ctx context.Context) error {
	f := r.g.Fixture
	return measure.ForAll("creating teams", r.Queues, r.Progress, func(q int) error {
		members := []string{}
		if q == 0 {
			members = append(members, f.ID(id.Agent, r.leaver()))
		}
		for i := q; i < r.Agents && len(members) < teamSize; i += r.Queues {
			members = append(members, f.ID(id.Agent, i))
		}
		return f.API.Do(ctx, "put_team", object{
			"id": f.ID(id.Team, q), "name": fmt.Sprintf("%s.%03d", f.Name, q+1), "members": members,
			"supervisors": []string{f.ID(id.Agent, r.Agents+q)}, "archived": false,
		}, nil)
	})
}

// signIn measures how the consoles sign in. All say hello first, so that its CPU time can be told apart.
func (r *centreRun) signIn(ctx context.Context) (err error) {
	seats := r.g.Seats()[:r.leaver()]
	for q := range r.Queues {
		seats[r.Agents+q].Team = r.g.Fixture.ID(id.Team, q)
	}
	before := r.cpu()
	if r.everybody, err = r.g.ConnectConsoles(ctx, seats, r.Progress); err != nil {
		return err
	}
	r.agents, r.supervisors, r.walls = r.everybody[:r.Agents], r.everybody[r.Agents:][:r.Queues], r.everybody[r.Agents+r.Queues:]
	r.report.HelloCPU, r.report.HelloBytes = measure.Microseconds(r.cpu()-before)/float64(len(seats)), r.agents.HelloBytes()
	if err := r.everybody.Load(ctx, r.Progress); err != nil {
		return err
	}
	r.report.SignInBytes, r.report.WallSignInBytes = r.agents.Bytes()/float64(r.Agents), r.walls.Bytes()/centreWalls
	return nil
}

// deactivate measures the most that one watcher receives when an agent is deactivated. The wall of the first team shows that agent.
func (r *centreRun) deactivate(ctx context.Context) (err error) {
	measure.Rest(ctx, wallsSettle, "deactivating an agent", r.Progress)
	body := r.g.Fixture.AgentFields(r.leaver())
	body["deactivated"] = true
	r.report.DeactivationBytes, err = slices.Concat(r.walls, r.supervisors[:1]).LargestAgentPush(ctx, wallsSettle, func() error {
		return r.g.Fixture.API.Do(ctx, "put_agent", body, nil)
	})
	return err
}

// work lets everybody work, and measures them after a warm-up.
func (r *centreRun) work(ctx context.Context) error {
	if err := r.connect(ctx, r.g, nil, nil); err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	working, stop := context.WithCancel(ctx)
	defer r.g.Finish()
	defer cancel()
	defer stop()
	for _, t := range r.g.Customers {
		t.Mix.Midway, t.Mix.Outage, t.Mix.NoGap = true, true, r.noGap
	}
	r.g.Talk(ctx, working, r.Corpus)
	r.g.Try(ctx, func() error { return r.changeSettings(ctx, working) })
	measure.Rest(ctx, r.WarmUp, "warming up", r.Progress)
	if err := r.measure(ctx); err != nil {
		return err
	}
	if r.ShowTabs {
		if err := r.showTabs(ctx); err != nil {
			return err
		}
	}
	r.Progress("ending conversations", 0, 0)
	stop()
	r.g.Finish()
	if !r.NoKill {
		for _, t := range r.g.Customers {
			r.report.CustomerResumeSeconds = max(r.report.CustomerResumeSeconds, t.ResumedAt().Sub(r.killed).Seconds())
		}
	}
	return nil
}

// changeSettings changes an agent, a membership, a queue and a label in turn, until working ends.
func (r *centreRun) changeSettings(ctx, working context.Context) error {
	admin, err := r.g.OpenAdministrator(ctx, r.Token)
	if err == nil {
		defer admin.Close()
	}
	f := r.g.Fixture
	for n := 0; err == nil && backoff.Sleep(working, time.Duration(float64(changeEvery)/r.Speed)); n++ {
		i, name := n%r.Agents, fmt.Sprintf("%s, change %d", f.Name, n)
		cmd, body := "put_agent", f.AgentFields(i)
		body["name"] = name
		switch n % 4 {
		case 1:
			cmd, body = "put_member", object{"queue": f.QueueID(i % r.Queues), "agent": f.ID(id.Agent, i), "rank": 2}
		case 2:
			cmd, body = "put_queue", object{"id": f.QueueID(0), "name": name}
		case 3:
			cmd, body = "put_label", object{"id": f.ID(id.Label, 0), "name": name}
		}
		err = r.g.Command(ctx, admin, cmd, body)
	}
	if err != nil {
		return fmt.Errorf("change of the settings: %w", err)
	}
	return nil
}

// hiddenFor is how long tabs stay paused, before the time is compressed.
const hiddenFor = 10 * time.Second

// showTabs pauses the tabs of all agents, and measures how they are shown again.
func (r *centreRun) showTabs(ctx context.Context) error {
	if err := r.agents.Hide(ctx, r.Progress); err != nil {
		return err
	}
	measure.Rest(ctx, time.Duration(float64(hiddenFor)/r.Speed), "working", r.Progress)
	r.Progress("showing tabs", 0, 0)
	r.g.DiscardFigures()
	began := time.Now()
	err := r.agents.Show(ctx)
	r.report.ShowSeconds = time.Since(began).Seconds()
	r.g.AwaitDueMessages(ctx)
	r.report.ShowAck = r.g.Ack.Quantiles()
	return err
}

// cpu returns the CPU time of the nodes that run.
func (r *centreRun) cpu() time.Duration { return measure.ReadUsages(r.PIDs).Sum().CPU }

// kill kills the last node, and measures the time until its consoles are back.
func (r *centreRun) kill(ctx context.Context) error {
	last, rep := len(r.PIDs)-1, &r.report
	lost := r.everybody.ExpectLoss(r.Gateways[last])
	r.Progress("killing a gateway", 0, 0)
	r.killed = time.Now()
	others, own := measure.ReadUsages(r.PIDs[:last]).Sum().CPU, measure.OwnCPU()
	pid, err := r.KillGateway()
	if err != nil {
		return err
	}
	r.PIDs = append(slices.Clone(r.PIDs[:last]), pid)
	if pid != 0 {
		rep.RestartSeconds = time.Since(r.killed).Seconds()
	}
	if err := r.everybody.AwaitShown(ctx, "the return of a console"); err != nil {
		return err
	}
	rep.ResumeSeconds = time.Since(r.killed).Seconds()
	rep.ResumeCores = (r.cpu() - others).Seconds() / rep.ResumeSeconds
	rep.ResumeClientCores = (measure.OwnCPU() - own).Seconds() / rep.ResumeSeconds
	working, bytes, err := lost.AwaitWork(ctx)
	rep.AgentResumeSeconds, rep.ResumeBytes = max(0, working.Sub(r.killed).Seconds()), bytes
	return err
}

// measure measures the first half of the duration, kills a gateway, and measures the second half, or until its consoles are back.
func (r *centreRun) measure(ctx context.Context) error {
	t := r.g
	runtime.GC() // a collection of the clients' heap would count as a delay of the server
	if r.Begun != nil {
		r.Begun()
	}
	t.DiscardFigures()
	rep, n := &r.report, float64(r.Agents)
	began, cpu, agents, supervisors, walls := time.Now(), r.cpu(), r.agents.Bytes(), r.supervisors.Bytes(), r.walls.Bytes()
	own := measure.OwnCPU()
	measure.Rest(ctx, r.BeforeKill(), "working", r.Progress)
	used, seconds := r.cpu()-cpu, time.Since(began).Seconds()
	rep.CPUBeforeKill = measure.Microseconds(used) / n
	rep.Cores, rep.ClientCores = used.Seconds()/seconds, (measure.OwnCPU()-own).Seconds()/seconds
	rep.Open = int(t.Served.Load())
	rep.Rate = float64(t.Messages.Load()) / seconds
	t.AwaitDueMessages(ctx)
	rep.Ack, rep.Offer = t.Ack.Quantiles(), t.Offer.Quantiles()
	for _, pid := range r.PIDs {
		rep.PeakRSS = max(rep.PeakRSS, float64(measure.PeakRSS(pid)))
	}
	if r.Ended != nil {
		r.Ended()
	}
	var ofKilled time.Duration
	if !r.NoKill {
		ofKilled = measure.ReadUsages(r.PIDs)[len(r.PIDs)-1].CPU
		if err := r.kill(ctx); err != nil {
			return fmt.Errorf("%w (before the kill: %.2f cores, p99 of an acknowledgement %.0f ms)", err, rep.Cores, rep.Ack.P99)
		}
	}
	measure.Rest(ctx, max(0, r.Duration-time.Since(began)), "working", r.Progress)
	rep.Seconds, rep.Messages = time.Since(began).Seconds(), float64(t.Messages.Load())/n
	rep.CPU = measure.Microseconds(r.cpu()+ofKilled-cpu) / n
	agents, supervisors, walls = r.agents.Bytes()-agents, r.supervisors.Bytes()-supervisors, r.walls.Bytes()-walls
	rep.Bytes = (agents + supervisors + walls) / n
	rep.AgentBytes, rep.SupervisorBytes, rep.WallBytes = agents/n, supervisors/float64(r.Queues), walls/centreWalls
	rep.LoadAverage = measure.LoadAverage()
	return ctx.Err()
}
