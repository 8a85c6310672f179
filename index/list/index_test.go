package list_test

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"math"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"pgregory.net/rapid"

	"parley/cluster/feed"
	"parley/cluster/journal"
	centreconfig "parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/index/list"
)

func ms(at int64) time.Time { return time.UnixMilli(at).UTC() }

func number(kind, n byte) id.ID { return id.ID{0: kind, 15: n} }

func pick(t *rapid.T, label string, kind byte, of int) id.ID {
	return number(kind, byte(rapid.IntRange(1, of).Draw(t, label)))
}

const (
	aQueue, anAgent, aContact, aConversation, anInbox, aLabel = 1, 2, 3, 4, 5, 6

	begin = int64(1_764_000_000_000)
)

var (
	attributeKeys   = rapid.SampledFrom([]string{"reason", "reason_2"})
	attributeValues = rapid.SampledFrom([]string{"", "Late", "late", "Late again"})
)

// shards are the shards that the test uses.
var shards = []uint16{3, 4, 5}

var talks = func() (all []id.ID) {
	for n := 0; len(all) < 25; n++ {
		if c := (id.ID{0: aConversation, 14: byte(n >> 8), 15: byte(n)}); slices.Contains(shards, shardOf(c)) {
			all = append(all, c)
		}
	}
	return all
}()

// config has a queue without members whose fallback serves its conversations, an inbox for each queue, and a team.
var config = func() *centreconfig.Config {
	c := &centreconfig.Config{Queues: map[id.ID]*centreconfig.Queue{}, Inboxes: map[id.ID]*centreconfig.Inbox{}, Agents: map[id.ID]*centreconfig.Agent{}}
	for n := byte(1); n <= 3; n++ {
		queue := number(aQueue, n).Bytes()
		c.Queues[number(aQueue, n)] = &centreconfig.Queue{Id: queue, Fallback: number(aQueue, 2).Bytes()}
		c.Inboxes[number(anInbox, n)] = &centreconfig.Inbox{Queue: queue, Topics: []*centreconfig.Topic{{Name: "Billing", Queue: number(aQueue, 3).Bytes()}}}
		c.Agents[number(anAgent, n)] = &centreconfig.Agent{}
		if n > 1 {
			c.Agents[number(anAgent, n)].Queues = []*centreconfig.Member{{Queue: queue}}
		}
	}
	c.Agents[number(anAgent, 4)] = &centreconfig.Agent{Role: centreconfig.Role_SUPERVISOR, Access: "own_queues"}
	c.Agents[number(anAgent, 3)].Role, c.Agents[number(anAgent, 3)].Access = centreconfig.Role_SUPERVISOR, "own_queues"
	c.Agents[number(anAgent, 5)] = &centreconfig.Agent{Role: centreconfig.Role_SUPERVISOR} // of all queues
	c.Teams = map[id.ID]*centreconfig.Team{{0: 7}: {
		Members: id.ListBytes([]id.ID{number(anAgent, 1), number(anAgent, 3)}), Supervisors: id.ListBytes([]id.ID{number(anAgent, 3), number(anAgent, 4)}),
	}}
	return c.Index()
}()

// centre is an index and its model.
type centre struct {
	t     *rapid.T
	fs    *vfs.MemFS
	now   int64
	index *list.Index
	model *model
	unfed bool // the index gets no events until it is reset
}

func newCentre(t *rapid.T) *centre {
	c := &centre{t: t, fs: vfs.NewCrashableMem(), now: begin, model: &model{log: map[id.ID][]journal.Event{}}}
	c.open()
	return c
}

func (c *centre) ok(err error) {
	if err != nil {
		c.t.Fatal(err)
	}
}

func (c *centre) open() {
	x, err := list.Open(list.Options{Dir: "index", FS: c.fs, Log: "test", Now: func() time.Time { return ms(c.now) },
		Config: func() *centreconfig.Config { return config },
		ClusterVersion: func() uint32 {
			if c.unfed {
				return feed.Version - 1
			}
			return feed.Version
		}})
	c.ok(err)
	c.index = x
	for _, shard := range shards {
		c.follow(shard)
	}
}

