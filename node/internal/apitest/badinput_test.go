package apitest_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"parley/demo"
	"parley/gateway/protocol"
)

// bad is one case of invalid input. ready prepares everything that it needs and returns a function that sends the input and
// returns the code of the answer. Nothing else may change: there is no entry in the log and no frame to another person, except
// for the one input that is valid after all.
type bad struct {
	name  string
	code  string
	ready func(h *testCentre) (act func() string)
	means bool // the input starts something, and the case checks that itself
	audit bool // it is a failed sign-in, which an agent's entity records for the audit log
}

// badInput is the list of cases. Those that need a process, such as a port in use, a newer data folder or a full disk at the
// start, are in cmd/parley/testdata/script/refusals.txtar.
var badInput = []bad{
	{name: "broken JSON", code: protocol.BadJSON, ready: lastFrame(`{"id":1,"cmd"`, protocol.CloseBroken)},
	{name: "an unknown command", code: protocol.UnknownCommand, ready: request("destroy", `{}`)},
	{name: "an unknown field", code: protocol.UnknownField, ready: request("send", `{"conv":"CONV","text":"a","bold":true}`)},
	{name: "a frame that is too long", code: protocol.TooLarge, ready: lastFrame(strings.Repeat("x", 160_000), protocol.CloseTooLarge)},
	{name: "a body that is too long, over HTTP", code: protocol.TooLarge, ready: overREST("send", strings.Repeat("x", 160_000))},
	{name: "text with invalid UTF-8", code: protocol.BadUTF8, ready: lastFrame("{\"id\":1,\"cmd\":\"\xff\"}", protocol.CloseUTF8)},
	{name: "text of invisible characters", code: protocol.TextEmpty, ready: request("send", "{\"conv\":\"CONV\",\"text\":\"\u200b\u3164\"}")},
	{name: "text of white space", code: protocol.TextEmpty, ready: request("send", `{"conv":"CONV","text":" \n\t "}`)},
	{name: "an unknown conversation", code: protocol.NotFound, ready: request("send", `{"conv":"cnv_0199999999997999899999999999ffff","text":"a"}`)},
	{name: "a foreign conversation", code: protocol.NotFound, ready: foreign},
	{name: "a second accept of an offer", code: protocol.OfferTaken, ready: secondAccept},
	{name: "an accept after the lapse", code: protocol.OfferTaken, ready: lateAccept},
	{name: "a message to a closed conversation", ready: toClosed, means: true},
	{name: "the same key with another body", code: protocol.KeyReused, ready: keyReused},
	{name: "a foreign Origin", code: protocol.OriginRefused, ready: foreignOrigin},
	{name: "a foreign Origin, over HTTP", code: protocol.OriginRefused, ready: func(h *testCentre) func() string {
		return func() string { return h.rest("config", struct{}{}, "https://evil.example", "").code() }
	}},
	{name: "a wrong one-time link", code: protocol.LinkInvalid, ready: wrongLink, audit: true},
	{name: "a reused one-time link", code: protocol.LinkInvalid, ready: reusedLink, audit: true},
	{name: "a wrong password", code: protocol.WrongPassword, ready: wrongPassword, audit: true},
	{name: "100 connections that never say hello", code: "closed 4408", ready: neverHello},
	{name: "repeated keys in JSON", code: protocol.BadJSON, ready: lastFrame(`{"id":1,"id":2,"cmd":"config"}`, protocol.CloseBroken)},
	{name: "a full disk", code: protocol.DiskFull, ready: diskFull},
}

func TestBadInput(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		watched, conv := h.talk()
		h.ends = nil // this one keeps its conversation
		supervisor := h.agent(2)
		done[protocol.Empty](supervisor, "pick", protocol.OfConv{Conv: conv})
		for _, item := range badInput {
			h.endTalks()
			act := item.ready(h)
			time.Sleep(10 * time.Second) // wait for the effects of the preparation
			log := h.entries()
			told, _ := supervisor.received()
			same, _ := watched.received()
			if code := act(); code != item.code {
				t.Errorf("%s: %q, want %q", item.name, code, item.code)
			}
			more := slices.DeleteFunc(slices.Clone(h.entries()[len(log):]), func(entry string) bool {
				return item.audit && strings.HasPrefix(entry, "agt_") && strings.Contains(entry, ", 1 events")
			})
			if len(more) > 0 && !item.means {
				t.Errorf("%s: the log has more: %q", item.name, more)
			}
			if now, _ := supervisor.received(); len(now) != len(told) {
				t.Errorf("%s: the supervisor is told %+v", item.name, now[len(told):])
			}
			if now, _ := watched.received(); len(now) != len(same) {
				t.Errorf("%s: another customer is told %+v", item.name, now[len(same):])
			}
			if code := item.code; code != "" && !strings.HasPrefix(code, "closed ") && !protocol.Known(code) {
				t.Errorf("%s: %s has no row in the table", item.name, code)
			}
		}
	})
}

