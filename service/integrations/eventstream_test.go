package integrations_test

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"parley/actors"
	"parley/cluster/journal"
	"parley/demo"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/org"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service/backend"
)

// streamReader is a program that reads the event stream.
type streamReader struct {
	h    *Centre
	key  protocol.CreateAPIKeyOK
	body protocol.ReadEvents
	at   *App
	raw  string // the answers of the last call of all
}

type streamPage struct {
	Cursor  string
	More    bool
	Partial bool
	Events  []struct {
		ID, Type string
		Data     struct {
			Conv, Text string
			Row        *protocol.Row
		}
	}
}

func newStreamReader(h *Centre, admin *Client, queues ...string) *streamReader {
	h.Pass(time.Second) // the feeds begin
	key := protocol.CreateAPIKey{Name: "Reader", Role: "supervisor", Permissions: []string{"event.read"}, Queues: queues}
	return &streamReader{h: h, at: h.App, key: Do[protocol.CreateAPIKeyOK](admin, "create_api_key", key)}
}

func (r *streamReader) ask() Answer {
	return r.h.WithToken(r.key.Token).At(r.at).Call("events", r.body)
}

// askDuring returns the answer to a request that waits while a function runs, and the time that it took.
func (r *streamReader) askDuring(meanwhile func()) (a Answer, _ time.Duration) {
	began, took := time.Now(), make(chan time.Duration, 1)
	go func() {
		a = r.ask()
		took <- time.Since(began)
	}()
	meanwhile()
	d := <-took
	return a, d
}

// begin starts the conversation of a new customer.
func (r *streamReader) begin(text string) id.ID {
	c, err := id.Parse(id.Conversation, Do[protocol.StartOK](r.h.Customer(), "start", protocol.Start{Text: text}).Conv)
	r.h.NoError(err)
	return c
}

// streamBackend counts queries, and has one entity in quarantine.
type streamBackend struct {
	backend.Backend
	queries     atomic.Int32
	quarantined string
}

func (b *streamBackend) Query(ctx context.Context, q actors.Query) []event.Message {
	b.queries.Add(1)
	return b.Backend.Query(ctx, q)
}

func (b *streamBackend) View(ctx context.Context, ref id.Ref) (event.Message, error) {
	if ref.String() == b.quarantined {
		return nil, actors.ErrQuarantined
	}
	return b.Backend.View(ctx, ref)
}

// all reads to the end, and returns the text or the type of each event of a conversation, or with an empty conv of all events.
func (r *streamReader) all(conv string) (lines []string) {
	r.h.T.Helper()
	for r.raw = ""; ; {
		r.h.Pass(50 * time.Millisecond)
		a := r.ask()
		page := Must[streamPage](r.h.T, a)
		if r.body.Limit > 0 && len(page.Events) > r.body.Limit {
			r.h.T.Errorf("%d events in a page", len(page.Events))
		}
		for _, e := range page.Events {
			if conv == "" || e.Data.Conv == conv {
				lines = append(lines, cmp.Or(e.Data.Text, e.Type))
			}
		}
		r.body.After = page.Cursor
		r.raw += string(a.Body)
		if !page.More {
			return lines
		}
	}
}

func (r *streamReader) expect(conv string, want ...string) {
	r.h.T.Helper()
	if got := r.all(conv); !slices.Equal(got, want) {
		r.h.T.Errorf("events %q, want %q", got, want)
	}
}

func TestTheStreamContinuesFromItsCursor(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin, agent := h.Agent(3), h.Agent(0)
		r := newStreamReader(h, admin)
		r.all("")
		customer, conv := h.Talk()
		Do[protocol.Empty](agent, "pick", protocol.OfConv{Conv: conv})
		Do[protocol.SendOK](agent, "note", protocol.Send{Conv: conv, Text: "marker"})
		Do[protocol.SendOK](agent, "send", protocol.Send{Conv: conv, Text: "Welcome"})
		Do[protocol.SendOK](agent, "note", protocol.Send{Conv: conv, Text: "last marker"})
		history := []string{"conversation.started", "Hello", "conversation.assigned", "Welcome"}
		r.expect(conv, history...)
		if strings.Contains(r.raw, "marker") {
			t.Errorf("a note without a request: %s", r.raw)
		}
		r.expect("")

		r.body = protocol.ReadEvents{Limit: 1} // the start and the first message are one entry of the log
		r.expect(conv, history...)
		r.body = protocol.ReadEvents{Types: []string{"message.created"}, Notes: true}
		r.expect("", "Hello", "marker", "Welcome", "last marker")
		r.body = protocol.ReadEvents{After: "now"}
		r.expect("")
		for range 4 { // more than a session's answer takes
			Do[protocol.SendOK](customer, "send", protocol.Send{Conv: conv, Text: strings.Repeat("語", 9000)})
		}
		first := Do[streamPage](admin, "events", r.body)
		rest := Do[streamPage](admin, "events", protocol.ReadEvents{After: first.Cursor})
		if !first.More || rest.More || len(first.Events)+len(rest.Events) != 4 || first.Events[0].ID == rest.Events[0].ID {
			t.Errorf("long messages come in pages of %d and %d", len(first.Events), len(rest.Events))
		}

		for field, body := range map[string]protocol.ReadEvents{"after": {After: "17"}, "limit": {Limit: 1001}, "wait_ms": {WaitMs: -1}, "types": {Types: []string{"x"}}} {
			if f := admin.Call("events", body); f.Code() != protocol.Invalid || f.Error.Details["field"] != field {
				t.Errorf("%s: %v", field, f.Error)
			}
		}
	})
}

