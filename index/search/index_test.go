package search_test

import (
	"bytes"
	"context"
	"fmt"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"pgregory.net/rapid"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/index/search"
)

func number(kind, n byte) id.ID { return id.ID{0: kind, 15: n} }

// log is what the index reads: conversations and their events.
type log struct {
	mu     sync.Mutex
	events map[id.ID][]journal.Event
	texts  map[id.ID]map[uint64]string // messages that are not deleted, by seq
	queues map[id.ID]id.ID
	index  map[uint16]uint64
}

func newLog() *log {
	return &log{events: map[id.ID][]journal.Event{}, texts: map[id.ID]map[uint64]string{}, queues: map[id.ID]id.ID{}, index: map[uint16]uint64{}}
}

func (l *log) write(c id.ID, body *conv.Event) feed.Change {
	return l.writeAs(event.Author{Kind: event.Actor_CUSTOMER}, c, body)
}

func (l *log) writeAs(by event.Author, c id.ID, body *conv.Event) feed.Change {
	l.mu.Lock()
	defer l.mu.Unlock()
	e := event.Event{Seq: uint64(len(l.events[c]) + 1), At: time.Now().UTC(), By: by, Body: body}
	data, err := event.Encode(&e)
	if err != nil {
		panic(err)
	}
	raw := journal.Event{Seq: e.Seq, Data: data}
	l.events[c] = append(l.events[c], raw)
	shard := id.ShardOf(id.Conversation, c, id.MaxShards)
	l.index[shard]++
	if l.texts[c] == nil {
		l.texts[c] = map[uint64]string{}
	}
	switch b := body.Body.(type) {
	case *conv.Event_Posted:
		l.texts[c][e.Seq] = b.Posted.Text
	case *conv.Event_MessageDeleted:
		delete(l.texts[c], b.MessageDeleted.Seq)
	case *conv.Event_Started:
		l.queues[c] = id.FromBytes(b.Started.Queue)
	case *conv.Event_Queued:
		l.queues[c] = id.FromBytes(b.Queued.Queue)
	}
	return feed.Change{Index: l.index[shard], Entity: id.Ref{Kind: id.Conversation, ID: c}, Events: []journal.Event{raw}}
}

func (l *log) read(_ uint16, e id.Ref, from uint64, _ int) ([]journal.Event, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.events[e.ID][from-1:]), nil
}

// pinned is the log of one shard, as the feed passes it to an index that has nothing of it.
type pinned struct {
	*log
	shard uint16
}

func (p pinned) Index() uint64 { return p.index[p.shard] }

func (p pinned) Entities(id.Kind) iter.Seq2[id.Ref, error] {
	return func(yield func(id.Ref, error) bool) {
		for c := range p.events {
			if id.ShardOf(id.Conversation, c, id.MaxShards) == p.shard && !yield(id.Ref{Kind: id.Conversation, ID: c}, nil) {
				return
			}
		}
	}
}

func (p pinned) Events(e id.Ref, from uint64, limit int) ([]journal.Event, error) {
	return p.read(p.shard, e, from, limit)
}

var everyShard = func() (all []uint32) {
	for n := range uint32(id.MaxShards) {
		all = append(all, n)
	}
	return all
}()

// config has two queues, with one agent each, and an agent who sees both with masked contact details.
var config = func() *centre.Config {
	c := &centre.Config{Settings: &centre.Settings{}, Queues: map[id.ID]*centre.Queue{}, Agents: map[id.ID]*centre.Agent{}}
	for n := range byte(2) {
		queue, agent := number('q', n+1), number('a', n+1)
		c.Queues[queue] = &centre.Queue{Id: queue.Bytes(), Name: fmt.Sprint("Queue ", n)}
		c.Agents[agent] = &centre.Agent{Id: agent.Bytes(), Role: centre.Role_AGENT, Queues: []*centre.Member{{Queue: queue.Bytes(), Rank: 1}}}
	}
	role := number('r', 1)
	c.Roles = map[id.ID]*centre.CustomRole{role: {Scope: centre.ScopeAll, MaskContacts: true}}
	c.Agents[maskedAgent] = &centre.Agent{Id: maskedAgent.Bytes(), Role: centre.Role_AGENT, CustomRole: role.Bytes()}
	return c.Index()
}()

