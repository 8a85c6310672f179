// Package listing defines queries over all conversations: the order of their rows, and how the pages of several nodes are
// merged.
package listing

import (
	"bytes"
	"cmp"
	"math"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/rules"
)

// MaxLimit is the largest limit of a query.
const MaxLimit = 200

// CloneFor returns the same query for other shards.
func (x *Query) CloneFor(shards []uint32) *Query {
	q := proto.CloneOf(x)
	q.Shards = shards
	return q
}

// FieldsVersion counts the releases that added fields to Query. Older nodes ignore those that they do not know.
const FieldsVersion = 8

// MaxFilterValues is the largest number of values in a filter by one attribute, in lists and in reports.
// It has room for the 200 choices of an attribute, and for as many that were removed.
const MaxFilterValues = 400

// Understood reports whether a page of another node follows all fields of the query, apart from Parked and ReturnsTo, which Merge applies.
func (x *Query) Understood(p *Page) bool {
	newer := x.Column != 0 || x.Mine || x.Unassigned || x.Ended != nil || x.Deleted || len(x.Labels) > 0 || len(x.Attributes) > 0 || x.Style != 0 || x.Text != "" ||
		len(x.Inbox) > 0 || x.Unsent || x.All || x.EndedBefore != 0
	switch {
	case x.Commented || len(x.Choices) > 0 || x.Durations || x.GetMerged() || x.Column >= Column_RATING:
		return p.Version >= 8
	case x.EndedSince != 0:
		return p.Version >= 7
	case x.Channel != 0 || x.Priority != nil || x.Sla != 0 || x.Backlog || x.Column == Column_INBOX:
		return p.Version >= 6
	case len(x.Owners) > 0:
		return p.Version >= 4
	case x.Sort == Sort_FIRST_DUE:
		return p.Version >= 3
	case x.Figure != 0:
		return p.Version >= 2
	case newer:
		return p.Version >= 1
	}
	return true
}

// ByScopeOnly reports whether ended conversations are selected by nothing but queue, inbox, channel, kind, style and status, whose totals an index keeps.
func (x *Query) ByScopeOnly() bool {
	return proto.Equal(x, &Query{
		Queue: x.Queue, Inbox: x.Inbox, Channel: x.Channel, Kind: x.Kind, Style: x.Style, Viewer: x.Viewer, Queues: x.Queues, Readable: x.Readable,
		Status: x.Status, Ended: x.Ended, Mine: x.Mine, Unassigned: x.Unassigned,
		Sort: x.Sort, Column: x.Column, Descending: x.Descending, Now: x.Now, After: x.After, Limit: x.Limit, CountLimit: x.CountLimit, Shards: x.Shards,
		Backlog: x.Backlog, Durations: x.Durations,
	})
}

// SelectsEnded reports whether a resolved or closed conversation can match.
func (x *Query) SelectsEnded() bool {
	return !x.Parked && x.Sla != Sla_OVERDUE && (x.Status == 0 || x.Status == conv.Status_RESOLVED || x.Status == conv.Status_CLOSED) && (x.Ended == nil || *x.Ended)
}

// SortsByTime reports whether ended conversations are in the order of their start or of their last activity.
func (x *Query) SortsByTime() bool {
	return x.Column == Column_COLUMN_UNSET || x.Column == Column_STARTED || x.Column == Column_IDLE
}

// MayReadHistory reports whether the cost of the query can follow the number of ended conversations
// or of their events, and not the size of its page.
func (x *Query) MayReadHistory() bool {
	normal := x.Priority != nil && *x.Priority == 0
	withoutTerm := x.Text != "" || len(x.Attributes) > 0 || len(x.Choices) > 0 || x.Commented || normal
	return x.Durations || x.SelectsEnded() && (withoutTerm || !x.SortsByTime() || x.CountLimit == 0 && !x.ByScopeOnly())
}

// NeedsDue reports whether the answer depends on the times of targets.
func (x *Query) NeedsDue() bool { return x.Sort == Sort_FIRST_DUE || x.Sla != 0 || x.Backlog }

// unsentFor is how long a conversation whose replies could not be sent by e-mail or in its messaging channel is listed as unsent.
const unsentFor = 7 * 24 * time.Hour

// UnsentUntil returns until when a conversation is listed as unsent, in unix seconds; 0 = it is not.
func UnsentUntil(v *conv.View) uint32 {
	failedAt := v.MailFailedAt
	for _, d := range conversation.UndeliveredReplies(v) {
		failedAt = max(failedAt, d.PostedAt)
	}
	switch {
	case v.MailNext != 0:
		return math.MaxUint32
	case failedAt != 0:
		return uint32(time.UnixMilli(failedAt).Add(unsentFor).Unix())
	}
	return 0
}

