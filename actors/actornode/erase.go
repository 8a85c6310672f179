package actornode

import (
	"context"
	"errors"
	"fmt"
	"time"

	"parley/actors"
	"parley/actors/entityactor"
	"parley/actors/shardactor"
	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/bans"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ctc"
)

// eraser returns the handler of the effects by which entities have the text of their events erased. Nobody else can give up an erasure,
// so it is repeated for a month before an operator has to retry it.
func (n *Node) eraser() actors.Handler {
	return actors.Handler{
		Kind: id.Erasure, Command: func() event.Message { return &entity.Erase{} }, Do: n.erase,
		Retry: feed.Retry{Timeout: time.Minute, First: 250 * time.Millisecond, Most: 5 * time.Minute, Deadline: 30 * 24 * time.Hour},
	}
}

// errUnanswered delays the end of an erasure, because effects that are not answered may contain the text.
var errUnanswered = errors.New("actors: the entity still waits for answers")

// erase replaces the events of the source by tombstones, which keep who did what and when. What the entity wanted to send outside is not sent
// any more. Each batch makes all replicas remove everything from their files that was deleted in the shard before. The same happens in the
// shards of the entities from which the text came, because their effects contained it.
func (n *Node) erase(ctx context.Context, source id.Ref, _ uint64, e entity.Send) (event.Message, error) {
	l, kind := n.leaseOf(source), n.types[source.Kind]
	if l == nil {
		return nil, actors.ErrNotHere
	}
	if kind.Redact == nil {
		return nil, entity.ErrUnknownCommand
	}
	x := erasing{ctx: ctx, node: n, shard: l, source: source, kind: kind, order: e.Body.(*entity.Erase), passed: map[id.Ref]bool{}}
	for _, p := range x.order.Passed {
		x.passedBy(id.Ref{Kind: id.Kind(p.Kind), ID: id.FromBytes(p.Id)})
	}
	unanswered, err := x.begin()
	if err == nil {
		err = x.events()
	}
	if err == nil && unanswered {
		err = errUnanswered
	}
	if err == nil {
		err = x.tellCards()
	}
	if err != nil {
		return nil, fmt.Errorf("erase the text of %s: %w", source, err)
	}
	if !x.wrote { // an earlier attempt has written the tombstones, maybe before the last effect was answered
		if err := n.purge(ctx, source); err != nil {
			return nil, err
		}
	}
	for r := range x.passed {
		if err := n.purge(ctx, r); err != nil {
			return nil, fmt.Errorf("erase the text of %s from the files of %s: %w", source, r, err)
		}
	}
	return nil, nil
}

// tellCards removes an erased conversation from the cards that have or had it. A card without conversations erases itself, and this erasure
// ends after that.
func (x *erasing) tellCards() error {
	for r := range x.passed {
		if x.source.Kind != id.Conversation || r.Kind != id.Contact {
			continue
		}
		if err := x.node.eraseAll(x.ctx, &ctc.Command{Body: &ctc.Command_Forget{Forget: &ctc.Forget{Conversation: x.source.ID.Bytes()}}}, r); err != nil {
			return fmt.Errorf("remove it from its card: %v", err) // a refusal would end the effect
		}
	}
	if x.source.Kind == id.Conversation {
		if err := x.node.redacted(x.ctx, bans.All); err != nil {
			return fmt.Errorf("wait for the bans: %v", err)
		}
	}
	return nil
}

// erasing is one attempt to erase the text of an entity.
type erasing struct {
	ctx    context.Context
	node   *Node
	shard  *shardactor.Shard
	source id.Ref
	kind   *entity.Type
	order  *entity.Erase
	batch  *journal.Batch
	size   int
	wrote  bool
	passed map[id.Ref]bool // other entities whose effects may contain the text, and the files of their shards with them
}

// The most that one batch erases, and that is read at once. Tombstones are small.
const (
	erasedEvents = 200
	erasedBytes  = 100 << 10
)

// begin finishes the effects that leave the cluster, such as e-mails, and removes texts from stored answers. It reports whether effects on other entities are not answered yet.
func (x *erasing) begin() (unanswered bool, err error) {
	state, err := x.node.journal.Load(x.shard.Lease.Shard, x.source, entityactor.HeadSeq)
	if err != nil {
		return false, err
	}
	x.batch = &journal.Batch{Shard: x.shard.Lease.Shard, Entity: x.source, Epoch: x.shard.Term, Version: state.Version}
	for _, r := range state.Received {
		if answer, changed := entityactor.RedactAnswer(r.Answer, x.kind); changed {
			r.Answer = answer
			x.batch.Received = append(x.batch.Received, r)
		}
	}
	return x.node.unanswered(state.Effects, func(outside journal.Effect) {
		x.batch.Finished = append(x.batch.Finished, journal.EffectRef{Entity: x.source, Seq: outside.Seq})
	}), nil
}

