package privacy

import (
	"context"
	"encoding/json"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"parley/cluster/replica"
	"parley/engine/id"
	"parley/engine/msg/era"
)

// Log is the log of this node. It is implemented by replica.Host.
type Log interface {
	NodeID() id.ID
	Shards() uint16
	// Term returns 0 for a shard that this node does not lead.
	Term(shard uint16) uint64
	// ReceiptsFrom returns the erasures of a shard from a log index on. Errors: those of the journal.
	ReceiptsFrom(shard uint16, index uint64) ([]replica.Receipt, error)
}

// Purges finds out which nodes may still have erased text in their files. It must not be copied after its first use.
type Purges struct {
	Log Log
	// Members returns the nodes of the cluster, also those that are down.
	Members func() []*era.Node
	// IndexesPurged reports whether the files of this node's indexes contain no text that is erased in its replicas. It may block.
	IndexesPurged func(ctx context.Context) bool
	// Ask returns what Answer returns on another node.
	Ask func(ctx context.Context, node id.ID) ([]byte, error)

	purgedBefore [id.MaxShards]atomic.Uint64 // all nodes have purged the erasures before this log index
}

// purgeReport is what a node knows about erased text that is still in files. Its JSON is part of the protocol between nodes.
type purgeReport struct {
	Shards  []uint16 // that it leads
	Waiting []id.ID  // nodes that have not purged the log's files of those shards
	Indexes bool     // the files of its own indexes contain no text that is erased in its replicas
}

// purgeWait is how long a node has for its report.
const purgeWait = 5 * time.Second

// Check returns the nodes whose files contain no text that was erased before the call, and the others. A node that does not answer is
// waiting. The nodes are asked twice. A node that has purged the log has applied the erasure, and only after that does the state of
// its indexes count. Errors: those of ctx.
func (p *Purges) Check(ctx context.Context) (done, waiting []*era.Node, err error) {
	members := p.Members()
	led, unpurged := map[uint16]bool{}, map[id.ID]bool{}
	for _, r := range p.reports(ctx, members) {
		for _, shard := range r.Shards {
			led[shard] = true
		}
		for _, node := range r.Waiting {
			unpurged[node] = true
		}
	}
	for i, r := range p.reports(ctx, members) {
		if m := members[i]; len(led) == int(p.Log.Shards()) && !unpurged[id.FromBytes(m.Id)] && r.Indexes {
			done = append(done, m)
		} else {
			waiting = append(waiting, m)
		}
	}
	return done, waiting, ctx.Err()
}

// Answer returns this node's report for the Check of another node. Errors: those of the log.
func (p *Purges) Answer(ctx context.Context) ([]byte, error) {
	r, err := p.report(ctx)
	if err != nil {
		return nil, err
	}
	return json.Marshal(r)
}

func (p *Purges) report(ctx context.Context) (r purgeReport, err error) {
	members := map[id.ID]bool{}
	for _, m := range p.Members() {
		members[id.FromBytes(m.Id)] = true
	}
	for shard := range p.Log.Shards() {
		if p.Log.Term(shard) == 0 {
			continue
		}
		receipts, err := p.Log.ReceiptsFrom(shard, p.purgedBefore[shard].Load())
		if err != nil {
			return r, err
		}
		r.Shards = append(r.Shards, shard)
		complete := true
		for _, receipt := range receipts {
			for _, m := range receipt.Waiting {
				if complete = complete && !members[m.Node]; !slices.Contains(r.Waiting, m.Node) {
					r.Waiting = append(r.Waiting, m.Node)
				}
			}
			if complete {
				p.purgedBefore[shard].Store(receipt.Index + 1)
			}
		}
	}
	ctx, cancel := context.WithTimeout(ctx, purgeWait/2)
	defer cancel()
	r.Indexes = p.IndexesPurged(ctx)
	return r, nil
}

// reports asks nodes for their reports. That of a node which does not answer is empty.
func (p *Purges) reports(ctx context.Context, nodes []*era.Node) []purgeReport {
	ctx, cancel := context.WithTimeout(ctx, purgeWait)
	defer cancel()
	reports := make([]purgeReport, len(nodes))
	var asked sync.WaitGroup
	for i, m := range nodes {
		asked.Go(func() {
			var r purgeReport
			var err error
			if node := id.FromBytes(m.Id); node == p.Log.NodeID() {
				r, err = p.report(ctx)
			} else {
				var body []byte
				if body, err = p.Ask(ctx, node); err == nil {
					err = json.Unmarshal(body, &r)
				}
			}
			if err == nil {
				reports[i] = r
			}
		})
	}
	asked.Wait()
	return reports
}
