package node

import (
	"bytes"
	"context"
	"time"

	"parley/cluster/journal"
	"parley/engine/id"
)

// How often unused uploads are looked for, normally and while disk space is low. They are removed after a day, or after an
// hour.
const (
	sweepEvery    = time.Hour
	sweepEveryLow = 5 * time.Minute
)

// sweepFiles removes attachments that no message names until ctx ends. They belong to customers who chose a file and never
// sent it.
func (n *Node) sweepFiles(ctx context.Context) {
	tick := time.NewTicker(sweepEveryLow)
	defer tick.Stop()
	var last time.Time
	for {
		now := n.opts.Now()
		if late := now.Sub(last) - sweepEvery; late >= 0 && !n.queries.Postpones(late) || n.replicas.DiskLow() {
			last = now
			n.sweep(now)
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
	}
}

func (n *Node) sweep(now time.Time) {
	removed, err := n.replicas.SweepFiles(now, n.named)
	switch {
	case err != nil:
		n.log.Warn("unsent uploads cannot be removed", "err", err)
	case removed > 0:
		n.log.Info("unsent uploads were removed", "files", removed)
	}
}

// named reports whether a message of the conversation names the file, according to this node's own replica, because each
// node sweeps its own disk. An unreadable conversation counts as naming it, so that no attachment of a message is removed.
// Messages from before there were rows for attachments are searched for the hash. Without a replica of the shard, nothing is
// named.
func (n *Node) named(shard uint16, c id.ID, hash [32]byte) bool {
	if n.replicas.Group(shard).State != journal.Held {
		return false
	}
	if named, err := n.replicas.FileNamed(shard, journal.FileRef{Conv: c, Hash: hash}); named || err != nil {
		return true
	}
	for from := uint64(1); ; {
		events, err := n.replicas.Events(shard, id.Ref{Kind: id.Conversation, ID: c}, from, 1000)
		if err != nil {
			return true
		}
		for _, e := range events {
			if bytes.Contains(e.Data, hash[:]) {
				return true
			}
			from = e.Seq + 1
		}
		if len(events) < 1000 {
			return false
		}
	}
}
