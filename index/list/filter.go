package list

import (
	"bytes"
	"cmp"
	"math"
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/engine/spelling"
)

// filter is a query with the numbers of the index.
type filter struct {
	index        *Index
	viewer       id.ID
	self         uint32          // the viewer's number
	queues       map[uint32]bool // the viewer sees the conversations of these
	queue, owner uint32
	returnsTo    uint32
	owners       map[uint32]bool // nil = any
	inbox        uint32
	unsentAt     int64 // listed as unsent at that time, in seconds; 0 = all
	everything   bool  // without a viewer, and with deleted and erased conversations
	endedBefore  int64 // in milliseconds; 0 = no limit
	endedSince   int64 // likewise
	contact      id.ID
	status       conv.Status
	since, until int64
	abandoned    bool
	parked       bool
	kind         *conv.Kind // nil = both
	ratedSince   int64      // in seconds
	score        uint8
	commented    bool
	labels       []uint32
	ended        *bool // nil = both
	merged       *bool // nil = both
	deletedFor   int64 // deleted since then, in seconds; 0 = not deleted
	style        uint8
	channel      uint8
	priority     *int32 // nil = any
	sla          listing.Sla
	now          int64 // in milliseconds
	figure       figureFilter
	words        []word   // of the text
	attributes   [][]byte // as in the text
	choices      []choiceFilter
	sortsByText  bool
	sortsByInbox bool
	masked       bool // the viewer may not learn the addresses of customers

	onlyMine, onlyUnassigned bool

	config  *centre.Config  // from which the viewer's access was read; nil if the query names the queues
	seesAll bool            // by config, the viewer sees every queue
	members map[uint32]bool // of the teams that the viewer supervises, unless they see all queues anyway
	team    []term          // see teamTerms
}

// nobody is the number of an id that no conversation names.
const nobody = math.MaxUint32

func (x *Index) filter(q *listing.Query) filter {
	number := func(of []byte) uint32 {
		n, known := x.ids.known(id.FromBytes(of))
		if !known && len(of) > 0 {
			return nobody
		}
		return n
	}
	set := func(of [][]byte) map[uint32]bool {
		numbers := make(map[uint32]bool, len(of))
		for _, i := range of {
			numbers[number(i)] = true
		}
		return numbers
	}
	f := filter{
		index: x, viewer: id.FromBytes(q.Viewer), self: number(q.Viewer), queue: number(q.Queue), owner: number(q.Owner),
		contact: id.FromBytes(q.Contact), status: q.Status, since: q.Since, until: cmp.Or(q.Until, math.MaxInt64), abandoned: q.Abandoned, kind: q.Kind,
		ratedSince: q.RatedSince / 1000, score: uint8(q.Score), inbox: number(q.Inbox), everything: q.All, endedBefore: q.EndedBefore,
		ended: q.Ended, parked: q.Parked, returnsTo: number(q.ReturnsTo), style: uint8(q.Style), onlyMine: q.Mine, onlyUnassigned: q.Unassigned,
		sortsByText: q.Column == listing.Column_NAME || q.Column == listing.Column_EMAIL, sortsByInbox: q.Column == listing.Column_INBOX,
		channel: uint8(q.Channel), priority: q.Priority, sla: q.Sla, now: q.Now, endedSince: q.EndedSince,
		commented: q.Commented, merged: q.Merged,
	}
	if q.Figure != 0 {
		f.figure, f.queue = figureFilter{index: x, figure: q.Figure, queue: id.FromBytes(q.Queue), number: f.queue, now: q.Now}, 0
	}
	for _, l := range q.Labels {
		f.labels = append(f.labels, number(l))
	}
	if len(q.Owners) > 0 {
		f.owners = set(q.Owners)
	}
	if q.Unsent {
		f.unsentAt = x.opts.Now().Unix()
	}
	if q.Deleted {
		f.deletedFor = x.opts.Now().Add(-conversation.RestoreWithin).Unix()
	}
	for w := range strings.FieldsSeq(spelling.Search(q.Text)) {
		f.words = append(f.words, wordOf(w))
	}
	for _, a := range q.Attributes {
		f.attributes = append(f.attributes, attributeText(a))
	}
	for _, c := range q.Choices {
		f.choices = append(f.choices, newChoiceFilter(c))
	}
	f.masked = x.masks(q)
	if q.Readable && x.opts.Config != nil {
		f.config = x.opts.Config()
		f.seesAll = f.config.SeesEveryQueue(f.viewer)
		f.queues = set(seenQueues(f.config, f.viewer))
		f.members = set(supervised(f.config, f.viewer))
		delete(f.members, nobody)
	} else {
		f.queues = set(q.Queues)
	}
	return f
}

