package gateway_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/service"
)

// indexed is how long the search index may take for what was written.
const indexed = 2 * time.Minute

// found returns the conversations that somebody finds, and checks that the total counts no others.
func (r *rig) found(t *testing.T, who, query string) (convs []string, hits []protocol.Hit) {
	t.Helper()
	ok := must[protocol.SearchOK](t, r.call(who, "search", protocol.Search{Query: query}))
	for _, h := range ok.Hits {
		convs = append(convs, h.Conv)
	}
	if ok.Total != len(ok.Hits) || ok.Partial {
		t.Errorf("%q: %d hits, total %d, partial %v", query, len(ok.Hits), ok.Total, ok.Partial)
	}
	return convs, ok.Hits
}

// Messages, notes, names, addresses, numbers, labels and files are found, in the forms in which people write words. The filters of the
// query select among them.
func TestSearchFindsWhatWasWritten(t *testing.T) {
	withLists(t, func(r *rig) {
		agent := r.as(service.Agent)
		label := id.Format(id.Label, id.ID{15: 1})
		must[protocol.VersionOK](t, r.call(r.as(service.Administrator), "put_label", protocol.PutLabel{Label: protocol.Label{ID: label, Name: "New customer"}}))
		anna := must[protocol.StartOK](t, r.call(visitor(1), "start", protocol.Start{Text: "Where is my refund for order ZX-4711?", Name: "Anna Müller", Email: "anna@shop.example", Language: "en"})).Conv
		ken := must[protocol.StartOK](t, r.call(visitor(2), "start", protocol.Start{Text: "退款什么时候到账", Name: "Ken", Language: "zh"})).Conv
		note := must[protocol.SendOK](t, r.call(agent, "note", protocol.Send{Conv: anna, Text: "She has been refunded twice already"}))
		must[protocol.Empty](t, r.call(agent, "label", protocol.Relabel{Described: protocol.Described{Conv: anna}, Add: []string{label}}))
		mali := must[protocol.StartOK](t, r.call(visitor(3), "start", protocol.Start{Text: "ฉันต้องการเงินคืน", Name: "Mali", Language: "th"}))
		thai := mali.Conv
		file := must[protocol.FileOK](t, r.upload(visitor(2), ken, "warranty-card.txt", []byte("text"))).File
		must[protocol.SendOK](t, r.call(visitor(2), "send", protocol.Send{Conv: ken, Files: []protocol.File{file}}))
		time.Sleep(indexed)
		for query, want := range map[string]string{
			"warranty": ken, "warranty-card.txt": ken, fmt.Sprintf("#%d ", mali.Number): thai,
			"账": ken, "到": ken, "什么时候": ken, "款退": "", "เงินคืน": thai, "คืน": thai, "ฉันไม่": "",
			"refunds": anna, "REFUND order": anna, "refund 退款": "", "twi": anna, "muller": anna, "müller": anna, "anna@shop.example": anna, "zx-4711": anna, "customer": anna, "退款": ken, "到账": ken,
			"from:anna": anna, "from:ken refund": "", "queue:support is:live ken": ken, "is:ticket ken": "", `label:"new customer"`: anna, "status:closed anna": "", "status:new ken": ken, "status:waiting ken": ken,
			"before:1999-01-01 anna": "", "after:1999-01-01 anna": anna, "/re.*fund/": "", `refund "`: anna, "anna label:": anna,
			"status: new ken": ken, "status: closed anna": "", "is: ken": ken, "label: status:new ken": ken,
		} {
			convs, _ := r.found(t, agent, query)
			if want == "" && len(convs) > 0 || want != "" && !slices.Equal(convs, []string{want}) {
				t.Errorf("%s: found %v, want %q", query, convs, want)
			}
		}
		_, hits := r.found(t, agent, "already refunded")
		if h := hits[0]; h.Seq != note.Seq || !h.Note || h.Snippet != "She has been refunded twice already" || !slices.Equal(h.Marks, []int{13, 21, 28, 35}) {
			t.Errorf("%+v", h)
		}
		_, hits = r.found(t, agent, "anna")
		if h := hits[0]; h.Seq != 0 || h.Snippet != "Anna Müller · anna@shop.example" || !slices.Equal(h.Marks, []int{0, 4, 14, 18}) {
			t.Errorf("%+v", h)
		}
	})
}

