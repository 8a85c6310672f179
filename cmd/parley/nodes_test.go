package main

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"parley/cluster/rebalancer"
	"parley/internal/testport"
)

// cmdServe is `serve start NAME ARGS…`, `serve again NAME ARGS…` (where the others knew it), `serve stop|kill NAME`, `serve
// settles COPIES NAME`, `serve gone WHO NAME`, `serve level NAME`, `serve ready NAME STATUS [PATTERN]`: nodes of a cluster, each
// with its data in $WORK/NAME and running the program $PROGRAM, parley when that is empty. Where they are found stands in
// URL_NAME, OPS_NAME and GOSSIP_NAME. The people of a script talk to the node that was started last with --demo or again, or
// named with `serve people NAME`; `serve waits NAME PATTERN…` waits until one and the same status of the cluster, asked of the
// node, matches every pattern: leaders go on moving for a while after replicas have come, so a status printed once may show a
// shard on its way. `serve lacks NAME METHOD PATH` expects 404 at the port for clients.
func cmdServe(ts *testscript.TestScript, _ bool, args []string) {
	c := theCast(ts)
	switch args[0] {
	case "start":
		c.startNode(ts, args[1], args[2:])
	case "again":
		_, port, err := net.SplitHostPort(ts.Getenv("GOSSIP_" + args[1]))
		ts.Check(err)
		c.startNode(ts, args[1], append([]string{"--gossip-port", port}, args[2:]...))
		c.base = ts.Getenv("URL_" + args[1])
	case "gone":
		settle(ts, ts.Getenv("OPS_"+args[2]), args[1]+" gone", func(s *rebalancer.Status) bool {
			return s.Led == s.Shards && slices.ContainsFunc(s.Nodes, func(n rebalancer.NodeStatus) bool { return n.Name == args[1] && n.State == "gone" })
		})
	case "level":
		ops := ts.Getenv("OPS_" + args[1])
		settle(ts, ops, "level", func(s *rebalancer.Status) bool {
			return s.Led == s.Shards && !slices.ContainsFunc(s.Nodes, func(n rebalancer.NodeStatus) bool { return n.State == "serving" && n.Lag > 0 })
		})
	case "stop":
		ts.Check(c.nodes[args[1]].Process.Signal(os.Interrupt))
		if err := c.nodes[args[1]].Wait(); err != nil {
			ts.Fatalf("node %s did not end well: %v", args[1], err)
		}
		delete(c.nodes, args[1])
	case "kill":
		ts.Check(c.nodes[args[1]].Process.Kill())
		_ = c.nodes[args[1]].Wait()
		delete(c.nodes, args[1])
	case "settles":
		copies, err := strconv.Atoi(args[1])
		ts.Check(err)
		settles(ts, copies, ts.Getenv("OPS_"+args[2]))
	case "people":
		c.base = ts.Getenv("URL_" + args[1])
	case "waits":
		var want []*regexp.Regexp
		for _, pattern := range args[2:] {
			want = append(want, regexp.MustCompile("(?m)"+pattern))
		}
		settle(ts, ts.Getenv("OPS_"+args[1]), fmt.Sprintf("saying %q", args[2:]), func(s *rebalancer.Status) bool { return says(s, want) })
	case "lacks":
		req, err := http.NewRequest(args[2], ts.Getenv("URL_"+args[1])+args[3], nil)
		ts.Check(err)
		resp, err := http.DefaultClient.Do(req)
		ts.Check(err)
		_ = resp.Body.Close()
		if resp.StatusCode != http.StatusNotFound {
			ts.Fatalf("node %s answers %q with %s, want 404", args[1], args[2:], resp.Status)
		}
	case "ready":
		awaitReadiness(ts, args[1], args[2], regexp.MustCompile(strings.Join(args[3:], " ")))
	default:
		ts.Fatalf("serve: unknown %q", args[0])
	}
}

