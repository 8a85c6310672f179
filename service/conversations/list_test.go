package conversations_test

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
	. "parley/node/nodetest"
	"parley/service"
)

// A value that is not allowed is refused, and the message contains the field.
func TestListRefusesWhatMakesNoSense(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		agent := r.As(service.Agent)
		Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "Hello"})
		cursor := Do[protocol.ListOK](agent, "list", protocol.List{}).Rows[0].Cursor
		for field, body := range map[string]string{
			"limit": `{"limit":0}`, "sort": `{"sort":"oldest"}`, "status": `{"status":"status_unset"}`, "queue": `{"queue":"cnv_1"}`, "owner": `{"owner":"ana"}`,
			"channel": `{"channel":"fax"}`, "priority": `{"priority":"top"}`, "sla": `{"sla":"met"}`,
			"contact": `{"contact":"x"}`, "since": `{"since":-1}`, "count_limit": `{"count_limit":-1}`, "score": `{"score":"great"}`, "rated_since": `{"rated_since":-1}`, "until": `{"until":-1}`, "after": fmt.Sprintf(`{"sort":"started","after":%q}`, cursor),
		} {
			if a := agent.Call("list", []byte(body)); a.Code() != protocol.Invalid || !strings.Contains(string(a.Body), "The value of "+field) {
				t.Errorf("%s: %s", body, a.Body)
			}
		}
		if a := agent.Call("list", []byte(`{"limit":201}`)); a.Code() != protocol.Invalid {
			t.Errorf("a limit of 201: %s", a.Body)
		}
	})
}

func TestListInPages(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		want := map[string]bool{}
		for n := range byte(5) {
			want[Do[protocol.StartOK](r.Visitor(n+1), "start", protocol.Start{Text: "Hello", Name: fmt.Sprint("Customer ", n)}).Conv] = true
		}
		for _, sort := range []string{"", "activity", "started", "unanswered"} {
			q, got, limit := protocol.List{Sort: sort}, map[string]bool{}, 2
			q.Limit = &limit
			for more := true; more; {
				page := Do[protocol.ListOK](r.As(service.Agent), "list", q)
				for _, row := range page.Rows {
					got[row.Conv] = true
				}
				if more = page.More; page.Total != len(want) || more != (len(got) < len(want)) || len(page.Rows) == 0 {
					t.Fatalf("sort %q: %d rows of %d, more %v", sort, len(got), page.Total, more)
				}
				q.After = page.Rows[len(page.Rows)-1].Cursor
			}
		}
		page := Do[protocol.ListOK](r.As(service.Agent), "list", protocol.List{CountLimit: 3})
		if len(page.Rows) != 5 || page.Total != 3 || page.Counts != (protocol.Counts{Unassigned: 3, All: 3}) {
			t.Errorf("with count_limit 3: %d rows of %d, %+v", len(page.Rows), page.Total, page.Counts)
		}
	})
}

func TestListsShowLabelsAndPriority(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		label := id.Format(id.Label, id.ID{15: 1})
		Do[protocol.VersionOK](r.As(service.Administrator), "put_label", protocol.PutLabel{ID: label, Name: "Refund"})
		c := Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "Hello"}).Conv
		Do[protocol.Empty](r.As(service.Agent), "label", protocol.Relabel{Conv: c, Add: []string{label}})
		Do[protocol.Empty](r.As(service.Agent), "set_priority", protocol.SetPriority{Conv: c, Priority: "urgent"})
		row := Do[protocol.ListOK](r.As(service.Agent), "list", protocol.List{}).Rows[0]
		if !slices.Equal(row.Labels, []string{label}) || row.Priority != "urgent" {
			t.Errorf("labels %v, priority %q", row.Labels, row.Priority)
		}
		for body, want := range map[*protocol.List]int{{Priority: "urgent"}: 1, {Priority: "normal"}: 0, {Channel: "web"}: 1, {Channel: "email"}: 0} {
			if got := Do[protocol.ListOK](r.As(service.Agent), "list", *body).Total; got != want {
				t.Errorf("%+v: %d conversations, want %d", *body, got, want)
			}
		}
	})
}

