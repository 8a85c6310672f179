//go:build linux

package chatfaults_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"parley/bench/fixture"
	"parley/client"
	"parley/gateway/protocol"
	"parley/internal/testlevel"
)

// Each customer writes so many messages, and the bot hands over at one of them.
const (
	channelMessages = 10
	handoverAt      = 7
)

// TestChatsIntegrations lets customers of a messaging channel talk to a bot while nodes are killed. A webhook refuses a third of its requests.
func TestChatsIntegrations(t *testing.T) {
	testlevel.Proof(t)
	s := &systems{t: t, nodes: newNodes(t, 3, nil, "PARLEY_OUTGOING_ALLOW=127.0.0.1"), dice: rand.New(rand.NewPCG(*seedFlag, 0)),
		taken: map[string][]uint64{}, ids: map[string]string{}, refusals: map[string]int{}, replies: map[string]bool{}}
	s.urls = s.gateways()
	s.prepare()

	convs := make([]string, *talksFlag)
	var customers sync.WaitGroup
	var writing atomic.Int64
	writing.Store(int64(len(convs)))
	for i := range convs {
		customers.Go(func() { convs[i] = s.write(i); writing.Add(-1) })
	}
	kills := 0
	for ; writing.Load() > 0 || kills < len(s.all); kills++ {
		wait(3 * time.Second)
		victim := s.all[kills%len(s.all)]
		victim.kill()
		wait(2 * time.Second)
		victim.start()
		s.settle()
	}
	customers.Wait()
	var state protocol.WebhooksOK
	s.until(3*time.Minute, "the webhook has everything", func() bool {
		s.mu.Lock()
		quiet := time.Since(s.last) > 2*time.Second
		s.mu.Unlock()
		return quiet && s.call(s.admin, "webhooks", protocol.Empty{}, &state) == nil && state.Webhooks[0].Waiting == 0
	}, func() string { return fmt.Sprintf("%+v", state) })
	events, answers := 0, 0
	for i, conv := range convs {
		e, a := s.check(i, conv)
		events, answers = events+e, answers+a
	}
	if answers < len(convs) {
		t.Errorf("the bot has answered only %d times", answers)
	}
	t.Logf("%d kills, %d events in %d requests, of which %d were refused; %d answers of the bot", kills, events, s.requests, s.refused, answers)
}

// systems are the webhook, the bot and the connector of a centre.
type systems struct {
	t *testing.T
	*nodes
	urls                 []string
	admin, inbox         string
	hook, bot, connector protocol.Credentials
	turn                 atomic.Uint64

	mu                sync.Mutex
	dice              *rand.Rand
	taken             map[string][]uint64 // by conversation: the seqs that the webhook has accepted, each when it first came
	ids               map[string]string   // by conversation and seq
	refusals          map[string]int      // by id
	replies           map[string]bool     // by conversation and seq: what the connector has got
	requests, refused int
	last              time.Time
}

// hooked is a request to one of the systems.
type hooked struct {
	ID, Type string
	Data     struct {
		Conv, Text string
		Seq        uint64
		From       protocol.Who
	}
}

func (h *hooked) event() string { return fmt.Sprint(h.Data.Conv, " ", h.Data.Seq) }

// call repeats a command at one node after the other, under a new key each time, as a careless program would.
func (s *systems) call(token, cmd string, body, ok any) error {
	for late := time.Now().Add(time.Minute); ; wait(100 * time.Millisecond) {
		ctx, cancel := context.WithTimeout(s.t.Context(), 10*time.Second)
		err := client.REST(ctx, s.urls[s.turn.Add(1)%uint64(len(s.urls))], token, cmd, body, ok)
		cancel()
		if refusal, refused := errors.AsType[*client.Error](err); err == nil || refused && !refusal.Retry() || time.Now().After(late) || s.t.Context().Err() != nil {
			return err
		}
	}
}

// serve returns the address of a system, which checks signatures.
func (s *systems) serve(as *protocol.Credentials, take func(*hooked) (status int)) string {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if err != nil { // its node was killed
			return
		}
		var h hooked
		verifier, err := standardwebhooks.NewWebhook(as.Secret)
		if err == nil {
			err = errors.Join(verifier.Verify(body, r.Header), json.Unmarshal(body, &h))
		}
		if err != nil {
			s.t.Errorf("%v: %s", err, body)
		}
		h.ID = r.Header.Get("Webhook-Id")
		w.WriteHeader(take(&h))
	}))
	s.t.Cleanup(server.Close)
	return server.URL
}

func (s *systems) prepare() {
	s.admin = s.token()
	stage, err := fixture.Prepare(s.t.Context(), s.urls[0], s.admin, 1, 1)
	must(s.t, err)
	put := func(cmd string, body map[string]any, ok any) {
		s.t.Helper()
		must(s.t, insist(func() error { return client.REST(s.t.Context(), s.urls[0], s.admin, cmd, body, ok) }))
	}
	s.inbox = "inb_" + strings.Repeat("b", 32)
	put("put_webhook", map[string]any{"url": s.serve(&s.hook, s.receive), "events": []string{"conversation.started", "message.created", "conversation.handed_over"}}, &s.hook)
	put("put_bot", map[string]any{"name": "Echo", "url": s.serve(&s.bot, s.answer)}, &s.bot)
	put("put_queue", map[string]any{"id": "que_" + strings.Repeat("b", 32), "name": "Channel", "pool": stage.Pool}, nil)
	put("put_inbox", map[string]any{"id": s.inbox, "name": "Channel", "queue": "que_" + strings.Repeat("b", 32), "style": "messaging", "anonymous": true, "bot": s.bot.ID}, nil)
	put("put_channel", map[string]any{"inbox": s.inbox, "kind": "api", "url": s.serve(&s.connector, s.pass)}, &s.connector)
	for _, url := range s.urls {
		s.until(patience, "every node knows the channel", func() bool {
			var ok protocol.ChannelsOK
			return client.REST(s.t.Context(), url, s.admin, "channels", protocol.Empty{}, &ok) == nil && len(ok.Channels) == 1
		}, func() string { return url })
	}
}

