package actornode

import (
	"context"

	"parley/actors"
	"parley/actors/calls/wire"
	"parley/actors/shardactor"
	"parley/cluster/journal"
	"parley/engine/id"
	"parley/engine/org"
)

// loggedVersion is the version of the configuration in the log, as the leader of shard 0 knows it in one term.
type loggedVersion struct {
	shard   *shardactor.Shard // identifies the term
	version uint64
}

// LatestConfigVersion asks the leader of shard 0 for the version of the last change of the configuration. A node stops
// serving without this answer, so the request shares no queue with clients, and the leader answers from memory.
//
// Errors: those of History.
func (n *Node) LatestConfigVersion(ctx context.Context) (uint64, error) {
	if l := n.shards[0].Load(); l != nil {
		got := make(chan actors.Response, 1)
		n.answerConfigVersion(l, func(r actors.Response) { got <- r })
		select {
		case r := <-got:
			return r.Seq, r.Err
		case <-ctx.Done():
			return 0, ctx.Err()
		}
	}
	// The request has the form of a read of the last event, which a leader of release 0.6.0 answers with that event.
	body, err := (&wire.Range{Before: 1 << 62, Limit: 1}).MarshalVT()
	if err != nil {
		return 0, err
	}
	answer, err := n.wait(ctx, actors.Request{Kind: actors.Log, Target: org.Self, Inner: true, Body: body})
	if err != nil {
		return 0, err
	}
	var page wire.Events
	if page.UnmarshalVT(answer.Body) != nil {
		return 0, actors.ErrInternal
	}
	if len(page.Events) == 0 {
		return answer.Seq, nil
	}
	last, err := actors.DecodeEvents([]journal.Event{{Data: page.Events[0]}}, n.types[id.Org].Event)
	if err != nil {
		return 0, err
	}
	return last[0].Seq, nil
}

// asksConfigVersion reports whether a request was sent by LatestConfigVersion.
func asksConfigVersion(r actors.Request) bool {
	return r.Kind == actors.Log && r.Inner && r.Shard == 0 && r.Target == org.Self
}

// answerConfigVersion calls done with the version as Seq. Only the first answer of a term needs the disk.
func (n *Node) answerConfigVersion(l *shardactor.Shard, done func(actors.Response)) {
	known := n.loggedVersion.Load()
	if known != nil && known.shard == l {
		done(actors.Response{Seq: known.version})
		return
	}
	n.versionReader.Do(func() {
		last, err := n.journal.EventsBefore(0, org.Self, 0, 1)
		if err != nil {
			n.log.Error("the version of the configuration cannot be read", "err", err)
			done(actors.Response{Err: actors.ErrInternal})
			return
		}
		read := &loggedVersion{shard: l}
		if len(last) > 0 {
			read.version = last[0].Seq
		}
		n.loggedVersion.CompareAndSwap(known, read) // a change that was applied meanwhile stays
		done(actors.Response{Seq: read.version})
	})
}

// noteConfigVersion is called with each batch that is applied in a shard that this node leads.
func (n *Node) noteConfigVersion(l *shardactor.Shard, b *journal.Batch) {
	if b.Entity == org.Self && len(b.Events) > 0 {
		n.loggedVersion.Store(&loggedVersion{shard: l, version: b.Events[len(b.Events)-1].Seq})
	}
}
