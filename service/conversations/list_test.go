package gateway_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/service"
)

// withLists runs a test in a bubble on a node with the index of conversations.
func withLists(t *testing.T, f func(r *rig)) {
	t.Helper()
	bubble(t, func(t *testing.T) { f(newRigWithLists(t)) })
}

func newRigWithLists(t *testing.T) *rig {
	t.Helper()
	n := gatewaytest.Start(t, gatewaytest.Options{Lists: true})
	r := newRigOn(t, n)
	r.backend = n
	return r
}

// A value that is not allowed is refused, and the message contains the field.
func TestListRefusesWhatMakesNoSense(t *testing.T) {
	withLists(t, func(r *rig) {
		agent := r.as(service.Agent)
		must[protocol.StartOK](t, r.call(visitor(1), "start", protocol.Start{Text: "Hello"}))
		cursor := must[protocol.ListOK](t, r.call(agent, "list", protocol.List{})).Rows[0].Cursor
		for field, body := range map[string]string{
			"limit": `{"limit":0}`, "sort": `{"sort":"oldest"}`, "status": `{"status":"status_unset"}`, "queue": `{"queue":"cnv_1"}`, "owner": `{"owner":"ana"}`,
			"contact": `{"contact":"x"}`, "since": `{"since":-1}`, "count_limit": `{"count_limit":-1}`, "score": `{"score":"great"}`, "rated_since": `{"rated_since":-1}`, "until": `{"until":-1}`, "after": fmt.Sprintf(`{"sort":"started","after":%q}`, cursor),
		} {
			if a := r.call(agent, "list", []byte(body)); a.code() != protocol.Invalid || !strings.Contains(string(a.body), "The value of "+field) {
				t.Errorf("%s: %s", body, a.body)
			}
		}
		if a := r.call(agent, "list", []byte(`{"limit":201}`)); a.code() != protocol.Invalid {
			t.Errorf("a limit of 201: %s", a.body)
		}
	})
}

func TestListInPages(t *testing.T) {
	withLists(t, func(r *rig) {
		want := map[string]bool{}
		for n := range byte(5) {
			want[must[protocol.StartOK](t, r.call(visitor(n+1), "start", protocol.Start{Text: "Hello", Name: fmt.Sprint("Customer ", n)})).Conv] = true
		}
		for _, sort := range []string{"", "activity", "started", "unanswered"} {
			q, got, limit := protocol.List{Sort: sort}, map[string]bool{}, 2
			q.Limit = &limit
			for more := true; more; {
				page := must[protocol.ListOK](t, r.call(r.as(service.Agent), "list", q))
				for _, row := range page.Rows {
					got[row.Conv] = true
				}
				if more = page.More; page.Total != len(want) || more != (len(got) < len(want)) || len(page.Rows) == 0 {
					t.Fatalf("sort %q: %d rows of %d, more %v", sort, len(got), page.Total, more)
				}
				q.After = page.Rows[len(page.Rows)-1].Cursor
			}
		}
		page := must[protocol.ListOK](t, r.call(r.as(service.Agent), "list", protocol.List{CountLimit: 3}))
		if len(page.Rows) != 5 || page.Total != 3 || page.Counts != (protocol.Counts{Unassigned: 3, All: 3}) {
			t.Errorf("with count_limit 3: %d rows of %d, %+v", len(page.Rows), page.Total, page.Counts)
		}
	})
}

func TestListsShowLabelsAndPriority(t *testing.T) {
	withLists(t, func(r *rig) {
		label := id.Format(id.Label, id.ID{15: 1})
		must[protocol.VersionOK](t, r.call(r.as(service.Administrator), "put_label", protocol.PutLabel{Label: protocol.Label{ID: label, Name: "Refund"}}))
		c := must[protocol.StartOK](t, r.call(visitor(1), "start", protocol.Start{Text: "Hello"})).Conv
		must[protocol.Empty](t, r.call(r.as(service.Agent), "label", protocol.Relabel{Described: protocol.Described{Conv: c}, Add: []string{label}}))
		must[protocol.Empty](t, r.call(r.as(service.Agent), "set_priority", protocol.SetPriority{Conv: c, Priority: "urgent"}))
		row := must[protocol.ListOK](t, r.call(r.as(service.Agent), "list", protocol.List{})).Rows[0]
		if !slices.Equal(row.Labels, []string{label}) || row.Priority != "urgent" {
			t.Errorf("labels %v, priority %q", row.Labels, row.Priority)
		}
	})
}

