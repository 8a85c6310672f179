package contact

import (
	"bytes"
	"cmp"
	"slices"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

// join hands an anonymous card over to the customer who has signed in with the same browser (F10). From then on the browser's
// former secret gives access to nothing. The order matters: the other card has the conversations before they learn their new
// contact, so that it knows them when they end.
//
// Errors: ErrSignedIn if the card has joined another customer, entity.ErrForbidden, entity.ErrInvalid, entity.ErrClusterVersion.
func (s *State) join(c *ctc.Join, in entity.Input, env *entity.Env) (entity.Outcome, error) {
	into := id.FromBytes(c.Into)
	switch {
	case !in.By.IsCustomer() || in.By.ID != env.Self.ID || s.verified:
		return entity.Outcome{}, entity.ErrForbidden
	case env.ClusterVersion < 3:
		return entity.Outcome{}, entity.ErrClusterVersion
	case into.IsZero() || into == env.Self.ID:
		return entity.Outcome{}, entity.ErrInvalid
	case !s.joined.IsZero() && s.joined != into:
		return entity.Outcome{}, ErrSignedIn
	}
	var out entity.Outcome
	if s.joined.IsZero() {
		out = wrote(&ctc.Event{Body: &ctc.Event_Joined{Joined: &ctc.Joined{Into: c.Into}}})
	}
	out.Await = env.NextEffect
	out.Effects = []entity.Send{s.handOver(into, env)}
	shareRating(&out, s.ratingAsked, into, env)
	return out, nil
}

// handOver sends everything that this card has to another one. The verdict on it is handled by handedOver.
func (s *State) handOver(to id.ID, env *entity.Env) entity.Send {
	return entity.Send{Target: id.Ref{Kind: id.Contact, ID: to}, Subject: env.Self.ID, Body: &ctc.Command{Body: &ctc.Command_TakeOver{TakeOver: &ctc.TakeOver{
		From: env.Self.ID.Bytes(), Name: s.name, Email: s.email, Conversations: slices.Clone(s.conversations),
		Labels: id.ListBytes(s.labels), Attributes: s.attributes, Merged: s.merged,
	}}}}
}

// handedOver tells the conversations of this card their new contact, and the records that were merged into it.
func (s *State) handedOver(a *entity.Answered, env *entity.Env) entity.Outcome {
	var out entity.Outcome
	var r ctc.Reply
	if a.Code != "" || r.UnmarshalVT(a.Reply) != nil {
		return out
	}
	for _, l := range s.conversations {
		out.Effects = append(out.Effects, setContact(l, &conv.SetContact{
			Contact: a.Effect.Target.ID.Bytes(), Name: r.Name, Email: r.Email, Verified: r.Verified,
		}))
	}
	for _, m := range s.merged {
		out.Effects = append(out.Effects, follow(id.FromBytes(m.Contact), &ctc.Follow{Into: a.Effect.Target.ID.Bytes(), Name: r.Name, Email: r.Email}, env))
	}
	return out
}

func setContact(l *ctc.Line, c *conv.SetContact) entity.Send {
	return toConversation(id.FromBytes(l.Conversation), &conv.Command{Body: &conv.Command_SetContact{SetContact: c}})
}

// takeOver adds what another card has. What this card has itself stays. A repetition changes nothing.
//
// Errors: entity.ErrForbidden.
func (s *State) takeOver(c *ctc.TakeOver, in entity.Input, env *entity.Env) (entity.Outcome, error) {
	if in.By.Kind != event.Actor_ENTITY || in.By.ID != id.FromBytes(c.From) {
		return entity.Outcome{}, entity.ErrForbidden
	}
	took := &ctc.TakeOver{From: c.From}
	if s.name == "" {
		took.Name = c.Name
	}
	if s.email == "" {
		took.Email = c.Email
	}
	for _, l := range c.Conversations {
		if s.find(id.FromBytes(l.Conversation)) == nil {
			took.Conversations = append(took.Conversations, l)
		}
	}
	for _, l := range c.Labels {
		if !slices.Contains(s.labels, id.FromBytes(l)) && len(s.labels)+len(took.Labels) < centre.MaxLabels {
			took.Labels = append(took.Labels, l)
		}
	}
	for _, v := range c.Attributes {
		if centre.ValueOf(s.attributes, v.Key) == nil {
			took.Attributes = append(took.Attributes, v)
		}
	}
	for _, m := range c.Merged {
		if s.mergedFrom(id.FromBytes(m.Contact)) == nil {
			took.Merged = append(took.Merged, m)
		}
	}
	reply := &ctc.Reply{Name: cmp.Or(s.name, took.Name), Email: cmp.Or(s.email, took.Email), Verified: s.verified}
	if took.Name+took.Email == "" && len(took.Conversations)+len(took.Labels)+len(took.Attributes)+len(took.Merged) == 0 && s.mergedFrom(in.By.ID) == nil {
		return entity.Outcome{Reply: reply}, nil
	}
	out := wrote(&ctc.Event{Body: &ctc.Event_TakenOver{TakenOver: took}})
	out.Reply = reply
	link(&out, took.Email, s.entered, env)
	return out, nil
}

func (s *State) applyTakenOver(e *ctc.TakeOver) {
	s.rename(e.Name, e.Email)
	for _, l := range e.Conversations {
		s.put(l)
		s.forgetOldest()
	}
	s.labels = (&centre.LabelChange{Add: e.Labels}).Apply(s.labels)
	s.attributes = (&centre.ValueChange{Values: e.Attributes}).Apply(s.attributes)
	s.merged = slices.DeleteFunc(append(slices.Clone(s.merged), e.Merged...), func(m *ctc.Merged) bool { return bytes.Equal(m.Contact, e.From) })
}
