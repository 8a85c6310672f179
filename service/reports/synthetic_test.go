package reports_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"parley/engine/id"
	"parley/engine/synthetic"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

// traffic is a queue, an inbox and an agent, whose names have the word Ghost.
type traffic struct{ queue, inbox, agent id.ID }

func (x traffic) create(admin *Client) (queue, inbox string) {
	type object = map[string]any
	queue, inbox = id.Format(id.Queue, x.queue), id.Format(id.Inbox, x.inbox)
	pool := Do[protocol.ConfigOK](admin, "config", object{}).Pools[0].ID
	Do[any](admin, "put_queue", object{"id": queue, "name": "Ghost queue", "pool": pool})
	Do[any](admin, "put_inbox", object{
		"id": inbox, "name": "Ghost inbox", "queue": queue, "style": "live", "anonymous": true, "retention_days": 1,
	})
	if !x.agent.IsZero() {
		Do[any](admin, "put_agent", object{
			"id": id.Format(id.Agent, x.agent), "name": "Ghost agent", "login": "ghost", "role": "agent",
			"queues": []object{{"queue": queue}},
		})
	}
	return queue, inbox
}

// The same chat takes place with ordinary identifiers, which shows that each answer would have it, and with those of
// a load test.
func TestALoadTestCountsNowhere(t *testing.T) {
	marked := func(n uint64) id.ID { return id.ForLoadTest(false, 1, n) }
	for name, x := range map[string]traffic{
		"real":      {id.ID{7, 1}, id.ID{7, 2}, id.ID{7, 3}},
		"load test": {marked(1), marked(2), marked(3)},
	} {
		t.Run(name, func(t *testing.T) {
			Run(t, func(t *testing.T, r *Centre) {
				admin, since := r.As(service.Administrator), time.Now().UnixMilli()
				queue, inbox := x.create(admin)
				agent := r.SignIn(x.agent)
				r.Node.Connect(x.agent)
				Do[any](agent, "presence", protocol.SetPresence{State: "accepting"})
				start := protocol.Start{Name: "Ghost customer", Text: "Ghost text"}
				conv := protocol.OfConv{Conv: Do[protocol.StartOK](r.VisitorOf(inbox, 1), "start", start).Conv}
				r.Pass(time.Second)
				Do[any](agent, "accept", protocol.OfOffer{Conv: conv.Conv, Offer: offerTo(r, x.agent, conv.Conv)})
				r.Pass(time.Second)
				if len(Do[protocol.ListOK](admin, "list", protocol.List{Queue: queue, Ended: new(false)}).Rows) != 1 {
					t.Error("the cleanup of a load test does not find an open conversation")
				}
				Do[any](agent, "resolve", conv)
				r.Pass(5 * time.Second)

				until := time.Now().UnixMilli()
				has := func(word, command string, body any) bool {
					answer := admin.Call(command, body)
					if answer.Error != nil {
						t.Fatalf("%s: %s", command, answer)
					}
					return strings.Contains(answer.String(), word)
				}
				counts := func(metric, by string) bool {
					q := protocol.Report{Metric: metric, By: by, Since: since, Until: until}
					rows := Do[protocol.ReportOK](admin, "report", q).Rows
					return slices.ContainsFunc(rows, func(row protocol.ReportRow) bool {
						return row.Count > 0 || row.Of != nil && *row.Of > 0
					})
				}
				day := Do[protocol.IntradayOK](admin, "intraday", protocol.Intraday{})
				tables := protocol.ExportTables{StatesSince: since}
				states := protocol.ExportTables{After: Do[protocol.ExportTablesOK](admin, "export_tables", tables).Next}
				for what, got := range map[string]bool{
					"volume":            counts("volume", ""),
					"service level":     counts("service_level", "queue"),
					"handle time":       counts("handling", "agent"),
					"repeat contacts":   counts("repeat_contacts", ""),
					"occupancy":         counts("occupancy", ""),
					"arrivals of today": slices.ContainsFunc(day.Intervals, hasArrivals),
					"changes of today":  has("Ghost", "intraday", protocol.Intraday{}),
					"states":            has("Ghost", "states", protocol.States{Since: since, Until: until}),
					"rows of tables":    has(conv.Conv, "export_tables", tables),
					"names of tables":   has("Ghost", "export_tables", tables),
					"states of tables":  has(id.Format(id.Agent, x.agent), "export_tables", states),
					"conversations":     has("Ghost", "export_conversations", protocol.ExportPage{}),
					"customers":         has("Ghost", "export_customers", protocol.ExportPage{}),
					"list":              has(conv.Conv, "list", protocol.List{}),
					"total of the list": Do[protocol.ListOK](admin, "list", protocol.List{}).Total > 0,
					"search":            has(conv.Conv, "search", protocol.Search{Query: "Ghost"}),
				} {
					if want := name == "real"; got != want {
						t.Errorf("%s: %v, want %v", what, got, want)
					}
				}

				r.Skip(49 * time.Hour)
				if erased, err := r.Node.Eraser.EraseExpired(t.Context()); erased != 1 || err != nil {
					t.Errorf("the retention period erases %d conversations: %v", erased, err)
				}
			})
		})
	}
}

func hasArrivals(i protocol.IntradayInterval) bool { return i.Arrivals > 0 }

func TestNobodySeesTheProbeWait(t *testing.T) {
	for name, x := range map[string]traffic{
		"real":  {queue: id.ID{7, 1}, inbox: id.ID{7, 2}},
		"probe": {queue: synthetic.ProbeQueue, inbox: synthetic.ProbeInbox(5)},
	} {
		t.Run(name, func(t *testing.T) {
			Run(t, func(t *testing.T, r *Centre) {
				admin := r.As(service.Administrator)
				_, inbox := x.create(admin)
				Do[any](r.VisitorOf(inbox, 1), "start", protocol.Start{Name: "Ghost", Text: "Ghost text"})
				r.Pass(5 * time.Second)
				for command, body := range map[string]any{
					"list": protocol.List{Ended: new(false)}, "search": protocol.Search{Query: "Ghost"},
					"short_config": protocol.Empty{},
				} {
					answer := admin.Call(command, body)
					if answer.Error != nil || strings.Contains(answer.String(), "Ghost") != (name == "real") {
						t.Errorf("%s: %s", command, answer)
					}
				}
			})
		})
	}
}