// request sends a command with a new key. CONV stands for the sender's own conversation.
func request(cmd, body string) func(*testCentre) func() string {
	return func(h *testCentre) func() string {
		l, conv := h.talk()
		return func() string {
			return codeOf(l.call(cmd, json.RawMessage(strings.ReplaceAll(body, "CONV", conv))))
		}
	}
}

// lastFrame sends a frame after which the server closes the connection. It returns the code of the error before that, or the
// close code if the frame was not read.
func lastFrame(text string, code int) func(*testCentre) func() string {
	return func(h *testCentre) func() string {
		l := h.customer()
		return func() string {
			go l.write(text) // the server may stop reading before the end
			time.Sleep(time.Second)
			got, closed := l.received()
			switch last := got[len(got)-1]; {
			case closed != code:
				return fmt.Sprintf("closed with %d", closed)
			case last.Error != nil:
				return last.Error.Code
			}
			return fmt.Sprintf("closed %d", closed)
		}
	}
}

func overREST(cmd, body string) func(*testCentre) func() string {
	return func(h *testCentre) func() string {
		token := h.token(2)
		return func() string {
			return h.rest(cmd, []byte(body), "", "Bearer "+token).code()
		}
	}
}

func codeOf(f frame) string {
	if f.Error == nil {
		return ""
	}
	return f.Error.Code
}

func foreign(h *testCentre) func() string {
	_, theirs := h.talk()
	l := h.customer()
	return func() string { return codeOf(l.call("send", protocol.Send{Conv: theirs, Text: "Not mine"})) }
}

// offered starts a conversation and returns the agent, of two who accept offers, who gets the offer.
func offered(h *testCentre) (conv string, all [2]*wsClient, who int, offer string) {
	all = [2]*wsClient{h.agent(0), h.agent(1)}
	for _, l := range all {
		done[protocol.Empty](l, "presence", protocol.SetPresence{State: "accepting"})
	}
	_, conv = h.talk()
	who, offer = h.offer(conv, all, -1)
	return conv, all, who, offer
}

// offer waits until a conversation is offered to one of two agents other than the excluded one.
func (h *testCentre) offer(conv string, all [2]*wsClient, not int) (who int, offer string) {
	for range 600 {
		for i, l := range all {
			got, _ := l.received()
			for _, f := range slices.Backward(got) {
				if f.Ev != "me" || i == not {
					continue
				}
				if offer := f.offer(conv); offer != "" {
					return i, offer
				}
				break
			}
		}
		time.Sleep(100 * time.Millisecond)
	}
	h.t.Fatal("nobody is offered it")
	return 0, ""
}

// leave makes both agents offline, so that the next case starts without agents.
func leave(all [2]*wsClient) {
	for _, l := range all {
		done[protocol.Empty](l, "presence", protocol.SetPresence{State: "not_accepting"})
	}
}

// A customer can start a new conversation while an earlier one is resolved but not closed (F17).
func TestNewQuestionBesideAResolvedOne(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		agent := h.agent(0)
		customer := h.customer()
		begin := func(text string) frame { return customer.call("start", protocol.Start{Text: text}) }
		// A client whose answer was lost repeats the command.
		twice := func(text string) frame {
			key := h.key()
			first, second := customer.callKey(key, "start", protocol.Start{Text: text}), customer.callKey(key, "start", protocol.Start{Text: text})
			if string(first.OK) != string(second.OK) {
				t.Fatalf("%s: answered %s, and then %s %v", text, first.OK, second.OK, second.Error)
			}
			return first
		}
		conv := func(f frame) string {
			t.Helper()
			var ok protocol.StartOK
			if f.Error != nil {
				t.Fatalf("refused: %v", f.Error)
			}
			h.ok(json.Unmarshal(f.OK, &ok))
			return ok.Conv
		}
		var before []string
		for _, text := range []string{"First", "Second", "Third"} {
			c := conv(twice(text))
			if slices.Contains(before, c) {
				t.Fatalf("%s went on in %s", text, c)
			}
			before = append(before, c)
			if again := begin("Too early"); again.Error == nil || again.Error.Code != "conversation_open" || again.Error.Details["conv"] != c {
				t.Fatalf("beside an open one: %+v", again)
			}
			done[protocol.Empty](agent, "pick", protocol.OfConv{Conv: c})
			done[protocol.Empty](agent, "resolve", protocol.OfConv{Conv: c})
		}
		done[protocol.SendOK](customer, "send", protocol.Send{Conv: before[0], Text: "Back to the first"})
		if f := begin("Fourth"); f.Error == nil || f.Error.Details["conv"] != before[0] {
			t.Errorf("the first goes on, and yet: %+v", f)
		}
	})
}