func TestProgramsLearnOfAnOverflow(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		r := newStreamReader(h, admin)
		h.ChangeQueue("Sales", func(q *protocol.Queue) {
			q.Overflow = &[]protocol.OverflowStep{{Queue: h.QueueNamed("Support").ID, AfterMS: 1000}}
		})
		Do[protocol.Empty](h.Agent(1), "presence", protocol.SetPresence{State: "accepting"})
		Do[protocol.VersionOK](admin, "shut_queue", protocol.ShutQueue{Queue: h.QueueNamed("Sales").ID, State: "closed"})
		h.Pass(3 * time.Second)
		h.Talk()
		h.Pass(time.Minute)
		r.body.Types = []string{"conversation.transferred"}
		got := Must[struct {
			Events []struct{ Data protocol.TransferredBody }
		}](t, r.ask()).Events
		if len(got) != 1 || got[0].Data.Queue.Name != "Support" || got[0].Data.Overflow.From.Name != "Sales" {
			t.Errorf("%+v", got)
		}
	})
}

func TestACursorFromBeforeARestoreHasExpired(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		r := newStreamReader(h, h.Agent(3))
		r.all("")
		h.Node.Do(event.Author{Kind: event.Actor_OPERATOR}, org.Self, &cfg.Command{Body: &cfg.Command_Pause{Pause: &cfg.Pause{BackupAt: 1}}})
		if a := r.ask(); a.Code() != protocol.CursorExpired || a.Error.Row().Status != http.StatusGone {
			t.Errorf("%s", a.Body)
		}
	})
}

func TestTheStreamWaitsForEvents(t *testing.T) {
	var applied atomic.Int32
	o := DemoOptions()
	o.Watch = func(w journal.Watcher) journal.Watcher {
		next := w.Applied
		w.Applied = func(shard uint16, e journal.Entry) {
			applied.Add(1)
			next(shard, e)
		}
		return w
	}
	RunWith(t, o, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		customer, conv := h.Talk()
		r := newStreamReader(h, admin)
		r.all("")
		r.body.WaitMs, r.body.Types = 30_000, []string{"message.created"}
		wait := func(meanwhile func()) (Answer, time.Duration) {
			return r.askDuring(func() {
				h.Pass(2500 * time.Millisecond)
				meanwhile()
			})
		}
		wait(func() {}) // the service notes the use of the key
		entries := applied.Load()
		a, took := wait(func() {})
		if page := Must[streamPage](t, a); len(page.Events) > 0 || page.Cursor == "" || took != 30*time.Second || applied.Load() != entries {
			t.Errorf("without events, after %v: %s; the log got %d entries", took, a.Body, applied.Load()-entries)
		}
		a, took = wait(func() { Do[protocol.SendOK](customer, "send", protocol.Send{Conv: conv, Text: "Anybody?"}) })
		page := Must[streamPage](t, a)
		if len(page.Events) != 1 || took > 2600*time.Millisecond {
			t.Errorf("with a message, after %v: %s", took, a.Body)
		}
		r.body.After = page.Cursor
		a, _ = wait(func() { Do[protocol.Empty](admin, "revoke_api_key", protocol.OfAPIKey{ID: r.key.ID}) })
		if a.Code() != protocol.NotSignedIn {
			t.Errorf("with a revoked key: %s", a.Body)
		}
		r.key = newStreamReader(h, admin).key
		a, took = wait(func() { h.App.Close() })
		if a.Error != nil || took > 3*time.Second {
			t.Errorf("at the end of the services, after %v: %s", took, a.Body)
		}
	})
}