// Agents see the conversations of their queues, and supervisors those of all queues or of their own, depending on their
// access. Every supervisor sees those of a queue without members.
func TestListsByMembership(t *testing.T) {
	withLists(t, func(r *rig) {
		must[protocol.StartOK](t, r.call(visitor(1), "start", protocol.Start{Text: "Hello"}))
		listed := func(role service.Role) int {
			return must[protocol.ListOK](t, r.call(r.as(role), "list", protocol.List{})).Total
		}
		dismiss := func(who ...id.ID) {
			for _, a := range gatewaytest.People() {
				if slices.Contains(who, id.FromBytes(a.Id)) {
					a.Queues = nil
				}
				if a.Role == centre.Role_ADMINISTRATOR {
					a.Access = "own_queues"
				}
				r.backend.Put(a)
			}
		}
		for _, c := range []struct {
			name                             string
			no                               []id.ID
			agent, supervisor, administrator int
		}{
			{"members all", nil, 1, 1, 1},
			{"only an agent is a member", []id.ID{gatewaytest.Bo, gatewaytest.Sofia, gatewaytest.Adam}, 1, 1, 0},
			{"nobody is", []id.ID{gatewaytest.Ana, gatewaytest.Bo, gatewaytest.Sofia, gatewaytest.Adam}, 0, 1, 1},
		} {
			dismiss(c.no...)
			if a, s, d := listed(service.Agent), listed(service.Supervisor), listed(service.Administrator); a != c.agent || s != c.supervisor || d != c.administrator {
				t.Errorf("%s: agent %d, supervisor %d, administrator %d", c.name, a, s, d)
			}
		}
	})
}

// Conversations of a queue without members are listed exactly for those who may read them: members of the fallback queue while
// they are open, and members of the inbox's queue after they have ended.
func TestListsShowWhatMayBeRead(t *testing.T) {
	withLists(t, func(r *rig) {
		ended := must[protocol.StartOK](t, r.call(visitor(1), "start", protocol.Start{Text: "Hello"})).Conv
		must[protocol.Empty](t, r.call(visitor(1), "end", protocol.OfConv{Conv: ended}))
		open := must[protocol.StartOK](t, r.call(visitor(2), "start", protocol.Start{Text: "Hello"})).Conv

		fallback, entry := id.ID{1: 2, 15: 2}, id.ID{1: 2, 15: 3}
		for _, c := range []*cfg.Command{
			{Body: &cfg.Command_PutQueue{PutQueue: &centre.Queue{Id: fallback.Bytes(), Name: "Fallback", Pool: gatewaytest.Pool.Bytes()}}},
			{Body: &cfg.Command_PutQueue{PutQueue: &centre.Queue{Id: entry.Bytes(), Name: "Entry", Pool: gatewaytest.Pool.Bytes()}}},
			{Body: &cfg.Command_PutQueue{PutQueue: &centre.Queue{Id: gatewaytest.Queue.Bytes(), Name: "Support", Pool: gatewaytest.Pool.Bytes(), Fallback: fallback.Bytes()}}},
			{Body: &cfg.Command_PutInbox{PutInbox: &centre.Inbox{Id: gatewaytest.Inbox.Bytes(), Name: "Shop", Queue: entry.Bytes(), Anonymous: true, Style: centre.Style_LIVE_RETURN}}},
		} {
			r.backend.Do(event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, c)
		}
		people := gatewaytest.People()
		for i, queue := range []id.ID{fallback, entry, {}, {}} { // Ana and Bo; the others are not members
			people[i].Queues = nil
			if !queue.IsZero() {
				people[i].Queues = []*centre.Member{{Queue: queue.Bytes(), Rank: 1}}
			}
		}
		r.backend.Put(people...)

		check := func(when string) {
			t.Helper()
			for who, want := range map[id.ID][]string{gatewaytest.Ana: {open}, gatewaytest.Bo: {ended}, gatewaytest.Sofia: {ended, open}} {
				bearer := "Bearer " + r.token(who)
				l := must[protocol.ListOK](t, r.call(bearer, "list", protocol.List{}))
				if l.Total != len(want) || len(l.Rows) != len(want) {
					t.Errorf("%s, %v: %d rows of %d, want %d", when, who, len(l.Rows), l.Total, len(want))
				}
				for _, c := range []string{ended, open} {
					listed := slices.ContainsFunc(l.Rows, func(row protocol.ListRow) bool { return row.Conv == c })
					reads := r.call(bearer, "view", protocol.OfConv{Conv: c}).status == 200
					if may := slices.Contains(want, c); listed != may || reads != may {
						t.Errorf("%s, %v: listed %v, read %v, want %v", when, who, listed, reads, may)
					}
				}
			}
		}
		check("in memory")
		time.Sleep(15 * time.Second)
		must[protocol.SendOK](t, r.call(visitor(2), "send", protocol.Send{Conv: open, Text: "Anybody?"})) // the index is updated with the next change
		check("on disk")
	})
}

