package list

import (
	"cmp"

	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/engine/synthetic"
	"parley/internal/zone"
)

// entry contains the fields by which a conversation is filtered and sorted.
type entry struct {
	id, contact  id.ID
	times        listing.Times
	queue, owner uint32   // numbers of the dictionary
	returnsTo    uint32   // likewise; of one that waits, the agent who had it last
	inbox        uint32   // likewise
	agents       []uint32 // all who took part
	present      []uint32 // those who take part now or are invited
	labels       []uint32
	lasted       uint32                // from the start to the end in seconds
	deleted      uint32                // unix time in seconds, 0 = not deleted
	seq          uint32                // of the last event
	rated        uint32                // unix time of the rating in seconds, 0 = none
	unsent       uint32                // see listing.UnsentUntil
	due          int64                 // see listing.Due
	waitsSince   int64                 // its age in the queue, in unix milliseconds; 0 = it does not wait
	counted      [figureCount][]uint32 // for each figure, the queues that have counted it
	status       conv.Status
	abandoned    bool
	ticket       bool
	missed       bool // it has recorded a missed target
	commented    bool // its rating has a comment
	merged       bool // it is merged into another conversation
	channel      uint8
	priority     uint8
	score        uint8 // of the rating
	style        uint8
}

func (e *entry) ended() bool { return hasEnded(e.status) }

func hasEnded(s conv.Status) bool { return s == conv.Status_RESOLVED || s == conv.Status_CLOSED }

// tracked is a conversation that has not ended, or has changed since the index was written.
type tracked struct {
	id       id.ID
	state    *conversation.State
	seq      uint64  // of the last event
	agents   []id.ID // who had it or wrote in it, sorted
	wait     firstWait
	missed   bool       // as in entry; the state keeps only the results of its present targets
	entry    entry      // as of the last look
	text     []byte     // likewise, see searchText
	row      *conv.View // likewise, made when a page first has it; shared with the callers of Query
	lostText bool       // since the last look

	policy   id.ID            // of its targets, as of the last look
	dueBasis listing.DueBasis // of entry.due

	places  []place // in the groups
	scanned uint64  // the last scan of the shard that has tested it

	posted *entry // by which it has postings, if it has changed after it was written
}

// apply applies an event. The entry is updated only when somebody asks for a list.
func (t *tracked) apply(e *event.Event) {
	if e.Seq <= t.seq {
		if e.IsTombstone() {
			t.forget()
		}
		return
	}
	t.state.Evolve(e)
	t.wait.apply(e)
	m, _ := e.Body.(*conv.Event)
	t.lostText = t.lostText || m.GetMessageDeleted() != nil || m.GetMessageRedacted() != nil
	for _, clock := range m.GetTargetsSet().GetResults() {
		t.missed = t.missed || clock.Result == conv.Result_MISSED
	}
	t.seq = e.Seq
	for _, a := range conversation.Participants(e) {
		t.agents = including(t.agents, a)
	}
}

// forget removes the text of the last message, because an erased message may be the last one.
func (t *tracked) forget() {
	var m conv.State
	if m.UnmarshalVT(t.state.Head()) != nil || m.Last == nil {
		return
	}
	m.Last = &conv.Posted{}
	head, err := m.MarshalVT()
	if err != nil {
		return
	}
	s := conversation.New()
	if s.LoadHead(head) == nil {
		t.state = s
	}
}

// refresh updates the entry.
func (t *tracked) refresh(x *Index) {
	v := t.state.View()
	t.entry = entry{
		id: t.id, contact: id.FromBytes(conversation.Customer(v).Contact), times: listing.TimesOf(v), status: v.Status,
		queue: x.ids.number(id.FromBytes(v.Queue)), owner: x.ids.number(id.FromBytes(listing.Owner(v))), agents: x.ids.numbers(t.agents), seq: uint32(t.seq),
		inbox: x.ids.number(id.FromBytes(v.Inbox)), abandoned: listing.Abandoned(v), ticket: v.Kind == conv.Kind_KIND_TICKET,
		rated: uint32(v.RatedAt / 1000), score: uint8(v.Score), style: uint8(v.Style), deleted: deletedAt(v), unsent: listing.UnsentUntil(v),
		present: x.ids.numbers(present(v)), labels: x.ids.numbers(id.ListFromBytes(v.Labels)), lasted: uint32(max(0, v.EndedAt-v.StartedAt) / 1000),
		missed: t.missed, channel: uint8(v.Channel), priority: uint8(v.Rank.GetPriority()),
		commented: v.Comment != "", merged: listing.IsMerged(v),
	}
	if v.Status == conv.Status_NEW {
		t.entry.returnsTo, t.entry.waitsSince = x.ids.number(id.FromBytes(v.LastAgent)), cmp.Or(v.Rank.GetSinceMs(), v.StartedAt)
	}
	if x.opts.Config != nil {
		config := x.opts.Config()
		t.entry.due = listing.Due(v, config, zone.OrUTC)
		t.policy = id.FromBytes(v.Targets.GetPolicy())
		t.dueBasis = listing.DueBasisOf(config, id.FromBytes(v.Queue), t.policy)
	}
	for n, queues := range t.wait.counted {
		t.entry.counted[n] = x.ids.numbers(queues)
	}
	if t.entry.merged { // an undo brings it back, as in the reports
		t.entry.counted[listing.Figure_ABANDONED-1] = nil
	}
	t.text, t.row = nil, nil
}

// searchText returns the result of textOf, which few queries need. The entry must be up to date.
func (t *tracked) searchText() []byte {
	if t.text == nil {
		t.text = textOf(t.state.View())
	}
	return t.text
}

// erased is the time of deletion of an erased conversation. It counts as deleted long ago, so no list has it.
const erased = 1

// unlisted is the time of deletion of the probe's conversation, and of a closed one of a load test. No list has them
// either, but a retention period finds them.
const unlisted = 2

// deletedAt returns when a conversation was deleted, in seconds.
func deletedAt(v *conv.View) uint32 {
	switch {
	case v.ErasedAt != 0:
		return erased
	case synthetic.IsProbe(id.FromBytes(v.Inbox)), id.FromBytes(v.Inbox).OfLoadTest() && v.Status == conv.Status_CLOSED:
		return unlisted
	}
	return uint32(v.DeletedAt / 1000)
}

// present returns who takes part beside the owner, is invited or has an offer.
func present(v *conv.View) (all []id.ID) {
	for _, i := range v.Invitations {
		all = append(all, id.FromBytes(i.Agent))
	}
	if len(v.OfferedTo) > 0 {
		all = append(all, id.FromBytes(v.OfferedTo))
	}
	return all
}
