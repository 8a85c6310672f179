package contact

import (
	"bytes"
	"cmp"
	"errors"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/channel"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/identity"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/idn"
)

// start starts a conversation for the customer, or for a closed conversation whose customer has written again (T18); only that
// conversation may request the latter. The answer is sent when the new conversation has decided. A repeated key asks the same
// conversation again and receives the same answer.
//
// Errors: ErrOpen with the open conversation, ErrNameRequired, ErrEmailRequired, ErrNameInvalid, ErrEmailInvalid, ErrFormInvalid
// and ErrConsentRequired with the wrong fields, ErrUnknownInbox, those of conversation.CheckPost, entity.ErrForbidden, entity.ErrInvalid, and the refusals of the conversation.
func (s *State) start(c *ctc.Start, in entity.Input, env *entity.Env) (entity.Outcome, error) {
	after, key := id.FromBytes(c.After), id.FromBytes(c.Key)
	if err := mayStart(in, cmp.Or(after, id.FromBytes(c.Created.GetOrigin().GetConversation())), env); err != nil {
		return entity.Outcome{}, err
	}
	if in.Receipt != nil {
		return askAgain(id.FromBytes(in.Receipt), env), nil
	}
	out, err := s.startAfter(c, after, key, env)
	if err == nil && len(c.Conversation) == 0 && env.ClusterVersion >= 4 {
		out.Receipt = out.Effects[out.Await-env.NextEffect].Target.ID.Bytes()
	}
	return out, err
}

// askAgain asks a conversation for the answer to its start. The command has no message, so it cannot create the conversation.
func askAgain(conversation id.ID, env *entity.Env) entity.Outcome {
	again := &conv.Command{Body: &conv.Command_Start{Start: &conv.Start{Contact: env.Self.ID.Bytes()}}}
	return entity.Outcome{Effects: []entity.Send{toConversation(conversation, again)}, Await: env.NextEffect}
}

// startAfter is start for somebody who may do so.
func (s *State) startAfter(c *ctc.Start, after, key id.ID, env *entity.Env) (entity.Outcome, error) {
	inbox, err := checkStart(c, key, env)
	via := channel.Of(c.Message.GetVia())
	switch {
	case err != nil:
		return entity.Outcome{}, err
	case !s.joined.IsZero():
		return entity.Outcome{}, ErrSignedIn
	case c.Entered && env.ClusterVersion < identity.EnteredSince:
		return entity.Outcome{}, entity.ErrClusterVersion
	case inbox.VerifiedOnly && !s.verified && c.Created == nil && via.SignIn:
		return entity.Outcome{}, ErrIdentityRequired
	}
	f := s.fill(c, inbox, !after.IsZero() || !via.Form, env.Config)
	if s.verified { // what the site has signed is not replaced by what somebody types (F5)
		f.name, f.email = cmp.Or(s.name, f.name), cmp.Or(s.email, f.email)
	}
	if len(c.Conversation) > 0 {
		return s.becomeTicket(c, f, env)
	}
	if i := slices.IndexFunc(s.conversations, func(l *ctc.Line) bool { return repeats(c, key, l, env.Now) }); i >= 0 {
		return s.ask(entity.Outcome{}, id.FromBytes(s.conversations[i].Conversation), f, inbox, c, env), nil
	}
	free := c.Created != nil || via.Parallel
	open := slices.IndexFunc(s.conversations, func(l *ctc.Line) bool {
		return !l.Ended && !free && bytes.Equal(l.Inbox, c.Inbox) && id.FromBytes(l.Conversation) != after &&
			!slices.ContainsFunc(c.Beside, func(b []byte) bool { return bytes.Equal(b, l.Conversation) })
	})
	if open >= 0 {
		return entity.Outcome{}, ErrOpen.With(&ctc.Reply{Conversation: s.conversations[open].Conversation})
	}
	if err := f.refusal(); err != nil {
		return entity.Outcome{}, err
	}
	return s.begin(c, env.NewID(), after, f, inbox, env), nil
}

// textKeyLife is how long a key that a client has made from a text stands for one start. The client may use the text again later.
const textKeyLife = 24 * time.Hour

// repeats reports whether a start is the one that began a conversation. A UUIDv7 and the key of a received e-mail never stand for
// another start.
func repeats(c *ctc.Start, key id.ID, l *ctc.Line, now time.Time) bool {
	unique := key[6]>>4 == 7 || c.Message.GetVia() != ""
	return id.FromBytes(l.Key) == key && (unique || now.UnixMilli()-l.At <= textKeyLife.Milliseconds())
}

