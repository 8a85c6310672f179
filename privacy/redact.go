package privacy

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"parley/actors"
	"parley/actors/actornode"
	"parley/actors/entityactor"
	"parley/cluster/journal"
	"parley/engine/bans"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/asd"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/setaside"
)

// redactHandler returns the handler of the effects by which entities have the text of their events erased. Nobody else can give up an erasure,
// so it is repeated for a month before an operator has to retry it.
func (x *Eraser) redactHandler() actors.Handler {
	return actors.Handler{
		Kind: id.Erasure, Command: func() event.Message { return &entity.Erase{} }, Do: x.redactEvents,
		Retry: actors.RetryPolicy{Timeout: time.Minute, First: 250 * time.Millisecond, Most: 5 * time.Minute, Deadline: 30 * 24 * time.Hour},
	}
}

// errUnanswered delays the end of an erasure, because effects that are not answered may contain the text.
var errUnanswered = errors.New("privacy: the entity still waits for answers")

// redactEvents replaces the events of the source by tombstones, which keep who did what and when. What the entity wanted to send outside is not sent
// any more. Each batch makes all replicas remove everything from their files that was deleted in the entity before. The same happens to the
// entities from which the text came, because their effects contained it.
func (x *Eraser) redactEvents(ctx context.Context, source id.Ref, _ uint64, e entity.Send) (event.Message, error) {
	stored, err := x.node.Stored(source)
	if err != nil {
		return nil, err
	}
	if stored.Type.Redact == nil {
		return nil, entity.ErrUnknownCommand
	}
	r := redaction{ctx: ctx, eraser: x, stored: stored, source: source, order: e.Body.(*entity.Erase), passed: map[id.Ref]bool{}}
	for _, p := range r.order.Passed {
		r.passedBy(id.Ref{Kind: id.Kind(p.Kind), ID: id.FromBytes(p.Id)})
	}
	switch r.order.Reason {
	case event.Masked:
		err = r.maskMessage(r.order.Only[0])
	case event.Outdated:
		err = r.maskOutdated()
	default:
		err = r.writeTombstones()
	}
	if err != nil {
		return nil, fmt.Errorf("erase the text of %s: %w", source, err)
	}
	if !r.wrote { // an earlier attempt has written the tombstones, maybe before the last effect was answered
		if err := x.node.Purge(ctx, source, r.erasesUploads()); err != nil {
			return nil, err
		}
	}
	for ref := range r.passed {
		uploads := r.erasesUploads() || slices.Contains(r.notePath, ref.ID)
		if err := x.node.Purge(ctx, ref, uploads); err != nil {
			return nil, fmt.Errorf("erase the text of %s from the files of %s: %w", source, ref, err)
		}
	}
	return nil, nil
}

func (r *redaction) writeTombstones() error {
	if err := r.eraseQuotations(); err != nil {
		return err
	}
	unanswered, err := r.begin()
	if err == nil {
		err = r.events()
	}
	if err == nil && unanswered {
		err = errUnanswered
	}
	if err == nil {
		err = r.eraseRelayed()
	}
	if err == nil {
		err = r.eraseInherited()
	}
	if err == nil {
		err = r.updateContacts()
	}
	if err == nil {
		err = r.eraseSetAside()
	}
	return err
}

// updateContacts removes an erased conversation from the cards that have or had it. A card without conversations erases itself, and this erasure
// ends after that.
func (r *redaction) updateContacts() error {
	for ref := range r.passed {
		if r.source.Kind != id.Conversation || ref.Kind != id.Contact {
			continue
		}
		if err := r.eraser.eraseAll(r.ctx, &ctc.Command{Body: &ctc.Command_Forget{Forget: &ctc.Forget{Conversation: r.source.ID.Bytes()}}}, ref); err != nil {
			return fmt.Errorf("remove it from its card: %v", err) // a refusal would end the effect
		}
	}
	if r.source.Kind == id.Conversation {
		if err := r.eraser.redacted(r.ctx, bans.All); err != nil {
			return fmt.Errorf("wait for the bans: %v", err)
		}
	}
	return nil
}

// eraseSetAside erases the set-aside e-mails that answer an erased conversation, because they may quote it. They have a retention period of
// their own.
func (r *redaction) eraseSetAside() error {
	if r.source.Kind != id.Conversation || r.order.Reason == conversation.ErasedByRetention || r.eraser.node.ClusterVersion() < setaside.Since {
		return nil
	}
	forget := &asd.Command{Body: &asd.Command_Forget{Forget: &asd.Forget{Conversation: r.source.ID.Bytes()}}}
	if err := r.eraser.eraseAll(r.ctx, forget, setaside.All); err != nil {
		return fmt.Errorf("erase its set-aside e-mail: %v", err) // a refusal would end the effect
	}
	return nil
}

