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

func newStage() *stage.Stage {
	s := stage.New(identity.Type(), self, nil)
	s.Now = now
	return s
}

// give links a contact and returns the events and the informed contacts.
func give(t interface{ Fatalf(string, ...any) }, s *stage.Stage, c id.ID) (entity.Outcome, []id.ID) {
	out, err := s.Command(fromContact(c), link(c))
	if err != nil {
		t.Fatalf("link: %v", err)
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

func TestLinkTellsNobody(t *testing.T) {
	s := newStage()
	give(t, s, name("a"))
	if out, told := give(t, s, name("b")); len(told)+len(out.Reply.(*idn.Reply).Contacts) > 0 {
		t.Errorf("%v, told %v", out.Reply, told)
	}
}

func TestLinkTellsEachOfTheOthersInAnOlderCluster(t *testing.T) {
	s := newStage()
	s.Version = identity.EnteredSince - 1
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
	s := newStage()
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
		s.Now = now.Add(step.at)
		out, err := s.Command(event.System, lease(step.holder, step.length))
		if err != nil || out.Reply.(*idn.Reply).Leased != step.want {
			t.Fatalf("%s: %v, %v", step.name, out.Reply, err)
		}
	}
}

// The model is a list that stops at 20.
func TestRandomLinksAgainstAList(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		s := newStage()
		s.Version = identity.EnteredSince - 1 // later versions tell nobody
		var model []id.ID
		for range rapid.IntRange(0, 60).Draw(rt, "links") {
			c := id.ID{1, byte(rapid.IntRange(0, 40).Draw(rt, "contact"))}
			_, told := give(rt, s, c)
			known := slices.Contains(model, c)
			if want := len(model); known && len(told) != 0 || !known && want < 20 && len(told) != want {
				rt.Fatalf("told %d of %d", len(told), want)
			}
			if !known && len(model) < 20 {
				model = append(model, c)
			}
			loaded, err := s.Load()
			if err != nil {
				rt.Fatal(err)
			}
			for _, x := range []entity.Machine{s.Machine, s.Replay(), loaded} {
				var got []id.ID
				for _, b := range x.(*identity.State).View().Contacts {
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
	s := newStage()
	give(t, s, name("a"))
	give(t, s, name("b"))
	if _, err := s.Command(event.System, lease("a", time.Second)); err != nil {
		t.Fatal(err)
	}
	enter := &idn.Command{Body: &idn.Command_Enter{Enter: &idn.Link{Contact: name("c").Bytes()}}}
	if _, err := s.Command(fromContact(name("c")), enter); err != nil {
		t.Fatal(err)
	}
	if _, err := s.Command(event.System, countCode); err != nil {
		t.Fatal(err)
	}
	s.Golden(t, "identity")
}

var countCode = &idn.Command{Body: &idn.Command_CountCode{CountCode: &idn.CountCode{}}}

func TestAnAddressGetsFiveCodesInADay(t *testing.T) {
	s := newStage()
	for _, step := range []struct {
		hour int
		want error
	}{
		{0, nil}, {1, nil}, {2, nil}, {3, nil}, {4, nil}, {23, identity.ErrCodeLimit},
		{24, nil}, {24, identity.ErrCodeLimit}, {25, nil},
	} {
		s.Now = now.Add(time.Duration(step.hour) * time.Hour)
		if _, err := s.Command(event.System, countCode); !errors.Is(err, step.want) {
			t.Fatalf("hour %d: %v, want %v", step.hour, err, step.want)
		}
	}
}

func TestUnknownFieldsSurviveARewrite(t *testing.T) {
	s := newStage()
	give(t, s, name("a"))
	newer := protowire.AppendBytes(protowire.AppendTag(s.Head, 4711, protowire.BytesType), []byte("from the future"))
	if err := s.Machine.LoadHead(newer); err != nil || !bytes.Equal(s.Machine.Head(), newer) {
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
