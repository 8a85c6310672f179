package neighbours_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"parley/client"
	"parley/gateway/protocol"
	"parley/internal/testlevel"
)

// Single sign-on with Keycloak, set up as docs/guides/sign-in.md says.
func TestKeycloak(t *testing.T) {
	testlevel.Proof(t)
	n := startNode(t, "outgoing: {allow: 127.0.0.1}", "--join=")
	admin := n.administrator(t)
	var page protocol.SignInSettingsOK
	must(t, client.REST(t.Context(), n.URL, admin, "sign_in_settings", protocol.Empty{}, &page))
	r := startKeycloak(t, page.RedirectURI)

	for name, test := range map[string]func(*signOn){
		"first sign-in":   firstSignIn,
		"roles as groups": rolesAsGroups,
		"leaving a group": leavingAGroup,
		"signatures":      signatures,
		"mistakes":        mistakes,
	} {
		t.Run(name, func(t *testing.T) {
			s := &signOn{t: t, node: n, admin: admin, realm: r}
			s.configure(func(*protocol.PutSignIn) {})
			test(s)
		})
	}
}

func firstSignIn(s *signOn) {
	s.expectRole("ana", "supervisor")
	s.expectRole("bo", "agent")
	s.expectError(s.command("finish_sso", s.begin("cy"), nil), "no_account") // Keycloak leaves an empty claim out

	var config struct {
		Agents []struct{ Login, Name, Email string }
	}
	must(s.t, s.command("config", protocol.Empty{}, &config))
	for _, want := range []string{"{ana Ana Núñez ana@example.org}", "{bo Bo Berg }"} { // bo's address is not verified
		if got := fmt.Sprint(config.Agents); !strings.Contains(got, want) {
			s.t.Errorf("the agents are %s, want %s", got, want)
		}
	}
}

func rolesAsGroups(s *signOn) {
	for claim, role := range map[string]string{
		"realm_access.roles":                     "chat-supervisor",
		"resource_access." + clientID + ".roles": "supervisor",
	} {
		s.configure(func(p *protocol.PutSignIn) {
			p.GroupsClaim = claim
			p.Mappings = []protocol.GroupMapping{{Group: role, Role: "supervisor"}}
		})
		var result protocol.TestSSOOK
		must(s.t, s.command("test_sso", s.begin("ana"), &result))
		if !slices.Equal(result.MappedGroups, []string{role}) {
			s.t.Errorf("%s: the mapped groups are %q, and the claims %v", claim, result.MappedGroups, result.Claims)
		}
	}
}

func leavingAGroup(s *signOn) {
	s.expectRole("ana", "supervisor")
	s.realm.change(s.t, http.MethodDelete, "/users/ana/groups/leads", "")
	s.expectRole("ana", "agent")
	s.realm.change(s.t, http.MethodPut, "/users/ana/groups/leads", "")
	s.expectRole("ana", "supervisor")
}

// Keycloak signs with a key that parley has not seen yet, and then with other algorithms.
func signatures(s *signOn) {
	s.expectRole("bo", "agent")
	s.realm.change(s.t, http.MethodPost, "/components", `{"name": "next", "providerId": "rsa-generated",
		"providerType": "org.keycloak.keys.KeyProvider", "config": {"priority": ["1000"]}}`)
	s.expectRole("bo", "agent")

	// Keycloak would otherwise generate this key during a sign-in, which can take longer than parley waits.
	s.realm.change(s.t, http.MethodPost, "/components", `{"name": "pss", "providerId": "rsa-generated",
		"providerType": "org.keycloak.keys.KeyProvider", "config": {"algorithm": ["PS256"]}}`)
	s.configure(func(p *protocol.PutSignIn) { // this claim is only in userinfo, which is signed too
		p.GroupsClaim = "realm_access.roles"
		p.Mappings = []protocol.GroupMapping{{Group: "chat-supervisor", Role: "supervisor"}}
	})
	for _, algorithm := range []string{"PS256", "ES256", "EdDSA", ""} { // the last one restores the defaults
		s.realm.change(s.t, http.MethodPut, "/clients/parley", fmt.Sprintf(`{"attributes":
			{"id.token.signed.response.alg": %q, "user.info.response.signature.alg": %[1]q}}`, algorithm))
		s.expectRole("ana", "supervisor")
	}
}

func mistakes(s *signOn) {
	used := s.begin("bo")
	must(s.t, s.command("finish_sso", used, nil))
	s.expectError(s.command("finish_sso", used, nil), "invalid_grant")

	s.configure(func(p *protocol.PutSignIn) { p.ClientSecret = new("wrong") })
	s.expectError(s.command("test_sso", s.begin("bo"), nil), "refused the code or the client secret")

	s.configure(func(p *protocol.PutSignIn) { p.Issuer += "/" })
	s.expectError(s.command("begin_sso", protocol.Empty{}, nil), fmt.Sprintf("%q", s.realm.issuer))
}

// signOn is a node that uses a realm.
type signOn struct {
	t     *testing.T
	node  node
	admin string // the token of parley's administrator
	realm realm
}

func (s *signOn) command(name string, body, answer any) error {
	return client.REST(s.t.Context(), s.node.URL, s.admin, name, body, answer)
}

// configure saves the usual settings with a change.
func (s *signOn) configure(change func(*protocol.PutSignIn)) {
	s.t.Helper()
	settings := protocol.PutSignIn{
		ClientSecret: new(clientSecret),
		Issuer:       s.realm.issuer, ClientID: clientID, GroupsClaim: "groups", Enabled: true, CreateAccounts: true,
		Mappings: []protocol.GroupMapping{
			{Group: "/support", Role: "agent"},
			{Group: "/support/leads", Role: "supervisor"},
		},
	}
	change(&settings)
	must(s.t, s.command("put_sign_in", settings, nil))
}

// begin signs a user in at Keycloak, and returns what the console sends when the browser is back.
func (s *signOn) begin(user string) protocol.FinishSSO {
	s.t.Helper()
	var begun protocol.BeginSSOOK
	must(s.t, s.command("begin_sso", protocol.Empty{}, &begun))
	back := s.realm.signIn(s.t, begun.URL, user)
	if !strings.HasPrefix(back.String(), begun.RedirectURI+"?") || back.Query().Get("state") != begun.State {
		s.t.Fatalf("the browser returns to %s", back)
	}
	return protocol.FinishSSO{Attempt: begun.Attempt, Code: back.Query().Get("code")}
}

// expectRole signs a user in, and checks the role and that the session works.
func (s *signOn) expectRole(user, role string) {
	s.t.Helper()
	var session protocol.TokenOK
	must(s.t, s.command("finish_sso", s.begin(user), &session))
	var account protocol.AccountOK
	must(s.t, client.REST(s.t.Context(), s.node.URL, session.Token, "account", protocol.Empty{}, &account))
	if session.Agent.Role != role || !account.Linked {
		s.t.Errorf("%s has the role %s, want %s; linked: %v", user, session.Agent.Role, role, account.Linked)
	}
}

func (s *signOn) expectError(err error, want string) {
	s.t.Helper()
	if err == nil || !strings.Contains(err.Error(), want) {
		s.t.Errorf("the error is %v, want %s", err, want)
	}
}