// awaitReadiness probes a node until it answers with a status and a text.
func awaitReadiness(ts *testscript.TestScript, name, status string, text *regexp.Regexp) {
	tick := time.NewTicker(100 * time.Millisecond)
	defer tick.Stop()
	for late := time.Now().Add(settleWithin); ; <-tick.C {
		resp, err := http.Get("http://" + ts.Getenv("OPS_"+name) + "/readyz?verbose")
		ts.Check(err)
		body, err := io.ReadAll(resp.Body)
		ts.Check(err)
		_ = resp.Body.Close()
		if strconv.Itoa(resp.StatusCode) == status && text.Match(body) {
			return
		}
		if time.Now().After(late) {
			ts.Fatalf("node %s is ready with %d, want %s and %q\n%s", name, resp.StatusCode, status, text, body)
		}
	}
}

func (c *scriptState) startNode(ts *testscript.TestScript, name string, args []string) {
	program := cmp.Or(ts.Getenv("PROGRAM"), "parley")
	p := exec.Command(program, append([]string{"serve", "--json", "--name", name, "--data", ts.MkAbs(name), "--port", "0", "--ops-port", "0"}, args...)...)
	p.Path = filepath.Join(filepath.Dir(lookPath(ts)), program)
	p.Env = append(os.Environ(), "PARLEY_LOG_LEVEL=warn", "PARLEY_PEERS_LINK_PORT=0",
		"PARLEY_PEERS_GOSSIP_PORT="+testport.Reserve(c.t))
	for _, name := range []string{"PARLEY_ATTACHMENTS_STORE", "PARLEY_S3_ENDPOINT", "PARLEY_S3_TIMEOUT", "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"} {
		if value := ts.Getenv(name); value != "" {
			p.Env = append(p.Env, name+"="+value)
		}
	}
	var log strings.Builder
	p.Stderr = io.MultiWriter(os.Stderr, &log)
	out, err := p.StdoutPipe()
	ts.Check(err)
	ts.Check(p.Start())
	c.nodes[name] = p
	var at serveOutput
	if err := json.NewDecoder(out).Decode(&at); err != nil {
		_ = p.Process.Kill()
		ended := p.Wait()
		ts.Fatalf("node %s did not start: %v, %v\n%s", name, err, ended, &log)
	}
	go func() { _, _ = io.Copy(io.Discard, out) }()
	if at.Demo != nil {
		c.at, c.base = *at.Demo, at.URL
	}
	ts.Setenv("URL_"+name, at.URL)
	ts.Setenv("OPS_"+name, strings.TrimPrefix(at.OpsURL, "http://"))
	ts.Setenv("GOSSIP_"+name, at.Gossip)
}

// says reports whether the status, as text, matches all patterns.
func says(s *rebalancer.Status, want []*regexp.Regexp) bool {
	var shown strings.Builder
	return s.Text(&shown) == nil && !slices.ContainsFunc(want, func(p *regexp.Regexp) bool { return !p.MatchString(shown.String()) })
}

// settleWithin is how long replicas may take to be created on a busy machine.
const settleWithin = 2 * time.Minute

// settles waits until this many nodes have every shard and no shard moves.
func settles(ts *testscript.TestScript, copies int, ops string) {
	settle(ts, ops, "settled", func(s *rebalancer.Status) bool {
		full := 0
		for _, n := range s.Nodes {
			if n.State == "serving" && n.Held == s.Shards {
				full++
			}
		}
		return full == copies && len(s.Moves) == 0 && s.Led == s.Shards
	})
}

// settle reads the status from a node until it matches.
func settle(ts *testscript.TestScript, ops, what string, is func(*rebalancer.Status) bool) {
	ctx, cancel := context.WithTimeout(context.Background(), settleWithin)
	defer cancel()
	tick := time.NewTicker(200 * time.Millisecond)
	defer tick.Stop()
	for {
		var status rebalancer.Status
		err := (opsClient{Ops: ops}).call(ctx, http.MethodGet, "/cluster", nil, &status)
		if err == nil && is(&status) {
			return
		}
		select {
		case <-ctx.Done():
			ts.Fatalf("the cluster is not %s: %v, %+v", what, err, status)
		case <-tick.C:
		}
	}
}
