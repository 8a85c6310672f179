package main

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
	"uuid"

	"github.com/gorilla/websocket"

	"parley/client"
	"parley/internal/testlevel"
)

// recorded is one frame or one request over HTTP between a released client and its server, in the order of a whole run.
type recorded struct {
	Conn  int             `json:"conn,omitempty"` // number of the WebSocket, 0: HTTP
	Up    bool            `json:"up,omitempty"`   // from the client; false: from the server
	Frame json.RawMessage `json:"frame,omitempty"`
	Ended bool            `json:"ended,omitempty"` // the client has closed the connection

	Method string            `json:"method,omitempty"`
	Path   string            `json:"path,omitempty"`
	Header map[string]string `json:"header,omitempty"`
	Body   []byte            `json:"body,omitempty"`
	Status int               `json:"status,omitempty"`
	Answer json.RawMessage   `json:"answer,omitempty"` // when it is JSON
}

// The answers to released clients still have every field that answers, events and pushes had, with the same type. Each run was
// recorded with a new demo. The runs are compared together, because a short-lived state is pushed only if the client is slow
// enough.
func TestReleasedClientsAreServed(t *testing.T) {
	t.Parallel()
	testlevel.Slow(t)
	eachRelease(t, clientsAreServed)
}

func clientsAreServed(t *testing.T, of releasedProgram) {
	then, now := shapes{}, shapes{}
	for _, run := range []struct{ name, file string }{
		{"widget and console", "pages.ndjson.gz"},
		{"Go client", "goclient.ndjson.gz"},
		{"other commands", "calls.ndjson.gz"},
	} {
		t.Run(run.name, func(t *testing.T) {
			n := startProgram(t, "parley", filepath.Join(t.TempDir(), "centre"), "--join", "", "--demo")
			r := &replay{t: t, base: n.at.URL, same: map[string]string{}, conns: map[int]*replayed{}, then: then, now: now, missing: map[string]bool{}}
			r.greet(n.at.Demo)
			r.links(n.at.Demo)
			for _, one := range restoreAfterHidden(readRun(t, of.file(run.file))) {
				r.step(one)
			}
			n.stop(t)
		})
	}
	now.compare(t, then)
}

// restoreAfterHidden moves the request that restores a deleted conversation behind the push that hides it. The server
// sends that push only if the conversation is still deleted, and a recorded client may not have waited for it.
func restoreAfterHidden(run []recorded) []recorded {
	restore := slices.IndexFunc(run, func(one recorded) bool { return path.Base(one.Path) == "restore" })
	hidden := slices.IndexFunc(run, func(one recorded) bool { return bytes.Contains(one.Frame, []byte(`"ev":"hidden"`)) })
	if restore < 0 || hidden < restore {
		return run
	}
	return slices.Concat(run[:restore], run[restore+1:hidden+1], run[restore:restore+1], run[hidden+1:])
}

// replay sends recorded frames to the current server. It learns the identifiers and tokens that the server creates from its
// answers.
type replay struct {
	t         *testing.T
	base      string
	same      map[string]string // recorded identifier to current one
	secrets   []string          // one-time links, in the order in which they are used
	conns     map[int]*replayed
	then, now shapes
	missing   map[string]bool // pushes that did not arrive
}

// replayed is one connection. Frames that were received but not yet expected are in frames.
type replayed struct {
	ws     *websocket.Conn
	role   string
	sent   map[uint64]string // commands by the id of the request
	frames chan client.Frame
	seen   []client.Frame
	ended  bool
}

// links collects the sign-in links of the new demo: agents, supervisor, administrator.
func (r *replay) links(at *demoOutput) {
	for _, a := range at.Agents {
		r.secrets = append(r.secrets, a.URL)
	}
	r.secrets = append(r.secrets, at.SupervisorURL, at.AdminURL)
}

// greet gives the queues a greeting, as those of the recorded demo had.
func (r *replay) greet(at *demoOutput) {
	r.t.Helper()
	admin := redeemed(r.t, r.base, at.AdminURL)
	var config struct{ Queues, Agents []map[string]any }
	do(r.t, client.REST(r.t.Context(), r.base, admin, "config", nil, &config))
	for _, queue := range config.Queues {
		queue["greeting"] = "Hello"
		do(r.t, client.REST(r.t.Context(), r.base, admin, "put_queue", queue, nil))
	}
	r.wait(admin, config.Queues[0], config.Agents)
	page, link, _ := strings.Cut(at.AdminURL, "#link=") // it works once, and the recorded run needs it
	var again struct{ Link string }
	do(r.t, client.REST(r.t.Context(), r.base, admin, "issue_link", map[string]any{"agent": "agt_" + link[len("link_"):][:32]}, &again))
	at.AdminURL = page + "#link=" + again.Link
}

