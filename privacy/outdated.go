package privacy

import (
	"context"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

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
// that was undone. It compares no values: only the present copies of the others stay.

// copyHolder is what differs between cards and conversations.
type copyHolder struct {
	hasCopy  func(*event.Event) bool
	outdated func([]event.Event) []event.Event
	erase    event.Message
}

var copyHolders = map[id.Kind]copyHolder{
	id.Contact: {contact.HasCopy, contact.Outdated, &ctc.Command{
		Body: &ctc.Command_EraseOutdated{EraseOutdated: &conv.EraseOutdated{}},
	}},
	id.Conversation: {conversation.HasCopy, conversation.Outdated, &conv.Command{
		Body: &conv.Command_EraseOutdated{EraseOutdated: &conv.EraseOutdated{}},
	}},
}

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
			err = x.leaveMerge(ctx, records[i], links.into)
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
	into          id.ID // the record that it has followed last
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
		if followed != nil {
			links.into = id.FromBytes(followed.Into)
		}
	})
	return links, ignoreUnknown(err)
}

// leaveMerge ends the merge of an erased record. The record has done so itself, unless its customer
// had signed in as somebody else.
func (x *Eraser) leaveMerge(ctx context.Context, record id.Ref, into id.ID) error {
	if into.IsZero() {
		return nil
	}
	forget := &ctc.Forget{Contact: record.ID.Bytes(), OnRequest: true}
	command := &ctc.Command{Body: &ctc.Command_Forget{Forget: forget}}
	return x.eraseAll(ctx, command, id.Ref{Kind: id.Contact, ID: into})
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
	var group errgroup.Group
	group.SetLimit(eraseAtOnce)
	for _, r := range append(conversations, card) {
		group.Go(func() error { return ignoreUnknown(x.eraseOutdatedOf(ctx, r)) })
	}
	return group.Wait()
}

func mayReplaceCopy(e actors.PendingEffect) bool {
	return e.State != "parked" && (strings.HasPrefix(e.Target, id.Contact.Prefix()) ||
		strings.HasPrefix(e.Target, id.Conversation.Prefix()))
}

func (x *Eraser) eraseOutdatedOf(ctx context.Context, r id.Ref) error {
	if err := x.redacted(ctx, r); err != nil {
		return err
	}
	masked, err := x.outdated(ctx, r)
	if err != nil || len(masked) == 0 {
		return err
	}
	return x.eraseAll(ctx, copyHolders[r.Kind].erase, r)
}

// outdated returns the events of an entity that have outdated copies, without these.
func (x *Eraser) outdated(ctx context.Context, r id.Ref) ([]event.Event, error) {
	holder := copyHolders[r.Kind]
	var events []event.Event
	err := x.eachEvent(ctx, r, func(e *event.Event) {
		if !e.IsTombstone() && holder.hasCopy(e) {
			events = append(events, *e)
		}
	})
	return holder.outdated(events), err
}

// maskOutdated rewrites the events that have outdated copies.
func (r *redaction) maskOutdated() error {
	state, err := r.stored.Load()
	if err != nil {
		return err
	}
	masked, err := r.eraser.outdated(r.ctx, r.source)
	if err != nil {
		return err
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
