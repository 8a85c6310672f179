package calls_test

import (
	"context"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"google.golang.org/protobuf/proto"

	"parley/actors"
	"parley/actors/actornode"
	"parley/actors/internal/threenodes"
	"parley/cluster/feed"
	"parley/engine/articles"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/act"
	"parley/engine/msg/art"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/org"
	"parley/engine/report"
	"parley/engine/rules"
	"parley/index"
	reportindex "parley/index/report"
	"parley/internal/zone"
)

// reportNode is the index of a node with its feed, and the node's clock.
type reportNode struct {
	index *reportindex.Index
	feed  *feed.Feed
	skew  atomic.Int64
}

// reportDay is a centre on three nodes in which customers and agents do random things.
type reportDay struct {
	*threenodes.Cluster
	nodes   [threenodes.Nodes]reportNode
	dice    *rand.Rand
	begin   time.Time
	convs   []id.Ref // of the contact with the same number
	article []byte
}

var (
	reportSupervisor = threenodes.Named("supervisor")
	reportProgram    = threenodes.Named("program")
	reportQueues     = []id.ID{threenodes.Queue.ID, threenodes.Named("sales")}
)

// Reports of three nodes are those of a recount of the log, while nodes lose power or their index, shards move, clocks of single
// nodes jump, and summer time ends.
func TestReportsOfAllNodesAreThoseOfTheRecount(t *testing.T) {
	d := &reportDay{dice: rand.New(rand.NewPCG(16, 1)), begin: time.Date(2026, 10, 25, 0, 59, 55, 0, time.UTC)}
	var ahead time.Duration // of the bubble's clock
	before := func(n *threenodes.Node, o *actornode.Options) {
		if ahead == 0 {
			ahead = time.Until(d.begin)
		}
		r := &d.nodes[n.Index]
		o.Now = func() time.Time { return time.Now().Add(ahead + time.Duration(r.skew.Load())) }
		var err error
		if r.index, err = reportindex.Open(reportindex.Options{Dir: "reports", FS: n.FS, Now: o.Now, Config: func() *centre.Config { return n.Actors.Config() },
			CatchUp: func(ctx context.Context) []uint16 { return r.feed.CatchUp(ctx, reportindex.Name) }}); err != nil {
			n.T.Fatal(err)
		}
		o.Queries = []actors.QueryHandler{index.Report.Handler(r.index.Report)}
	}
	threenodes.Run(t, threenodes.Options{Seed: 16, Before: before}, func(c *threenodes.Cluster) {
		d.Cluster = c
		for _, n := range c.Nodes {
			d.follow(n)
		}
		defer func() {
			for _, n := range c.Nodes {
				if !n.Down() {
					d.unfollow(n)
				}
			}
		}()
		d.seed()
		d.play(40)
		d.compare("all nodes run")

		a, b := c.Nodes[1], c.Nodes[2]
		d.play(40)
		d.kill(a)
		d.compare("a node has lost power")
		d.play(40)
		d.start(a)
		for _, ref := range append(d.convs[:4:4], articles.Base) {
			c.Lead(id.ShardOf(ref.Kind, ref.ID, id.DefaultShards), a)
		}
		d.compare("it leads shards again")

		for _, skew := range []time.Duration{16 * time.Minute, 0} {
			d.nodes[a.Index].skew.Store(int64(skew))
			d.play(30)
		}
		d.compare("its clock was ahead")

		d.kill(b)
		if err := b.FS.RemoveAll("reports"); err != nil {
			c.T.Fatal(err)
		}
		d.start(b)
		for _, ref := range append(d.convs[2:8:8], articles.Base) {
			c.Lead(id.ShardOf(ref.Kind, ref.ID, id.DefaultShards), b)
		}
		counts := d.compare("a node has lost its index")
		d.compareOccupancy(time.Now().Add(ahead))
		for _, m := range report.Metrics {
			// Other tests compare these with the recount.
			testedElsewhere := m == report.RepeatContacts || m == report.Merged ||
				strings.HasPrefix(m.Name, "overflow_") || strings.HasPrefix(m.Name, "bot_") || m.Groups(report.By_TOOL)
			if counts[m.Name] == 0 && !testedElsewhere {
				c.T.Errorf("the steps lead to nothing for %s", m.Name)
			}
		}
	})
}

// A report of a long time takes seconds, and a page or a replay may ask for several at once.
func TestSlowReportsDoNotDelayConversations(t *testing.T) {
	slow := func(ctx context.Context, q *report.Query) (*report.Answer, error) {
		time.Sleep(3 * time.Second)
		return &report.Answer{Shards: q.Shards}, nil
	}
	before := func(_ *threenodes.Node, o *actornode.Options) {
		o.Queries = []actors.QueryHandler{index.Report.Handler(slow)}
	}
	threenodes.Run(t, threenodes.Options{Before: before}, func(c *threenodes.Cluster) {
		c.Nodes[0].Seed(1)
		var reports sync.WaitGroup
		defer reports.Wait()
		for n := range 12 {
			reports.Go(func() {
				index.Report.Ask(c.T.Context(), c.Nodes[n%len(c.Nodes)].Actors, &report.Query{Metric: "volume"})
			})
		}
		time.Sleep(100 * time.Millisecond)
		began := time.Now()
		if c.Nodes[0].Starts(0); time.Since(began) > time.Second {
			c.T.Errorf("the start of a conversation took %v", time.Since(began))
		}
	})
}

