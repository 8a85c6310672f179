package gateway_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"parley/actors"
	"parley/demo"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/org"
	"parley/gateway"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/internal/randtest"
	"parley/service/backend"
)

// streamReader is a program that reads the event stream.
type streamReader struct {
	h    *testCentre
	key  protocol.CreateAPIKeyOK
	body protocol.ReadEvents
	at   *gateway.Gateway // nil: that of the centre
	raw  string           // the answers of the last call of all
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

func (h *testCentre) streamReader(admin *wsClient, queues ...string) *streamReader {
	h.pass(time.Second) // the feeds begin
	key := protocol.CreateAPIKey{Name: "Reader", Role: "supervisor", Permissions: []string{"event.read"}, Queues: queues}
	return &streamReader{h: h, key: done[protocol.CreateAPIKeyOK](admin, "create_api_key", key)}
}

// through gives the reader a gateway of its own, which the caller has to close.
func (r *streamReader) through(b backend.Backend, now func() time.Time) *gateway.Gateway {
	r.at = gateway.New(gateway.Options{Backend: b, UI: http.NotFoundHandler(), Now: now, Rand: randtest.New(6), NextChange: r.h.node.Feed.NextChange})
	return r.at
}

func (r *streamReader) ask() answer {
	if r.at == nil {
		return r.h.rest("events", r.body, "", "Bearer "+r.key.Token)
	}
	raw, _ := json.Marshal(r.body)
	req, w := httptest.NewRequest(http.MethodPost, "/api/v1/events", bytes.NewReader(raw)), httptest.NewRecorder()
	req.Header.Set("Authorization", "Bearer "+r.key.Token)
	r.at.ServeHTTP(w, req)
	return answer{w.Code, w.Header(), w.Body.Bytes()}
}

// askDuring returns the answer to a request that waits while a function runs, and the time that it took.
func (r *streamReader) askDuring(meanwhile func()) (a answer, _ time.Duration) {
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
	c, err := id.Parse(id.Conversation, done[protocol.StartOK](r.h.customer(), "start", protocol.Start{Text: text}).Conv)
	r.h.ok(err)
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
	r.h.t.Helper()
	for r.raw = ""; ; {
		r.h.pass(50 * time.Millisecond)
		a := r.ask()
		page := must[streamPage](r.h.t, a)
		if r.body.Limit > 0 && len(page.Events) > r.body.Limit {
			r.h.t.Errorf("%d events in a page", len(page.Events))
		}
		for _, e := range page.Events {
			if conv == "" || e.Data.Conv == conv {
				if lines = append(lines, e.Type); e.Data.Text != "" {
					lines[len(lines)-1] = e.Data.Text
				}
			}
		}
		if r.body.After, r.raw = page.Cursor, r.raw+string(a.body); !page.More {
			return lines
		}
	}
}

func (r *streamReader) expect(conv string, want ...string) {
	r.h.t.Helper()
	if got := r.all(conv); !slices.Equal(got, want) {
		r.h.t.Errorf("events %q, want %q", got, want)
	}
}

func TestTheStreamContinuesFromItsCursor(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		admin, agent := h.agent(3), h.agent(0)
		r := h.streamReader(admin)
		r.all("")
		customer, conv := h.talk()
		done[protocol.Empty](agent, "pick", protocol.OfConv{Conv: conv})
		done[protocol.SendOK](agent, "note", protocol.Send{Conv: conv, Text: "marker"})
		done[protocol.SendOK](agent, "send", protocol.Send{Conv: conv, Text: "Welcome"})
		done[protocol.SendOK](agent, "note", protocol.Send{Conv: conv, Text: "last marker"})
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
			done[protocol.SendOK](customer, "send", protocol.Send{Conv: conv, Text: strings.Repeat("語", 9000)})
		}
		first := done[streamPage](admin, "events", r.body)
		rest := done[streamPage](admin, "events", protocol.ReadEvents{After: first.Cursor})
		if !first.More || rest.More || len(first.Events)+len(rest.Events) != 4 || first.Events[0].ID == rest.Events[0].ID {
			t.Errorf("long messages come in pages of %d and %d", len(first.Events), len(rest.Events))
		}

		for field, body := range map[string]protocol.ReadEvents{"after": {After: "17"}, "limit": {Limit: 1001}, "wait_ms": {WaitMs: -1}, "types": {Types: []string{"x"}}} {
			if f := admin.call("events", body); codeOf(f) != protocol.Invalid || f.Error.Details["field"] != field {
				t.Errorf("%s: %v", field, f.Error)
			}
		}
	})
}