// follow does what the feed does with a shard when it starts or after an error.
func (c *centre) follow(shard uint16) {
	at, err := c.index.Cursor(shard)
	c.ok(err)
	if at == 0 {
		c.ok(c.index.Reset(shard, pinned{c.model, shard}))
		return
	}
	missed := slices.DeleteFunc(slices.Clone(c.model.changes[shard]), func(change feed.Change) bool { return change.Index <= at })
	c.ok(c.index.Apply(shard, pinned{c.model, shard}.Index(), missed))
}

func (c *centre) write(conversation id.ID, by event.Author, body *conv.Event) {
	c.now += rapid.SampledFrom([]int64{0, 1, 1000, 20_000}).Draw(c.t, "ms")
	if rapid.IntRange(0, 15).Draw(c.t, "pause") == 0 {
		c.now += rapid.SampledFrom([]time.Duration{time.Hour - time.Second, 31 * time.Hour, 1020 * time.Hour}).Draw(c.t, "for").Milliseconds()
	}
	change := c.model.write(conversation, by, c.now, body)
	if c.unfed {
		return
	}
	c.ok(c.index.Apply(shardOf(conversation), change.Index, []feed.Change{change}))
}

// happen appends random events in any order. The index does not check the rules of conversations.
func (c *centre) happen(t *rapid.T) {
	c.t = t
	on := rapid.SampledFrom(talks).Draw(t, "conversation")
	agent := pick(t, "agent", anAgent, 3)
	contact := number(aContact, on[15]%5+1)
	if len(c.model.log[on]) == 0 {
		c.write(on, event.Customer(contact), &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{
			Contact: contact.Bytes(), Queue: pick(t, "queue", aQueue, 3).Bytes(), Inbox: pick(t, "inbox", anInbox, 3).Bytes(), Number: uint64(on[15]), Name: fmt.Sprint("customer-", on[15]%7), Style: centreconfig.Style(rapid.IntRange(1, 3).Draw(t, "style")),
			Topic: rapid.SampledFrom([]string{"", "Billing", "Removed"}).Draw(t, "topic"), QueueByRule: rapid.Bool().Draw(t, "by a rule"),
			Channel: conv.Channel(rapid.IntRange(0, 2).Draw(t, "channel")),
		}}})
		return
	}
	by, body := event.System, &conv.Event{}
	switch rapid.IntRange(0, 18).Draw(t, "what") {
	case 0, 1:
		by, body.Body = event.Customer(contact), &conv.Event_Posted{Posted: &conv.Posted{Text: "Hello?"}}
	case 2:
		by, body.Body = event.Agent(agent), &conv.Event_Posted{Posted: &conv.Posted{Text: "Hello.", Note: rapid.Bool().Draw(t, "note")}}
	case 3:
		body.Body = &conv.Event_Queued{Queued: &conv.Queued{N: 1, Queue: pick(t, "queue", aQueue, 3).Bytes()}}
	case 4:
		body.Body = &conv.Event_Offered{Offered: &conv.Offered{R: agent.Bytes(), Agent: agent.Bytes()}}
	case 5:
		body.Body = &conv.Event_Assigned{Assigned: &conv.Assigned{R: agent.Bytes(), Agent: agent.Bytes(), Late: rapid.Bool().Draw(t, "late")}}
	case 6:
		body.Body = &conv.Event_Resolved{Resolved: &conv.Resolved{}}
	case 7:
		body.Body = &conv.Event_Closed{Closed: &conv.Closed{Late: rapid.Bool().Draw(t, "late")}}
	case 8:
		by, body.Body = event.Customer(contact), &conv.Event_Rated{Rated: &conv.Rated{
			Score:   rapid.Int32Range(1, 3).Draw(t, "score"),
			Comment: rapid.SampledFrom([]string{"", "Thanks"}).Draw(t, "comment"),
		}}
	case 9:
		body.Body = &conv.Event_Deleted{Deleted: &conv.Delete{}}
	case 10:
		body.Body = &conv.Event_Restored{Restored: &conv.Restore{}}
	case 11:
		body.Body = &conv.Event_Labelled{Labelled: &centreconfig.LabelChange{Add: [][]byte{pick(t, "label", aLabel, 2).Bytes()}}}
	case 12:
		body.Body = &conv.Event_Mail{Mail: rapid.SampledFrom([]*conv.Mail{
			{State: conv.MailState_MAIL_DELAYED, Next: c.now}, {Kind: conv.MailKind_UNREAD, State: conv.MailState_MAIL_FAILED}, {Kind: conv.MailKind_UNREAD, Again: true},
		}).Draw(t, "mail")}
	case 13:
		body.Body = &conv.Event_StatusSet{StatusSet: &conv.StatusSet{Status: rapid.SampledFrom([]conv.Status{conv.Status_PENDING, conv.Status_ON_HOLD, conv.Status_SNOOZED}).Draw(t, "parked")}}
	case 14:
		body.Body = &conv.Event_PrioritySet{PrioritySet: &conv.PrioritySet{Priority: rapid.Int32Range(0, 2).Draw(t, "priority")}}
	case 15:
		body.Body = &conv.Event_TargetsSet{TargetsSet: &conv.TargetsSet{Results: []*conv.Clock{{Result: conv.Result(rapid.IntRange(2, 3).Draw(t, "result"))}}}}
	case 16:
		v := &centreconfig.Value{Key: attributeKeys.Draw(t, "attribute")}
		if text := attributeValues.Draw(t, "value"); text != "" {
			v.Value = &centreconfig.Value_Text{Text: text}
		}
		change := &centreconfig.ValueChange{Values: []*centreconfig.Value{v}}
		body.Body = &conv.Event_AttributesSet{AttributesSet: change}
	case 17:
		body.Body = &conv.Event_Reopened{Reopened: &conv.Reopened{Unmerged: true}}
	case 18:
		body.Body = &conv.Event_Closed{Closed: &conv.Closed{Reason: conv.CloseReason_MERGED}}
	}
	c.write(on, by, body)
}