func (d *reportDay) follow(n *threenodes.Node) {
	r := &d.nodes[n.Index]
	var err error
	if r.feed, err = feed.New(feed.Options{Log: n.Host, Now: time.Now}); err == nil {
		err = r.feed.AddIndex(r.index)
	}
	if err != nil {
		d.T.Fatal(err)
	}
	r.feed.Start()
}

func (d *reportDay) unfollow(n *threenodes.Node) {
	d.nodes[n.Index].feed.Close()
	if err := d.nodes[n.Index].index.Close(); err != nil {
		d.T.Error(err)
	}
}

// kill is Node.Kill for a node with an index: what the index has not synced is lost too.
func (d *reportDay) kill(n *threenodes.Node) {
	fs := n.FS.CrashClone(vfs.CrashCloneCfg{})
	d.unfollow(n)
	n.Stop()
	n.FS = fs
}

func (d *reportDay) start(n *threenodes.Node) {
	n.Start()
	d.follow(n)
	d.Settle()
}

func (d *reportDay) seed() {
	n := d.Nodes[0]
	n.Seed(2)
	for _, r := range []*rules.Rule{
		{Name: "Promise", On: rules.Trigger_POLICY, FirstReplyMs: 60_000, NextReplyMs: 60_000, ResolveMs: 60_000},
		{Name: "Note", On: rules.Trigger_RATED, Actions: []*act.Action{{Do: act.Do_NOTE, Text: "Rated"}}},
	} {
		r.Id = threenodes.Named(r.Name).Bytes()
		n.Must(org.Self, threenodes.Operator, &cfg.Command{Body: &cfg.Command_PutRule{PutRule: r}})
	}
	n.Must(org.Self, threenodes.Operator, &cfg.Command{Body: &cfg.Command_PutQueue{PutQueue: &centre.Queue{Id: reportQueues[1].Bytes(), Name: "sales", Pool: threenodes.Pool.Bytes()}}})
	n.Must(org.Self, threenodes.Operator, &cfg.Command{Body: &cfg.Command_CreateApiKey{CreateApiKey: &centre.APIKey{Id: reportProgram.Bytes(), Name: "Script", Role: centre.Role_AGENT}}})
	n.Must(org.Self, threenodes.Operator, &cfg.Command{Body: &cfg.Command_PutAgent{PutAgent: &centre.Agent{Id: reportSupervisor.Bytes(), Name: "Sofia", Login: "sofia",
		Role: centre.Role_SUPERVISOR, Queues: []*centre.Member{{Queue: reportQueues[1].Bytes()}}}}})
	d.Eventually("all nodes know the supervisor", time.Second, func() bool {
		return !slices.ContainsFunc(d.Nodes, func(n *threenodes.Node) bool { return n.Actors.Config().Agent(reportSupervisor) == nil })
	})
	put := &art.Command{Body: &art.Command_Put{Put: &art.Put{Article: &art.Article{Title: "Returns", Text: "Send it back."}}}}
	d.article = n.Must(articles.Base, event.Agent(reportSupervisor), put).(*art.Reply).Id
}

// ask repeats a command until it is decided, as a client does. It may be refused.
func (d *reportDay) ask(target id.Ref, by event.Author, body event.Message) (a actors.Answer) {
	key := d.Key()
	d.Eventually("a command is decided", time.Minute, func() bool {
		a = d.Nodes[0].AskKey(target, by, key, body)
		return !threenodes.Again(a.Err)
	})
	return a
}

