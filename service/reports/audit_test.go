package reports_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/actors"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

func TestAuditSaysWhoChangedWhat(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		admin, begin := r.As(service.Administrator), time.Now().UnixMilli()
		audit := func(q protocol.Audit) (all []string, last protocol.AuditOK) {
			t.Helper()
			q.Since = cmp.Or(q.Since, begin)
			a := admin.Call("audit", q)
			if strings.Contains(string(a.Body), "canary") {
				t.Errorf("a secret is in %s", a.Body)
			}
			last = Must[protocol.AuditOK](t, a)
			for _, e := range last.Entries {
				all = append(all, gatewaytest.AuditLine(e))
			}
			return all, last
		}
		change := func(cmd string, body any) {
			t.Helper()
			r.Pass(time.Second)
			Do[protocol.VersionOK](admin, cmd, body)
		}
		r.Pass(time.Second)
		begin = time.Now().UnixMilli()
		queue := id.Format(id.Queue, gatewaytest.Queue)
		change("put_pool", protocol.PutPool{ID: id.Format(id.Pool, gatewaytest.Pool), Name: "Everybody"})
		change("put_mail", protocol.PutMail{Inbox: id.Format(id.Inbox, gatewaytest.Inbox),
			SMTP: &protocol.SMTP{Host: "mail.example", User: "shop", Password: "canary 1", From: "help@shop.example"}})
		change("put_mail", protocol.PutMail{Inbox: id.Format(id.Inbox, gatewaytest.Inbox),
			SMTP: &protocol.SMTP{Host: "mail.example", User: "shop", Password: "canary 2", From: "shop@shop.example"}})
		change("put_member", protocol.PutMember{Queue: queue, Agent: id.Format(id.Agent, gatewaytest.Ana), Gone: true})
		change("shut_queue", protocol.ShutQueue{Queue: queue, State: "open"})
		all, page := audit(protocol.Audit{})
		want := []string{
			`settings Adam queue "Support" new=false by_hand:<nil>>map[open:true]`,
			`rights Adam agent "Ana" new=false queues:[map[queue:` + queue + ` rank:1]]><nil>`,
			`settings Adam mail "Shop" new=false smtp.from:help@shop.example>shop@shop.example smtp.password:<nil>><nil>secret`,
			`settings Adam mail "Shop" new=true smtp.from:<nil>>help@shop.example smtp.host:<nil>>mail.example smtp.security:<nil>>tls smtp.user:<nil>>shop smtp.password:<nil>><nil>secret`,
			`settings Adam pool "Everybody" new=false name:All>Everybody`,
		}
		if fmt.Sprintf("%q", all) != fmt.Sprintf("%q", want) || page.More || page.Partial {
			t.Fatalf("%s\nwant\n%s\n%+v", strings.Join(all, "\n"), strings.Join(want, "\n"), page)
		}
		var paged []string
		for q := (protocol.Audit{Limit: 2}); ; {
			some, ok := audit(q)
			paged = append(paged, some...)
			if !ok.More {
				break
			}
			q.After = ok.Entries[len(ok.Entries)-1].Cursor
		}
		if fmt.Sprint(paged) != fmt.Sprint(all) {
			t.Errorf("by pages: %q", paged)
		}
		for q, n := range map[protocol.Audit]int{
			{Kind: "rights"}: 1, {Who: id.Format(id.Agent, gatewaytest.Ana)}: 0, {Who: id.Format(id.Agent, gatewaytest.Adam)}: 5,
			{Since: page.Entries[1].At}: 2, {Until: page.Entries[1].At}: 3,
		} {
			if some, _ := audit(q); len(some) != n {
				t.Errorf("%+v: %d entries, want %d", q, len(some), n)
			}
		}
		for field, q := range map[string]protocol.Audit{
			"kind": {Kind: "weather"}, "who": {Who: "Adam"}, "since": {Since: -1}, "until": {Since: 2, Until: 1}, "after": {After: "x"}, "limit": {Limit: 201},
		} {
			if a := admin.Call("audit", q); a.Code() != protocol.Invalid || !strings.Contains(string(a.Body), `"`+field+`"`) {
				t.Errorf("%s: %s", field, a.Body)
			}
		}
	})
}

