package bench

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"runtime"
	"slices"
	"sync"
	"time"

	"parley/client"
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
	// Chats has the addresses, Token, PIDs, Agents, Queues, Duration, Corpus and Progress. Begun and Ended are called before and after the time
	// before the kill. Conversations are open at all times. If that is 0, there is a place for each agent, which is empty between two customers.
	Chats
	Speed  float64 // how many times faster than real people everybody acts
	NoKill bool
	// ShowTabs adds a last step, in which the hidden tabs of all agents are shown at the same moment.
	ShowTabs bool
	Record   io.Writer // gets each frame that a console sends as a line of JSON, from many goroutines; may be nil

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
func (c Centre) MaxConversations() int { return c.Agents / c.Queues * c.Queues * mixedPerAgent }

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
	fixture                    Fixture
	registry                   *registry
	agents, supervisors, walls consoles
	noGap                      bool // as in mix
	killed                     time.Time
	leaver                     string // a further agent, who is deactivated
	report                     CentreSize
}

// Run measures one centre. Figures with faults are no error; an error means that nothing could be measured.
func (c Centre) Run(ctx context.Context) (CentreSize, error) {
	ctx, abort := context.WithCancelCause(ctx)
	defer abort(nil)
	pace, noGap := time.Duration(float64(MixedPace)/c.Speed), c.Conversations > 0
	c.WarmUp, c.Patience, c.Watch = pace, time.Minute, func(Message) {}
	if noGap {
		c.WarmUp *= fillPaces
	} else {
		c.Conversations = c.Agents
	}
	c.Rate, c.Mixed, c.Audit = float64(c.Conversations)/pace.Seconds(), true, true
	all := &counters{abort: abort}
	r := &centreRun{Centre: c, noGap: noGap, registry: newRegistry(all, c.Chats), report: CentreSize{Agents: c.Agents, Queues: c.Queues}}
	defer r.registry.closeAgents()
	for _, step := range []func(context.Context) error{r.signIn, r.deactivate, r.work} {
		if err := step(ctx); err != nil {
			return CentreSize{}, explain(ctx, err)
		}
	}
	r.report.tell(all)
	return r.report, nil
}

func (r *centreRun) everybody() consoles { return slices.Concat(r.agents, r.supervisors, r.walls) }

