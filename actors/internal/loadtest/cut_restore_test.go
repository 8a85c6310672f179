package loadtest_test

import (
	"bytes"
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/actors/internal/threenodes"
	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
	"parley/internal/randtest"
)

// snapshot stands for the full backup that the log continues.
func (s *cutRound) snapshot() {
	for shard := range s.Shards() {
		snapshot, err := s.Leader(shard).Host.Snapshot(shard)
		s.must(err)
		var b bytes.Buffer
		_, err = snapshot.WriteTo(&b)
		s.must(err)
		s.base, s.from = append(s.base, b.Bytes()), append(s.from, journal.Position{Index: snapshot.Index, Term: snapshot.Term})
		s.must(snapshot.Close())
	}
}

// restore returns the disk of a node that has the state of a cut.
func (s *cutRound) restore(c takenCut) *vfs.MemFS {
	fs := vfs.NewCrashableMem()
	o := journaltest.Options(fs)
	o.Now, o.Rand, o.Shards, o.Cluster, o.Key = time.Now, randtest.New(s.dice.Uint64()), s.Shards(), threenodes.Named("restored"), s.Nodes[0].Host.ClusterKey()
	store, err := journal.OpenStore(o)
	s.must(err)
	for shard := range s.Shards() {
		s.must(store.RestoreShard(shard, bytes.NewReader(s.base[shard])))
		run := journal.Run{Shard: shard, Entries: s.log[shard][:c.at[shard].Index-s.from[shard].Index]}
		if len(run.Entries) > 0 {
			s.must(store.Replay(run))
		}
	}
	s.must(store.FinishReplay(context.Background()))
	s.must(store.Close())
	return fs
}

// startFrom starts a node from a cut, and lets the agents work without new customers. Each conversation must get an agent unless its customer
// had ended it, and afterwards no slot and no place in a queue may be in use.
func (s *cutRound) startFrom(c takenCut, h *history) {
	var talks []id.Ref
	for _, e := range h.conversations {
		if c.has(e) {
			talks = append(talks, e.entity)
		}
	}
	s.Beside(s.restore(c), func(restored *threenodes.Cluster) {
		r, n := newRound(restored, s.dice.Uint64(), s.seen), restored.Nodes[0]
		r.open(n)
		defer r.end()
		var working sync.WaitGroup
		defer working.Wait()
		defer close(r.done)
		for i := range agents {
			p := &person{client: newClient(r, "successor", i, threenodes.Operator)}
			working.Go(func() { p.work(i) })
		}
		for _, talk := range talks {
			if v := n.Conversation(talk); v.EndedAt == 0 && v.Route != conv.Route_ASSIGNED {
				s.seen["waiting in a restored node"]++
			}
		}
		for _, talk := range talks {
			restored.Eventually(talk.String()+" is routed", 5*time.Minute, func() bool { return n.Conversation(talk).EndedAt != 0 })
			if v := n.Conversation(talk); v.AssignedAt == 0 && v.CloseReason != conv.CloseReason_BY_CUSTOMER && v.CloseReason != conv.CloseReason_ABANDONED {
				s.T.Errorf("the cut at %v: %s has ended without an agent: %v", c.at, talk, v)
			}
		}
		reader := newClient(r, "reader", 0, threenodes.Operator)
		// The cut may have a start whose conversation begins only now. If all agents decline it, it
		// waits for a minute.
		restored.Eventually("no slot is in use, and nobody waits", 5*time.Minute, func() bool {
			pass(time.Second)
			for i := range agents {
				if v, _ := reader.view(threenodes.AgentRef(i)).(*agt.View); v == nil || v.Workload > 0 || len(v.Reservations) > 0 {
					return false
				}
			}
			return !slices.ContainsFunc(slices.Collect(maps.Keys(n.Actors.Config().Queues)), func(q id.ID) bool {
				d, _ := reader.view(id.Ref{Kind: id.Queue, ID: q}).(*que.Digest)
				return d == nil || d.Waiting > 0
			})
		})
		restored.AtRest()
	})
	s.seen["restored nodes"]++
}