// redaction is one attempt to erase the text of an entity.
type redaction struct {
	ctx    context.Context
	eraser *Eraser
	stored *actornode.Stored
	source id.Ref
	order  *entity.Erase
	batch  *journal.Batch
	size   int
	wrote  bool
	passed map[id.Ref]bool // other entities whose effects may contain the text, and the files of their shards with them

	relayed  []*conv.Relayed // messages that are notes in the targets of its merges
	targets  []id.ID         // of its merges
	notePath []id.ID         // if it erases such a note: the conversations that have passed it on, with its files
}

// The most that one batch erases, and that is read at once. Tombstones are small.
const (
	erasedEvents = 200
	erasedBytes  = 100 << 10
)

// begin finishes the effects that leave the cluster, such as e-mails, and removes texts from stored answers and
// unsent uploads. It reports whether effects on other entities are not answered yet.
func (r *redaction) begin() (unanswered bool, err error) {
	state, err := r.stored.Load()
	if err != nil {
		return false, err
	}
	r.batch = &journal.Batch{Version: state.Version}
	for _, received := range state.Received {
		if answer, changed := entityactor.RedactAnswer(received.Answer, r.stored.Type); changed {
			received.Answer = answer
			r.batch.Received = append(r.batch.Received, received)
		}
	}
	r.batch.Finished, unanswered = r.stored.Pending(state.Effects)
	if unanswered || !r.erasesUploads() { // an effect may still copy an upload, so the next attempt removes it
		return unanswered, nil
	}
	uploads, err := r.stored.ExpireUploads(state)
	if uploads {
		r.batch.Files = append(r.batch.Files, journal.UploadsGone)
	}
	return false, err
}

// erasesUploads reports whether the files that no message references go too: those of the source, and
// of the closed conversations that have passed messages on to it. Somebody may be about to send one
// of the latter, so retention leaves them to the sweep, which has long removed any that it concerns.
func (r *redaction) erasesUploads() bool {
	whole := r.source.Kind == id.Conversation && r.order.Upto > 0
	return whole && r.order.Reason != conversation.ErasedByRetention
}

func (r *redaction) events() error {
	for _, seq := range r.order.Only {
		events, err := r.stored.Events(seq, 1)
		if err == nil && len(events) == 1 && events[0].Seq == seq {
			err = r.event(events[0])
		}
		if err != nil {
			return err
		}
	}
	for from := uint64(1); from <= r.order.Upto; {
		events, err := r.stored.Events(from, erasedEvents)
		if err != nil {
			return err
		}
		if len(events) == 0 {
			break
		}
		for _, e := range events {
			if from = e.Seq + 1; e.Seq > r.order.Upto {
				break
			}
			if err := r.event(e); err != nil {
				return err
			}
		}
	}
	return r.propose()
}

func (r *redaction) event(raw journal.Event) error {
	e, err := event.Decode(raw.Data, r.stored.Type.Event)
	if err != nil {
		return err
	}
	r.passedBy(e.Cause.Ref)
	r.noteRelay(&e)
	r.targets = appendTarget(r.targets, &e)
	if e.IsTombstone() {
		return nil
	}
	files := entityactor.GoneFiles(e.Body)
	r.stored.Type.Redact(e.Body)
	e.Erased = r.order.Reason
	data, err := event.Encode(&e)
	if err != nil {
		return err
	}
	if len(r.batch.Erased) >= erasedEvents || r.size >= erasedBytes {
		if err := r.propose(); err != nil {
			return err
		}
	}
	r.batch.Erased = append(r.batch.Erased, journal.Event{Seq: raw.Seq, Pub: raw.Pub, Data: data})
	r.batch.Files = append(r.batch.Files, files...)
	r.size += len(data) + len(files)*len(journal.FileMark{}.Hash)
	return nil
}

// passedBy notes an entity whose effects may have contained the text. The conversations of a contact are erased themselves.
func (r *redaction) passedBy(ref id.Ref) {
	if (ref.Kind == id.Contact || ref.Kind == id.Conversation && r.source.Kind == id.Conversation) && ref != r.source {
		r.passed[ref] = true
	}
}

// propose writes the collected tombstones and waits until they are applied.
func (r *redaction) propose() error {
	if len(r.batch.Erased)+len(r.batch.Finished)+len(r.batch.Received) == 0 {
		return nil
	}
	r.wrote = r.wrote || len(r.batch.Erased) > 0
	next := &journal.Batch{Version: r.batch.Version}
	err := r.stored.Commit(r.ctx, r.batch)
	r.batch, r.size = next, 0
	return err
}