// closeSome resolves or closes conversations, which then leave memory when the index is written.
func (c *centre) closeSome(t *rapid.T) {
	c.t = t
	for _, on := range talks {
		if len(c.model.log[on]) > 0 && rapid.Bool().Draw(t, "closes") {
			c.write(on, event.System, rapid.SampledFrom([]*conv.Event{
				{Body: &conv.Event_Closed{Closed: &conv.Closed{}}}, {Body: &conv.Event_Resolved{Resolved: &conv.Resolved{}}},
			}).Draw(t, "how"))
		}
	}
}

// counts returns the total of a query, and the totals with mine, with unassigned and with neither.
func (c *centre) counts(q *listing.Query) (counts [4]uint64) {
	for n, only := range [...][2]bool{{q.Mine, q.Unassigned}, {true, false}, {false, true}, {false, false}} {
		other := q.CloneFor(q.Shards)
		other.Mine, other.Unassigned = only[0], only[1]
		counts[n] = min(uint64(len(c.model.list(other))), uint64(cmp.Or(q.CountLimit, math.MaxUint32)))
	}
	return counts
}

func (c *centre) query(t *rapid.T) *listing.Query {
	q := &listing.Query{Viewer: pick(t, "viewer", anAgent, 5).Bytes(), Readable: rapid.Bool().Draw(t, "readable"), Sort: listing.Sort(rapid.IntRange(0, 2).Draw(t, "sort")), Limit: uint32(rapid.IntRange(1, 10).Draw(t, "limit"))}
	for n := range rapid.IntRange(0, 3).Draw(t, "memberships") {
		q.Queues = append(q.Queues, number(aQueue, byte(n+1)).Bytes())
	}
	maybe := func(label string, kind byte, of int) []byte {
		if rapid.IntRange(0, 3).Draw(t, label+"?") > 0 {
			return nil
		}
		return pick(t, label, kind, of).Bytes()
	}
	q.Queue, q.Owner, q.Contact = maybe("queue", aQueue, 4), maybe("owner", anAgent, 4), maybe("contact", aContact, 6)
	if rapid.IntRange(0, 3).Draw(t, "status?") == 0 {
		q.Status = conv.Status(rapid.IntRange(1, 8).Draw(t, "status"))
	}
	if n := rapid.IntRange(0, 4).Draw(t, "kind"); n < 2 {
		q.Kind = conv.Kind(n).Enum()
	}
	q.Abandoned = rapid.IntRange(0, 4).Draw(t, "abandoned") == 0
	if rapid.IntRange(0, 3).Draw(t, "rated?") == 0 {
		q.Score, q.RatedSince = rapid.Int32Range(0, 3).Draw(t, "score"), begin+rapid.Int64Range(0, (c.now-begin)/1000).Draw(t, "rated since")*1000
	}
	if rapid.IntRange(0, 5).Draw(t, "ended lately?") == 0 {
		q.EndedSince = begin + rapid.Int64Range(0, c.now-begin).Draw(t, "ended since")
	}
	if rapid.IntRange(0, 3).Draw(t, "time?") == 0 {
		q.Since = begin + rapid.Int64Range(0, c.now-begin).Draw(t, "since")
		q.Until = q.Since + rapid.Int64Range(0, c.now-begin).Draw(t, "until")
	}
	if rapid.IntRange(0, 2).Draw(t, "column?") == 0 {
		q.Column = listing.Column(rapid.IntRange(1, 9).Draw(t, "column"))
		q.Descending = rapid.Bool().Draw(t, "descending")
		q.Now = c.now
	}
	switch rapid.IntRange(0, 26).Draw(t, "filter") {
	case 0:
		q.Mine = true
	case 1:
		q.Unassigned = true
	case 2:
		q.Ended = new(rapid.Bool().Draw(t, "ended"))
	case 3:
		q.Labels = [][]byte{number(aLabel, 1).Bytes(), pick(t, "other label", aLabel, 3).Bytes()}
	case 4:
		q.Style = centreconfig.Style(rapid.IntRange(1, 3).Draw(t, "style"))
	case 5:
		q.Text = fmt.Sprint("Customer-", rapid.IntRange(0, 7).Draw(t, "text"))
	case 6:
		q.Deleted = true
	case 7:
		q.Unsent = true
	case 8:
		q.Inbox = pick(t, "inbox", anInbox, 4).Bytes()
	case 11:
		q.Owners = [][]byte{pick(t, "an owner", anAgent, 4).Bytes(), pick(t, "another owner", anAgent, 4).Bytes()}
	case 12:
		q.All, q.EndedBefore = true, rapid.SampledFrom([]int64{0, begin + (c.now-begin)/2}).Draw(t, "ended before")
	case 13:
		q.Parked = true
	case 14:
		q.ReturnsTo = pick(t, "returns to", anAgent, 4).Bytes()
	case 15:
		q.Channel = conv.Channel(rapid.IntRange(1, 3).Draw(t, "channel"))
	case 16:
		q.Priority = new(rapid.Int32Range(0, 2).Draw(t, "priority"))
	case 17, 18:
		q.Sla, q.Now = listing.Sla(rapid.IntRange(1, 2).Draw(t, "sla")), c.now
	case 19:
		q.Commented = true
	case 22, 23:
		q.Merged = new(rapid.Bool().Draw(t, "merged"))
	case 20, 21:
		q.Choices = []*listing.Choices{{
			Key:    attributeKeys.Draw(t, "attribute"),
			Values: rapid.SliceOfN(attributeValues, 1, 2).Draw(t, "values"),
		}}
	case 9, 10:
		q.Figure = listing.Figure(rapid.IntRange(1, 3).Draw(t, "figure"))
	}
	if rapid.Bool().Draw(t, "count limit?") {
		q.CountLimit = rapid.Uint32Range(1, 5).Draw(t, "count limit")
	}
	for _, shard := range shards {
		q.Shards = append(q.Shards, uint32(shard))
	}
	return q
}

