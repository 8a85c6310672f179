package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"parley/bench/measure"
	"parley/bench/people"
	"parley/bench/reporting"
	"parley/bench/runner"
	"parley/bench/scenario"
)

// talkFlags are the flags of the scenarios in which customers and agents talk.
type talkFlags struct {
	Conversations int           `default:"${conversations=100}" help:"Conversations at the same time."`
	Duration      time.Duration `default:"${duration=20s}" help:"How long to send messages."`
	Corpus        string        `help:"Dialogues to replay, as NDJSON, optionally gzipped. Default: twelve built-in ones." placeholder:"FILE"`
	Indexes       *bool         `negatable:"" help:"Afterwards, wait until lists, search, reports and audit have caught up, and report that CPU time too. It takes 15 s or more. Default: from a duration of 10 s on, unless --quick."`
	roundFlags
}

// floorFlag is the flag of the scenarios that the reference relay can play.
type floorFlag struct {
	Floor *bool `negatable:"" help:"Also measure a relay that only writes messages to the disk and passes them on, before and after the server, and compare. Default: unless the server is given with --url or has too few agents."`
}

func (f floorFlag) floor(otherwise bool) bool {
	if f.Floor == nil {
		return otherwise
	}
	return *f.Floor
}

// nodesFlag is the flag of the scenarios that can measure a cluster.
type nodesFlag struct {
	Nodes int `default:"1" help:"Nodes to start on this machine. Customers and agents are spread over their gateways."`
}

// routingFlags are the flags of the scenarios that can have skills, rules and a webhook.
type routingFlags struct {
	Skills  int  `help:"Skills that are divided among the agents. Each conversation requires one. Default: none." placeholder:"N"`
	Rules   int  `help:"Rules on messages, of which none matches. Default: none." placeholder:"N"`
	Webhook bool `help:"Send every message to a webhook on this machine, and measure its deliveries."`
}

// require adds them to a scenario whose agents are known.
func (f routingFlags) require(run *scenario.Chats) error {
	run.Skills, run.Settings.Skills = f.Skills, f.Skills
	run.Rules, run.Settings.Rules = f.Rules, f.Rules
	run.Webhook, run.Settings.Webhook = f.Webhook, f.Webhook
	if f.Rules < 0 || f.Rules > scenario.MaxRules {
		return usageError{fmt.Errorf("bench %s: --rules must be from 0 to %d", run.Scenario, scenario.MaxRules)}
	}
	if err := run.CheckSkills(); err != nil {
		return usageError{fmt.Errorf("bench %s: %w", run.Scenario, err)}
	}
	return nil
}

// maxNodes is the largest cluster that a benchmark starts.
const maxNodes = 20

// cluster returns a runner that starts the nodes, and records their number in the settings of the scenario with that name.
func (f nodesFlag) cluster(r runner.Runner, name string, settings *reporting.Settings) (runner.Runner, error) {
	if f.Nodes < 1 || f.Nodes > maxNodes {
		return r, usageError{fmt.Errorf("bench %s: --nodes must be from 1 to %d", name, maxNodes)}
	}
	if r.Nodes = f.Nodes; f.Nodes > 1 {
		settings.Nodes = f.Nodes
	}
	return r, nil
}

// The most that --quick measures.
const (
	quickConversations = 100
	quickDuration      = 5 * time.Second
)

// indexesFrom is the shortest run after which the indexes are waited for by default. A shorter one would mostly consist of the wait.
const indexesFrom = 10 * time.Second