// begin records the start before the conversation is created.
func (s *State) begin(c *ctc.Start, conversation, after id.ID, f *filled, inbox *centre.Inbox, env *entity.Env) entity.Outcome {
	var out entity.Outcome
	if l := s.find(after); l != nil && !l.Ended {
		out = wrote(endedEvent(after)) // the conversation's own message about its end may not have arrived yet
	}
	newName, newEmail := s.news(f.name, f.email)
	if access := cardAccess(c); access != conv.CardAccess_CARD_ACCESS_EDIT && !s.empty() {
		newName = ""
		if s.email != "" || access == conv.CardAccess_CARD_ACCESS_NONE {
			newEmail = ""
		}
	}
	starting := &ctc.Starting{
		Conversation: conversation.Bytes(), Inbox: c.Inbox, Key: c.Key, Name: newName, Email: newEmail,
		Effect: env.NextEffect, After: c.After, Entered: c.Entered, Internal: c.Created.GetForSide(),
	}
	if env.ClusterVersion >= 3 {
		starting.Device, starting.Network = c.Device, c.Network
	}
	out.Events = append(out.Events, entity.New{Body: &ctc.Event{Body: &ctc.Event_Starting{Starting: starting}}})
	out = s.ask(out, conversation, f, inbox, c, env)
	link(&out, newEmail, s.entered || c.Entered, env)
	s.learn(&out, f, newName, newEmail, env)
	return out
}

// learn stores the answers that are about the customer, and passes on what is new. The caller stores name and e-mail address, and links the address.
func (s *State) learn(out *entity.Outcome, f *filled, newName, newEmail string, env *entity.Env) {
	if f.byCustomer {
		out.Events = append(out.Events, s.confirm(f.name, f.email, env).Events...)
	}
	change, _ := env.Config.Revalue(centre.Subject_CONTACT, s.attributes, &centre.ValueChange{Values: f.ofContact}, false)
	if change != nil {
		out.Events = append(out.Events, entity.New{Body: &ctc.Event{Body: &ctc.Event_AttributesSet{AttributesSet: change}}})
	}
	if newName != "" || newEmail != "" || change != nil {
		s.pass(out, &ctc.Merge{Name: newName, Email: newEmail, Attributes: change}, env)
	}
}

// ask sends the start to the conversation and waits for its verdict.
func (s *State) ask(out entity.Outcome, conversation id.ID, f *filled, inbox *centre.Inbox, c *ctc.Start, env *entity.Env) entity.Outcome {
	start := &conv.Start{
		Contact: env.Self.ID.Bytes(), Inbox: c.Inbox,
		Name: cmp.Or(f.name, s.name), Email: cmp.Or(f.email, s.email), Page: c.Page, Previous: cmp.Or(id.FromBytes(c.After), id.FromBytes(c.Previous)).Bytes(),
		Message: c.Message, Key: c.Key, Session: c.Session, Language: c.Language, Proactive: c.Proactive, Attributes: f.ofConv, Form: f.labelled,
		Verified: s.verified && env.ClusterVersion >= 3, Kind: c.Kind, Subject: c.Subject, Arrived: s.arrived(c, inbox), LastAgent: c.LastAgent,
	}
	if cardAccess(c) == conv.CardAccess_CARD_ACCESS_NONE {
		start.Name, start.Email = f.name, f.email
	}
	Route(start, inbox, c.Topic, env.Config)
	if c.Created != nil {
		start.Queue, start.Created = c.Created.Queue, c.Created
	}
	if inbox.RatingIntervalInChat {
		start.RatingAskedAt = s.ratingAskedAt(env)
	}
	if c.Consent {
		start.Consent = inbox.Consent
	}
	out.Await = env.NextEffect + uint64(len(out.Effects))
	out.Effects = append(out.Effects, toConversation(conversation, &conv.Command{Body: &conv.Command_Start{Start: start}}))
	return out
}

// Route sets the queue, style and priority of a start: those of the chosen topic, or of the inbox if it has no such topic.
func Route(start *conv.Start, inbox *centre.Inbox, topic string, c *centre.Config) {
	start.Topic, start.Queue, start.Style, start.Priority = "", inbox.Queue, inbox.Style, 0
	if t := c.Topic(inbox, topic); t != nil {
		start.Topic, start.Queue, start.Style, start.Priority = t.Name, t.Queue, cmp.Or(t.Style, inbox.Style), t.Priority
	}
}

// arrived returns the time of the question that articles were suggested for (F11), or 0. It counts for one conversation only.
func (s *State) arrived(c *ctc.Start, inbox *centre.Inbox) int64 {
	if n := len(s.conversations); !inbox.Articles || n > 0 && c.Arrived <= s.conversations[n-1].At {
		return 0
	}
	return c.Arrived
}

