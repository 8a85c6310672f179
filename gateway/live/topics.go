package live

import (
	"bytes"
	"encoding/hex"
	"slices"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service/backend"
)

// topic is something that a change touches and that an answer depends on.
type topic struct {
	kind   topicKind
	entity id.Kind // of oneEntity
	id     id.ID
}

type topicKind uint8

const (
	anyGap     topicKind = iota // changes may have been missed
	gapInShard                  // see gapIn
	oneEntity
	anyConversation
	ofOwner // the conversations of an agent; likewise the next three
	ofParticipant
	ofContact
	ofQueue

	anyConfig
	oneObject     // an agent, a queue, a team or a label of the configuration
	membersOf     // any of the agents who serve a queue
	anyMembership // an agent has joined or left a queue
)

// gapIn returns the topic that is touched if changes of a shard may have been missed.
func gapIn(shard uint16) topic {
	return topic{kind: gapInShard, id: id.ID{byte(shard >> 8), byte(shard)}}
}

// batch has the topics that were touched. Those of entities have their changes, by which queries narrow them.
type batch map[topic][]*listing.Change

func (b batch) touch(kind topicKind, ids ...id.ID) {
	for _, i := range ids {
		b[topic{kind: kind, id: i}] = nil
	}
}

func (b batch) addGap(shard uint16) { b[gapIn(shard)], b[topic{kind: anyGap}] = nil, nil }

func (b batch) add(c *listing.Change) {
	entity := topic{oneEntity, id.Kind(c.Kind), id.FromBytes(c.Id)}
	b[entity] = append(b[entity], c)
	if id.Kind(c.Kind) != id.Conversation {
		return
	}
	under := func(kind topicKind, ids ...[]byte) {
		for _, i := range ids {
			t := topic{kind: kind, id: id.FromBytes(i)}
			b[t] = append(b[t], c)
		}
	}
	under(anyConversation, nil)
	under(ofOwner, c.Owner)
	under(ofContact, c.Contact)
	under(ofParticipant, c.Agents...)
	under(ofQueue, c.Queues...)
}

// dependencies say which changes may change an answer.
type dependencies struct {
	topics       map[topic]uint64 // for oneEntity the seq up to which the answer has its changes; otherwise 0
	list         *listing.Query   // if it was the only query to an index
	onlyRemovals bool
	ignoresMinor bool
	onlyRated    bool
	onlyConfig   bool
}

// dependenciesOf derives them from one read of a query.
func dependenciesOf(q *query, who *reader, read *backend.ReadSet, answer []byte) dependencies {
	cluster, viewer := q.registry.env.Backend, who.ID
	c := cluster.Config()
	d := dependencies{topics: map[topic]uint64{}, onlyRemovals: q.onlyRemovals, ignoresMinor: q.ignoresMinor, onlyRated: q.onlyRated}
	if d.onlyConfig = len(read.Entities)+len(read.Queries) == 0; len(read.Queries) > 0 {
		d.on(anyGap, nil)
	}
	for _, ref := range read.Entities {
		entity := topic{oneEntity, ref.Kind, ref.ID}
		if seq, twice := d.topics[entity]; !twice || ref.Seq < seq {
			d.topics[entity] = ref.Seq
		}
		d.topics[gapIn(id.ShardOf(ref.Kind, ref.ID, cluster.Shards()))] = 0
	}
	if len(read.Queries) == 1 {
		d.list, _ = read.Queries[0].(*listing.Query)
	}
	switch report, _ := q.body.(*protocol.Report); {
	case d.list != nil:
		d.onList(who, c)
	case report != nil && report.Metric == "satisfaction" && report.Team != "":
		team, _ := id.Parse(id.Team, report.Team) // an invalid one is refused, and has no members
		members := c.Teams[team].GetMembers()
		d.on(ofParticipant, members...)
		d.on(ofOwner, members...)
	case len(read.Queries) > 0:
		d.on(anyConversation, nil)
	}
	switch _, ofColleagues := q.body.(*protocol.ShortConfig); {
	case !q.byMention:
		d.on(anyConfig, nil)
	case ofColleagues:
		for _, m := range c.Agent(viewer).GetQueues() {
			d.on(membersOf, m.Queue)
		}
	case !q.onlyRemovals:
		d.onMentions([]byte(q.text))
		d.onMentions(answer)
	}
	return d
}