// A message to a closed conversation starts a new one, also while an older conversation is only resolved. If another one is
// open, the refusal contains it.
func TestMessageToAClosedConversationBesideAResolvedOne(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		agent := h.agent(0)
		customer := h.customer()
		resolved := done[protocol.StartOK](customer, "start", protocol.Start{Text: "First"})
		done[protocol.Empty](agent, "pick", protocol.OfConv{Conv: resolved.Conv})
		done[protocol.Empty](agent, "resolve", protocol.OfConv{Conv: resolved.Conv})
		closed := done[protocol.StartOK](customer, "start", protocol.Start{Text: "Second"})
		done[protocol.Empty](customer, "end", protocol.OfConv{Conv: closed.Conv})
		moved := done[protocol.SendOK](customer, "send", protocol.Send{Conv: closed.Conv, Text: "Third"}).Moved
		if moved == nil || moved.Conv == resolved.Conv || moved.Conv == closed.Conv {
			t.Fatalf("moved %+v", moved)
		}
		for name, body := range map[string]any{
			"start": protocol.Start{Text: "Fourth"},
			"send":  protocol.Send{Conv: closed.Conv, Text: "Fourth"},
		} {
			f := customer.call(name, body)
			if f.Error == nil || f.Error.Code != "conversation_open" || f.Error.Details["conv"] != moved.Conv || f.Error.Details["number"] != float64(moved.Number) {
				t.Errorf("%s: %+v, the open one is %+v", name, f.Error, moved)
			}
		}
	})
}

func secondAccept(h *testCentre) func() string {
	conv, all, who, offer := offered(h)
	accept := protocol.OfOffer{Conv: conv, Offer: offer}
	done[protocol.SeqOK](all[who], "accept", accept)
	leave(all)
	return func() string { return takenBy(all[1-who].call("accept", accept), demo.People[who].Name) }
}

func lateAccept(h *testCentre) func() string {
	conv, all, who, offer := offered(h)
	time.Sleep(31 * time.Second)
	_, other := h.offer(conv, all, who)
	done[protocol.SeqOK](all[1-who], "accept", protocol.OfOffer{Conv: conv, Offer: other})
	leave(all)
	return func() string {
		return takenBy(all[who].call("accept", protocol.OfOffer{Conv: conv, Offer: offer}), demo.People[1-who].Name)
	}
}

// takenBy returns the code of a refusal that contains the agent who has the conversation.
func takenBy(f frame, name string) string {
	if f.Error != nil && (f.Error.Message != "Taken by "+name || f.Error.Details["name"] != name) {
		return fmt.Sprintf("%+v", f.Error)
	}
	return codeOf(f)
}

// toClosed is the valid input: a message to a closed conversation starts a new one that is linked to it. The closed one does
// not change (T18).
func toClosed(h *testCentre) func() string {
	l := h.customer()
	old := done[protocol.StartOK](l, "start", protocol.Start{Text: "Hello"})
	done[protocol.Empty](l, "end", protocol.OfConv{Conv: old.Conv})
	history := func(conv string) string {
		return string(done[json.RawMessage](l, "history", protocol.History{Conv: conv}))
	}
	return func() string {
		before := history(old.Conv)
		sent := done[protocol.SendOK](l, "send", protocol.Send{Conv: old.Conv, Text: "One more thing"})
		switch {
		case sent.Moved == nil || sent.Moved.Conv == old.Conv || sent.Moved.Number == old.Number:
			return fmt.Sprintf("moved %+v", sent.Moved)
		case history(old.Conv) != before:
			return "the closed one changed"
		case !strings.Contains(history(sent.Moved.Conv), `"previous":"`+old.Conv+`"`):
			return "not linked: " + history(sent.Moved.Conv)
		}
		return ""
	}
}

