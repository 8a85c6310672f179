package main

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/bench/probe"
	"parley/client"
	"parley/engine/id"
	"parley/engine/synthetic"
	"parley/gateway/protocol"
	"parley/internal/testlevel"
)

func TestProbeRefusesWrongFlags(t *testing.T) {
	t.Setenv("PARLEY_TOKEN", "")
	const address = " --url http://127.0.0.1:1"
	own := " --inbox " + id.Format(id.Inbox, synthetic.ProbeInbox(1))
	for flags, want := range map[string]string{
		address:                                               "set PARLEY_PROBE_INBOX",
		address + " --setup":                                  "set PARLEY_TOKEN",
		address + own + " --interval 5m":                      "--interval",
		address + own + " --timeout 0s":                       "--timeout",
		address + own + " --setup --once":                     "can't be used together",
		" --url chat" + own:                                   "--url",
		address + " --inbox " + id.Format(id.Inbox, id.ID{1}): "would reach agents",
	} {
		err := run(t.Context(), strings.Fields("probe"+flags), io.Discard, io.Discard)
		if _, usage := errors.AsType[usageError](err); !usage || !strings.Contains(err.Error(), want) {
			t.Errorf("probe%s: %v, want %q", flags, err, want)
		}
	}
}

// probedCentre starts a node with an empty centre, and returns the API of its administrator.
func probedCentre(t *testing.T) (*program, *fixture.API) {
	t.Helper()
	testlevel.CI(t)
	n := startProgram(t, "parley", filepath.Join(t.TempDir(), "centre"), "--join", "")
	token, err := fixture.Administrator(t.Context(), n.at.URL, n.at.AdminURL)
	do(t, err)
	return n, &fixture.API{Gateways: []string{n.at.URL}, Token: token}
}

func TestProbeNoticesADeadNode(t *testing.T) {
	t.Parallel()
	n, api := probedCentre(t)
	command := func(token string, flags ...string) *exec.Cmd {
		cmd := exec.CommandContext(t.Context(), "parley", append([]string{"probe", "--url", n.at.URL}, flags...)...)
		cmd.Env, cmd.Stderr = append(os.Environ(), "PARLEY_TOKEN="+token), t.Output()
		return cmd
	}
	if command("pst_wrong", "--listen", "127.0.0.1:0", "--interval", "1m", "--timeout", "1m").Run() == nil {
		t.Error("a probe with a wrong token has succeeded")
	}
	printed, err := command(api.Token, "--setup").Output()
	do(t, err)
	inbox := strings.TrimSpace(string(printed))
	do(t, command("", "--inbox", inbox, "--once", "--interval", "1m", "--timeout", "1m").Run())

	running := command(api.Token, "--listen", "127.0.0.1:0", "--interval", "1s")
	out, err := running.StdoutPipe()
	do(t, err)
	do(t, running.Start())
	line, err := bufio.NewReader(out).ReadString('\n')
	do(t, err)
	serves := func(text string) func() bool {
		return func() bool {
			answer, err := http.Get(strings.Fields(line)[1])
			do(t, err)
			defer answer.Body.Close()
			metrics, err := io.ReadAll(answer.Body)
			do(t, err)
			return strings.Contains(string(metrics), "\n"+text+"\n")
		}
	}
	eventually(t, "a check succeeds", serves("parley_probe_success 1"))
	n.kill(t)
	eventually(t, "a check fails", serves("parley_probe_success 0"))
	failsToConnect := func() bool { return !serves(`parley_probe_checks_total{result="connect"} 0`)() }
	eventually(t, "the counter has the step", failsToConnect)
	once := command("", "--inbox", inbox, "--once", "--timeout", "100ms")
	if once.Run() == nil || once.ProcessState.ExitCode() != 1 {
		t.Errorf("one check of a dead node ends with %v", once.ProcessState)
	}
	do(t, running.Process.Signal(os.Interrupt))
	do(t, running.Wait())
}

func TestProbeKeepsOneConversation(t *testing.T) {
	t.Parallel()
	n, api := probedCentre(t)
	inbox, err := probe.Setup(t.Context(), api)
	do(t, err)
	again, err := probe.Setup(t.Context(), api)
	if err != nil || again != inbox {
		t.Errorf("the second setup returns %s, %v, and the first one %s", again, err, inbox)
	}
	_, err = fixture.Clean(t.Context(), api, measure.Quiet)
	do(t, err)

	// check runs a new probe, and returns the conversations that exist afterwards, by their status.
	check := func(life time.Duration) map[string]int {
		o := probe.Options{URL: n.at.URL, Inbox: inbox, Timeout: time.Minute, Life: life, Logger: slog.Default()}
		p := probe.New(o)
		defer p.Close()
		do(t, p.Check(t.Context()))
		var greeting protocol.HelloOK
		conn, err := client.Dial(t.Context(), n.at.URL, probe.Hello(inbox), &greeting, func(client.Frame) {})
		do(t, err)
		defer conn.Close()
		found := map[string]int{}
		for _, conv := range greeting.Conversations {
			found[conv.Status]++
		}
		return found
	}
	for range 2 {
		if got := check(0); len(got) != 1 || got["new"] != 1 {
			t.Errorf("a probe leaves %v", got)
		}
	}
	if got := check(time.Nanosecond); got["new"] != 1 || got["closed"] != 1 {
		t.Errorf("a probe that replaces its conversation leaves %v", got)
	}
}

