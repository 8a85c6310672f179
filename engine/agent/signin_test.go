package agent_test

import (
	"bytes"
	"errors"
	"testing"
	"time"

	"parley/engine/agent"
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/stage"
)

func hash(n byte) []byte { return bytes.Repeat([]byte{n}, 32) }

func issue(n byte, valid time.Duration) *agt.Command {
	return &agt.Command{Body: &agt.Command_IssueLink{IssueLink: &agt.IssueLink{Hash: hash(n), ValidMs: valid.Milliseconds()}}}
}

func redeem(link, token byte) *agt.Command {
	return &agt.Command{Body: &agt.Command_RedeemLink{RedeemLink: &agt.RedeemLink{Hash: hash(link), TokenHash: hash(token), ValidMs: 3_600_000}}}
}

func open(token byte, valid time.Duration) *agt.Command {
	return &agt.Command{Body: &agt.Command_OpenToken{OpenToken: &agt.OpenToken{TokenHash: hash(token), ValidMs: valid.Milliseconds()}}}
}

func renew(token byte, until time.Time, valid time.Duration) *agt.Command {
	return &agt.Command{Body: &agt.Command_RenewToken{RenewToken: &agt.RenewToken{TokenHash: hash(token), Until: until.UnixMilli(), ValidMs: valid.Milliseconds()}}}
}

func signOut(token byte, all bool) *agt.Command {
	return &agt.Command{Body: &agt.Command_SignOut{SignOut: &agt.SignOut{TokenHash: hash(token), All: all}}}
}

func has(s *stage.Stage, token byte) bool {
	return s.Machine.(*agent.Machine).Has(hash(token), s.Now.UnixMilli())
}

// Each node of a new centre prints a link for the administrator. The first one that is used ends the others.
func TestFirstAdministratorSignsInOnce(t *testing.T) {
	s := begin()
	s.Config.Agents[ana].Role = centre.Role_ADMINISTRATOR
	delete(s.Config.Agents, boss)
	must(t, s, event.System, issue(1, time.Hour))
	must(t, s, event.System, issue(2, time.Hour))
	must(t, s, event.Author{}, redeem(1, 1))
	if _, err := s.Command(event.Author{}, redeem(2, 2)); !errors.Is(err, agent.ErrLinkInvalid) {
		t.Fatalf("the link of another node: %v", err)
	}

	// Later links were asked for one by one.
	must(t, s, event.System, issue(3, time.Hour))
	must(t, s, event.System, issue(4, time.Hour))
	must(t, s, event.Author{}, redeem(3, 3))
	must(t, s, event.Author{}, redeem(4, 4))
	if err := s.Check(); err != nil {
		t.Fatal(err)
	}
}

func TestLinkOpensOneSession(t *testing.T) {
	s := begin()
	must(t, s, event.System, issue(1, time.Hour))
	if _, err := s.Command(event.Author{}, redeem(9, 1)); !errors.Is(err, agent.ErrLinkInvalid) {
		t.Fatalf("wrong: %v", err)
	}
	must(t, s, event.Author{}, redeem(1, 1))
	if !has(s, 1) {
		t.Fatal("no token")
	}
	if _, err := s.Command(event.Author{}, redeem(1, 2)); !errors.Is(err, agent.ErrLinkInvalid) {
		t.Fatalf("reused: %v", err)
	}
	must(t, s, event.System, issue(2, time.Minute))
	s.Advance(time.Minute)
	if _, err := s.Command(event.Author{}, redeem(2, 2)); !errors.Is(err, agent.ErrLinkInvalid) {
		t.Fatalf("expired: %v", err)
	}
	must(t, s, event.System, issue(3, time.Minute))
	s.Config.Agents[ana].Deactivated = true
	if _, err := s.Command(event.Author{}, redeem(3, 2)); !errors.Is(err, agent.ErrLinkInvalid) {
		t.Fatalf("deactivated: %v", err)
	}
	if err := s.Check(); err != nil {
		t.Fatal(err)
	}
}

func TestTokensAreBoundedAndPruned(t *testing.T) {
	s := begin()
	for n := byte(1); n <= 25; n++ {
		must(t, s, event.Author{}, open(n, time.Duration(n)*time.Minute))
	}
	if got := len(view(s).Tokens); got != 20 || has(s, 5) || !has(s, 6) {
		t.Fatalf("%d tokens", got)
	}
	for n := byte(101); n <= 130; n++ {
		must(t, s, event.Agent(boss), issue(n, time.Duration(n)*time.Minute))
	}
	links := func() (n int) {
		for k := range s.Rows {
			if k[0] == 'l' {
				n++
			}
		}
		return n
	}
	if links() != 20 {
		t.Fatalf("%d links", links())
	}
	s.Advance(20 * time.Minute)
	must(t, s, event.Agent(ana), connect(1))
	if got := len(view(s).Tokens); got != 5 {
		t.Fatalf("%d tokens after 20 minutes", got)
	}
	s.Advance(100 * time.Minute)
	must(t, s, event.Agent(ana), connect(2))
	if got := links(); got != 10 {
		t.Fatalf("%d links after two hours", got)
	}
	if err := s.Check(); err != nil {
		t.Fatal(err)
	}
}

