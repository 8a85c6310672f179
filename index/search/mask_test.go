package search_test

import (
	"testing"
	"testing/synctest"
	"time"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
)

var maskedAgent = number('a', 9)

// aboutBoots returns 250 conversations that all have the word boots.
func aboutBoots(messages int) *log {
	l := newLog()
	for n := range byte(250) {
		l.write(number('c', n), &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Queue: number('q', 1).Bytes(), Email: "zebra@example.org"}}})
		for range messages {
			l.write(number('c', n), &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: "Hello, my boots have not arrived yet. Can you help?"}}})
		}
	}
	return l
}

func searchOf(viewer id.ID, word string) *listing.Search {
	return &listing.Search{Viewer: viewer.Bytes(), Limit: 50, Shards: everyShard, Clauses: []*listing.Clause{{Text: word}}}
}

func TestAMaskedSearchChecksOnlyItsPage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		x := open(t, aboutBoots(1), "")
		defer x.Close()
		time.Sleep(2 * time.Minute)
		q := searchOf(maskedAgent, "boots")
		for page, checked := range []uint64{51, 51, 51, 51, 50} {
			f, err := x.Search(t.Context(), q)
			if err != nil || len(f.Hits) != 50 || f.Total != checked || f.More != (page < 4) {
				t.Fatalf("page %d: %d hits of %d, %v", page, len(f.GetHits()), f.GetTotal(), err)
			}
			q.After = f.Last
		}
		if f, err := x.Search(t.Context(), searchOf(maskedAgent, "zebra")); err != nil || f.Total > 0 || f.More {
			t.Errorf("an address finds %v, %v", f, err)
		}
	})
}

var sideAnswer = &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{
	Text: "At the depot", Note: true,
	Side:   &conv.Side{Id: 1, Subject: "Claim 7", Incoming: true},
	People: &conv.MailPeople{From: "desk@fjordpost.example"},
}}}

func TestAMaskedSearchFindsNoAddressOfASideMessage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := aboutBoots(0)
		l.write(number('c', 1), sideAnswer)
		x := open(t, l, "")
		defer x.Close()
		time.Sleep(2 * time.Minute)
		for word, want := range map[string]uint64{"depot": 1, "claim": 1, "fjordpost": 0} {
			f, err := x.Search(t.Context(), searchOf(maskedAgent, word))
			if err != nil || f.Total != want {
				t.Errorf("%s finds %v, %v", word, f, err)
			}
		}
	})
}

func TestBlindCopiesAreFoundUnlessTheViewerIsMasked(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := aboutBoots(0)
		for _, p := range []*conv.Posted{
			{Text: "Sorry", People: &conv.MailPeople{Bcc: []string{"auditor@example.net"}}},
			{Text: "Where?", Note: true, Side: &conv.Side{Id: 1}, People: &conv.MailPeople{Bcc: []string{"lawyer@example.net"}}},
		} {
			l.writeAs(event.Agent(number('a', 1)), number('c', 1), &conv.Event{Body: &conv.Event_Posted{Posted: p}})
		}
		x := open(t, l, "")
		defer x.Close()
		time.Sleep(2 * time.Minute)
		for viewer, want := range map[id.ID]uint64{number('a', 1): 1, maskedAgent: 0} {
			for _, address := range []string{"auditor@example.net", "lawyer@example.net"} {
				f, err := x.Search(t.Context(), searchOf(viewer, address))
				if err != nil || f.Total != want {
					t.Errorf("%s finds %v, %v, want %d", address, f, err, want)
				}
			}
		}
	})
}

func TestACallOfAToolIsFoundByItsDataAndNotByParleysWords(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := aboutBoots(0)
		for _, p := range []*conv.Posted{
			{
				Text: "Tool track: running", Quoted: `{"parcel":"at\ndepot","to":"desk@fjordpost.example"}`,
				Note: true, Tool: &conv.ToolStep{Name: "track"},
			},
			{Text: "Please enter the code", Verification: &conv.VerificationStep{}},
		} {
			l.write(number('c', 1), &conv.Event{Body: &conv.Event_Posted{Posted: p}})
		}
		x := open(t, l, "")
		defer x.Close()
		time.Sleep(2 * time.Minute)
		for word, want := range map[string]uint64{"track": 1, "depot": 1, "fjordpost": 0, "running": 0, "code": 0} {
			f, err := x.Search(t.Context(), searchOf(maskedAgent, word))
			if err != nil || f.Total != want {
				t.Errorf("%s finds %v, %v", word, f, err)
			}
		}
	})
}

// BenchmarkMaskedSearch compares a page of 50 hits with and without masking. The log is in memory.
func BenchmarkMaskedSearch(b *testing.B) {
	x := open(b, aboutBoots(10), "")
	defer x.Close()
	for name, viewer := range map[string]id.ID{"plain": number('a', 1), "masked": maskedAgent} {
		b.Run(name, func(b *testing.B) {
			hits := func() int {
				f, err := x.Search(b.Context(), searchOf(viewer, "boots"))
				if err != nil {
					b.Fatal(err)
				}
				return len(f.Hits)
			}
			for tick := time.Tick(10 * time.Millisecond); hits() < 50; { // the index is being built
				<-tick
			}
			for b.Loop() {
				hits()
			}
		})
	}
}