func (d *dependencies) on(kind topicKind, ids ...[]byte) {
	for _, i := range ids {
		d.topics[topic{kind: kind, id: id.FromBytes(i)}] = 0
	}
}

// onList adds topics of which each conversation of the list has at least one.
func (d *dependencies) onList(who *reader, c *centre.Config) {
	q, seesAll := d.list, c.SeesAll(c.Agent(who.ID))
	if q.SelectsEnded() && !seesAll && id.FromBytes(q.Owner) != who.ID {
		d.on(anyMembership, nil) // an ended conversation belongs to another queue when its owner leaves
	}
	switch {
	case len(q.Contact) > 0:
		d.on(ofContact, q.Contact)
	case len(q.Owner) > 0:
		d.on(ofOwner, q.Owner)
	case len(q.ReturnsTo) > 0:
		d.on(ofOwner, q.ReturnsTo)
	case len(q.Queue) > 0 && q.Figure == 0:
		d.on(ofQueue, q.Queue)
	case len(q.Owners) > 0:
		d.on(ofOwner, q.Owners...)
	case seesAll || c.Settings.GetOpenConversations():
		d.on(anyConversation, nil)
	default:
		d.on(ofParticipant, who.ID[:])
		d.on(ofOwner, who.ID[:])
		for _, t := range who.scope().topics {
			d.topics[t] = 0
		}
	}
}

// onMentions adds the objects of the configuration whose ids are in a JSON text.
func (d *dependencies) onMentions(text []byte) {
	const digits = 2 * len(id.ID{})
	for at := 0; ; at++ {
		next := bytes.IndexByte(text[at:], '_')
		if at += next; next < 0 || at+digits >= len(text) {
			return
		}
		for _, prefix := range mentionPrefixes {
			if !bytes.HasSuffix(text[:at], prefix) {
				continue
			}
			var i id.ID
			if _, err := hex.Decode(i[:], text[at+1:][:digits]); err == nil {
				d.on(oneObject, i[:])
			}
		}
	}
}

var mentionPrefixes = [][]byte{[]byte(id.Agent.Prefix()), []byte(id.Queue.Prefix()), []byte(id.Team.Prefix()), []byte(id.Label.Prefix())}

// touchedBy reports whether a batch may change the answer.
func (d *dependencies) touchedBy(b batch) bool {
	for t := range d.topics {
		if changes, touched := b[t]; touched && d.selectsAny(t, changes) {
			return true
		}
	}
	return false
}

// selectsAny reports whether the changes under one of the topics may change the answer.
func (d *dependencies) selectsAny(t topic, changes []*listing.Change) bool {
	return changes == nil || slices.ContainsFunc(changes, func(c *listing.Change) bool {
		switch {
		case d.onlyRemovals && !c.Removal, d.ignoresMinor && c.Minor:
			return false
		case t.kind == oneEntity: // changes arrive later than a read can see them
			return c.Removal || c.Seq == 0 || c.Seq > d.topics[t]
		case d.onlyRated:
			return c.Score != 0 || c.Removal
		}
		return d.list == nil || maySelect(d.list, c)
	})
}

// maySelect reports whether a list may show or count a conversation. It checks only the filters that a change has the fields for.
func maySelect(q *listing.Query, c *listing.Change) bool {
	ended := c.Status == conv.Status_RESOLVED || c.Status == conv.Status_CLOSED
	parked := c.Status == conv.Status_PENDING || c.Status == conv.Status_ON_HOLD || c.Status == conv.Status_SNOOZED
	return (q.Status == 0 || q.Status == c.Status) && (q.Ended == nil || *q.Ended == ended) && (!q.Parked || parked) &&
		(q.Kind == nil || c.Ticket == (*q.Kind == conv.Kind_KIND_TICKET)) && (q.All || q.Deleted == c.Deleted) && (!q.Unsent || c.Unsent) &&
		(q.Score == 0 || q.Score == c.Score)
}