func (c *centre) ask(q *listing.Query) *listing.Page {
	p, err := c.index.Query(context.Background(), q)
	c.ok(err)
	if len(p.Shards) != len(shards) {
		c.t.Fatalf("%d shards answered", len(p.Shards))
	}
	return listing.Merge(q, p)
}

func same(t *rapid.T, got, want *listing.Row) {
	g, w := got.View, want.View
	if string(g.Id) != string(w.Id) || got.Rank != want.Rank || got.Missed != want.Missed || string(got.Owner) != string(want.Owner) || g.Status != w.Status || g.Route != w.Route ||
		g.Name != w.Name || g.Last.GetText() != w.Last.GetText() || g.Score != w.Score || g.RatedAt != w.RatedAt || g.Comment != w.Comment || string(g.Queue) != string(w.Queue) || g.EndedAt != w.EndedAt {
		t.Fatalf("listed %v\n  want %v", got, want)
	}
}

func TestListsAreWhatTheLogSays(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		c := newCentre(t)
		defer func() { _ = c.index.Close() }()
		defer func(first *centreconfig.Config) { config = first }(config)
		t.Repeat(map[string]func(*rapid.T){
			"happen": func(t *rapid.T) {
				for range 5 {
					c.happen(t)
				}
			},
			"close": c.closeSome,
			"move an agent": func(t *rapid.T) {
				agents := maps.Clone(config.Agents)
				agents[number(anAgent, 2)] = &centreconfig.Agent{Queues: []*centreconfig.Member{{Queue: pick(t, "queue", aQueue, 3).Bytes()}}}
				config = (&centreconfig.Config{Queues: config.Queues, Inboxes: config.Inboxes, Teams: config.Teams, Agents: agents}).Index()
			},
			"list": func(t *rapid.T) {
				c.t = t
				q := c.query(t)
				want, counts := c.model.list(q), c.counts(q)
				for {
					p := c.ask(q)
					if n := min(int(q.Limit), len(want)); len(p.Rows) != n || p.More != (len(want) > n) {
						t.Fatalf("%d rows, more %v; want %d of %d", len(p.Rows), p.More, n, len(want))
					}
					if got := [...]uint64{p.Total, p.Mine, p.Unassigned, p.All}; got != counts {
						t.Fatalf("counts %d, want %d", got, counts)
					}
					for n, r := range p.Rows {
						same(t, r, want[n])
					}
					if want = want[len(p.Rows):]; !p.More {
						return
					}
					last := p.Rows[len(p.Rows)-1]
					q.After = last.Position()
				}
			},
			"without a feed": func(t *rapid.T) {
				c.unfed = true
				for range 5 {
					c.happen(t)
				}
				for _, shard := range shards {
					c.ok(c.index.Reset(shard, pinned{c.model, shard}))
				}
				c.unfed = false
			},
			"restart": func(t *rapid.T) {
				c.t = t
				c.ok(c.index.Close())
				c.open()
			},
			"crash": func(t *rapid.T) {
				c.t = t
				after := c.fs.CrashClone(vfs.CrashCloneCfg{})
				c.ok(c.index.Close())
				c.fs = after
				c.open()
			},
			"error": func(t *rapid.T) {
				c.t = t
				c.follow(rapid.SampledFrom(shards).Draw(t, "shard"))
			},
			"lose": func(t *rapid.T) {
				c.t = t
				shard := rapid.SampledFrom(shards).Draw(t, "shard")
				c.ok(c.index.Drop(shard))
				c.follow(shard)
			},
		})
	})
}

