package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"parley/bench/people"
	"parley/bench/reporting"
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
	settings.Corpus = c.Corpus
	run = scenario.Chats{Preset: c.preset(s, settings), Scenario: name, Conversations: c.Conversations, Duration: c.Duration}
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

// run measures a scenario on a cluster and writes the report. With floor, the reference relay is measured too.
func (c *talkFlags) run(ctx context.Context, s streams, run scenario.Chats, on clusterFlags, floor bool) error {
	r := c.runner(s)
	err := on.choose(ctx, run.Scenario, &r, &run.Preset)
	if err == nil {
		err = c.ready(run.Connections(), !run.Borrowed || floor)
	}
	if err != nil {
		return err
	}
	tuneHeap()
	report, err := r.Chats(ctx, run, floor)
	if err != nil {
		return err
	}
	return c.tell(s, report)
}

type benchChatsCmd struct {
	talkFlags
	floorFlag
	clusterFlags
	routingFlags
	Lines int     `help:"Messages of each dialogue. Default: as many as it has." placeholder:"N"`
	Rate  float64 `help:"Messages a second of all conversations together, by a schedule. Default: each is sent when the last one has arrived." placeholder:"N"`
	Open  int     `help:"Further conversations that are open meanwhile. They wait in a queue without agents." placeholder:"N"`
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
	run.Rate, run.Open = c.Rate, c.Open
	return c.run(ctx, s, run, c.clusterFlags, c.floor(len(c.URL) == 0))
}

type benchRoutingCmd struct {
	talkFlags
	floorFlag
	clusterFlags
	routingFlags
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
	floor := c.floor(run.Agents >= run.Conversations && len(c.URL) == 0) // nobody waits at the relay
	return c.run(ctx, s, run, c.clusterFlags, floor)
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
	return c.run(ctx, s, run, clusterFlags{Nodes: 1}, c.floor(true))
}

type benchMixedCmd struct {
	talkFlags `set:"conversations=500"`
	clusterFlags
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
	return c.run(ctx, s, run, c.clusterFlags, false)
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
	if err := c.ready(run.Connections(), true); err != nil {
		return err
	}
	tuneHeap()
	report, err := c.runner(s).Failover(ctx, run)
	if err != nil {
		return err
	}
	return c.tell(s, report)
}
