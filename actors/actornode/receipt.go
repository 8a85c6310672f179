package actornode

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/actors"
	"parley/cluster/feed"
	"parley/engine/bans"
	"parley/engine/entity"
	"parley/engine/erasures"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/ban"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/era"
)

// Purges asks all nodes of the cluster whether their files may still contain text that was erased before the call. A node that does not
// answer is waiting. It may block.
type Purges func(ctx context.Context) (done, waiting []*era.Node, err error)

// errIncomplete has the effect repeated, because a step of an erasure is under way.
var errIncomplete = errors.New("actors: erasures are not complete")

// completer returns the handler of the register's effect. It is repeated until all receipts are complete, which takes as long as a node is down.
func (n *Node) completer() actors.Handler {
	return actors.Handler{
		Kind: id.Receipt, Command: func() event.Message { return &era.Complete{} }, Do: n.complete,
		Retry: feed.Retry{Timeout: time.Minute, First: 500 * time.Millisecond, Most: 5 * time.Second, Deadline: 10 * 365 * 24 * time.Hour},
	}
}

// complete advances the pending erasures, and then records which nodes have purged the redacted ones. Every step can be repeated.
func (n *Node) complete(ctx context.Context, _ id.Ref, _ uint64, _ entity.Send) (event.Message, error) {
	v, err := viewOf[*era.View](ctx, n, erasures.Register)
	if err != nil {
		return nil, err
	}
	var failed error
	if len(v.Pending) > 0 {
		var redacted []*era.Erasure
		if redacted, failed = n.redactAll(ctx, v.Pending); len(redacted) > 0 {
			if err := n.Do(ctx, erasures.Register, &era.Command{Body: &era.Command_Redacted{Redacted: &era.Redacted{Erasures: redacted}}}); err != nil {
				return nil, err
			}
			return n.complete(ctx, id.Ref{}, 0, entity.Send{})
		}
	}
	if erasures.Purged(v.Head) {
		return nil, failed
	}
	checked := &era.Checked{Seq: v.Head.Redacted}
	if n.options.Purges != nil {
		if checked.Done, checked.Waiting, err = n.options.Purges(ctx); err != nil {
			return nil, err
		}
	}
	err = n.Do(ctx, erasures.Register, &era.Command{Body: &era.Command_Checked{Checked: checked}})
	return nil, errors.Join(failed, err, errIncomplete) // the next attempt sees whether erasures were recorded meanwhile
}

// redactAll returns the erasures that are redacted, and why the first of the others is not.
func (n *Node) redactAll(ctx context.Context, pending []*era.Erasure) (redacted []*era.Erasure, first error) {
	errs := make([]error, len(pending))
	var all sync.WaitGroup
	for i, e := range pending {
		pending[i] = proto.CloneOf(e)
		all.Go(func() { errs[i] = n.redact(ctx, pending[i]) })
	}
	all.Wait()
	for i, err := range errs {
		if err == nil {
			redacted = append(redacted, pending[i])
		} else if first == nil {
			first = fmt.Errorf("%s: %w", erasures.Target(pending[i]), err)
		}
	}
	return redacted, first
}

// redact has all entities of an erasure erased, and adds to the entry what it has found. Errors: errIncomplete while some of them still have
// text in their events, and those of Do.
func (n *Node) redact(ctx context.Context, e *era.Erasure) error {
	if len(e.Contacts) == 0 {
		e.Conversations = 1
		return n.eraseAll(ctx, eraseConversation(e.Why), erasures.Target(e))
	}
	if err := n.addJoined(ctx, e); err != nil {
		return err
	}
	var records, conversations []id.Ref
	for _, c := range e.Contacts {
		records = append(records, id.Ref{Kind: id.Contact, ID: id.FromBytes(c)})
	}
	// The records come first. Then no conversation begins with the customer's name any more, and the index has all that did.
	if err := n.eraseAll(ctx, &ctc.Command{Body: &ctc.Command_Erase{Erase: &ctc.Erase{At: e.At}}}, records...); err != nil {
		return err
	}
	for _, c := range e.Contacts {
		for v, err := range listing.All(&listing.Query{All: true, Contact: c}, func(q *listing.Query) (*listing.Page, bool) { return n.List(ctx, q) }) {
			if err != nil {
				return err
			}
			if v.ErasedAt == 0 && v.StartedAt > e.At {
				continue
			}
			conversations = append(conversations, id.Ref{Kind: id.Conversation, ID: id.FromBytes(v.Id)})
			if v.ErasedAt == 0 || v.ErasedAt >= e.At {
				e.Conversations, e.Since = e.Conversations+1, min(e.Since, v.StartedAt)
			}
		}
	}
	if err := n.eraseAll(ctx, eraseConversation(conv.EraseWhy_WITH_CUSTOMER), conversations...); err != nil {
		return err
	}
	// Each command to the bans begins another erasure, so waiting for it cannot be left to the next attempt.
	if err := n.Do(ctx, bans.All, &ban.Command{Body: &ban.Command_Erase{Erase: &ban.Same{Contacts: e.Contacts}}}); err != nil {
		return err
	}
	return n.awaitRedacted(ctx, bans.All)
}