// What no other event records is noted: a file that was saved, and a conversation that was taken from its owner.
func TestAuditHasActions(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		r.Node.Connect(gatewaytest.Ana)
		r.Node.Connect(gatewaytest.Sofia)
		c := r.Node.Begin(id.ID{15: 7}, "Cy", "Hello")
		r.Node.Assign(c, gatewaytest.Ana)
		conv := id.Format(id.Conversation, c)
		Do[protocol.Empty](r.As(service.Supervisor), "exported", protocol.Exported{File: "volume.csv"})
		if a := r.As(service.Supervisor).Call("assign", protocol.Assign{Conv: conv, Agent: id.Format(id.Agent, gatewaytest.Sofia)}); a.Error != nil {
			t.Fatalf("take over: %s", a.Body)
		}
		for kind, says := range map[string]func(protocol.AuditEntry) bool{
			"export":    func(e protocol.AuditEntry) bool { return e.File == "volume.csv" },
			"take_over": func(e protocol.AuditEntry) bool { return e.Conv == conv && e.Number != 0 && e.Owner.Name == "Ana" },
		} {
			log := Do[protocol.AuditOK](r.As(service.Administrator), "audit", protocol.Audit{Kind: kind})
			if len(log.Entries) != 1 || log.Entries[0].By.Name != "Sofia" || !says(log.Entries[0]) {
				t.Errorf("%s: %+v", kind, log)
			}
		}
	})
}

// What somebody does with the conversation of another agent, or with a waiting one, is noted. Work on one's own is not.
func TestAuditHasInterventions(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		ana, sofia := r.As(service.Agent), r.As(service.Supervisor)
		start := func(n byte) string {
			return Do[protocol.StartOK](r.Visitor(n), "start", protocol.Start{Text: "Hello", Name: "Anna"}).Conv
		}
		one, two, three := start(1), start(2), start(3)
		do := func(a Answer) {
			t.Helper()
			Must[protocol.Empty](t, a)
			r.Pass(2 * time.Second)
			r.Node.Beat([]actors.SessionPair{{Entity: id.Ref{Kind: id.Agent, ID: gatewaytest.Ana}, Session: gatewaytest.Ana}}) // as her gateway would
		}
		r.Node.Connect(gatewaytest.Ana)
		do(sofia.Call("assign", protocol.Assign{Conv: one, Agent: id.Format(id.Agent, gatewaytest.Ana)}))
		do(sofia.Call("unassign", protocol.OfConv{Conv: one}))
		do(sofia.Call("resolve", protocol.Resolve{Conv: one}))
		do(ana.Call("pick", protocol.OfConv{Conv: two}))
		do(sofia.Call("resolve", protocol.Resolve{Conv: two, AfterMS: 1000}))
		do(ana.Call("pick", protocol.OfConv{Conv: three}))
		do(sofia.Call("resolve", protocol.Resolve{Conv: three, AfterMS: 10_000}))
		do(sofia.Call("reopen", protocol.OfConv{Conv: three}))
		do(ana.Call("resolve", protocol.Resolve{Conv: three}))
		name := func(n *protocol.Named) string { return cmp.Or(n, &protocol.Named{Name: "-"}).Name }
		var got []string
		for _, e := range Do[protocol.AuditOK](r.As(service.Administrator), "audit", protocol.Audit{Kind: "intervention"}).Entries {
			got = append(got, fmt.Sprintf("%s %s %s of %s to %s", e.By.Name, e.Did, e.Conv, name(e.Owner), name(e.To)))
		}
		want := []string{"Sofia resolved " + two + " of Ana to -", "Sofia resolved " + one + " of - to -", "Sofia transferred " + one + " of Ana to Support", "Sofia assigned " + one + " of - to Ana"}
		if !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}

func TestAuditHasRemovalsAndDisplayLinks(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		supervisor := r.As(service.Supervisor)
		of := protocol.OfConv{Conv: Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "Hello", Name: "Anna"}).Conv}
		row := Do[protocol.RowOK](supervisor, "view", of).Row
		do := func(cmd string, body any) {
			t.Helper()
			r.Pass(time.Second)
			if a := supervisor.Call(cmd, body); a.Error != nil {
				t.Fatalf("%s: %s", cmd, a.Body)
			}
		}
		do("make_display", protocol.Team{Name: "Hall", Queues: []string{row.Queue.ID}})
		link := Do[protocol.DisplaysOK](supervisor, "displays", protocol.Empty{}).Displays[0]
		if link.Name != "Hall" {
			t.Errorf("the link: %+v", link)
		}
		do("end_display", protocol.EndDisplay{ID: link.ID})
		for _, cmd := range []string{"delete", "restore", "erase", "erase"} {
			before := r.Node.Asked()
			do(cmd, of)
			if asked := r.Node.Asked() - before; asked != 1 {
				t.Errorf("%s sends %d commands; a crash could lose all but the first", cmd, asked)
			}
		}
		do("erase", protocol.Erase{Contact: row.Contact})
		r.Pass(time.Minute) // the events become tombstones
		for kind, want := range map[string]string{
			"display": "Sofia ended Hall 0;Sofia made Hall 0;",
			"removal": fmt.Sprintf("Sofia erased %s 0;Sofia erased  %[2]d;Sofia restored  %[2]d;Sofia deleted  %[2]d;", row.Contact, row.Number),
		} {
			got := ""
			for _, e := range Do[protocol.AuditOK](r.As(service.Administrator), "audit", protocol.Audit{Kind: kind}).Entries {
				got += fmt.Sprintf("%s %s %s %d;", e.By.Name, e.Did, e.Team+e.Contact, e.Number)
			}
			if got != want {
				t.Errorf("%s: got %q, want %q", kind, got, want)
			}
		}
	})
}