// Agents see the conversations of their queues, and supervisors those of all queues or of their own, depending on their
// access. That holds for a queue without members too.
func TestListsByMembership(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "Hello"})
		listed := func(role service.Role) int {
			return Do[protocol.ListOK](r.As(role), "list", protocol.List{}).Total
		}
		dismiss := func(who ...id.ID) {
			for _, a := range gatewaytest.People() {
				if slices.Contains(who, id.FromBytes(a.Id)) {
					a.Queues = nil
				}
				if a.Role == centre.Role_ADMINISTRATOR {
					a.Access = "own_queues"
				}
				r.Node.Put(a)
			}
		}
		for _, c := range []struct {
			name                             string
			no                               []id.ID
			agent, supervisor, administrator int
		}{
			{"members all", nil, 1, 1, 1},
			{"only an agent is a member", []id.ID{gatewaytest.Bo, gatewaytest.Sofia, gatewaytest.Adam}, 1, 1, 0},
			{"nobody is", []id.ID{gatewaytest.Ana, gatewaytest.Bo, gatewaytest.Sofia, gatewaytest.Adam}, 0, 1, 0},
		} {
			dismiss(c.no...)
			if a, s, d := listed(service.Agent), listed(service.Supervisor), listed(service.Administrator); a != c.agent || s != c.supervisor || d != c.administrator {
				t.Errorf("%s: agent %d, supervisor %d, administrator %d", c.name, a, s, d)
			}
		}
	})
}

// Conversations of a queue without members are listed exactly for those who may read them: members of the fallback queue once
// they have moved there. An ended one stays in its queue, and the members of its inbox's queue do not get it.
func TestListsShowWhatMayBeRead(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		ended := Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "Hello"}).Conv
		Do[protocol.Empty](r.Visitor(1), "end", protocol.OfConv{Conv: ended})
		open := Do[protocol.StartOK](r.Visitor(2), "start", protocol.Start{Text: "Hello"}).Conv

		fallback, entry := id.ID{1: 2, 15: 2}, id.ID{1: 2, 15: 3}
		for _, c := range []*cfg.Command{
			{Body: &cfg.Command_PutQueue{PutQueue: &centre.Queue{Id: fallback.Bytes(), Name: "Fallback", Pool: gatewaytest.Pool.Bytes()}}},
			{Body: &cfg.Command_PutQueue{PutQueue: &centre.Queue{Id: entry.Bytes(), Name: "Entry", Pool: gatewaytest.Pool.Bytes()}}},
			{Body: &cfg.Command_PutQueue{PutQueue: &centre.Queue{Id: gatewaytest.Queue.Bytes(), Name: "Support", Pool: gatewaytest.Pool.Bytes(), Fallback: fallback.Bytes()}}},
			{Body: &cfg.Command_PutInbox{PutInbox: &centre.Inbox{Id: gatewaytest.Inbox.Bytes(), Name: "Shop", Queue: entry.Bytes(), Anonymous: true, Style: centre.Style_LIVE_RETURN}}},
		} {
			r.Node.Do(event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, c)
		}
		people := gatewaytest.People()
		for i, queue := range []id.ID{fallback, entry, {}, {}} { // Ana and Bo; the others are not members
			people[i].Queues = nil
			if !queue.IsZero() {
				people[i].Queues = []*centre.Member{{Queue: queue.Bytes(), Rank: 1}}
			}
		}
		r.Node.Put(people...)

		check := func(when string) {
			t.Helper()
			for who, want := range map[id.ID][]string{gatewaytest.Ana: {open}, gatewaytest.Bo: nil, gatewaytest.Sofia: {ended, open}} {
				client := r.SignIn(who)
				l := Do[protocol.ListOK](client, "list", protocol.List{})
				if l.Total != len(want) || len(l.Rows) != len(want) {
					t.Errorf("%s, %v: %d rows of %d, want %d", when, who, len(l.Rows), l.Total, len(want))
				}
				for _, c := range []string{ended, open} {
					listed := slices.ContainsFunc(l.Rows, func(row protocol.ListRow) bool { return row.Conv == c })
					reads := client.Call("view", protocol.OfConv{Conv: c}).Error == nil
					if may := slices.Contains(want, c); listed != may || reads != may {
						t.Errorf("%s, %v: listed %v, read %v, want %v", when, who, listed, reads, may)
					}
				}
			}
		}
		check("in memory")
		r.Pass(15 * time.Second)
		Do[protocol.SendOK](r.Visitor(2), "send", protocol.Send{Conv: open, Text: "Anybody?"}) // the index is updated with the next change
		check("on disk")
	})
}