func (d *reportDay) play(steps int) {
	for agent := range 2 {
		d.Nodes[0].Accepts(agent)
	}
	for range steps {
		time.Sleep(time.Duration(d.dice.IntN(20)) * time.Millisecond)
		if len(d.convs) < 8 || d.dice.IntN(12) == 0 {
			contact := threenodes.ContactRef(len(d.convs))
			start := d.StartCommand(len(d.convs), "hello")
			if len(d.convs)%4 == 3 {
				ticket := start.GetStart()
				ticket.Kind, ticket.Email, ticket.Subject = conv.Kind_KIND_TICKET, "cora@example.org", "Tent"
			}
			reply := d.ask(contact, event.Customer(contact.ID), start).Reply.(*ctc.Reply)
			d.convs = append(d.convs, id.Ref{Kind: id.Conversation, ID: id.FromBytes(reply.Conversation)})
			continue
		}
		n := d.dice.IntN(len(d.convs))
		agent, queue := threenodes.AgentRef(d.dice.IntN(2)).ID, reportQueues[d.dice.IntN(2)]
		customer, supervisor := event.Customer(threenodes.ContactRef(n).ID), event.Agent(reportSupervisor)
		do := func(by event.Author, c *conv.Command) { d.ask(d.convs[n], by, c) }
		post := &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: "Hello"}}}
		switch d.dice.IntN(8) {
		case 0, 1, 2:
			do(supervisor, &conv.Command{Body: &conv.Command_Assign{Assign: &conv.Assign{Agent: agent.Bytes(), Forced: true}}})
			do(event.Agent(agent), post)
		case 3:
			do(customer, post)
			do(event.Program(reportProgram), post)
		case 4:
			do(supervisor, &conv.Command{Body: &conv.Command_Transfer{Transfer: &conv.Transfer{Queue: queue.Bytes(), Anyway: true}}})
		case 5, 6:
			do(supervisor, &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{}}})
			do(customer, &conv.Command{Body: &conv.Command_Rate{Rate: &conv.Rate{Score: 2 + d.dice.Int32N(2)}}})
		default:
			d.ask(articles.Base, event.System, &art.Command{Body: &art.Command_Count{Count: &art.Count{Counts: []*art.Counts{{Id: d.article, Solved: 1, Queue: queue.Bytes()}}}}})
		}
	}
}

// recount measures the whole log. events is its length.
func (d *reportDay) recount() (all []report.Recounted, events int) {
	for _, ref := range append(slices.Clip(d.convs), articles.Base) {
		var log []event.Event
		d.Eventually("the log is read", time.Minute, func() bool {
			var err error
			log, err = d.Nodes[0].Actors.History(d.T.Context(), actors.History{Target: ref, Limit: 1000})
			return err == nil
		})
		events += len(log)
		measured, labels := report.Recount(log)
		all = append(all, report.Recounted{Conversation: ref.ID, Measured: measured, Labels: labels})
		for n := range log {
			all = append(all, report.WithoutConversation(&log[n])...)
		}
	}
	return all, events
}

// compare checks the first answer to each query that is not marked as partial, and returns the count of each figure.
func (d *reportDay) compare(when string) map[string]uint64 {
	n, counts := d.Nodes[0], map[string]uint64{}
	bounds, _ := report.Bounds(d.begin.Add(-time.Hour), d.begin.Add(time.Hour), "15m", zone.OrUTC("Europe/Berlin"))
	log, events := d.recount()
	for _, m := range report.Metrics {
		for _, by := range []report.By{report.By_QUEUE, report.By_AGENT} {
			if !m.Groups(by) || m == report.RepeatContacts { // which follows from the logs of contacts
				continue
			}
			q := &report.Query{Metric: m.Name, By: by, Bounds: bounds, Viewer: reportSupervisor.Bytes()}
			d.Eventually("a complete report", time.Minute, func() bool {
				got, partial := index.Report.Ask(d.T.Context(), n.Actors, q)
				if partial {
					return false
				}
				want := report.CountRecounted(q, report.Scope{Config: n.Actors.Config()}, log).Rows
				if slices.EqualFunc(got.Rows, want, func(a, b *report.Row) bool { return proto.Equal(a, b) }) {
					for _, r := range want {
						counts[m.Name] += r.Count
					}
					return true
				}
				known := events
				if log, events = d.recount(); events == known { // else a timer has written since the recount
					d.T.Fatalf("%s: %s by %s: %v\nthe recount says %v", when, m.Name, by, got.Rows, want)
				}
				return false
			})
		}
	}
	return counts
}

// compareOccupancy checks the time of the agents until now.
func (d *reportDay) compareOccupancy(now time.Time) {
	n, timelines := d.Nodes[0], map[id.ID]*report.Timeline{}
	time.Sleep(time.Second) // for decisions that are not committed yet
	for agent := range 2 {
		log, err := n.Actors.History(d.T.Context(), actors.History{Target: threenodes.AgentRef(agent), Limit: 1000})
		if err != nil {
			d.T.Fatal(err)
		}
		timelines[threenodes.AgentRef(agent).ID] = report.RecountTimeline(log)
	}
	q := &report.Query{Metric: report.Occupancy.Name, By: report.By_AGENT, Bounds: []int64{0, now.UnixMilli()}, Viewer: reportSupervisor.Bytes()}
	got, partial := index.Report.Ask(d.T.Context(), n.Actors, q)
	want := report.CountTimelines(q, report.Scope{Config: n.Actors.Config()}, timelines, now.UnixMilli())
	if want.Shards = got.Shards; partial || !proto.Equal(got, want) || len(got.Rows) != 2 || got.Rows[0].Count == 0 {
		d.T.Errorf("occupancy: %v, partial: %v\nthe recount says %v", got.Rows, partial, want.Rows)
	}
}
