package auth

import (
	"testing"
	"time"

	"parley/actors"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
)

// answersLost is a backend that executes commands but loses the answers.
type answersLost struct {
	*gatewaytest.Node
	lost bool
}

func (d *answersLost) Ask(a actors.Ask) {
	if !d.lost {
		d.Node.Ask(a)
		return
	}
	done := a.Done
	a.Done = func(actors.Answer) { done(actors.Answer{Err: actors.ErrUnknown}) }
	d.Node.Ask(a)
}

// If the answer to a sign-in link is lost, the same person can use the link again and gets the token of the lost answer. A
// link that was used successfully cannot be used again.
func TestALinkIsClickedAgainAfterALostAnswer(t *testing.T) {
	inCentre(t, func(t *testing.T, a *Auth, n *gatewaytest.Node) {
		d := &answersLost{Node: n}
		a.Backend = d
		issue := func(number byte) string {
			t.Helper()
			link, hash := a.Link(gatewaytest.Ana, id.ID{1: number}, false)
			c := &agt.Command{Body: &agt.Command_IssueLink{IssueLink: &agt.IssueLink{Hash: hash, ValidMs: 60_000}}}
			if err := a.ask(t.Context(), gatewaytest.Ana, id.ID{}, c); err != nil {
				t.Fatal(err)
			}
			return link
		}
		redeem := func(link string) (string, string) {
			ok, err := a.Redeem(t.Context(), "", link)
			if err != nil {
				return "", err.Code
			}
			return ok.Token, ""
		}
		lose := func(link string) {
			t.Helper()
			d.lost = true
			if _, code := redeem(link); code != protocol.Unknown {
				t.Fatalf("a lost answer: %q", code)
			}
			d.lost = false
		}

		link := issue(1)
		lose(link)
		lose(link) // and once more
		token, code := redeem(link)
		if code != "" {
			t.Fatalf("clicked again: %s", code)
		}
		if _, err := a.Token(t.Context(), token); err != nil {
			t.Errorf("the token: %v", err)
		}
		if _, code := redeem(link); code != protocol.LinkInvalid {
			t.Errorf("a third time: %q", code)
		}

		late := issue(2)
		lose(late)
		time.Sleep(redeemAgain)
		if _, code := redeem(late); code != protocol.LinkInvalid {
			t.Errorf("after %v: %q", redeemAgain, code)
		}
		if kept := len(a.tries.mu.of); kept != 0 {
			t.Errorf("%d attempts are kept", kept)
		}
		for i := range maxAttempts + 10 {
			_, _ = a.tries.begin([]byte{byte(i), byte(i >> 8)}, time.Time{}, func() (attempt, error) { return attempt{}, nil })
		}
		if kept := len(a.tries.mu.of); kept > maxAttempts {
			t.Errorf("%d attempts are kept", kept)
		}
	})
}
