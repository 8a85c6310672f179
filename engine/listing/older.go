package listing

import (
	"bytes"
	"cmp"

	"parley/engine/msg/conv"
)

// parkedVersion is the FieldsVersion from which nodes know Query.Parked and Query.ReturnsTo.
const parkedVersion = 5

// IsParked reports whether Query.Parked selects a status.
func IsParked(s conv.Status) bool {
	return s == conv.Status_PENDING || s == conv.Status_ON_HOLD || s == conv.Status_SNOOZED
}

// SetParked selects only parked conversations. A node that does not know this filter returns all that have not ended.
func (x *Query) SetParked() {
	if x.Parked = true; x.Ended == nil {
		x.Ended = new(false)
	}
}

// SetReturnsTo selects only the waiting conversations that an agent had last. A node that does not know this filter returns all that wait.
func (x *Query) SetReturnsTo(agent []byte) {
	x.ReturnsTo, x.Status = agent, cmp.Or(x.Status, conv.Status_NEW)
}

// filterOlder filters the page of a node that has ignored Parked and ReturnsTo. The counts are those of the remaining rows. If the node has more
// rows than its page, the result covers no shard, so the list is partial.
func filterOlder(q *Query, p *Page) *Page {
	kept := &Page{}
	if !p.More {
		kept.Shards = p.Shards
	}
	for _, r := range p.Rows {
		if v := r.View; q.Parked && !IsParked(v.Status) || len(q.ReturnsTo) > 0 && (v.Status != conv.Status_NEW || !bytes.Equal(v.LastAgent, q.ReturnsTo)) {
			continue
		}
		kept.Rows = append(kept.Rows, r)
		if len(r.Owner) == 0 {
			kept.Unassigned++
		} else if bytes.Equal(r.Owner, q.Viewer) {
			kept.Mine++
		}
	}
	kept.Total, kept.All = uint64(len(kept.Rows)), uint64(len(kept.Rows))
	return kept
}