func TestAWaitingReaderLosesAccessAtOnce(t *testing.T) {
	self := id.ID{15: 77}
	put := func(h *Centre, role centre.Role, deactivated bool) {
		h.Node.Put(&centre.Agent{Id: self.Bytes(), Name: "Ida", Login: "ida", Role: role, Deactivated: deactivated})
	}
	for _, tt := range []struct {
		name      string
		meanwhile func(*Centre)
		want      string
	}{
		{"a deactivation that is undone", func(h *Centre) {
			put(h, centre.Role_ADMINISTRATOR, true)
			put(h, centre.Role_ADMINISTRATOR, false)
		}, protocol.NotSignedIn},
		{"a lower role", func(h *Centre) { put(h, centre.Role_AGENT, false) }, protocol.Forbidden},
		{"a sign-out", func(h *Centre) {
			h.Node.Agent(self, &agt.Command{Body: &agt.Command_SignOut{SignOut: &agt.SignOut{All: true}}})
		}, protocol.NotSignedIn},
	} {
		t.Run(tt.name, func(t *testing.T) {
			RunDemo(t, func(t *testing.T, h *Centre) {
				put(h, centre.Role_ADMINISTRATOR, false)
				r := newStreamReader(h, h.Agent(3))
				r.key.Token = h.Node.Token(self, 0, time.Hour)
				r.all("")
				r.body.WaitMs = 30_000
				a, _ := r.askDuring(func() {
					h.Pass(2500 * time.Millisecond)
					tt.meanwhile(h)
					h.Talk()
				})
				if a.Code() != tt.want {
					t.Errorf("got %s, want %s", a.Body, tt.want)
				}
			})
		})
	}
}

func TestAReaderThatIsWokenInVainBacksOff(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		_, conv := h.Talk()
		c, _ := id.Parse(id.Conversation, conv)
		r, b := newStreamReader(h, admin), &streamBackend{Backend: h.Node}
		r.at = h.NewApp(b)
		r.body.Types = []string{"conversation.started"}
		for _, quiet := range []struct{ before, latency time.Duration }{{0, 500 * time.Millisecond}, {900 * time.Millisecond, 50 * time.Millisecond}} {
			r.body.WaitMs = 0
			r.all("")
			r.body.WaitMs = 30_000
			b.queries.Store(0)
			a, took := r.askDuring(func() {
				for range 150 {
					h.Node.Write(c, "Anybody?")
					h.Pass(20 * time.Millisecond)
				}
				if n := b.queries.Load(); n > 20 {
					t.Errorf("%d queries in 3 s", n)
				}
				h.Pass(quiet.before)
				h.Talk()
			})
			if latency := took - 3*time.Second - quiet.before; len(Must[streamPage](t, a).Events) != 1 || latency > quiet.latency {
				t.Errorf("%v after a quiet time of %v: %s", latency, quiet.before, a.Body)
			}
		}
	})
}

func TestAQuarantineHoldsBackOnlyItsShard(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		r := newStreamReader(h, h.Agent(3))
		r.body = protocol.ReadEvents{Types: []string{"message.created"}, Limit: 2}
		shardOf := func(c id.ID) uint16 { return id.ShardOf(id.Conversation, c, h.Node.Shards()) }
		broken := r.begin("held")
		held, others := []string{"held"}, []string(nil)
		for range 4 { // more than a page, and older than all others
			h.Node.Write(broken, "held")
			held = append(held, "held")
		}
		for n := range 20 { // some share its shard
			h.Pass(10 * time.Second)
			if text := fmt.Sprint(n); shardOf(r.begin(text)) == shardOf(broken) {
				held = append(held, text)
			} else {
				others = append(others, text)
			}
		}
		b := &streamBackend{Backend: h.Node, quarantined: id.Format(id.Conversation, broken)}
		r.at = h.NewApp(b)
		r.expect("", others...)
		if page := Must[streamPage](t, r.ask()); !page.Partial || page.More || len(page.Events) > 0 {
			t.Errorf("during the quarantine: %+v", page)
		}
		b.quarantined = ""
		if r.expect("", held...); strings.Contains(r.raw, "partial") {
			t.Errorf("after the quarantine: %s", r.raw)
		}
	})
}