func open(t interface{ Fatal(...any) }, l *log, dir string) *search.Index {
	x, err := search.Open(search.Options{Dir: dir, Now: time.Now, Events: l.read, Config: func() *centre.Config { return config }})
	if err != nil {
		t.Fatal(err)
	}
	for shard := range uint16(id.MaxShards) {
		if at, err := x.Cursor(shard); err != nil {
			t.Fatal(err)
		} else if at < l.index[shard] {
			if err := x.Reset(shard, pinned{l, shard}); err != nil {
				t.Fatal(err)
			}
		}
	}
	return x
}

// Random conversations change, and every word is found exactly where a look at all messages finds it, by those who may read it,
// whether or not the index has written it.
func TestEveryWordIsFoundWhereItStands(t *testing.T) {
	words := []string{"refund", "shoes", "退款", "zürich", "order", "x12", "thanks"}
	rapid.Check(t, func(t *rapid.T) {
		rapid.SyncTest(t, func(t *rapid.T) {
			l := newLog()
			x := open(t, l, "")
			defer func() {
				if err := x.Close(); err != nil {
					t.Fatal(err)
				}
			}()
			change := func(c id.ID, body *conv.Event) {
				made := l.write(c, body)
				if err := x.Apply(id.ShardOf(id.Conversation, c, id.MaxShards), made.Index, []feed.Change{made}); err != nil {
					t.Fatal(err)
				}
			}
			for range rapid.IntRange(1, 4).Draw(t, "rounds") {
				for range rapid.IntRange(1, 30).Draw(t, "events") {
					c, queue := number('c', rapid.Byte().Draw(t, "conversation")%8), number('q', 1+rapid.Byte().Draw(t, "queue")%2)
					do, posted := rapid.IntRange(0, 9).Draw(t, "do"), l.texts[c]
					switch {
					case len(l.events[c]) == 0:
						change(c, &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Queue: queue.Bytes(), Language: "en"}}})
					case do == 0:
						change(c, &conv.Event{Body: &conv.Event_Queued{Queued: &conv.Queued{N: 1, Queue: queue.Bytes(), Rank: &conv.Rank{}}}})
					case do == 9:
						change(c, &conv.Event{Body: &conv.Event_Resolved{Resolved: &conv.Resolved{}}})
					case do < 3 && len(posted) > 0:
						for seq := range posted {
							change(c, &conv.Event{Body: &conv.Event_MessageDeleted{MessageDeleted: &conv.MessageRef{Seq: seq}}})
							break
						}
					default:
						text := strings.Join(rapid.SliceOfN(rapid.SampledFrom(words), 1, 3).Draw(t, "text"), " ")
						change(c, &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: text, Note: do == 3}}})
					}
				}
				if rapid.Bool().Draw(t, "indexed") {
					time.Sleep(2 * time.Minute)
				} else if _, err := x.Search(t.Context(), &listing.Search{Limit: 1, Shards: everyShard}); err != nil { // leaves drafts, which the next round changes
					t.Fatal(err)
				}
			}
			for n := range byte(2) {
				for _, w := range words {
					two := rapid.SampledFrom(words).Draw(t, "second word")
					q := &listing.Search{Viewer: number('a', n+1).Bytes(), Limit: 50, Shards: everyShard, Clauses: []*listing.Clause{{Text: w}}}
					second, excluded := &listing.Clause{Text: two}, rapid.Bool().Draw(t, "excluded")
					if rapid.Bool().Draw(t, "phrase") {
						two = w + " " + two
						second = &listing.Clause{Text: two, Quoted: true}
					}
					if excluded {
						q.Excluded = append(q.Excluded, second)
					} else {
						q.Clauses = append(q.Clauses, second)
					}
					want := map[id.ID]bool{}
					for c, texts := range l.texts {
						all := " "
						for _, text := range texts {
							all += text + " | "
						}
						if l.queues[c] == number('q', n+1) && strings.Contains(all, " "+w+" ") && strings.Contains(all, " "+two+" ") != excluded {
							want[c] = true
						}
					}
					found, err := x.Search(t.Context(), q)
					if err != nil || int(found.Total) != len(want) || len(found.Hits) != len(want) {
						t.Fatalf("%s and %s: %d hits of %d, want %d: %v", w, two, len(found.Hits), found.Total, len(want), err)
					}
					for _, h := range found.Hits {
						if !want[id.FromBytes(h.View.Id)] || len(h.Marks) == 0 {
							t.Fatalf("%s: wrong hit %v", w, h)
						}
					}
				}
			}
		})
	})
}