// Conversations that ended before an agent had them can be listed, and those that a customer left after an agent did are not
// among them.
func TestListOfAbandonedConversations(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		start := func(customer byte) string {
			return Do[protocol.StartOK](r.Visitor(customer), "start", protocol.Start{Text: "Hello"}).Conv
		}
		abandoned, served := start(1), start(2)
		start(3)
		Do[protocol.Empty](r.Visitor(1), "end", protocol.OfConv{Conv: abandoned})
		r.Node.Connect(gatewaytest.Ana)
		Do[protocol.Empty](r.As(service.Agent), "pick", protocol.OfConv{Conv: served})
		Do[protocol.Empty](r.As(service.Agent), "unassign", protocol.OfConv{Conv: served})
		Do[protocol.Empty](r.Visitor(2), "end", protocol.OfConv{Conv: served})
		if l := Do[protocol.ListOK](r.As(service.Agent), "list", protocol.List{Abandoned: true}); l.Total != 1 || l.Rows[0].Conv != abandoned {
			t.Errorf("%d listed: %v", l.Total, l.Rows)
		}
	})
}

// The wall of supervisors shows the bad ratings of a day, and the share of the good ones. A customer who rates again counts once,
// with the last score.
func TestListOfConversationsThatEndedSince(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		ask := protocol.Start{Text: "Hello"}
		var convs []string
		for customer := range byte(3) {
			convs = append(convs, Do[protocol.StartOK](r.Visitor(customer+1), "start", ask).Conv)
		}
		Do[protocol.Empty](r.Visitor(1), "end", protocol.OfConv{Conv: convs[0]})
		r.Pass(5 * time.Second)
		since := time.Now().UnixMilli()
		Do[protocol.Empty](r.Visitor(2), "end", protocol.OfConv{Conv: convs[1]})

		l := Do[protocol.ListOK](r.As(service.Supervisor), "list", protocol.List{EndedSince: since})
		if l.Total != 1 || l.Rows[0].Conv != convs[1] {
			t.Errorf("got %+v, want only %s", l, convs[1])
		}
	})
}

