package scenario

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/bench/people"
	"parley/gateway/protocol"
	"parley/internal/testlevel"
)

func wantError(t *testing.T, err error, text string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), text) {
		t.Errorf("error %v, want %q", err, text)
	}
}

func someChats(t *testing.T, url string) Chats {
	t.Helper()
	return Chats{
		Gateways: []string{url}, Relay: true, Progress: measure.Quiet,
		People:        people.Options{Patience: time.Hour},
		Conversations: 1, Duration: time.Hour, Pace: time.Second, Corpus: somePairs(t, 0).Corpus,
	}
}

func TestARemoteServerThatStopsEndsTheRun(t *testing.T) {
	testlevel.Slow(t)
	t.Parallel()
	url, stop := serveRelay(t, "")
	run := someChats(t, url)
	run.Begun = stop
	wantError(t, WhileReachable(t.Context(), []string{url}, func(ctx context.Context) error {
		_, err := run.Run(ctx)
		return err
	}), "has stopped during the run")
}

// No server keeps this schedule, so the last messages were due nearly the whole run ago, however fast each is answered.
func TestChatsCountFromWhenAMessageWasDue(t *testing.T) {
	t.Parallel()
	url, _ := serveRelay(t, "")
	run := someChats(t, url)
	run.Corpus = []people.Dialogue{{Turns: slices.Repeat([]people.Turn{{By: "customer", Text: "Hello"}}, 200)}}
	run.Rate, run.Pace = 1e6, 0
	var first people.Message
	var longest, whole time.Duration
	stop := make(chan struct{})
	left := 150
	run.Stop, run.People.Watch = stop, func(m people.Message) {
		if left == 150 {
			first = m
		}
		if left--; left == 0 {
			longest, whole = m.Acked.Sub(m.TimedFrom), m.Acked.Sub(first.Acked)
			close(stop)
		}
	}
	if _, err := run.Run(t.Context()); err != nil || whole == 0 || longest < whole-time.Millisecond {
		t.Errorf("the last message took %v, and all of them %v: %v", longest, whole, err)
	}
}

// refusing returns the address of a server that refuses all REST requests, and every start of a conversation.
func refusing(t *testing.T, code string) string {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/ws" {
			http.Error(w, fmt.Sprintf(`{"code":%q}`, code), (&protocol.Error{Code: code}).Row().Status)
			return
		}
		ws, err := (&websocket.Upgrader{}).Upgrade(w, r, nil)
		if err != nil {
			return
		}
		defer ws.Close()
		for req := (protocol.Request{}); ws.ReadJSON(&req) == nil; {
			answer := map[string]any{"re": req.ID, "ok": struct{}{}}
			if req.Cmd == "start" {
				answer = map[string]any{"re": req.ID, "error": map[string]any{"code": code}}
			}
			_ = ws.WriteJSON(answer)
		}
	}))
	t.Cleanup(server.Close)
	return server.URL
}

func TestAFullDiskEndsTheRun(t *testing.T) {
	run := someChats(t, refusing(t, protocol.DiskFull))
	for _, run.Relay = range []bool{false, true} { // refused while the queue is created, and while people talk
		_, err := run.Run(t.Context())
		wantError(t, err, "the disk of the server is full")
	}
	run.Relay = false
	_, err := Crowd{Preset: run.Preset, Connections: 1}.Run(t.Context())
	wantError(t, err, "the disk of the server is full")
}

func TestTheTokenOfAnAgentIsRefused(t *testing.T) {
	wantError(t, (&fixture.API{Gateways: []string{refusing(t, protocol.Forbidden)}, Token: "agent"}).Check(t.Context()), "not an administrator's")
}

func TestReportWithFaultsIsNotOK(t *testing.T) {
	for _, r := range []measure.Faults{{Lost: 1}, {Late: 1}, {Duplicated: 1}, {OutOfOrder: 1}} {
		if r.OK() {
			t.Errorf("%+v is OK", r)
		}
	}
	if r := (measure.Faults{Failed: 1}); !r.OK() || r.Err() == nil {
		t.Error("a refused command is not a lost message, but spoils the figures")
	}
}