// toConversation sends a command to a conversation. The subject of all of them is the conversation, so they arrive after its start.
func toConversation(c id.ID, body *conv.Command) entity.Send {
	return entity.Send{Target: id.Ref{Kind: id.Conversation, ID: c}, Subject: c, Body: body}
}

// mayStart checks that the start comes from the customer, or from a conversation of this contact that the new conversation
// continues.
func mayStart(in entity.Input, after id.ID, env *entity.Env) error {
	switch {
	case in.By.IsCustomer() && in.By.ID == env.Self.ID && after.IsZero():
		return nil
	case in.By.Kind == event.Actor_ENTITY && in.By.ID == after:
		return nil
	}
	return entity.ErrForbidden
}

func checkStart(c *ctc.Start, key id.ID, env *entity.Env) (*centre.Inbox, error) {
	if err := conversation.CheckPost(c.Message); err != nil && !(c.Kind == conv.Kind_KIND_TICKET && errors.Is(err, conversation.ErrTextEmpty)) {
		return nil, err
	}
	if key.IsZero() || c.Message.Note != (c.Created != nil) || len(c.Page) > maxPageBytes || len(c.Language) > maxLanguage || len(c.Proactive) > maxProactive {
		return nil, entity.ErrInvalid
	}
	inbox := env.Config.Inbox(id.FromBytes(c.Inbox))
	continues := len(c.Conversation) > 0 || c.Created != nil // createTicket checks a ticket without a conversation
	if inbox == nil || inbox.Archived && !continues || env.Config.Queue(id.FromBytes(inbox.Queue)) == nil {
		return nil, ErrUnknownInbox
	}
	return inbox, nil
}

// Limits of the other fields of a start. The conversation checks the page itself.
const (
	maxPageBytes = 8_000
	maxLanguage  = 35 // the longest registered language tag
	maxProactive = 1_200
)

// verdict handles the answer to a start or a link. A refused start removes the conversation from the card. If the start was
// parked, the conversation stays on the card, because it continues when an operator retries the start.
func (s *State) verdict(a *entity.Answered, env *entity.Env) (entity.Outcome, error) {
	switch body := a.Effect.Body.(type) {
	case *conv.Command:
		if c := body.GetStart(); c != nil && c.Message == nil && a.Code != "" { // askAgain; the verdict on the start itself changes the card
			return entity.Outcome{}, entity.ErrUnknownEntity
		}
		if c := body.GetReceive(); c != nil {
			return s.receiveVerdict(a, c, env)
		}
		if body.GetStart() != nil || body.GetTicket() != nil { // a conversation that refuses another command stays on the card
			return s.started(a, env), nil
		}
	case *ctc.Command:
		if f := body.GetFollow(); f != nil {
			return s.followed(a, f, env), nil
		}
		if body.GetTakeOver() != nil {
			return s.handedOver(a, env), nil
		}
	case *idn.Command:
		// The identity's node has not learnt of the raised version yet, and an erasure must find this record.
		if body.GetEnter() != nil && a.Code == entity.ErrClusterVersion.Code {
			return entity.Outcome{Effects: []entity.Send{a.Effect}}, nil
		}
		var r idn.Reply
		if a.Code != "" || r.UnmarshalVT(a.Reply) != nil {
			return entity.Outcome{}, nil
		}
		return s.maybeSame(r.Contacts, env), nil
	}
	return entity.Outcome{}, nil
}

func (s *State) started(a *entity.Answered, env *entity.Env) entity.Outcome {
	conversation := a.Effect.Target.ID
	switch {
	case a.Code == entity.CodeParked:
		return entity.Outcome{}
	case a.Code != "" && (a.Effect.Body.(*conv.Command).GetStart() == nil || s.find(conversation) == nil):
		return entity.Outcome{}
	case a.Code != "":
		return wrote(&ctc.Event{Body: &ctc.Event_StartRefused{StartRefused: &ctc.StartRefused{
			Conversation: conversation.Bytes(), Code: string(a.Code)}}})
	}
	var r conv.Reply
	if r.UnmarshalVT(a.Reply) != nil {
		return entity.Outcome{}
	}
	out := entity.Outcome{Reply: &ctc.Reply{Conversation: conversation.Bytes(), Number: r.Number, Pub: r.Pub, Seq: r.Seq, At: r.At}}
	if l := s.find(conversation); l != nil && s.into != nil {
		out.Effects = []entity.Send{setContact(l, s.shownAs(s.into, env))}
	}
	return out
}
