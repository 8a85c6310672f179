package actornode

import (
	"context"

	"parley/actors"
	"parley/actors/entityactor"
	"parley/actors/shardactor"
	"parley/actors/stages"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/internal/dispatch"
)

// View returns the committed view of an entity (conv.View, agt.View, que.Digest, ctc.View). It blocks, so it must not be
// called from Done or a Sink.
//
// Errors: *entity.Refusal not_found, those of package actors, and those of ctx.
func (n *Node) View(ctx context.Context, ref id.Ref) (event.Message, error) {
	type shown struct {
		view event.Message
		seq  uint64
		err  error
	}
	got := make(chan shown, 1)
	c := entityactor.ViewCall(entityactor.ClientCall, ref, n.now().Add(defaultWait), func(v event.Message, seq uint64, a actors.Answer) {
		err := a.Err
		if a.Refusal != nil {
			err = a.Refusal
		}
		got <- shown{v, seq, err}
	})
	read := actors.ViewReadOf(ctx)
	c.Read.Unconfirmed = read != nil && read.Unconfirmed
	timer, after := stages.BeginCall(ctx)
	defer timer.Enter(after)
	c.Timer = timer
	n.route(c)
	select {
	case s := <-got:
		if read != nil {
			read.Seq = s.seq
		}
		return s.view, s.err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// Subscribe follows an entity until cancel is called. The first call of the sink is Opened or Lost. It is made on another
// goroutine.
func (n *Node) Subscribe(target id.Ref, sink actors.Sink) (cancel func()) {
	if n.options.Pushes != nil {
		return n.options.Pushes.Subscribe(target, sink)
	}
	return n.listen(target, shardactor.NewSinkSubscription(sink))
}

// listen follows an entity of a shard that this node leads.
func (n *Node) listen(target id.Ref, sub *shardactor.Subscription) (cancel func()) {
	l := n.leaseOf(target)
	if l == nil {
		n.dispatcher.Go(dispatch.Func(func() { sub.Lost(n.notHereError(target)) }))
		return sub.Stop
	}
	l.Subscribe(target, sub)
	return func() {
		sub.Stop()
		l.Unsubscribe(target, sub)
	}
}

// notHereError returns the reason why this node has no shard actor for an entity: either the entity does not exist, or another
// node leads it.
func (n *Node) notHereError(r id.Ref) error {
	if _, ok := n.shardOf(r); !ok && n.configLoaded() {
		return entity.ErrUnknownEntity
	}
	return actors.ErrNotHere
}

// Volatile sends v to all followers of the conversation on all nodes. It is not logged.
func (n *Node) Volatile(conv id.ID, v actors.Volatile) {
	if p := n.remotePushes(id.Ref{Kind: id.Conversation, ID: conv}); p != nil {
		p.Volatile(conv, v)
		return
	}
	n.LocalShards().Volatile(conv, v)
}

// remotePushes returns the connection to the entities of other nodes, or nil if this node leads the entity or is the only node.
func (n *Node) remotePushes(r id.Ref) actors.Pushes {
	if n.options.Pushes == nil || n.leaseOf(r) != nil {
		return nil
	}
	return n.options.Pushes
}

// Beat receives the list of all connected sessions of a gateway every 5 s, and sends each leader the sessions of its shards.
func (n *Node) Beat(live []actors.SessionPair) {
	of := map[uint16][]actors.SessionPair{}
	for _, p := range live {
		if p == actors.TurnedAway {
			for shard := range n.Shards() {
				of[shard] = append(of[shard], p)
			}
		} else if shard, ok := n.shardOf(p.Entity); ok {
			of[shard] = append(of[shard], p)
		}
	}
	for shard, list := range of {
		if n.shards[shard].Load() == nil && n.options.Pushes != nil {
			n.options.Pushes.Beat(shard, list)
			continue
		}
		n.LocalShards().Beat(shard, list)
	}
}

// Mark stores how far v.By has received and read the conversation, and sends it to all followers. The marks of agents are seqs,
// and those of customers are public numbers. Marks that a leader has not written are sent again: by the followers to
// the next leader, and by clients that reconnect.
func (n *Node) Mark(conv id.ID, v actors.Volatile) {
	if p := n.remotePushes(id.Ref{Kind: id.Conversation, ID: conv}); p != nil {
		p.Mark(conv, v)
		return
	}
	n.LocalShards().Mark(conv, v)
}

// mark stores marks of a conversation that this node leads.
func (n *Node) mark(conv id.ID, v actors.Volatile) {
	delivered, seen := v.Delivered, v.Seen
	if v.By.IsCustomer() {
		delivered, seen = v.DeliveredPub, v.SeenPub
	}
	n.route(entityactor.MarkCall(conv, v.By, delivered, seen, n.now()))
}
