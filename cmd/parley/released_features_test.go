package main

import (
	"cmp"
	"errors"
	"slices"
	"testing"
	"time"

	"parley/client"
	"parley/demo"
	"parley/engine/id"
)

// releasedRead is a command that changes nothing, with the answer of the released program.
type releasedRead struct {
	Auth string         `json:"auth,omitempty"` // of a customer or a key; empty: the administrator sends the command
	Cmd  string         `json:"cmd"`
	Body map[string]any `json:"body"`
	OK   any            `json:"ok,omitempty"`
	Code string         `json:"code,omitempty"` // of a refusal
}

// send returns the present answer, or the code of the refusal.
func (r *releasedRead) send(t *testing.T, base, admin string) (ok any, code string) {
	t.Helper()
	err := client.REST(t.Context(), base, cmp.Or(r.Auth, admin), r.Cmd, r.Body, &ok)
	if refused := new(client.Error); errors.As(err, &refused) {
		return nil, string(refused.Code)
	}
	do(t, err)
	return ok, ""
}

// await repeats the command until the answer includes the expected one, because indexes follow the log with a delay.
func (r *releasedRead) await(t *testing.T, base, admin string) {
	t.Helper()
	deadline := time.Now().Add(30 * time.Second)
	for tick := time.Tick(100 * time.Millisecond); ; <-tick {
		ok, code := r.send(t, base, admin)
		if r.Cmd == "audit" {
			dropNewEntries(r.OK, ok)
			useTimesOfNotes(r.OK, ok)
		}
		if code == r.Code && len(differences("", r.OK, ok)) == 0 {
			return
		}
		if time.Now().After(deadline) {
			holds(t, r.Cmd+": the refusal", r.Code, code)
			holds(t, r.Cmd, r.OK, ok)
			t.FailNow()
		}
	}
}

// dropNewEntries removes the entries from a page of the audit log that this version derives from old events, and version 0.2.0 did not.
func dropNewEntries(recorded, got any) {
	isNew := func(e any) bool {
		return at(e, "kind") == "sign_in" || at(e, "kind") == "ban" || at(e, "did") == "deleted_message"
	}
	was, _ := at(recorded, "entries").([]any)
	if entries, ok := at(got, "entries").([]any); ok && !slices.ContainsFunc(was, isNew) {
		items(got)["entries"] = slices.DeleteFunc(entries, isNew)
	}
}

// useTimesOfNotes gives removals and display links in the audit log their recorded times, if these are less than a second later.
// Version 0.2.0 shows the time of a note that followed the command, and this version that of the command itself.
func useTimesOfNotes(recorded, got any) {
	was, _ := at(recorded, "entries").([]any)
	now, _ := at(got, "entries").([]any)
	for i := range min(len(was), len(now)) {
		noted, _ := at(was[i], "at").(float64)
		done, _ := at(now[i], "at").(float64)
		if kind := at(now[i], "kind"); (kind == "removal" || kind == "display") && done <= noted && noted-done < 1000 {
			items(now[i])["at"] = noted
		}
	}
}

// dropFields removes fields at every depth of a decoded answer.
func dropFields(v any, names ...string) {
	switch v := v.(type) {
	case map[string]any:
		for key, value := range v {
			if slices.Contains(names, key) {
				delete(v, key)
			}
			dropFields(value, names...)
		}
	case []any:
		for _, value := range v {
			dropFields(value, names...)
		}
	}
}

// restCaller returns a function that sends a command over REST and returns the answer. A refusal ends the test.
func restCaller(t *testing.T, base string) func(auth, command string, body map[string]any) map[string]any {
	return func(auth, command string, body map[string]any) (ok map[string]any) {
		t.Helper()
		if err := client.REST(t.Context(), base, auth, command, body, &ok); err != nil {
			t.Fatalf("%s: %v", command, err)
		}
		return ok
	}
}

const (
	releasedLabel     = "lbl_00000000000000000000000000000a01"
	releasedAttribute = "att_00000000000000000000000000000a01"
)

// putContent creates a label, an attribute, a canned response, an article and a shared view. It returns the ids of the last three.
func putContent(t *testing.T, base, admin string) (answer, article, view any) {
	call := restCaller(t, base)
	call(admin, "put_label", map[string]any{"id": releasedLabel, "name": "Guarantee", "color": "teal"})
	call(admin, "put_attribute", map[string]any{"id": releasedAttribute, "key": "serial", "name": "Serial number", "type": "text", "subject": "conversation"})
	answer = call(admin, "put_answer", map[string]any{
		"short": "guarantee", "text": "Hello {{customer.name|there}}, the guarantee covers it.", "scope": "everyone",
		"actions": []any{map[string]any{"do": "add_label", "value": releasedLabel}},
	})["answer"]
	article = call(admin, "put_article", map[string]any{"title": "Guarantee on poles", "text": "Broken poles are replaced for five years."})["article"]
	view = call(admin, "put_view", map[string]any{"name": "Snoozed", "query": "status=snoozed", "shared": true})["view"]
	return answer, article, view
}