// While pages are read, conversations change. Those that do not change are listed once.
func TestPagesWhileConversationsMove(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		c := newCentre(t)
		defer func() { _ = c.index.Close() }()
		for range 60 {
			c.happen(t)
		}
		c.closeSome(t)
		q := c.query(t)
		before := c.model.list(q)
		events, times := map[id.ID]int{}, map[id.ID]int{}
		for talk, log := range c.model.log {
			events[talk] = len(log)
		}
		for {
			p := c.ask(q)
			for _, r := range p.Rows {
				times[id.FromBytes(r.View.Id)]++
			}
			if !p.More {
				break
			}
			last := p.Rows[len(p.Rows)-1]
			q.After = last.Position()
			c.happen(t)
		}
		for _, r := range before {
			if talk := id.FromBytes(r.View.Id); len(c.model.log[talk]) == events[talk] && times[talk] != 1 {
				t.Fatalf("%s did not change and was listed %d times", talk, times[talk])
			}
		}
	})
}

// A page names the shards that it covers. A shard that was never read, or lacks events, would otherwise look as if it had fewer conversations.
func TestPagesNameTheShardsThatAreComplete(t *testing.T) {
	var behind []uint16
	x, err := list.Open(list.Options{Dir: "index", FS: vfs.NewMem(), Now: time.Now, CatchUp: func(context.Context) []uint16 { return behind }})
	if err != nil {
		t.Fatal(err)
	}
	defer x.Close()
	talk, m := talks[0], &model{log: map[id.ID][]journal.Event{}}
	shard, queue := shardOf(talk), number(aQueue, 1).Bytes()
	want := func(when string, rows, shards int) {
		t.Helper()
		p, err := x.Query(context.Background(), &listing.Query{Limit: 1, Queues: [][]byte{queue}, Shards: []uint32{uint32(shard)}})
		if err != nil || len(p.Rows) != rows || len(p.Shards) != shards {
			t.Errorf("%s: %d rows, %d complete shards, %v; want %d and %d", when, len(p.Rows), len(p.Shards), err, rows, shards)
		}
	}
	m.write(talk, event.System, begin, &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Queue: queue}}})
	want("a new index", 0, 0)
	if at, err := x.Cursor(shard); at != 0 || err != nil {
		t.Fatal(at, err)
	}
	want("no cursor", 0, 0)
	if err := x.Reset(shard, pinned{m, shard}); err != nil {
		t.Fatal(err)
	}
	want("read", 1, 1)
	behind = []uint16{shard}
	want("behind", 1, 0)
}