// Compare orders two positions: by the column, by the rank, and then by the conversation.
func (x *Query) Compare(a, b *Position) int {
	n := 0 // not cmp.Or, which would compare all fields of every conversation of a list
	if len(a.Key)+len(b.Key) > 0 {
		n = bytes.Compare(a.Key, b.Key)
	}
	if n == 0 {
		n = cmp.Compare(a.Rank, b.Rank)
	}
	if n == 0 {
		n = bytes.Compare(a.Conversation, b.Conversation)
	}
	if x.Descending {
		return -n
	}
	return n
}

// Times are the times by which conversations are sorted, in unix milliseconds.
type Times struct {
	Started, Active int64 // Active is the time of the last public message
	Unanswered      int64 // since when the customer waits for an answer, 0 = the customer does not
}

// TimesOf reads the times of a conversation. Nobody answers a conversation that has ended or is parked.
func TimesOf(v *conv.View) Times {
	t := Times{Started: v.StartedAt, Active: max(v.StartedAt, v.LastAt)}
	if !conversation.Ended(v) && !conversation.Parked(v) {
		t.Unanswered = v.UnansweredSince
	}
	return t
}

// Owner is the agent to whom the conversation is assigned, or was when it ended; nil for none.
func Owner(v *conv.View) []byte {
	if conversation.Ended(v) || conversation.Parked(v) {
		return v.GetLastAgent()
	}
	return v.GetAgent()
}

// Abandoned reports whether a conversation ended before an agent had it. Tickets are never abandoned, nor are those that end with a bot
// or by a merge.
func Abandoned(v *conv.View) bool {
	return conversation.Ended(v) && !IsMerged(v) &&
		v.GetAssignedAt() == 0 && v.GetKind() == conv.Kind_KIND_LIVE && conversation.BotOf(v).IsZero()
}

// IsMerged reports whether a conversation has ended by a merge into another one.
func IsMerged(v *conv.View) bool { return v.GetCloseReason() == conv.CloseReason_MERGED }

// Due returns the earliest target of a conversation in unix milliseconds; 0 = none.
func Due(v *conv.View, c *centre.Config, zone func(string) *time.Location) int64 {
	reply, resolution := conversation.Clocks(v, c, zone)
	return min(cmp.Or(reply.Due, resolution.Due), cmp.Or(resolution.Due, reply.Due))
}

// DueBasis has the objects of the configuration that Due reads. They are replaced and never modified, so the result
// for a conversation holds as long as its basis is equal.
type DueBasis struct {
	settings *centre.Settings
	queue    *centre.Queue
	policy   *rules.Rule
}

// DueBasisOf returns the basis for a conversation with a queue and an SLA policy, which may be zero.
func DueBasisOf(c *centre.Config, queue, policy id.ID) DueBasis {
	return DueBasis{c.Settings, c.Queue(queue), c.ActiveRules().Rule(policy).Stored()}
}

// Overdue reports whether the time of a target has come, as the conversation itself decides it. due is 0 if there is none.
func Overdue(due, now int64) bool { return due != 0 && due <= now }

// Rank returns the position of a conversation in a sort: lower ranks come first. due is the result of Due.
func (t Times) Rank(s Sort, due int64) int64 {
	switch {
	case s == Sort_NEWEST_START:
		return -t.Started
	case s == Sort_NEWEST_ACTIVITY:
		return -t.Active
	case s == Sort_FIRST_DUE && due != 0:
		return due / 1000 // older nodes rank by seconds
	case s == Sort_OLDEST_UNANSWERED && t.Unanswered != 0:
		return t.Unanswered
	}
	return math.MaxInt64 - t.Active
}

// Position returns the place of a row, behind which the next page begins.
func (x *Row) Position() *Position {
	return &Position{Key: x.Key, Rank: x.Rank, Conversation: x.View.Id}
}

// Merge combines the pages of several nodes into one. A conversation that two nodes know, because its
// shard moved from one to the other, is listed once.
func Merge(q *Query, pages ...*Page) *Page {
	all, limit := &Page{}, int(q.Limit)
	for _, p := range pages {
		if (q.Parked || len(q.ReturnsTo) > 0) && p.Version < parkedVersion {
			p = filterOlder(q, p)
		}
		all.Rows = append(all.Rows, p.Rows...)
		all.Shards = append(all.Shards, p.Shards...)
		all.Backlog = append(all.Backlog, p.Backlog...)
		all.Total += p.Total
		all.More = all.More || p.More
		all.Mine, all.Unassigned, all.All = all.Mine+p.Mine, all.Unassigned+p.Unassigned, all.All+p.All
	}
	all.Backlog = mergeBacklog(all.Backlog)
	if most := uint64(q.CountLimit); most > 0 {
		all.Total, all.Mine, all.Unassigned, all.All = min(all.Total, most), min(all.Mine, most), min(all.Unassigned, most), min(all.All, most)
	}
	slices.SortFunc(all.Rows, func(a, b *Row) int {
		return q.Compare(a.Position(), b.Position())
	})
	all.Rows = slices.CompactFunc(all.Rows, func(a, b *Row) bool { return bytes.Equal(a.View.Id, b.View.Id) })
	if len(all.Rows) > limit {
		all.Rows, all.More = all.Rows[:limit:limit], true
	}
	return all
}
