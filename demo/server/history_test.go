package server_test

import (
	"context"
	"crypto/rand"
	"log/slog"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/bench/fixture"
	"parley/client"
	"parley/demo"
	"parley/demo/history"
	"parley/demo/server"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/node"
	"parley/node/config"
	"parley/node/listen"
)

// The history is in the reports and the search, its conversations and customers can be opened, and the centre goes on from it.
func TestACentreGoesOnFromItsHistory(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	ctx, conf := t.Context(), config.Default()
	conf.Data, conf.Limits.DiskReserve = t.TempDir(), 0
	o := node.Options{Config: conf, Now: time.Now, Rand: rand.Reader, FS: vfs.NewMem(), Logger: slog.New(slog.DiscardHandler)}
	must(server.WriteHistory(ctx, o))
	var err error
	o.Clients, err = listen.TCP(conf.Bind, 0, "--port", false)
	must(err)
	n, err := node.Start(ctx, o)
	must(err)
	t.Cleanup(func() { must(n.Stop()) })
	_, err = server.NewSite(o.Logger).Open(ctx, n, server.SiteOptions{History: true, Elapsed: func() time.Duration { return 0 }})
	must(err)
	// CatchUp does not wait for a shard that the reports have put off until the node had its configuration.
	waiting, cancel := context.WithTimeout(ctx, 10*time.Minute) // the race detector slows indexing greatly
	defer cancel()
	for _, index := range []string{"reports", "search", "audit"} {
		for len(n.Core().Feed.CatchUp(waiting, index)) > 0 {
			must(waiting.Err())
		}
	}
	url := n.Addresses().URL
	signIn := func(p demo.Person) string {
		link, err := n.SignInLink(ctx, p.ID)
		must(err)
		token, err := fixture.Administrator(ctx, url, link)
		must(err)
		return token
	}
	ines, now := signIn(demo.People[2]), time.Now().UnixMilli()
	week := now - 7*24*time.Hour.Milliseconds()

	lastWeek := history.Begin(time.UnixMilli(now)).AddDate(0, 0, 7)
	checkStory(t, lastWeek, func(q protocol.Report) []protocol.ReportRow {
		var ok protocol.ReportOK
		must(client.REST(ctx, url, ines, "report", q, &ok))
		return ok.Rows
	})
	var canned struct{ Answers []any }
	must(client.REST(ctx, url, ines, "answers", struct{}{}, &canned))
	if len(canned.Answers) != len(demo.CannedResponses()) {
		t.Errorf("%d canned responses", len(canned.Answers))
	}

	var report protocol.ReportOK
	must(client.REST(ctx, url, ines, "report", protocol.Report{Metric: "volume", By: "queue", Since: week, Until: now}, &report))
	if len(report.Rows) != 3 || report.Rows[0].Count < 100 || report.Partial {
		t.Errorf("conversations by queue: %+v", report)
	}
	must(client.REST(ctx, url, ines, "report", protocol.Report{Metric: "occupancy", By: "agent", Since: week, Until: now}, &report))
	if len(report.Rows) != 8 || report.Rows[0].Count == 0 || report.Rows[0].Count >= *report.Rows[0].Of || report.Partial {
		t.Errorf("occupancy by agent: %+v", report)
	}
	var states protocol.StatesOK
	must(client.REST(ctx, url, ines, "states", protocol.States{Since: week, Until: now}, &states))
	if len(states.Agents) != 8 {
		t.Errorf("%d agents have worked", len(states.Agents))
	}
	var found struct{ Hits []protocol.Hit }
	must(client.REST(ctx, url, ines, "search", map[string]any{"query": "voucher"}, &found))
	if len(found.Hits) == 0 {
		t.Fatal("the search finds nothing")
	}
	var suggested protocol.SuggestOK
	must(client.REST(ctx, url, ines, "suggest", map[string]any{"text": "my tent pole broke"}, &suggested))
	if len(suggested.Articles) == 0 || suggested.Articles[0].Title != "Repairs and spare parts" {
		t.Errorf("suggested articles: %+v", suggested)
	}
	var old struct{ Row protocol.Row }
	must(client.REST(ctx, url, ines, "find", map[string]any{"number": found.Hits[0].Number}, &old))
	var why protocol.WhyOK
	must(client.REST(ctx, url, ines, "why", map[string]any{"conv": old.Row.Conv}, &why))
	var card struct{ Conversations []any }
	must(client.REST(ctx, url, ines, "card", map[string]any{"contact": old.Row.Contact}, &card))
	if why.Text == "" || len(card.Conversations) == 0 {
		t.Errorf("why: %+v, customer: %+v", why, card)
	}

	signIn(demo.People[0]) // Marta's log goes on
	var started struct{ Number uint64 }
	must(client.REST(ctx, url, client.Visitor(id.Format(id.Inbox, demo.OpenInbox), client.NewSecret()), "start", map[string]any{"text": "Hello"}, &started))
	if started.Number <= old.Row.Number {
		t.Errorf("a new conversation has the number %d, and an old one %d", started.Number, old.Row.Number)
	}
}