func TestACursorFromBeforeARestoreHasExpired(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		r := h.streamReader(h.agent(3))
		r.all("")
		h.node.Do(event.Author{Kind: event.Actor_OPERATOR}, org.Self, &cfg.Command{Body: &cfg.Command_Pause{Pause: &cfg.Pause{BackupAt: 1}}})
		if a := r.ask(); a.status != http.StatusGone || a.code() != protocol.CursorExpired {
			t.Errorf("%d %s", a.status, a.body)
		}
	})
}

func TestTheStreamWaitsForEvents(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		admin := h.agent(3)
		customer, conv := h.talk()
		r := h.streamReader(admin)
		r.all("")
		r.body.WaitMs, r.body.Types = 30_000, []string{"message.created"}
		g := r.through(h.node, time.Now)
		wait := func(meanwhile func()) (answer, time.Duration) {
			return r.askDuring(func() {
				h.pass(2500 * time.Millisecond)
				meanwhile()
			})
		}
		wait(func() {}) // this gateway notes the use of the key
		entries := len(h.entries())
		a, took := wait(func() {})
		if page := must[streamPage](t, a); len(page.Events) > 0 || page.Cursor == "" || took != 30*time.Second || len(h.entries()) != entries {
			t.Errorf("without events, after %v: %s; the log got %q", took, a.body, h.entries()[entries:])
		}
		a, took = wait(func() { done[protocol.SendOK](customer, "send", protocol.Send{Conv: conv, Text: "Anybody?"}) })
		page := must[streamPage](t, a)
		if len(page.Events) != 1 || took > 2600*time.Millisecond {
			t.Errorf("with a message, after %v: %s", took, a.body)
		}
		r.body.After = page.Cursor
		if a, _ = wait(func() { done[protocol.Empty](admin, "revoke_api_key", protocol.OfAPIKey{ID: r.key.ID}) }); a.code() != protocol.NotSignedIn {
			t.Errorf("with a revoked key: %s", a.body)
		}
		r.key = h.streamReader(admin).key
		if a, took = wait(func() { g.Close(h.t.Context()) }); a.status != http.StatusOK || took > 3*time.Second {
			t.Errorf("at the end of the gateway, after %v: %s", took, a.body)
		}
	})
}

func TestAReaderThatIsWokenInVainBacksOff(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		admin := h.agent(3)
		_, conv := h.talk()
		c, _ := id.Parse(id.Conversation, conv)
		r, b := h.streamReader(admin), &streamBackend{Backend: h.node}
		defer r.through(b, time.Now).Close(h.t.Context())
		r.body.Types = []string{"conversation.started"}
		for _, quiet := range []struct{ before, latency time.Duration }{{0, 500 * time.Millisecond}, {900 * time.Millisecond, 50 * time.Millisecond}} {
			r.body.WaitMs = 0
			r.all("")
			r.body.WaitMs = 30_000
			b.queries.Store(0)
			a, took := r.askDuring(func() {
				for range 150 {
					h.node.Write(c, "Anybody?")
					h.pass(20 * time.Millisecond)
				}
				if n := b.queries.Load(); n > 20 {
					t.Errorf("%d queries in 3 s", n)
				}
				h.pass(quiet.before)
				h.talk()
			})
			if latency := took - 3*time.Second - quiet.before; len(must[streamPage](t, a).Events) != 1 || latency > quiet.latency {
				t.Errorf("%v after a quiet time of %v: %s", latency, quiet.before, a.body)
			}
		}
	})
}

