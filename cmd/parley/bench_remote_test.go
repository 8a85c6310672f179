package main

import (
	"bufio"
	"encoding/json"
	"io"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"parley/bench/fixture"
	"parley/bench/loadgen"
	"parley/client"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/internal/outgoing/outgoingtest"
	"parley/internal/testlevel"
)

// borrowedCentre is a running server with a queue, an inbox and two agents of its own.
type borrowedCentre struct {
	t      *testing.T
	api    *fixture.API
	own    fixture.Prepared
	before string
}

func startBorrowedCentre(t *testing.T) *borrowedCentre {
	testlevel.CI(t)
	n := startProgram(t, "parley", filepath.Join(t.TempDir(), "centre"), "--join", "")
	token, err := fixture.Administrator(t.Context(), n.at.URL, n.at.AdminURL)
	do(t, err)
	c := &borrowedCentre{t: t, api: &fixture.API{Gateways: []string{n.at.URL}, Token: token}}
	c.own, err = fixture.Prepare(t.Context(), n.at.URL, token, 2, 1)
	do(t, err)
	do(t, c.api.Do(t.Context(), "put_settings", map[string]any{"name": "Acme", "limit": 3}, nil))
	c.before, _ = c.inUse()
	return c
}

// inUse describes the settings, and all objects and conversations that are not retired. It also counts all accounts.
func (c *borrowedCentre) inUse() (description string, accounts int) {
	var all struct {
		Settings                                                       map[string]any
		Pools, Queues, Inboxes, Agents, Teams, Labels, Rules, Webhooks []map[string]any
		Rows                                                           []struct{ Conv string }
	}
	for cmd, body := range map[string]any{
		"config": protocol.Empty{}, "rules": protocol.Empty{}, "webhooks": protocol.Empty{}, "list": protocol.List{Ended: new(false)},
	} {
		do(c.t, c.api.Do(c.t.Context(), cmd, body, &all))
	}
	objects := slices.Concat(
		all.Pools, all.Queues, all.Inboxes, all.Agents, all.Teams, all.Labels, all.Rules, all.Webhooks,
	)
	objects = slices.DeleteFunc(
		objects, func(o map[string]any) bool { return o["archived"] == true || o["deactivated"] == true },
	)
	text, err := json.Marshal([]any{all.Rows, objects, all.Settings})
	do(c.t, err)
	return string(text), len(all.Agents)
}

func (c *borrowedCentre) wantUnchanged(after string) {
	c.t.Helper()
	if now, _ := c.inUse(); now != c.before {
		c.t.Fatalf("after %s the centre has\n%s\nand before it had\n%s", after, now, c.before)
	}
}

func (c *borrowedCentre) pool() string {
	config, err := c.api.ReadConfig(c.t.Context())
	do(c.t, err)
	return config.Pools[0].ID
}

func (c *borrowedCentre) bench(args ...string) []string {
	return append([]string{"bench", args[0], "--url", c.api.Gateways[0], "--token", c.api.Token}, args[1:]...)
}

// begin starts a load test, and returns when it has played for a second. wait returns its exit code.
func (c *borrowedCentre) begin(args ...string) (process *os.Process, wait func() int) {
	command := exec.CommandContext(c.t.Context(), "parley", c.bench(append([]string{"run"}, args...)...)...)
	command.Stdout = c.t.Output()
	stderr, err := command.StderrPipe()
	do(c.t, err)
	do(c.t, command.Start())
	progress := io.TeeReader(stderr, c.t.Output())
	for lines := bufio.NewScanner(progress); lines.Scan() && !strings.HasPrefix(lines.Text(), "0:01/"); {
	}
	return command.Process, func() int {
		_, _ = io.Copy(io.Discard, progress)
		_ = command.Wait() // the exit code is the result
		return command.ProcessState.ExitCode()
	}
}

// untimed are thresholds that hold on a busy machine.
const untimed = "thresholds: {routing: max < 1m, wait: max < 1m, generator: max < 1m, availability: 0%}\n"

func TestScenariosLeaveACentreAsItWas(t *testing.T) {
	t.Parallel()
	c := startBorrowedCentre(t)
	for _, flags := range []string{
		"chats --conversations 7 --duration 200ms --skills 2 --rules 2", // more than an agent may hold here
		"routing --conversations 4 --agents 2 --duration 200ms",
		"mixed --conversations 4 --speed 200 --duration 500ms",
		"surge --conversations 4 --capacity 10 --duration 1s",
		"centre --agents 10 --queues 2 --speed 100 --duration 200ms --no-small",
	} {
		out := runProgram(t, "parley", c.bench(strings.Fields(flags)...)...)
		if !strings.Contains(string(out), "PASSED") {
			t.Errorf("%s has no verdict:\n%s", flags, out)
		}
		c.wantUnchanged(flags)
	}
}

