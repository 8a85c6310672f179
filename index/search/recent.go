package search

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sort"
	"strings"
	"time"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/internal/cpushare"
)

const (
	// A search asks the feed for the latest changes unless another one has done so within catchUpEvery, and waits up to catchUpWait for them.
	catchUpEvery = time.Second
	catchUpWait  = 300 * time.Millisecond
	// draftWithin is the time after its start until which a search reads conversations that are not written. The next search continues.
	draftWithin = 800 * time.Millisecond
	// maxBacklog is the number of conversations that may wait for the writer and are still searched. A rebuild has more. Each of
	// the shards that a search asks for has an equal part.
	maxBacklog = 32768
	// For searchingFor after a search, a draft takes up to maxFed events of the feed. They stay until the next search or change, or until
	// the conversation is written.
	searchingFor = 5 * time.Second
	maxFed       = 32
)

// draft is what searches have read of a conversation whose changes are not written. It ends when they are.
type draft struct {
	// Guarded by Index.changes.
	changed time.Time       // of a change that is not read yet, or zero
	fed     []journal.Event // the latest that the feed has reported

	// Guarded by Index.drafting.
	dialogue *dialogue // without the messages, whose terms are in recent
	next     uint64    // the seq of the first event that is not read
	recent   *recent
}

// recent is the document of a draft. It is never modified, so searches use it without a lock.
type recent struct {
	record
	scope, language string
	// The terms of the messages, and those of everything else, see termList. Only the first list is continued when the conversation is.
	said, details string
}

// termList writes terms as one text, which takes a fraction of the memory of a set.
func termList(fields map[string]terms) string {
	var b strings.Builder
	for field, t := range fields {
		for _, term := range t.distinct() {
			b.WriteString("\n" + field + " " + term + "\r")
		}
	}
	return b.String()
}

func (r *recent) has(l lookup) bool {
	if len(l.field) > 1 && l.field != r.language { // the stems of another language
		return false
	}
	if !strings.Contains(r.details, l.term) && !strings.Contains(r.said, l.term) { // faster, because every entry begins alike
		return false
	}
	entry := "\n" + l.field + " " + l.term + "\r"
	if l.begins {
		entry = entry[:len(entry)-1]
	}
	return strings.Contains(r.details, entry) || strings.Contains(r.said, entry)
}

// touch tells a draft of a change. After an urgent one the conversation is read from its start, because it may have lost words. While people are
// searching, the draft keeps the events, which saves the next search a read of the log.
func (c *changes) touch(f feed.Change, w weight, now time.Time, searching bool) {
	d := c.drafts[f.Entity.ID]
	switch {
	case w == urgent:
		delete(c.drafts, f.Entity.ID)
		return
	case d == nil && searching && c.drafts != nil && w != irrelevant && f.Events[0].Seq == 1:
		d = &draft{}
		c.drafts[f.Entity.ID] = d
	case d == nil:
		return
	}
	if w != irrelevant && d.changed.IsZero() {
		d.changed = now
	}
	if searching && len(d.fed)+len(f.Events) <= maxFed {
		d.fed = append(d.fed, f.Events...)
	} else {
		d.fed = nil
	}
}

// release ends the drafts of the conversations that the writer has taken, once searches find them in the index.
func (c *changes) release() {
	for i := range c.drafts {
		_, lively := c.lively[i]
		if _, waits := c.waiting[i]; !lively && !waits {
			delete(c.drafts, i)
		}
	}
	c.taken = nil
}

// catchUp makes the feed report the changes that it is still gathering.
func (x *Index) catchUp(ctx context.Context) {
	now := x.opts.Now()
	x.changes.Lock()
	due := now.Sub(x.changes.caughtUp) >= catchUpEvery
	if due {
		x.changes.caughtUp = now
	}
	x.changes.Unlock()
	if due && x.opts.CatchUp != nil {
		ctx, cancel := context.WithTimeout(ctx, catchUpWait)
		defer cancel()
		x.opts.CatchUp(ctx)
	}
}

// pending is a conversation whose changes are not written.
type pending struct {
	*draft
	id    id.ID
	shard uint16
	since time.Time // the draft lacks the changes from then on; zero: it lacks none
}

// unwritten returns the conversations of some shards whose changes are not written, and gives each of them a draft.
func (x *Index) unwritten(shards []uint32) (all []pending) {
	for _, shard := range shards {
		x.change(uint16(shard), func(c *changes) {
			if c.drafts == nil {
				c.drafts = map[id.ID]*draft{}
			}
			add := func(i id.ID, since time.Time) {
				if c.drafts[i] == nil {
					c.drafts[i] = &draft{changed: since}
				}
			}
			for i, l := range c.lively {
				add(i, l.first)
			}
			if len(c.history)+len(c.waiting)+len(c.taken) <= maxBacklog/len(shards) {
				for _, i := range c.history {
					add(i, c.historySince)
				}
				for i := range c.waiting {
					add(i, c.since)
				}
				for i := range c.taken {
					add(i, c.writingSince)
				}
			}
			for i, d := range c.drafts {
				all = append(all, pending{draft: d, id: i, shard: uint16(shard), since: d.changed})
			}
		})
	}
	return all
}

