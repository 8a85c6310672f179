//go:build linux

package chatfaults_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"parley/bench/fixture"
	"parley/client"
	"parley/gateway/protocol"
	"parley/internal/openai/openaitest"
	"parley/internal/testlevel"
)

// TestChatsTools lets a model call tools at random while nodes are killed. Customers confirm, decline,
// press twice and press old buttons. The shop is slow, and loses some of its answers.
func TestChatsTools(t *testing.T) {
	testlevel.Proof(t)
	s := &toolShop{
		keys: map[string]string{}, changes: map[string]string{}, pressed: map[string]bool{},
		arrived: make(chan struct{}),
		systems: &systems{
			t: t, nodes: newNodes(t, 3, nil, "PARLEY_OUTGOING_ALLOW=127.0.0.1"),
			dice: rand.New(rand.NewPCG(*seedFlag, 0)), replies: map[string]bool{},
		},
	}
	s.urls = s.gateways()
	s.prepare()

	convs := make([]string, *talksFlag)
	var customers sync.WaitGroup
	var stop atomic.Bool
	for i := range convs {
		customers.Go(func() { convs[i] = s.talk(i, &stop) })
	}
	// The race detector leaves few calls. So a kill waits for one, and kills go on until one was cut.
	kills := 0
	for ; kills < 9 || kills < 30 && !s.hasCut(); kills++ {
		wait(3 * time.Second)
		select {
		case <-s.arrived:
		case <-time.After(5 * time.Second):
		}
		victim := s.all[kills%len(s.all)]
		victim.kill()
		wait(2 * time.Second)
		victim.start()
		s.settle()
	}
	stop.Store(true)
	customers.Wait()

	states := map[string]int{}
	for _, conv := range convs {
		s.checkChanges(conv, states)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if states["done"] < len(convs) || states["unknown"] == 0 || s.cut == 0 {
		t.Errorf("too little has happened")
	}
	t.Logf("%d kills have cut %d of %d requests for %d changes; calls ended as %v",
		kills, s.cut, s.requests, len(s.keys), states)
}

// toolShop is the model and the shop of an assistant. Each call of the model names another order.
type toolShop struct {
	*systems
	orders  atomic.Int64
	arrived chan struct{} // gets a value for each change, if somebody waits

	// Guarded by mu.
	keys    map[string]string // by arguments
	changes map[string]string // the arguments by key
	pressed map[string]bool   // by arguments
	first   string            // the arguments of the first change, which never gets a clear answer
	cut     int               // requests whose node has not waited for the answer
}

func (s *toolShop) hasCut() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.cut > 0
}

func (s *toolShop) roll(n int) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.dice.IntN(n)
}

func (s *toolShop) prepare() {
	s.admin = s.token()
	stage, err := fixture.Prepare(s.t.Context(), s.urls[0], s.admin, 1, 1)
	must(s.t, err)
	put := func(cmd string, body map[string]any, ok any) {
		s.t.Helper()
		must(s.t, insist(func() error { return client.REST(s.t.Context(), s.urls[0], s.admin, cmd, body, ok) }))
	}
	model, shop := httptest.NewServer(http.HandlerFunc(s.serveModel)), httptest.NewServer(http.HandlerFunc(s.serveShop))
	s.t.Cleanup(model.Close)
	s.t.Cleanup(shop.Close)
	schema := json.RawMessage(`{"type":"object","properties":{"order":{"type":"integer"}},"required":["order"]}`)
	put("put_bot", map[string]any{
		"name": "Ada", "model": protocol.Model{URL: model.URL, Name: "random"}, "max_turns": 50,
		"timeout_ms": 60_000, "daily_tokens": 1_000_000_000,
		"tools": []protocol.Tool{
			{Name: "track", Description: "Tracks.", URL: shop.URL, Parameters: schema, Public: true,
				Changes: new(false)},
			{Name: "refund", Description: "Refunds.", URL: shop.URL, Parameters: schema, Public: true,
				Changes: new(true)},
		},
	}, &s.bot)
	queue := "que_" + strings.Repeat("b", 32)
	s.inbox = "inb_" + strings.Repeat("b", 32)
	put("put_queue", map[string]any{"id": queue, "name": "Channel", "pool": stage.Pool}, nil)
	put("put_inbox", map[string]any{
		"id": s.inbox, "name": "Channel", "queue": queue, "style": "messaging", "anonymous": true, "bot": s.bot.ID,
	}, nil)
	put("put_channel", map[string]any{"inbox": s.inbox, "kind": "api", "url": s.serve(&s.connector, s.pass)}, &s.connector)
	for _, url := range s.urls {
		s.until(patience, "every node knows the channel", func() bool {
			var ok protocol.ChannelsOK
			return client.REST(s.t.Context(), url, s.admin, "channels", protocol.Empty{}, &ok) == nil && len(ok.Channels) == 1
		}, func() string { return url })
	}
}

func (s *toolShop) serveModel(w http.ResponseWriter, r *http.Request) {
	_, _ = io.Copy(io.Discard, r.Body) // its node may have been killed
	arguments := fmt.Sprintf(`{"order":%d}`, s.orders.Add(1))
	switch n := s.roll(10); {
	case n < 5:
		openaitest.Call("refund", arguments)(w, r)
	case n < 6:
		openaitest.Call("track", arguments)(w, r)
	case n < 7:
		openaitest.Call("refund", "{")(w, r)
	default:
		openaitest.Say("[CHAT] Anything else?")(w, r)
	}
}

