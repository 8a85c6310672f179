package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"parley/bench/fixture"
	"parley/client"
	"parley/demo/server"
)

// scriptState is the running demo and the people of a script.
type scriptState struct {
	t         testing.TB
	ctx       context.Context
	process   *exec.Cmd
	nodes     map[string]*exec.Cmd
	at        demoOutput
	base      string
	customers map[string]*recordedClient
	agents    map[string]*recordedClient
	chatter   *customerLoad
}

// recordedClient is one person over all of their connections. It records events in order and checks their numbers.
type recordedClient struct {
	hello map[string]any
	conn  *client.Conn
	conv  string
	offer string

	mu struct {
		sync.Mutex
		frames []client.Frame
		last   map[string]uint64 // per conversation
		faults []string
		woken  chan struct{}
	}
}

// theCast returns the people of this script and creates them on first use.
func theCast(ts *testscript.TestScript) *scriptState {
	c, _ := ts.Value("cast").(*scriptState)
	return c
}

// setupCast is the script's Params.Setup.
func setupCast(t testing.TB, env *testscript.Env) error {
	ctx, cancel := context.WithCancel(context.Background())
	c := &scriptState{
		t: t, ctx: ctx, nodes: map[string]*exec.Cmd{},
		customers: map[string]*recordedClient{}, agents: map[string]*recordedClient{},
	}
	env.Values["cast"] = c
	env.Defer(func() {
		cancel()
		if c.process != nil {
			_ = c.process.Process.Kill()
			_ = c.process.Wait()
		}
		for _, p := range c.nodes {
			_ = p.Process.Kill()
			_ = p.Wait()
		}
	})
	return nil
}

// cmdDemo is `demo start DIR [FLAG...]`, `demo kill`, `demo stop`.
func cmdDemo(ts *testscript.TestScript, _ bool, args []string) {
	c := theCast(ts)
	switch args[0] {
	case "start":
		port := "0"
		if c.base != "" {
			port = c.base[strings.LastIndexByte(c.base, ':')+1:] // the address for browsers
		}
		p := exec.Command("parley", "demo", "--no-history", "--json", "--data", args[1], "--port", port, "--ops-port", "0")
		p.Args = append(p.Args, args[2:]...)
		p.Path = lookPath(ts)
		p.Env = append(os.Environ(), "PATH="+ts.Getenv("PATH"))
		p.Stderr = os.Stderr
		out, err := p.StdoutPipe()
		ts.Check(err)
		ts.Check(p.Start())
		c.process = p
		if err := json.NewDecoder(out).Decode(&c.at); err != nil {
			ts.Fatalf("demo did not start: %v", err)
		}
		go func() { _, _ = io.Copy(io.Discard, out) }()
		c.base = strings.TrimSuffix(c.at.ShopURL, "/shop/")
	case "kill":
		ts.Check(c.process.Process.Kill())
		_ = c.process.Wait()
		c.process = nil
	case "stop":
		ts.Check(c.process.Process.Signal(os.Interrupt))
		if err := c.process.Wait(); err != nil {
			ts.Fatalf("demo did not end well: %v", err)
		}
		c.process = nil
	default:
		ts.Fatalf("demo: unknown %q", args[0])
	}
}

// lookPath finds the program that the scripts run.
func lookPath(ts *testscript.TestScript) string {
	for dir := range strings.SplitSeq(ts.Getenv("PATH"), string(os.PathListSeparator)) {
		if info, err := os.Stat(dir + "/parley"); err == nil && !info.IsDir() {
			return dir + "/parley"
		}
	}
	ts.Fatalf("no parley in the path")
	return ""
}

// cmdAgent is `agent NAME signs-in|back|accepting|accepts|says TEXT|notes TEXT|resolves|expects EV…`.
func cmdAgent(ts *testscript.TestScript, _ bool, args []string) {
	c, name, verb := theCast(ts), args[0], args[1]
	p := c.agents[name]
	switch verb {
	case "signs-in":
		i := slices.IndexFunc(c.at.Agents, func(a server.AgentLink) bool { return strings.HasPrefix(strings.ToLower(a.Name), name) })
		_, secret, _ := strings.Cut(c.at.Agents[i].URL, "#link=")
		token, err := fixture.Redeem(c.ctx, c.base, secret)
		ts.Check(err)
		p = newPersona(map[string]any{"role": "agent", "token": token})
		c.agents[name] = p
		ts.Check(p.connect(c.ctx, c.base))
	case "accepting":
		ts.Check(p.conn.Do(c.ctx, "presence", map[string]any{"state": "accepting"}, nil))
	case "accepts":
		p.act(ts, c, "accept", map[string]any{"conv": p.conv, "offer": p.offer})
	case "notes":
		p.act(ts, c, "note", map[string]any{"conv": p.conv, "text": args[2]})
	case "resolves":
		p.act(ts, c, "resolve", map[string]any{"conv": p.conv})
	default:
		p.common(ts, c, name, verb, args[2:])
	}
}