func keyReused(h *testCentre) func() string {
	l, conv := h.talk()
	key := h.key()
	l.callKey(key, "send", protocol.Send{Conv: conv, Text: "one"})
	return func() string { return codeOf(l.callKey(key, "send", protocol.Send{Conv: conv, Text: "two"})) }
}

func foreignOrigin(h *testCentre) func() string {
	return func() string {
		_, resp, err := h.dial("https://evil.example")
		if err == nil || resp == nil {
			return "let in"
		}
		var e protocol.Error
		_ = json.NewDecoder(resp.Body).Decode(&e)
		return e.Code
	}
}

func wrongLink(h *testCentre) func() string {
	link := h.link(0)
	return func() string {
		return h.rest("redeem", protocol.Redeem{Link: link[:len(link)-4] + "AAAA"}, "", "").code()
	}
}

func reusedLink(h *testCentre) func() string {
	link := h.link(0)
	must[protocol.TokenOK](h.t, h.rest("redeem", protocol.Redeem{Link: link}, "", ""))
	return func() string { return h.rest("redeem", protocol.Redeem{Link: link}, "", "").code() }
}

// wrongPassword signs in with a name that has a password and with an unknown one. Both get the same answer after the same
// number of computations.
func wrongPassword(h *testCentre) func() string {
	l := h.agent(2)
	done[protocol.Empty](l, "set_password", protocol.SetPassword{Password: "correct horse battery"})
	try := func(login string) (answer, float64) {
		before := h.counter("parley_auth_passwords_checked_total")
		a := h.rest("login", protocol.Login{Login: login, Password: "wrong horse battery"}, "", "")
		return a, h.counter("parley_auth_passwords_checked_total") - before
	}
	return func() string {
		known, work := try("ines")
		time.Sleep(time.Minute) // after too many failures there is a delay
		unknown, same := try("nobody")
		if work != 1 || same != 1 || known.status != unknown.status || !bytes.Equal(known.body, unknown.body) {
			return fmt.Sprintf("%s after %v computations, %s after %v", known.body, work, unknown.body, same)
		}
		return known.code()
	}
}

func (h *testCentre) counter(name string) float64 {
	all, err := h.node.Registry.Gather()
	h.ok(err)
	for _, f := range all {
		if f.GetName() == name {
			return f.Metric[0].GetCounter().GetValue()
		}
	}
	h.t.Fatalf("no metric %s", name)
	return 0
}

// sessions counts the goroutines of the gateway's sessions.
func (h *testCentre) sessions() (n int) {
	synctest.Wait()
	all := make([]byte, 1<<20)
	for len(all) == runtime.Stack(all, true) {
		all = make([]byte, 2*len(all))
	}
	text := string(all[:runtime.Stack(all, true)]) // begins with this goroutine
	header, _, _ := strings.Cut(text, "\n")
	_, bubble, _ := strings.Cut(header, "synctest ") // other tests run at the same time
	for stack := range strings.SplitSeq(text, "\n\n") {
		if strings.Contains(stack, bubble) && strings.Contains(stack, "parley/gateway/session.") {
			n++
		}
	}
	return n
}

func neverHello(h *testCentre) func() string {
	return func() string {
		before := h.sessions()
		var silent []*wsClient
		for range 100 {
			l, _, err := h.dial("")
			h.ok(err)
			silent = append(silent, l)
		}
		for _, step := range []struct {
			wait time.Duration
			code int
		}{{4900 * time.Millisecond, 0}, {time.Second, protocol.CloseNoHello}} {
			time.Sleep(step.wait)
			for _, l := range silent {
				if _, code := l.received(); code != step.code {
					return fmt.Sprintf("closed with %d, want %d", code, step.code)
				}
			}
		}
		time.Sleep(5 * time.Second)
		if left := h.sessions() - before; left > 0 {
			return fmt.Sprintf("%d goroutines are left", left)
		}
		return fmt.Sprintf("closed %d", protocol.CloseNoHello)
	}
}

func diskFull(h *testCentre) func() string {
	l, conv := h.talk()
	return func() string {
		h.full.Store(true)
		defer h.full.Store(false)
		time.Sleep(2 * time.Second) // the free space is read once a second
		return codeOf(l.call("send", protocol.Send{Conv: conv, Text: "Is there room?"}))
	}
}