// scenario checks the flags and returns a scenario without its server. settings has the flags of the scenario itself.
func (c *talkFlags) scenario(name string, s streams, settings reporting.Settings) (run scenario.Chats, err error) {
	if c.Conversations < 1 || c.Duration <= 0 {
		return run, usageError{fmt.Errorf("bench %s: --conversations and --duration must be greater than 0", name)}
	}
	if settings.Rate != 0 {
		if err := reporting.CheckRate("--rate", settings.Rate); err != nil {
			return run, usageError{fmt.Errorf("bench %s: %w", name, err)}
		}
	}
	settings.Corpus, settings.Profile = c.Corpus, c.Profile
	run = scenario.Chats{Scenario: name, Conversations: c.Conversations, Duration: c.Duration, Dir: os.TempDir(), Commit: benchCommit(),
		Settings: settings, Progress: measure.ProgressOn(s.Err), Audit: true}
	if c.Quick {
		run.Conversations, run.Duration = min(run.Conversations, quickConversations), min(run.Duration, quickDuration)
	}
	if run.Indexes = !c.Quick && c.Duration >= indexesFrom; c.Indexes != nil {
		run.Indexes = *c.Indexes
	}
	if run.Corpus, err = people.Corpus(c.Corpus); err != nil {
		return run, err
	}
	if settings.Lines > 0 {
		run.Corpus = people.Lengthen(run.Corpus, settings.Lines)
	}
	return run, nil
}

// run checks the machine, measures a scenario and writes the report. With floor, the reference relay is measured too.
func (c *talkFlags) run(ctx context.Context, s streams, run scenario.Chats, floor bool, play func(context.Context, scenario.Chats, bool) (*scenario.Report, error)) error {
	if err := measure.EnoughHandles(run.Connections()); err != nil {
		return err
	}
	if err := c.prepare(run.URL == "" || floor); err != nil {
		return err
	}
	tuneHeap()
	report, err := play(ctx, run, floor)
	if err != nil {
		return err
	}
	return c.tell(s, report)
}

// runOn is run on the cluster of --url, or without one on the nodes of the runner.
func (c *talkFlags) runOn(ctx context.Context, s streams, run scenario.Chats, r runner.Runner, at remoteFlags, floor bool) error {
	if err := at.borrow(ctx, &run, run.Scenario, r); err != nil {
		return err
	}
	if run.Borrowed {
		return c.run(ctx, s, run, floor, r.Remote)
	}
	return c.run(ctx, s, run, floor, r.Chats)
}

type benchChatsCmd struct {
	talkFlags
	floorFlag
	nodesFlag
	routingFlags
	Lines int     `help:"Messages of each dialogue. Default: as many as it has." placeholder:"N"`
	Rate  float64 `help:"Messages a second of all conversations together, by a schedule. Default: each is sent when the last one has arrived." placeholder:"N"`
	Open  int     `help:"Further conversations that are open meanwhile. They wait in a queue without agents." placeholder:"N"`
	remoteFlags
}

func (c *benchChatsCmd) check() error {
	switch {
	case c.Lines < 0 || c.Lines == 1:
		return errors.New("--lines must be 2 or more")
	case c.Open < 0:
		return errors.New("--open must be 0 or more")
	case c.Open > 0 && len(c.URL) > 0:
		return errors.New("--open needs a server of its own, without --url")
	}
	return nil
}

func (c *benchChatsCmd) Run(ctx context.Context, s streams) error {
	if err := c.check(); err != nil {
		return usageError{fmt.Errorf("bench chats: %w", err)}
	}
	if c.Quick {
		c.Open = min(c.Open, quickConnections)
	}
	run, err := c.scenario("chats", s, reporting.Settings{Rate: c.Rate, Lines: c.Lines, Open: c.Open})
	if err != nil {
		return err
	}
	if err := c.require(&run); err != nil {
		return err
	}
	r, err := c.cluster(c.runner(s), "chats", &run.Settings)
	if err != nil {
		return err
	}
	run.Rate, run.Open = c.Rate, c.Open
	return c.runOn(ctx, s, run, r, c.remoteFlags, c.floor(len(c.URL) == 0))
}

