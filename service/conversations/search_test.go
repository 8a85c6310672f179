package conversations_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/demo"
	"parley/engine/event"
	"parley/engine/id"
	"parley/gateway/files"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

// indexed is how long the search index may take for what was written.
const indexed = 2 * time.Minute

// found returns the conversations that somebody finds, and checks that the total counts no others.
func found(t *testing.T, who *Client, query string) (convs []string, hits []protocol.Hit) {
	t.Helper()
	ok := Do[protocol.SearchOK](who, "search", protocol.Search{Query: query})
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
	Run(t, func(t *testing.T, r *Centre) {
		agent := r.As(service.Agent)
		label := id.Format(id.Label, id.ID{15: 1})
		Do[protocol.VersionOK](r.As(service.Administrator), "put_label",
			protocol.PutLabel{ID: label, Name: "New customer"})
		anna := Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "Where is my refund for order ZX-4711?", Name: "Anna Müller", Email: "anna@shop.example", Language: "en"}).Conv
		ken := Do[protocol.StartOK](r.Visitor(2), "start", protocol.Start{Text: "退款什么时候到账", Name: "Ken", Language: "zh"}).Conv
		note := Do[protocol.SendOK](agent, "note", protocol.Send{Conv: anna, Text: "She has been refunded twice already"})
		Do[protocol.Empty](agent, "label", protocol.Relabel{Conv: anna, Add: []string{label}})
		mali := Do[protocol.StartOK](r.Visitor(3), "start", protocol.Start{Text: "ฉันต้องการเงินคืน", Name: "Mali", Language: "th"})
		thai := mali.Conv
		file := upload(r, ken, "warranty-card.txt")
		Do[protocol.SendOK](r.Visitor(2), "send", protocol.Send{Conv: ken, Files: []protocol.File{file}})
		r.Pass(indexed)
		for query, want := range map[string]string{
			"warranty": ken, "warranty-card.txt": ken, fmt.Sprintf("#%d ", mali.Number): thai,
			"账": ken, "到": ken, "什么时候": ken, "款退": "", "เงินคืน": thai, "คืน": thai, "ฉันไม่": "",
			"refunds": anna, "REFUND order": anna, "refund 退款": "", "twi": anna, "muller": anna, "müller": anna, "anna@shop.example": anna, "zx-4711": anna, "customer": anna, "退款": ken, "到账": ken,
			"from:anna": anna, "from:ken refund": "", "queue:support is:live ken": ken, "is:ticket ken": "", `label:"new customer"`: anna, "status:closed anna": "", "status:new ken": ken, "status:waiting ken": ken,
			"before:1999-01-01 anna": "", "after:1999-01-01 anna": anna, "/re.*fund/": "", `refund "`: anna, "anna label:": anna,
			"status: new ken": ken, "status: closed anna": "", "is: ken": ken, "label: status:new ken": ken,
		} {
			convs, _ := found(t, agent, query)
			if want == "" && len(convs) > 0 || want != "" && !slices.Equal(convs, []string{want}) {
				t.Errorf("%s: found %v, want %q", query, convs, want)
			}
		}
		_, hits := found(t, agent, "already refunded")
		if h := hits[0]; h.Seq != note.Seq || !h.Note || h.Snippet != "She has been refunded twice already" || !slices.Equal(h.Marks, []int{13, 21, 28, 35}) {
			t.Errorf("%+v", h)
		}
		_, hits = found(t, agent, "anna")
		if h := hits[0]; h.Seq != 0 || h.Snippet != "Anna Müller · anna@shop.example" || !slices.Equal(h.Marks, []int{0, 4, 14, 18}) {
			t.Errorf("%+v", h)
		}
	})
}

// Names are found without their special letters, and telephone numbers however they are written.
func TestSearchFindsOtherSpellings(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		agent := r.As(service.Agent)
		one := Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "Call +49 170 1234567 or (030) 555-0100 about order 497955-AIS", Name: "Łukasz O’Brien (East)", Email: "a-user+shop@my-shop.example"}).Conv
		two := Do[protocol.StartOK](r.Visitor(2), "start", protocol.Start{Text: "It is +910000012345 2 parcels, or 0160 7654321 0151 2223334, Hauptstraße 5. Invoices 20417 and 31977", Name: "Søren"}).Conv
		r.Pass(indexed)
		for query, want := range map[string]string{
			"lukasz": one, "Łukasz": one, "o'brien": one, "O’Brien": one, "from:brien": one, "(East)": one, "a-user+shop@my-shop.example": one, "497955-AIS": one, "soren": two, "hauptstrasse": two,
			"+491701234567": one, "0170 1234567 order": one, "+49 170 1234567": one, "1234567": one, "0171 1234567": "", "0305550100": one, "0000012345": two, "+91 00000 12345": two, "31977 20417": two,
			"01607654321": two, "01512223334": two, "status:wait soren": two,
		} {
			if convs, _ := found(t, agent, query); strings.Join(convs, " ") != want {
				t.Errorf("%s: found %v, want %q", query, convs, want)
			}
		}
		if _, hits := found(t, agent, "01701234567"); len(hits) != 1 || !slices.Equal(hits[0].Marks, []int{6, 20}) {
			t.Errorf("the number is not marked: %+v", hits)
		}
		if l := Do[protocol.ListOK](agent, "list", protocol.List{Text: "lukasz o'brien"}); l.Total != 1 {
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
	Run(t, func(t *testing.T, r *Centre) {
		var rows [][]string
		convs := map[string]string{}
		check := func(when string, row []string) {
			if found, _ := found(t, r.As(service.Agent), row[3]); slices.Contains(found, convs[row[2]]) != (row[4] == "found") {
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
					convs[row[2]] = Do[protocol.StartOK](r.Visitor(byte(len(convs)+1)), "start", protocol.Start{Language: row[1], Text: row[2]}).Conv
					r.Pass(5 * time.Second)
				}
				check("at once", row)
			}
		}
		r.Pass(indexed)
		for _, row := range rows {
			check("indexed", row)
		}
	})
}