// create creates the centre, and returns the tokens of everybody.
func (r *centreRun) create(ctx context.Context) (tokens []string, err error) {
	r.Progress("creating queues", 0, 0)
	if r.fixture, err = newFixture(ctx, r.URL, r.Token, mixedPerAgent, r.Queues, true); err != nil {
		return nil, err
	}
	for range r.Agents {
		r.agents = append(r.agents, &console{})
	}
	for _, q := range r.fixture.queues {
		r.supervisors = append(r.supervisors, &console{supervises: true, queue: q, team: newID("tem")})
	}
	for range centreWalls {
		r.walls = append(r.walls, &console{supervises: true})
	}
	r.leaver = newID("agt")
	if err := client.REST(ctx, r.URL, r.Token, "put_agent", r.agentFields(r.leaver, 0), nil); err != nil {
		return nil, err
	}
	people := r.everybody()
	tokens, ids := make([]string, len(people)), make([]string, len(people))
	err = forAll("creating agents", len(people), r.Progress, func(i int) (err error) {
		ids[i] = newID("agt")
		body := r.agentFields(ids[i], i)
		if p := people[i]; p.queue != "" {
			body["role"], body["access"], body["queues"] = "supervisor", "own_queues", []map[string]any{{"queue": p.queue}}
		} else if p.supervises {
			body["role"], body["access"], body["queues"] = "supervisor", "all_queues", []map[string]any{}
		}
		if err = client.REST(ctx, r.URL, r.Token, "put_agent", body, nil); err == nil {
			tokens[i], err = signIn(ctx, r.URL, r.Token, ids[i])
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	return tokens, r.createTeams(ctx, ids[:r.Agents], ids[r.Agents:])
}

// createTeams gives each supervisor a team of the first members of their queue.
func (r *centreRun) createTeams(ctx context.Context, agents, supervisors []string) error {
	return forAll("creating teams", r.Queues, r.Progress, func(q int) error {
		members := []string{}
		if q == 0 {
			members = append(members, r.leaver)
		}
		for i := q; i < len(agents) && len(members) < teamSize; i += r.Queues {
			members = append(members, agents[i])
		}
		return client.REST(ctx, r.URL, r.Token, "put_team", map[string]any{
			"id": r.supervisors[q].team, "name": fmt.Sprintf("Team %03d", q+1), "members": members, "supervisors": supervisors[q : q+1],
		}, nil)
	})
}

func (r *centreRun) agentFields(agent string, index int) map[string]any {
	return map[string]any{"id": agent, "name": fmt.Sprintf("Seat %05d", index+1), "login": agent, "role": "agent", "limit": mixedPerAgent,
		"queues": []map[string]any{{"queue": r.fixture.queues[index%r.Queues]}}}
}

// signIn creates the centre, and measures how its consoles sign in. All say hello first, so that its CPU time can be told apart.
func (r *centreRun) signIn(ctx context.Context) error {
	tokens, err := r.create(ctx)
	if err != nil {
		return err
	}
	people, before := r.everybody(), r.cpu()
	if err := forAll("connecting agents", len(people), r.Progress, func(i int) error { return people[i].open(ctx, r, tokens[i]) }); err != nil {
		return fmt.Errorf("connect an agent: %w", err)
	}
	r.report.HelloCPU, r.report.HelloBytes = microseconds(r.cpu()-before)/float64(len(people)), float64(r.agents[0].helloBytes.Load())
	if err := forAll("loading consoles", len(people), r.Progress, func(i int) error { return people[i].signIn(ctx) }); err != nil {
		return fmt.Errorf("load a console: %w", err)
	}
	if fault := r.registry.tally.firstFault(); fault != "" {
		return fmt.Errorf("load a console: %s", fault)
	}
	if err := people.await(ctx, "the first value of a subscription", (*console).shown); err != nil {
		return err
	}
	r.report.SignInBytes, r.report.WallSignInBytes = r.agents.bytes()/float64(r.Agents), r.walls.bytes()/centreWalls
	return nil
}

// deactivate measures the most that one watcher receives when an agent is deactivated. The wall of the first team shows that agent.
func (r *centreRun) deactivate(ctx context.Context) error {
	rest(ctx, wallsSettle, "deactivating an agent", r.Progress)
	watchers := slices.Concat(r.walls, r.supervisors[:1])
	for _, c := range watchers {
		c.agentBytes.Store(0)
	}
	body := r.agentFields(r.leaver, 0)
	body["deactivated"] = true
	if err := client.REST(ctx, r.URL, r.Token, "put_agent", body, nil); err != nil {
		return err
	}
	err := watchers.await(ctx, "the push of a deactivation", func(c *console) bool { return c.agentBytes.Load() > 0 })
	pause(ctx, wallsSettle)
	for _, c := range watchers {
		r.report.DeactivationBytes = max(r.report.DeactivationBytes, float64(c.agentBytes.Load()))
	}
	return err
}

// work lets everybody work, measures them after a warm-up, and reads the conversations again.
func (r *centreRun) work(ctx context.Context) error {
	book, all := &ledger{}, r.registry.tally
	talks, err := r.connect(ctx, r.registry, r.fixture.inboxes, book, nil, nil)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	working, stop := context.WithCancel(ctx)
	var wg sync.WaitGroup
	defer func() {
		stop()
		cancel()
		wg.Wait()
		for _, t := range talks {
			t.conn.Close()
		}
	}()
	for _, t := range talks {
		t.mix.midway, t.mix.outage, t.mix.noGap = true, true, r.noGap
	}
	finished := r.talk(ctx, working, talks, nil, all)
	wg.Go(func() { <-finished })
	wg.Go(func() { r.changeSettings(ctx, working) })
	rest(ctx, r.WarmUp, "warming up", r.Progress)
	if err := r.measure(ctx, talks); err != nil {
		return err
	}
	if r.ShowTabs {
		if err := r.showTabs(ctx, talks[0]); err != nil {
			return err
		}
	}
	r.Progress("ending conversations", 0, 0)
	stop()
	wg.Wait()
	if !r.NoKill {
		for _, t := range talks {
			r.report.CustomerResumeSeconds = max(r.report.CustomerResumeSeconds, time.UnixMilli(t.resumed.Load()).Sub(r.killed).Seconds())
		}
	}
	remaining := r.Chats
	remaining.Others = r.Others[:max(0, len(r.Others)-1)]
	return remaining.audit(ctx, book, all)
}

// changeSettings changes an agent, a membership, a queue and a label in turn, until working ends.
func (r *centreRun) changeSettings(ctx, working context.Context) {
	admin, err := client.Open(ctx, r.registry.options(r.Gateways(), map[string]any{"role": "agent", "token": r.Token, "short": true}, func(client.Frame) {}), nil)
	if err == nil {
		defer admin.Close()
	}
	label := newID("lbl")
	for n := 0; err == nil && pause(working, time.Duration(float64(changeEvery)/r.Speed)); n++ {
		i, name := n%r.Agents, fmt.Sprintf("Name %05d", n)
		agent, queue := r.agents[i].id, r.fixture.queues[i%r.Queues]
		cmd, body := "put_agent", r.agentFields(agent, i)
		switch body["name"] = name; n % 4 {
		case 1:
			cmd, body = "put_member", map[string]any{"queue": queue, "agent": agent, "rank": 2}
		case 2:
			cmd, body = "put_queue", map[string]any{"id": r.fixture.Queue, "name": name, "pool": r.fixture.Pool}
		case 3:
			cmd, body = "put_label", map[string]any{"id": label, "name": name}
		}
		err = r.registry.command(ctx, admin, cmd, body)
	}
	if err != nil && ctx.Err() == nil {
		r.registry.tally.note(&r.registry.tally.failed, "change of the settings: %v", err)
	}
}

// cpu returns the CPU time of the nodes that run.
func (r *centreRun) cpu() time.Duration { return readUsages(r.PIDs).sum().cpu }

// kill kills the last node, and measures the time until its consoles are back.
func (r *centreRun) kill(ctx context.Context) error {
	last, rep := len(r.PIDs)-1, &r.report
	var lost consoles
	for _, c := range r.everybody() {
		if c.conn.Gateway() == r.Gateways()[last] {
			c.lost()
			c.lostAtBytes.Store(c.bytes.Load())
			lost = append(lost, c)
		}
	}
	r.Progress("killing a gateway", 0, 0)
	r.killed = time.Now()
	others, own := readUsages(r.PIDs[:last]).sum().cpu, OwnCPU()
	pid, err := r.KillGateway()
	if err != nil {
		return err
	}
	if r.PIDs = append(slices.Clone(r.PIDs[:last]), pid); pid != 0 {
		rep.RestartSeconds = time.Since(r.killed).Seconds()
	}
	if err := r.everybody().await(ctx, "the return of a console", (*console).shown); err != nil {
		return err
	}
	rep.ResumeSeconds = time.Since(r.killed).Seconds()
	rep.ResumeCores, rep.ResumeClientCores = (r.cpu()-others).Seconds()/rep.ResumeSeconds, (OwnCPU()-own).Seconds()/rep.ResumeSeconds
	return r.measureReturn(ctx, slices.DeleteFunc(lost, func(c *console) bool { return c.supervises }))
}

// measureReturn reports on the agents of the killed node, whose consoles are back.
func (r *centreRun) measureReturn(ctx context.Context, agents consoles) error {
	err := agents.await(ctx, "the work of an agent", (*console).works)
	if err != nil || len(agents) == 0 {
		return err
	}
	var waits []float64
	for _, c := range agents {
		waits = append(waits, time.UnixMilli(c.workingSince.Load()).Sub(r.killed).Seconds())
		r.report.ResumeBytes += float64(c.returnBytes.Load()) / float64(len(agents))
	}
	slices.Sort(waits)
	r.report.AgentResumeSeconds = waits[len(waits)*99/100]
	return nil
}

// measure measures the first half of the duration, kills a gateway, and measures the second half, or until its consoles are back.
func (r *centreRun) measure(ctx context.Context, talks []*customer) error {
	t := talks[0] // it has the figures of all
	runtime.GC()  // a collection of the clients' heap would count as a delay of the server
	if r.Begun != nil {
		r.Begun()
	}
	t.discardFigures()
	rep, n := &r.report, float64(r.Agents)
	began, cpu, agents, supervisors, walls := time.Now(), r.cpu(), r.agents.bytes(), r.supervisors.bytes(), r.walls.bytes()
	own := OwnCPU()
	rest(ctx, r.BeforeKill(), "working", r.Progress)
	used, seconds := r.cpu()-cpu, time.Since(began).Seconds()
	rep.CPUBeforeKill, rep.Cores, rep.ClientCores = microseconds(used)/n, used.Seconds()/seconds, (OwnCPU()-own).Seconds()/seconds
	rep.Ack, rep.Offer = t.ack.quantiles(), t.offer.quantiles()
	for _, t := range talks {
		if t.served.Load() {
			rep.Open++
		}
	}
	rep.Rate = float64(t.messages.Load()) / seconds
	for _, pid := range r.PIDs {
		rep.PeakRSS = max(rep.PeakRSS, float64(peakRSS(pid)))
	}
	if r.Ended != nil {
		r.Ended()
	}
	var ofKilled time.Duration
	if !r.NoKill {
		ofKilled = readUsages(r.PIDs)[len(r.PIDs)-1].cpu
		if err := r.kill(ctx); err != nil {
			return fmt.Errorf("%w (before the kill: %.2f cores, p99 of an acknowledgement %.0f ms)", err, rep.Cores, rep.Ack.P99)
		}
	}
	rest(ctx, max(0, r.Duration-time.Since(began)), "working", r.Progress)
	rep.Seconds, rep.Messages, rep.CPU = time.Since(began).Seconds(), float64(t.messages.Load())/n, microseconds(r.cpu()+ofKilled-cpu)/n
	agents, supervisors, walls = r.agents.bytes()-agents, r.supervisors.bytes()-supervisors, r.walls.bytes()-walls
	rep.Bytes = (agents + supervisors + walls) / n
	rep.AgentBytes, rep.SupervisorBytes, rep.WallBytes = agents/n, supervisors/float64(r.Queues), walls/centreWalls
	rep.LoadAverage = loadAverage()
	return ctx.Err()
}
