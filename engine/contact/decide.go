// Package contact implements the contact entity: it stores a customer's card and starts conversations. A contact has at most one
// open conversation per inbox.
package contact

import (
	"cmp"
	"slices"
	"strings"

	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/idn"
)

// identityOfEmail is the purpose from which the cluster derives the identity of a normalised address. It must never change.
const identityOfEmail = "identity:email"

// Decide handles a command or a verdict. It does not change the state.
//
// Errors: the sentinels of this package, what conversation.CheckPost returns, entity.ErrForbidden, entity.ErrInvalid,
// entity.ErrUnknownEntity, entity.ErrUnknownCommand.
func (s *State) Decide(in entity.Input, env *entity.Env) (entity.Outcome, error) {
	if c, _ := in.Body.(*ctc.Command); c.GetImport() != nil { // tells no conversation, because that could start rules
		return s.importCustomer(c.GetImport(), in, env)
	}
	out, err := s.decide(in, env)
	if err == nil {
		s.copyAttributes(&out, env)
	}
	return out, err
}

func (s *State) decide(in entity.Input, env *entity.Env) (entity.Outcome, error) {
	if in.Wake {
		return entity.Outcome{}, nil
	}
	if in.Answered != nil {
		return s.verdict(in.Answered, env)
	}
	cmd, ok := in.Body.(*ctc.Command)
	if !ok {
		return entity.Outcome{}, entity.ErrUnknownCommand
	}
	if s.since == 0 && !creates(cmd) {
		return entity.Outcome{}, entity.ErrUnknownEntity
	}
	switch c := cmd.Body.(type) {
	case *ctc.Command_Start:
		return s.start(c.Start, in, env)
	case *ctc.Command_Receive:
		return s.receive(c.Receive, in, env)
	case *ctc.Command_CreateTicket:
		return s.createTicket(c.CreateTicket, in, env)
	case *ctc.Command_Ended:
		return s.ended(c.Ended, in)
	case *ctc.Command_Resumed:
		return s.resumed(c.Resumed, in)
	case *ctc.Command_Update:
		return s.update(c.Update, in, env)
	case *ctc.Command_Put:
		return s.putUser(c.Put, in, env)
	case *ctc.Command_Label:
		return s.label(c.Label, in, env)
	case *ctc.Command_SetAttributes:
		return s.setAttributes(c.SetAttributes, in, env)
	case *ctc.Command_SignIn:
		return s.signIn(c.SignIn, in, env)
	case *ctc.Command_Join:
		return s.join(c.Join, in, env)
	case *ctc.Command_TakeOver:
		return s.takeOver(c.TakeOver, in, env)
	case *ctc.Command_Banned:
		return s.banned(c.Banned, in, env)
	case *ctc.Command_ClaimRating:
		return s.claimRating(c.ClaimRating, in, env)
	case *ctc.Command_NoteRating:
		return s.noteRating(c.NoteRating, in, env)
	case *ctc.Command_Merge:
		return s.merge(c.Merge, in, env)
	case *ctc.Command_Separate:
		return s.separate(c.Separate, in, env)
	case *ctc.Command_Follow:
		return s.follow(c.Follow, in, env)
	case *ctc.Command_Erase:
		return s.erase(c.Erase, in, env)
	case *ctc.Command_Forget:
		return s.forget(c.Forget, in, env)
	case *ctc.Command_EraseOutdated:
		return eraseOutdated(in, env)
	case *ctc.Command_SameAs:
		if in.By.Kind != event.Actor_ENTITY {
			return entity.Outcome{}, entity.ErrForbidden
		}
		return s.maybeSame(c.SameAs.Contacts, env), nil
	}
	return entity.Outcome{}, entity.ErrUnknownCommand
}

// ended records the end of a conversation, so that the next one in that inbox can start.
func (s *State) ended(c *ctc.Ended, in entity.Input) (entity.Outcome, error) {
	if in.By.Kind != event.Actor_ENTITY {
		return entity.Outcome{}, entity.ErrForbidden
	}
	l := s.find(id.FromBytes(c.Conversation))
	if l == nil || l.Ended {
		return entity.Outcome{}, nil
	}
	e := endedEvent(id.FromBytes(c.Conversation))
	e.GetConversationEnded().Merged = c.Merged
	return wrote(e), nil
}

// resumed records that a conversation is open again, because its merge was undone.
func (s *State) resumed(c *ctc.Resumed, in entity.Input) (entity.Outcome, error) {
	if in.By.Kind != event.Actor_ENTITY {
		return entity.Outcome{}, entity.ErrForbidden
	}
	if !s.find(id.FromBytes(c.Conversation)).GetEnded() {
		return entity.Outcome{}, nil
	}
	return wrote(&ctc.Event{Body: &ctc.Event_Resumed{Resumed: c}}), nil
}