// one is an index of one shard with the model's events.
func one(t *testing.T, now *int64, m *model) *list.Index {
	t.Helper()
	x, err := list.Open(list.Options{Dir: "index", FS: vfs.NewMem(), Now: func() time.Time { return ms(*now) }})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = x.Close() })
	for _, shard := range shards {
		if err := x.Reset(shard, pinned{m, shard}); err != nil {
			t.Fatal(err)
		}
	}
	return x
}

func TestTheFirstEventOfAClosedConversationIsErased(t *testing.T) {
	now, talk, m := begin, talks[0], &model{log: map[id.ID][]journal.Event{}}
	queue := number(aQueue, 1).Bytes()
	m.write(talk, event.System, now, &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Queue: queue}}})
	m.write(talk, event.System, now, &conv.Event{Body: &conv.Event_Closed{Closed: &conv.Closed{}}})
	x := one(t, &now, m)
	data, err := event.Encode(&event.Event{Seq: 1, At: ms(now), Erased: "asked by the customer"})
	if err != nil {
		t.Fatal(err)
	}
	erased := feed.Change{Index: firstIndex + 3, Entity: ref(talk), Events: []journal.Event{{Seq: 1, Data: data}}}
	if err := x.Apply(shardOf(talk), erased.Index, []feed.Change{erased}); err != nil {
		t.Fatal(err)
	}
	p, err := x.Query(context.Background(), &listing.Query{Limit: 10, Queues: [][]byte{queue}, Shards: []uint32{uint32(shardOf(talk))}})
	if err != nil || p.Total != 1 || p.Rows[0].View.Status != conv.Status_CLOSED {
		t.Errorf("%v, %v; want the closed conversation once", p, err)
	}
}

