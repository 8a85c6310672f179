//go:build linux

package chatfaults_test

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"parley/client"
	"parley/cluster/rebalancer"
	"parley/gateway/protocol"
	"parley/index/search"
)

// run runs a command of the program, and returns its output.
func (c *nodes) run(args ...string) []byte {
	c.t.Helper()
	var stderr strings.Builder
	command := exec.Command(theProgram(c.t), args...)
	command.Stderr = &stderr
	out, err := command.Output()
	if err != nil {
		c.t.Fatalf("parley %s: %v\n%s%s", strings.Join(args, " "), err, out, &stderr)
	}
	return out
}

// startWithHistory starts the first node on a folder with past conversations, and returns the others, which are not started.
func (c *nodes) startWithHistory() (spare []*node) {
	c.t.Helper()
	first := c.all[0]
	c.run("bench", "history", "--write-only", "--conversations", strconv.Itoa(*historyFlag), "--data", filepath.Join(c.dir, first.name))
	first.start("--keys", "") // it makes keys with the id of its cluster, which then sign those of the others
	keys := filepath.Join(c.dir, "keys")
	must(c.t, os.RemoveAll(keys))
	must(c.t, os.Symlink(filepath.Join(c.dir, first.name, "keys"), keys))
	for _, n := range c.all[1:] {
		c.run("cluster", "init-keys", "--dir", keys, "--name", n.name)
	}
	var index search.Status
	c.until(settleLimit(), "the search has the history", func() bool {
		index = search.Status{}
		must(c.t, json.Unmarshal(c.run("search", "status", "--json", "--ops", first.opsAddress()), &index))
		return index.Conversations >= *historyFlag
	}, func() string { return fmt.Sprintf("%+v", index) })
	first.at.Admin = c.signInLink("lindiwe")
	c.all, spare = c.all[:1:1], c.all[1:]
	return spare
}

func (n *node) opsAddress() string { return strings.TrimPrefix(n.at.Ops, "http://") }

// signInLink returns a link for one of the demo's people, whom a folder with a history has.
func (c *nodes) signInLink(login string) string {
	var link struct{ URL string }
	must(c.t, json.Unmarshal(c.run("admin", "link", "--json", "--data", filepath.Join(c.dir, c.all[0].name), login), &link))
	return link.URL
}

// join starts further nodes.
func (c *nodes) join(more ...*node) {
	for _, n := range more {
		n.start("--join", c.all[0].at.Gossip)
		c.all = append(c.all, n)
	}
}

// indexed reports whether each node has its part of the replicas, with their indexes.
func (c *nodes) indexed(s *rebalancer.Status) bool {
	ready := 0
	for _, n := range s.Nodes {
		if n.State == "serving" && n.Leads > 0 && n.Held >= 3*(s.Shards-1)/len(c.all) {
			ready++
		}
	}
	rebuilds := slices.ContainsFunc(s.Consumers, func(c rebalancer.ConsumerStatus) bool { return c.Rebuild != nil })
	return ready == len(c.all) && s.Safe && len(s.Moves) == 0 && !rebuilds
}

// historyReader lists and searches the past conversations again and again, as a supervisor.
type historyReader struct {
	asked int
	began time.Time // of the last list and search
	short []string  // answers that lacked a past conversation
}

// readHistory starts a historyReader. The function ends it and reports what it has seen.
func (c *nodes) readHistory(token string) (finish func()) {
	c.t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	session, err := client.Open(ctx, client.SessionOptions{
		Gateways: []string{c.all[0].at.URL}, Hello: map[string]any{"role": "agent", "token": token}, Events: func(client.Frame) {},
	}, nil)
	must(c.t, err)
	var r historyReader
	var running sync.WaitGroup
	running.Go(func() {
		past := protocol.List{Until: time.Now().Add(-time.Hour).UnixMilli(), Ended: new(false)}
		tickets := protocol.Search{Query: "is:ticket"} // the people who talk meanwhile only chat
		var open, found int                            // the highest totals so far
		for ; ctx.Err() == nil; wait(200 * time.Millisecond) {
			r.began = time.Now()
			var list protocol.ListOK
			err := session.Do(ctx, "list", past, &list)
			r.check(ctx, "list", list.Total, &open, list.Partial, err)
			var hits protocol.SearchOK
			err = session.Do(ctx, "search", tickets, &hits)
			r.check(ctx, fmt.Sprintf("search with %d missing", hits.Missing), hits.Total, &found, hits.Partial, err)
		}
	})
	stop := sync.OnceFunc(func() {
		cancel()
		running.Wait()
		session.Close()
	})
	c.t.Cleanup(stop)
	return func() {
		stop()
		c.t.Logf("%d lists and searches", r.asked)
		if len(r.short) > 0 {
			c.t.Errorf("%d were short:\n%s", len(r.short), strings.Join(r.short[:min(len(r.short), 20)], "\n"))
		}
	}
}

func (r *historyReader) check(ctx context.Context, what string, total int, most *int, partial bool, err error) {
	r.asked++
	if ctx.Err() == nil && (err != nil || total == 0 || total < *most) {
		at := r.began.Format("15:04:05.000") + " to " + time.Now().Format("05.000")
		r.short = append(r.short, fmt.Sprintf("%s %s: %d of %d, partial %v, %v", at, what, total, *most, partial, err))
	}
	*most = max(*most, total)
}