// A conversation is written when it has ended or is quiet. Until then the cursor stays before its first change, so that a restart loses nothing.
func TestTheCursorStaysBeforeWhatWaits(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLog()
		x := open(t, l, "")
		defer x.Close()
		talks := number('c', 1)
		shard, ends := id.ShardOf(id.Conversation, talks, id.MaxShards), number('c', 2)
		for n := byte(3); id.ShardOf(id.Conversation, ends, id.MaxShards) != shard; n++ {
			ends = id.ID{0: 'c', 14: n, 15: 2}
			if n == 255 {
				t.Fatal("no second conversation in the shard")
			}
		}
		apply := func(c id.ID, body *conv.Event) {
			made := l.write(c, body)
			if err := x.Apply(shard, made.Index, []feed.Change{made}); err != nil {
				t.Fatal(err)
			}
		}
		check := func(want uint64, hits int) {
			t.Helper()
			at, err := x.Cursor(shard)
			found, failed := x.Search(t.Context(), &listing.Search{Viewer: number('a', 1).Bytes(), Limit: 10, Shards: everyShard, Clauses: []*listing.Clause{{Text: "hello"}}})
			if err != nil || failed != nil || at != want || len(found.Hits) != hits {
				t.Errorf("cursor %d, want %d; %d hits, want %d: %v, %v", at, want, len(found.GetHits()), hits, err, failed)
			}
		}
		for _, c := range []id.ID{ends, talks} {
			apply(c, &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Queue: number('q', 1).Bytes()}}})
			apply(c, &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: "Hello"}}})
		}
		apply(ends, &conv.Event{Body: &conv.Event_Resolved{Resolved: &conv.Resolved{}}})
		time.Sleep(10 * time.Second)
		check(2, 2)
		time.Sleep(2 * time.Minute)
		check(5, 2)

		// A reconnect changes nothing that is found, so the conversation is not read again.
		apply(talks, &conv.Event{Body: &conv.Event_CustomerDisconnected{CustomerDisconnected: &conv.CustomerDisconnected{}}})
		apply(talks, &conv.Event{Body: &conv.Event_CustomerConnected{CustomerConnected: &conv.CustomerConnected{}}})
		time.Sleep(2 * time.Minute)
		check(5, 2)
	})
}

// Searches say at once what an index lacks that has nothing of a shard.
func TestAnEmptyIndexSaysThatHitsAreMissing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLog()
		l.write(number('c', 1), &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Queue: number('q', 1).Bytes()}}})
		x := open(t, l, "")
		defer x.Close()
		for _, want := range []uint64{1, 0} {
			f, err := x.Search(t.Context(), &listing.Search{Viewer: number('a', 1).Bytes(), Limit: 10, Shards: everyShard})
			if err != nil || f.Missing != want || x.Status().Building {
				t.Errorf("%d conversations are missing, want %d: %v", f.GetMissing(), want, err)
			}
			time.Sleep(time.Minute)
		}
		if x.Rebuild(); !x.Status().Building {
			t.Error("the index is emptied soon, and says that it is complete")
		}
	})
}

