package memnet

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"parley/cluster/link"
	"parley/engine/id"
)

// Config configures a node; Handler and bounds are those of link.Options.
type Config struct {
	Addr       string // "": any. One node at a time has an address
	Handler    link.Handler
	Lanes      []link.Lane // nil: Raft
	QueueBytes int         // 0: link.DefaultQueued
	Streams    int         // 0: link.DefaultStreams
}

// Node is one node's end. It has the methods and guarantees of link.Links.
type Node struct {
	net  *Net
	id   id.ID
	addr string
	cfg  Config

	// Guarded by the net's lock.
	peers   map[id.ID]*peer
	gone    bool // closed or vanished
	closed  bool
	frozen  bool
	since   time.Time
	held    []*event
	streams int
	readers map[reader]*inbox // the last of each, by sender and lane

	told sync.Mutex     // held while the handler gets Up and Down
	done sync.WaitGroup // goroutines that call the handler
}

// peer is another node as one node sees it.
type peer struct {
	n       *Node
	to      id.ID
	addr    string
	conn    *conn // nil: down
	retries int   // since the last connection
	off     bool  // removed
}

// Join starts a node. It panics when another node has that address.
func (n *Net) Join(node id.ID, cfg Config) *Node {
	n.mu.Lock()
	defer n.mu.Unlock()
	if cfg.Addr == "" {
		n.mu.addrs++
		cfg.Addr = fmt.Sprintf("mem:%d", n.mu.addrs)
	}
	if n.mu.nodes[cfg.Addr] != nil {
		panic("memnet: two nodes at " + cfg.Addr)
	}
	if cfg.Lanes == nil {
		cfg.Lanes = []link.Lane{link.Raft}
	}
	cfg.QueueBytes = cmp.Or(cfg.QueueBytes, link.DefaultQueued)
	cfg.Streams = cmp.Or(cfg.Streams, link.DefaultStreams)
	d := &Node{net: n, id: node, addr: cfg.Addr, cfg: cfg, peers: map[id.ID]*peer{}, readers: map[reader]*inbox{}}
	n.mu.nodes[cfg.Addr] = d
	return d
}

// alive finds a node by its id; the lock is held.
func (n *Net) alive(node id.ID) *Node {
	for _, d := range n.mu.nodes {
		if d.id == node {
			return d
		}
	}
	return nil
}

// sorted returns the nodes in an order that is the same in every run.
func (n *Net) sorted() []*Node {
	all := make([]*Node, 0, len(n.mu.nodes))
	for _, d := range n.mu.nodes {
		all = append(all, d)
	}
	slices.SortFunc(all, func(a, b *Node) int { return strings.Compare(a.addr, b.addr) })
	return all
}

// Addr returns the address of the node.
func (d *Node) Addr() string { return d.addr }

// AddPeer implements the method of link.Links.
func (d *Node) AddPeer(node id.ID, addr string) {
	n := d.net
	n.mu.Lock()
	defer n.mu.Unlock()
	old := d.peers[node]
	if d.closed || node == d.id || old != nil && old.addr == addr {
		return
	}
	if old != nil {
		old.remove()
	}
	p := &peer{n: d, to: node, addr: addr}
	d.peers[node] = p
	n.later(0, d, p.dial)
}

// RemovePeer implements the method of link.Links.
func (d *Node) RemovePeer(node id.ID) {
	d.net.mu.Lock()
	defer d.net.mu.Unlock()
	if p := d.peers[node]; p != nil {
		p.remove()
		delete(d.peers, node)
	}
}

func (p *peer) remove() {
	p.off = true
	p.disconnect()
}

// Send implements the method of link.Links.
func (d *Node) Send(to id.ID, lane link.Lane, msg []byte) bool {
	n := d.net
	n.mu.Lock()
	defer n.mu.Unlock()
	p := d.peers[to]
	if d.gone || p == nil || p.conn == nil || len(msg) > link.MaxMessage {
		return false
	}
	l := p.conn.lanes[lane]
	if l == nil || l.bytes > 0 && l.bytes+weight(msg) > d.cfg.QueueBytes {
		return false
	}
	l.bytes += weight(msg)
	msg = bytes.Clone(msg)
	if d.frozen {
		d.held = append(d.held, &event{at: d, do: func() {
			n.mu.Lock()
			defer n.mu.Unlock()
			p.conn.send(l, msg)
		}})
		return true
	}
	p.conn.send(l, msg)
	return true
}

// Close implements the method of link.Links. The other nodes notice it at once, as when a process dies.
func (d *Node) Close() error {
	n := d.net
	d.told.Lock()
	n.mu.Lock()
	if d.closed {
		n.mu.Unlock()
		d.told.Unlock()
		return link.ErrStopped
	}
	d.closed = true
	if !d.gone {
		d.gone = true
		delete(n.mu.nodes, d.addr)
		n.breakAll(d)
	}
	down := d.leave()
	n.mu.Unlock()
	if d.cfg.Handler.Down != nil {
		for _, peer := range down {
			d.cfg.Handler.Down(peer)
		}
	}
	d.told.Unlock()
	d.done.Wait()
	return nil
}

// leave ends the node's connections and streams, and returns the peers that were connected. The lock must be held.
func (d *Node) leave() (down []id.ID) {
	for _, p := range d.peers {
		if p.conn != nil {
			p.conn.end()
			p.conn = nil
			down = append(down, p.to)
		}
		p.off = true
	}
	for s := range d.net.mu.streams {
		if s.from == d {
			s.lose()
		}
	}
	for _, box := range d.readers {
		box.end()
	}
	slices.SortFunc(down, func(a, b id.ID) int { return cmp.Compare(a.String(), b.String()) })
	return down
}

// callHandler calls the handler unless the node is closed.
func (d *Node) callHandler(f func(id.ID), peer id.ID) {
	d.told.Lock()
	defer d.told.Unlock()
	d.net.mu.Lock()
	closed := d.closed || d.gone
	d.net.mu.Unlock()
	if f != nil && !closed {
		f(peer)
	}
}
