package setaside

import (
	"bytes"
	"crypto/sha256"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/asd"
)

// Keep is how long an e-mail is kept, unless its inbox has a shorter retention period.
const Keep = 30 * 24 * time.Hour

// MaxIDs is how many e-mails or senders one command can name.
const MaxIDs = 200

// Limits.
const (
	maxSenders = 1_000 // of an inbox
	maxExpired = 1_000 // in one event
	maxEntry   = 8 << 10
)

// The refusals of this entity.
var (
	ErrFull           = entity.Refuse("set_aside_full", "too many e-mails are set aside")
	ErrSenderLimit    = entity.Refuse("set_aside_sender_limit", "too many e-mails from or about one customer are set aside")
	ErrTooManySenders = entity.Refuse("too_many_senders", "more than 1,000 accepted senders")
)

// Decide handles a command or a wake-up. It does not change the state.
//
// Errors: ErrFull, ErrSenderLimit, ErrTooManySenders, entity.ErrUnknownEntity, also for what the sender may not see, entity.ErrForbidden, entity.ErrInvalid,
// entity.ErrClusterVersion, entity.ErrUnknownCommand.
func (s *State) Decide(in entity.Input, env *entity.Env) (entity.Outcome, error) {
	switch {
	case in.Wake:
		return s.expire(env), nil
	case in.Answered != nil:
		return entity.Outcome{}, nil
	case in.By.IsCustomer(), in.By.IsStaff() && !env.Config.Staff(in.By).Leads():
		return entity.Outcome{}, entity.ErrForbidden
	}
	cmd, _ := in.Body.(*asd.Command)
	v := viewer{in.By, env.Config}
	if in.By.IsStaff() && (cmd.GetAdd() != nil || cmd.GetForget() != nil) {
		return entity.Outcome{}, entity.ErrForbidden
	}
	switch c := cmd.GetBody().(type) {
	case *asd.Command_Add:
		return s.add(c.Add, env)
	case *asd.Command_Forget:
		return s.forget(c.Forget, env.Config), nil
	case *asd.Command_Find:
		return s.find(c.Find, v)
	case *asd.Command_FindSenders:
		return s.findSenders(c.FindSenders, v), nil
	case *asd.Command_Accept:
		return s.accept(c.Accept, v)
	case *asd.Command_Erase:
		return s.erase(c.Erase.Ids, v)
	case *asd.Command_RemoveSenders:
		return s.removeSenders(c.RemoveSenders.Ids, v)
	}
	return entity.Outcome{}, entity.ErrUnknownCommand
}

func (s *State) add(m *asd.Mail, env *entity.Env) (entity.Outcome, error) {
	switch i := id.FromBytes(m.Id); {
	case env.ClusterVersion < Since:
		return entity.Outcome{}, entity.ErrClusterVersion
	case i.IsZero() || m.Removed || m.Size <= 0 || m.SizeVT() > maxEntry || len(m.File) != 0 && len(m.File) != sha256.Size:
		return entity.Outcome{}, entity.ErrInvalid
	case s.mails[i] != nil:
		return entity.Outcome{Reply: &asd.Reply{Known: true}}, nil
	case len(m.File) == 0 && overridable(m) && s.senders[senderID(m)] != nil:
		return entity.Outcome{Reply: &asd.Reply{Accepted: true}}, nil
	}
	if err := s.checkRoom(m); err != nil {
		return entity.Outcome{}, err
	}
	if len(m.File) == 0 {
		return entity.Outcome{Reply: &asd.Reply{}}, nil
	}
	return entity.Outcome{Events: []entity.New{{Body: &asd.Event{Body: &asd.Event_Added{Added: m}}}}, Reply: &asd.Reply{}}, nil
}

// overridable reports whether an e-mail is taken all the same if its sender is always accepted. Anybody can use that sender's address, so
// e-mails that the own server has not confirmed stay limited.
func overridable(m *asd.Mail) bool {
	switch m.Reason {
	case asd.Reason_AUTOMATIC, asd.Reason_LIST, asd.Reason_BOUNCE, asd.Reason_COMPLAINT:
		return true
	case asd.Reason_RATE_LIMITED:
		return !m.Unconfirmed
	}
	return false
}

