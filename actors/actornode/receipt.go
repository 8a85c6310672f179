package actornode

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/proto"

	"parley/actors"
	"parley/cluster/feed"
	"parley/engine/bans"
	"parley/engine/entity"
	"parley/engine/erasures"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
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
		Kind: id.Receipt, Command: func() event.Message { return &era.Complete{} },
		Do: func(ctx context.Context, _ id.Ref, _ uint64, _ entity.Send) (event.Message, error) {
			if err := n.complete(ctx); err != nil {
				return nil, errors.New(err.Error()) // a refusal would end the effect
			}
			return nil, nil
		},
		Retry: feed.Retry{Timeout: time.Minute, First: 500 * time.Millisecond, Most: 5 * time.Second, Deadline: 10 * 365 * 24 * time.Hour},
	}
}

// complete advances the pending erasures, and then records which nodes have purged the redacted ones. Every step can be repeated.
func (n *Node) complete(ctx context.Context) error {
	m, err := n.View(ctx, erasures.Register)
	if err != nil {
		return err
	}
	v := m.(*era.View)
	redacted, failed := n.redactAll(ctx, v.Pending)
	if len(redacted) > 0 {
		if err := n.Do(ctx, erasures.Register, &era.Command{Body: &era.Command_Redacted{Redacted: &era.Redacted{Erasures: redacted}}}); err != nil {
			return err
		}
		return n.complete(ctx)
	}
	if erasures.Purged(v.Head) {
		return failed
	}
	checked := &era.Checked{Seq: v.Head.Redacted}
	if n.options.Purges != nil {
		if checked.Done, checked.Waiting, err = n.options.Purges(ctx); err != nil {
			return err
		}
	}
	err = n.Do(ctx, erasures.Register, &era.Command{Body: &era.Command_Checked{Checked: checked}})
	return cmp.Or(failed, err, errIncomplete) // the next attempt sees whether erasures were recorded meanwhile
}

// redactWithin leaves time to record the other erasures if one takes long.
const redactWithin = 40 * time.Second

// redactAll returns the erasures that are redacted, and why the first of the others is not.
func (n *Node) redactAll(ctx context.Context, pending []*era.Erasure) (redacted []*era.Erasure, first error) {
	ctx, cancel := context.WithTimeout(ctx, redactWithin)
	defer cancel()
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
			first = err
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
	var records, unerased, erased []id.Ref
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
			// In a backup, the list may have the conversation under this customer because of a merge that was undone later.
			own := slices.ContainsFunc(e.Contacts, func(c []byte) bool { return bytes.Equal(c, v.Contact) })
			switch r := (id.Ref{Kind: id.Conversation, ID: id.FromBytes(v.Id)}); {
			case !own, v.ErasedAt == 0 && v.StartedAt > e.At:
				continue
			case v.ErasedAt == 0:
				unerased = append(unerased, r)
			default:
				erased = append(erased, r)
			}
			if v.ErasedAt == 0 || v.ErasedAt >= e.At {
				e.Conversations, e.Since = e.Conversations+1, min(e.Since, v.StartedAt)
			}
		}
	}
	if err := cmp.Or(n.eraseAll(ctx, eraseConversation(conv.EraseWhy_WITH_CUSTOMER), unerased...), n.eraseAll(ctx, nil, erased...)); err != nil {
		return err
	}
	return n.redacted(ctx, bans.All)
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

// eraseAtOnce is how many entities of one erasure are asked at a time.
const eraseAtOnce = 16

// eraseAll sends a command that erases to entities, or only asks how far they are if it is nil. One that fails does not hold up the others. Those
// that do not exist, as after a restore, count as erased. Errors: as redact.
func (n *Node) eraseAll(ctx context.Context, erase event.Message, all ...id.Ref) error {
	var group errgroup.Group
	group.SetLimit(eraseAtOnce)
	for _, r := range all {
		if ctx.Err() != nil {
			break
		}
		group.Go(func() (err error) {
			if erase != nil {
				err = n.Do(ctx, r, erase)
			}
			if err == nil {
				err = n.redacted(ctx, r)
			}
			if err != nil && !errors.Is(err, entity.ErrUnknownEntity) {
				return fmt.Errorf("%s: %w", r, err)
			}
			return nil
		})
	}
	return cmp.Or(group.Wait(), ctx.Err())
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
