package routing

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
)

// Waiting is a conversation that waits in a queue. The queue stores its entry, and the distributor matches it with an agent. The
// entry is shared and must not be changed.
type Waiting struct {
	Conversation id.ID
	Queue        id.ID
	*que.Entry
	key sortKey
}

// Enqueued returns the conversation that an event has added to the queue.
func Enqueued(queue id.ID, e *que.Waiting) Waiting {
	return NewWaiting(queue, &que.Entry{Conversation: e.Conversation, N: e.N, Rank: e.Rank, Exclude: e.Exclude, Prefer: e.Prefer})
}

// NewWaiting returns the conversation of an entry of the queue.
func NewWaiting(queue id.ID, e *que.Entry) Waiting {
	return Waiting{Conversation: id.FromBytes(e.Conversation), Queue: queue, Entry: e, key: sortKeyOf(e.Rank)}
}

// WithOffer returns the conversation with an offer to an agent. It still waits, but it is not offered to anybody else.
func (w Waiting) WithOffer(o *que.OfferOut) Waiting {
	w.Entry = event.Clone(w.Entry)
	w.R, w.Agent = o.R, o.Agent
	return w
}

// Offered reports whether there is an open offer of the conversation.
func (w *Waiting) Offered() bool { return len(w.R) > 0 }

func (w *Waiting) ticket() bool { return w.Rank.GetTicket() }

// withheld reports whether the conversation is offered to nobody: agents pick it by hand, or its overflow is being decided.
func (w *Waiting) withheld() bool { return w.Rank.GetPullOnly() || w.Rank.GetWait().GetOverflowing() }

// lastAgent returns the agent for whom the conversation is kept at a time (F64), or zero if there is none.
func (w *Waiting) lastAgent(now time.Time) id.ID {
	if wait := w.Rank.GetWait(); now.UnixMilli() < wait.GetLastAgentUntil() && !w.ticket() {
		return id.FromBytes(wait.LastAgent)
	}
	return id.ID{}
}

// waitsForRank reports whether the conversation still waits for agents of a better rank who have an open offer.
func (w *Waiting) waitsForRank(now time.Time) bool {
	return now.UnixMilli() < w.Rank.GetWait().GetRankUntil() && !w.ticket()
}

// Unattended reports whether an agent has the conversation and does not reply, so that it is offered to others (T20).
func (w *Waiting) Unattended() bool { return len(w.Rank.GetOwner()) > 0 }

// Aside reports whether nobody waits for an agent in a conversation of the queue: it is a ticket, or an agent has it.
func (w *Waiting) Aside() bool { return w.ticket() || w.Unattended() }

// excludes reports whether the agent is excluded at the given time, because the agent has the conversation or did not accept an earlier
// offer of it.
func (w *Waiting) excludes(agent id.ID, now time.Time) bool {
	if w.Unattended() && (id.FromBytes(w.Rank.Owner) == agent || slices.ContainsFunc(w.Rank.Participants, func(a []byte) bool { return id.FromBytes(a) == agent })) {
		return true
	}
	return w.passedOver(agent, now)
}

// passedOver reports whether the agent has recently declined or missed an offer of the conversation.
func (w *Waiting) passedOver(agent id.ID, now time.Time) bool {
	for _, e := range w.Exclude {
		if now.UnixMilli() < e.Until && id.FromBytes(e.Agent) == agent {
			return true
		}
	}
	return false
}

// Compare returns a negative number if w is served before o. It compares the ranks, then the ids, so that no two conversations
// are equal.
func (w *Waiting) Compare(o *Waiting) int {
	if c := w.key.compare(o.key); c != 0 {
		return c
	}
	return bytes.Compare(w.Conversation[:], o.Conversation[:])
}

// CompareRanks returns a negative number if a conversation of rank a is served before one of rank b, and 0 if the order depends
// on their ids.
func CompareRanks(a, b *conv.Rank) int { return sortKeyOf(a).compare(sortKeyOf(b)) }

// normalPriority is the priority of conversations that have none of their own (conv.Rank).
const normalPriority = 3

// sortKey is the part of a rank that determines the order of conversations (docs/internals/rules.md 3.2, rule 3). It is stored next to the
// entry, because a search among 100,000 conversations takes four times as long if each comparison follows pointers.
type sortKey struct {
	behind        int32 // 0 = at the head of the queue, 1 = behind it, 2 = the customer has left, 3 and more = tickets
	queuePriority int32 // 1 = first
	priority      int32 // 1 = first
	since         int64
}

func sortKeyOf(r *conv.Rank) sortKey {
	k := sortKey{behind: 1, queuePriority: r.GetQueuePriority(), priority: r.GetPriority(), since: r.GetSinceMs() - r.GetAheadMs()}
	if r.GetAway() {
		k.behind = 2
	} else if r.GetHead() && len(r.GetOwner()) == 0 { // one that an agent has is there by its age
		k.behind = 0
	}
	if r.GetTicket() {
		k.behind += 3
	}
	if k.priority <= 0 {
		k.priority = normalPriority
	}
	if r.GetWait().GetRaised() {
		k.queuePriority, k.priority = 1, 1
	}
	return k
}

func (k sortKey) compare(o sortKey) int {
	switch {
	case k.behind != o.behind:
		return cmp.Compare(k.behind, o.behind)
	case k.queuePriority != o.queuePriority:
		return cmp.Compare(k.queuePriority, o.queuePriority)
	case k.priority != o.priority:
		return cmp.Compare(k.priority, o.priority)
	}
	return cmp.Compare(k.since, o.since)
}