func (s *toolShop) serveShop(w http.ResponseWriter, r *http.Request) {
	var got protocol.ToolRequest
	body, _ := io.ReadAll(r.Body) // only then does the server notice a closed connection
	if json.Unmarshal(body, &got) != nil || got.Data.Tool != "refund" {
		return
	}
	arguments, key := string(got.Data.Arguments), r.Header.Get("Webhook-Id")
	s.mu.Lock()
	if !s.pressed[arguments] {
		s.t.Errorf("%s is refunded without a press", arguments)
	}
	if key == "" || cmp.Or(s.keys[arguments], key) != key || cmp.Or(s.changes[key], arguments) != arguments {
		s.t.Errorf("%s has the key %q after %q; that key was of %q", arguments, key, s.keys[arguments], s.changes[key])
	}
	s.keys[arguments], s.changes[key] = key, arguments
	s.requests++
	s.first = cmp.Or(s.first, arguments)
	unclear := arguments == s.first
	s.mu.Unlock()
	select {
	case s.arrived <- struct{}{}:
	default:
	}
	wait(time.Duration(s.roll(2000)) * time.Millisecond) // so that kills hit running calls
	if r.Context().Err() != nil {
		s.mu.Lock()
		s.cut++
		s.mu.Unlock()
	}
	if unclear || s.roll(5) == 0 {
		w.WriteHeader(http.StatusBadGateway)
	}
}

// toolMessages returns the newest messages and notes of a conversation.
func (s *toolShop) toolMessages(conv string) (all []protocol.MessageBody) {
	var history struct {
		Events []struct {
			Ev   string
			Body json.RawMessage
		}
	}
	if err := s.call(s.admin, "history", map[string]any{"conv": conv, "limit": 200}, &history); err != nil {
		s.t.Errorf("history of %s: %v", conv, err)
	}
	for _, e := range history.Events {
		var m protocol.MessageBody
		if e.Ev == "message" && json.Unmarshal(e.Body, &m) == nil {
			all = append(all, m)
		}
	}
	return all
}

// talk lets a customer write and press until stop is set, and returns the conversation.
func (s *toolShop) talk(customer int, stop *atomic.Bool) (conv string) {
	dice, sent := rand.New(rand.NewPCG(*seedFlag, uint64(customer)+1)), 0
	send := func(text, value string) {
		sent++
		from := protocol.ExternalSender{ID: fmt.Sprint("user", customer)}
		b := protocol.Receive{Inbox: s.inbox, ID: fmt.Sprint("m", sent), From: from, Text: text, Value: value}
		var ok protocol.ReceiveOK
		if err := s.call(s.connector.Token, "receive", b, &ok); err != nil {
			s.t.Errorf("customer %d: %v", customer, err)
		}
		conv = ok.Conv
	}
	send("Hello", "")
	for !stop.Load() && sent < 25 { // so that one page has the whole history
		wait(time.Duration(1000+dice.IntN(4000)) * time.Millisecond)
		var arguments string
		var choices []protocol.Choice
		for _, m := range s.toolMessages(conv) {
			if m.Tool != nil && m.Tool.State == "proposed" {
				arguments = m.Quoted
			}
			if len(m.Choices) > 0 {
				choices = m.Choices
			}
		}
		switch n := dice.IntN(10); {
		case choices == nil || n == 0:
			send("Yes", "")
		case n == 1:
			send(choices[1].Label, choices[1].Value)
		default:
			s.mu.Lock()
			s.pressed[arguments] = true
			s.mu.Unlock()
			for range 1 + n/8 {
				send(choices[0].Label, choices[0].Value)
			}
		}
	}
	return conv
}

// checkChanges compares the log of a conversation with what the shop has got, and counts the last states.
func (s *toolShop) checkChanges(conv string, states map[string]int) {
	var arguments, last map[uint64]string // by call
	s.until(2*time.Minute, "no call is running", func() bool {
		arguments, last = map[uint64]string{}, map[uint64]string{}
		running := false
		for _, m := range s.toolMessages(conv) {
			if m.Tool == nil || !m.Tool.Changes {
				continue
			}
			if m.Tool.State == "proposed" {
				arguments[m.Tool.Call] = m.Quoted
			}
			last[m.Tool.Call], running = m.Tool.State, m.Tool.State == "running"
		}
		return !running
	}, func() string { return fmt.Sprint(conv, last) })
	var view protocol.RowOK
	must(s.t, s.call(s.admin, "view", protocol.OfConv{Conv: conv}, &view))
	s.mu.Lock()
	defer s.mu.Unlock()
	for call, state := range last {
		states[state]++
		key := s.keys[arguments[call]]
		switch {
		case state == "done" && key != "":
		case state == "unknown" && view.Row.Status != "bot":
		case state != "done" && state != "unknown" && key == "":
		default:
			s.t.Errorf("%s is %s; call %d is %s, with the key %q", conv, view.Row.Status, call, state, key)
		}
	}
}
