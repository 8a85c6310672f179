package contact

import (
	"bytes"
	"cmp"
	"slices"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/identity"
	"parley/engine/msg/ctc"
)

// HasImported reports whether a card has a conversation, or is so full that it would drop it.
func HasImported(card *ctc.View, l *ctc.Line) bool {
	lines := card.GetConversations()
	if i := slices.IndexFunc(lines, func(o *ctc.Line) bool { return bytes.Equal(o.Conversation, l.Conversation) }); i >= 0 {
		return lines[i].Ended || !l.Ended
	}
	return MayHaveDropped(card)
}

// MayHaveDropped reports whether a card is so full that it may lack some of its conversations.
func MayHaveDropped(card *ctc.View) bool { return len(card.GetConversations()) >= maxConversations }

// IdentifiedSince is the cluster version from which an import keeps what identifies a customer.
const IdentifiedSince = 5

// MaxAddresses is how many imported addresses a card has.
const MaxAddresses = 50

// Missing returns the part of an import that a card lacks, without the conversation, or nil. So an import replaces nothing that was
// entered here. card may be nil.
func Missing(card *ctc.View, c *ctc.Import) *ctc.Import {
	if len(card.GetJoined()) > 0 {
		return nil
	}
	m := &ctc.Import{}
	if card.GetName() == "" {
		m.Name = c.Name
	}
	if card.GetEmail() == "" {
		m.Email = c.Email
	}
	for _, l := range c.Labels {
		if !slices.Contains(id.ListFromBytes(card.GetLabels()), id.FromBytes(l)) && len(card.GetLabels())+len(m.Labels) < centre.MaxLabels {
			m.Labels = append(m.Labels, l)
		}
	}
	for _, v := range c.Attributes {
		if centre.ValueOf(card.GetAttributes(), v.Key) == nil {
			m.Attributes = append(m.Attributes, v)
		}
	}
	from := c.Identified
	i := &ctc.Identified{
		Verified: from.GetVerified() && !card.GetVerified(), Banned: from.GetBanned() && !card.GetBanImported(),
		EmailProven: from.GetEmailProven() && !card.GetEmailProven() && c.Email != "" && cmp.Or(card.GetEmail(), c.Email) == c.Email,
		Entered:     from.GetEntered() && card.GetSince() == 0,
	}
	if card.GetSiteId() == "" {
		i.SiteId = from.GetSiteId()
	}
	for _, a := range from.GetAddresses() {
		known := slices.ContainsFunc(card.GetAddresses(), func(o *ctc.Address) bool { return SameAddress(o, a) })
		if !known && len(card.GetAddresses())+len(i.Addresses) < MaxAddresses {
			i.Addresses = append(i.Addresses, a)
		}
	}
	if i.SizeVT() > 0 {
		m.Identified = i
	}
	if m.SizeVT() == 0 {
		return nil
	}
	return m
}

// importCustomer adds an imported conversation to the card, or creates a card without one, and fills in what the card lacks.
//
// Errors: entity.ErrForbidden, entity.ErrClusterVersion, and entity.ErrUnknownEntity if the card was erased after the conversation began.
func (s *State) importCustomer(c *ctc.Import, in entity.Input, env *entity.Env) (out entity.Outcome, _ error) {
	l, now := c.Conversation, env.Now.UnixMilli()
	add := func(e *ctc.Event) {
		out.Events = append(out.Events, entity.New{Body: e, Past: &entity.Past{At: cmp.Or(l.GetAt(), now), Imported: &event.Imported{WrittenAt: now}}})
	}
	switch {
	case env.ClusterVersion < conversation.ImportSince, env.ClusterVersion < IdentifiedSince && (c.Identified != nil || len(c.Into) > 0):
		return out, entity.ErrClusterVersion
	case env.ClusterVersion < identity.EnteredSince && c.Identified.GetEntered():
		return out, entity.ErrClusterVersion
	case in.By != event.System:
		return out, entity.ErrForbidden
	case len(c.Into) > 0:
		if s.since == 0 && id.FromBytes(c.Into) != env.Self.ID {
			add(&ctc.Event{Body: &ctc.Event_Joined{Joined: &ctc.Joined{Into: c.Into}}})
		}
		return out, nil
	case l == nil && s.erasedAt != 0:
		return out, nil
	case l != nil && l.At <= s.erasedAt:
		return out, entity.ErrUnknownEntity
	}
	old, m := s.find(id.FromBytes(l.GetConversation())), cmp.Or(Missing(s.View(), c), &ctc.Import{})
	link(&out, m.Email, s.entered || m.Identified.GetEntered(), env)
	if l != nil && old == nil {
		add(&ctc.Event{Body: &ctc.Event_Starting{Starting: &ctc.Starting{Conversation: l.Conversation, Inbox: l.Inbox, Name: m.Name, Email: m.Email}}})
	} else if m.Name+m.Email != "" || s.since == 0 {
		add(&ctc.Event{Body: &ctc.Event_Updated{Updated: &ctc.Updated{Name: m.Name, Email: m.Email}}})
	}
	if l.GetEnded() && !old.GetEnded() {
		ended := endedEvent(id.FromBytes(l.Conversation))
		ended.GetConversationEnded().Merged = l.Merged && env.ClusterVersion >= conversation.MergeSince
		add(ended)
	}
	if len(m.Labels) > 0 {
		add(&ctc.Event{Body: &ctc.Event_Labelled{Labelled: &centre.LabelChange{Add: m.Labels}}})
	}
	if len(m.Attributes) > 0 {
		add(&ctc.Event{Body: &ctc.Event_AttributesSet{AttributesSet: &centre.ValueChange{Values: m.Attributes}}})
	}
	if last := s.find(s.receiving); len(c.Identified.GetReceiving()) > 0 && (last == nil || last.Ended) && !old.GetEnded() {
		m.Identified = cmp.Or(m.Identified, &ctc.Identified{})
		m.Identified.Receiving = c.Identified.Receiving
	}
	if m.Identified != nil {
		add(&ctc.Event{Body: &ctc.Event_Identified{Identified: m.Identified}})
	}
	return out, nil
}

func (s *State) applyIdentified(e *ctc.Identified) {
	s.siteID, s.receiving = cmp.Or(s.siteID, e.SiteId), cmp.Or(id.FromBytes(e.Receiving), s.receiving)
	s.verified, s.emailProven, s.banImported = s.verified || e.Verified, s.emailProven || e.EmailProven, s.banImported || e.Banned
	s.entered = s.entered || e.Entered
	s.addresses = slices.Concat(s.addresses, e.Addresses)
}
