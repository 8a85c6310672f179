package search

import (
	"context"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	index "github.com/blevesearch/bleve_index_api"
	"pgregory.net/rapid"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
)

// Totals and pages are those of a look at every conversation, whatever the viewer, the shards, the times and the drafts. The index is large
// enough for all levels of periods and for both kinds of sets.
func TestScanFindsWhatALookAtEverythingFinds(t *testing.T) {
	const count, queues, agents = 7000, 4, 6
	dice := rand.New(rand.NewPCG(1, 2))
	queue, agent := func(n int) id.ID { return id.ID{'q', byte(n)} }, func(n int) id.ID { return id.ID{'a', byte(n)} }
	config := &centre.Config{Settings: &centre.Settings{}, Queues: map[id.ID]*centre.Queue{}, Agents: map[id.ID]*centre.Agent{}}
	for n := range agents { // agent n is a member of n queues
		a := &centre.Agent{Id: agent(n).Bytes(), Role: centre.Role_AGENT}
		for q := range min(n, queues) {
			config.Queues[queue(q)], a.Queues = &centre.Queue{Id: queue(q).Bytes()}, append(a.Queues, &centre.Member{Queue: queue(q).Bytes(), Rank: 1})
		}
		config.Agents[agent(n)] = a
	}
	config = config.Index()
	x, err := open(Options{Now: time.Now})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = x.Close() }()
	all, shardOf := make([]*dialogue, count), func(n int) uint16 { return uint16(1 + n%3) }
	inboxes := [][]byte{id.ID{15: 1}.Bytes(), id.ID{15: 2}.Bytes(), nil}
	write := func(from, to int) {
		batch := index.NewBatch()
		for n := from; n < to; n++ {
			d := said(n, []string{"hello", "hello", "hello help", "other"}[dice.IntN(4)])
			d.view.StartedAt = 1<<40 + dice.Int64N(1<<(1+dice.IntN(34))) // many are close together, or equal
			d.view.LastAt = d.view.StartedAt + dice.Int64N(1<<dice.IntN(30))
			d.view.Status, d.view.LastAgent, d.readers = conv.Status_CLOSED, agent(dice.IntN(agents)).Bytes(), []id.ID{agent(dice.IntN(agents))}
			if q := dice.IntN(queues + 1); q < queues {
				d.view.Queue = queue(q).Bytes()
			}
			d.view.Inbox = inboxes[dice.IntN(2)*dice.IntN(3)]
			if dice.IntN(50) == 0 {
				d.view.DeletedAt = 1
			}
			all[n] = d
			batch.Update(d.document(shardOf(n), vocabulary{}))
		}
		if err := x.open.store.Batch(batch); err != nil {
			t.Fatal(err)
		}
	}
	write(0, count)
	write(0, 500)
	x.load()
	rapid.Check(t, func(t *rapid.T) {
		some := func(name string) *dialogue { return all[rapid.IntRange(0, count-1).Draw(t, name)] }
		viewer, word := agent(rapid.IntRange(0, agents-1).Draw(t, "viewer")), rapid.SampledFrom([]string{"", "hel", "help"}).Draw(t, "word")
		q := &listing.Search{Viewer: viewer.Bytes(), Clauses: []*listing.Clause{{Text: word, Begun: true}}}
		q.Inboxes, q.ExcludedInboxes = inboxes[:rapid.IntRange(0, 2).Draw(t, "inboxes")], inboxes[1:rapid.IntRange(1, 2).Draw(t, "excluded")]
		if rapid.Bool().Draw(t, "has since") {
			q.Since = some("since").active()
		}
		if rapid.Bool().Draw(t, "has until") {
			q.Until = some("until").view.StartedAt
		}
		if rapid.Bool().Draw(t, "has after") {
			d := some("after")
			q.After = &listing.Position{Rank: -d.active(), Conversation: d.view.Id}
		}
		fresh := &overlay{documents: map[id.ID]*recent{}} // of conversations that are deleted by now
		for _, d := range all[:rapid.SampledFrom([]int{0, 10, 3000}).Draw(t, "drafts")] {
			fresh.documents[id.FromBytes(d.view.Id)], fresh.ids = &recent{scope: scope(d.view)}, append(fresh.ids, string(d.view.Id))
		}
		top := &page{search: q, most: rapid.IntRange(1, 200).Draw(t, "most"), shards: [id.MaxShards]bool{1: true, 2: rapid.Bool().Draw(t, "shard 2"), 3: true}}
		if err := x.scan(context.Background(), planOf(q, nil), fresh, config, top); err != nil {
			t.Fatal(err)
		}
		var want []record
		total := 0
		for n, d := range all {
			r := record{id: id.FromBytes(d.view.Id), started: d.view.StartedAt, active: d.active(), shard: shardOf(n)}
			if n < len(fresh.ids) || !d.findable() || !top.selects(&r) || !q.Covers(d.view.Inbox) || !strings.Contains(d.messages[0].text, word) ||
				d.readers[0] != viewer && !conversation.SeenBy(d.view, config, viewer) {
				continue
			}
			if total++; q.After == nil || compare(r, record{active: -q.After.Rank, id: id.FromBytes(q.After.Conversation)}) > 0 {
				want = append(want, r)
			}
		}
		slices.SortFunc(want, compare)
		if want = want[:min(len(want), top.most)]; top.total != total || !slices.Equal(top.records, want) {
			t.Fatalf("%d of %d hits, want %d of %d, or other ones", len(top.records), top.total, len(want), total)
		}
	})
}

// Texts that cannot match are not analysed for an excerpt. A form that only the analysis recognises is marked all the same.
func TestExcerpts(t *testing.T) {
	d := said(1, "I sell shirts in two cities")
	d.messages = append(d.messages, message{seq: 2, text: "Ｐａｒｃｅｌ 12 34 56"}, message{seq: 3, text: "\u06a9\u062a\u0627\u0628"}, message{seq: 4, text: "Thanks"})
	for word, seq := range map[string]uint64{"shirt": 1, "city": 1, "parcel": 2, "123456": 2, "\u0643\u062a\u0627\u0628": 3} {
		var h listing.Hit
		if d.excerpt(planOf(&listing.Search{Clauses: []*listing.Clause{{Text: word}}}, []string{"en"}), strings.TrimSpace, &h); h.Seq != seq || len(h.Marks) != 2 {
			t.Errorf("%s: %v", word, &h)
		}
	}
}
