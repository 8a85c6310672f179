package rebalancer

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"parley/cluster/journal"
	"parley/cluster/member"
	"parley/engine/id"
)

// nodeRow is the prefix of the rows of shard 0's own entity that contain records of the nodes. It is followed by the node's id.
// If all other nodes restart, they learn from these rows about a node that is unavailable: its name, address and zone, and whether
// another node has replaced it.
var nodeRow = []byte("node")

// recordEvery is how often the records are compared with the members. A new node is recorded at once, because it gets replicas within
// seconds, and a recovery has to know every node that has some.
const recordEvery = 5 * time.Second

// records reads the rows on the nodes that hold shard 0, and writes them on the leader of shard 0.
type records struct {
	host    Host
	members Members
	newest  int
	next    time.Time
	known   map[id.ID]record // as of the last look
	writing atomic.Bool
}

// versionRow contains the cluster's version. A cluster without this row has version 1.
var versionRow = []byte("version")

// versioned is the value of versionRow.
type versioned struct {
	Version int `json:"v"`
}

// leavingRow contains the ids of the nodes that are being decommissioned. It is no field of their records, because those
// are rewritten whenever an address changes, also by earlier releases.
var leavingRow = []byte("leaving")

// recorded contains the decoded rows.
type recorded struct {
	nodes   map[id.ID]record
	version int // 0: there is no row
	leaving []id.ID
}

// record is the value of a node's row. Unknown fields are lost, because rows are always written completely.
type record struct {
	Name     string `json:"n"`
	Link     string `json:"l,omitempty"`
	Gossip   string `json:"g,omitempty"`
	Zone     string `json:"z,omitempty"`
	Replaced bool   `json:"r,omitempty"`
	Newest   int    `json:"f,omitempty"`
}

// look passes the records to the members, and records changes.
func (r *records) look(g *observation) {
	if g.now.Before(r.next) && !r.newcomer(g) || len(g.shards[0].voters) == 0 {
		return
	}
	known, err := readRecords(r.host.Load)
	if err != nil {
		return // the shard was just moved away from this node; a damaged disk is reported by other callers
	}
	r.known = known.nodes
	if len(known.nodes) > 0 { // otherwise the cluster is new, and its version is set as soon as shard 0 has a leader
		r.next = g.now.Add(recordEvery)
	}
	var all []member.Record
	for node, k := range known.nodes {
		all = append(all, member.Record{ID: node, Name: k.Name, Link: k.Link, Gossip: k.Gossip, Zone: k.Zone, Replaced: k.Replaced, Newest: k.Newest})
	}
	slices.SortFunc(all, func(a, b member.Record) int { return slices.Compare(a.ID[:], b.ID[:]) })
	r.members.AddRecorded(all)
	r.members.SetVersion(known.version)
	if term := g.shards[0].term; term != 0 {
		rows := changes(known.nodes, g)
		if known.version == 0 && len(known.nodes) == 0 && r.newest > 0 && len(rows) > 0 {
			rows = append(rows, versionIs(r.newest)) // the cluster is new, and its first node supports the newest version
		}
		r.write(term, rows, nil)
	}
}

// newcomer reports whether this node has to record a member that has no record yet.
func (r *records) newcomer(g *observation) bool {
	for node, m := range g.members {
		if _, has := r.known[node]; !has && recordable(m) {
			return g.shards[0].term != 0
		}
	}
	return false
}

func recordable(m member.Member) bool { return m.Alive && !m.Replaced && m.State != member.Joining }

// Loader reads an entity of a store.
type Loader func(shard uint16, e id.Ref, head func([]journal.Row) uint64) (journal.Loaded, error)

