//go:build unix

package faults_test

import (
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"parley/cluster/journal"
	"parley/cluster/link"
	"parley/cluster/link/keys"
	"parley/cluster/replica"
	"parley/engine/id"
)

// shards are the shards in use. The others are omitted to keep starts short.
var shards = []uint16{1, 2, 3, 4, 5, 6, 7, 8}

// nodeConfig is the configuration file of a node.
type nodeConfig struct {
	Name, Dir     string
	Cluster       id.ID
	Key           [32]byte // zero: creates the cluster
	Link, Control string   // addresses to listen on
	Peers         []peerAddr
	Plant         string // a planted fault: ackEarly, forgetKeys, noSync
}

// The planted faults.
const (
	ackEarly   = "acknowledge when proposed"
	forgetKeys = "write a known key again"
	noSync     = "acknowledge before the sync"
)

// node is a node in its own process.
type node struct {
	host  *replica.Host
	links *link.Links
	plant string

	mu struct {
		sync.Mutex
		open     map[uint16]uint64 // terms
		entities map[id.Ref]*entity
	}
}

// runNode runs a node until the parent process has ended.
func runNode(path string) error {
	raw, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	var c nodeConfig
	if err := json.Unmarshal(raw, &c); err != nil {
		return err
	}
	n := &node{plant: c.Plant}
	n.mu.open, n.mu.entities = map[uint16]uint64{}, map[id.Ref]*entity{}
	if err := n.start(c); err != nil {
		return err
	}
	control, err := net.Listen("tcp", c.Control)
	if err != nil {
		return err
	}
	go n.serve(control)
	_, err = io.Copy(io.Discard, os.Stdin)
	return err
}

func (n *node) start(c nodeConfig) error {
	log := slog.New(slog.NewTextHandler(os.Stderr, nil))
	fatal := func(err error) {
		log.Error("fatal", "err", err)
		if c.Plant == noSync && errors.Is(err, journal.ErrBlocked) {
			return // the node has noticed the planted loss itself, and the test still reads its data
		}
		os.Exit(4)
	}
	store, err := journal.OpenStore(journal.Options{Dir: filepath.Join(c.Dir, "data"), Cluster: c.Cluster, Key: c.Key, Logger: log,
		ReserveBytes: -1, MemTableBytes: 4 << 20, CacheBytes: 4 << 20, Fatal: fatal,
		Faults: journal.Faults{AckBeforeSync: c.Plant == noSync}})
	if err != nil {
		return err
	}
	for shard := range store.Shards() {
		if !slices.Contains(shards, shard) && store.Group(shard).State == journal.Held {
			if err := store.Leave(shard); err != nil {
				return err
			}
		}
	}
	transport := &replica.LinkTransport{}
	n.host, err = replica.New(replica.Options{Store: store, Transport: transport, Now: time.Now, Logger: log, Fatal: fatal,
		Watcher: journal.Watcher{Lead: n.lead}})
	if err != nil {
		return err
	}
	identity, err := keys.Load(os.DirFS(c.Dir), c.Name)
	if err != nil {
		return err
	}
	listener, err := net.Listen("tcp", c.Link)
	if err != nil {
		return err
	}
	n.links, err = link.New(link.Options{Node: store.NodeID(), Keys: identity, Now: time.Now, Rand: rand.Reader, Listener: listener,
		Handler: n.host.Handler(), Logger: log})
	if err != nil {
		return err
	}
	transport.Use(n.links)
	for _, p := range c.Peers {
		n.links.AddPeer(p.Node, p.Addr)
	}
	return n.host.Start()
}

func (n *node) lead(l journal.Leadership) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if l.Open {
		n.mu.open[l.Shard] = l.Term
	} else {
		delete(n.mu.open, l.Shard)
	}
}

// entity is a minimal actor: it writes one batch after another, each based on the previous one, and writes a known key only
// once.
type entity struct {
	sync.Mutex
	term    uint64
	version uint64
	keys    map[id.ID]bool
}

