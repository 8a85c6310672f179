package privacy

import (
	"slices"
	"time"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// This file masks the answers to e-mails that have forwarded messages of an erased conversation from the
// target of a merge. The log of the erased conversation names neither these e-mails nor their answers.

// maskAnswersToForwards masks only the answers of third parties. The target's customer has not got the
// forward, and may have written the same words.
func (r *redaction) maskAnswersToForwards(erased *erasedText) error {
	erased.forwards = map[id.ID]time.Time{}
	if err := r.findForwards(erased); err != nil {
		return err
	}
	for other := range erased.forwards {
		answers := func(e *event.Event) bool { return erased.answersForward(other, e) }
		_, err := r.maskQuotationsIn(id.Ref{Kind: id.Conversation, ID: other}, erased, answers)
		if ignoreUnknown(err) != nil {
			return err
		}
	}
	return nil
}

// answersForward reports whether an event of another conversation may answer such a forward.
func (t *erasedText) answersForward(other id.ID, e *event.Event) bool {
	since, forwarded := t.forwards[other]
	return forwarded && isEmail(e) && postedIn(e).Side.GetIncoming() && !e.At.Before(since)
}

// findForwards follows the merges of the erased conversation to their ends. From the first forward on, it
// also follows the answers, because a side conversation goes on elsewhere after a merge or the end.
func (r *redaction) findForwards(erased *erasedText) error {
	visited := map[id.ID]bool{}
	for next := slices.Clone(erased.targets); len(next) > 0; next = next[1:] {
		other := next[0]
		if visited[other] || other == r.source.ID {
			continue
		}
		visited[other] = true
		var copies []uint64 // the seqs of the messages that the erased conversation has passed on
		err := r.eraser.eachEvent(r.ctx, id.Ref{Kind: id.Conversation, ID: other}, func(e *event.Event) {
			if slices.Contains(id.ListFromBytes(postedIn(e).GetMergedFrom().GetPath()), r.source.ID) {
				copies = append(copies, e.Seq)
			}
			if r.forwardsErased(postedIn(e).GetSide(), copies) {
				erased.addForward(other, e.At)
			}
			further := appendTarget(nil, e)
			since, forwarded := erased.forwards[other]
			if forwarded && !e.At.Before(since) {
				body, _ := e.Body.(*conv.Event)
				if body.GetQuoted() != nil {
					further = append(further, id.FromBytes(body.GetQuoted().Conversation))
				}
				for _, c := range further {
					if erased.addForward(c, since) {
						visited[c] = false
					}
				}
			}
			next = append(next, further...)
		})
		if ignoreUnknown(err) != nil {
			return err
		}
	}
	delete(erased.forwards, r.source.ID)
	return nil
}

// forwardsErased reports whether an e-mail of a side conversation quotes a message of the erased
// conversation, or one of its copies. side may be nil.
func (r *redaction) forwardsErased(side *conv.Side, copies []uint64) bool {
	isOriginal := func(m *conv.MessageCopy) bool { return id.FromBytes(m.Conversation) == r.source.ID }
	isCopy := func(seq uint64) bool { return slices.Contains(copies, seq) }
	return slices.ContainsFunc(side.GetMergedMessages(), isOriginal) || slices.ContainsFunc(side.GetMessages(), isCopy)
}

// addForward keeps the earliest time for each conversation, and reports whether that has changed.
func (t *erasedText) addForward(other id.ID, at time.Time) bool {
	since, known := t.forwards[other]
	if known && !at.Before(since) {
		return false
	}
	t.forwards[other] = at
	return true
}
