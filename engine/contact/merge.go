package contact

import (
	"cmp"
	"slices"
	"time"

	"parley/engine/bans"
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ban"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

// Limits of merged records.
const (
	maxMerged = 20 // in one record
	undoFor   = 30 * 24 * time.Hour
)

// merge takes another record into this one (F80): from an agent, or later from that record, when its customer has told something new.
// The other record and its conversations stay as they are, and are told to show this one to agents.
//
// Errors: ErrSameContact, ErrMerged, ErrVerified, entity.ErrForbidden, entity.ErrInvalid, entity.ErrClusterVersion.
func (s *State) merge(c *ctc.Merge, in entity.Input, env *entity.Env) (entity.Outcome, error) {
	other := id.FromBytes(c.Contact)
	known := s.mergedFrom(other) != nil
	news := in.By == event.Entity(id.Ref{Kind: id.Contact, ID: other})
	switch {
	case news && !known:
		return entity.Outcome{}, nil // it was separated meanwhile
	case !news && !byStaff(in, env):
		return entity.Outcome{}, entity.ErrForbidden
	case env.ClusterVersion < 3:
		return entity.Outcome{}, entity.ErrClusterVersion
	case other.IsZero():
		return entity.Outcome{}, entity.Invalid("with")
	case other == env.Self.ID:
		return entity.Outcome{}, ErrSameContact
	case !s.joined.IsZero(), s.into != nil, !known && len(s.merged) >= maxMerged:
		return entity.Outcome{}, ErrMerged
	}
	var out entity.Outcome
	if news || !known {
		took := s.accept(c, news)
		if !news {
			took.Authority = conversation.RecordAuthority(env, in.By.ID)
		}
		out = wrote(&ctc.Event{Body: &ctc.Event_Merged{Merged: took}})
		if news && took.Name+took.Email != "" {
			out.Effects = s.show(&conv.SetContact{}, cmp.Or(took.Name, s.name), cmp.Or(took.Email, s.email), env)
		}
	}
	if !news {
		out.Await = env.NextEffect
		out.Effects = []entity.Send{follow(other, &ctc.Follow{Into: env.Self.ID.Bytes(), Name: cmp.Or(c.Name, s.name), Email: cmp.Or(c.Email, s.email), Asked: true}, env)}
	}
	return out, nil
}

// accept returns what this record takes: labels only as far as there is room, and no name that a customer gives later.
func (s *State) accept(c *ctc.Merge, news bool) *ctc.Merge {
	out := &ctc.Merge{Contact: c.Contact, Name: c.Name, Email: c.Email, Attributes: c.Attributes, Labels: &centre.LabelChange{Remove: c.Labels.GetRemove()}}
	if news && s.name != "" {
		out.Name = ""
	}
	if news && s.email != "" {
		out.Email = ""
	}
	room := centre.MaxLabels - len(s.labels)
	for _, l := range c.Labels.GetAdd() {
		if present := slices.Contains(s.labels, id.FromBytes(l)); present || room > 0 {
			out.Labels.Add = append(out.Labels.Add, l)
			if !present {
				room--
			}
		}
	}
	return out
}

// separate undoes a merge: for an agent within 30 days, and at any time with the merge of conversations for which
// it was made. That request goes to the merged record, which knows where it is now.
//
// Errors: ErrMergeOver, entity.ErrForbidden, entity.ErrUnknownEntity.
func (s *State) separate(c *ctc.Separate, in entity.Input, env *entity.Env) (entity.Outcome, error) {
	other := id.FromBytes(c.Contact)
	m := s.mergedFrom(other)
	byEntity := in.By.Kind == event.Actor_ENTITY
	switch {
	case byEntity && other == env.Self.ID && s.into != nil:
		leave := entity.Send{
			Target: id.Ref{Kind: id.Contact, ID: id.FromBytes(s.into.Into)}, Subject: env.Self.ID,
			Body: &ctc.Command{Body: &ctc.Command_Separate{Separate: c}},
		}
		return entity.Outcome{Effects: []entity.Send{leave}}, nil
	case byEntity && in.By.ID == other && m != nil:
		return s.separated(m, env), nil
	case byEntity && (other == env.Self.ID || other == in.By.ID):
		return entity.Outcome{}, nil // the records were separated meanwhile
	case !byStaff(in, env):
		return entity.Outcome{}, entity.ErrForbidden
	case m == nil:
		return entity.Outcome{}, entity.ErrUnknownEntity
	case env.Now.UnixMilli() > UndoUntil(m):
		return entity.Outcome{}, ErrMergeOver
	}
	out := s.separated(m, env)
	out.Await = env.NextEffect
	return out, nil
}

// separated ends a merge. The first effect tells the other record.
func (s *State) separated(m *ctc.Merged, env *entity.Env) entity.Outcome {
	out := wrote(&ctc.Event{Body: &ctc.Event_Separated{Separated: &ctc.Separate{Contact: m.Contact}}})
	out.Effects = []entity.Send{follow(id.FromBytes(m.Contact), &ctc.Follow{Asked: true}, env)}
	out.Effects = append(out.Effects, s.giveBack(m, env)...)
	return out
}

// UndoUntil returns until when a merge can be undone, in unix milliseconds.
func UndoUntil(m *ctc.Merged) int64 { return m.At + undoFor.Milliseconds() }

func follow(other id.ID, f *ctc.Follow, env *entity.Env) entity.Send {
	return entity.Send{Target: id.Ref{Kind: id.Contact, ID: other}, Subject: env.Self.ID, Body: &ctc.Command{Body: &ctc.Command_Follow{Follow: f}}}
}

// followed handles the answer to an agent's merge or its undoing. A record that refuses is separated again. Otherwise the conversations
// show what the record has become, and its ban holds for all of its parts.
func (s *State) followed(a *entity.Answered, f *ctc.Follow, env *entity.Env) entity.Outcome {
	other := a.Effect.Target.ID
	switch {
	case !f.Asked || a.Code == entity.CodeParked:
		return entity.Outcome{}
	case a.Code != "" && len(f.Into) > 0 && s.mergedFrom(other) != nil:
		return wrote(&ctc.Event{Body: &ctc.Event_Separated{Separated: &ctc.Separate{Contact: other.Bytes()}}})
	case a.Code != "":
		return entity.Outcome{}
	}
	out := entity.Outcome{Effects: s.show(&conv.SetContact{}, s.name, s.email, env)}
	all := [][]byte{env.Self.ID.Bytes()}
	for _, m := range s.merged {
		all = append(all, m.Contact)
	}
	out.Effects = append(out.Effects, same(all, env))
	if len(f.Into) == 0 {
		out.Effects = append(out.Effects, same([][]byte{other.Bytes()}, env))
	} else {
		shareRating(&out, s.ratingAsked, other, env)
	}
	return out
}

func same(contacts [][]byte, env *entity.Env) entity.Send {
	return entity.Send{Target: bans.All, Subject: env.Self.ID, Body: &ban.Command{Body: &ban.Command_Same{Same: &ban.Same{Contacts: contacts}}}}
}

// show tells the newest conversations, and the records that were merged into this one, how agents see the customer. set is what the
// conversations are told beside that.
func (s *State) show(set *conv.SetContact, name, email string, env *entity.Env) []entity.Send {
	set.Contact, set.Verified = env.Self.ID.Bytes(), s.verified
	switch {
	case len(s.merged) > 0:
		set.Record = &conv.Record{Contact: env.Self.ID.Bytes(), Name: name, Email: email}
	case s.into == nil:
		set.Record = &conv.Record{}
	}
	var out []entity.Send
	older := len(s.conversations) - len(s.newest())
	for i, l := range s.conversations {
		if i >= older || set.Email != "" && !l.Ended { // the answer to an old ticket must reach the new address
			out = append(out, setContact(l, set))
		}
	}
	for _, m := range s.merged {
		out = append(out, follow(id.FromBytes(m.Contact), &ctc.Follow{Into: env.Self.ID.Bytes(), Name: name, Email: email}, env))
	}
	return out
}

// newest returns the conversations that learn of a new name or address.
func (s *State) newest() []*ctc.Line {
	return s.conversations[max(0, len(s.conversations)-maxRenamed):]
}

// follow records into which other record this one was merged, and tells the conversations: all of them when that is another record.
//
// Errors: ErrMerged, ErrVerified, entity.ErrForbidden.
func (s *State) follow(c *ctc.Follow, in entity.Input, env *entity.Env) (entity.Outcome, error) {
	present := id.FromBytes(s.into.GetInto())
	begins := c.Asked && len(c.Into) > 0
	switch {
	case in.By.Kind != event.Actor_ENTITY:
		return entity.Outcome{}, entity.ErrForbidden
	case begins && s.verified:
		return entity.Outcome{}, ErrVerified
	case begins && (!s.joined.IsZero() || len(s.merged) > 0 || !present.IsZero() && present != in.By.ID):
		return entity.Outcome{}, ErrMerged
	case !begins && present != in.By.ID:
		return entity.Outcome{}, nil // it follows another record, or none
	}
	next := &ctc.Follow{Into: c.Into, Name: c.Name, Email: c.Email}
	if s.into != nil && id.FromBytes(c.Into) == present && c.Name == s.into.Name && c.Email == s.into.Email {
		return entity.Outcome{}, nil
	}
	next.Asked = id.FromBytes(next.Into) != present
	out := wrote(&ctc.Event{Body: &ctc.Event_Followed{Followed: next}})
	if next.Asked {
		shareRating(&out, s.ratingAsked, id.FromBytes(next.Into), env)
	}
	tell := s.conversations
	if len(next.Into) > 0 && !next.Asked {
		tell = s.newest()
	}
	for _, l := range tell {
		out.Effects = append(out.Effects, setContact(l, s.shownAs(next, env)))
	}
	return out, nil
}

// shownAs tells a conversation of this record that agents see it under another one.
func (s *State) shownAs(f *ctc.Follow, env *entity.Env) *conv.SetContact {
	return &conv.SetContact{Contact: env.Self.ID.Bytes(), Verified: s.verified, Record: &conv.Record{Contact: f.Into, Name: f.Name, Email: f.Email}}
}

// pass passes on what the customer has told to the record that agents see.
func (s *State) pass(out *entity.Outcome, m *ctc.Merge, env *entity.Env) {
	if s.into == nil {
		return
	}
	m.Contact = env.Self.ID.Bytes()
	out.Effects = append(out.Effects, entity.Send{Target: id.Ref{Kind: id.Contact, ID: id.FromBytes(s.into.Into)}, Subject: env.Self.ID,
		Body: &ctc.Command{Body: &ctc.Command_Merge{Merge: m}}})
}

func (s *State) mergedFrom(other id.ID) *ctc.Merged {
	if i := s.indexOfMerged(other); i >= 0 {
		return s.merged[i]
	}
	return nil
}

func (s *State) indexOfMerged(other id.ID) int {
	return slices.IndexFunc(s.merged, func(m *ctc.Merged) bool { return id.FromBytes(m.Contact) == other })
}
