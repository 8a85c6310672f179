package actornode

import (
	"parley/actors"
	"parley/actors/shardactor"
	"parley/cluster/journal"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
)

// announceLeadership informs the other nodes that this node has started or stopped leading a shard.
func (n *Node) announceLeadership(l journal.Leadership) {
	switch p := n.options.Pushes; {
	case p == nil:
	case l.Open:
		p.Lead(l.Shard, l.Term)
	default:
		p.Lead(l.Shard, 0)
	}
}

// LocalShards serves requests of other nodes for shards that this node leads.
type LocalShards struct{ node *Node }

// LocalShards returns the shards that this node leads. The methods of the result never forward a request to another node.
func (n *Node) LocalShards() LocalShards { return LocalShards{n} }

// Shard returns the shard of an entity. Errors: ErrUnknownEntity (the entity does not exist), ErrBusy (the configuration is not
// known yet).
func (h LocalShards) Shard(r id.Ref) (uint16, error) {
	shard, ok := h.node.shardOf(r)
	switch {
	case ok:
		return shard, nil
	case h.node.configLoaded():
		return 0, entity.ErrUnknownEntity
	}
	return 0, actors.ErrBusy
}

// Leads returns the term in which this node leads a shard. ok is false if it does not lead the shard.
func (h LocalShards) Leads(shard uint16) (term uint64, ok bool) {
	if int(shard) >= len(h.node.shards) {
		return 0, false
	}
	if l := h.node.shards[shard].Load(); l != nil {
		return l.Term, true
	}
	return 0, false
}

// Listen follows an entity until cancel is called. If after is 0, it starts with the view. If this node does not lead the entity,
// Lost is called on another goroutine.
func (h LocalShards) Listen(target id.Ref, after uint64, to actors.Listener) (cancel func()) {
	return h.node.listen(target, shardactor.NewSubscription(to, after))
}

// Volatile sends v to the followers of a conversation.
func (h LocalShards) Volatile(conv id.ID, v actors.Volatile) {
	r := id.Ref{Kind: id.Conversation, ID: conv}
	if l := h.node.leaseOf(r); l != nil {
		l.Volatile(r, v)
	}
}

// Mark stores the marks of a conversation and sends them to its followers.
func (h LocalShards) Mark(conv id.ID, v actors.Volatile) {
	h.Volatile(conv, v)
	h.node.mark(conv, v)
}

// NodeLost tells the shards that the clients of another node may have lost their connections.
func (h LocalShards) NodeLost() {
	for i := range h.node.shards {
		if l := h.node.shards[i].Load(); l != nil {
			l.NoteInterruption()
		}
	}
}

// Beat receives the sessions of a shard that a gateway has listed.
func (h LocalShards) Beat(shard uint16, live []actors.SessionPair) {
	if int(shard) >= len(h.node.shards) {
		return
	}
	if l := h.node.shards[shard].Load(); l != nil {
		l.Beat(live)
	}
}

// DecodeEvents decodes events that were received from another node for a Listener. Errors: event.ErrBroken.
func (h LocalShards) DecodeEvents(k id.Kind, data [][]byte) (actors.EventBatch, error) {
	t := h.node.types[k]
	if t == nil {
		return actors.EventBatch{}, event.ErrBroken
	}
	return actors.DecodeEventBatch(data, t.Event)
}

// View decodes a view that was received from another node. Errors: event.ErrBroken.
func (h LocalShards) View(k id.Kind, data []byte) (event.Message, error) {
	switch v := h.node.emptyView(k); {
	case v != nil:
		return v, v.UnmarshalVT(data)
	case len(data) == 0:
		return nil, nil // a kind without views, such as org
	}
	return nil, event.ErrBroken
}