// wait has a customer wait in a queue that offers conversations to nobody. Those of the recorded runs wait so briefly that their queue may
// never be pushed with them.
func (r *replay) wait(admin string, queue map[string]any, agents []map[string]any) {
	r.t.Helper()
	const into, inbox = "que_00000000000000000000000000000001", "inb_00000000000000000000000000000001"
	letters := map[string]any{"id": into, "name": "Letters", "pool": queue["pool"], "pull_only": true}
	err := client.REST(r.t.Context(), r.base, admin, "put_queue", letters, nil)
	for refused := new(client.Error); errors.As(err, &refused) && refused.Code == "cluster_version"; { // a new cluster has it after a moment
		err = client.REST(r.t.Context(), r.base, admin, "put_queue", letters, nil)
	}
	do(r.t, err)
	do(r.t, client.REST(r.t.Context(), r.base, admin, "put_inbox", map[string]any{"id": inbox, "name": "Letters", "style": "messaging", "queue": into, "anonymous": true}, nil))
	for _, agent := range agents {
		queues, _ := agent["queues"].([]any)
		agent["queues"] = append(queues, map[string]any{"queue": into, "rank": 1})
		do(r.t, client.REST(r.t.Context(), r.base, admin, "put_agent", agent, nil))
	}
	do(r.t, client.REST(r.t.Context(), r.base, client.Visitor(inbox, client.NewSecret()), "start", map[string]any{"text": "Hello"}, nil))
}

// fromIndex has the commands whose answers depend on how far an index has followed the log. A replay does not wait for that, so their
// fields are compared by the test of the data folder.
var fromIndex = map[string]bool{"audit": true, "list": true, "search": true, "contacts": true, "report": true}

// made matches identifiers and keys. Those that a server creates differ between runs.
var made = regexp.MustCompile(`\b(cnv|off|ctc|ans|art|ban|viw)_[0-9a-f]{32}\b|\b(pst|link)_[\w-]+|\b[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}\b`)

// present replaces recorded identifiers with those of this run. Keys of commands are created anew, because old ones would be
// refused.
func (r *replay) present(text []byte) []byte {
	return made.ReplaceAllFunc(text, func(old []byte) []byte {
		id := string(old)
		if r.same[id] == "" {
			switch {
			case strings.HasPrefix(id, "link_"):
				r.same[id] = r.freshLink(id)
			case !strings.Contains(id, "_"):
				r.same[id] = uuid.NewV7().String()
			default:
				return old
			}
		}
		return []byte(r.same[id])
	})
}

// freshLink returns the current link of the same agent, whose id is part of it.
func (r *replay) freshLink(old string) string {
	for _, url := range r.secrets {
		_, link, _ := strings.Cut(url, "#link=")
		if link[:len("link_")+32] == old[:len("link_")+32] {
			return link
		}
	}
	r.t.Fatalf("no link for %s", old)
	return ""
}

func (r *replay) step(one recorded) {
	r.t.Helper()
	switch {
	case one.Conn == 0:
		r.request(one)
	case r.conns[one.Conn] != nil && r.conns[one.Conn].ended: // the client did not read this
	case one.Ended:
		if c := r.conns[one.Conn]; c != nil {
			c.ended = true
			_ = c.ws.Close()
		}
	case one.Up:
		r.send(one)
	default:
		r.expect(one)
	}
}

func (r *replay) request(one recorded) {
	r.t.Helper()
	body := expectedVersion.ReplaceAllFunc(r.present(one.Body), func(old []byte) []byte {
		return []byte(cmp.Or(r.same[string(old)], string(old)))
	})
	url := r.base + string(r.present([]byte(one.Path)))
	req, err := http.NewRequestWithContext(r.t.Context(), one.Method, url, bytes.NewReader(body))
	do(r.t, err)
	for name, value := range one.Header {
		req.Header.Set(name, string(r.present([]byte(value))))
	}
	resp, err := http.DefaultClient.Do(req)
	do(r.t, err)
	defer resp.Body.Close()
	answer, err := io.ReadAll(resp.Body)
	do(r.t, err)
	if resp.StatusCode != one.Status {
		r.t.Errorf("%s %s is answered %d, was %d: %s", one.Method, one.Path, resp.StatusCode, one.Status, answer)
	}
	if one.Answer != nil && !fromIndex[path.Base(one.Path)] {
		what := fmt.Sprint(one.Method, " ", made.ReplaceAllString(one.Path, "…"), " ", one.Status)
		r.learn(what, one.Answer, answer)
	}
	if was, ok := at(decoded(one.Answer), "version").(float64); ok {
		r.same[fmt.Sprint(`"expect":`, was)] = fmt.Sprint(`"expect":`, at(decoded(answer), "version"))
	}
}