// usage is what some e-mails need.
type usage struct{ mails, bytes int64 }

// Limits of all inboxes together, of one inbox, and of one customer or conversation. The last of these keeps one sender from filling an inbox,
// and an erasure small enough for one batch. The last e-mail may exceed the bytes.
var (
	maxUsage       = usage{50_000, 10 << 30}
	maxInboxUsage  = usage{10_000, 2 << 30}
	maxSenderUsage = usage{1_000, 200 << 20}
)

func (u usage) plus(m *asd.Mail) usage { return usage{u.mails + 1, u.bytes + m.Size} }

func (u usage) reaches(limit usage) bool { return u.mails >= limit.mails || u.bytes >= limit.bytes }

// checkRoom returns ErrSenderLimit, ErrFull or nil.
func (s *State) checkRoom(added *asd.Mail) error {
	var all, inbox, related usage
	for _, m := range s.mails {
		if m.Removed {
			continue
		}
		if all = all.plus(m); bytes.Equal(m.Inbox, added.Inbox) {
			inbox = inbox.plus(m)
		}
		if concerns(m, added.Contacts) || answers(m, added.Conversation) {
			related = related.plus(m)
		}
	}
	switch {
	case related.reaches(maxSenderUsage):
		return ErrSenderLimit
	case all.reaches(maxUsage), inbox.reaches(maxInboxUsage):
		return ErrFull
	}
	return nil
}

func contains(list [][]byte, i []byte) bool {
	return slices.ContainsFunc(list, func(one []byte) bool { return bytes.Equal(one, i) })
}

// concerns reports whether an e-mail is from or about one of some contacts.
func concerns(m *asd.Mail, contacts [][]byte) bool {
	return slices.ContainsFunc(m.Contacts, func(c []byte) bool { return contains(contacts, c) })
}

// answers reports whether an e-mail answers a conversation, which may be none.
func answers(m *asd.Mail, conversation []byte) bool {
	return len(conversation) > 0 && bytes.Equal(m.Conversation, conversation)
}

// accept removes an e-mail that is in a conversation now.
func (s *State) accept(c *asd.Accept, v viewer) (entity.Outcome, error) {
	m := s.mails[id.FromBytes(c.Id)]
	switch {
	case m.GetRemoved():
		return entity.Outcome{}, nil
	case m == nil || !v.sees(m):
		return entity.Outcome{}, entity.ErrUnknownEntity
	}
	out := removal([]*asd.Mail{m}, nil, c.Ticket, "moved to a conversation")
	sender := senderID(m)
	if !c.Always || sender.IsZero() || s.senders[sender] != nil {
		return out, nil
	}
	n := 0
	for _, other := range s.senders {
		if bytes.Equal(other.Inbox, m.Inbox) {
			n++
		}
	}
	switch {
	case !v.seesInbox(m.Inbox):
		return entity.Outcome{}, entity.ErrForbidden
	case n >= maxSenders:
		return entity.Outcome{}, ErrTooManySenders
	}
	added := &asd.Sender{Id: sender.Bytes(), Inbox: m.Inbox, Contact: m.Contacts[0], Address: m.Address, By: v.who.ID.Bytes()}
	out.Events = append(out.Events, entity.New{Body: &asd.Event{Body: &asd.Event_SenderAdded{SenderAdded: added}}})
	return out, nil
}

// erase passes over e-mails that are gone, because a list on a page may be out of date.
func (s *State) erase(ids [][]byte, v viewer) (entity.Outcome, error) {
	if len(ids) > MaxIDs {
		return entity.Outcome{}, entity.Invalid("ids")
	}
	var mails []*asd.Mail
	for _, i := range id.ListFromBytes(ids) {
		switch m := s.mails[i]; {
		case m == nil || m.Removed:
		case !v.sees(m):
			return entity.Outcome{}, entity.ErrUnknownEntity
		default:
			mails = append(mails, m)
		}
	}
	return removal(mails, nil, nil, "on request"), nil
}