// Changes of what the whole team uses are listed with the name of that time. What somebody keeps for themselves is not.
func TestAuditHasArticlesAndWhatIsShared(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		supervisor := r.As(service.Supervisor)
		do := func(cmd string, body any) Answer {
			t.Helper()
			r.Pass(15 * time.Second) // the index writes in between
			a := supervisor.Call(cmd, body)
			if a.Error != nil {
				t.Fatalf("%s: %s", cmd, a.Body)
			}
			return a
		}
		article := Must[protocol.OfArticle](t, do("put_article",
			protocol.PutArticle{Title: "Returns", Text: "Send it back."}))
		do("put_article", protocol.PutArticle{ID: article.Article, Title: "Refunds", Text: "Send it back."})
		do("delete_article", article)
		view := Must[protocol.OfView](t, do("put_view", protocol.PutView{Name: "Mine", Query: "status=open"}))
		view = Must[protocol.OfView](t, do("put_view", protocol.PutView{View: view.View, Name: "Ours", Query: "status=open", Shared: true}))
		do("delete_view", view)
		do("put_answer", map[string]any{"short": "own", "text": "Hello", "scope": "own"})
		do("put_answer", map[string]any{"short": "hi", "text": "Hello", "scope": "queue", "queue": id.Format(id.Queue, gatewaytest.Queue)})
		var got []string
		for _, e := range Do[protocol.AuditOK](r.As(service.Administrator), "audit", protocol.Audit{Kind: "content"}).Entries {
			got = append(got, fmt.Sprint(e.By.Name, " ", e.Did, " ", e.Object.Kind, " ", e.Object.Name))
		}
		want := "[Sofia made answer hi Sofia deleted view Ours Sofia made view Ours Sofia deleted article Refunds Sofia changed article Refunds Sofia made article Returns]"
		if fmt.Sprint(got) != want {
			t.Errorf("got %v, want %s", got, want)
		}
	})
}

// audited returns the entries of a kind since a time, the oldest first.
func audited(t *testing.T, admin *Client, kind string, since time.Time) []protocol.AuditEntry {
	t.Helper()
	a := admin.Call("audit", protocol.Audit{Kind: kind, Since: since.UnixMilli(), Limit: 200})
	if strings.Contains(string(a.Body), "canary") {
		t.Errorf("a secret is in %s", a.Body)
	}
	entries := Must[protocol.AuditOK](t, a).Entries
	slices.Reverse(entries)
	return entries
}

func TestAuditHasBansAndDeletedMessages(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		admin, sofia, ana := r.As(service.Administrator), r.As(service.Supervisor), r.As(service.Agent)
		r.Node.Connect(gatewaytest.Ana)
		customer := id.ID{15: 7}
		c := r.Node.Begin(customer, "canary", "Hello")
		r.Node.Assign(c, gatewaytest.Ana)
		conv, contact, begin := id.Format(id.Conversation, c), id.Format(id.Contact, customer), time.Now()
		act := func(who *Client, cmd string, body any) {
			t.Helper()
			r.Pass(time.Second)
			if a := who.Call(cmd, body); a.Error != nil {
				t.Fatalf("%s: %s", cmd, a.Body)
			}
		}
		act(ana, "delete_message", protocol.OfMessage{Conv: conv, Seq: r.Node.Answer(gatewaytest.Ana, c, "Her own, in time")})
		act(sofia, "delete_message", protocol.OfMessage{Conv: conv, Seq: r.Node.Answer(gatewaytest.Ana, c, "Rude")})
		act(sofia, "delete_message", protocol.OfMessage{Conv: conv, Seq: r.Node.Write(c, "A card number")})
		until := time.Now().Add(time.Hour).UnixMilli()
		act(ana, "ban", protocol.PutBan{Contact: contact, Reason: "canary", Until: until})
		audited(t, admin, "ban", begin) // the index has stored the ban when it ends
		act(sofia, "unban", protocol.Unban{Contact: contact})
		act(sofia, "ban", protocol.PutBan{Contact: contact, Reason: "canary", Until: until})
		r.Pass(2 * time.Hour) // its end has no entry
		var got []string
		for _, e := range slices.Concat(audited(t, admin, "removal", begin), audited(t, admin, "ban", begin)) {
			author := ""
			if e.Owner != nil {
				author = e.Owner.Name
			}
			got = append(got, fmt.Sprint(e.By.Name, " ", e.Did, " ", e.Conv, e.Contact, " ", author, e.Until == until))
		}
		want := []string{
			"Sofia deleted_message " + conv + " Anafalse", "Sofia deleted_message " + conv + " false",
			"Ana banned " + contact + " true", "Sofia lifted_ban " + contact + " false", "Sofia banned " + contact + " true",
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
		}
	})
}