// A conversation is written anew when the text of an event was erased, though the event is not new.
func TestAnErasedMessageIsNotFound(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, c := newLog(), number('c', 1)
		l.write(c, &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Queue: number('q', 1).Bytes()}}})
		posted := l.write(c, &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: "Hello"}}})
		x := open(t, l, "")
		defer x.Close()
		check := func(when string, want uint64) {
			t.Helper()
			time.Sleep(time.Minute)
			f, err := x.Search(t.Context(), &listing.Search{Viewer: number('a', 1).Bytes(), Limit: 10, Shards: everyShard, Clauses: []*listing.Clause{{Text: "hello"}}})
			if err != nil || f.Total != want {
				t.Errorf("%s: %d hits, want %d: %v", when, f.GetTotal(), want, err)
			}
		}
		check("written", 1)
		data, err := event.Encode(&event.Event{Seq: 2, Erased: "on request", Body: &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{}}}})
		if err != nil {
			t.Fatal(err)
		}
		l.events[c][1].Data, posted.Index, posted.Events = data, posted.Index+1, []journal.Event{{Seq: 2, Data: data}}
		if err := x.Apply(id.ShardOf(id.Conversation, c, id.MaxShards), posted.Index, []feed.Change{posted}); err != nil {
			t.Fatal(err)
		}
		check("erased", 0)
	})
}

// An e-mail is found by the text that it forwards, by its subject, by the people in copy, and by the attributes of its conversation.
func TestEMails(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLog()
		l.write(number('c', 1), &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Queue: number('q', 1).Bytes(), Kind: conv.Kind_KIND_TICKET, Subject: "Fwd: Invoice"}}})
		l.write(number('c', 1), &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: "See below", Via: "email", Quoted: "> The amount of rechnung_2026.pdf is wrong"}}})
		l.write(number('c', 1), &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: "More", Via: "email", People: &conv.MailPeople{Copies: []string{"per@accounts.example"}}}}})
		l.write(number('c', 1), &conv.Event{Body: &conv.Event_AttributesSet{AttributesSet: &centre.ValueChange{Values: []*centre.Value{
			{Key: "order", Value: &centre.Value_Text{Text: "SUP-77310"}}, {Key: "parcel", Value: &centre.Value_Number{Number: 340012345678}},
		}}}})
		x := open(t, l, "")
		defer x.Close()
		time.Sleep(time.Minute)
		for text, marks := range map[string]int{"amounts": 2, "rechnung": 2, "invoice": 2, "per@accounts.example": 2, "SUP-77310": 2, "340012345678": 2} {
			f, err := x.Search(t.Context(), &listing.Search{Viewer: number('a', 1).Bytes(), Limit: 10, Shards: everyShard, Clauses: []*listing.Clause{{Text: text}}})
			if err != nil || len(f.Hits) != 1 || len(f.Hits[0].Marks) != marks {
				t.Errorf("%s: %v, %v", text, f, err)
			}
		}
	})
}

// The pages of a search contain each conversation once, the newest message first.
func TestPages(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLog()
		for n := range byte(25) {
			time.Sleep(time.Second)
			l.write(number('c', n), &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Queue: number('q', 1).Bytes()}}})
			l.write(number('c', n), &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: "Hello"}}})
		}
		x := open(t, l, "")
		defer x.Close()
		time.Sleep(2 * time.Minute)
		q := &listing.Search{Viewer: number('a', 1).Bytes(), Limit: 10, Shards: everyShard, Clauses: []*listing.Clause{{Text: "hel", Begun: true}}}
		for next := 24; ; {
			f, err := x.Search(t.Context(), q)
			if err != nil || f.Total != 25 {
				t.Fatalf("total %d, %v", f.GetTotal(), err)
			}
			for _, h := range f.Hits {
				if id.FromBytes(h.View.Id) != number('c', byte(next)) {
					t.Fatalf("%x, want %d", h.View.Id, next)
				}
				next--
			}
			if q.After = f.Last; !f.More {
				if next != -1 {
					t.Errorf("%d are missing", next+1)
				}
				return
			}
		}
	})
}