// unanswered reports whether some of the effects are on other entities. It calls outside, unless that is nil, for those that leave the cluster.
func (n *Node) unanswered(effects []journal.Effect, outside func(journal.Effect)) (found bool) {
	for _, e := range effects {
		var sent entity.Effect
		_ = sent.UnmarshalVT(e.Data) // an effect that cannot be read is on an entity of a newer version
		switch to := id.Kind(sent.Kind); {
		case to == id.Erasure:
		case n.host.Handlers.Has(to):
			if outside != nil {
				outside(e)
			}
		default:
			found = true
		}
	}
	return found
}

func (x *erasing) events() error {
	for from := uint64(1); from <= x.order.Upto; {
		events, err := x.node.journal.Events(x.shard.Shard, x.source, from, erasedEvents)
		if err != nil {
			return err
		}
		if len(events) == 0 {
			break
		}
		for _, e := range events {
			if from = e.Seq + 1; e.Seq > x.order.Upto {
				break
			}
			if err := x.event(e); err != nil {
				return err
			}
		}
	}
	return x.propose()
}

func (x *erasing) event(raw journal.Event) error {
	e, err := event.Decode(raw.Data, x.kind.Event)
	if err != nil {
		return err
	}
	x.passedBy(e.Cause.Ref)
	if e.Erased != "" {
		return nil
	}
	files := entityactor.GoneFiles(e.Body)
	x.kind.Redact(e.Body)
	e.Erased = x.order.Reason
	data, err := event.Encode(&e)
	if err != nil {
		return err
	}
	if len(x.batch.Erased) >= erasedEvents || x.size >= erasedBytes {
		if err := x.propose(); err != nil {
			return err
		}
	}
	x.batch.Erased = append(x.batch.Erased, journal.Event{Seq: raw.Seq, Pub: raw.Pub, Data: data})
	x.batch.Files = append(x.batch.Files, files...)
	x.size += len(data) + len(files)*len(journal.FileMark{}.Hash)
	return nil
}

// passedBy notes an entity whose effects may have contained the text. The conversations of a contact are erased themselves.
func (x *erasing) passedBy(r id.Ref) {
	if (r.Kind == id.Contact || r.Kind == id.Conversation && x.source.Kind == id.Conversation) && r != x.source {
		x.passed[r] = true
	}
}

// propose writes the collected tombstones and waits until they are applied.
func (x *erasing) propose() error {
	if len(x.batch.Erased)+len(x.batch.Finished)+len(x.batch.Received) == 0 {
		return nil
	}
	x.wrote = x.wrote || len(x.batch.Erased) > 0
	next := &journal.Batch{Shard: x.batch.Shard, Entity: x.batch.Entity, Epoch: x.batch.Epoch, Version: x.batch.Version}
	err := land(x.ctx, x.shard, x.batch)
	x.batch, x.size = next, 0
	return err
}

// land proposes a batch and waits until it is applied. Errors: actors.ErrBusy if it has to be decided again.
func land(ctx context.Context, l *shardactor.Shard, b *journal.Batch) error {
	got := make(chan journal.Result, 1)
	if err := l.Propose(b, func(r journal.Result) { got <- r }); err != nil {
		return err
	}
	select {
	case r := <-got:
		return landed(r)
	case <-ctx.Done():
		return ctx.Err()
	}
}

// purge has every replica of the entity's shard remove from its files what was deleted in the shard before. Errors: ErrBusy while the entity
// has effects that are not answered, and those of wait.
func (n *Node) purge(ctx context.Context, r id.Ref) error {
	shard, known := n.Config().Shard(r)
	if !known {
		return n.notHereError(r)
	}
	l := n.shards[shard].Load()
	if l == nil {
		_, err := n.wait(ctx, actors.Request{Kind: actors.Purge, Shard: shard, Target: r, Inner: true})
		return err
	}
	got := make(chan error, 1)
	n.purgeHere(l, r, func(err error) { got <- err })
	select {
	case err := <-got:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (n *Node) servePurge(l *shardactor.Shard, r actors.Request) error {
	n.purgeHere(l, r.Target, func(err error) { r.Done(actors.Response{Err: err}) })
	return nil
}

// purgeHere writes a batch that erases nothing. It is an erasure nevertheless, after which the replicas purge their files.
func (n *Node) purgeHere(l *shardactor.Shard, r id.Ref, done func(error)) {
	n.loaders.Do(func() {
		state, err := n.journal.Load(l.Lease.Shard, r, entityactor.HeadSeq)
		if err != nil || n.unanswered(state.Effects, nil) {
			done(actors.ErrBusy)
			return
		}
		b := &journal.Batch{Shard: l.Lease.Shard, Entity: id.Ref{Kind: id.Shard}, Epoch: l.Term, Erased: []journal.Event{{Seq: 1}}}
		err = l.Propose(b, func(r journal.Result) { done(landed(r)) })
		if err != nil {
			done(actors.ErrBusy)
		}
	})
}

// landed returns ErrBusy unless the batch was applied.
func landed(r journal.Result) error {
	if r.Outcome != journal.Applied {
		return actors.ErrBusy
	}
	return nil
}