func TestListOfRatedConversations(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		rated := func(customer byte, score, comment string) string {
			c := Do[protocol.StartOK](r.Visitor(customer), "start", protocol.Start{Text: "Hello"}).Conv
			Do[protocol.Empty](r.As(service.Agent), "pick", protocol.OfConv{Conv: c})
			Do[protocol.SendOK](r.As(service.Agent), "send", protocol.Send{Conv: c, Text: "Hello."})
			Do[protocol.Empty](r.Visitor(customer), "end", protocol.OfConv{Conv: c})
			Do[protocol.Empty](r.Visitor(customer), "rate", protocol.Rate{Conv: c, Score: score, Comment: comment})
			return c
		}
		r.Node.Connect(gatewaytest.Ana)
		rated(1, "bad", "Yesterday")
		r.Pass(time.Hour)
		today := time.Now().UnixMilli()
		r.Node.Connect(gatewaytest.Ana)
		rated(2, "good", "")
		bad := rated(3, "fine", "")
		Do[protocol.Empty](r.Visitor(3), "rate", protocol.Rate{Conv: bad, Score: "bad", Comment: strings.Repeat("é", 300)})
		Do[protocol.StartOK](r.Visitor(4), "start", protocol.Start{Text: "Hello"})

		for score, want := range map[string]int{"": 2, "good": 1, "fine": 0, "bad": 1} {
			l := Do[protocol.ListOK](r.As(service.Supervisor), "list", protocol.List{Score: score, RatedSince: today})
			if l.Total != want {
				t.Errorf("score %q: %d listed, want %d", score, l.Total, want)
			}
			if score == "bad" && (l.Rows[0].Conv != bad || l.Rows[0].RatedAt < today || l.Rows[0].Comment != strings.Repeat("é", 200)) {
				t.Errorf("%+v", l.Rows[0])
			}
		}
		if l := Do[protocol.ListOK](r.As(service.Supervisor), "list", protocol.List{Score: "bad"}); l.Total != 2 {
			t.Errorf("%d bad ratings of all days", l.Total)
		}
		for _, tt := range []struct {
			q    protocol.List
			want []string
		}{
			{protocol.List{Rated: true}, []string{"bad", "good", "bad"}},
			{protocol.List{Commented: true}, []string{"bad", "bad"}},
			{protocol.List{Commented: true, Score: "good"}, nil},
			{protocol.List{Column: "rating"}, []string{"bad", "bad", "good", ""}},
		} {
			var got []string
			for _, row := range Do[protocol.ListOK](r.As(service.Supervisor), "list", tt.q).Rows {
				got = append(got, row.Score)
			}
			if !slices.Equal(slices.Sorted(slices.Values(got)), slices.Sorted(slices.Values(tt.want))) ||
				tt.q.Column != "" && !slices.Equal(got, tt.want) {
				t.Errorf("%+v: %q, want %q", tt.q, got, tt.want)
			}
		}
	})
}

// Equal rows follow by idle time, the least idle first, and the other way round in the opposite order.
func TestListsByColumnAndFilter(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		agent, supervisor := r.As(service.Agent), r.As(service.Supervisor)
		vip := id.Format(id.Label, id.ID{15: 1})
		Do[protocol.VersionOK](r.As(service.Administrator), "put_label", protocol.PutLabel{ID: vip, Name: "VIP"})
		names := map[string]string{}
		for n, name := range []string{"Zoë", "Anna", "anna", "Émile"} {
			began := Do[protocol.StartOK](r.Visitor(byte(n+1)), "start", protocol.Start{Text: "Where is my order?", Name: name, Email: name[:1] + "@example.org"})
			names[began.Conv] = name
			if name == "Anna" {
				r.Node.Connect(gatewaytest.Ana)
				Do[protocol.Empty](agent, "pick", protocol.OfConv{Conv: began.Conv})
				Do[protocol.Empty](agent, "label", protocol.Relabel{Conv: began.Conv, Add: []string{vip}})
			}
			r.Pass(2 * time.Second)
		}
		list := func(q protocol.List) (got []string) {
			for limit := 1; ; {
				q.Limit = &limit
				l := Do[protocol.ListOK](agent, "list", q)
				for _, row := range l.Rows {
					got = append(got, names[row.Conv])
				}
				if !l.More {
					return got
				}
				q.After = l.Rows[0].Cursor
				r.Pass(100 * time.Millisecond)
			}
		}
		no := false
		for _, c := range []struct {
			name string
			q    protocol.List
			want []string
		}{
			{"by name", protocol.List{Column: "name"}, []string{"anna", "Anna", "Émile", "Zoë"}},
			{"by name, descending", protocol.List{Column: "name", Descending: true}, []string{"Zoë", "Émile", "Anna", "anna"}},
			{"by start", protocol.List{Column: "started"}, []string{"Zoë", "Anna", "anna", "Émile"}},
			{"by duration", protocol.List{Column: "duration"}, []string{"Émile", "anna", "Anna", "Zoë"}},
			{"by idle time", protocol.List{Column: "idle", Descending: true}, []string{"Zoë", "Anna", "anna", "Émile"}},
			{"by queue and agent", protocol.List{Column: "served"}, []string{"Émile", "anna", "Zoë", "Anna"}},
			{"text", protocol.List{Text: "emile ORDER"}, []string{"Émile"}},
			{"label", protocol.List{Labels: []string{"VIP"}}, []string{"Anna"}},
			{"mine", protocol.List{Mine: true, Ended: &no}, []string{"Anna"}},
			{"unassigned", protocol.List{Unassigned: true, Column: "name"}, []string{"anna", "Émile", "Zoë"}},
			{"style", protocol.List{Style: "messaging"}, nil},
		} {
			if got := list(c.q); !slices.Equal(got, c.want) {
				t.Errorf("%s: %q, want %q", c.name, got, c.want)
			}
		}
		if got, want := Do[protocol.ListOK](agent, "list", protocol.List{Mine: true}).Counts, (protocol.Counts{Mine: 1, Unassigned: 3, All: 4}); got != want {
			t.Errorf("counts %+v, want %+v", got, want)
		}
		if got := Do[protocol.ListOK](supervisor, "list", protocol.List{Mine: true}).Counts.Mine; got != 0 {
			t.Errorf("%d of the supervisor", got)
		}
		for _, q := range []protocol.List{{Column: "name", Sort: "started"}, {Descending: true}, {Style: "slow"}, {Column: "shoe size"}, {Labels: []string{"none"}}} {
			if a := agent.Call("list", q); a.Code() != protocol.Invalid {
				t.Errorf("%+v: %s", q, a.Body)
			}
		}
	})
}