// openTicket creates a ticket as a new customer.
func (c *releasedCentre) openTicket(t *testing.T, base, name string) *releasedCustomer {
	v := &releasedCustomer{Name: name, Inbox: id.Format(id.Inbox, demo.ShopInbox), Secret: client.NewSecret()}
	body := map[string]any{"name": name, "email": name + "@nordlicht.example", "subject": "Broken pole", "text": "The ridge pole has snapped"}
	v.Conv = restCaller(t, base)(v.auth(), "ticket", body)["conv"].(string)
	c.Customers = append(c.Customers, v)
	return v
}

// populateVersion3 adds what came with cluster version 3. Gerd has a pending ticket with a label, an attribute, a canned response
// and a deleted message. The conversation of hans is deleted, iris is erased, and kurt is banned.
func (c *releasedCentre) populateVersion3(t *testing.T, base string, marta *recordedClient) {
	call, admin, ines := restCaller(t, base), c.token(t, base, "lindiwe"), c.token(t, base, "ines")
	since := time.Now().Add(-time.Hour).UnixMilli()
	contact := func(v *releasedCustomer) any {
		return at(call(admin, "view", map[string]any{"conv": v.Conv}), "row", "contact")
	}
	answer, _, _ := putContent(t, base, admin)

	gerd := c.openTicket(t, base, "gerd")
	marta.accept(t, gerd.Conv)
	mistake := call(marta.token(), "send", map[string]any{"conv": gerd.Conv, "text": "That was meant for another customer"})
	call(marta.token(), "delete_message", map[string]any{"conv": gerd.Conv, "seq": mistake["seq"]})
	call(marta.token(), "send", map[string]any{"conv": gerd.Conv, "text": "Hello gerd, the guarantee covers it.", "answer": answer})
	call(marta.token(), "label", map[string]any{"conv": gerd.Conv, "add": []string{releasedLabel}})
	call(marta.token(), "set_attributes", map[string]any{"conv": gerd.Conv, "values": map[string]any{"serial": "F3-1047"}})
	call(marta.token(), "set_priority", map[string]any{"conv": gerd.Conv, "priority": "high"})
	call(marta.token(), "set_status", map[string]any{"conv": gerd.Conv, "status": "pending"})

	var gone releasedCentre // customers who cannot read their conversations in the end
	begin := func(name, text string) *releasedCustomer {
		v := gone.begin(t, base, demo.ShopInbox, name, text)
		marta.accept(t, v.Conv)
		return v
	}
	hans := begin("hans", "Wrong shop, sorry")
	call(ines, "resolve", map[string]any{"conv": hans.Conv})
	call(ines, "delete", map[string]any{"conv": hans.Conv})
	iris := begin("iris", "Forget my quokka")
	irisContact := contact(iris)
	call(ines, "erase", map[string]any{"contact": irisContact})
	kurt := begin("kurt", "Buy cheap watches")
	call(ines, "ban", map[string]any{"contact": contact(kurt), "reason": "Spam"})
	call(ines, "exported", map[string]any{"file": "volume.csv"})

	// Later activity changes none of these answers: not eva, not timers, and not the erasure of hans's conversation after 30 days.
	until := time.Now().UnixMilli() + 1
	anna := contact(c.Customers[0])
	c.Reads = append(c.Reads, []*releasedRead{
		{Cmd: "audit", Body: map[string]any{"until": until, "limit": 200}},
		{Cmd: "erasures", Body: map[string]any{"until": until}},
		{Cmd: "answers", Body: map[string]any{"query": "guarantee"}},
		{Cmd: "articles", Body: map[string]any{"query": "poles"}},
		{Cmd: "views", Body: map[string]any{}},
		{Cmd: "bans", Body: map[string]any{}},
		{Cmd: "list", Body: map[string]any{"contact": anna}},
		{Cmd: "list", Body: map[string]any{"labels": []string{releasedLabel}}},
		{Cmd: "search", Body: map[string]any{"query": "warehouse"}},
		{Cmd: "search", Body: map[string]any{"query": "quokka"}},
		{Cmd: "contacts", Body: map[string]any{"query": "anna"}},
		{Cmd: "report", Body: map[string]any{"metric": "satisfaction", "since": since, "until": until + time.Hour.Milliseconds()}},
		{Cmd: "history", Body: map[string]any{"conv": iris.Conv}, Auth: iris.auth()},
		{Cmd: "history", Body: map[string]any{"conv": hans.Conv}, Auth: hans.auth()},
		{Cmd: "start", Body: map[string]any{"name": "kurt", "email": "kurt@nordlicht.example", "text": "Watches"}, Auth: kurt.auth()},
	}...)
	awaitErasure(t, base, admin, irisContact)
}