// expectedVersion matches the version of the configuration that a change expects. That of a replay is higher,
// because greet has changed the configuration.
var expectedVersion = regexp.MustCompile(`"expect":\d+`)

func (r *replay) send(one recorded) {
	r.t.Helper()
	c := r.conns[one.Conn]
	var f struct {
		ID   uint64 `json:"id"`
		Cmd  string `json:"cmd"`
		Body struct {
			Role string `json:"role"`
		} `json:"body"`
	}
	do(r.t, json.Unmarshal(one.Frame, &f))
	if c == nil {
		c = r.connect()
		c.role = f.Body.Role // the first frame is a hello
		r.conns[one.Conn] = c
	}
	c.sent[f.ID] = f.Cmd
	frame := bytes.Replace(one.Frame, []byte(`"after_ms":10000`), []byte(`"after_ms":1000`), 1) // the run waits for this time to pass
	do(r.t, c.ws.WriteMessage(websocket.TextMessage, r.present(frame)))
}

func (r *replay) connect() *replayed {
	r.t.Helper()
	d := websocket.Dialer{Subprotocols: []string{client.Subprotocol}}
	ws, _, err := d.DialContext(r.t.Context(), "ws"+strings.TrimPrefix(r.base, "http")+"/ws", http.Header{"Origin": {r.base}})
	do(r.t, err)
	c := &replayed{ws: ws, sent: map[uint64]string{}, frames: make(chan client.Frame, 10_000)}
	go func() {
		defer close(c.frames)
		for {
			var f client.Frame
			if ws.ReadJSON(&f) != nil {
				return
			}
			c.frames <- f
		}
	}()
	r.t.Cleanup(func() { _ = ws.Close() })
	return c
}

// expect waits for the recorded answer, event or push.
func (r *replay) expect(one recorded) {
	r.t.Helper()
	c := r.conns[one.Conn]
	var want client.Frame
	do(r.t, json.Unmarshal(one.Frame, &want))
	if want.Ev == "row" {
		r.row(c, want)
		return
	}
	if want.Re == 0 && want.Seq == 0 {
		r.push(c, want)
		return
	}
	conv := string(r.present([]byte(want.Conv)))
	is := func(f client.Frame) bool {
		if want.Re != 0 {
			return f.Re == want.Re
		}
		return f.Ev == want.Ev && f.Conv == conv && f.Seq != 0
	}
	got, err := c.next(is)
	if err != nil {
		r.t.Fatalf("%s %s: %v", c.role, one.Frame, err)
	}
	switch {
	case want.Re == 0:
		r.learn(c.role+" event "+want.Ev, want.Body, got.Body)
	case (want.Error == nil) != (got.Error == nil):
		r.t.Errorf("%s to %s is answered %v, was %v", c.sent[want.Re], c.role, got.Error, want.Error)
	case want.Error != nil && want.Error.Code != got.Error.Code:
		r.t.Errorf("%s to %s is refused as %s, was %s", c.sent[want.Re], c.role, got.Error.Code, want.Error.Code)
	case want.Error == nil && !fromIndex[c.sent[want.Re]]:
		r.learn(c.role+" answer to "+c.sent[want.Re], want.OK, got.OK)
	}
}

// row waits for the push that tells an agent of an offer or an assignment. Each one is awaited, because events are sent
// only after it. If the next request ended the agent's work first, neither the row nor those events would be sent.
func (r *replay) row(c *replayed, want client.Frame) {
	r.t.Helper()
	route := func(f client.Frame) string {
		var body struct{ Row struct{ Route string } }
		do(r.t, json.Unmarshal(f.Body, &body))
		return body.Row.Route
	}
	conv := r.same[want.Conv] // empty if the row was recorded before the answer to start
	got, err := c.next(func(f client.Frame) bool {
		return f.Ev == "row" && (conv == "" || f.Conv == conv) && route(f) == route(want)
	})
	if err != nil {
		r.t.Fatalf("%s row %s: %v", c.role, want.Body, err)
	}
	what := c.role + " push row"
	r.then.add(what, want.Body)
	r.now.add(what, got.Body)
	pair(r.same, decoded(want.Body), decoded(got.Body))
}