// Names are found without their special letters, and telephone numbers however they are written.
func TestSearchFindsOtherSpellings(t *testing.T) {
	withLists(t, func(r *rig) {
		agent := r.as(service.Agent)
		one := must[protocol.StartOK](t, r.call(visitor(1), "start", protocol.Start{Text: "Call +49 170 1234567 or (030) 555-0100 about order 497955-AIS", Name: "Łukasz O’Brien (East)", Email: "a-user+shop@my-shop.example"})).Conv
		two := must[protocol.StartOK](t, r.call(visitor(2), "start", protocol.Start{Text: "It is +910000012345 2 parcels, or 0160 7654321 0151 2223334, Hauptstraße 5. Invoices 20417 and 31977", Name: "Søren"})).Conv
		time.Sleep(indexed)
		for query, want := range map[string]string{
			"lukasz": one, "Łukasz": one, "o'brien": one, "O’Brien": one, "from:brien": one, "(East)": one, "a-user+shop@my-shop.example": one, "497955-AIS": one, "soren": two, "hauptstrasse": two,
			"+491701234567": one, "0170 1234567 order": one, "+49 170 1234567": one, "1234567": one, "0171 1234567": "", "0305550100": one, "0000012345": two, "+91 00000 12345": two, "31977 20417": two,
			"01607654321": two, "01512223334": two, "status:wait soren": two,
		} {
			if convs, _ := r.found(t, agent, query); strings.Join(convs, " ") != want {
				t.Errorf("%s: found %v, want %q", query, convs, want)
			}
		}
		if _, hits := r.found(t, agent, "01701234567"); len(hits) != 1 || !slices.Equal(hits[0].Marks, []int{6, 20}) {
			t.Errorf("the number is not marked: %+v", hits)
		}
		if l := must[protocol.ListOK](t, r.call(agent, "list", protocol.List{Text: "lukasz o'brien"})); l.Total != 1 {
			t.Errorf("the list has %d rows", l.Total)
		}
	})
}

// Each row of the tables in testdata/search has a text, a query, and whether the query finds the text. The result is the same at once,
// when the conversation is read from the log, and when the index has written it.
func TestSearchExamples(t *testing.T) {
	files, _ := filepath.Glob("testdata/search/*.tsv")
	if len(files) == 0 {
		t.Fatal("no examples")
	}
	withLists(t, func(r *rig) {
		var rows [][]string
		convs := map[string]string{}
		check := func(when string, row []string) {
			if found, _ := r.found(t, r.as(service.Agent), row[3]); slices.Contains(found, convs[row[2]]) != (row[4] == "found") {
				t.Errorf("%s: %s in %q: want %s", when, row[3], row[2], row[4])
			}
		}
		for _, file := range files {
			data, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			for _, line := range strings.Split(strings.TrimSpace(string(data)), "\n")[1:] {
				row := strings.Split(line, "\t")
				if rows = append(rows, row); convs[row[2]] == "" {
					convs[row[2]] = must[protocol.StartOK](t, r.call(visitor(byte(len(convs)+1)), "start", protocol.Start{Language: row[1], Text: row[2]})).Conv
					time.Sleep(5 * time.Second)
				}
				check("at once", row)
			}
		}
		time.Sleep(indexed)
		for _, row := range rows {
			check("indexed", row)
		}
	})
}