// A message is found seconds after it was sent, together with the words that the index has of its conversation, and only once.
func TestSearchFindsNewMessages(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		c := Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "My lamp is broken"}).Conv
		r.Pass(indexed)
		for n := range 80 { // the conversation is never quiet, and is written once meanwhile
			sent := Do[protocol.SendOK](r.Visitor(1), "send", protocol.Send{Conv: c, Text: fmt.Sprintf("It is **part%dx**, see `this`", n)})
			r.Pass(2 * time.Second)
			query := fmt.Sprintf("part%dx lamps", n)
			_, hits := found(t, r.As(service.Agent), query)
			if len(hits) != 1 || hits[0].Seq < sent.Seq || hits[0].Snippet != fmt.Sprintf("It is part%dx, see this", n) || hits[0].Marks[0] != 6 {
				t.Fatalf("%s: %+v", query, hits)
			}
			if without, _ := found(t, r.As(service.Agent), fmt.Sprintf("lamp -part%dx", n)); len(without) > 0 {
				t.Fatalf("part%dx does not exclude", n)
			}
			r.Pass(3 * time.Second)
		}
	})
}

// A query that cannot be answered is refused with its cause.
func TestSearchSaysWhatIsWrong(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		for query, cause := range map[string]string{
			strings.Repeat("a", 10_000): "at most 500 characters", strings.Repeat("a ", 30): "at most 20 words", `""""`: "Type a word", "": "Type a word", ".*": "Type a word",
			"queue:xyz": "no queue with the name \"xyz\"", "inbox:xyz": "no inbox", "label:xyz": "no label", "status:xyz": "waiting, open", "is:note": "ticket or live", "before:tomorrow": "2026-11-01", "-after:2026-11-01": "not a date",
		} {
			if a := r.As(service.Agent).Call("search", protocol.Search{Query: query}); a.Code() != protocol.Invalid || !strings.Contains(strings.ReplaceAll(string(a.Body), `\"`, `"`), cause) {
				t.Errorf("%.20q: %s", query, a.Body)
			}
		}
	})
}

// People who may not read a conversation learn nothing of it, not even that it is counted. A message that was deleted is not found by anybody.
func TestSearchShowsWhatMayBeRead(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		c := Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "Hello there"}).Conv
		note := Do[protocol.SendOK](r.As(service.Agent), "note", protocol.Send{Conv: c, Text: "Looks like fraud"})
		if a := r.Visitor(1).Call("search", protocol.Search{Query: "fraud"}); a.Code() != protocol.Forbidden {
			t.Errorf("a customer searches: %s", a.Body)
		}
		people := gatewaytest.People()
		people[1].Queues = nil // Bo is a member of no queue
		r.Node.Put(people...)
		r.Pass(indexed)
		bo := r.SignIn(gatewaytest.Bo)
		check := func(when string, who *Client, query string, want int) {
			t.Helper()
			if convs, _ := found(t, who, query); len(convs) != want {
				t.Errorf("%s: %q finds %d, want %d", when, query, len(convs), want)
			}
		}
		check("a member", r.As(service.Agent), "fraud", 1)
		check("no member", bo, "fraud", 0)
		check("no member", bo, "hello", 0)

		mentioned := "See @" + id.Format(id.Agent, gatewaytest.Bo)
		Do[protocol.SendOK](r.As(service.Agent), "note", protocol.Send{Conv: c, Text: mentioned})
		r.Pass(indexed)
		check("mentioned", bo, "fraud", 1)

		Do[protocol.Empty](r.As(service.Agent), "delete_message", protocol.OfMessage{Conv: c, Seq: note.Seq})
		check("just deleted", r.As(service.Agent), "fraud", 0)
		r.Pass(indexed)
		check("deleted", r.As(service.Agent), "fraud", 0)
		check("deleted", r.As(service.Supervisor), "fraud", 0)

		Do[protocol.Empty](r.As(service.Supervisor), "delete", protocol.OfConv{Conv: c})
		for _, who := range []*Client{r.As(service.Agent), r.As(service.Supervisor)} {
			check("conversation just deleted", who, "hello", 0)
		}
		r.Pass(indexed)
		check("conversation deleted", r.As(service.Supervisor), "hello", 0)
		Do[protocol.Empty](r.As(service.Supervisor), "restore", protocol.OfConv{Conv: c})
		r.Pass(indexed)
		check("restored", r.As(service.Agent), "hello", 1)
		Do[protocol.Empty](r.As(service.Supervisor), "erase", protocol.OfConv{Conv: c})
		r.Pass(indexed)
		check("erased", r.As(service.Supervisor), "hello", 0)
		check("erased", r.As(service.Supervisor), "after:1999-01-01", 0)
	})
}