// awaitErasure waits until the receipt of a customer's erasure says that it is done.
func awaitErasure(t *testing.T, base, admin string, contact any) {
	erased := releasedRead{
		Cmd: "erasures", Body: map[string]any{"contact": contact},
		OK: map[string]any{"erasures": []any{map[string]any{"done": true}}},
	}
	erased.await(t, base, admin)
}

// noteReads records the answers to the reads when they have not changed for some seconds. It leaves out opaque cursors, prose,
// lists of options, and what depends on the nodes, the backups or the time.
// The uses of a canned response are stored later, so the backup lacks them.
func (c *releasedCentre) noteReads(t *testing.T, base string) {
	admin := c.token(t, base, "lindiwe")
	for tick, changed := time.Tick(3*time.Second), true; changed; <-tick {
		changed = false
		for _, r := range c.Reads {
			ok, code := r.send(t, base, admin)
			dropFields(ok, "cursor", "definition", "nodes", "backups", "incomplete", "uses", "acted", "fields", "types", "permissions", "version", "last_used_at")
			changed = changed || code != r.Code || len(differences("", ok, r.OK)) > 0 || at(ok, "partial") != nil || at(ok, "behind") != nil
			r.OK, r.Code = ok, code
		}
	}
}

// recordCallsOfVersion3 uses the commands that came with cluster version 3. Those that read an index are left to the data folder,
// because a replay does not wait for indexes.
func recordCallsOfVersion3(t *testing.T, base, admin string) {
	c, call := &releasedCentre{Password: "a long enough password"}, restCaller(t, base)
	answer, article, view := putContent(t, base, admin)
	marta := c.signIn(t, base, "marta")
	agent := marta.token()
	do(t, marta.conn.Do(t.Context(), "presence", map[string]any{"state": "not_accepting"}, nil))

	gerd := c.openTicket(t, base, "gerd")
	conv := map[string]any{"conv": gerd.Conv}
	call(agent, "set_priority", map[string]any{"conv": gerd.Conv, "priority": "high"})
	call(agent, "pick", conv)
	call(agent, "answers", map[string]any{"query": "guarantee"})
	call(agent, "send", map[string]any{"conv": gerd.Conv, "text": "The guarantee covers it.", "answer": answer})
	call(gerd.auth(), "delete_message", map[string]any{"conv": gerd.Conv, "seq": 2})
	call(agent, "label", map[string]any{"conv": gerd.Conv, "add": []string{releasedLabel}})
	call(agent, "set_attributes", map[string]any{"conv": gerd.Conv, "values": map[string]any{"serial": "F3-1047"}})
	call(agent, "set_status", map[string]any{"conv": gerd.Conv, "status": "snoozed", "until": "tomorrow"})
	contact := at(call(agent, "view", conv), "row", "contact")
	call(agent, "edit_contact", map[string]any{"contact": contact, "name": "Gerd Lund"})
	call(agent, "articles", map[string]any{"query": "poles"})
	call(agent, "suggest", map[string]any{"text": "broken poles"})
	call(agent, "set_columns", map[string]any{"columns": []string{"name", "idle"}})
	call(agent, "views", nil)
	call(agent, "presence", map[string]any{"state": "call", "call": "4711"})
	call(agent, "presence", map[string]any{"state": "call", "call": "4711", "ended": true})

	ban := call(admin, "ban", map[string]any{"contact": contact, "reason": "Spam"})["ban"]
	call(admin, "bans", nil)
	call(admin, "unban", map[string]any{"ban": ban})
	call(admin, "export_contact", map[string]any{"contact": contact})
	call(admin, "delete", conv)
	eventually(t, "the conversation is hidden", func() bool { // so that a replay gets the same frames
		marta.mu.Lock()
		defer marta.mu.Unlock()
		return slices.ContainsFunc(marta.mu.frames, func(f client.Frame) bool { return f.Ev == "hidden" })
	})
	call(admin, "restore", conv)
	call(admin, "erase", conv)
	call(admin, "mailboxes", nil)
	call(admin, "import_answers", map[string]any{"scope": "everyone", "answers": []any{map[string]any{"short": "farewell", "text": "Goodbye"}}})
	call(admin, "delete_answer", map[string]any{"answer": answer})
	call(admin, "delete_article", map[string]any{"article": article})
	call(admin, "delete_view", map[string]any{"view": view})
}
