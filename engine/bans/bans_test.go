package bans_test

import (
	"cmp"
	"errors"
	"net/netip"
	"strings"
	"testing"
	"time"

	"parley/engine/bans"
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ban"
	"parley/engine/msg/ctc"
	"parley/engine/stage"
)

var (
	ana, sofia    = stage.ID(1), stage.ID(2) // agent and supervisor
	spammer, cat  = stage.ID(11), stage.ID(12)
	phone, office = stage.ID(21), stage.ID(22)
)

func newStage() *stage.Stage {
	return stage.New(bans.Type(), bans.All, &centre.Config{Agents: map[id.ID]*centre.Agent{
		ana: {Id: ana.Bytes(), Role: centre.Role_AGENT}, sofia: {Id: sofia.Bytes(), Role: centre.Role_SUPERVISOR}}})
}

func put(b *ban.Ban) *ban.Command {
	b.Reason = cmp.Or(b.Reason, "spam")
	return &ban.Command{Body: &ban.Command_Put{Put: b}}
}

func lift(contact id.ID) *ban.Command {
	return &ban.Command{Body: &ban.Command_Lift{Lift: &ban.Lift{Contact: contact.Bytes()}}}
}

func do(t *testing.T, s *stage.Stage, by id.ID, c *ban.Command) entity.Outcome {
	t.Helper()
	out, err := s.Command(event.Agent(by), c)
	if err != nil {
		t.Fatalf("%v: %v", c, err)
	}
	return out
}

func refused(s *stage.Stage, v bans.Visitor) bool {
	return s.Machine.(*bans.State).Find(v, s.Now) != nil
}

func TestWhomABanRefuses(t *testing.T) {
	s := newStage()
	do(t, s, ana, put(&ban.Ban{Contact: spammer.Bytes(), Device: phone.Bytes(), Network: office.Bytes(), Range: "203.0.113.77/24", Until: s.Now.Add(time.Hour).UnixMilli()}))
	visitors := []struct {
		name string
		bans.Visitor
		want bool
	}{
		{"the customer", bans.Visitor{Contact: spammer}, true},
		{"the browser, as another customer", bans.Visitor{Contact: cat, Device: phone}, true},
		{"the address", bans.Visitor{Contact: cat, Network: office}, true},
		{"the range", bans.Visitor{Contact: cat, Address: netip.MustParseAddr("203.0.113.1")}, true},
		{"an address beside it", bans.Visitor{Contact: cat, Address: netip.MustParseAddr("203.0.114.1")}, false},
		{"somebody else", bans.Visitor{Contact: cat}, false},
	}
	for _, v := range visitors {
		if refused(s, v.Visitor) != v.want {
			t.Errorf("%s: refused is not %v", v.name, v.want)
		}
	}
	s.Advance(time.Hour)
	for _, v := range visitors {
		if refused(s, v.Visitor) {
			t.Errorf("%s is refused after the end", v.name)
		}
	}
	out := s.Wake()
	if c := out.Effects[0].Body.(*ctc.Command).GetBanned(); !c.Lifted || len(c.Agent) > 0 {
		t.Errorf("the card is told %v", c)
	}
	if left := s.Machine.(*bans.State).List(); len(left) > 0 || !s.Machine.Wake().IsZero() {
		t.Errorf("%v are left", left)
	}
}

func TestSupervisorsLiftBans(t *testing.T) {
	s := newStage()
	do(t, s, ana, put(&ban.Ban{Contact: spammer.Bytes(), Device: phone.Bytes()}))
	do(t, s, ana, put(&ban.Ban{Contact: cat.Bytes(), Device: phone.Bytes()}))
	if _, err := s.Command(event.Agent(ana), lift(spammer)); !errors.Is(err, entity.ErrForbidden) {
		t.Errorf("an agent: %v", err)
	}
	do(t, s, sofia, lift(cat))
	if refused(s, bans.Visitor{Contact: cat}) || !refused(s, bans.Visitor{Contact: cat, Device: phone}) {
		t.Error("the browser is banned once more, and the customer is not")
	}
	if _, err := s.Command(event.Agent(sofia), lift(cat)); !errors.Is(err, entity.ErrUnknownEntity) {
		t.Errorf("again: %v", err)
	}
}

// A second ban of a customer replaces the first, so that lifting it helps.
func TestACustomerHasOneBan(t *testing.T) {
	s := newStage()
	for range 2 {
		do(t, s, ana, put(&ban.Ban{Contact: spammer.Bytes()}))
	}
	do(t, s, sofia, lift(spammer))
	if refused(s, bans.Visitor{Contact: spammer}) {
		t.Error("still banned")
	}
}