// Two pages of a session request a renewal at the same time, which causes one event.
func TestTokenInUseIsRenewed(t *testing.T) {
	s := begin()
	end := s.Now.Add(time.Hour)
	must(t, s, event.Author{}, open(1, time.Hour))
	must(t, s, event.Agent(ana), subscribe(subscription(1, "https://push.example.com/a")))
	s.Advance(30 * time.Minute)
	if out := must(t, s, event.System, renew(1, end, time.Hour)); len(out.Events) != 1 {
		t.Fatalf("renewed with %v", out.Events)
	}
	s.Advance(time.Second)
	if out := must(t, s, event.System, renew(1, end, time.Hour)); len(out.Events) != 0 {
		t.Fatalf("the other page wrote %v", out.Events)
	}
	s.Advance(59 * time.Minute)
	must(t, s, event.Agent(ana), connect(1)) // expired tokens are removed with the next event
	if v := view(s); !has(s, 1) || len(v.Tokens) != 1 || len(v.PushSubscriptions) != 1 {
		t.Fatalf("after its first end: %v", v)
	}
	if err := s.Check(); err != nil {
		t.Fatal(err)
	}
	s.Advance(time.Minute)
	if has(s, 1) {
		t.Fatal("it was not used for an hour")
	}
}

// A renewal that was in progress when the session ended does not restore it.
func TestTokenThatEndedIsNotRenewed(t *testing.T) {
	for name, ends := range map[string]func(*stage.Stage){
		"signed out":            func(s *stage.Stage) { must(t, s, event.Agent(ana), signOut(1, false)) },
		"signed out everywhere": func(s *stage.Stage) { must(t, s, event.Agent(ana), signOut(2, true)) },
		"run out":               func(s *stage.Stage) { s.Advance(time.Hour) },
		"deactivated":           func(s *stage.Stage) { s.Config.Agents[ana].Deactivated = true },
	} {
		s := begin()
		end := s.Now.Add(time.Hour)
		must(t, s, event.Author{}, open(1, time.Hour))
		ends(s)
		if out := must(t, s, event.System, renew(1, end, 2*time.Hour)); len(out.Events) != 0 {
			t.Errorf("%s: %v", name, out.Events)
		}
	}
}

// However often it is used, a session ends at most its length after the thirtieth day. This also applies to sessions of an
// earlier release.
func TestTokenIsNotRenewedForEver(t *testing.T) {
	const want = (30*24 + 11) * time.Hour
	for name, old := range map[string]bool{"opened today": false, "of a release before": true} {
		s := begin()
		began := s.Now
		opened := &agt.TokenOpened{TokenHash: hash(1), Until: began.Add(12 * time.Hour).UnixMilli()}
		if old {
			s.Machine.Evolve(&event.Event{Seq: 1, At: began, Body: &agt.Event{Body: &agt.Event_TokenOpened{TokenOpened: opened}}})
		} else {
			must(t, s, event.Author{}, open(1, 12*time.Hour))
		}
		for has(s, 1) && s.Now.Sub(began) <= want {
			s.Advance(time.Hour)
			if tokens := view(s).Tokens; len(tokens) > 0 {
				must(t, s, event.System, renew(1, time.UnixMilli(tokens[0].Until), 12*time.Hour))
			}
		}
		if took := s.Now.Sub(began); took != want {
			t.Errorf("%s: ended after %v, want %v", name, took, want)
		}
	}
}

func TestT27SignOut(t *testing.T) {
	s := ready(t)
	must(t, s, event.Author{}, open(1, time.Hour))
	must(t, s, event.Author{}, open(2, time.Hour))
	must(t, s, event.System, res(reserve(1, 100, care)))
	if out := must(t, s, event.Agent(ana), signOut(1, false)); len(out.Effects) != 0 || view(s).Presence != agt.Presence_ACCEPTING || has(s, 1) {
		t.Fatal("another session goes on")
	}
	out := must(t, s, event.Agent(ana), signOut(2, false))
	if len(out.Effects) != 1 || !out.Effects[0].Body.(*conv.Command).GetAgentGone().GetSignedOut() {
		t.Fatalf("effects %v", out.Effects)
	}
	v := view(s)
	if v.Presence != agt.Presence_OFFLINE || v.Connected || len(v.Tokens) != 0 || v.Workload != 1 {
		t.Fatalf("view %v", v)
	}
	must(t, s, event.Agent(ana), connect(7))
	if v := view(s); v.Presence != agt.Presence_NOT_ACCEPTING || v.Reason != "" {
		t.Fatalf("back as %v %q", v.Presence, v.Reason)
	}
	must(t, s, event.Author{}, open(3, time.Hour))
	must(t, s, event.Author{}, open(4, time.Hour))
	must(t, s, event.Agent(ana), signOut(3, true))
	if v := view(s); v.Presence != agt.Presence_OFFLINE || len(v.Tokens) != 0 {
		t.Fatalf("after all: %v", v)
	}
	if err := s.Check(); err != nil {
		t.Fatal(err)
	}
}