func TestLoadTestCleansUpAfterAnInterruptAndACrash(t *testing.T) {
	t.Parallel()
	c := startBorrowedCentre(t)
	scenario := configFile(
		t, "agents: 2\nsupervisors: 1\nstages: [{hold: 1h, rate: 20/s}]\n"+untimed,
	) // most customers wait
	process, wait := c.begin(scenario)
	do(t, process.Signal(os.Interrupt))
	if code := wait(); code != 3 {
		t.Errorf("an interrupted run ends with %d", code)
	}
	c.wantUnchanged("an interrupt")
	_, accounts := c.inUse()

	process, wait = c.begin(scenario)
	do(t, process.Kill())
	wait()
	if now, again := c.inUse(); now == c.before || again != accounts {
		t.Errorf("a second run has left nothing, or has made %d accounts of %d", again, accounts)
	}
	queue := id.Format(id.Queue, id.ForLoadTest(false, 9, 0))
	do(t, c.api.Do(t.Context(), "put_queue", map[string]any{
		"id": queue, "name": "Left by 0.6.0", "pool": c.pool(), "archived": true,
	}, nil))
	do(t, c.api.Do(t.Context(), "put_inbox", map[string]any{
		"id": id.Format(id.Inbox, id.ForLoadTest(false, 9, 1)), "name": "Left by 0.6.0", "queue": queue,
		"style": "live", "archived": true,
	}, nil))
	runProgram(t, "parley", c.bench("clean")...)
	c.wantUnchanged("bench clean")
	config, err := c.api.ReadConfig(t.Context())
	do(t, err)
	for _, inbox := range config.Inboxes {
		if (fixture.ValueOf(inbox.RetentionDays) == 1) != fixture.IsOfLoadTest(inbox.ID) {
			t.Errorf("the inbox %s keeps its conversations for %d days", inbox.Name, fixture.ValueOf(inbox.RetentionDays))
		}
	}
}

func TestTwoGeneratorsShareACopyOfTheCentre(t *testing.T) {
	t.Parallel()
	c := startBorrowedCentre(t)
	for range 2 { // they keep waiting
		visitor := client.Visitor(c.own.Inbox, client.NewSecret())
		do(t, client.REST(t.Context(), c.api.Gateways[0], visitor, "start", protocol.Start{Text: "Hello"}, nil))
	}
	eventually(t, "the list has them", func() bool {
		c.before, _ = c.inUse()
		return strings.Count(c.before, "cnv_") == 2
	})
	// Two chats in a half hour, times 18,000, are 20 a second.
	scenario := configFile(t, "copy: {day: today, factor: 18000}\nagents: 20\ndialogues: {pace: 20ms}\n"+
		"stages: [{hold: 2s, rate: peak}]\n"+untimed)
	first, second := filepath.Join(t.TempDir(), "1.json"), filepath.Join(t.TempDir(), "2.json")
	other := exec.CommandContext(t.Context(), "parley", c.bench("run", scenario, "--part", "2/2", "--json", second)...)
	other.Stderr = t.Output()
	do(t, other.Start())
	runProgram(t, "parley", c.bench("run", scenario, "--part", "1/2", "--json", first)...)
	do(t, other.Wait())
	c.wantUnchanged("two parts")

	sum, err := loadgen.Merge([]string{first, second})
	do(t, err)
	if sum.Agents != 20 || sum.Arrivals < 10 || sum.Audited == 0 || sum.Lost+sum.Failed > 0 {
		t.Errorf("the parts had %d agents and %+v", sum.Agents, sum.Counts)
	}
}

// Only the proxy reaches the centre's address, whose certificate is from a private authority.
func TestBenchTakesTheProxyAndTheAuthority(t *testing.T) {
	t.Parallel()
	c := startBorrowedCentre(t)
	node, err := url.Parse(c.api.Gateways[0])
	do(t, err)
	proxy := outgoingtest.StartProxy(t, httputil.NewSingleHostReverseProxy(node))
	authority := "PARLEY_OUTGOING_CA_FILE=" + configFile(t, string(proxy.Authority))
	setting, variable := "PARLEY_OUTGOING_PROXY="+proxy.URL, "HTTPS_PROXY="+proxy.URL
	run := "run " + configFile(t, "agents: 2\ndialogues: {pace: 20ms}\nstages: [{hold: 1s, rate: 8/s}]\n"+untimed)
	for _, tt := range []struct {
		args string
		env  []string
		want string
	}{
		{run, []string{setting, authority}, "PASSED"},
		{run, []string{variable, authority}, "PASSED"},
		{"surge --conversations 1 --capacity 2 --duration 1s", []string{setting, authority}, "told to wait, 0 failed"},
		{"clean", []string{setting, authority}, "No load test has left"},
		{"clean", []string{setting}, "unknown authority. Name the file"},
	} {
		args := slices.Concat([]string{"bench"}, strings.Fields(tt.args), []string{"--url", "https://chat.example.com"})
		command := exec.CommandContext(t.Context(), "parley", args...)
		command.Env = append(os.Environ(), "NO_PROXY=", "no_proxy=", "PARLEY_TOKEN="+c.api.Token)
		command.Env = append(command.Env, tt.env...)
		if out, err := command.CombinedOutput(); !strings.Contains(string(out), tt.want) {
			t.Errorf("%s with %s: %v\n%s", tt.args, tt.env, err, out)
		}
	}
}
