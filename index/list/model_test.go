package list_test

import (
	"bytes"
	"cmp"
	"iter"
	"slices"
	"strings"

	"parley/cluster/feed"
	"parley/cluster/journal"
	centreconfig "parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/internal/zone"
)

// model is the log of some conversations, and the slow way to list them: each query replays all events of all conversations.
type model struct {
	log     map[id.ID][]journal.Event
	changes [id.MaxShards][]feed.Change
	now     int64 // of the last event
}

// firstIndex is the index of a log without events.
const firstIndex = 10

// write appends an event to a conversation and returns the change that the feed makes of it.
func (m *model) write(c id.ID, by event.Author, at int64, body *conv.Event) feed.Change {
	e := event.Event{Seq: uint64(len(m.log[c]) + 1), At: ms(at), By: by, Body: body}
	m.now = at
	return m.append(c, e)
}

func (m *model) append(c id.ID, e event.Event) feed.Change {
	data, err := event.Encode(&e)
	if err != nil {
		panic(err)
	}
	raw := journal.Event{Seq: e.Seq, Data: data}
	m.log[c] = append(m.log[c], raw)
	shard := shardOf(c)
	change := feed.Change{Index: firstIndex + uint64(len(m.changes[shard])) + 1, Entity: ref(c), Events: []journal.Event{raw}}
	m.changes[shard] = append(m.changes[shard], change)
	return change
}

func ref(c id.ID) id.Ref     { return id.Ref{Kind: id.Conversation, ID: c} }
func shardOf(c id.ID) uint16 { return id.ShardOf(id.Conversation, c, id.MaxShards) }

// read replays a conversation.
func (m *model) read(c id.ID) (v *conv.View, agents []id.ID) {
	s := conversation.New()
	for _, raw := range m.log[c] {
		e, err := event.Decode(raw.Data, func() event.Message { return &conv.Event{} })
		if err != nil {
			panic(err)
		}
		s.Evolve(&e)
		if a := e.Body.(*conv.Event).GetAssigned(); a != nil {
			agents = append(agents, id.FromBytes(a.Agent))
		}
		if e.By.IsAgent() && e.Body.(*conv.Event).GetPosted() != nil {
			agents = append(agents, e.By.ID)
		}
	}
	v = s.View()
	v.Id = c.Bytes()
	return v, agents
}

// counts reports whether the figure of a query counts a conversation.
func (m *model) counts(c id.ID, q *listing.Query) bool {
	var waitsIn []byte
	wanted := func() bool { return waitsIn != nil && (q.Queue == nil || bytes.Equal(q.Queue, waitsIn)) }
	for _, raw := range m.log[c] {
		e, err := event.Decode(raw.Data, func() event.Message { return &conv.Event{} })
		if err != nil {
			panic(err)
		}
		switch b := e.Body.(*conv.Event); {
		case b.GetQueued() != nil:
			waitsIn = b.GetQueued().Queue
		case b.GetAssigned() != nil:
			return wanted() && (q.Figure == listing.Figure_ANSWERED || q.Figure == listing.Figure_LATE && b.GetAssigned().Late)
		case b.GetClosed().GetReason() == conv.CloseReason_MERGED:
			waitsIn = nil
		case b.GetResolved() != nil || b.GetClosed() != nil:
			if wanted() && (q.Figure == listing.Figure_ABANDONED || q.Figure == listing.Figure_LATE && b.GetClosed().GetLate()) {
				return true
			}
			waitsIn = nil
		}
	}
	return q.Figure == listing.Figure_LATE && wanted() && q.Now != 0 // these waits began at the time 0
}

// missed reports whether a conversation has recorded a missed target.
func (m *model) missed(c id.ID) bool {
	var missed bool
	for _, raw := range m.log[c] {
		e, err := event.Decode(raw.Data, func() event.Message { return &conv.Event{} })
		if err != nil {
			panic(err)
		}
		b := e.Body.(*conv.Event)
		results := b.GetTargetsSet().GetResults()
		missed = missed || len(results) > 0 && results[0].Result == conv.Result_MISSED
	}
	return missed
}