// overlay has the documents that take the place of those in the index.
type overlay struct {
	documents map[id.ID]*recent
	ids       []string  // the keys of documents, in the order of their starts
	unread    int       // conversations with changes that are neither here nor in the index
	since     time.Time // the oldest of those changes
}

// startedBy returns the ids of the conversations that had begun at a time. A segment that was last active then has none of the others.
func (o *overlay) startedBy(at int64) []string {
	return o.ids[:sort.Search(len(o.ids), func(n int) bool { return o.documents[id.FromBytes([]byte(o.ids[n]))].started > at })]
}

func (o *overlay) languages() []string {
	all := map[string]bool{}
	for _, r := range o.documents {
		all[r.language] = true
	}
	delete(all, "")
	return slices.Collect(maps.Keys(all))
}

// overlay reads the changes that are not written from the log, until a deadline. Searches share what they have read, so each event is
// read once.
func (x *Index) overlay(ctx context.Context, shards []uint32, config *centre.Config, deadline time.Time) *overlay {
	select {
	case x.drafting <- struct{}{}:
	default: // the other search needs turns to finish
		cpushare.Wait(ctx, func() { x.drafting <- struct{}{} })
	}
	defer func() { <-x.drafting }()
	known, giveBack := x.spare.borrow()
	defer giveBack()
	all := x.unwritten(shards)
	o := &overlay{documents: make(map[id.ID]*recent, len(all))}
	keep := func(p pending) {
		if p.recent != nil {
			o.documents[p.id] = p.recent
		}
	}
	changed := all[:0]
	for _, p := range all {
		if keep(p); !p.since.IsZero() {
			changed = append(changed, p)
		}
	}
	slices.SortFunc(changed, func(a, b pending) int { return cmp.Compare(b.since.UnixNano(), a.since.UnixNano()) })
	for _, p := range changed {
		if cpushare.Yield(ctx) == nil && x.opts.Now().Before(deadline) {
			var fed []journal.Event
			x.change(p.shard, func(*changes) { fed, p.fed, p.changed = p.fed, nil, time.Time{} }) // first, so that a change during the reading is not lost
			if err := x.advance(p, fed, config, known); err == nil {
				keep(p)
				continue
			}
			x.change(p.shard, func(*changes) { p.changed = p.since }) // the writer reports such errors
		}
		o.unread, o.since = o.unread+1, p.since
	}
	for _, r := range slices.SortedFunc(maps.Values(o.documents), func(a, b *recent) int { return cmp.Compare(a.started, b.started) }) {
		o.ids = append(o.ids, string(r.id[:]))
	}
	return o
}

// unread returns the events that a draft lacks: those from the feed if they leave no gap, and otherwise those in the log.
func (x *Index) unread(p pending, fed []journal.Event) ([]journal.Event, error) {
	if len(fed) == 0 || fed[0].Seq > p.next {
		return x.opts.Events(p.shard, id.Ref{Kind: id.Conversation, ID: p.id}, p.next, 0)
	}
	next := p.next
	return slices.DeleteFunc(fed, func(e journal.Event) bool { // after an error the feed repeats events
		if e.Seq < next {
			return true
		}
		next = e.Seq + 1
		return false
	}), nil
}

// advance reads the new events of a conversation, and replaces the document of its draft.
func (x *Index) advance(p pending, fed []journal.Event, config *centre.Config, known vocabulary) error {
	said := ""
	if p.dialogue == nil {
		p.dialogue, p.next = newDialogue(p.id), 1
	} else if p.recent != nil {
		said = p.recent.said
	}
	d := p.dialogue
	events, err := x.unread(p, fed)
	if err == nil {
		err = d.follow(events, config)
	}
	if err != nil {
		p.dialogue, p.recent = nil, nil
		return err
	}
	speaks := language(d.view.Language)
	if said != "" && speaks != p.recent.language { // the earlier messages have other stems now
		p.dialogue = nil
		return x.advance(p, nil, config, known)
	}
	if len(events) > 0 {
		p.next = events[len(events)-1].Seq + 1
	}
	messages, details := newFields(speaks, known, d.messages), newFields(speaks, known, nil)
	details.addDetails(d)
	d.messages = nil
	// A message may have been deleted since its terms were added. The log shows that when a hit is checked (dialogue.lostText).
	p.recent = &recent{
		id: p.id, shard: p.shard, seq: uint32(d.view.Seq), scope: scope(d.view), language: speaks,
		said: said + termList(messages.byName()), details: termList(details.byName()),
	}
	if d.findable() {
		p.recent.started, p.recent.active = d.view.StartedAt, d.active()
	}
	return nil
}