func (n *node) entity(ref id.Ref) *entity {
	n.mu.Lock()
	defer n.mu.Unlock()
	e := n.mu.entities[ref]
	if e == nil {
		e = &entity{}
		n.mu.entities[ref] = e
	}
	return e
}

func (n *node) term(shard uint16) uint64 {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.mu.open[shard]
}

// write writes a key to the log of a conversation once and returns the outcome.
func (n *node) write(shard uint16, ref id.Ref, key id.ID) (string, error) {
	e := n.entity(ref)
	e.Lock()
	defer e.Unlock()
	term := n.term(shard)
	if term == 0 {
		return again, nil
	}
	if e.term != term {
		if err := e.load(n.host, shard, ref, term); err != nil {
			return "", err
		}
	}
	if e.keys[key] && n.plant != forgetKeys {
		return acknowledged, nil
	}
	ended := make(chan journal.Outcome, 1)
	err := n.host.Propose(journal.Proposal{
		Batch: &journal.Batch{Shard: shard, Entity: ref, Epoch: term, Version: e.version,
			Events: []journal.Event{{Seq: e.version + 1, Pub: e.version + 1, Data: key[:]}}},
		Done: func(r journal.Result) { ended <- r.Outcome },
	})
	if errors.Is(err, journal.ErrNotLeader) || errors.Is(err, journal.ErrBusy) {
		return again, nil
	}
	if err != nil {
		return "", err
	}
	if n.plant == ackEarly {
		e.version++
		return acknowledged, nil
	}
	switch <-ended {
	case journal.Applied:
		e.version++
		e.keys[key] = true
		return acknowledged, nil
	case journal.Unknown:
		e.term = 0
		return unknown, nil
	}
	e.term = 0
	return again, nil
}

// load reads what was written before this term. All of it has been applied when the shard is open.
func (e *entity) load(h *replica.Host, shard uint16, ref id.Ref, term uint64) error {
	l, err := h.Load(shard, ref, func([]journal.Row) uint64 { return 0 })
	if err != nil {
		return err
	}
	e.term, e.version, e.keys = term, l.Version, map[id.ID]bool{}
	for _, ev := range l.Events {
		e.keys[id.FromBytes(ev.Data)] = true
	}
	return nil
}

func (n *node) serve(l net.Listener) {
	for {
		c, err := l.Accept()
		if err != nil {
			return
		}
		go n.talk(c)
	}
}

func (n *node) talk(c net.Conn) {
	in, out := json.NewDecoder(c), json.NewEncoder(c)
	for {
		var a controlRequest
		if in.Decode(&a) != nil {
			_ = c.Close()
			return
		}
		r, err := n.answer(a)
		if err != nil {
			r.Error = err.Error()
		}
		if out.Encode(r) != nil {
			_ = c.Close()
			return
		}
	}
}

func (n *node) answer(a controlRequest) (r controlReply, err error) {
	ref := id.Ref{Kind: id.Conversation, ID: a.Conv}
	switch a.Op {
	case "status":
		r.Node, r.Key = n.host.NodeID(), n.host.ClusterKey()
		for _, s := range shards {
			if ms, err := n.host.Members(s); err == nil && len(ms) == 3 && !slices.ContainsFunc(ms, func(m replica.Member) bool { return m.Learner }) {
				r.Full++
			}
		}
	case "peers":
		for _, p := range a.Peers {
			n.links.AddPeer(p.Node, p.Addr)
		}
	case "want":
		for _, s := range shards {
			n.host.Want(s, a.Nodes)
		}
	case "write":
		r.End, err = n.write(a.Shard, ref, a.Key)
	case "look":
		var events []journal.Event
		events, err = n.host.Events(a.Shard, ref, 1, 0)
		for _, e := range events {
			r.Keys = append(r.Keys, id.FromBytes(e.Data))
		}
	default:
		err = fmt.Errorf("unknown question %q", a.Op)
	}
	return r, err
}
