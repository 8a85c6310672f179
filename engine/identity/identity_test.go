package identity_test

import (
	"bytes"
	"errors"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/protowire"
	"pgregory.net/rapid"

	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/identity"
	"parley/engine/msg/ctc"
	"parley/engine/msg/idn"
	"parley/engine/stage"
)

func name(s string) (i id.ID) {
	copy(i[:], s)
	return i
}

var (
	self = id.Ref{Kind: id.Identity, ID: name("identity")}
	now  = time.UnixMilli(1_700_000_000_000).UTC()
)

func link(contact id.ID) *idn.Command {
	return &idn.Command{Body: &idn.Command_Link{Link: &idn.Link{Contact: contact.Bytes()}}}
}

func fromContact(c id.ID) event.Author { return event.Entity(id.Ref{Kind: id.Contact, ID: c}) }

// give links a contact and returns the events and the informed contacts.
func give(t interface{ Fatalf(string, ...any) }, s *identity.State, c id.ID) (entity.Outcome, []id.ID) {
	out, err := s.Decide(entity.Input{By: fromContact(c), Body: link(c)}, &entity.Env{Self: self, Now: now})
	if err != nil {
		t.Fatalf("link: %v", err)
	}
	for _, n := range out.Events {
		s.Evolve(&event.Event{At: now, Body: n.Body})
	}
	var told []id.ID
	for _, e := range out.Effects {
		if got := e.Body.(*ctc.Command).GetSameAs().Contacts; e.Subject != self.ID || len(got) != 1 || id.FromBytes(got[0]) != c {
			t.Fatalf("told %v", got)
		}
		told = append(told, e.Target.ID)
	}
	return out, told
}

func TestLinkTellsEachOfTheOthers(t *testing.T) {
	s := identity.New()
	if _, told := give(t, s, name("a")); len(told) != 0 {
		t.Fatalf("told %v", told)
	}
	out, told := give(t, s, name("b"))
	if got := out.Reply.(*idn.Reply).Contacts; len(got) != 1 || id.FromBytes(got[0]) != name("a") || !slices.Equal(told, []id.ID{name("a")}) {
		t.Fatalf("%q, told %v", got, told)
	}
	out, told = give(t, s, name("a"))
	if got := out.Reply.(*idn.Reply).Contacts; len(got) != 1 || id.FromBytes(got[0]) != name("b") || len(out.Events)+len(told) != 0 {
		t.Fatalf("again: %v, told %v", out, told)
	}
}

func TestRefusals(t *testing.T) {
	tests := []struct {
		name string
		by   event.Author
		cmd  event.Message
		want error
	}{
		{"a customer", event.Customer(name("a")), link(name("a")), entity.ErrForbidden},
		{"an agent", event.Agent(name("a")), link(name("a")), entity.ErrForbidden},
		{"nobody's card", fromContact(name("a")), link(id.ID{}), entity.ErrInvalid},
		{"empty command", fromContact(name("a")), &idn.Command{}, entity.ErrUnknownCommand},
		{"another's command", fromContact(name("a")), &ctc.Command{}, entity.ErrUnknownCommand},
	}
	for _, tt := range tests {
		if _, err := identity.New().Decide(entity.Input{By: tt.by, Body: tt.cmd}, &entity.Env{Self: self}); !errors.Is(err, tt.want) {
			t.Errorf("%s: %v, want %v", tt.name, err, tt.want)
		}
	}
	for _, in := range []entity.Input{{Wake: true}, {Answered: &entity.Answered{}}} {
		if out, err := identity.New().Decide(in, &entity.Env{}); err != nil || len(out.Events) > 0 {
			t.Errorf("%v: %v", out, err)
		}
	}
}

func lease(holder string, d time.Duration) *idn.Command {
	return &idn.Command{Body: &idn.Command_Lease{Lease: &idn.Lease{Holder: name(holder).Bytes(), ForMs: d.Milliseconds()}}}
}