type benchRoutingCmd struct {
	talkFlags
	floorFlag
	nodesFlag
	routingFlags
	remoteFlags
	Agents int     `help:"Agents, each with room for one conversation. With fewer than conversations, customers wait. Default: one for each conversation." placeholder:"N"`
	Queues int     `help:"Queues of one pool, among which agents and customers are divided. Default: one." placeholder:"N"`
	Rate   float64 `help:"Conversations that start in a second, by a schedule. Default: each starts when the customer's last one has ended." placeholder:"N"`
	Lines  int     `default:"1" help:"Messages of each conversation. With 2 or more, the time to the offer is compared with that of an acknowledgement."`
}

func (c *benchRoutingCmd) Run(ctx context.Context, s streams) error {
	if c.Agents < 0 || c.Lines < 1 {
		return usageError{errors.New("bench routing: --agents and --lines must be greater than 0")}
	}
	run, err := c.scenario("routing", s, reporting.Settings{Rate: c.Rate, Lines: c.Lines, Queues: c.Queues})
	if err != nil {
		return err
	}
	if run.Agents, run.StartRate = c.Agents, c.Rate; c.Agents == 0 {
		run.Agents = run.Conversations
	}
	if run.Queues = c.Queues; c.Queues < 0 || c.Queues > run.Agents {
		return usageError{fmt.Errorf("bench routing: --queues must be from 1 to the number of agents, %d", run.Agents)}
	}
	if err := c.require(&run); err != nil {
		return err
	}
	r, err := c.cluster(c.runner(s), "routing", &run.Settings)
	if err != nil {
		return err
	}
	floor := c.floor(run.Agents >= run.Conversations && len(c.URL) == 0) // nobody waits at the relay
	return c.runOn(ctx, s, run, r, c.remoteFlags, floor)
}

type benchFanoutCmd struct {
	talkFlags
	floorFlag
	Watchers int `default:"3" help:"Supervisors who follow each conversation, and the figures of queues and agents."`
	Invited  int `default:"2" help:"Agents who are invited to each conversation, at most 5."`
}

func (c *benchFanoutCmd) Run(ctx context.Context, s streams) error {
	if c.Watchers < 0 || c.Invited < 0 || c.Invited > 5 || c.Watchers+c.Invited == 0 {
		return usageError{errors.New("bench fanout: --invited must be 0 to 5 and --watchers 0 or more, and not both 0")}
	}
	run, err := c.scenario("fanout", s, reporting.Settings{Lines: 400, Watchers: c.Watchers, Invited: c.Invited})
	if err != nil {
		return err
	}
	run.Watchers, run.Invited = c.Watchers, c.Invited
	return c.run(ctx, s, run, c.floor(true), c.runner(s).Chats)
}

type benchMixedCmd struct {
	talkFlags `set:"conversations=500"`
	nodesFlag
	remoteFlags
	Speed float64 `default:"20" help:"How many times faster than real people everybody acts. At 20, three minutes are an hour."`
}

func (c *benchMixedCmd) Run(ctx context.Context, s streams) error {
	if err := reporting.CheckRate("--speed", c.Speed); err != nil {
		return usageError{fmt.Errorf("bench mixed: %w", err)}
	}
	run, err := c.scenario("mixed", s, reporting.Settings{Speed: c.Speed})
	if err != nil {
		return err
	}
	if c.Quick {
		run.Duration = min(c.Duration, 4*quickDuration) // a conversation takes several seconds
	}
	run.Mixed, run.Trend, run.Rate = true, true, float64(run.Conversations)*c.Speed/people.MixedPace.Seconds()
	r, err := c.cluster(c.runner(s), "mixed", &run.Settings)
	if err != nil {
		return err
	}
	return c.runOn(ctx, s, run, r, c.remoteFlags, false)
}

type benchFailoverCmd struct {
	talkFlags
	Rate float64 `default:"250" help:"Messages a second of all conversations together."`
}

func (c *benchFailoverCmd) Run(ctx context.Context, s streams) error {
	run, err := c.scenario("failover", s, reporting.Settings{Rate: c.Rate, Lines: 400})
	if err != nil {
		return err
	}
	run.Rate = c.Rate
	return c.run(ctx, s, run, false, c.runner(s).Failover)
}