// A message is found seconds after it was sent, together with the words that the index has of its conversation, and only once.
func TestSearchFindsNewMessages(t *testing.T) {
	withLists(t, func(r *rig) {
		c := must[protocol.StartOK](t, r.call(visitor(1), "start", protocol.Start{Text: "My lamp is broken"})).Conv
		time.Sleep(indexed)
		for n := range 80 { // the conversation is never quiet, and is written once meanwhile
			sent := must[protocol.SendOK](t, r.call(visitor(1), "send", protocol.Send{Conv: c, Text: fmt.Sprintf("It is **part%dx**, see `this`", n)}))
			time.Sleep(2 * time.Second)
			query := fmt.Sprintf("part%dx lamps", n)
			_, hits := r.found(t, r.as(service.Agent), query)
			if len(hits) != 1 || hits[0].Seq < sent.Seq || hits[0].Snippet != fmt.Sprintf("It is part%dx, see this", n) || hits[0].Marks[0] != 6 {
				t.Fatalf("%s: %+v", query, hits)
			}
			if without, _ := r.found(t, r.as(service.Agent), fmt.Sprintf("lamp -part%dx", n)); len(without) > 0 {
				t.Fatalf("part%dx does not exclude", n)
			}
			time.Sleep(3 * time.Second)
		}
	})
}

// A query that cannot be answered is refused with its cause.
func TestSearchSaysWhatIsWrong(t *testing.T) {
	withLists(t, func(r *rig) {
		for query, cause := range map[string]string{
			strings.Repeat("a", 10_000): "at most 500 characters", strings.Repeat("a ", 30): "at most 20 words", `""""`: "Type a word", "": "Type a word", ".*": "Type a word",
			"queue:xyz": "no queue with the name \"xyz\"", "label:xyz": "no label", "status:xyz": "waiting, open", "is:note": "ticket or live", "before:tomorrow": "2026-11-01", "-after:2026-11-01": "not a date",
		} {
			if a := r.call(r.as(service.Agent), "search", protocol.Search{Query: query}); a.code() != protocol.Invalid || !strings.Contains(strings.ReplaceAll(string(a.body), `\"`, `"`), cause) {
				t.Errorf("%.20q: %s", query, a.body)
			}
		}
	})
}

// People who may not read a conversation learn nothing of it, not even that it is counted. A message that was deleted is not found by anybody.
func TestSearchShowsWhatMayBeRead(t *testing.T) {
	withLists(t, func(r *rig) {
		c := must[protocol.StartOK](t, r.call(visitor(1), "start", protocol.Start{Text: "Hello there"})).Conv
		note := must[protocol.SendOK](t, r.call(r.as(service.Agent), "note", protocol.Send{Conv: c, Text: "Looks like fraud"}))
		if a := r.call(visitor(1), "search", protocol.Search{Query: "fraud"}); a.code() != protocol.Forbidden {
			t.Errorf("a customer searches: %s", a.body)
		}
		people := gatewaytest.People()
		people[1].Queues = nil // Bo is a member of no queue
		r.backend.Put(people...)
		time.Sleep(indexed)
		bo := "Bearer " + r.token(gatewaytest.Bo)
		check := func(when, who, query string, want int) {
			t.Helper()
			if convs, _ := r.found(t, who, query); len(convs) != want {
				t.Errorf("%s: %q finds %d, want %d", when, query, len(convs), want)
			}
		}
		check("a member", r.as(service.Agent), "fraud", 1)
		check("no member", bo, "fraud", 0)
		check("no member", bo, "hello", 0)

		mentioned := "See @" + id.Format(id.Agent, gatewaytest.Bo)
		must[protocol.SendOK](t, r.call(r.as(service.Agent), "note", protocol.Send{Conv: c, Text: mentioned}))
		time.Sleep(indexed)
		check("mentioned", bo, "fraud", 1)

		must[protocol.Empty](t, r.call(r.as(service.Agent), "delete_message", protocol.OfMessage{Conv: c, Seq: note.Seq}))
		check("just deleted", r.as(service.Agent), "fraud", 0)
		time.Sleep(indexed)
		check("deleted", r.as(service.Agent), "fraud", 0)
		check("deleted", r.as(service.Supervisor), "fraud", 0)

		must[protocol.Empty](t, r.call(r.as(service.Supervisor), "delete", protocol.OfConv{Conv: c}))
		for _, who := range []string{r.as(service.Agent), r.as(service.Supervisor)} {
			check("conversation just deleted", who, "hello", 0)
		}
		time.Sleep(indexed)
		check("conversation deleted", r.as(service.Supervisor), "hello", 0)
		must[protocol.Empty](t, r.call(r.as(service.Supervisor), "restore", protocol.OfConv{Conv: c}))
		time.Sleep(indexed)
		check("restored", r.as(service.Agent), "hello", 1)
		must[protocol.Empty](t, r.call(r.as(service.Supervisor), "erase", protocol.OfConv{Conv: c}))
		time.Sleep(indexed)
		check("erased", r.as(service.Supervisor), "hello", 0)
		check("erased", r.as(service.Supervisor), "after:1999-01-01", 0)
	})
}