func TestProbeIsNotOnTheDashboard(t *testing.T) {
	t.Parallel()
	n, api := probedCentre(t)
	_, err := probe.Setup(t.Context(), api)
	do(t, err)
	own, err := fixture.Prepare(t.Context(), n.at.URL, api.Token, 0, 1)
	do(t, err)
	var board atomic.Value
	console, err := client.Dial(t.Context(), n.at.URL, protocol.Hello{Role: "agent", Token: api.Token}, nil,
		func(f client.Frame) {
			if strings.Contains(string(f.Body), own.Queue) {
				board.CompareAndSwap(nil, string(f.Body))
			}
		})
	do(t, err)
	defer console.Close()
	do(t, console.Do(t.Context(), "watch", protocol.Watch{View: "queues"}, nil))
	eventually(t, "the dashboard has the centre's own queue", func() bool { return board.Load() != nil })
	if strings.Contains(board.Load().(string), id.Format(id.Queue, synthetic.ProbeQueue)) {
		t.Errorf("the dashboard has the queue of the probe: %s", board.Load())
	}
}

// The probe's own connection goes on working, so only a new connection shows the fault.
func TestProbeNoticesAProxyThatAcceptsNobody(t *testing.T) {
	t.Parallel()
	n, api := probedCentre(t)
	node, err := url.Parse(n.at.URL)
	do(t, err)
	var refuses atomic.Bool
	forward := httputil.NewSingleHostReverseProxy(node)
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if refuses.Load() {
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		forward.ServeHTTP(w, r)
	}))
	defer proxy.Close()
	p := probe.New(probe.Options{URL: proxy.URL, Token: api.Token, Timeout: time.Second, Logger: slog.Default()})
	defer p.Close()
	succeeds := func() bool { return p.Check(t.Context()) == nil }
	eventually(t, "a check succeeds", succeeds)
	refuses.Store(true)
	if failure, _ := errors.AsType[*probe.Failure](p.Check(t.Context())); failure == nil || failure.Step != probe.StepConnect {
		t.Errorf("behind a proxy that answers 502, the check ends with %v", failure)
	}
	refuses.Store(false)
	eventually(t, "a check succeeds again", succeeds)
}

// lossyProxy forwards WebSockets to a node, and drops the frames of both directions that contain a text.
func lossyProxy(t *testing.T, node, lost string) string {
	forward := func(from, to *websocket.Conn) {
		defer to.Close()
		for {
			kind, frame, err := from.ReadMessage()
			if err != nil || !bytes.Contains(frame, []byte(lost)) && to.WriteMessage(kind, frame) != nil {
				return
			}
		}
	}
	protocols := []string{client.Subprotocol}
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		dialer := websocket.Dialer{Subprotocols: protocols}
		far, _, err := dialer.Dial("ws"+strings.TrimPrefix(node, "http")+r.RequestURI, http.Header{"Origin": {node}})
		if err != nil {
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		defer far.Close()
		near, err := (&websocket.Upgrader{Subprotocols: protocols}).Upgrade(w, r, nil)
		if err != nil {
			return // Upgrade has answered
		}
		var back sync.WaitGroup
		back.Go(func() { forward(far, near) })
		forward(near, far)
		back.Wait()
	}))
	t.Cleanup(proxy.Close)
	return proxy.URL
}

func TestProbeNoticesLostFrames(t *testing.T) {
	t.Parallel()
	n, api := probedCentre(t)
	inbox, err := probe.Setup(t.Context(), api)
	do(t, err)
	for step, lost := range map[probe.Step]string{probe.StepSend: `"cmd":"send"`, probe.StepDeliver: `"ev":"message"`} {
		o := probe.Options{URL: lossyProxy(t, n.at.URL, lost), Inbox: inbox, Timeout: time.Second, Logger: slog.Default()}
		p := probe.New(o)
		defer p.Close()
		eventually(t, "a check fails at the step "+string(step), func() bool { // a busy machine may fail it earlier
			failure, failed := errors.AsType[*probe.Failure](p.Check(t.Context()))
			if !failed {
				t.Fatalf("a check has succeeded without the frames %s", lost)
			}
			return failure.Step == step
		})
		page := httptest.NewRecorder()
		p.Handler().ServeHTTP(page, httptest.NewRequest(http.MethodGet, "/metrics", nil))
		for _, want := range []string{"parley_probe_success 0", `parley_probe_checks_total{result="` + string(step) + `"} 1`} {
			if !strings.Contains(page.Body.String(), "\n"+want+"\n") {
				t.Errorf("the metrics lack %s:\n%s", want, page.Body)
			}
		}
	}
}