func TestAQuarantineHoldsBackOnlyItsShard(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		r := h.streamReader(h.agent(3))
		r.body = protocol.ReadEvents{Types: []string{"message.created"}, Limit: 2}
		shardOf := func(c id.ID) uint16 { return id.ShardOf(id.Conversation, c, h.node.Shards()) }
		broken := r.begin("held")
		held, others := []string{"held"}, []string(nil)
		for range 4 { // more than a page, and older than all others
			h.node.Write(broken, "held")
			held = append(held, "held")
		}
		for n := range 20 { // some share its shard
			h.pass(10 * time.Second)
			if text := fmt.Sprint(n); shardOf(r.begin(text)) == shardOf(broken) {
				held = append(held, text)
			} else {
				others = append(others, text)
			}
		}
		b := &streamBackend{Backend: h.node, quarantined: id.Format(id.Conversation, broken)}
		defer r.through(b, time.Now).Close(h.t.Context())
		r.expect("", others...)
		if page := must[streamPage](t, r.ask()); !page.Partial || page.More || len(page.Events) > 0 {
			t.Errorf("during the quarantine: %+v", page)
		}
		b.quarantined = ""
		if r.expect("", held...); strings.Contains(r.raw, "partial") {
			t.Errorf("after the quarantine: %s", r.raw)
		}
	})
}

func TestWithoutACursorTheStreamHasSixAndAHalfDays(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		r := h.streamReader(h.agent(3))
		r.begin("older")
		h.pass(4 * time.Minute)
		r.begin("newer")
		defer r.through(h.node, func() time.Time { return time.Now().Add(156*time.Hour - time.Second) }).Close(h.t.Context())
		r.body.Types = []string{"message.created"}
		r.expect("", "newer")
	})
}

func TestTheStreamHasErasuresAndNoRemovedText(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		admin, agent := h.agent(3), h.agent(0)
		r, live := h.streamReader(admin), h.streamReader(admin)
		r.body.Types = []string{"message.created", "message.deleted", "conversation.deleted"}
		var convs [3]string
		var seqs [3]uint64
		for n := range convs {
			convs[n] = done[protocol.StartOK](h.customer(), "start", protocol.Start{Text: "Hello"}).Conv
			done[protocol.Empty](agent, "pick", protocol.OfConv{Conv: convs[n]})
			seqs[n] = done[protocol.SendOK](agent, "send", protocol.Send{Conv: convs[n], Text: "marker"}).Seq
		}
		live.all("")
		done[protocol.Empty](admin, "delete_message", protocol.OfMessage{Conv: convs[0], Seq: seqs[0]})
		done[protocol.Empty](admin, "delete", protocol.OfConv{Conv: convs[1]})
		if f := admin.call("erase", protocol.OfConv{Conv: convs[2]}); f.Error != nil {
			t.Fatal(f.Error)
		}
		h.pass(time.Minute)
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

func TestAKeyForSomeQueuesReadsOnlyTheirEvents(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		admin := h.agent(3)
		_, own := h.talk()
		foreign := must[protocol.StartOK](t, h.rest("start", protocol.Start{Text: "marker", Name: "marker", Email: "marker@example.org"}, "",
			"Visitor "+id.Format(id.Inbox, demo.ShopInbox)+":"+gatewaytest.Secret(99))).Conv
		r := h.streamReader(admin, admin.row(own).Queue.ID)
		r.expect(own, "conversation.started", "Hello")
		if strings.Contains(r.raw, foreign) || strings.Contains(r.raw, "marker") {
			t.Errorf("%s", r.raw)
		}

		jonas := h.agent(1)
		done[protocol.Empty](admin, "transfer", protocol.Transfer{Conv: own, Queue: admin.row(foreign).Queue.ID, Anyway: true})
		done[protocol.Empty](jonas, "pick", protocol.OfConv{Conv: own})
		done[protocol.SendOK](jonas, "send", protocol.Send{Conv: own, Text: "marker"})
		r.expect(own)
		for _, conv := range []string{own, foreign} {
			if f := admin.call("erase", protocol.OfConv{Conv: conv}); f.Error != nil {
				t.Fatal(f.Error)
			}
		}
		h.pass(time.Minute)
		r.expect(own, "conversation.erased") // it has a copy of the first message
		if strings.Contains(r.raw, foreign) {
			t.Errorf("%s", r.raw)
		}
	})
}
