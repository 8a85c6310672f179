package erasures

import (
	"bytes"
	"math"
	"slices"

	"parley/engine/event"
	"parley/engine/msg/era"
)

// Receipt is how far an erasure is.
type Receipt struct {
	Done    bool          // no file of a node of the cluster contains the data
	Waiting []string      // names of the nodes that have not finished
	Lost    []string      // names of the nodes that were removed from the cluster before they had finished
	Backups []*era.Backup // that contain the data, oldest first, and then the stored logs that may contain it
	Tables  []TablesCopy
}

// ReceiptOf returns the receipt of an erasure. redacted is the event with which it was redacted, nil for one that is pending.
func ReceiptOf(h *era.Head, e *era.Erasure, redacted *event.Event) (r Receipt) {
	seq, until := uint64(0), int64(math.MaxInt64)
	if redacted != nil {
		seq, until = redacted.Seq, redacted.At.UnixMilli()
	}
	for _, n := range h.GetProgress().GetNodes() {
		switch {
		case seq != 0 && seq <= n.Purged:
		case n.Left == 0:
			r.Waiting = append(r.Waiting, n.Name)
		case seq != 0 && seq <= n.Left:
			r.Lost = append(r.Lost, n.Name)
		}
	}
	r.Done = seq != 0 && seq <= h.GetProgress().GetChecked() && len(r.Waiting) == 0
	var logs []*era.Backup
	for _, b := range h.GetBackups() {
		switch {
		case b.At > until:
		case b.Log && (b.Until == 0 || e.Since <= b.Until):
			logs = append(logs, b)
		case !b.Log && e.Since <= b.At:
			r.Backups = append(r.Backups, b)
		}
	}
	r.Backups = append(r.Backups, logs...)
	if e.Redaction == nil { // tables have no messages
		r.Tables = tablesCopies(h, until)
	}
	return r
}

// Purged reports whether all nodes of the cluster have purged all erasures that are redacted.
func Purged(h *era.Head) bool {
	p := h.GetProgress()
	return p.GetChecked() >= h.GetRedacted() &&
		!slices.ContainsFunc(p.GetNodes(), func(n *era.Node) bool { return n.Left == 0 && n.Purged < h.GetRedacted() })
}

// progress returns the progress after a check. A node that has purged an erasure stays so, also when it is down later. A new node has
// nothing of the erasures that were checked before it joined.
func progress(old *era.Progress, c *era.Checked) *era.Progress {
	next := &era.Progress{Checked: max(old.GetChecked(), c.Seq)}
	find := func(in []*era.Node, n *era.Node) int {
		return slices.IndexFunc(in, func(o *era.Node) bool { return bytes.Equal(o.Id, n.Id) })
	}
	members := slices.Concat(c.Done, c.Waiting)
	for _, n := range members {
		purged := old.GetChecked()
		if i := find(old.GetNodes(), n); i >= 0 {
			purged = old.Nodes[i].Purged
		}
		if find(c.Done, n) >= 0 {
			purged = max(purged, c.Seq)
		}
		next.Nodes = append(next.Nodes, &era.Node{Id: n.Id, Name: n.Name, Purged: purged})
	}
	for _, n := range old.GetNodes() {
		switch {
		case find(members, n) >= 0:
		case n.Left != 0:
			next.Nodes = append(next.Nodes, n)
		case n.Purged < old.Checked:
			next.Nodes = append(next.Nodes, &era.Node{Id: n.Id, Name: n.Name, Purged: n.Purged, Left: old.Checked})
		}
	}
	slices.SortFunc(next.Nodes, func(a, b *era.Node) int { return bytes.Compare(a.Id, b.Id) })
	return next
}
