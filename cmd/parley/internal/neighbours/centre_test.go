//go:build linux

package neighbours_test

import (
	"crypto/rand"
	"encoding/json"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"parley/bench/fixture"
	"parley/client"
	"parley/gateway/protocol"
	"parley/internal/testport"
	parley "parley/node"
	"parley/node/config"
	"parley/node/listen"
)

// centre is one cluster, to which a test gives a fault.
type centre struct {
	t       *testing.T
	dir     string
	members []*member
	token   string // of the administrator
	inbox   string
}

// member is a node with a loopback address of its own, so that it keeps its ports when it is restarted.
type member struct {
	node
	name    string
	host    string
	ports   []string // for operators and for gossip
	process *exec.Cmd
	server  *server
}

var lastHost atomic.Int32

// newCentre returns a centre with keys for the nodes a, b and c. keyFlags are for parley cluster init-keys.
func newCentre(t *testing.T, keyFlags ...string) *centre {
	c := &centre{t: t, dir: t.TempDir()}
	path, err := program()
	must(t, err)
	args := []string{"cluster", "init-keys", "--dir", c.path("keys"), "--name=a,b,c"}
	must(t, exec.Command(path, append(args, keyFlags...)...).Run())
	return c
}

func (c *centre) path(name string) string { return filepath.Join(c.dir, name) }

// add returns the next node, which is not started.
func (c *centre) add() *member {
	ports := []string{testport.Reserve(c.t), testport.Reserve(c.t)}
	m := &member{name: string(rune('a' + len(c.members))), ports: ports}
	m.host = fmt.Sprintf("127.0.3.%d", lastHost.Add(1)%250+1)
	m.OpsURL = "http://" + m.host + ":" + m.ports[0]
	c.members = append(c.members, m)
	return m
}

// seeds returns the value of --join for a node.
func (c *centre) seeds(m *member) []string {
	if m == c.members[0] {
		return nil
	}
	return []string{c.members[0].Gossip}
}

// launch starts the program with settings of the form NAME=VALUE, and does not wait for it. It returns the
// file that gets its addresses.
func (c *centre) launch(m *member, env ...string) string {
	path, err := program()
	must(c.t, err)
	join := append(c.seeds(m), "")[0]
	m.process = exec.Command(path, "serve", "--json", "--name", m.name, "--data", c.path(m.name), "--join", join,
		"--ops-bind", m.host, "--peer-bind", m.host, "--port=0", "--link-port=0",
		"--ops-port", m.ports[0], "--gossip-port", m.ports[1])
	m.process.Env = append([]string{
		"HOME=" + c.dir, "PARLEY_PEERS_KEYS=" + c.path("keys"), "PARLEY_OUTGOING_ALLOW=127.0.0.1",
		"PARLEY_BACKUP_TO=none", "PARLEY_BACKUP_KEEP=30",
	}, env...)
	out, err := os.CreateTemp(c.dir, "out")
	must(c.t, err)
	defer out.Close()
	m.process.Stdout = out
	m.server = startServer(c.t, m.process)
	return out.Name()
}

// start is like launch, but waits until the node serves.
func (c *centre) start(m *member, env ...string) *member {
	out := c.launch(m, env...)
	m.server.await(c.t, func() error { return json.Unmarshal(readFile(c.t, out), &m.node) })
	return m
}

func (c *centre) kill(m *member) {
	must(c.t, m.process.Process.Kill())
	<-m.server.exited
}

// embed starts the next node in this process, for faults that cannot be caused from outside.
func (c *centre) embed(change func(*parley.Options)) *parley.Node {
	m := c.add()
	conf := config.Default()
	conf.Data, conf.Name, conf.Shards, conf.Outgoing.Allow = c.path(m.name), m.name, 2, "127.0.0.1"
	conf.Peers.Keys, conf.Peers.Bind, conf.Peers.Advertise = c.path("keys"), m.host, m.host
	conf.Peers.GossipPort, conf.Peers.LinkPort = 0, 0
	conf.Backup.To = config.None
	log, err := os.Create(c.path(m.name + ".log"))
	must(c.t, err)
	o := parley.Options{
		Config: conf, Clustered: true, Join: c.seeds(m), Now: time.Now, Rand: rand.Reader,
		Logger: slog.New(slog.NewTextHandler(log, &slog.HandlerOptions{Level: slog.LevelWarn})),
	}
	opsPort, err := strconv.Atoi(m.ports[0])
	must(c.t, err)
	o.Clients, o.Ops, err = listen.Both(conf.Bind, 0, m.host, opsPort, false, false)
	must(c.t, err)
	change(&o)
	n, err := parley.Start(c.t.Context(), o)
	must(c.t, err)
	c.t.Cleanup(func() {
		must(c.t, n.Stop())
		must(c.t, log.Close())
		if c.t.Failed() {
			text := readFile(c.t, log.Name())
			c.t.Logf("%s:\n%s", m.name, text[max(0, len(text)-4000):])
		}
	})
	m.URL, m.Gossip = n.LocalURL(), n.Addresses().Gossip
	if m == c.members[0] {
		m.AdminURL, err = n.FirstAdministrator(c.t.Context())
		must(c.t, err)
	}
	return n
}

// open signs in the administrator, and creates an inbox with a queue.
func (c *centre) open() {
	first := c.members[0]
	c.token = first.administrator(c.t)
	fixture, err := fixture.Prepare(c.t.Context(), first.URL, c.token, 0, 1)
	must(c.t, err)
	c.inbox = fixture.Inbox
}

// call sends a command of the administrator, and decodes its answer.
func (c *centre) call(command string, body, answer any) {
	c.t.Helper()
	must(c.t, client.REST(c.t.Context(), c.members[0].URL, c.token, command, body, answer))
}

// configure is like call, for a command whose answer is not needed.
func (c *centre) configure(command string, body any) {
	c.t.Helper()
	c.call(command, body, new(any))
}

// startConversation starts the conversation of a new customer.
func (c *centre) startConversation() (started protocol.StartOK, err error) {
	visitor := client.Visitor(c.inbox, client.NewSecret())
	start := protocol.Start{Name: "Ida", Text: "Hello"}
	err = client.REST(c.t.Context(), c.members[0].URL, visitor, "start", start, &started)
	return started, err
}

// every calls f at an interval until the test ends. A call that takes longer does not delay the next.
func (c *centre) every(interval time.Duration, f func()) {
	var running sync.WaitGroup
	c.t.Cleanup(running.Wait)
	running.Go(func() {
		for tick := time.Tick(interval); c.t.Context().Err() == nil; <-tick {
			running.Go(f)
		}
	})
}

// customersWrite starts a conversation at an interval until the test ends. A fault may refuse them.
func (c *centre) customersWrite(interval time.Duration) {
	c.every(interval, func() { _, _ = c.startConversation() })
}