// lists reports whether the page consists of the viewer's own ended conversations (with mine), or of all.
func (f *filter) lists(mine bool) bool { return f.onlyMine == mine && !f.onlyUnassigned }

// needsText reports whether conversations are counted by their texts, or with lists whether they are listed by them.
func (f *filter) needsText(lists bool) bool {
	return len(f.words) > 0 || len(f.attributes) > 0 || len(f.choices) > 0 || f.sortsByText && lists
}

// activeIn returns when a matching conversation with at most this span was active last.
func (f *filter) activeIn(span int64) period {
	startedBefore := min(f.until, cmp.Or(f.endedBefore, math.MaxInt64))
	return period{max(clamp(f.since), clamp(f.ratedSince*1000)-span), clamp(startedBefore) + span}
}

// relation reports whether the viewer may read a conversation, and whether it is their own.
func (f *filter) relation(e *entry) (readable, mine bool) {
	if f.everything {
		return true, false
	}
	took := slices.Contains(e.agents, f.self)
	if mine = took; !e.ended() {
		mine = slices.Contains(e.present, f.self) || e.owner != 0 && e.owner == f.self
	}
	return f.deletedFor == 0 && (mine || took) || f.inScope(e), mine // of deleted conversations only queue and team count
}

// inScope reports whether the viewer may read a conversation because of its queue or its owner's team.
func (f *filter) inScope(e *entry) bool { return f.sees(e) || f.members[e.owner] }

func (f *filter) matchesStatus(s conv.Status) bool {
	return (f.status == 0 || f.status == s) && (f.ended == nil || *f.ended == hasEnded(s)) && (!f.parked || listing.IsParked(s))
}

func (f *filter) matchesOwner(n uint32) bool {
	return (f.owner == 0 || f.owner == n) && (f.owners == nil || f.owners[n])
}

func (f *filter) narrowsScopes() bool {
	return f.status != 0 || f.queue != 0 || f.inbox != 0 || f.style != 0 || f.channel != 0 || f.kind != nil
}

func (f *filter) matchesScope(e *entry) bool {
	return f.matchesStatus(e.status) && (f.queue == 0 || f.queue == e.queue) && (f.inbox == 0 || f.inbox == e.inbox) && (f.style == 0 || f.style == e.style) &&
		(f.channel == 0 || f.channel == e.channel) && (f.kind == nil || e.ticket == (*f.kind == conv.Kind_KIND_TICKET))
}

func (f *filter) matchesSLA(e *entry) bool {
	return f.sla == 0 || listing.Overdue(e.due, f.now) || f.sla == listing.Sla_BREACHED && e.missed
}

func (f *filter) matchesRating(e *entry) bool {
	return f.ratedSince <= int64(e.rated) &&
		(f.score == 0 || f.score == e.score) &&
		(!f.commented || e.commented)
}

// matches checks all but the text and the viewer. w is nil for a posting.
func (f *filter) matches(e *entry, w *firstWait) bool {
	return f.matchesScope(e) && f.matchesOwner(e.owner) && (f.contact.IsZero() || f.contact == e.contact) &&
		f.since <= e.times.Started && e.times.Started < f.until && f.matchesRating(e) &&
		(!f.abandoned || e.abandoned) && f.unsentAt <= int64(e.unsent) &&
		(f.returnsTo == 0 || f.returnsTo == e.returnsTo) && (f.merged == nil || *f.merged == e.merged) &&
		(f.everything || (e.deleted != 0) == (f.deletedFor != 0) && f.deletedFor <= int64(e.deleted)) &&
		(f.endedBefore == 0 || e.deleted != erased && e.times.Started+(int64(e.lasted)+1)*1000 < f.endedBefore) &&
		(f.endedSince == 0 || e.ended() && e.times.Started+(int64(e.lasted)+1)*1000 > f.endedSince) &&
		(f.priority == nil || *f.priority == int32(e.priority)) && f.matchesSLA(e) && containsAll(e.labels, f.labels) && f.figure.selects(e, w)
}

func containsAll(set, wanted []uint32) bool {
	for _, n := range wanted {
		if !slices.Contains(set, n) {
			return false
		}
	}
	return true
}

func (f *filter) matchesText(text []byte) bool {
	for _, c := range f.choices {
		if !c.matches(text) {
			return false
		}
	}
	return f.foundIn(text) && (!f.masked || len(f.words) == 0 || f.foundIn(maskedText(text)))
}

func (f *filter) foundIn(text []byte) bool {
	for _, a := range f.attributes {
		if !bytes.Contains(text, a) {
			return false
		}
	}
	for _, w := range f.words {
		if at := w.index(text); at < 0 || bytes.IndexByte(text[:at+len(w.bytes)], attributes) >= 0 {
			return false
		}
	}
	return true
}