// The pages of a phrase contain each conversation that has it, however many others have its words in another order.
func TestPagesOfAPhrase(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLog()
		for n := range 2500 {
			time.Sleep(time.Second)
			c, text := id.ID{0: 'c', 14: byte(n >> 8), 15: byte(n)}, "the sofa is red"
			if n < 3 {
				text = "the red sofa"
			}
			l.write(c, &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Queue: number('q', 1).Bytes()}}})
			l.write(c, &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: text}}})
		}
		x := open(t, l, "")
		defer x.Close()
		time.Sleep(2 * time.Minute)
		q := &listing.Search{Viewer: number('a', 1).Bytes(), Limit: 2, Shards: everyShard, Clauses: []*listing.Clause{{Text: "red sofa", Quoted: true}}}
		for page, want := range []int{0, 2, 1} {
			f, err := x.Search(t.Context(), q)
			if err != nil || len(f.Hits) != want || f.More != (page < 2) || !f.AtMost || f.Total < 3 {
				t.Fatalf("page %d: %v, %v", page, f, err)
			}
			q.After = f.Last
		}
	})
}

// An agent of another queue who is invited finds the messages and the note of the invitation, and the other notes only after accepting.
func TestAnInvitedAgentFindsNotesAfterAccepting(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, c, guest, r := newLog(), number('c', 1), number('a', 2).Bytes(), number('r', 1).Bytes()
		l.write(c, &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Queue: number('q', 1).Bytes()}}})
		l.write(c, &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: "my card"}}})
		l.write(c, &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: "please help", Note: true}}})
		l.write(c, &conv.Event{Body: &conv.Event_Invited{Invited: &conv.Invitation{R: r, Agent: guest, Until: 1, NoteSeq: 3}}})
		l.write(c, &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: "stolen card", Note: true}}})
		l.write(c, sideAnswer)
		x := open(t, l, "")
		defer x.Close()
		time.Sleep(2 * time.Minute)
		finds := func(word, want string) {
			t.Helper()
			f, err := x.Search(t.Context(), &listing.Search{Viewer: guest, Limit: 10, Shards: everyShard, Clauses: []*listing.Clause{{Text: word}}})
			got := ""
			for _, h := range f.GetHits() {
				got += h.Snippet
			}
			if err != nil || got != want || f.Total != uint64(len(f.Hits)) {
				t.Errorf("%s: %v, want %q: %v", word, f.GetHits(), want, err)
			}
		}
		finds("card", "my card")
		finds("help", "please help")
		finds("stolen", "")
		for _, word := range []string{"depot", "claim", "fjordpost"} {
			finds(word, "")
		}
		l.write(c, &conv.Event{Body: &conv.Event_Joined{Joined: &conv.Joined{R: r, Agent: guest}}})
		finds("stolen", "stolen card")
		finds("fjordpost", "At the depot Claim 7 desk@fjordpost.example")
	})
}

// A note to one agent is for fewer people than its conversation, so nobody finds it.
func TestNotesToOneAgentAreNotFound(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, c := newLog(), number('c', 1)
		l.write(c, &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Queue: number('q', 1).Bytes()}}})
		l.write(c, &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: "hello everybody", Note: true}}})
		l.write(c, &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: "hello alone", Note: true, To: number('a', 2).Bytes()}}})
		x := open(t, l, "")
		defer x.Close()
		time.Sleep(2 * time.Minute)
		for word, want := range map[string]int{"everybody": 1, "alone": 0} {
			f, err := x.Search(t.Context(), &listing.Search{Viewer: number('a', 1).Bytes(), Limit: 10, Shards: everyShard, Clauses: []*listing.Clause{{Text: word}}})
			if err != nil || len(f.Hits) != want {
				t.Errorf("%s: %d hits, want %d: %v", word, len(f.GetHits()), want, err)
			}
		}
	})
}

