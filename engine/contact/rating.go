package contact

import (
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

// This file keeps the time at which the customer was last asked for a rating (F39).

var errAskedRecently = entity.Refuse(conversation.RatingAskedRecently, "the customer was asked for a rating recently")

// claimRating lets one conversation in an interval ask for a rating. The same conversation may
// claim again, because its request can be cancelled while the answer is on its way.
//
// Errors: errAskedRecently, those of noteRating.
func (s *State) claimRating(c *ctc.ClaimRating, in entity.Input, env *entity.Env) (entity.Outcome, error) {
	now, last := env.Now.UnixMilli(), s.ratingAskedAt(env)
	recent := last != 0 && c.IntervalMs != 0 && now < last+c.IntervalMs
	if recent && id.FromBytes(s.ratingAsked.Conversation) != in.By.ID {
		return entity.Outcome{}, errAskedRecently
	}
	return s.noteRating(&ctc.RatingAsked{Conversation: in.By.ID.Bytes(), At: now}, in, env)
}

// noteRating records a request unless a later one is known, and tells the customer's other records.
//
// Errors: entity.ErrForbidden, entity.ErrClusterVersion.
func (s *State) noteRating(c *ctc.RatingAsked, in entity.Input, env *entity.Env) (entity.Outcome, error) {
	switch {
	case in.By.Kind != event.Actor_ENTITY:
		return entity.Outcome{}, entity.ErrForbidden
	case env.ClusterVersion < conversation.RatingRequestSince:
		return entity.Outcome{}, entity.ErrClusterVersion
	case c.At <= s.ratingAskedAt(env) || env.TooFar(c.At, 0), s.erasedAt != 0 && s.empty():
		return entity.Outcome{}, nil
	}
	out := wrote(&ctc.Event{Body: &ctc.Event_RatingAsked{RatingAsked: c}})
	others := []id.ID{s.joined, id.FromBytes(s.into.GetInto())}
	for _, m := range s.merged {
		others = append(others, id.FromBytes(m.Contact))
	}
	for _, other := range others {
		if other != in.By.ID {
			shareRating(&out, c, other, env)
		}
	}
	return out, nil
}

// ratingAskedAt returns the time of the last request, or 0. One from a clock that was ahead is ignored.
func (s *State) ratingAskedAt(env *entity.Env) int64 {
	if env.TooFar(s.ratingAsked.GetAt(), 0) {
		return 0
	}
	return s.ratingAsked.GetAt()
}

// shareRating tells another record of a request, if both exist.
func shareRating(out *entity.Outcome, asked *ctc.RatingAsked, to id.ID, env *entity.Env) {
	if asked == nil || to.IsZero() {
		return
	}
	out.Effects = append(out.Effects, entity.Send{
		Target: id.Ref{Kind: id.Contact, ID: to}, Subject: env.Self.ID,
		Body: &ctc.Command{Body: &ctc.Command_NoteRating{NoteRating: asked}},
	})
}

// cancelRatings ends the requests for a rating in the closed conversations of a banned customer.
func (s *State) cancelRatings(out *entity.Outcome, env *entity.Env) {
	cancel := &conv.Command{Body: &conv.Command_CancelRating{
		CancelRating: &conv.RatingRequest{Reason: conversation.RatingBanned},
	}}
	for _, l := range s.newest() {
		mayBePlanned := env.Config.Inbox(id.FromBytes(l.Inbox)).GetRatingByEmail()
		if l.Ended && (mayBePlanned || s.ratingAsked != nil) {
			out.Effects = append(out.Effects, toConversation(id.FromBytes(l.Conversation), cancel))
		}
	}
}