// update handles an agent's changes to the card, and the e-mail address that a customer gives in the chat (F9). Empty fields remain
// unchanged. The open conversations get the new values.
//
// Errors: ErrNameInvalid, ErrEmailInvalid, ErrEmailRequired, entity.ErrForbidden.
func (s *State) update(c *ctc.Update, in entity.Input, env *entity.Env) (entity.Outcome, error) {
	own := in.By.IsCustomer() && in.By.ID == env.Self.ID && c.Name == "" && !s.emailProven
	switch {
	case !byStaff(in, env) && !own:
		return entity.Outcome{}, entity.ErrForbidden
	case own && strings.TrimSpace(c.Email) == "":
		return entity.Outcome{}, ErrEmailRequired
	}
	name, email, err := Clean(c.Name, c.Email)
	if err != nil {
		return entity.Outcome{}, err
	}
	if own && email == s.email {
		// A conversation from before the card got this address may have a mistyped one.
		out := s.confirm("", email, env)
		if env.ClusterVersion >= 3 {
			out.Effects = append(out.Effects, s.show(&conv.SetContact{Email: email}, s.name, email, env)...)
			s.awaitAddress(&out, env)
		}
		return out, nil
	}
	name, email = s.news(name, email)
	if name == "" && email == "" {
		return entity.Outcome{}, nil
	}
	out := wrote(&ctc.Event{Body: &ctc.Event_Updated{Updated: &ctc.Updated{Name: name, Email: email}}})
	link(&out, email, s.entered, env)
	if env.ClusterVersion < 3 {
		return out, nil
	}
	s.pass(&out, &ctc.Merge{Name: name, Email: email}, env)
	out.Effects = append(out.Effects, s.show(&conv.SetContact{Name: name, Email: email}, cmp.Or(name, s.name), cmp.Or(email, s.email), env)...)
	if own {
		s.awaitAddress(&out, env)
	}
	return out, nil
}

// awaitAddress makes the answer wait until the customer's present conversation has the address, so that a transcript
// which is requested next goes there. That is the newest open conversation, or else the newest one.
func (s *State) awaitAddress(out *entity.Outcome, env *entity.Env) {
	foundOpen := false
	for i, effect := range out.Effects {
		if effect.Target.Kind != id.Conversation {
			continue
		}
		open := !s.find(effect.Target.ID).GetEnded()
		if open || !foundOpen {
			out.Await, foundOpen = env.NextEffect+uint64(i), open
		}
	}
}

// maxRenamed is how many of the newest conversations get the new name of their customer.
const maxRenamed = 20

func byStaff(in entity.Input, env *entity.Env) bool { return env.Config.Staff(in.By) != nil }

// maybeSame records other cards with the e-mail address that was entered here. This is a hint for agents, not a proof that it is
// the same person.
func (s *State) maybeSame(contacts [][]byte, env *entity.Env) entity.Outcome {
	var fresh [][]byte
	for _, b := range contacts {
		c := id.FromBytes(b)
		known := c.IsZero() || c == env.Self.ID || slices.Contains(s.same, c) ||
			slices.ContainsFunc(fresh, func(f []byte) bool { return id.FromBytes(f) == c })
		if !known && len(s.same)+len(fresh) < maxSame {
			fresh = append(fresh, b)
		}
	}
	if len(fresh) == 0 {
		return entity.Outcome{}
	}
	return wrote(&ctc.Event{Body: &ctc.Event_MaybeSame{MaybeSame: &ctc.MaybeSame{Contacts: fresh}}})
}

// link informs the identity of an e-mail address that it belongs to this card. The identity's id is derived from the address, so
// it is the same on all nodes.
func link(out *entity.Outcome, email string, entered bool, env *entity.Env) {
	if email == "" {
		return
	}
	self := &idn.Link{Contact: env.Self.ID.Bytes()}
	command := &idn.Command{Body: &idn.Command_Link{Link: self}}
	if entered {
		command.Body = &idn.Command_Enter{Enter: self}
	}
	out.Effects = append(out.Effects, entity.Send{Target: Claimed(env.Derive, email), Subject: env.Self.ID, Body: command})
}

// Clean returns the normalised forms of a name and an e-mail address. Errors: ErrNameInvalid, ErrEmailInvalid.
func Clean(name, email string) (string, string, error) {
	name, err := cleanName(name)
	if err != nil {
		return "", "", err
	}
	email, err = NormaliseEmail(email)
	return name, email, err
}

// news returns the values that differ from the card. An unchanged value is returned as an empty string.
func (s *State) news(name, email string) (string, string) {
	if name == s.name {
		name = ""
	}
	if email == s.email {
		email = ""
	}
	return name, email
}

func wrote(events ...*ctc.Event) (out entity.Outcome) {
	for _, e := range events {
		out.Events = append(out.Events, entity.New{Body: e})
	}
	return out
}

func endedEvent(conversation id.ID) *ctc.Event {
	return &ctc.Event{Body: &ctc.Event_ConversationEnded{ConversationEnded: &ctc.ConversationEnded{Conversation: conversation.Bytes()}}}
}