// The filter by inbox gives the same results before and after the conversations are written to the index.
func TestSearchByInbox(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		admin := r.As(service.Administrator)
		outlet := protocol.InboxConfig{ID: id.Format(id.Inbox, id.ID{15: 77}), Name: "Outlet", Style: "messaging", Queue: id.Format(id.Queue, gatewaytest.Queue), Anonymous: true}
		Do[protocol.VersionOK](admin, "put_inbox", protocol.PutInbox{InboxConfig: outlet})
		inOutlet := Do[protocol.StartOK](r.VisitorOf(outlet.ID, 98), "start", protocol.Start{Text: "Zelt"}).Conv
		inShop := Do[protocol.StartOK](r.VisitorOf(id.Format(id.Inbox, gatewaytest.Inbox), 99), "start", protocol.Start{Text: "Zelt"}).Conv
		for _, wait := range []time.Duration{time.Second, indexed} {
			r.Pass(wait)
			for query, want := range map[string]string{"inbox:outlet": inOutlet, "zelt inbox:out": inOutlet, "zelt -inbox:outlet": inShop} {
				if found := Do[protocol.SearchOK](admin, "search", protocol.Search{Query: query}); found.Total != 1 || found.Hits[0].Conv != want {
					t.Errorf("after %v, %s finds %+v, want %s", wait, query, found, want)
				}
			}
		}
	})
}

// Searches follow the names that people have now. A mention is found by the agent's present name, and both conversations of a merged customer by
// what the customer is called.
func TestSearchFollowsNames(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		agent := h.Agent(0)
		anna := h.VisitorOf(id.Format(id.Inbox, demo.ShopInbox), 99)
		known := Do[protocol.StartOK](anna, "start", protocol.Start{Text: "Hello", Name: "Anna", Email: "anna@example.org"}).Conv
		_, unknown := h.Talk()
		for _, conv := range []string{known, unknown} {
			Do[protocol.Empty](agent, "pick", protocol.OfConv{Conv: conv})
		}
		check := func(when, query string, want ...string) {
			t.Helper()
			h.Pass(indexed)
			found := Do[protocol.SearchOK](agent, "search", protocol.Search{Query: query})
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
		main, other := agent.Row(known).Contact, agent.Row(unknown).Contact
		check("at first", "from:anna", known)
		Do[protocol.Empty](agent, "merge_contacts", protocol.MergeContacts{Contact: main, With: other})
		check("merged", "from:anna", known, unknown)
		check("merged", "anna@example.org", known, unknown)
		Do[protocol.Empty](agent, "edit_contact", protocol.EditContact{Contact: main, Name: "Zofia"})
		check("renamed", "from:zofia", known, unknown)
		Do[protocol.Empty](agent, "separate_contacts", protocol.SeparateContacts{Contact: main, From: other})
		check("separated", "from:zofia", known)
	})
}

// An index that is built again contains the same as before. Until then searches say that hits are missing.
func TestSearchAfterARebuild(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "Hello there"})
		r.Pass(indexed)
		r.Node.Texts.Rebuild()
		if !r.Node.Texts.Status().Building {
			t.Error("the index is not being built")
		}
		for end := time.Now().Add(indexed); time.Now().Before(end); r.Pass(250 * time.Millisecond) {
			if ok := Do[protocol.SearchOK](r.As(service.Agent), "search", protocol.Search{Query: "hello"}); len(ok.Hits) == 0 && !ok.Partial && ok.Missing == 0 {
				t.Errorf("emptied, and the answer is %+v", ok)
			}
		}
		if r.Node.Texts.Status().Building {
			t.Error("the index is still being built")
		}
		if convs, _ := found(t, r.As(service.Agent), "hello"); len(convs) != 1 || r.Node.Texts.Status().Conversations != 1 {
			t.Errorf("built again, it finds %v", convs)
		}
	})
}

// upload stores a file as the customer of a conversation.
func upload(r *Centre, conv, name string) protocol.File {
	r.T.Helper()
	c, err := id.Parse(id.Conversation, conv)
	r.NoError(err)
	store, customer := files.Store{Backend: r.Node, Now: time.Now, Bytes: 100, Most: 1}, id.FromBytes(r.Node.Conversation(c).Contact)
	file, refused := store.Put(r.T.Context(), files.Upload{Conv: c, By: event.Customer(customer), Name: name, Size: -1, Content: strings.NewReader("text")})
	if refused != nil {
		r.T.Fatal(refused)
	}
	return file
}