// Conversations that ended before an agent had them can be listed, and those that a customer left after an agent did are not
// among them.
func TestListOfAbandonedConversations(t *testing.T) {
	withLists(t, func(r *rig) {
		start := func(customer byte) string {
			return must[protocol.StartOK](t, r.call(visitor(customer), "start", protocol.Start{Text: "Hello"})).Conv
		}
		abandoned, served := start(1), start(2)
		start(3)
		must[protocol.Empty](t, r.call(visitor(1), "end", protocol.OfConv{Conv: abandoned}))
		r.backend.Connect(gatewaytest.Ana)
		must[protocol.Empty](t, r.call(r.as(service.Agent), "pick", protocol.OfConv{Conv: served}))
		must[protocol.Empty](t, r.call(r.as(service.Agent), "unassign", protocol.OfConv{Conv: served}))
		must[protocol.Empty](t, r.call(visitor(2), "end", protocol.OfConv{Conv: served}))
		if l := must[protocol.ListOK](t, r.call(r.as(service.Agent), "list", protocol.List{Abandoned: true})); l.Total != 1 || l.Rows[0].Conv != abandoned {
			t.Errorf("%d listed: %v", l.Total, l.Rows)
		}
	})
}

// The wall of supervisors shows the bad ratings of a day, and the share of the good ones. A customer who rates again counts once,
// with the last score.
func TestListOfRatedConversations(t *testing.T) {
	withLists(t, func(r *rig) {
		rated := func(customer byte, score, comment string) string {
			c := must[protocol.StartOK](t, r.call(visitor(customer), "start", protocol.Start{Text: "Hello"})).Conv
			must[protocol.Empty](t, r.call(r.as(service.Agent), "pick", protocol.OfConv{Conv: c}))
			must[protocol.SendOK](t, r.call(r.as(service.Agent), "send", protocol.Send{Conv: c, Text: "Hello."}))
			must[protocol.Empty](t, r.call(visitor(customer), "end", protocol.OfConv{Conv: c}))
			must[protocol.Empty](t, r.call(visitor(customer), "rate", protocol.Rate{Conv: c, Score: score, Comment: comment}))
			return c
		}
		r.backend.Connect(gatewaytest.Ana)
		rated(1, "bad", "Yesterday")
		time.Sleep(time.Hour)
		today := time.Now().UnixMilli()
		r.backend.Connect(gatewaytest.Ana)
		rated(2, "good", "")
		bad := rated(3, "fine", "")
		must[protocol.Empty](t, r.call(visitor(3), "rate", protocol.Rate{Conv: bad, Score: "bad", Comment: strings.Repeat("é", 300)}))
		must[protocol.StartOK](t, r.call(visitor(4), "start", protocol.Start{Text: "Hello"}))

		for score, want := range map[string]int{"": 2, "good": 1, "fine": 0, "bad": 1} {
			l := must[protocol.ListOK](t, r.call(r.as(service.Supervisor), "list", protocol.List{Score: score, RatedSince: today}))
			if l.Total != want {
				t.Errorf("score %q: %d listed, want %d", score, l.Total, want)
			}
			if score == "bad" && (l.Rows[0].Conv != bad || l.Rows[0].RatedAt < today || l.Rows[0].Comment != strings.Repeat("é", 200)) {
				t.Errorf("%+v", l.Rows[0])
			}
		}
		if l := must[protocol.ListOK](t, r.call(r.as(service.Supervisor), "list", protocol.List{Score: "bad"})); l.Total != 2 {
			t.Errorf("%d bad ratings of all days", l.Total)
		}
	})
}