// readRecords reads the rows of shard 0. Errors: those of load.
func readRecords(load Loader) (recorded, error) {
	known := recorded{nodes: map[id.ID]record{}}
	loaded, err := load(0, id.Ref{Kind: id.Shard}, func([]journal.Row) uint64 { return 0 })
	if err != nil {
		return known, err
	}
	for _, row := range loaded.Rows {
		if row.Sub != journal.SubRows {
			continue
		}
		var k record
		var v versioned
		var leaving []id.ID
		rest, ours := bytes.CutPrefix(row.Rest, nodeRow)
		switch {
		case bytes.Equal(row.Rest, versionRow) && json.Unmarshal(row.Value, &v) == nil:
			known.version = v.Version
		case bytes.Equal(row.Rest, leavingRow) && json.Unmarshal(row.Value, &leaving) == nil:
			known.leaving = leaving
		case ours && len(rest) == len(id.ID{}) && json.Unmarshal(row.Value, &k) == nil:
			known.nodes[id.FromBytes(rest)] = k
		}
	}
	known.leaving = slices.DeleteFunc(known.leaving, func(node id.ID) bool { return known.nodes[node].Replaced })
	if known.version == 0 && len(known.nodes) > 0 {
		known.version = 1
	}
	return known, nil
}

func versionIs(version int) journal.Row { return rowOf(versionRow, versioned{version}) }

func nodeIs(node id.ID, k record) journal.Row {
	return rowOf(append(slices.Clone(nodeRow), node[:]...), k)
}

func rowOf(name []byte, value any) journal.Row {
	data, err := json.Marshal(value)
	if err != nil {
		panic(err) // a record contains only strings, numbers, ids and a bool
	}
	return journal.Row{Sub: journal.SubRows, Rest: name, Value: data}
}

// changes returns the rows that differ from the members. If several nodes have the same name, the one that is alive is used.
func changes(known map[id.ID]record, g *observation) (rows []journal.Row) {
	out := map[id.ID]record{}
	for node, m := range g.members {
		if !recordable(m) || known[node].Replaced {
			continue
		}
		if now := (record{Name: m.Name, Link: m.Link, Gossip: m.Gossip, Zone: zoneAt(g.version, m), Newest: m.Newest}); known[node] != now {
			out[node] = now
		}
		for other, k := range known {
			if k.Name == m.Name && other != node && !k.Replaced {
				k.Replaced = true
				out[other] = k
			}
		}
	}
	for node, k := range out {
		rows = append(rows, nodeIs(node, k))
	}
	return rows
}

// write proposes rows, one batch at a time. It returns false if this is currently not possible. done may be nil.
func (r *records) write(term uint64, rows []journal.Row, done func(journal.Outcome)) bool {
	if len(rows) == 0 || !r.writing.CompareAndSwap(false, true) {
		return false
	}
	b := &journal.Batch{Entity: id.Ref{Kind: id.Shard}, Epoch: term, Rows: rows}
	slices.SortFunc(b.Rows, func(x, y journal.Row) int { return slices.Compare(x.Rest, y.Rest) })
	err := r.host.Propose(journal.Proposal{Batch: b, Done: func(res journal.Result) {
		r.writing.Store(false)
		if done != nil {
			done(res.Outcome)
		}
	}})
	if err != nil {
		r.writing.Store(false) // try again in the next step
	}
	return err == nil
}

// writeAgain is the interval at which put retries while a previous batch is being written.
const writeAgain = 50 * time.Millisecond

// put writes a row and waits for the result. Errors: ErrNotLed, errNotWritten, and those of ctx.
func (r *records) put(ctx context.Context, term uint64, row journal.Row) error {
	ended := make(chan journal.Outcome, 1)
	t := time.NewTicker(writeAgain)
	defer t.Stop()
	for !r.write(term, []journal.Row{row}, func(o journal.Outcome) { ended <- o }) {
		if r.host.Term(0) != term {
			return ErrNotLed
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-t.C:
		}
	}
	select {
	case o := <-ended:
		if o != journal.Applied {
			return errNotWritten
		}
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// errNotWritten is returned if the log has not accepted the row, or if the result is unknown.
var errNotWritten = errors.New("rebalancer: the record was not written to the log")