// list returns all conversations that a query selects, in order and without a limit.
func (m *model) list(q *listing.Query) []*listing.Row {
	var rows []*listing.Row
	for c := range m.log {
		v, agents := m.read(c)
		viewer := id.FromBytes(q.Viewer)
		sees := slices.ContainsFunc(q.Queues, func(x []byte) bool { return bytes.Equal(x, v.Queue) })
		if q.Readable {
			place := &conv.View{Queue: v.Queue, Status: v.Status}
			if v.DeletedAt == 0 || !bytes.Equal(v.LastAgent, q.Viewer) { // of a deleted conversation only the queue counts
				place.LastAgent = v.LastAgent
			}
			sees = conversation.SeenBy(place, config, viewer)
		}
		owner, ended := v.Agent, v.Status == conv.Status_RESOLVED || v.Status == conv.Status_CLOSED
		if ended || conversation.Parked(v) {
			owner = v.LastAgent
		}
		sees = sees || q.Readable && config.SupervisesMember(viewer, id.FromBytes(owner))
		mine := bytes.Equal(owner, q.Viewer) || bytes.Equal(v.OfferedTo, q.Viewer)
		if ended {
			mine = slices.Contains(agents, viewer)
		}
		sees = sees || v.DeletedAt == 0 && (mine || slices.Contains(agents, viewer))
		deleted := q.Deleted == (v.DeletedAt != 0) && (!q.Deleted || v.DeletedAt/1000 >= (m.now-conversation.RestoreWithin.Milliseconds())/1000)
		if q.All {
			sees, deleted, mine = true, true, false
		}
		if q.EndedSince != 0 && (!ended || v.StartedAt+((v.EndedAt-v.StartedAt)/1000+1)*1000 <= q.EndedSince) {
			continue
		}
		if q.EndedBefore != 0 && v.StartedAt+(max(0, v.EndedAt-v.StartedAt)/1000+1)*1000 >= q.EndedBefore {
			continue
		}
		if !sees || q.Figure != 0 && !m.counts(c, q) || q.Figure == 0 && q.Queue != nil && !bytes.Equal(q.Queue, v.Queue) || q.Owner != nil && !bytes.Equal(q.Owner, owner) ||
			q.Owners != nil && !slices.ContainsFunc(q.Owners, func(o []byte) bool { return bytes.Equal(o, owner) }) ||
			q.Contact != nil && !bytes.Equal(q.Contact, v.Contact) || q.Status != 0 && q.Status != v.Status ||
			v.RatedAt < q.RatedSince || q.Score != 0 && q.Score != v.Score ||
			q.Abandoned && (!ended || v.AssignedAt != 0 || v.Kind != conv.Kind_KIND_LIVE) || q.Kind != nil && *q.Kind != v.Kind ||
			q.Unsent && int64(listing.UnsentUntil(v)) < m.now/1000 || q.Inbox != nil && !bytes.Equal(q.Inbox, v.Inbox) ||
			q.ReturnsTo != nil && (v.Status != conv.Status_NEW || !bytes.Equal(q.ReturnsTo, v.LastAgent)) ||
			v.StartedAt < q.Since || q.Until != 0 && v.StartedAt >= q.Until ||
			q.Ended != nil && *q.Ended != ended || q.Parked && !conversation.Parked(v) || !deleted || q.Style != 0 && q.Style != v.Style ||
			!strings.Contains(strings.ToLower(v.Name), strings.ToLower(q.Text)) || slices.ContainsFunc(q.Labels, func(l []byte) bool {
			return !slices.ContainsFunc(v.Labels, func(x []byte) bool { return bytes.Equal(x, l) })
		}) {
			continue
		}
		if q.Mine && !mine || q.Unassigned && (ended || owner != nil || v.Status == conv.Status_BOT) {
			continue
		}
		merged := v.CloseReason == conv.CloseReason_MERGED
		if q.Merged != nil && *q.Merged != merged || merged && (q.Abandoned || q.Figure == listing.Figure_ABANDONED) {
			continue
		}
		lacks := func(c *listing.Choices) bool {
			return !slices.Contains(c.Values, centreconfig.ValueOf(v.Attributes, c.Key).GetText())
		}
		if q.Commented && v.Comment == "" || slices.ContainsFunc(q.Choices, lacks) {
			continue
		}
		due := listing.Due(v, config, zone.OrUTC)
		if q.Channel != 0 && q.Channel != v.Channel || q.Priority != nil && *q.Priority != v.Rank.GetPriority() ||
			q.Sla != 0 && (due == 0 || due > q.Now) && (q.Sla == listing.Sla_OVERDUE || !m.missed(c)) {
			continue
		}
		row := &listing.Row{View: v, Owner: owner, Missed: m.missed(c), Rank: listing.TimesOf(v).Rank(q.Sort, 0)}
		if q.Column != 0 {
			row.Rank = -listing.TimesOf(v).Active
		}
		rows = append(rows, row)
	}
	slices.SortFunc(rows, func(a, b *listing.Row) int {
		n := cmp.Or(column(q, a.View, b.View), cmp.Compare(a.Rank, b.Rank), bytes.Compare(a.View.Id, b.View.Id))
		if q.Descending {
			return -n
		}
		return n
	})
	return rows
}

// column compares two conversations by the column of a query.
func column(q *listing.Query, a, b *conv.View) int {
	lasted := func(v *conv.View) int64 {
		end := v.EndedAt
		if !conversation.Ended(v) { // the random events also queue conversations that have ended
			end = q.Now
		}
		return max(0, end-v.StartedAt) / 1000
	}
	const unrated = 4
	byRating := cmp.Compare(cmp.Or(a.Score, unrated), cmp.Or(b.Score, unrated))
	switch q.Column {
	case listing.Column_RATING:
		return byRating
	case listing.Column_COMMENT:
		return cmp.Or(cmp.Compare(len(b.Comment), len(a.Comment)), byRating) // all comments are the same
	case listing.Column_NAME:
		return strings.Compare(a.Name, b.Name)
	case listing.Column_INBOX:
		return bytes.Compare(a.Inbox, b.Inbox)
	case listing.Column_STARTED:
		return cmp.Compare(a.StartedAt, b.StartedAt)
	case listing.Column_DURATION:
		return cmp.Compare(lasted(a), lasted(b))
	}
	return 0
}

// pinned is the model's log of one shard in the form in which the feed pins it.
type pinned struct {
	model *model
	shard uint16
}

func (p pinned) Index() uint64 { return firstIndex + uint64(len(p.model.changes[p.shard])) }

func (p pinned) Entities(id.Kind) iter.Seq2[id.Ref, error] {
	return func(yield func(id.Ref, error) bool) {
		for c := range p.model.log {
			if shardOf(c) == p.shard && !yield(ref(c), nil) {
				return
			}
		}
	}
}

func (p pinned) Events(e id.Ref, from uint64, _ int) ([]journal.Event, error) {
	return p.model.log[e.ID][from-1:], nil
}
