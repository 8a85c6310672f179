package bans

import (
	"bytes"
	"net/netip"
	"slices"
	"strings"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ban"
	"parley/engine/msg/ctc"
)

// Bounds of a ban.
const (
	maxBans   = 10_000
	maxReason = 500
	maxName   = 200
)

// ErrTooMany is returned when there is no room for another ban.
var ErrTooMany = entity.Refuse("too_many_bans", "there is no room for another ban")

// Decide handles a ban, its end, and the end of its time. The customer's card is told of each.
//
// Errors: entity.ErrForbidden, entity.ErrInvalid (its detail is the field), entity.ErrUnknownEntity, entity.ErrClusterVersion, ErrTooMany.
func (s *State) Decide(in entity.Input, env *entity.Env) (entity.Outcome, error) {
	if in.Wake {
		return s.expire(env), nil
	}
	if in.Answered != nil {
		return entity.Outcome{}, nil // a card that does not exist has no conversations to close
	}
	cmd, ok := in.Body.(*ban.Command)
	if !ok {
		return entity.Outcome{}, entity.ErrUnknownCommand
	}
	if cmd.GetSame() != nil && in.By.Kind == event.Actor_ENTITY {
		return s.same(cmd.GetSame(), env), nil
	}
	if cmd.GetErase() != nil && in.By.Kind == event.Actor_ENTITY {
		return s.erase(cmd.GetErase(), env), nil
	}
	who := env.Config.Staff(in.By)
	if who == nil {
		return entity.Outcome{}, entity.ErrForbidden
	}
	switch c := cmd.Body.(type) {
	case *ban.Command_Put:
		return s.ban(c.Put, in, env)
	case *ban.Command_Import:
		if s.banOf(id.FromBytes(c.Import.Contact)) != nil {
			return entity.Outcome{}, nil
		}
		out, err := s.ban(c.Import, in, env)
		out.Effects = nil // an import starts no rule and no webhook
		return out, err
	case *ban.Command_Lift:
		b := s.all[id.FromBytes(c.Lift.Id)]
		if len(c.Lift.Id) == 0 {
			b = s.banOf(id.FromBytes(c.Lift.Contact))
		}
		switch {
		case !who.Leads():
			return entity.Outcome{}, entity.ErrForbidden
		case b == nil || !ManagedBy(b, env.Config, in.By.ID): // another refusal would show that the ban exists
			return entity.Outcome{}, entity.ErrUnknownEntity
		}
		return lift(in.By.ID, env, b), nil
	}
	return entity.Outcome{}, entity.ErrUnknownCommand
}

// ManagedBy reports whether a supervisor may read and lift a ban: one of a customer of the supervisor's queues. A ban that names no
// queue belongs to the supervisors of the agent who made it.
func ManagedBy(b *ban.Ban, config *centre.Config, who id.ID) bool {
	by := id.FromBytes(b.By)
	return config.ManagesAll(who) || by == who && config.Principal(who).Leads() || len(b.Queues) == 0 && config.Supervises(who, by) ||
		slices.ContainsFunc(b.Queues, func(q []byte) bool { return config.Manages(who, id.FromBytes(q)) })
}

// ban adds a ban, or replaces that of the same customer. Only those who may lift a ban replace it by a weaker one.
func (s *State) ban(c *ban.Ban, in entity.Input, env *entity.Env) (entity.Outcome, error) {
	contact := id.FromBytes(c.Contact)
	reason := strings.TrimSpace(c.Reason)
	switch {
	case env.ClusterVersion < 3:
		return entity.Outcome{}, entity.ErrClusterVersion
	case contact.IsZero():
		return entity.Outcome{}, entity.Invalid("contact")
	case reason == "" || !utf8.ValidString(reason) || utf8.RuneCountInString(reason) > maxReason:
		return entity.Outcome{}, entity.Invalid("reason")
	case c.Until != 0 && c.Until <= env.Now.UnixMilli():
		return entity.Outcome{}, entity.Invalid("until")
	case !utf8.ValidString(c.Name) || utf8.RuneCountInString(c.Name) > maxName:
		return entity.Outcome{}, entity.Invalid("name")
	}
	network := ""
	if c.Range != "" {
		p, err := ParseRange(c.Range)
		if err != nil {
			return entity.Outcome{}, err
		}
		network = p.String()
	}
	b := &ban.Ban{Contact: c.Contact, Also: c.Also, Name: c.Name, Device: c.Device, Network: c.Network, Range: network,
		Until: c.Until, Reason: reason, By: in.By.ID.Bytes(), At: env.Now.UnixMilli()}
	old := s.banOf(contact)
	if env.ClusterVersion >= 4 {
		b.Queues = slices.CompactFunc(slices.SortedFunc(slices.Values(slices.Concat(old.GetQueues(), c.Queues)), bytes.Compare), bytes.Equal)
	}
	switch {
	case old != nil && weaker(b, old) && !ManagedBy(old, env.Config, in.By.ID):
		return entity.Outcome{}, entity.ErrForbidden
	case old != nil:
		b.Id = old.Id
	case len(s.all) >= maxBans:
		return entity.Outcome{}, ErrTooMany
	default:
		b.Id = env.NewID().Bytes()
	}
	return entity.Outcome{
		Events:  []entity.New{{Body: &ban.Event{Body: &ban.Event_Banned{Banned: b}}}},
		Effects: tell(b, in.By.ID, false, covers(b)...),
		Reply:   &ban.Reply{Id: b.Id},
	}, nil
}