// until waits for an index on disk, which does not work in a bubble.
func until(t *testing.T, what string, done func() bool) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	look := time.NewTicker(50 * time.Millisecond)
	defer look.Stop()
	for !done() {
		select {
		case <-look.C:
		case <-ctx.Done():
			t.Fatal(what)
		}
	}
}

// An index keeps its content over a restart. One whose files are damaged is replaced, and read from the log again.
func TestADamagedIndexIsBuiltAgain(t *testing.T) {
	dir, l := t.TempDir(), newLog()
	c := number('c', 1)
	l.write(c, &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Queue: number('q', 1).Bytes()}}})
	l.write(c, &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: "Hello"}}})
	shard := id.ShardOf(id.Conversation, c, id.MaxShards)
	finds := func(x *search.Index) bool {
		f, err := x.Search(t.Context(), &listing.Search{Viewer: number('a', 1).Bytes(), Limit: 10, Shards: everyShard, Clauses: []*listing.Clause{{Text: "hello"}}})
		return err == nil && len(f.Hits) == 1
	}
	stored := func() bool {
		known, _ := os.ReadFile(filepath.Join(dir, "root.bolt")) // names the files that a restart reads
		files, _ := filepath.Glob(filepath.Join(dir, "*.zap"))
		return slices.ContainsFunc(files, func(f string) bool { return bytes.Contains(known, []byte(filepath.Base(f))) })
	}
	x := open(t, l, dir)
	until(t, "the conversation is not found", func() bool { return finds(x) && stored() })
	if err := x.Close(); err != nil {
		t.Fatal(err)
	}

	x, err := search.Open(search.Options{Dir: dir, Now: time.Now, Events: l.read, Config: func() *centre.Config { return config }})
	if err != nil {
		t.Fatal(err)
	}
	if at, err := x.Cursor(shard); err != nil || at != l.index[shard] || !finds(x) {
		t.Errorf("after a restart the cursor is %d, want %d: %v", at, l.index[shard], err)
	}
	if err := x.Close(); err != nil {
		t.Fatal(err)
	}

	files, _ := filepath.Glob(filepath.Join(dir, "*.zap"))
	for _, f := range files {
		data, err := os.ReadFile(f)
		if err != nil {
			t.Fatal(err)
		}
		for n := range data {
			data[n] ^= 0x55
		}
		if err := os.WriteFile(f, data, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	x = open(t, l, dir)
	defer x.Close()
	until(t, "a damaged index is not built again", func() bool { return finds(x) })
}

// A draft has the words of a deleted message until the feed reports the deletion, also if it has read that event from the log.
func TestADraftThatIsAheadOfTheFeed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, c := newLog(), number('c', 1)
		x := open(t, l, "")
		defer x.Close()
		post := func(text string) feed.Change {
			return l.write(c, &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: text}}})
		}
		want := func(hits int, reported ...feed.Change) {
			t.Helper()
			if err := x.Apply(id.ShardOf(id.Conversation, c, id.MaxShards), reported[len(reported)-1].Index, reported); err != nil {
				t.Fatal(err)
			}
			found, err := x.Search(t.Context(), &listing.Search{Viewer: number('a', 1).Bytes(), Limit: 5, Shards: everyShard, Clauses: []*listing.Clause{{Text: "zanzibar"}}})
			if err != nil || len(found.Hits) != hits {
				t.Fatalf("%v, %v; want %d hits", found, err, hits)
			}
		}
		want(1, l.write(c, &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Queue: number('q', 1).Bytes()}}}), post("Zanzibar"))
		time.Sleep(10 * time.Second)
		last := post("Thanks")
		l.write(c, &conv.Event{Body: &conv.Event_MessageDeleted{MessageDeleted: &conv.MessageRef{Seq: 2}}})
		want(0, last)
	})
}
