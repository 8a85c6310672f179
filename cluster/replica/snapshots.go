package replica

import (
	"context"
	"fmt"
	"io"
	"sync"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"golang.org/x/time/rate"

	"parley/cluster/journal"
	"parley/engine/id"
)

// The number of snapshots that a node sends at the same time, and the number that may exist in total, including waiting ones. A
// follower that waits for a snapshot receives no other messages. If there is no slot for it, the next heartbeat causes another
// attempt.
const (
	maxSnapshots = 2
	maxQueued    = 64
)

// snapshotJob is a snapshot to be sent.
type snapshotJob struct {
	g    *group
	node id.ID
	msg  *pb.Message
}

// snapshots sends snapshots, two at a time, each on its own stream. The group is always informed of the result, because raft does
// not send anything to the follower before that.
type snapshots struct {
	h    *Host
	jobs chan snapshotJob
	mu   struct {
		sync.Mutex
		used int // number of snapshots that are waiting or being sent
	}
}

func (s *snapshots) init(h *Host) { s.h, s.jobs = h, make(chan snapshotJob, maxQueued) }

// acquire reserves a slot. It returns false if there is none.
func (s *snapshots) acquire() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.mu.used >= maxQueued {
		return false
	}
	s.mu.used++
	return true
}

func (s *snapshots) release() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.mu.used--
}

// start is called for each snapshot that raft sends. Its slot was reserved when it was created.
func (s *snapshots) start(g *group, node id.ID, m *pb.Message) { s.jobs <- snapshotJob{g, node, m} }

func (s *snapshots) loop(ctx context.Context) {
	defer s.h.done.Done()
	for {
		select {
		case <-ctx.Done():
			return
		case j := <-s.jobs:
			s.step(ctx, j)
		}
	}
}

// step sends one snapshot and reports the result.
func (s *snapshots) step(ctx context.Context, j snapshotJob) {
	n, err := s.send(ctx, j)
	s.release()
	status := raft.SnapshotFinish
	if err != nil {
		status = raft.SnapshotFailure
		s.h.metrics.sentBad.Inc()
		s.h.opts.Logger.Warn("snapshot not sent", "shard", j.g.shard, "replica", j.msg.GetTo(), "err", err)
	} else {
		s.h.metrics.sentGood.Inc()
		s.h.opts.Logger.Info("snapshot sent", "shard", j.g.shard, "replica", j.msg.GetTo(), "bytes", n)
	}
	s.h.worker(j.g.shard).mailbox.put(event{kind: request, shard: j.g.shard, do: func(w *worker, g *group) {
		if g == j.g && !g.leaving {
			g.rn.ReportSnapshot(j.msg.GetTo(), status)
			w.touch(g)
		}
	}})
}

func (s *snapshots) send(ctx context.Context, j snapshotJob) (n int64, err error) {
	if j.node.IsZero() {
		return 0, fmt.Errorf("replica %d: %w", j.msg.GetTo(), errAlone)
	}
	p, err := s.h.Store.Snapshot(j.g.shard)
	if err != nil {
		return 0, err
	}
	defer func() {
		if cerr := p.Close(); err == nil {
			err = cerr
		}
	}()
	if s.h.Term(j.g.shard) != j.msg.GetTerm() { // the state may be that of a later term, which the message does not name
		return 0, journal.ErrNotLeader
	}
	m := &pb.Message{Type: j.msg.Type, To: j.msg.To, From: j.msg.From, Term: j.msg.Term,
		Snapshot: &pb.Snapshot{Metadata: &pb.SnapshotMetadata{Index: &p.Index, Term: &p.Term}}}
	header := frame(nil, func(b []byte) []byte { return appendMessage(b, j.g.shard, m) })
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	w, err := s.h.opts.Transport.Open(ctx, j.node, SnapshotStream, header)
	if err != nil {
		return 0, err
	}
	if n, err = p.WriteTo(s.h.paced(ctx, w)); err != nil {
		cancel() // the receiver discards an incomplete stream because its checksum does not match
		_ = w.Close()
		return n, err
	}
	return n, w.Close()
}

// paced limits the rate at which a snapshot or an attachment is sent, so that it does not use the full capacity of the disk and
// the network.
func (h *Host) paced(ctx context.Context, w io.Writer) io.Writer {
	if h.opts.SnapshotRate < 0 {
		return w
	}
	return &pacedWriter{ctx, w, rate.NewLimiter(rate.Limit(h.opts.SnapshotRate), h.opts.SnapshotRate)}
}

type pacedWriter struct {
	ctx   context.Context
	w     io.Writer
	limit *rate.Limiter
}

func (p *pacedWriter) Write(b []byte) (int, error) {
	for sent := 0; sent < len(b); {
		n := min(len(b)-sent, p.limit.Burst())
		if err := p.limit.WaitN(p.ctx, n); err != nil {
			return sent, err
		}
		w, err := p.w.Write(b[sent : sent+n])
		if sent += w; err != nil {
			return sent, err
		}
	}
	return len(b), nil
}