// An old token that is no longer used does not prevent an agent who signs out from going offline.
func TestSignOutWithATokenThatNobodyUses(t *testing.T) {
	s := begin()
	comes := func(session uint64, token byte) {
		c := connect(session)
		c.GetConnected().TokenHash = hash(token)
		must(t, s, event.Author{}, open(token, time.Hour))
		must(t, s, event.Agent(ana), c)
	}
	comes(1, 1)
	must(t, s, event.Agent(ana), disconnect(1, 0))
	comes(2, 2)
	comes(3, 3)
	must(t, s, event.Agent(ana), signOut(2, false))
	if v := view(s); v.Presence == agt.Presence_OFFLINE {
		t.Fatal("the other device goes on")
	}
	must(t, s, event.Agent(ana), signOut(3, false))
	if v := view(s); v.Presence != agt.Presence_OFFLINE || v.Automatic || len(v.Tokens) != 1 {
		t.Fatalf("view %v", v)
	}
	if err := s.Check(); err != nil {
		t.Fatal(err)
	}
}

func TestDeactivatedSignsOutAtTheNextWake(t *testing.T) {
	s := ready(t)
	must(t, s, event.Author{}, open(1, time.Hour))
	must(t, s, event.System, res(reserve(1, 100, care)))
	s.Config.Agents[ana].Deactivated = true
	if out := s.Wake(); len(out.Effects) != 1 || view(s).Presence != agt.Presence_OFFLINE || has(s, 1) {
		t.Fatalf("effects %v, view %v", out.Effects, view(s))
	}
	if out := s.Wake(); len(out.Events) != 0 {
		t.Fatalf("again: %v", out.Events)
	}
	s.Advance(35 * time.Second)
	if out := s.Wake(); len(out.Effects) != 2 || out.Effects[1].Body.(*conv.Command).GetHolds() == nil {
		t.Fatalf("its open reservation is not asked about: %v", out.Effects)
	}
	if _, err := s.Command(event.Agent(ana), connect(2)); !errors.Is(err, agent.ErrDeactivated) {
		t.Fatalf("connect: %v", err)
	}
}

func TestSignInInputIsChecked(t *testing.T) {
	for name, tt := range map[string]struct {
		by   event.Author
		cmd  *agt.Command
		want error
	}{
		"short hash":      {event.System, &agt.Command{Body: &agt.Command_IssueLink{IssueLink: &agt.IssueLink{Hash: []byte("x"), ValidMs: 1}}}, entity.ErrInvalid},
		"no length":       {event.System, issue(1, 0), entity.ErrInvalid},
		"empty password":  {event.Agent(ana), &agt.Command{Body: &agt.Command_SetPassword{SetPassword: &agt.SetPassword{}}}, entity.ErrInvalid},
		"own link":        {event.Agent(ana), issue(1, time.Hour), entity.ErrForbidden},
		"nothing":         {event.System, &agt.Command{}, entity.ErrUnknownCommand},
		"session no name": {event.System, &agt.Command{Body: &agt.Command_Connected{Connected: &agt.Connected{}}}, entity.ErrInvalid},
	} {
		if _, err := begin().Command(tt.by, tt.cmd); !errors.Is(err, tt.want) {
			t.Errorf("%s: %v, want %v", name, err, tt.want)
		}
	}
	s := begin()
	must(t, s, event.Agent(ana), &agt.Command{Body: &agt.Command_SetPassword{SetPassword: &agt.SetPassword{Encoded: "$argon2id$x"}}})
	if view(s).Password != "$argon2id$x" {
		t.Fatal("password lost")
	}
	delete(s.Config.Agents, ana)
	if _, err := stage.New(s.Type, s.Self, s.Config).Command(event.System, connect(1)); !errors.Is(err, entity.ErrUnknownEntity) {
		t.Fatalf("nobody knows this agent: %v", err)
	}
}

