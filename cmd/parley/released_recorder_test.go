package main

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/gorilla/websocket"

	"parley/client"
	"parley/demo"
	"parley/engine/id"
)

// recordRuns records the frames between the released program's server and its widget, console and Go client.
func recordRuns(t *testing.T, of releasedProgram) {
	t.Run("pages", func(t *testing.T) {
		n := startProgram(t, *recordWith, filepath.Join(t.TempDir(), "centre"), "--join", "", "--demo")
		r := newRecorder(t, n.at.URL)
		// The pages are controlled with the texts of the released program's own browser tests.
		pages := exec.CommandContext(t.Context(), "node", "../../web/e2e/record.mjs")
		agent, shop := strings.Replace(n.at.Demo.Agents[0].URL, n.at.URL, r.URL, 1), strings.Replace(n.at.Demo.ShopURL, n.at.URL, r.URL, 1)
		pages.Env = append(os.Environ(), "AGENT="+agent, "SHOP="+shop, "PAGE_API="+of.file("page-api.json"))
		pages.Stderr = os.Stderr
		do(t, pages.Run())
		r.write(of.file("pages.ndjson.gz"))
	})
	t.Run("goclient", func(t *testing.T) {
		n := startProgram(t, *recordWith, filepath.Join(t.TempDir(), "centre"), "--join", "", "--demo")
		r := newRecorder(t, n.at.URL)
		admin := redeemed(t, r.URL, strings.Replace(n.at.Demo.AdminURL, n.at.URL, r.URL, 1))
		runProgram(t, *recordWith, "bench", "chats", "--url", r.URL, "--token", admin, "--conversations", "1", "--duration", "1s")
		r.write(of.file("goclient.ndjson.gz"))
	})
	t.Run("calls", func(t *testing.T) {
		n := startProgram(t, *recordWith, filepath.Join(t.TempDir(), "centre"), "--join", "", "--demo")
		r := newRecorder(t, n.at.URL)
		admin := redeemed(t, r.URL, strings.Replace(n.at.Demo.AdminURL, n.at.URL, r.URL, 1))
		recordCalls(t, r.URL, admin)
		if of.clusterVersion >= 3 {
			recordCallsOfVersion3(t, r.URL, admin)
		}
		if of.clusterVersion >= 5 {
			recordCallsOfVersion5(t, r.URL, admin)
		}
		if of.clusterVersion >= 6 {
			recordCallsOfVersion6(t, r.URL, admin)
		}
		if of.clusterVersion >= 7 {
			recordCallsOfVersion7(t, r.URL, admin)
		}
		r.write(of.file("calls.ndjson.gz"))
	})
}

// recordCalls uses the commands over REST that neither the pages nor the Go client need.
func recordCalls(t *testing.T, base, admin string) {
	t.Helper()
	c := &releasedCentre{Password: "a long enough password"}
	call := func(token, command string, body map[string]any, ok any) {
		t.Helper()
		do(t, client.REST(t.Context(), base, token, command, body, ok))
	}
	agent := id.Format(id.Agent, demo.People[0].ID)
	call(admin, "issue_link", map[string]any{"agent": agent}, nil)
	call(admin, "set_password", map[string]any{"agent": agent, "password": c.Password}, nil)
	marta := c.signIn(t, base, "marta")

	anna := c.begin(t, base, demo.ShopInbox, "anna", "Do you repair zips?")
	conv := map[string]any{"conv": anna.Conv}
	call(marta.token(), "pick", conv, nil)
	call(marta.token(), "unassign", conv, nil)
	call(admin, "assign", map[string]any{"conv": anna.Conv, "agent": agent}, nil)
	call(marta.token(), "view", conv, nil)
	call(marta.token(), "resolve", conv, nil)
	call(marta.token(), "reopen", conv, nil)
	call(anna.auth(), "end", conv, nil)

	do(t, marta.conn.Do(t.Context(), "presence", map[string]any{"state": "accepting"}, nil))
	bea := c.begin(t, base, demo.ShopInbox, "bea", "Is the Fjell 3 in stock?")
	call(marta.token(), "decline", map[string]any{"conv": bea.Conv, "offer": marta.awaitOffer(t, bea.Conv)}, nil)
	call(marta.token(), "push_key", nil, nil)
	call(marta.token(), "unsubscribe_push", nil, nil)
	call(marta.token(), "ping", nil, nil)
	call(marta.token(), "sign_out", nil, nil)
}

