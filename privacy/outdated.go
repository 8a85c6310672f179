package privacy

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"parley/actors"
	"parley/cluster/journal"
	"parley/engine/contact"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

// This file removes the copies that an erased customer has left with others by a merge of records
// that was undone. The other card's log has these values, so it is masked after its conversations.

// eraseCopies follows the merges of erased records. Errors: as redact.
func (x *Eraser) eraseCopies(ctx context.Context, erased []id.Ref) error {
	if x.node.ClusterVersion() < conversation.OutdatedSince {
		return nil
	}
	records := slices.Clone(erased)
	for i := 0; i < len(records); i++ {
		links, err := x.linksOf(ctx, records[i])
		if err != nil {
			return err
		}
		for _, other := range links.records {
			if !slices.Contains(records, other) {
				records = append(records, other)
			}
		}
		if i < len(erased) {
			err = x.leaveMerges(ctx, records[i], links.followed)
		} else {
			err = x.eraseOutdated(ctx, records[i], links.conversations)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// cardLinks is what the log of a card leads to.
type cardLinks struct {
	records       []id.Ref // that it was merged with, or has joined
	conversations []id.Ref
	followed      []id.Ref // into which it was merged
}

func (x *Eraser) linksOf(ctx context.Context, card id.Ref) (links cardLinks, _ error) {
	add := func(to *[]id.Ref, kind id.Kind, ids ...[]byte) {
		for _, b := range ids {
			if len(b) > 0 {
				*to = append(*to, id.Ref{Kind: kind, ID: id.FromBytes(b)})
			}
		}
	}
	err := x.eachEvent(ctx, card, func(e *event.Event) {
		body, _ := e.Body.(*ctc.Event)
		followed := body.GetFollowed()
		add(&links.records, id.Contact,
			body.GetMerged().GetContact(), followed.GetInto(), body.GetJoined().GetInto())
		add(&links.conversations, id.Conversation, body.GetStarting().GetConversation())
		for _, l := range body.GetTakenOver().GetConversations() {
			add(&links.conversations, id.Conversation, l.Conversation)
		}
		add(&links.followed, id.Contact, followed.GetInto())
	})
	return links, ignoreUnknown(err)
}

// leaveMerges ends the merges of an erased record. The record has done so itself, unless one of the
// two customers has signed in.
func (x *Eraser) leaveMerges(ctx context.Context, record id.Ref, followed []id.Ref) error {
	forget := &ctc.Forget{Contact: record.ID.Bytes(), OnRequest: true}
	command := &ctc.Command{Body: &ctc.Command_Forget{Forget: forget}}
	return x.eraseAll(ctx, command, slices.Compact(followed)...)
}

// eraseOutdated has the outdated copies removed from a card and its conversations.
func (x *Eraser) eraseOutdated(ctx context.Context, card id.Ref, conversations []id.Ref) error {
	status, err := x.node.EntityStatus(ctx, card)
	if err != nil {
		return ignoreUnknown(err)
	}
	if slices.ContainsFunc(status.Effects, mayReplaceCopy) {
		return errIncomplete
	}
	read := cards{}
	for _, r := range conversations {
		err = cmp.Or(err, x.eraseOutdatedOf(ctx, r, read))
	}
	if err != nil {
		return err
	}
	return x.eraseOutdatedOf(ctx, card, read)
}

func mayReplaceCopy(e actors.PendingEffect) bool {
	return e.State != "parked" && (strings.HasPrefix(e.Target, id.Contact.Prefix()) ||
		strings.HasPrefix(e.Target, id.Conversation.Prefix()))
}

func (x *Eraser) eraseOutdatedOf(ctx context.Context, r id.Ref, read cards) error {
	if err := x.redacted(ctx, r); err != nil {
		return err
	}
	masked, erase, err := x.outdated(ctx, r, read)
	if err != nil || len(masked) == 0 {
		return ignoreUnknown(err)
	}
	return x.eraseAll(ctx, erase, r)
}

// outdated returns the events of a card or a conversation that have outdated copies, without these,
// and the command that removes them.
func (x *Eraser) outdated(
	ctx context.Context, r id.Ref, read cards,
) ([]event.Event, event.Message, error) {
	if r.Kind == id.Contact {
		c, err := x.readCard(ctx, r.ID, read)
		if err != nil {
			return nil, nil, err
		}
		erase := &ctc.Command_EraseOutdated{EraseOutdated: &conv.EraseOutdated{}}
		return contact.Outdated(c.log, c.view), &ctc.Command{Body: erase}, nil
	}
	view, err := x.node.View(ctx, r)
	if err != nil || view.(*conv.View).ErasedAt != 0 {
		return nil, nil, err
	}
	var events []event.Event
	err = x.eachEvent(ctx, r, func(e *event.Event) {
		if conversation.HasCopy(e) {
			events = append(events, *e)
		}
	})
	if err != nil {
		return nil, nil, err
	}
	values, err := x.outdatedValues(ctx, events, read)
	if err != nil {
		return nil, nil, err
	}
	old := conversation.OutdatedIn(view.(*conv.View), values)
	if old.Inherited, err = x.outdatedInherited(ctx, events); err != nil {
		return nil, nil, err
	}
	erase := &conv.Command_EraseOutdated{EraseOutdated: old}
	return conversation.Outdated(events, old), &conv.Command{Body: erase}, nil
}

// outdatedValues returns the outdated values of all cards that a conversation has belonged to.
func (x *Eraser) outdatedValues(
	ctx context.Context, events []event.Event, read cards,
) (*conv.EraseOutdated, error) {
	var log []event.Event
	present := &ctc.View{}
	var last id.ID
	for _, e := range events {
		body, _ := e.Body.(*conv.Event)
		record := cmp.Or(
			id.FromBytes(body.GetStarted().GetContact()), id.FromBytes(body.GetContactSet().GetContact()), last)
		if record == last {
			continue
		}
		last = record
		c, err := x.readCard(ctx, record, read)
		if err != nil {
			return nil, err
		}
		log, present = append(log, c.log...), c.view
	}
	return contact.OutdatedValues(log, present), nil
}

// cards has the cards that one attempt has read.
type cards map[id.ID]*storedCard

type storedCard struct {
	log  []event.Event // without tombstones
	view *ctc.View
}

func (x *Eraser) readCard(ctx context.Context, record id.ID, read cards) (*storedCard, error) {
	if read[record] != nil {
		return read[record], nil
	}
	c, ref := &storedCard{}, id.Ref{Kind: id.Contact, ID: record}
	err := x.eachEvent(ctx, ref, func(e *event.Event) {
		if !e.IsTombstone() {
			c.log = append(c.log, *e)
		}
	})
	if err != nil {
		return nil, err
	}
	view, err := x.node.View(ctx, ref)
	if err != nil {
		return nil, err
	}
	c.view = view.(*ctc.View)
	read[record] = c
	return c, nil
}

// maskOutdated rewrites the events that have outdated copies.
func (r *redaction) maskOutdated() error {
	state, err := r.stored.Load()
	if err != nil {
		return err
	}
	masked, _, err := r.eraser.outdated(r.ctx, r.source, cards{})
	if err != nil {
		return ignoreUnknown(err)
	}
	r.batch = &journal.Batch{Version: state.Version}
	for part := range slices.Chunk(masked, erasedEvents) {
		for _, e := range part {
			r.passedBy(e.Cause.Ref)
			e.Erased = event.Masked
			data, err := event.Encode(&e)
			if err != nil {
				return err
			}
			r.batch.Erased = append(r.batch.Erased, journal.Event{Seq: e.Seq, Pub: e.Pub, Data: data})
		}
		// By the repeated event, the event stream tells the batch from a decision.
		r.batch.Erased = append(r.batch.Erased, r.batch.Erased[0])
		if err := r.propose(); err != nil {
			return err
		}
	}
	return nil
}