// cmdCustomer is `customer NAME opens|starts TEXT|back|says TEXT|rates SCORE|ends|expects EV…`.
func cmdCustomer(ts *testscript.TestScript, _ bool, args []string) {
	c, name, verb := theCast(ts), args[0], args[1]
	p := c.customers[name]
	switch verb {
	case "opens":
		state := c.state(ts)
		p = newPersona(map[string]any{"role": "customer", "inbox": state.Inbox, "secret": client.NewSecret()})
		c.customers[name] = p
		ts.Check(p.connect(c.ctx, c.base))
	case "starts":
		var ok struct {
			Conv string `json:"conv"`
		}
		ts.Check(p.conn.Do(c.ctx, "start", map[string]any{"name": name, "email": name + "@nordlicht.example", "text": args[2]}, &ok))
		p.conv = ok.Conv
	case "rates":
		p.act(ts, c, "rate", map[string]any{"conv": p.conv, "score": args[2]})
	case "ends":
		p.act(ts, c, "end", map[string]any{"conv": p.conv})
	default:
		p.common(ts, c, name, verb, args[2:])
	}
}

// state reads the data of the demo's page.
func (c *scriptState) state(ts *testscript.TestScript) (s server.State) {
	ts.Check(getJSON(c.ctx, c.base+"/demo/state", &s))
	return s
}

func (p *recordedClient) common(ts *testscript.TestScript, c *scriptState, name, verb string, args []string) {
	switch verb {
	case "says":
		p.act(ts, c, "send", map[string]any{"conv": p.conv, "text": args[0]})
	case "back": // another connection that resumes from the cursors
		ts.Check(p.connect(c.ctx, c.base))
	case "expects":
		for _, want := range args {
			if err := p.expect(want); err != nil {
				ts.Fatalf("%s: %v", name, err)
			}
		}
	case "sees": // the whole conversation: each event once and in order
		if got := p.lines(); !slices.Equal(got, args) {
			ts.Fatalf("%s saw %q, not %q", name, got, args)
		}
	case "keeps": // stores the id of the conversation in a variable
		ts.Setenv(args[0], p.conv)
	case "whole":
		p.mu.Lock()
		defer p.mu.Unlock()
		if len(p.mu.faults) > 0 {
			ts.Fatalf("%s: %s", name, strings.Join(p.mu.faults, "; "))
		}
	default:
		ts.Fatalf("%s: unknown %q", name, verb)
	}
}

func (p *recordedClient) act(ts *testscript.TestScript, c *scriptState, cmd string, body map[string]any) {
	ctx, cancel := context.WithTimeout(c.ctx, 10*time.Second)
	defer cancel()
	ts.Check(p.conn.Do(ctx, cmd, body, nil))
}

func newPersona(hello map[string]any) *recordedClient {
	p := &recordedClient{hello: hello}
	p.mu.last, p.mu.woken = map[string]uint64{}, make(chan struct{}, 1)
	return p
}

// connect sends hello with the cursors of all received events.
func (p *recordedClient) connect(ctx context.Context, base string) error {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	p.mu.Lock()
	var resume []map[string]any
	for conv, seq := range p.mu.last {
		resume = append(resume, map[string]any{"conv": conv, "seq": seq})
	}
	p.mu.Unlock()
	p.hello["resume"] = resume
	conn, err := client.Dial(ctx, base, p.hello, nil, p.receive)
	p.conn = conn
	return err
}

// receive records a frame and checks its number: each number comes once, without a gap.
func (p *recordedClient) receive(f client.Frame) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if f.Ev == "row" {
		p.row(f)
	}
	if f.Seq != 0 {
		last, known := p.mu.last[f.Conv]
		if known && f.Seq != last+1 {
			p.mu.faults = append(p.mu.faults, fmt.Sprintf("%s %d after %d", f.Ev, f.Seq, last))
		}
		p.mu.last[f.Conv] = f.Seq
	}
	p.mu.frames = append(p.mu.frames, f)
	select {
	case p.mu.woken <- struct{}{}:
	default:
	}
}

// row handles the row with which an agent gets a conversation. Events are counted from its number.
func (p *recordedClient) row(f client.Frame) {
	var body struct {
		Row struct {
			Conv  string `json:"conv"`
			Seq   uint64 `json:"seq"`
			Offer string `json:"offer"`
		} `json:"row"`
	}
	if json.Unmarshal(f.Body, &body) != nil {
		return
	}
	p.conv = body.Row.Conv
	if body.Row.Offer != "" {
		p.offer = body.Row.Offer
	}
	if _, known := p.mu.last[p.conv]; !known {
		p.mu.last[p.conv] = body.Row.Seq
	}
}

// expect waits for the next frame of a kind after those already expected. With kind:text it must contain the text.
func (p *recordedClient) expect(want string) error {
	kind, text, _ := strings.Cut(want, ":")
	deadline := time.After(15 * time.Second)
	for {
		p.mu.Lock()
		for i, f := range p.mu.frames {
			if f.Ev == kind && strings.Contains(string(f.Body), text) {
				p.mu.frames[i].Ev += " (expected)"
				p.mu.Unlock()
				return nil
			}
		}
		p.mu.Unlock()
		select {
		case <-p.mu.woken:
		case <-deadline:
			return fmt.Errorf("no %s came", want)
		}
	}
}

// lines returns the texts of all received messages in order.
func (p *recordedClient) lines() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	var all []string
	for _, f := range p.mu.frames {
		var body struct {
			Text string `json:"text"`
		}
		if strings.HasPrefix(f.Ev, "message") && json.Unmarshal(f.Body, &body) == nil {
			all = append(all, body.Text)
		}
	}
	return all
}

func getJSON(ctx context.Context, url string, into any) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return err
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return fmt.Errorf("%s: %s", url, resp.Status)
	}
	return json.NewDecoder(resp.Body).Decode(into)
}
