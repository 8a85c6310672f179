package cut

import (
	"context"
	"errors"
	"testing"

	"parley/cluster/journal"
	"parley/cluster/replica"
	"parley/engine/id"
)

// logHost is a node with one shard, of which it has the entries from first to last.
type logHost struct {
	Host
	node        id.ID
	first, last uint64
}

func (h logHost) NodeID() id.ID                                { return h.node }
func (h logHost) Positions() []journal.Position                { return []journal.Position{{Index: h.last, Term: 1}} }
func (logHost) Reached(context.Context, []replica.Claim) error { return nil }

func (h logHost) ReadRun(_ uint16, after journal.Position, _, _ uint64) (journal.Run, error) {
	switch {
	case after.Index >= h.last:
		return journal.Run{}, journal.ErrUnavailable
	case after.Index+1 < h.first:
		return journal.Run{}, journal.ErrCompacted
	}
	return journal.Run{Entries: []journal.LogEntry{{Index: after.Index + 1, Term: 1}}}, nil
}

// peer passes all requests to one Cutter.
type peer struct {
	PeerRequests
	to *Cutter
}

func (p peer) Ask(_ context.Context, _ id.ID, question string, body []byte) ([]byte, error) {
	return p.to.answer(question, body)
}

// The leader has restarted and lacks the first entries. The follower has kept them, but has not applied the last ones.
func TestReadJoinsTheEntriesOfFollowerAndLeader(t *testing.T) {
	for _, tc := range []struct {
		name         string
		followerLast uint64
		want         error
	}{
		{"they meet", 5, nil},
		{"nobody has entry 5", 4, ErrGap},
	} {
		t.Run(tc.name, func(t *testing.T) {
			leader, follower := logHost{node: id.ID{1}, first: 6, last: 9}, logHost{node: id.ID{2}, first: 1, last: tc.followerLast}
			c := New(Options{Host: leader, Marker: &Marker{}, Others: func() []id.ID { return []id.ID{follower.node} }})
			c.opts.Requests = peer{to: New(Options{Host: follower, Marker: &Marker{}})}
			runs, err := c.Read(t.Context(), []journal.Position{{Term: 1}}, Cut{At: leader.Positions(), leaders: []id.ID{leader.node}}, 1<<20)
			if !errors.Is(err, tc.want) || err == nil && len(runs) != 9 {
				t.Errorf("%d runs, %v", len(runs), err)
			}
		})
	}
}
