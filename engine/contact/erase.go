package contact

import (
	"slices"

	"parley/engine/bans"
	"parley/engine/entity"
	"parley/engine/erasures"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/asd"
	"parley/engine/msg/ban"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/era"
	"parley/engine/setaside"
)

// erase erases the card and its conversations (T35). An agent's request is entered in the register, which has the customer's other records
// and older conversations erased by the cluster. The gateway checks that the agent sees all conversations.
//
// Errors: entity.ErrForbidden, entity.ErrClusterVersion.
func (s *State) erase(c *ctc.Erase, in entity.Input, env *entity.Env) (entity.Outcome, error) {
	now := env.Now.UnixMilli()
	switch {
	case env.ClusterVersion < 3:
		return entity.Outcome{}, entity.ErrClusterVersion
	case in.By == event.System && s.erasedAt >= c.At:
		return entity.Outcome{}, nil // what the card has since then is newer than the request
	case in.By == event.System:
		return s.erased(s.eraseSetAside(c.By, env), max(now, c.At), true, env), nil
	case !env.Config.Staff(in.By).Leads():
		return entity.Outcome{}, entity.ErrForbidden
	}
	entry := &era.Erasure{Contacts: [][]byte{env.Self.ID.Bytes()}, At: now, By: in.By.ID.Bytes(), Since: s.since}
	for _, m := range s.merged {
		entry.Contacts = append(entry.Contacts, m.Contact)
	}
	entry.Contacts = append(entry.Contacts, c.Entered...)
	out := s.erased(s.eraseSetAside(entry.By, env), now, true, env)
	out.Await = env.NextEffect + uint64(len(out.Effects))
	out.Effects = append(out.Effects, erasures.Record(entry))
	return out, nil
}

// eraseSetAside returns an outcome that erases the set-aside e-mail of the customer and of the card's address. Anybody
// can put any address on a card, so only those e-mails of the address are erased that the requester by sees.
func (s *State) eraseSetAside(by []byte, env *entity.Env) (out entity.Outcome) {
	if env.ClusterVersion < setaside.Since {
		return out
	}
	forget := &asd.Forget{Contacts: [][]byte{env.Self.ID.Bytes()}}
	switch {
	case s.email == "":
	case len(by) == 0 || env.Config.SeesAll(env.Config.Principal(id.FromBytes(by))):
		forget.Contacts = append(forget.Contacts, ByEmail(env.Derive, s.email).Bytes())
	default:
		forget.Unproven, forget.By = ByEmail(env.Derive, s.email).Bytes(), by
	}
	out.Effects = []entity.Send{{Target: setaside.All, Subject: env.Self.ID, Body: &asd.Command{Body: &asd.Command_Forget{Forget: forget}}}}
	return out
}

// forget removes a conversation or a merged record that was erased. A card that has neither left is erased too, because nobody could find it.
//
// Errors: entity.ErrForbidden.
func (s *State) forget(c *ctc.Forget, in entity.Input, env *entity.Env) (entity.Outcome, error) {
	switch {
	case in.By.IsStaff() || in.By.IsCustomer():
		return entity.Outcome{}, entity.ErrForbidden
	case s.find(id.FromBytes(c.Conversation)) == nil && s.mergedFrom(id.FromBytes(c.Contact)) == nil:
		return entity.Outcome{}, nil
	}
	remains := len(s.conversations)+len(s.merged) > 1
	// A restore can bring back a merge that was undone before the other record was erased.
	if c.OnRequest && remains {
		return s.separated(s.mergedFrom(id.FromBytes(c.Contact)), env), nil
	}
	forgotten := &ctc.Forget{Conversation: c.Conversation, Contact: c.Contact}
	out := wrote(&ctc.Event{Body: &ctc.Event_Forgotten{Forgotten: forgotten}})
	if remains {
		return out, nil
	}
	return s.erased(out, env.Now.UnixMilli(), false, env), nil
}

// applyForgotten keeps what the card has taken from a merged record: it belongs to this customer.
func (s *State) applyForgotten(e *ctc.Forget) {
	if i := s.indexOfMerged(id.FromBytes(e.Contact)); i >= 0 {
		s.merged = slices.Delete(slices.Clone(s.merged), i, i+1)
		return
	}
	s.drop(id.FromBytes(e.Conversation))
}

// hiddenSince is the cluster version that introduced ctc.Erase.HiddenFromPrograms.
const hiddenSince = 8

// hiddenFromPrograms reports whether the card has only conversations that webhooks and the event stream leave out.
// The event of the erasure records this, because an erased card no longer names its inboxes.
func (s *State) hiddenFromPrograms() bool {
	isShown := func(l *ctc.Line) bool { return !id.FromBytes(l.Inbox).HiddenFromPrograms() }
	return len(s.conversations) > 0 && !slices.ContainsFunc(s.conversations, isShown)
}

// erased adds the erasure of the card to an outcome. The state loses the text with the event, and the log by an effect.
func (s *State) erased(out entity.Outcome, at int64, onRequest bool, env *entity.Env) entity.Outcome {
	erased := &ctc.Erase{At: at, HiddenFromPrograms: env.ClusterVersion >= hiddenSince && s.hiddenFromPrograms()}
	out.Events = append(out.Events, entity.New{Body: &ctc.Event{Body: &ctc.Event_Erased{Erased: erased}}})
	for _, l := range s.conversations {
		out.Effects = append(out.Effects, toConversation(id.FromBytes(l.Conversation), &conv.Command{Body: &conv.Command_Erase{
			Erase: &conv.Erase{Why: conv.EraseWhy_WITH_CUSTOMER}}}))
	}
	for _, m := range s.merged { // they show this card's name, and after a restore the register may not name them
		out.Effects = append(out.Effects, follow(id.FromBytes(m.Contact), &ctc.Follow{}, env))
	}
	out.Effects = append(out.Effects, entity.Send{Target: bans.All, Subject: env.Self.ID,
		Body: &ban.Command{Body: &ban.Command_Erase{Erase: &ban.Same{Contacts: [][]byte{env.Self.ID.Bytes()}}}}})
	if s.into != nil {
		forget := &ctc.Forget{Contact: env.Self.ID.Bytes(), OnRequest: onRequest}
		out.Effects = append(out.Effects, entity.Send{Target: id.Ref{Kind: id.Contact, ID: id.FromBytes(s.into.Into)}, Subject: env.Self.ID,
			Body: &ctc.Command{Body: &ctc.Command_Forget{Forget: forget}}})
	}
	out.Effects = append(out.Effects, entity.Send{Target: id.Ref{Kind: id.Erasure, ID: env.Self.ID},
		Body: &entity.Erase{Upto: env.Seq + uint64(len(out.Events)), Reason: "with the customer"}})
	return out
}

// applyErased empties the card. Signed-in browsers stay so, and the secret of a card that has joined another one stays useless.
func (s *State) applyErased(at int64) {
	for _, l := range s.conversations {
		s.touch(id.FromBytes(l.Conversation))
	}
	s.trimReceived(at)
	*s = State{since: s.since, erasedAt: at, verified: s.verified, browsers: s.browsers, joined: s.joined, entered: s.entered,
		received: s.received, dirty: s.dirty, dirtyReceived: s.dirtyReceived}
}