// push waits for pushes of a kind until they have had every field of the recorded one. A push replaces the previous one, so
// their number differs between runs.
func (r *replay) push(c *replayed, want client.Frame) {
	what := c.role + " push " + want.Ev
	r.then.add(what, want.Body)
	delete(r.then[what], ".conv.position") // it is there only if the push happens to be sent while the conversation waits
	// An estimate needs a minute of waits. The gateway's TestEstimatesHaveTheirReleasedFields checks these two in virtual time.
	delete(r.then["customer push queue"], ".wait_ms")
	delete(r.then["agent push queues"], ".queues[].wait_ms")
	for !r.missing[what] && (!r.now.have(r.then, what) || r.newOffer(want.Body)) {
		got, err := c.next(func(f client.Frame) bool { return f.Ev == want.Ev && f.Seq == 0 })
		if err != nil {
			r.t.Logf("no %s like %s: %v", what, want.Body, err)
			r.missing[what] = true // compare reports it, unless another run has it
			return
		}
		r.now.add(what, got.Body)
		pair(r.same, decoded(want.Body), decoded(got.Body))
	}
}

// newOffer reports whether the text contains an offer whose current identifier is not known yet.
func (r *replay) newOffer(text []byte) bool {
	return slices.ContainsFunc(made.FindAllString(string(text), -1), func(id string) bool { return strings.HasPrefix(id, "off_") && r.same[id] == "" })
}

// next returns the first frame that matches and keeps the others for later.
func (c *replayed) next(is func(client.Frame) bool) (client.Frame, error) {
	if i := slices.IndexFunc(c.seen, is); i >= 0 {
		f := c.seen[i]
		c.seen = slices.Delete(c.seen, i, i+1)
		return f, nil
	}
	deadline := time.After(20 * time.Second)
	for {
		select {
		case f, open := <-c.frames:
			switch {
			case !open:
				return f, errors.New("the connection has ended")
			case is(f):
				return f, nil
			}
			c.seen = append(c.seen, f)
		case <-deadline:
			return client.Frame{}, errors.New("it did not come")
		}
	}
}

// learn records the fields of both values, and which identifiers correspond.
func (r *replay) learn(what string, then, now json.RawMessage) {
	r.then.add(what, then)
	r.now.add(what, now)
	a, b := made.FindAllString(string(then), -1), made.FindAllString(string(now), -1)
	if len(a) != len(b) {
		pair(r.same, decoded(then), decoded(now))
		return
	}
	for i := range a {
		if r.same[a[i]] == "" {
			r.same[a[i]] = b[i]
		}
	}
}

// pair records which identifiers are at the same place in two values.
func pair(same map[string]string, then, now any) {
	switch then := then.(type) {
	case map[string]any:
		if now, ok := now.(map[string]any); ok {
			for key := range then {
				pair(same, then[key], now[key])
			}
		}
	case []any:
		if now, ok := now.([]any); ok && len(now) == len(then) {
			for i := range then {
				pair(same, then[i], now[i])
			}
		}
	case string:
		if now, ok := now.(string); ok && same[then] == "" && made.MatchString(then) {
			same[then] = now
		}
	}
}

func decoded(text json.RawMessage) (v any) {
	_ = json.Unmarshal(text, &v) // nil for text that is not JSON
	return v
}

// shapes are all fields of each kind of frame with their types. An optional field is included if one frame has it.
type shapes map[string]map[string]string

func (s shapes) add(what string, text json.RawMessage) {
	if s[what] == nil {
		s[what] = map[string]string{}
	}
	s.walk(s[what], "", decoded(text))
}

// compare reports fields that then has and s lacks, or has with another type.
func (s shapes) compare(t *testing.T, then shapes) {
	t.Helper()
	for _, what := range slices.Sorted(maps.Keys(then)) {
		for _, field := range slices.Sorted(maps.Keys(then[what])) {
			if was, is := then[what][field], s[what][field]; is == "" {
				t.Errorf("%s: %s is missing, was a %s", what, field, was)
			} else if is != was {
				t.Errorf("%s: %s is a %s, was a %s", what, field, is, was)
			}
		}
	}
}

// have reports whether s has every field of a kind that other has.
func (s shapes) have(other shapes, what string) bool {
	for field := range other[what] {
		if s[what][field] == "" {
			return false
		}
	}
	return true
}

func (s shapes) walk(into map[string]string, at string, v any) {
	switch v := v.(type) {
	case map[string]any:
		into[at+"{}"] = "object"
		for key, value := range v {
			s.walk(into, at+"."+key, value)
		}
	case []any:
		into[at+"[]"] = "list"
		for _, value := range v {
			s.walk(into, at+"[]", value)
		}
	case nil:
	default:
		into[at] = fmt.Sprintf("%T", v)
	}
}

func readRun(t *testing.T, file string) (all []recorded) {
	t.Helper()
	f, err := os.Open(file)
	do(t, err)
	defer f.Close()
	z, err := gzip.NewReader(f)
	do(t, err)
	for d := json.NewDecoder(z); ; {
		var one recorded
		if err := d.Decode(&one); errors.Is(err, io.EOF) {
			return all
		} else {
			do(t, err)
		}
		all = append(all, one)
	}
}