// receive is the webhook. It refuses no event more than twice, because the waits double.
func (s *systems) receive(h *hooked) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.requests, s.last = s.requests+1, time.Now()
	if first := s.ids[h.event()]; first != "" && first != h.ID {
		s.t.Errorf("%s came as %s and as %s", h.event(), first, h.ID)
	}
	if s.ids[h.event()] = h.ID; s.refusals[h.ID] < 2 && s.dice.IntN(100) < 37 {
		s.refusals[h.ID]++
		s.refused++
		return http.StatusServiceUnavailable
	}
	if !slices.Contains(s.taken[h.Data.Conv], h.Data.Seq) {
		s.taken[h.Data.Conv] = append(s.taken[h.Data.Conv], h.Data.Seq)
	}
	return http.StatusOK
}

// answer is the bot. It answers every request twice, and also after it has handed over. Refusals are expected.
func (s *systems) answer(h *hooked) int {
	if h.Type != "message.created" || h.Data.From.Kind != "customer" {
		return http.StatusOK
	}
	for range 2 {
		go func() {
			if h.Data.Text == fmt.Sprint(handoverAt) {
				_ = s.call(s.bot.Token, "handover", map[string]any{"conv": h.Data.Conv}, nil)
			}
			_ = s.call(s.bot.Token, "send", map[string]any{"conv": h.Data.Conv, "text": "re " + h.Data.Text, "reply_to_seq": h.Data.Seq}, nil)
		}()
	}
	return http.StatusOK
}

// pass is the connector.
func (s *systems) pass(h *hooked) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.replies[h.event()] = true
	return http.StatusOK
}

// write sends each message of a customer to two nodes at once, and returns the conversation.
func (s *systems) write(customer int) (conv string) {
	pauses := rand.New(rand.NewPCG(*seedFlag, uint64(customer)))
	for n := range channelMessages {
		wait(time.Duration(pauses.IntN(4000)) * time.Millisecond)
		var got [2]protocol.ReceiveOK
		var both sync.WaitGroup
		for i := range got {
			both.Go(func() {
				b := protocol.Receive{Inbox: s.inbox, ID: fmt.Sprint("m", n), From: protocol.ExternalSender{ID: fmt.Sprint("user", customer)}, Text: fmt.Sprint(n)}
				if err := s.call(s.connector.Token, "receive", b, &got[i]); err != nil {
					s.t.Errorf("customer %d, message %d: %v", customer, n, err)
				}
			})
		}
		both.Wait()
		if got[0] != got[1] || conv != "" && conv != got[0].Conv {
			s.t.Errorf("customer %d, message %d: in %v, after %s", customer, n, got, conv)
		}
		conv = got[0].Conv
	}
	return conv
}

// check compares what the systems have got with the log of a conversation.
func (s *systems) check(customer int, conv string) (events, answers int) {
	var history struct {
		Events []struct {
			Ev   string
			Seq  uint64
			Body struct {
				Text string
				From protocol.Who
			}
		}
	}
	must(s.t, s.call(s.admin, "history", map[string]any{"conv": conv, "limit": 200}, &history))
	s.mu.Lock()
	defer s.mu.Unlock()
	var seqs []uint64
	var written, answered []string
	handovers, announced := 0, false
	for _, e := range history.Events {
		switch {
		case e.Ev == "handed_over":
			handovers++
		case e.Ev == "message" && e.Body.From.Kind == "customer":
			written = append(written, e.Body.Text)
		case e.Ev == "message" && e.Body.From.Kind == "system":
			if handovers == 0 || announced || !s.replies[fmt.Sprint(conv, " ", e.Seq)] {
				s.t.Errorf("customer %d: the handover message comes too early or twice, or has not reached the connector", customer)
			}
			announced = true
		case e.Ev == "message":
			if handovers > 0 || slices.Contains(answered, e.Body.Text) || !s.replies[fmt.Sprint(conv, " ", e.Seq)] {
				s.t.Errorf("customer %d: %q comes after %d handovers and %q, or has not reached the connector", customer, e.Body.Text, handovers, answered)
			}
			answered = append(answered, e.Body.Text)
		case e.Ev != "started":
			continue
		}
		seqs = append(seqs, e.Seq)
	}
	if want := "0 1 2 3 4 5 6 7 8 9"; strings.Join(written, " ") != want || handovers != 1 {
		s.t.Errorf("customer %d has written %q, with %d handovers", customer, written, handovers)
	}
	if !slices.Equal(s.taken[conv], seqs) {
		s.t.Errorf("customer %d: the webhook has got %v of %v", customer, s.taken[conv], seqs)
	}
	return len(seqs), len(answered)
}