// People change a password when somebody else may know it. So all other sessions end, and if an administrator changes it, all
// sessions.
func TestANewPasswordEndsOtherSessions(t *testing.T) {
	s := ready(t)
	for n := byte(1); n <= 3; n++ {
		must(t, s, event.Author{}, open(n, time.Hour))
	}
	set := func(keep []byte) {
		t.Helper()
		must(t, s, event.Agent(ana), &agt.Command{Body: &agt.Command_SetPassword{SetPassword: &agt.SetPassword{Encoded: "$argon2id$x", Keep: keep}}})
	}
	good := func() [3]bool { return [3]bool{has(s, 1), has(s, 2), has(s, 3)} }
	if set(hash(2)); good() != [3]bool{false, true, false} || view(s).Presence != agt.Presence_ACCEPTING {
		t.Errorf("sessions %v, presence %v", good(), view(s).Presence)
	}
	_, err := s.Command(event.Agent(ana), &agt.Command{Body: &agt.Command_SetPassword{SetPassword: &agt.SetPassword{Encoded: "$argon2id$y", Keep: hash(1)}}})
	if !errors.Is(err, agent.ErrNotSignedIn) || !good()[1] || view(s).Password != "$argon2id$x" {
		t.Errorf("from a session that has ended: %v, sessions %v", err, good())
	}
	if set(nil); good() != [3]bool{} || view(s).Presence != agt.Presence_OFFLINE {
		t.Errorf("sessions %v, presence %v", good(), view(s).Presence)
	}
}

// The encodings of events and rows, and the state that they lead to, are the same in all builds.
func TestGolden(t *testing.T) {
	s := ready(t)
	must(t, s, event.System, issue(1, time.Hour))
	must(t, s, event.System, issue(2, time.Hour))
	must(t, s, event.Author{}, redeem(1, 1))
	must(t, s, event.Author{}, open(2, time.Hour))
	must(t, s, event.System, renew(2, s.Now.Add(time.Hour), 2*time.Hour))
	must(t, s, event.Agent(ana), subscribe(subscription(1, "https://push.example.com/a")))
	must(t, s, event.Agent(ana), subscribe(subscription(2, "https://push.example.com/b")))
	must(t, s, event.Agent(ana), unsubscribe(2, ""))
	must(t, s, event.System, res(reserve(1, 100, care)))
	must(t, s, talk, confirm(1))
	must(t, s, event.System, res(reserve(2, 101, sales)))
	must(t, s, talk, release(1, agt.ReleaseWhy_ENDED))
	must(t, s, talk, release(9, agt.ReleaseWhy_GONE))
	must(t, s, event.Agent(ana), presence(agt.Presence_BREAK, "lunch"))
	s.Advance(40 * time.Second)
	s.Wake()
	must(t, s, event.Agent(ana), signOut(2, false))
	must(t, s, event.Agent(ana), disconnect(1, 0))
	must(t, s, talk, expect(100, time.Hour))
	must(t, s, event.Agent(ana), connect(3))
	must(t, s, event.Agent(ana), presence(agt.Presence_NOT_ACCEPTING, ""))
	must(t, s, event.Agent(ana), startCall("a"))
	must(t, s, event.Agent(ana), startCall("b"))
	must(t, s, event.Agent(ana), endCall("a"))
	must(t, s, talk, expect(101, time.Hour))
	must(t, s, event.Agent(ana), disconnect(3, 0))
	s.Advance(40 * time.Second)
	s.Wake()
	must(t, s, event.Agent(ana), &agt.Command{Body: &agt.Command_SetPassword{SetPassword: &agt.SetPassword{Encoded: "$argon2id$x", Keep: hash(1)}}})
	must(t, s, event.System, mention(1, 5))
	must(t, s, event.System, mention(2, 5))
	must(t, s, event.Agent(ana), readMention(2))
	must(t, s, event.Agent(ana), &agt.Command{Body: &agt.Command_NoteDeed{NoteDeed: &agt.AuditAction{Body: &agt.AuditAction_Exported{Exported: "volume.csv"}}}})
	s.Config.Queues[care].WrapUpMs = 60_000
	must(t, s, event.Agent(ana), connect(4))
	must(t, s, event.Agent(ana), presence(agt.Presence_ACCEPTING, ""))
	must(t, s, talk, release(2, agt.ReleaseWhy_GONE))
	finish(t, s, 3, 102)
	finish(t, s, 4, 103)
	must(t, s, event.Agent(ana), endWrapUp(102))
	must(t, s, event.System, &agt.Command{Body: &agt.Command_SetSecondFactor{SetSecondFactor: &agt.SecondFactor{Salt: hash(1), Step: 5}}})
	must(t, s, event.System, &agt.Command{Body: &agt.Command_UseCode{UseCode: &agt.SecondFactor{Salt: hash(1), UsedRecoveryCodes: 2}}})
	must(t, s, event.System, notice(1, 6))
	must(t, s, event.System, notice(3, 6))
	must(t, s, event.System, endNotice(3, 7))
	s.Golden(t, "agent")
}