// Otherwise an agent could lift a ban by one that ends at once.
func TestOnlySupervisorsWeakenABan(t *testing.T) {
	s := newStage()
	do(t, s, sofia, put(&ban.Ban{Contact: spammer.Bytes(), Device: phone.Bytes()}))
	soon := s.Now.Add(time.Second).UnixMilli()
	for _, b := range []*ban.Ban{{Until: soon, Device: phone.Bytes()}, {}} {
		b.Contact = spammer.Bytes()
		if _, err := s.Command(event.Agent(ana), put(b)); !errors.Is(err, entity.ErrForbidden) {
			t.Errorf("%v by an agent: %v", b, err)
		}
	}
	do(t, s, ana, put(&ban.Ban{Contact: spammer.Bytes(), Device: phone.Bytes(), Network: office.Bytes()}))
	do(t, s, sofia, put(&ban.Ban{Contact: spammer.Bytes(), Until: soon}))
}

func TestBadBans(t *testing.T) {
	s := newStage()
	for field, b := range map[string]*ban.Ban{
		"contact": {},
		"reason":  {Contact: cat.Bytes(), Reason: strings.Repeat("x", 501)},
		"until":   {Contact: cat.Bytes(), Until: s.Now.UnixMilli()},
		"range":   {Contact: cat.Bytes(), Range: "here"},
	} {
		var r *entity.Refusal
		if _, err := s.Command(event.Agent(ana), put(b)); !errors.As(err, &r) || r.Detail != field {
			t.Errorf("%s: %v", field, err)
		}
	}
	if _, err := s.Command(event.Customer(cat), put(&ban.Ban{Contact: spammer.Bytes()})); !errors.Is(err, entity.ErrForbidden) {
		t.Errorf("a customer: %v", err)
	}
}

func TestRanges(t *testing.T) {
	for text, want := range map[string]string{
		"203.0.113.9": "203.0.113.9/32", " 203.0.113.9/24 ": "203.0.113.0/24", "::ffff:203.0.113.9": "203.0.113.9/32",
		"2001:db8::1": "2001:db8::/64", "2001:db8::/48": "2001:db8::/48",
		"": "", "0.0.0.0/0": "", "10.0.0.0/8": "", "::/0": "", "203.0.113.0/33": "", "203.0.113": "", "::ffff:203.0.113.9/120": "", "localhost": "",
	} {
		got, err := bans.ParseRange(text)
		if want == "" && err == nil || want != "" && got.String() != want {
			t.Errorf("%q is %v, %v; want %q", text, got, err, want)
		}
	}
}

func TestGolden(t *testing.T) {
	s := newStage()
	do(t, s, ana, put(&ban.Ban{Contact: spammer.Bytes(), Name: "Cy", Device: phone.Bytes(), Network: office.Bytes(), Until: s.Now.Add(time.Hour).UnixMilli()}))
	do(t, s, ana, put(&ban.Ban{Contact: cat.Bytes(), Range: "203.0.113.9"}))
	do(t, s, sofia, lift(spammer))
	for _, effects := range []int{1, 0} { // the second time nothing is left to erase
		out, err := s.Command(event.Entity(id.Ref{Kind: id.Contact, ID: cat}), &ban.Command{Body: &ban.Command_Erase{Erase: &ban.Same{Contacts: [][]byte{cat.Bytes()}}}})
		if err != nil || len(out.Effects) != effects {
			t.Errorf("an erasure has %d effects, want %d: %v", len(out.Effects), effects, err)
		}
	}
	if err := s.Check(); err != nil {
		t.Error(err)
	}
	s.Golden(t, "bans")
}

// A ban holds for all records of a customer, as long as they are merged (F80).
func TestABanFollowsMergedRecords(t *testing.T) {
	s := newStage()
	do(t, s, ana, put(&ban.Ban{Contact: spammer.Bytes()}))
	same := func(contacts ...id.ID) entity.Outcome {
		t.Helper()
		out, err := s.Do(entity.Input{By: event.Entity(id.Ref{Kind: id.Contact, ID: cat}), Body: &ban.Command{Body: &ban.Command_Same{Same: &ban.Same{Contacts: id.ListBytes(contacts)}}}})
		if err != nil {
			t.Fatal(err)
		}
		return out
	}
	if out := same(cat, spammer); len(out.Effects) != 1 || out.Effects[0].Target.ID != cat || !refused(s, bans.Visitor{Contact: cat}) {
		t.Errorf("told %v", out.Effects)
	}
	if out := same(cat, spammer); len(out.Events)+len(out.Effects) != 0 {
		t.Errorf("a repetition: %v", out)
	}
	same(cat)
	same(spammer)
	if refused(s, bans.Visitor{Contact: cat}) || !refused(s, bans.Visitor{Contact: spammer}) {
		t.Error("after the merge was undone, the ban does not stay with its record")
	}
}