func (s *State) removeSenders(ids [][]byte, v viewer) (entity.Outcome, error) {
	if len(ids) > MaxIDs {
		return entity.Outcome{}, entity.Invalid("ids")
	}
	var senders []*asd.Sender
	for _, i := range id.ListFromBytes(ids) {
		sender := s.senders[i]
		if sender == nil || !v.seesInbox(sender.Inbox) {
			return entity.Outcome{}, entity.ErrUnknownEntity
		}
		senders = append(senders, sender)
	}
	return removal(nil, senders, nil, "on request"), nil
}

// forget erases what belongs to a customer or a conversation that is erased.
func (s *State) forget(c *asd.Forget, config *centre.Config) entity.Outcome {
	requester := viewer{config.Author(id.FromBytes(c.By)), config}
	mails := newestFirst(s.mails, func(m *asd.Mail) bool {
		return concerns(m, c.Contacts) || answers(m, c.Conversation) ||
			len(c.Unproven) > 0 && contains(m.Contacts, c.Unproven) && requester.sees(m)
	})
	senders := newestFirst(s.senders, func(m *asd.Sender) bool {
		return contains(c.Contacts, m.Contact) ||
			len(c.Unproven) > 0 && bytes.Equal(m.Contact, c.Unproven) && requester.seesInbox(m.Inbox)
	})
	return removal(mails, senders, nil, "with a customer or a conversation")
}

// removal removes e-mails and senders from the state, and has the events that added them erased, together with their files.
func removal(mails []*asd.Mail, senders []*asd.Sender, ticket []byte, why string) entity.Outcome {
	removed, seqs := &asd.Removed{Ticket: ticket}, []uint64(nil)
	for _, m := range mails {
		removed.Mails, seqs = append(removed.Mails, m.Id), append(seqs, m.Seq)
	}
	for _, m := range senders {
		removed.Senders, seqs = append(removed.Senders, m.Id), append(seqs, m.Seq)
	}
	if len(seqs) == 0 {
		return entity.Outcome{}
	}
	return entity.Outcome{Events: []entity.New{{Body: &asd.Event{Body: &asd.Event_Removed{Removed: removed}}}}, Effects: erasure(seqs, why)}
}

func erasure(seqs []uint64, why string) []entity.Send {
	if len(seqs) == 0 {
		return nil
	}
	slices.Sort(seqs)
	return []entity.Send{{Target: id.Ref{Kind: id.Erasure}, Body: &entity.Erase{Only: slices.Compact(seqs), Reason: why}}}
}

// expire removes the e-mails whose time is over. It runs once a day, because each erasure rewrites the files of the shard.
func (s *State) expire(env *entity.Env) entity.Outcome {
	now := env.Now.UnixMilli()
	if s.expireAt == 0 || now < s.expireAt && !env.TooFar(s.expireAt, 24*time.Hour) {
		return entity.Outcome{}
	}
	var over []*asd.Mail
	for _, m := range s.mails {
		keep := Keep
		if retention := env.Config.Inbox(id.FromBytes(m.Inbox)).Retention(); retention > 0 {
			keep = min(keep, retention)
		}
		if now-m.At >= keep.Milliseconds() {
			over = append(over, m)
		}
	}
	slices.SortFunc(over, func(a, b *asd.Mail) int { return bytes.Compare(a.Id, b.Id) })
	expired := &asd.Expired{}
	switch {
	case len(over) > maxExpired:
		over, expired.Next = over[:maxExpired], now+1
	case len(over) < len(s.mails):
		expired.Next = nextMidnight(env.Now)
	}
	var seqs []uint64
	for _, m := range over {
		if expired.Mails = append(expired.Mails, m.Id); !m.Removed {
			seqs = append(seqs, m.Seq)
		}
	}
	return entity.Outcome{
		Events:  []entity.New{{Body: &asd.Event{Body: &asd.Event_Expired{Expired: expired}}, By: event.System}},
		Effects: erasure(seqs, "retention period"),
	}
}
