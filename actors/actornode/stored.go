package actornode

import (
	"context"

	"parley/actors"
	"parley/actors/entityactor"
	"parley/actors/shardactor"
	"parley/cluster/journal"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// Stored is what the log contains of an entity whose shard this node leads. It lets the package privacy rewrite events without the
// entity's actor. It is valid for one term of the shard. Its methods may block.
type Stored struct {
	Type  *entity.Type
	node  *Node
	shard *shardactor.Shard
	ref   id.Ref
}

// Stored returns the stored data of an entity. Errors: actors.ErrNotHere.
func (n *Node) Stored(r id.Ref) (*Stored, error) {
	l := n.leaseOf(r)
	if l == nil {
		return nil, actors.ErrNotHere
	}
	return &Stored{Type: n.types[r.Kind], node: n, shard: l, ref: r}, nil
}

// LocalView returns the view of an entity as this node's replica has it, or nil if the entity is not there. The view has
// no sessions. No event is read, so the kind must have a HeadEvery of 1, and a function View.
//
// Errors: those of the journal, also if this node has no replica of the shard.
func (n *Node) LocalView(r id.Ref) (event.Message, error) {
	shard, known := n.shardOf(r)
	if !known {
		return nil, nil
	}
	rows, err := n.journal.Rows(shard, r)
	if err != nil || len(rows) == 0 {
		return nil, err
	}
	kind := n.types[r.Kind]
	state, err := entityactor.Restore(journal.Loaded{Rows: rows}, kind)
	if err != nil {
		return nil, err
	}
	return kind.View(state, r.ID, n.Config()), nil
}

// ListsOpen reports whether this node's list of conversations has an open one of a contact. It reads only memory. The list
// may be behind, so false proves nothing.
func (n *Node) ListsOpen(contact id.ID) bool {
	return n.options.ListsOpen != nil && n.options.ListsOpen(contact)
}

// Load reads the entity's state. Errors: those of the journal.
func (s *Stored) Load() (journal.Loaded, error) {
	return s.node.journal.Load(s.shard.Lease.Shard, s.ref, entityactor.HeadSeq)
}

// Events reads at most limit events, starting with fromSeq. Errors: those of the journal.
func (s *Stored) Events(fromSeq uint64, limit int) ([]journal.Event, error) {
	return s.node.journal.Events(s.shard.Lease.Shard, s.ref, fromSeq, limit)
}

// Pending sorts the entity's unanswered effects. outside are those that a Handler executes, and onEntities reports whether there
// are others. The effect of an erasure counts as neither. Nor do deliveries to webhooks, which have no text and tell of the erasure.
func (s *Stored) Pending(effects []journal.Effect) (outside []journal.EffectRef, onEntities bool) {
	for _, e := range effects {
		var sent entity.Effect
		_ = sent.UnmarshalVT(e.Data) // an effect that cannot be read is on an entity of a newer version
		switch to := id.Kind(sent.Kind); {
		case to == id.Erasure, to == id.Webhook:
		case s.node.host.Handlers.Has(to):
			outside = append(outside, journal.EffectRef{Entity: s.ref, Seq: e.Seq})
		default:
			onEntities = true
		}
	}
	return outside, onEntities
}

// ExpireUploads reports whether the entity is a closed conversation. If so, it gives up the files
// that no message references, and the caller erases them with journal.UploadsGone. They are uploads
// that were never sent, and files that the conversation has passed on to another one.
// state is the result of Load.
//
// Errors: those of the journal, and of restoring the state.
func (s *Stored) ExpireUploads(state journal.Loaded) (bool, error) {
	if s.ref.Kind != id.Conversation || state.Version == 0 {
		return false, nil
	}
	machine, err := entityactor.Restore(state, s.Type)
	if err != nil {
		return false, err
	}
	v, _ := s.Type.View(machine, s.ref.ID, s.node.Config()).(*conv.View)
	if v.GetStatus() != conv.Status_CLOSED {
		return false, nil
	}
	return true, s.node.journal.ExpireUploads(s.shard.Lease.Shard, s.ref.ID)
}

// Commit proposes a batch for the entity, and waits until it is applied. It sets the batch's Shard, Entity and Epoch, and lets it use
// the disk reserve.
//
// Errors: actors.ErrBusy if the batch has to be decided again, those of the journal and those of ctx.
func (s *Stored) Commit(ctx context.Context, b *journal.Batch) error {
	b.Shard, b.Entity, b.Epoch, b.Essential = s.shard.Lease.Shard, s.ref, s.shard.Term, true
	got := make(chan error, 1)
	if err := s.shard.Propose(b, func(r journal.Result) { got <- busyUnlessApplied(r) }); err != nil {
		return err
	}
	select {
	case err := <-got:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// withUploads is the body of a Purge request that includes the files of Stored.ExpireUploads.
const withUploads = "uploads"

// Purge has every replica of the entity's shard remove from its files what was deleted in the entity before,
// and with uploads the files of Stored.ExpireUploads. It blocks.
//
// Errors: ErrBusy while the entity has effects that are not answered, the other sentinels of actors, and those of ctx.
func (n *Node) Purge(ctx context.Context, r id.Ref, uploads bool) error {
	shard, known := n.shardOf(r)
	if !known {
		return n.notHereError(r)
	}
	l := n.shards[shard].Load()
	if l == nil {
		request := actors.Request{Kind: actors.Purge, Shard: shard, Target: r, Inner: true}
		if uploads {
			request.Body = []byte(withUploads)
		}
		_, err := n.wait(ctx, request)
		return err
	}
	got := make(chan error, 1)
	n.purgeHere(l, r, uploads, func(err error) { got <- err })
	select {
	case err := <-got:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (n *Node) servePurge(l *shardactor.Shard, r actors.Request) error {
	uploads := string(r.Body) == withUploads
	n.purgeHere(l, r.Target, uploads, func(err error) { r.Done(actors.Response{Err: err}) })
	return nil
}

// purgeHere writes a journal.PurgeBatch, unless the entity has effects that are not answered.
func (n *Node) purgeHere(l *shardactor.Shard, r id.Ref, uploads bool, done func(error)) {
	n.loaders.Do(func() {
		s := &Stored{Type: n.types[r.Kind], node: n, shard: l, ref: r}
		state, err := s.Load()
		if err != nil {
			done(actors.ErrBusy)
			return
		}
		if _, unanswered := s.Pending(state.Effects); unanswered {
			done(actors.ErrBusy)
			return
		}
		if uploads {
			uploads, err = s.ExpireUploads(state)
		}
		if err != nil {
			done(actors.ErrBusy)
			return
		}
		b := journal.PurgeBatch(l.Lease.Shard, l.Term, r, n.ClusterVersion(), uploads)
		if l.Propose(b, func(r journal.Result) { done(busyUnlessApplied(r)) }) != nil {
			done(actors.ErrBusy)
		}
	})
}

func busyUnlessApplied(r journal.Result) error {
	if r.Outcome != journal.Applied {
		return actors.ErrBusy
	}
	return nil
}
