package apitest_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/gateway/protocol"
	"parley/node/nodetest"
	"parley/service"
)

// streamed returns the texts of all chunks that a client has received.
func (l *wsClient) streamed() (texts []string) {
	l.h.pass(0)
	for _, f := range l.frames() {
		if f.Ev == "stream" {
			var p protocol.StreamPush
			l.h.ok(json.Unmarshal(f.Body, &p))
			texts = append(texts, p.Text)
		}
	}
	return texts
}

func TestF87AStreamIsShownAndNotStored(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		customer, conv := h.talk()
		ana, boss := h.agent(0), h.agent(2)
		done[protocol.Empty](ana, "pick", protocol.OfConv{Conv: conv})
		done[protocol.RowOK](boss, "open", protocol.OfConv{Conv: conv})
		program := "Bearer " + done[protocol.CreateAPIKeyOK](h.agent(3), "create_api_key", protocol.CreateAPIKey{Name: "Writer", Role: "agent"}).Token
		stream := func(text string) string {
			return h.rest("stream", protocol.Stream{Conv: conv, Text: text}, "", program).code()
		}

		want := []string{"A draft", "", "Your", "Your parcel"}
		for _, text := range want {
			if code := stream(text); code != "" {
				t.Fatalf("%q: %s", text, code)
			}
		}
		must[protocol.SendOK](t, h.rest("send", protocol.Send{Conv: conv, Text: "Your parcel has left."}, "", program))
		stream("Your parcel has") // overtaken by the message
		if code := codeOf(boss.call("stream", protocol.Stream{Conv: conv, Text: "Not mine"})); code != "not_owner" {
			t.Errorf("somebody who only reads: %q", code)
		}
		if code := stream(strings.Repeat("a", 10_001)); code != protocol.TextTooLong {
			t.Errorf("a long text: %q", code)
		}
		for _, l := range []*wsClient{customer, ana} {
			if got := l.streamed(); !slices.Equal(got, want) {
				t.Errorf("got %q", got)
			}
		}
		if page := ana.call("history", protocol.History{Conv: conv}); strings.Contains(string(page.OK), "A draft") {
			t.Errorf("a chunk was stored: %s", page.OK)
		}

		h.pass(time.Minute)
		taken := 0
		for taken < 100 && stream("Flood") == "" {
			taken++
		}
		if code := stream("Flood"); taken != 20 || code != protocol.RateLimited {
			t.Errorf("%d chunks at once, then %q", taken, code)
		}
		h.pass(time.Second)
		done[protocol.ResolveOK](ana, "resolve", protocol.Resolve{Conv: conv})
		if code := stream("Too late"); code != "conversation_ended" {
			t.Errorf("after the end: %q", code)
		}
	})
}

func TestChunksLeaveAProgramItsCommands(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		conv := must[protocol.StartOK](t, r.call(visitor(1), "start", protocol.Start{Text: "Hello"})).Conv
		_, program := r.program(t, protocol.CreateAPIKey{Name: "Writer", Role: service.Supervisor.String()})
		for range 150 {
			r.call(program, "stream", protocol.Stream{Conv: conv, Text: "One"})
		}
		must[protocol.SendOK](t, r.call(program, "send", protocol.Send{Conv: conv, Text: "One moment"}))
	})
}