// addJoined adds the anonymous records that the customer's record has taken over at a sign-in.
func (n *Node) addJoined(ctx context.Context, e *era.Erasure) error {
	h := actors.History{Target: erasures.Target(e), Limit: maxHistory}
	for {
		events, err := n.History(ctx, h)
		if err != nil {
			return err
		}
		for i := range events {
			body, _ := events[i].Body.(*ctc.Event)
			from := body.GetTakenOver().GetFrom()
			if len(from) > 0 && !slices.ContainsFunc(e.Contacts, func(c []byte) bool { return bytes.Equal(c, from) }) {
				e.Contacts = append(e.Contacts, from)
			}
		}
		if len(events) < h.Limit {
			return nil
		}
		nextPage(&h, events)
	}
}

func eraseConversation(why conv.EraseWhy) *conv.Command {
	return &conv.Command{Body: &conv.Command_Erase{Erase: &conv.Erase{Why: why}}}
}

// eraseAll sends a command that erases to entities. Those that do not exist, as after a restore, count as erased. Errors: as redact.
func (n *Node) eraseAll(ctx context.Context, erase event.Message, all ...id.Ref) error {
	for _, r := range all {
		if err := n.Do(ctx, r, erase); err != nil && !errors.Is(err, entity.ErrUnknownEntity) {
			return err
		}
	}
	for _, r := range all {
		if err := n.redacted(ctx, r); err != nil {
			return err
		}
	}
	return nil
}

// redacted returns errIncomplete while the erasure of an entity's events is under way.
func (n *Node) redacted(ctx context.Context, r id.Ref) error {
	s, err := n.EntityStatus(ctx, r)
	switch {
	case errors.Is(err, entity.ErrUnknownEntity):
		return nil
	case slices.ContainsFunc(s.Effects, func(e actors.PendingEffect) bool { return strings.HasPrefix(e.Target, id.Erasure.Prefix()) }):
		return errIncomplete
	}
	return err
}

// awaitRedacted waits for the end of the erasure of an entity's events. Errors: those of EntityStatus.
func (n *Node) awaitRedacted(ctx context.Context, r id.Ref) error {
	again := time.NewTicker(200 * time.Millisecond)
	defer again.Stop()
	for {
		if err := n.redacted(ctx, r); !errors.Is(err, errIncomplete) {
			return err
		}
		select {
		case <-again.C:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// Do sends a command of the cluster itself and waits for the answer. Errors: a *entity.Refusal, the sentinels of actors, and those of ctx.
func (n *Node) Do(ctx context.Context, target id.Ref, body event.Message) error {
	got := make(chan actors.Answer, 1)
	n.Ask(actors.Ask{Target: target, By: event.System, Body: body, Done: func(a actors.Answer) { got <- a }})
	select {
	case a := <-got:
		if a.Refusal != nil {
			return a.Refusal
		}
		return a.Err
	case <-ctx.Done():
		return ctx.Err()
	}
}

func viewOf[V event.Message](ctx context.Context, n *Node, r id.Ref) (V, error) {
	m, err := n.View(ctx, r)
	v, _ := m.(V)
	return v, err
}
