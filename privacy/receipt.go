package privacy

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
	"parley/engine/bans"
	"parley/engine/entity"
	"parley/engine/erasures"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/era"
	"parley/engine/setaside"
	"parley/index"
)

// errIncomplete has the effect repeated, because a step of an erasure is under way.
var errIncomplete = errors.New("privacy: erasures are not complete")

// receiptHandler returns the handler of the register's effect. It is repeated until all receipts are complete, which takes as long as a node is down.
func (x *Eraser) receiptHandler() actors.Handler {
	return actors.Handler{
		Kind: id.Receipt, Command: func() event.Message { return &era.Complete{} },
		Do: func(ctx context.Context, _ id.Ref, _ uint64, _ entity.Send) (event.Message, error) {
			if err := x.complete(ctx); err != nil {
				return nil, errors.New(err.Error()) // a refusal would end the effect
			}
			return nil, nil
		},
		Retry: actors.RetryPolicy{Timeout: time.Minute, First: 500 * time.Millisecond, Most: 5 * time.Second, Deadline: 10 * 365 * 24 * time.Hour},
	}
}

// complete advances the pending erasures, and then records which nodes have purged the redacted ones. Every step can be repeated.
func (x *Eraser) complete(ctx context.Context) error {
	m, err := x.node.View(ctx, erasures.Register)
	if err != nil {
		return err
	}
	v := m.(*era.View)
	redacted, failed := x.redactAll(ctx, v.Pending)
	if len(redacted) > 0 {
		if err := x.node.Do(ctx, erasures.Register, &era.Command{Body: &era.Command_Redacted{Redacted: &era.Redacted{Erasures: redacted}}}); err != nil {
			return err
		}
		return x.complete(ctx)
	}
	if erasures.Purged(v.Head) {
		return failed
	}
	checked := &era.Checked{Seq: v.Head.Redacted}
	if x.opts.Purged != nil {
		if checked.Done, checked.Waiting, err = x.opts.Purged(ctx); err != nil {
			return err
		}
	}
	err = x.node.Do(ctx, erasures.Register, &era.Command{Body: &era.Command_Checked{Checked: checked}})
	return cmp.Or(failed, err, errIncomplete) // the next attempt sees whether erasures were recorded meanwhile
}

// redactWithin leaves time to record the other erasures if one takes long.
const redactWithin = 40 * time.Second

// redactAll returns the erasures that are redacted, and why the first of the others is not.
func (x *Eraser) redactAll(ctx context.Context, pending []*era.Erasure) (redacted []*era.Erasure, first error) {
	ctx, cancel := context.WithTimeout(ctx, redactWithin)
	defer cancel()
	errs := make([]error, len(pending))
	var all sync.WaitGroup
	for i, e := range pending {
		pending[i] = proto.CloneOf(e)
		all.Go(func() { errs[i] = x.redact(ctx, pending[i]) })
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
func (x *Eraser) redact(ctx context.Context, e *era.Erasure) error {
	if e.Redaction != nil {
		return x.completeRedaction(ctx, e)
	}
	if len(e.Contacts) == 0 {
		e.Conversations = 1
		return x.eraseAll(ctx, eraseConversation(e.Why), erasures.Target(e))
	}
	if err := x.addJoined(ctx, e); err != nil {
		return err
	}
	var records, unerased, erased []id.Ref
	for _, c := range e.Contacts {
		records = append(records, id.Ref{Kind: id.Contact, ID: id.FromBytes(c)})
	}
	// The records come first. Then no conversation begins with the customer's name any more, and the index has all that did.
	if err := x.eraseAll(ctx, &ctc.Command{Body: &ctc.Command_Erase{Erase: &ctc.Erase{At: e.At, By: e.By}}}, records...); err != nil {
		return err
	}
	for _, c := range e.Contacts {
		for v, err := range listing.All(&listing.Query{All: true, Contact: c}, func(q *listing.Query) (*listing.Page, bool) { return index.List.Ask(ctx, x.node, q) }) {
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
	if err := cmp.Or(x.eraseAll(ctx, eraseConversation(conv.EraseWhy_WITH_CUSTOMER), unerased...), x.eraseAll(ctx, nil, erased...)); err != nil {
		return err
	}
	if err := x.eraseCopies(ctx, records); err != nil {
		return err
	}
	if x.node.ClusterVersion() >= setaside.Since {
		return x.eraseAll(ctx, nil, bans.All, setaside.All)
	}
	return x.redacted(ctx, bans.All)
}

// historyPage is how many events are read at a time.
const historyPage = 1000

// eachEvent reads the log of an entity.
func (x *Eraser) eachEvent(ctx context.Context, r id.Ref, f func(*event.Event)) error {
	h := actors.History{Target: r, Limit: historyPage}
	for {
		events, err := x.node.History(ctx, h)
		if err != nil || len(events) == 0 {
			return err
		}
		for i := range events {
			f(&events[i])
		}
		h.After = events[len(events)-1].Seq
	}
}

// addJoined adds the anonymous records that the customer's record has taken over at a sign-in.
func (x *Eraser) addJoined(ctx context.Context, e *era.Erasure) error {
	return x.eachEvent(ctx, erasures.Target(e), func(stored *event.Event) {
		body, _ := stored.Body.(*ctc.Event)
		from := body.GetTakenOver().GetFrom()
		known := slices.ContainsFunc(e.Contacts, func(c []byte) bool { return bytes.Equal(c, from) })
		if len(from) > 0 && !known {
			e.Contacts = append(e.Contacts, from)
		}
	})
}

func eraseConversation(why conv.EraseWhy) *conv.Command {
	return &conv.Command{Body: &conv.Command_Erase{Erase: &conv.Erase{Why: why}}}
}

// eraseAtOnce is how many entities of one erasure are asked at a time.
const eraseAtOnce = 16

// eraseAll sends a command that erases to entities, or only asks how far they are if it is nil. One that fails does not hold up the others. Those
// that do not exist, as after a restore, count as erased. Errors: as redact.
func (x *Eraser) eraseAll(ctx context.Context, erase event.Message, all ...id.Ref) error {
	var group errgroup.Group
	group.SetLimit(eraseAtOnce)
	for _, r := range all {
		if ctx.Err() != nil {
			break
		}
		group.Go(func() (err error) {
			if erase != nil {
				err = x.node.Do(ctx, r, erase)
			}
			if err == nil {
				err = x.redacted(ctx, r)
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
func (x *Eraser) redacted(ctx context.Context, r id.Ref) error {
	s, err := x.node.EntityStatus(ctx, r)
	switch {
	case errors.Is(err, entity.ErrUnknownEntity):
		return nil
	case slices.ContainsFunc(s.Effects, func(e actors.PendingEffect) bool { return strings.HasPrefix(e.Target, id.Erasure.Prefix()) }):
		return errIncomplete
	}
	return err
}