func TestALeaseHasOneHolderAtATime(t *testing.T) {
	s := identity.New()
	for _, step := range []struct {
		name, holder string
		at, length   time.Duration
		want         bool
	}{
		{"free", "a", 0, 10 * time.Second, true},
		{"taken", "b", 9 * time.Second, time.Second, false},
		{"not ended by another", "b", 9 * time.Second, 0, false},
		{"renewed", "a", 9 * time.Second, 10 * time.Second, true},
		{"still taken", "b", 18 * time.Second, time.Second, false},
		{"over", "b", 19 * time.Second, 10 * time.Second, true},
		{"ended", "b", 20 * time.Second, 0, false},
		{"free again", "a", 20 * time.Second, time.Second, true},
		{"given while the clock was ahead", "b", -time.Hour, time.Second, true},
	} {
		env := &entity.Env{Self: self, Now: now.Add(step.at), ClusterVersion: identity.LeaseSince}
		out, err := s.Decide(entity.Input{By: event.System, Body: lease(step.holder, step.length)}, env)
		if err != nil || out.Reply.(*idn.Reply).Leased != step.want {
			t.Fatalf("%s: %v, %v", step.name, out.Reply, err)
		}
		for _, n := range out.Events {
			s.Evolve(&event.Event{At: env.Now, Body: n.Body})
		}
	}
}

// The model is a list that stops at 20.
func TestRandomLinksAgainstAList(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		s := identity.New()
		var log []event.Event
		var model []id.ID
		for range rapid.IntRange(0, 60).Draw(rt, "links") {
			c := id.ID{1, byte(rapid.IntRange(0, 40).Draw(rt, "contact"))}
			out, told := give(rt, s, c)
			known := slices.Contains(model, c)
			if want := len(model); known && len(told) != 0 || !known && want < 20 && len(told) != want {
				rt.Fatalf("told %d of %d", len(told), want)
			}
			if !known && len(model) < 20 {
				model = append(model, c)
			}
			for _, n := range out.Events {
				log = append(log, event.Event{At: now, Body: n.Body})
			}
			replayed, loaded := identity.New(), identity.New()
			for i := range log {
				replayed.Evolve(&log[i])
			}
			if err := loaded.LoadHead(s.Head()); err != nil {
				rt.Fatal(err)
			}
			for _, x := range []*identity.State{s, replayed, loaded} {
				var got []id.ID
				for _, b := range x.View().Contacts {
					got = append(got, id.FromBytes(b))
				}
				if !slices.Equal(got, model) {
					rt.Fatalf("%v, want %v", got, model)
				}
			}
		}
	})
}

// The encoding of every kind of event, and the state that they lead to, are those of the release.
func TestGolden(t *testing.T) {
	s := identity.New()
	var log []event.Event
	for i, c := range []string{"a", "b"} {
		out, _ := give(t, s, name(c))
		log = append(log, event.Event{Seq: uint64(i + 1), At: now, Version: 1, By: fromContact(name(c)), Body: out.Events[0].Body})
	}
	leased, _ := s.Decide(entity.Input{By: event.System, Body: lease("a", time.Second)}, &entity.Env{Self: self, Now: now, ClusterVersion: identity.LeaseSince})
	log = append(log, event.Event{Seq: 3, At: now, Version: 1, By: event.System, Body: leased.Events[0].Body})
	enter := &idn.Command{Body: &idn.Command_Enter{Enter: &idn.Link{Contact: name("c").Bytes()}}}
	entered, _ := s.Decide(entity.Input{By: fromContact(name("c")), Body: enter}, &entity.Env{ClusterVersion: identity.EnteredSince})
	log = append(log, event.Event{Seq: 4, At: now, Version: 1, By: fromContact(name("c")), Body: entered.Events[0].Body})
	stage.Golden(t, identity.Type(), log, "identity")
}

func TestUnknownFieldsSurviveARewrite(t *testing.T) {
	s := identity.New()
	give(t, s, name("a"))
	newer := protowire.AppendBytes(protowire.AppendTag(s.Head(), 4711, protowire.BytesType), []byte("from the future"))
	if err := s.LoadHead(newer); err != nil || !bytes.Equal(s.Head(), newer) {
		t.Fatalf("a field of a newer version was lost: %v", err)
	}
}

func TestRowsAndType(t *testing.T) {
	s := identity.New()
	if s.LoadHead([]byte{0xff}) == nil || s.LoadRow([]byte("x"), nil, false) == nil || s.Dirty() != nil || !s.Wake().IsZero() {
		t.Fatal("rows")
	}
	s.Evolve(&event.Event{Erased: "asked"})
	ty := identity.Type()
	if !ty.Creates(link(name("a"))) || ty.Creates(&idn.Command{}) || ty.Kind != id.Identity || ty.HeadEvery != 1 {
		t.Fatal("type")
	}
}