// The files of the index do not contain the text of an erased conversation, neither that of its row nor that of its attributes.
func TestErasedTextLeavesTheFiles(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const secret = "q8Vz0kPw7rLxY"
		now, talk, m, fs := begin, talks[0], &model{log: map[id.ID][]journal.Event{}}, vfs.NewMem()
		x, err := list.Open(list.Options{Dir: "index", FS: fs, Now: func() time.Time { return ms(now) }})
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = x.Close() }()
		if err := x.Reset(shardOf(talk), pinned{m, shardOf(talk)}); err != nil {
			t.Fatal(err)
		}
		apply := func(body *conv.Event) {
			t.Helper()
			now += time.Minute.Milliseconds()
			c := m.write(talk, event.System, now, body)
			if err := x.Apply(shardOf(talk), c.Index, []feed.Change{c}); err != nil {
				t.Fatal(err)
			}
		}
		apply(&conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Name: secret}}})
		apply(&conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: "My name is " + secret}}})
		apply(&conv.Event{Body: &conv.Event_Closed{Closed: &conv.Closed{}}})
		if !contains(t, fs, "index", secret) {
			t.Fatal("the text is in no file: this test proves nothing")
		}
		apply(&conv.Event{Body: &conv.Event_Erased{Erased: &conv.Erase{}}})
		data, err := event.Encode(&event.Event{Seq: 2, At: ms(now), Erased: "on request", Body: &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{}}}})
		if err != nil {
			t.Fatal(err)
		}
		stone := feed.Change{Index: firstIndex + 9, Entity: ref(talk), Events: []journal.Event{{Seq: 2, Data: data}}}
		if err := x.Apply(shardOf(talk), stone.Index, []feed.Change{stone}); err != nil {
			t.Fatal(err)
		}
		time.Sleep(10 * time.Second)
		if contains(t, fs, "index", secret) {
			t.Error("a file still contains the text")
		}
	})
}

// contains reports whether a file below dir contains a text.
func contains(t *testing.T, fs vfs.FS, dir, text string) bool {
	t.Helper()
	names, err := fs.List(dir)
	if err != nil {
		t.Fatal(err)
	}
	return slices.ContainsFunc(names, func(n string) bool {
		f, err := fs.Open(fs.PathJoin(dir, n))
		if err != nil {
			return false // deleted meanwhile
		}
		defer f.Close()
		all, err := io.ReadAll(f)
		return err == nil && bytes.Contains(all, []byte(text))
	})
}

// If an event of a shard is missing, the shard is read again, also while another shard is being written.
func TestAnUnknownConversationHasTheShardReadAnew(t *testing.T) {
	now, m := begin, &model{log: map[id.ID][]journal.Event{}}
	x := one(t, &now, m)
	known, unknown := talks[0], talks[slices.IndexFunc(talks, func(c id.ID) bool { return shardOf(c) != shardOf(talks[0]) })]
	start := &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{}}}
	if err := x.Apply(shardOf(unknown), firstIndex+1, nil); err != nil { // not written yet
		t.Fatal(err)
	}
	m.write(unknown, event.System, now, start)
	lost := m.write(unknown, event.System, now, &conv.Event{Body: &conv.Event_Closed{Closed: &conv.Closed{}}})
	if err := x.Apply(shardOf(unknown), lost.Index, []feed.Change{lost}); err == nil {
		t.Error("an event of an unknown conversation was applied")
	}
	now += time.Minute.Milliseconds()
	change := m.write(known, event.System, now, start)
	if err := x.Apply(shardOf(known), change.Index, []feed.Change{change}); err != nil {
		t.Fatal(err)
	}
	if at, err := x.Cursor(shardOf(unknown)); at != 0 || err != nil {
		t.Errorf("the cursor is at %d, %v; want none", at, err)
	}
}
