package org

import (
	"bytes"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/spelling"
)

// valid checks an object: first each field against its entry in the lists of engine/centre, then everything that depends on other
// objects.
//
// Errors: entity.ErrInvalid with the field, and those in errors.go.
func (m *Machine) valid(c *change) error {
	if c.settings.ID != 0 && (len(c.id) != len(id.ID{}) || id.FromBytes(c.id).IsZero()) {
		return entity.Invalid("id")
	}
	message := c.object.ProtoReflect()
	for i := range c.settings.Settings {
		s := &c.settings.Settings[i]
		v := message.Get(c.field(s))
		if s.Type == centre.Reference {
			if !m.refers(s, v.Bytes()) {
				return ErrUnknownReference
			}
		} else if !allowed(s, v) {
			return entity.Invalid(s.Name)
		}
	}
	if err := m.validArchive(c.object); err != nil {
		return err
	}
	if err := validDestinations(c.object); err != nil {
		return err
	}
	switch o := c.object.(type) {
	case *centre.Queue:
		return m.validQueue(o)
	case *centre.Inbox:
		return m.validInbox(o)
	case *centre.Agent:
		return m.validAgent(o)
	case *centre.Team:
		return m.validTeam(o)
	case *centre.CustomRole:
		return m.validRole(o)
	case *centre.Label:
		if nameTaken(m.stored.Labels, o) {
			return ErrLabelNameTaken
		}
	case *centre.Attribute:
		return m.validAttribute(o)
	case *centre.Embeddings:
		return ValidEmbeddings(o)
	case *centre.IdentityKey:
		switch {
		case m.stored.Inboxes[id.FromBytes(o.Id)] == nil:
			return ErrUnknownReference
		case !o.Valid():
			return entity.Invalid("secret")
		}
	case *centre.Mailbox:
		if m.stored.Inboxes[id.FromBytes(o.Id)] == nil {
			return ErrUnknownReference
		}
		if field := o.Invalid(); field != "" {
			return entity.Invalid(field)
		}
	}
	return nil
}

func (m *Machine) validQueue(q *centre.Queue) error {
	old := m.stored.Queues[id.FromBytes(q.Id)]
	switch {
	case bytes.Equal(q.Fallback, q.Id):
		return ErrUnknownReference
	case nameTaken(m.stored.Queues, q):
		return ErrQueueNameTaken
	case old != nil && id.FromBytes(old.Pool) != id.FromBytes(q.Pool):
		return ErrPoolFixed
	}
	for _, key := range q.RequiredAttributes {
		if a := m.Config().Attribute(key); a.GetSubject() != centre.Subject_CONVERSATION && !slices.Contains(old.GetRequiredAttributes(), key) {
			return ErrUnknownReference
		}
	}
	return m.validOverflow(q)
}

func (m *Machine) validOverflow(q *centre.Queue) error {
	if !centre.ValidOverflow(q.Overflow) {
		return entity.Invalid("overflow")
	}
	if cycle := centre.OverflowCycle(q, m.stored.Queues); cycle != nil {
		return entity.Refuse(ErrOverflowCycle.Code, strings.Join(cycle, " → "))
	}
	if slices.ContainsFunc(q.Overflow, func(s *centre.OverflowStep) bool { return m.stored.Queues[id.FromBytes(s.Queue)] == nil }) {
		return ErrUnknownReference
	}
	return nil
}

func (m *Machine) validInbox(i *centre.Inbox) error {
	old := m.stored.Inboxes[id.FromBytes(i.Id)]
	basic := []string{centre.FormName, centre.FormEmail}
	ofTicket := append(basic, centre.FormSubject, centre.FormText)
	if !m.knows(slices.Concat(i.Form, i.FormRequired), basic, old.GetForm(), old.GetFormRequired()) ||
		!m.knows(slices.Concat(i.TicketForm, i.TicketRequired), ofTicket, old.GetTicketForm(), old.GetTicketRequired()) {
		return ErrUnknownReference
	}
	if m.stored.Integrations[id.FromBytes(i.Bot)].GetDeleted() && !bytes.Equal(i.Bot, old.GetBot()) {
		return ErrUnknownReference
	}
	if !centre.ValidTopics(i.Topics) {
		return entity.Invalid("topics")
	}
	var required []*centre.Requirement // a skill stays valid when its last agent has lost it
	for _, t := range old.GetTopics() {
		required = append(required, t.Skills...)
	}
	for _, t := range i.Topics {
		if m.stored.Queues[id.FromBytes(t.Queue)] == nil {
			return ErrUnknownReference
		}
		if name := m.Config().UnknownSkill(t.Skills, required); name != "" {
			return entity.UnknownSkill(name)
		}
	}
	return nil
}

// knows reports whether each key is that of an attribute or in one of the other lists.
func (m *Machine) knows(keys []string, others ...[]string) bool {
	return !slices.ContainsFunc(keys, func(key string) bool {
		return m.Config().Attribute(key) == nil && !slices.Contains(slices.Concat(others...), key)
	})
}

func (m *Machine) validAttribute(a *centre.Attribute) error {
	self := id.FromBytes(a.Id)
	if old := m.stored.Attributes[self]; old != nil {
		if old.Key != a.Key || old.Type != a.Type || old.Subject != a.Subject {
			return ErrAttributeFixed
		}
		return nil
	}
	if m.Config().Attribute(a.Key) != nil {
		return ErrAttributeKeyTaken
	}
	return nil
}