// Searches follow the names that people have now. A mention is found by the agent's present name, and both conversations of a merged customer by
// what the customer is called.
func TestSearchFollowsNames(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		agent := h.agent(0)
		_, known := h.shopper()
		_, unknown := h.talk()
		for _, conv := range []string{known, unknown} {
			done[protocol.Empty](agent, "pick", protocol.OfConv{Conv: conv})
		}
		check := func(when, query string, want ...string) {
			t.Helper()
			h.pass(indexed)
			found := done[protocol.SearchOK](agent, "search", protocol.Search{Query: query})
			var all []string
			for _, hit := range found.Hits {
				all = append(all, hit.Conv)
			}
			slices.Sort(all)
			slices.Sort(want)
			if !slices.Equal(all, want) || found.Total != len(want) {
				t.Errorf("%s: %s finds %v, want %v", when, query, all, want)
			}
		}
		main, other := agent.row(known).Contact, agent.row(unknown).Contact
		check("at first", "from:anna", known)
		done[protocol.Empty](agent, "merge_contacts", protocol.MergeContacts{Contact: main, With: other})
		check("merged", "from:anna", known, unknown)
		check("merged", "anna@example.org", known, unknown)
		done[protocol.Empty](agent, "edit_contact", protocol.EditContact{Contact: main, Name: "Zofia"})
		check("renamed", "from:zofia", known, unknown)
		done[protocol.Empty](agent, "separate_contacts", protocol.SeparateContacts{Contact: main, From: other})
		check("separated", "from:zofia", known)
	})
}

// An index that is built again contains the same as before. Until then searches say that hits are missing.
func TestSearchAfterARebuild(t *testing.T) {
	withLists(t, func(r *rig) {
		must[protocol.StartOK](t, r.call(visitor(1), "start", protocol.Start{Text: "Hello there"}))
		time.Sleep(indexed)
		r.backend.Texts.Rebuild()
		if !r.backend.Texts.Status().Building {
			t.Error("the index is not being built")
		}
		for end := time.Now().Add(indexed); time.Now().Before(end); time.Sleep(250 * time.Millisecond) {
			if ok := must[protocol.SearchOK](t, r.call(r.as(service.Agent), "search", protocol.Search{Query: "hello"})); len(ok.Hits) == 0 && !ok.Partial && ok.Missing == 0 {
				t.Errorf("emptied, and the answer is %+v", ok)
			}
		}
		if r.backend.Texts.Status().Building {
			t.Error("the index is still being built")
		}
		if convs, _ := r.found(t, r.as(service.Agent), "hello"); len(convs) != 1 || r.backend.Texts.Status().Conversations != 1 {
			t.Errorf("built again, it finds %v", convs)
		}
	})
}