// weaker reports whether a ban ends before another one, or refuses less.
func weaker(b, old *ban.Ban) bool {
	return b.Until != 0 && (old.Until == 0 || b.Until < old.Until) || len(b.Device) < len(old.Device) || len(b.Network) < len(old.Network) ||
		old.Range != "" && b.Range != old.Range
}

// banOf returns the ban that names a customer. One of the same browser or address does not count.
func (s *State) banOf(contact id.ID) *ban.Ban {
	if b := s.all[s.of[contact]]; b != nil && slices.Contains(covers(b), contact) {
		return b
	}
	return nil
}

// covers returns the records of the customer whom a ban names.
func covers(b *ban.Ban) []id.ID { return append(id.ListFromBytes(b.Also), id.FromBytes(b.Contact)) }

// same extends the ban of one record to all records of a customer, and ends it for those that are not among them any more.
func (s *State) same(c *ban.Same, env *entity.Env) (out entity.Outcome) {
	for _, old := range s.List() {
		if !slices.ContainsFunc(c.Contacts, func(one []byte) bool { return bytes.Equal(one, old.Contact) }) {
			continue
		}
		b := proto.CloneOf(old)
		b.Also = slices.DeleteFunc(slices.Clone(c.Contacts), func(one []byte) bool { return bytes.Equal(one, b.Contact) })
		added := slices.DeleteFunc(covers(b), func(one id.ID) bool { return slices.Contains(covers(old), one) })
		if len(added) == 0 && len(b.Also) == len(old.Also) {
			continue
		}
		out.Events = append(out.Events, entity.New{Body: &ban.Event{Body: &ban.Event_Banned{Banned: b}}})
		out.Effects = append(out.Effects, tell(b, id.FromBytes(b.By), false, added...)...)
	}
	return out
}

// ParseRange reads an address or a range of addresses. Of an IPv6 address the first 64 bits count, because a device chooses the others
// itself. A range that is as large as a whole country's providers is refused.
//
// Errors: entity.ErrInvalid with the field.
func ParseRange(text string) (netip.Prefix, error) {
	p, err := netip.ParsePrefix(strings.TrimSpace(text))
	if err != nil {
		var a netip.Addr
		a, err = netip.ParseAddr(strings.TrimSpace(text))
		a = a.Unmap().WithZone("")
		p = netip.PrefixFrom(a, a.BitLen())
	}
	least, most := 16, 32
	if p.Addr().Is6() {
		least, most = 32, 64
	}
	if err != nil || p.Addr().Is4In6() || p.Bits() < least {
		return netip.Prefix{}, entity.Invalid("range")
	}
	return netip.PrefixFrom(p.Addr(), min(p.Bits(), most)).Masked(), nil
}

// expire lifts the bans whose time is over.
func (s *State) expire(env *entity.Env) entity.Outcome {
	var ended []*ban.Ban
	for _, b := range s.List() {
		if over(b, env.Now) {
			ended = append(ended, b)
		}
	}
	if len(ended) == 0 {
		return entity.Outcome{}
	}
	return lift(id.ID{}, env, ended...)
}

func lift(by id.ID, env *entity.Env, all ...*ban.Ban) (out entity.Outcome) {
	lifted := &ban.Lifted{}
	for _, b := range all {
		lifted.Ids = append(lifted.Ids, b.Id)
		out.Effects = append(out.Effects, tell(b, by, true, covers(b)...)...)
	}
	out.Events = []entity.New{{Body: &ban.Event{Body: &ban.Event_Lifted{Lifted: lifted}}}}
	return out
}

// tell informs the cards of a customer, which close the conversations. by is zero when the time of the ban is over.
func tell(b *ban.Ban, by id.ID, lifted bool, cards ...id.ID) (out []entity.Send) {
	for _, contact := range cards {
		out = append(out, entity.Send{Target: id.Ref{Kind: id.Contact, ID: contact}, Subject: contact,
			Body: &ctc.Command{Body: &ctc.Command_Banned{Banned: &ctc.Banned{Agent: by.Bytes(), Lifted: lifted, Until: b.Until, Reason: b.Reason}}}})
	}
	return out
}