// allowed reports whether a field may have the value.
func allowed(s *centre.Setting, v protoreflect.Value) bool {
	switch s.Type {
	case centre.Text:
		return text(v.String(), s.Min, s.Max) && (v.String() == "" || s.Valid == nil || s.Valid(v.String()))
	case centre.Number, centre.Length:
		return s.Within(v.Int())
	case centre.Choice:
		return chosen(s, v)
	case centre.List:
		return listed(s, v.List())
	case centre.Opening:
		return v.Message().Interface().(*centre.BusinessHours).Valid()
	case centre.References, centre.Members, centre.Topics, centre.Skills, centre.Overflow:
		return int64(v.List().Len()) <= s.Max
	default:
		return true
	}
}

// text reports whether s is valid UTF-8 with least to most characters, and contains no control characters except line breaks and
// tabs.
func text(s string, least, most int64) bool {
	n := int64(utf8.RuneCountInString(s))
	return n >= least && n <= most && utf8.ValidString(s) &&
		strings.IndexFunc(s, func(r rune) bool { return unicode.IsControl(r) && r != '\n' && r != '\t' }) < 0 &&
		(least == 0 || strings.TrimSpace(s) != "")
}

// chosen reports whether a value is one of the setting's words. In an enum the words have the numbers 1, 2 and so on.
func chosen(s *centre.Setting, v protoreflect.Value) bool {
	if n, enum := v.Interface().(protoreflect.EnumNumber); enum {
		return n >= 1 && int(n) <= len(s.Words) || n == 0 && !s.Must
	}
	for _, w := range s.Words {
		if w.Word == v.String() {
			return true
		}
	}
	return v.String() == "" && !s.Must
}

func listed(s *centre.Setting, list protoreflect.List) bool {
	seen := map[string]bool{}
	for i := range list.Len() {
		one := list.Get(i).String()
		if s.Each > 0 && !text(one, 1, s.Each) || s.Valid != nil && !s.Valid(one) || s.Unique && seen[one] {
			return false
		}
		seen[one] = true
	}
	return int64(list.Len()) <= s.Max
}

// refers reports whether a reference refers to an existing object.
func (m *Machine) refers(s *centre.Setting, to []byte) bool {
	i := id.FromBytes(to)
	switch {
	case len(to) == 0 && !s.Must:
		return true
	case s.Refers == id.Pool:
		return m.stored.Pools[i] != nil || len(m.stored.Pools) == 0 && i == firstPool
	case s.Refers == id.Queue:
		return m.stored.Queues[i] != nil
	case s.Refers == id.Role:
		return m.stored.Roles[i] != nil
	case s.Refers == id.Inbox:
		return m.stored.Inboxes[i] != nil
	case s.Refers == id.Bot: // validInbox refuses a deleted one that is new to the inbox
		return m.stored.Integrations[i].GetBot() != nil
	default:
		return m.stored.Agents[i] != nil
	}
}

// named is an object whose name must be unique among the objects of its kind.
type named interface {
	GetId() []byte
	GetName() string
}

// nameTaken reports whether another object has a name that looks the same to people. Two objects that already have the same name
// keep it until one of them is renamed.
func nameTaken[T named](objects map[id.ID]T, o T) bool {
	self := id.FromBytes(o.GetId())
	if old, ok := objects[self]; ok && old.GetName() == o.GetName() {
		return false
	}
	for i, other := range objects {
		if i != self && spelling.Login(other.GetName()) == spelling.Login(o.GetName()) {
			return true
		}
	}
	return false
}

func (m *Machine) validAgent(a *centre.Agent) error {
	i := id.FromBytes(a.Id)
	if m.stored.APIKeys[i] != nil {
		return entity.Invalid("id")
	}
	// Two logins that an older release treated as different remain valid until one of them is changed.
	old := m.stored.Agents[i]
	if other, taken := m.logins[spelling.Login(a.Login)]; taken && other != i && (old == nil || old.Login != a.Login) {
		return ErrLoginTaken
	}
	if m.stored.SignIn.GetRequired() && bytes.Equal(a.Id, m.stored.SignIn.EmergencyAdministrator) && !a.FullAdministrator() {
		return ErrEmergencyAccount
	}
	if !centre.ValidSkills(a.Skills) {
		return entity.Invalid("skills")
	}
	seen := map[id.ID]bool{}
	for _, q := range a.Queues {
		queue := id.FromBytes(q.Queue)
		switch {
		case m.stored.Queues[queue] == nil:
			return ErrUnknownReference
		case seen[queue] || q.Rank < 0 || q.Rank > centre.MaxRank:
			return entity.Invalid("queues")
		}
		seen[queue] = true
	}
	if old.FullAdministrator() && !a.FullAdministrator() && !m.otherAdministrator(i) {
		return ErrLastAdministrator
	}
	return m.validRoleOf(a)
}

func (m *Machine) otherAdministrator(but id.ID) bool {
	for i, a := range m.stored.Agents {
		if i != but && a.FullAdministrator() {
			return true
		}
	}
	return false
}