// recorder is a proxy between clients and a server that records their frames.
type recorder struct {
	*httptest.Server
	t  *testing.T
	to *url.URL

	sync.Mutex
	all   []*recorded
	conns int
}

func newRecorder(t *testing.T, base string) *recorder {
	t.Helper()
	to, err := url.Parse(base)
	do(t, err)
	r := &recorder{t: t, to: to}
	pass := &httputil.ReverseProxy{Rewrite: func(p *httputil.ProxyRequest) {
		p.SetURL(to)
		p.Out.Host = p.In.Host
	}}
	r.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, q *http.Request) {
		switch {
		case q.URL.Path == "/ws":
			r.socket(w, q)
		case strings.HasPrefix(q.URL.Path, "/api/"):
			r.request(w, q, pass)
		default:
			pass.ServeHTTP(w, q)
		}
	}))
	t.Cleanup(r.Close)
	return r
}

// note reserves the place of a request, so that its answer can be added later.
func (r *recorder) note(one *recorded) {
	r.Lock()
	defer r.Unlock()
	r.all = append(r.all, one)
}

func (r *recorder) request(w http.ResponseWriter, q *http.Request, pass http.Handler) {
	body, err := io.ReadAll(q.Body)
	if err != nil {
		return // the client has disconnected
	}
	one := &recorded{Method: q.Method, Path: q.URL.RequestURI(), Body: body, Header: map[string]string{}}
	for _, name := range []string{"Content-Type", "Authorization", "Idempotency-Key"} {
		if value := q.Header.Get(name); value != "" {
			one.Header[name] = value
		}
	}
	r.note(one)
	q.Body = io.NopCloser(bytes.NewReader(body))
	answer := httptest.NewRecorder()
	pass.ServeHTTP(answer, q)
	maps.Copy(w.Header(), answer.Header())
	w.WriteHeader(answer.Code)
	_, _ = w.Write(answer.Body.Bytes())
	r.Lock()
	defer r.Unlock()
	one.Status = answer.Code
	if json.Valid(answer.Body.Bytes()) {
		one.Answer = answer.Body.Bytes()
	}
}

func (r *recorder) socket(w http.ResponseWriter, q *http.Request) {
	r.Lock()
	r.conns++
	conn := r.conns
	r.Unlock()
	u := websocket.Upgrader{Subprotocols: []string{client.Subprotocol}, CheckOrigin: func(*http.Request) bool { return true }}
	near, err := u.Upgrade(w, q, nil)
	if err != nil {
		return
	}
	defer near.Close()
	d := websocket.Dialer{Subprotocols: []string{client.Subprotocol}}
	far, _, err := d.DialContext(r.t.Context(), "ws://"+r.to.Host+"/ws", http.Header{"Origin": {r.to.String()}})
	if err != nil {
		return
	}
	defer far.Close()
	go func() {
		defer near.Close()
		r.copy(conn, far, near, false)
	}()
	r.copy(conn, near, far, true)
	r.note(&recorded{Conn: conn, Up: true, Ended: true})
}

func (r *recorder) copy(conn int, from, to *websocket.Conn, up bool) {
	for {
		_, text, err := from.ReadMessage()
		if err != nil {
			return
		}
		r.note(&recorded{Conn: conn, Up: up, Frame: text})
		if to.WriteMessage(websocket.TextMessage, text) != nil {
			return
		}
	}
}

func (r *recorder) write(file string) {
	r.t.Helper()
	f, err := os.Create(file)
	do(r.t, err)
	z, err := gzip.NewWriterLevel(f, gzip.BestCompression)
	do(r.t, err)
	r.Lock()
	defer r.Unlock()
	for _, one := range r.all {
		do(r.t, json.NewEncoder(z).Encode(one))
	}
	do(r.t, z.Close())
	do(r.t, f.Close())
}