// A conversation is overdue from the moment at which a target is due, also while it waits. It stays breached after the reply and the end.
func TestListOfBreachedConversations(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		agent := r.As(service.Agent)
		Do[protocol.PutRuleOK](r.As(service.Administrator), "put_policy", protocol.Policy{Name: "VIP", FirstReplyMS: 20_000})
		r.Pass(time.Second)
		c := Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "Hello"}).Conv
		check := func(when string, overdue, breached int) {
			t.Helper()
			for sla, want := range map[string]int{"overdue": overdue, "breached": breached} {
				if l := Do[protocol.ListOK](agent, "list", protocol.List{SLA: sla}); l.Total != want || want > 0 && !l.Rows[0].Breached {
					t.Errorf("%s: %d %s, want %d: %+v", when, l.Total, sla, want, l.Rows)
				}
			}
		}
		row := agent.Row(c)
		r.Pass(time.Until(time.UnixMilli(row.ReplyDue - 1)))
		check("just in time", 0, 0)
		r.Pass(time.Millisecond)
		check("waiting", 1, 1)
		want := []protocol.Backlog{{Queue: row.Queue.ID, Inbox: row.Inbox, Total: 1, Waiting: 1, OldestSince: row.QueuedAt, Overdue: 1}}
		if got := Do[protocol.ListOK](agent, "list", protocol.List{Backlog: true}).Backlog; !slices.Equal(got, want) {
			t.Errorf("backlog %+v, want %+v", got, want)
		}
		r.Node.Connect(gatewaytest.Ana)
		Do[protocol.Empty](agent, "pick", protocol.OfConv{Conv: c})
		Do[protocol.SendOK](agent, "send", protocol.Send{Conv: c, Text: "Hello."})
		check("answered", 0, 1)
		Do[protocol.Empty](agent, "unassign", protocol.OfConv{Conv: c})
		if got := Do[protocol.ListOK](agent, "list", protocol.List{Backlog: true}).Backlog; len(got) != 1 || got[0].OldestSince != row.QueuedAt {
			t.Errorf("back in the queue: %+v, want it to keep its age %d", got, row.QueuedAt)
		}
		Do[protocol.Empty](r.Visitor(1), "end", protocol.OfConv{Conv: c})
		check("ended", 0, 1)
	})
}

func TestAgentsKnowTheInboxesOfTheirConversations(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		agent := r.As(service.Agent)
		row := agent.Row(Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "Hello"}).Conv)
		inboxes := Do[protocol.ShortConfigOK](agent, "short_config", protocol.ShortConfig{}).Config.Inboxes
		if !slices.ContainsFunc(inboxes, func(i protocol.ShownInbox) bool { return i.ID == row.Inbox && i.Name != "" && i.Queue == row.Queue.ID }) {
			t.Errorf("%s is not among %+v", row.Inbox, inboxes)
		}
	})
}