func TestWithoutACursorTheStreamHasSixAndAHalfDays(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		r := newStreamReader(h, h.Agent(3))
		older := id.Format(id.Conversation, r.begin("older"))
		Do[protocol.Empty](h.Agent(0), "pick", protocol.OfConv{Conv: older}) // the stream begins one entry early in each shard
		h.Pass(4 * time.Minute)
		r.begin("newer")
		h.Skip(156*time.Hour - time.Second)
		r.body.Types = []string{"message.created"}
		r.expect("", "newer")
	})
}

func TestTheStreamHasErasuresAndNoRemovedText(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin, agent := h.Agent(3), h.Agent(0)
		r, live := newStreamReader(h, admin), newStreamReader(h, admin)
		r.body.Types = []string{"message.created", "message.deleted", "conversation.deleted"}
		var convs [3]string
		var seqs [3]uint64
		for n := range convs {
			convs[n] = Do[protocol.StartOK](h.Customer(), "start", protocol.Start{Text: "Hello"}).Conv
			Do[protocol.Empty](agent, "pick", protocol.OfConv{Conv: convs[n]})
			seqs[n] = Do[protocol.SendOK](agent, "send", protocol.Send{Conv: convs[n], Text: "marker"}).Seq
		}
		live.all("")
		Do[protocol.Empty](admin, "delete_message", protocol.OfMessage{Conv: convs[0], Seq: seqs[0]})
		Do[protocol.Empty](admin, "delete", protocol.OfConv{Conv: convs[1]})
		if f := admin.Call("erase", protocol.OfConv{Conv: convs[2]}); f.Error != nil {
			t.Fatal(f.Error)
		}
		h.Pass(time.Minute)
		for n, want := range [][]string{{"Hello", "message.created", "message.deleted"}, {"message.created", "message.created", "conversation.deleted"}, {"conversation.erased"}} {
			r.body.After = ""
			r.expect(convs[n], want...)
		}
		if strings.Contains(r.raw, "marker") || strings.Count(r.raw, `"contact.erased"`) != 1 {
			t.Errorf("%s", r.raw)
		}
		live.expect(convs[2], "conversation.erased")
	})
}

// The redaction also rewrites the first event, which has the subject.
func TestTheStreamDoesNotRepeatAStartThatLosesItsSubject(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin, contact := h.Agent(3), id.Ref{Kind: id.Contact, ID: id.ID{1: 9}}
		r := newStreamReader(h, admin)
		began := h.Node.Do(event.Customer(contact.ID), contact, &ctc.Command{Body: &ctc.Command_Start{Start: &ctc.Start{
			Key: contact.ID.Bytes(), Inbox: demo.OpenInbox.Bytes(), Kind: conv.Kind_KIND_TICKET, Email: "ann@example.org", Subject: "A marker",
			Message: &conv.Post{Text: "A marker", Via: "email"},
		}}})
		ticket := id.Format(id.Conversation, id.FromBytes(began.(*ctc.Reply).Conversation))
		r.expect(ticket, "conversation.started", "A marker")
		Do[any](admin, "redact_message", protocol.RedactMessage{Conv: ticket, Seq: 2, Ranges: []protocol.TextRange{{Start: 2, End: 8}}})
		if r.expect(ticket, "message.redacted"); strings.Contains(r.raw, "marker") {
			t.Errorf("%s", r.raw)
		}
	})
}

func TestAKeyForSomeQueuesReadsOnlyTheirEvents(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		_, own := h.Talk()
		foreign := Must[protocol.StartOK](t, h.VisitorOf(id.Format(id.Inbox, demo.ShopInbox), 99).Call("start", protocol.Start{Text: "marker", Name: "marker", Email: "marker@example.org"})).Conv
		r := newStreamReader(h, admin, admin.Row(own).Queue.ID)
		r.expect(own, "conversation.started", "Hello")
		if strings.Contains(r.raw, foreign) || strings.Contains(r.raw, "marker") {
			t.Errorf("%s", r.raw)
		}

		jonas := h.Agent(1)
		Do[protocol.Empty](admin, "transfer", protocol.Transfer{Conv: own, Queue: admin.Row(foreign).Queue.ID, Anyway: true})
		Do[protocol.Empty](jonas, "pick", protocol.OfConv{Conv: own})
		Do[protocol.SendOK](jonas, "send", protocol.Send{Conv: own, Text: "marker"})
		r.expect(own)
		for _, conv := range []string{own, foreign} {
			if f := admin.Call("erase", protocol.OfConv{Conv: conv}); f.Error != nil {
				t.Fatal(f.Error)
			}
		}
		h.Pass(time.Minute)
		r.expect(own, "conversation.erased") // it has a copy of the first message
		if strings.Contains(r.raw, foreign) {
			t.Errorf("%s", r.raw)
		}
	})
}
