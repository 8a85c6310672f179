package apitest_test

import (
	"encoding/json"
	"io"
	"log/slog"
	"net"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gorilla/websocket"

	"parley/cluster/journal"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/node/app"
	"parley/node/nodetest"
	"parley/service/tracing"
)

// slowLog receives the lines about slow commands.
type slowLog chan []byte

func (l slowLog) Write(line []byte) (int, error) {
	if text := string(line); strings.Contains(text, "a command was slow") {
		l <- []byte(text)
	}
	return len(line), nil
}

func (l slowLog) use(o *app.Options) {
	o.Logger, o.NodeName = slog.New(slog.NewJSONHandler(l, nil)), func(id.ID) string { return "one" }
}

// check expects one line, which has the id of an answer and some other attributes.
func (l slowLog) check(t *testing.T, a answer, want map[string]any) {
	t.Helper()
	if len(l) != 1 {
		t.Fatalf("%d lines for %s", len(l), a.body)
	}
	line, got := <-l, map[string]any{}
	if err := json.Unmarshal(line, &got); err != nil || strings.Contains(string(line), "private") {
		t.Fatalf("%s: %v", line, err)
	}
	want["request_id"] = a.header.Get("X-Request-Id")
	for name, value := range want {
		if got[name] != value {
			t.Errorf("%s is not %v in %s", name, value, line)
		}
	}
}

func TestSlowCommitIsLogged(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		var stall atomic.Int64
		node := gatewaytest.Options{Watch: func(w journal.Watcher) journal.Watcher {
			applied := w.Applied
			w.Applied = func(shard uint16, e journal.Entry) {
				time.Sleep(time.Duration(stall.Swap(0)))
				applied(shard, e)
			}
			return w
		}}
		log := make(slowLog, 10)
		r := newRigWith(t, nodetest.Options{Node: node, App: log.use})
		started := must[protocol.StartOK](t, r.call(visitor(1), "start", protocol.Start{Text: "private"}))
		time.Sleep(time.Second)
		key, message := r.key(), protocol.Send{Conv: started.Conv, Text: "private"}
		stall.Store(int64(7 * time.Second))
		must[protocol.SendOK](t, r.call(visitor(1), "send", message)) // the log stalls after its answer
		log.check(t, r.callKey(visitor(1), key, "send", message), map[string]any{
			"command": "send", "transport": "rest", "result": "unknown", "total_ms": 5000.0, "commit_ms": 5000.0,
			"conv": started.Conv, "shard": float64(started.Number % uint64(r.Shards())), "leader": "one",
		})
		log.check(t, r.callKey(visitor(1), key, "send", message), map[string]any{"result": "ok", "commit_ms": 2000.0})
	})
}

func TestWaitForAdmissionIsLogged(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		log := make(slowLog, 10)
		r := newRig(t, log.use, func(o *app.Options) { gatewaytest.Overload(&o.Admission) })
		log.check(t, r.call(visitor(1), "start", protocol.Start{Text: "private"}), map[string]any{"result": "busy", "admission_ms": 800.0})
	})
}

func TestEveryAnswerHasItsOwnRequestID(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, seen := newRig(t), map[string]bool{}
		for _, path := range []string{"send", "send", "login", "files", "nothing"} {
			got := r.do(r.request(http.MethodPost, "/api/v1/"+path, "", nil)).header.Get("X-Request-Id")
			if len(got) != 32 || seen[got] {
				t.Errorf("%s has the id %q", path, got)
			}
			seen[got] = true
		}
	})
}

// exported receives traces.
type exported chan tracing.Trace

func (e exported) Export(t tracing.Trace) string {
	e <- t
	return ""
}

func TestBothTransportsAreTraced(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		traces := make(exported, 10)
		r := newRig(t, func(o *app.Options) { o.Traces = traces })
		next := func(want string) tracing.Trace {
			t.Helper()
			if synctest.Wait(); len(traces) != 1 {
				t.Fatalf("%d traces, want %s", len(traces), want)
			}
			trace := <-traces
			got := trace.Transport + " " + trace.Command + " " + trace.Result + ":"
			for stage := range trace.All() {
				got += " " + stage.String()
			}
			if got != want {
				t.Errorf("%s, want %s", got, want)
			}
			return trace
		}
		req := r.request(http.MethodPost, "/api/v1/start", visitor(1), []byte(`{"text":"Hello"}`))
		req.Header.Set("traceparent", "as it was sent")
		req.Header.Add("tracestate", "a=1")
		req.Header.Add("tracestate", "b=2")
		a := r.do(req)
		conv := must[protocol.StartOK](t, a).Conv
		start := next("rest start ok: gateway admission service mailbox decision commit effect delivery")
		if start.Traceparent != "as it was sent" || start.Tracestate != "a=1,b=2" || start.ID != a.header.Get("X-Request-Id") {
			t.Errorf("%+v", start.Request)
		}

		listener, server := gatewaytest.Listen(), &http.Server{Handler: r.App.Gateway}
		go func() { _ = server.Serve(listener) }()
		defer server.Close()
		dial := func(string, string) (net.Conn, error) { return listener.Dial("127.0.0.1:4000") }
		ws, _, err := (&websocket.Dialer{Subprotocols: []string{protocol.Subprotocol}, NetDial: dial}).Dial("ws://parley.test/ws", nil)
		if err != nil {
			t.Fatal(err)
		}
		defer ws.Close()
		go func() { _, _ = io.Copy(io.Discard, ws.NetConn()) }()
		send := func(cmd string, body any) {
			if err := ws.WriteJSON(map[string]any{"id": 1, "cmd": cmd, "key": r.key(), "body": body}); err != nil {
				t.Fatal(err)
			}
		}
		send("hello", protocol.Hello{Role: "customer", Inbox: inbox, Secret: gatewaytest.Secret(1)})
		next("websocket hello ok: gateway admission service mailbox decision commit")
		send("typing", map[string]any{"conv": conv, "on": true})
		send("send", protocol.Send{Conv: conv, Text: "Hello"})
		next("websocket send ok: gateway service mailbox decision commit delivery")
	})
}
