package auth

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/internal/randtest"
	"parley/service"
)

// inCentre runs a test in a bubble, with the centre of gatewaytest.
func inCentre(t *testing.T, f func(t *testing.T, a *Auth, n *gatewaytest.Node)) {
	t.Helper()
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		n := gatewaytest.Start(t, gatewaytest.Options{})
		f(t, New(Options{Backend: n, Now: time.Now, Rand: randtest.New(1)}), n)
	})
}

// A wrong password, an unknown name, an agent without a password and a deactivated agent get the same answer after the same
// work with the same parameters.
func TestEveryWrongSignInCostsTheSame(t *testing.T) {
	inCentre(t, func(t *testing.T, a *Auth, n *gatewaytest.Node) {
		encoded, err := a.Password(t.Context(), nil, id.ID{1: 1}, "correct horse battery")
		if err != nil {
			t.Fatal(err)
		}
		n.Agent(gatewaytest.Ana, &agt.Command{Body: &agt.Command_SetPassword{SetPassword: &agt.SetPassword{Encoded: encoded}}})
		parameters := func(s string) string { return strings.Join(strings.Split(s, "$")[:4], "$") }
		for _, login := range []string{"ana", "nobody", "bo", ""} {
			var work []string
			compare := a.compare
			a.compare = func(p, e string) (bool, error) { work = append(work, e); return compare(p, e) }
			_, err := a.Login(t.Context(), "", &protocol.Login{Login: login, Password: "wrong"})
			a.compare = compare
			if err == nil || err.Code != protocol.WrongPassword || len(err.Details) > 0 || err.RetryAfterMS > 0 {
				t.Errorf("%q: %+v", login, err)
			}
			if len(work) != 1 || parameters(work[0]) != parameters(encoded) {
				t.Errorf("%q: work %v", login, work)
			}
		}
	})
}

func TestVisitorsAreTheirSecrets(t *testing.T) {
	inCentre(t, func(t *testing.T, a *Auth, n *gatewaytest.Node) {
		inbox, other := id.Format(id.Inbox, gatewaytest.Inbox), id.Format(id.Inbox, gatewaytest.Other)
		secret := strings.Repeat("A", 42) + "E"
		one, err := a.Visitor(t.Context(), inbox, secret)
		if err != nil || one.Role != service.Customer || one.ID.IsZero() {
			t.Fatalf("%+v %v", one, err)
		}
		if again, _ := a.Visitor(t.Context(), inbox, secret); again.ID != one.ID {
			t.Error("the same secret is somebody else")
		}
		if elsewhere, _ := a.Visitor(t.Context(), other, secret); elsewhere.ID == one.ID {
			t.Error("a secret reaches into another inbox")
		}
		for _, bad := range []string{"", "A", strings.Repeat("A", 44), strings.Repeat("A", 42) + "B", strings.Repeat("A", 42) + "=", strings.Repeat("*", 43)} {
			if _, err := a.Visitor(t.Context(), inbox, bad); err == nil || err.Code != protocol.Invalid {
				t.Errorf("secret %q: %v", bad, err)
			}
		}
	})
}

func TestRedeemRecognisesInvitations(t *testing.T) {
	inCentre(t, func(t *testing.T, a *Auth, _ *gatewaytest.Node) {
		for _, invitation := range []bool{false, true} {
			link, hash := a.Link(gatewaytest.Ana, id.ID{1: 9}, invitation)
			if err := a.ask(t.Context(), gatewaytest.Ana, id.ID{}, &agt.Command{Body: &agt.Command_IssueLink{IssueLink: &agt.IssueLink{Hash: hash, ValidMs: 1000}}}); err != nil {
				t.Fatal(err)
			}
			ok, err := a.Redeem(t.Context(), "", link)
			if err != nil || (ok.Invitation != nil) != invitation {
				t.Fatalf("invitation %v: %+v, %v", invitation, ok, err)
			}
			if _, err := a.Token(t.Context(), ok.Token); err != nil {
				t.Errorf("invitation %v: the token is refused: %v", invitation, err)
			}
		}
	})
}

