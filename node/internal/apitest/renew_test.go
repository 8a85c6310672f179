package apitest_test

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"parley/demo"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/node/nodetest"
)

// elsewhere runs f with new connections to another gateway of the same centre.
func (h *testCentre) elsewhere(f func()) {
	h.t.Helper()
	here, there := h.listener, gatewaytest.Listen()
	server := &http.Server{Handler: h.node.NewApp(h.node.Node).Gateway}
	go server.Serve(there)
	h.listener = there
	f()
	h.listener = here
	h.t.Cleanup(func() { _ = server.Close() })
}

// An open page stays signed in at any gateway, and the log gets one renewal an hour. Signing out still ends the session
// everywhere at once.
func TestAnOpenPageStaysSignedIn(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		token := h.token(0)
		one := h.page(token)
		var two *wsClient
		h.elsewhere(func() { two = h.page(token) })
		h.pass(time.Minute)
		before := len(h.entries())
		h.pass(14 * time.Hour)
		for i, l := range []*wsClient{one, two} {
			if _, closed := l.received(); closed != 0 {
				t.Fatalf("page %d was closed with %d", i+1, closed)
			}
		}
		written := 0
		for _, e := range h.entries()[before:] {
			if strings.Contains(e, id.Ref{Kind: id.Agent, ID: demo.People[0].ID}.String()) {
				written++
			}
		}
		if written < 12 || written > 14 {
			t.Errorf("%d entries of the agent in 14 hours", written)
		}
		must[protocol.Empty](t, h.rest("sign_out", protocol.SignOut{All: true}, "", "Bearer "+token))
		for i, l := range []*wsClient{one, two} {
			h.pass(time.Second)
			if _, closed := l.received(); closed != protocol.CloseSignIn {
				t.Errorf("signed out everywhere: page %d was closed with %d", i+1, closed)
			}
		}
		if code := h.rest("config", protocol.Empty{}, "", "Bearer "+token).status; code != http.StatusUnauthorized {
			t.Errorf("signed out: %d", code)
		}
	})
}

// Commands over REST count as use of a session. A session that is not used for twelve hours ends.
func TestAnUnusedSessionEnds(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		var skipped atomic.Int64 // hours of idle timers would take seconds
		now := func() time.Time { return time.Now().Add(time.Duration(skipped.Load())) }
		r := newRigWith(t, nodetest.Options{Node: gatewaytest.Options{Now: now}})
		link, err := r.App.IssueLink(t.Context(), gatewaytest.Ana, time.Hour, false)
		if err != nil {
			t.Fatal(err)
		}
		bearer := "Bearer " + must[protocol.TokenOK](t, r.call("", "redeem", protocol.Redeem{Link: link})).Token
		for _, tt := range []struct {
			after time.Duration
			want  int
		}{{11 * time.Hour, 200}, {11 * time.Hour, 200}, {12 * time.Hour, 401}} {
			synctest.Wait() // for the renewal
			skipped.Add(int64(tt.after))
			if code := r.callKey(bearer, "", "config", protocol.Empty{}).status; code != tt.want {
				t.Fatalf("%v later: %d, want %d", tt.after, code, tt.want)
			}
		}
	})
}

// Agents who forgot their password sign in with a link and set a new one. On a page that has been open for a while, the
// current password is required.
func TestAForgottenPasswordIsReplacedByALink(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		set := func(token, present, next string) string {
			return h.rest("set_password", protocol.SetPassword{Password: next, Present: present}, "", "Bearer "+token).code()
		}
		first, second, third := "correct horse battery", "tent pegs and 4 poles", "a mallet for the pegs"
		old := h.token(0)
		if code := set(old, "", first); code != "" {
			t.Fatalf("the first one: %s", code)
		}
		h.pass(11 * time.Minute)
		if code := set(old, "", second); code != protocol.PasswordNeeded {
			t.Errorf("11 minutes after signing in: %q", code)
		}
		in := h.token(0)
		if code := set(in, "", second); code != "" {
			t.Errorf("just signed in by a link: %s", code)
		}
		if code := set(old, second, third); code != protocol.NotSignedIn {
			t.Errorf("from a session that the new password has ended: %q", code)
		}
	})
}