// The link is stored last, so the agent's entity still has it, as after a deactivation that was undone before its wake-up.
func TestALinkEndsWithADeactivationThatTheAgentHasMissed(t *testing.T) {
	inCentre(t, func(t *testing.T, a *Auth, n *gatewaytest.Node) {
		link, hash := a.Link(gatewaytest.Ana, id.ID{1: 9}, false)
		for _, deactivated := range []bool{true, false} {
			ana := gatewaytest.People()[0]
			ana.Deactivated = deactivated
			n.Put(ana)
		}
		synctest.Wait()
		if err := a.ask(t.Context(), gatewaytest.Ana, id.ID{}, &agt.Command{Body: &agt.Command_IssueLink{IssueLink: &agt.IssueLink{Hash: hash, ValidMs: 1000}}}); err != nil {
			t.Fatal(err)
		}
		if _, err := a.Redeem(t.Context(), "", link); err == nil || err.Code != protocol.LinkInvalid {
			t.Errorf("got %v, want link_invalid", err)
		}
	})
}

func TestTokensEnd(t *testing.T) {
	inCentre(t, func(t *testing.T, a *Auth, n *gatewaytest.Node) {
		link, hash := a.Link(gatewaytest.Ana, id.ID{1: 9}, false)
		if err := a.ask(t.Context(), gatewaytest.Ana, id.ID{}, &agt.Command{Body: &agt.Command_IssueLink{IssueLink: &agt.IssueLink{Hash: hash, ValidMs: 1000}}}); err != nil {
			t.Fatal(err)
		}
		ok, err := a.Redeem(t.Context(), "", link)
		if err != nil {
			t.Fatal(err)
		}
		caller, err := a.Token(t.Context(), ok.Token)
		if err != nil || caller.ID != gatewaytest.Ana || caller.Role != service.Agent {
			t.Fatalf("%+v %v", caller, err)
		}
		for _, bad := range []string{"", "pst_", ok.Token + "A", ok.Token[:len(ok.Token)-2] + "AA", strings.Replace(ok.Token, "pst_", "link_", 1), strings.ToUpper(ok.Token)} {
			if _, err := a.Token(t.Context(), bad); err == nil || err.Code != protocol.NotSignedIn {
				t.Errorf("token %q: %v", bad, err)
			}
		}
		a.Now = func() time.Time { return time.Now().Add(12*time.Hour + time.Second) }
		if _, err := a.Token(t.Context(), ok.Token); err == nil || err.Code != protocol.NotSignedIn {
			t.Errorf("after 12 h: %v", err)
		}
	})
}

// Failed attempts from another network do not prevent an agent from signing in, and those of one agent do not delay the others
// in the same office.
func TestFailuresHoldUpOnlyWhereTheyAreMade(t *testing.T) {
	a := &Auth{Now: func() time.Time { return time.Unix(1_764_000_000, 0) },
		accounts: newDelays(accountTries), networks: newDelays(networkTries)}
	for range 2 * accountTries {
		a.accounts.failed(within("198.51.100.7", "ana"), a.Now())
		a.networks.failed("198.51.100.7", a.Now())
	}
	if a.wait("198.51.100.7", " Ana") == 0 {
		t.Error("no wait where it failed")
	}
	if w := a.wait("192.0.2.1", "ana"); w != 0 {
		t.Errorf("ana waits %v in another network", w)
	}
	if w := a.wait("198.51.100.7", "bo"); w != 0 {
		t.Errorf("bo waits %v in the same network", w)
	}
}

// The delay after failures doubles up to a limit, for a name in any spelling and for a network, and ends by itself. Nobody is
// locked out permanently.
func TestDelays(t *testing.T) {
	d, now := newDelays(accountTries), time.Unix(1_764_000_000, 0)
	var got []time.Duration
	for range 10 {
		got = append(got, d.wait("Ana", now))
		d.failed("ana ", now)
	}
	want := []time.Duration{0, 0, 0, 1, 2, 4, 8, 16, 30, 30}
	for i := range want {
		if got[i] != want[i]*time.Second {
			t.Fatalf("waits %v", got)
		}
	}
	if w := d.wait("ana", now.Add(longestDelay)); w != 0 {
		t.Errorf("after the longest: %v", w)
	}
	d.forget("ANA")
	if w := d.wait("ana", now); w != 0 {
		t.Errorf("after a success: %v", w)
	}
	for i := range maxDelays + 10 {
		d.failed(strings.Repeat("x", i%50)+string(rune(i)), now)
	}
	if len(d.mu.of) > maxDelays {
		t.Errorf("%d names", len(d.mu.of))
	}
}
