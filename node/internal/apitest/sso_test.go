package apitest_test

import (
	"crypto/ed25519"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/golang-jwt/jwt/v5"
	"golang.org/x/oauth2"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/node/nodetest"
	"parley/service"
)

const (
	ssoIssuer = "http://localhost/tenant" // served in memory
	ssoSecret = "the client secret"
)

// ssoRig is a gateway with an identity provider that can misbehave. The provider accepts a code any number of times.
type ssoRig struct {
	*rig
	t        *testing.T
	admin    string
	settings protocol.SignInSettings

	down, userinfoDown bool
	secretExpired      bool
	secretInForm       bool
	slowBasicAuth      bool // a request with the secret in its header gets no answer in time
	published, signing byte // the numbers of keys
	challenge          string
	claims, userinfo   jwt.MapClaims
}

func newSSORig(t *testing.T, o gatewaytest.Options) *ssoRig {
	t.Helper()
	r := &ssoRig{t: t}
	r.rig = newRigWith(t, nodetest.Options{Node: o, Outside: r})
	r.admin = r.as(service.Administrator)
	r.settings = protocol.SignInSettings{Issuer: ssoIssuer, ClientID: "parley", Enabled: true, CreateAccounts: true}
	must[protocol.Empty](t, r.call(r.admin, "put_sign_in", protocol.PutSignIn{SignInSettings: r.settings, ClientSecret: new(ssoSecret)}))
	return r
}

func (r *ssoRig) save() answer { return r.call(r.admin, "put_sign_in", r.settings) }

func (r *ssoRig) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	key := func(n byte) ed25519.PrivateKey { return ed25519.NewKeyFromSeed([]byte{31: n}) }
	_, secret, _ := req.BasicAuth()
	if r.secretInForm {
		secret = url.QueryEscape(req.FormValue("client_secret"))
	}
	if r.slowBasicAuth && secret != "" {
		_ = req.ParseForm() // the server notices a closed connection only after the body
		<-req.Context().Done()
		return
	}
	w.Header().Set("Content-Type", "application/json")
	var body jwt.MapClaims
	switch path := strings.TrimPrefix(req.URL.Path, "/tenant/"); {
	case r.down, r.userinfoDown && path == "userinfo":
		w.WriteHeader(http.StatusServiceUnavailable)
	case path == "keys":
		x := base64.RawURLEncoding.EncodeToString(key(r.published).Public().(ed25519.PublicKey))
		body = jwt.MapClaims{"keys": []jwt.MapClaims{{"kty": "OKP", "crv": "Ed25519", "x": x}}}
	case path == "userinfo":
		body = jwt.MapClaims{"sub": r.claims["sub"]}
		maps.Copy(body, r.userinfo)
	case path != "token":
		body = jwt.MapClaims{"issuer": ssoIssuer, "authorization_endpoint": ssoIssuer + "/authorize", "token_endpoint": ssoIssuer + "/token",
			"jwks_uri": ssoIssuer + "/keys", "userinfo_endpoint": ssoIssuer + "/userinfo", "id_token_signing_alg_values_supported": []string{"EdDSA"}}
	case r.secretExpired: // as Entra ID answers
		w.WriteHeader(http.StatusUnauthorized)
		body = jwt.MapClaims{"error": "invalid_client", "error_description": "AADSTS7000222: …", "error_codes": []int{7000222}}
	case secret != url.QueryEscape(ssoSecret) || oauth2.S256ChallengeFromVerifier(req.FormValue("code_verifier")) != r.challenge:
		w.WriteHeader(http.StatusBadRequest)
		body = jwt.MapClaims{"error": "invalid_grant"}
	default:
		token, _ := jwt.NewWithClaims(jwt.SigningMethodEdDSA, r.claims).SignedString(key(r.signing))
		body = jwt.MapClaims{"access_token": "access", "id_token": token}
	}
	_ = json.NewEncoder(w).Encode(body)
}

// authorize signs in at the provider, as Zoe unless the claims say otherwise.
func (r *ssoRig) authorize(claims jwt.MapClaims) protocol.FinishSSO {
	r.t.Helper()
	begun := must[protocol.BeginSSOOK](r.t, r.call("", "begin_sso", protocol.Empty{}))
	to, _ := url.Parse(begun.URL)
	r.challenge = to.Query().Get("code_challenge")
	r.claims = jwt.MapClaims{"iss": ssoIssuer, "aud": "parley", "iat": time.Now().Unix(), "exp": time.Now().Unix() + 3600, "nonce": to.Query().Get("nonce"),
		"sub": "1", "name": "Zoe", "email": "zoe@example.org"}
	maps.Copy(r.claims, claims)
	return protocol.FinishSSO{Attempt: begun.Attempt, Code: "code"}
}

func (r *ssoRig) signIn(claims jwt.MapClaims) answer {
	return r.call("", "finish_sso", r.authorize(claims))
}

// refusedWith checks the code of an error, and parts of its text.
func refusedWith(t *testing.T, a answer, code string, parts ...string) {
	t.Helper()
	for _, part := range append(parts, `"code":"`+code+`"`) {
		if !strings.Contains(string(a.body), part) {
			t.Errorf("got %d %.300s, want %s", a.status, a.body, part)
		}
	}
}

// granted returns the role of an agent, and the numbers of the agent's queues and teams.
func (r *rig) granted(login string) string {
	c := r.Node.Config()
	a := c.ByLogin(login)
	return fmt.Sprint(a.GetRole(), len(a.GetQueues()), len(c.TeamsOf(id.FromBytes(a.GetId()))))
}

// leadsMapping maps the group leads to the role supervisor, the queue and a new team.
func (r *ssoRig) leadsMapping() []protocol.GroupMapping {
	team := must[protocol.VersionOK](r.t, r.call(r.admin, "put_team", []byte(`{"name":"North"}`))).ID
	return []protocol.GroupMapping{{Group: "leads", Role: "supervisor", Teams: []string{team}, Queues: []string{id.Format(id.Queue, gatewaytest.Queue)}}}
}

func TestSSOCreatesAnAccountAndFollowsItsGroups(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newSSORig(t, gatewaytest.Options{Lists: true})
		r.settings.GroupsClaim, r.settings.Mappings = "realm.roles", r.leadsMapping()
		must[protocol.Empty](t, r.save())
		refusedWith(t, r.signIn(nil), "no_account")

		r.userinfo = jwt.MapClaims{"realm": jwt.MapClaims{"roles": []string{"staff", "leads"}}}
		tested := must[protocol.TestSSOOK](t, r.call(r.admin, "test_sso", r.authorize(nil)))
		if !tested.New || tested.Claims["name"] != "Zoe" || fmt.Sprint(tested.MappedGroups) != "[leads]" ||
			r.Node.Config().ByLogin(tested.Login) != nil {
			t.Errorf("the test shows %+v, or has created the account", tested)
		}
		first := must[protocol.TokenOK](t, r.signIn(nil))
		if got := r.granted("zoe@example.org"); got != "SUPERVISOR 1 1" {
			t.Errorf("in the group: %s", got)
		}
		version := r.Node.Config().Version
		again := must[protocol.TokenOK](t, r.signIn(jwt.MapClaims{"email": "married@example.org"}))
		if again.Agent.ID != first.Agent.ID || r.Node.Config().Version != version {
			t.Errorf("another sign-in has changed the configuration: %+v", again.Agent)
		}
		r.userinfo = nil
		must[protocol.TokenOK](t, r.signIn(nil))
		if got := r.granted("zoe@example.org"); got != "AGENT 0 0" {
			t.Errorf("outside the group: %s", got)
		}

		var all string
		for _, command := range []string{"audit", "config", "sign_in_settings"} {
			all += string(r.call(r.admin, command, protocol.Empty{}).body)
		}
		for part, want := range map[string]bool{ssoSecret: false, "signed_in_by_sso": true, "leads: supervisor, North, Support": true, `"field":"subject"`: true} {
			if strings.Contains(all, part) != want {
				t.Errorf("%q is shown: %t", part, !want)
			}
		}
	})
}

func TestSSOWithAProviderThatMisbehaves(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newSSORig(t, gatewaytest.Options{})
		r.down = true
		refusedWith(t, r.call("", "begin_sso", protocol.Empty{}), "sso_failed", "503")
		r.down = false
		time.Sleep(3 * time.Second)
		now := time.Now().Unix()
		for _, test := range []struct {
			claims jwt.MapClaims
			want   string
		}{
			{jwt.MapClaims{"iss": "http://localhost/other"}, "different provider"},
			{jwt.MapClaims{"aud": "other"}, "audience"},
			{jwt.MapClaims{"nonce": "other"}, "another sign-in"},
			{jwt.MapClaims{"sub": ""}, "another sign-in"},
			{jwt.MapClaims{"exp": now - 600}, "clock"},
			{jwt.MapClaims{"exp": nil}, "ID token"},
			{jwt.MapClaims{"iat": now + 600}, "clock"},
		} {
			refusedWith(t, r.signIn(test.claims), "sso_failed", test.want)
		}
		r.signing++
		refusedWith(t, r.signIn(nil), "sso_failed", "signature")
		r.published++
		earlier, used := r.authorize(nil), r.authorize(jwt.MapClaims{"iat": now + 120})
		refusedWith(t, r.call("", "finish_sso", earlier), "sso_failed", "invalid_grant")
		must[protocol.TokenOK](t, r.call("", "finish_sso", used))
		refusedWith(t, r.call("", "finish_sso", used), "link_invalid")
		late := r.authorize(nil)
		time.Sleep(11 * time.Minute)
		refusedWith(t, r.call("", "finish_sso", late), "sso_failed", "10 minutes")

		r.settings.Domain, r.settings.GroupsClaim = "example.org", "groups"
		must[protocol.Empty](t, r.save())
		refusedWith(t, r.signIn(jwt.MapClaims{"hd": "example.com"}), "sso_failed", "domain")
		overage := jwt.MapClaims{"hd": "example.org", "_claim_names": jwt.MapClaims{"groups": "a"}, "_claim_sources": jwt.MapClaims{"a": jwt.MapClaims{}}}
		refusedWith(t, r.signIn(overage), "sso_failed", "more groups")
		r.settings.Issuer = "http://localhost/other"
		refusedWith(t, r.save(), "invalid", "client_secret")
	})
}

func TestSSOAdmitsSeveralDomains(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newSSORig(t, gatewaytest.Options{})
		r.settings.Domain = "example.org, Example.de"
		must[protocol.Empty](t, r.save())
		must[protocol.TokenOK](t, r.signIn(jwt.MapClaims{"hd": "example.org"}))
		must[protocol.TokenOK](t, r.signIn(jwt.MapClaims{"hd": "example.de"}))
		refusedWith(t, r.signIn(jwt.MapClaims{"hd": "example.com"}), "sso_failed", "domain")
		refusedWith(t, r.signIn(nil), "sso_failed", "domain")
	})
}

func TestSSONamesAnExpiredSecret(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newSSORig(t, gatewaytest.Options{})
		r.secretExpired = true
		refusedWith(t, r.signIn(nil), "sso_failed", "the client secret has expired", "AADSTS7000222")
	})
}

func TestSSOSendsTheSecretInTheFormAfterARefusalButNotAfterATimeout(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newSSORig(t, gatewaytest.Options{})
		r.secretInForm = true
		must[protocol.TokenOK](t, r.signIn(nil))
		r.secretInForm, r.slowBasicAuth = false, true
		refusedWith(t, r.signIn(nil), "sso_failed", "the provider cannot be reached")
	})
}

func TestSSOWhileUserinfoIsDown(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newSSORig(t, gatewaytest.Options{})
		must[protocol.TokenOK](t, r.signIn(nil))
		r.userinfoDown = true
		must[protocol.TokenOK](t, r.signIn(jwt.MapClaims{"email": nil}))
		refusedWith(t, r.signIn(jwt.MapClaims{"email": nil, "sub": "new"}), "sso_failed", "userinfo")
		r.settings.GroupsClaim = "groups"
		must[protocol.Empty](t, r.save())
		refusedWith(t, r.signIn(nil), "sso_failed", "userinfo")
		must[protocol.TokenOK](t, r.signIn(jwt.MapClaims{"email": nil, "groups": []string{"all"}}))
	})
}

func TestSessionsOfLinkedAccountsEndAtTheirLimit(t *testing.T) {
	for _, hours := range []int{2, 20} { // less and more than the life of a session that is not used
		t.Run(fmt.Sprint(hours), func(t *testing.T) {
			nodetest.Bubble(t, func(t *testing.T) {
				r := newSSORig(t, gatewaytest.Options{})
				r.settings.MaxSessionMS = new(int64(1000))
				refusedWith(t, r.save(), "invalid", "max_session_ms")
				r.settings.MaxSessionMS = new(int64(hours) * time.Hour.Milliseconds())
				must[protocol.Empty](t, r.save())
				zoe := "Bearer " + must[protocol.TokenOK](t, r.signIn(nil)).Token
				for range hours {
					time.Sleep(time.Hour - time.Second)
					must[protocol.AccountOK](t, r.call(zoe, "account", protocol.Empty{}))
				}
				time.Sleep(time.Minute)
				refusedWith(t, r.call(zoe, "account", protocol.Empty{}), "not_signed_in")
				must[protocol.AccountOK](t, r.call(r.admin, "account", protocol.Empty{})) // is not linked
			})
		})
	}
}

func TestNewSignInSettingsNeedClusterVersion5(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newSSORig(t, gatewaytest.Options{ClusterVersion: 4})
		for _, s := range []protocol.SignInSettings{{LinkByUserName: new(true)}, {MaxSessionMS: new(time.Hour.Milliseconds())}, {Domain: "a.example b.example"}} {
			refusedWith(t, r.call(r.admin, "put_sign_in", s), "cluster_version")
		}
		must[protocol.Empty](t, r.call(r.admin, "put_sign_in", protocol.SignInSettings{LinkByUserName: new(false), MaxSessionMS: new(int64(0))}))
	})
}

// Cluster version 4 does not count deactivations, so there the agent's entity alone ends links and sessions.
func TestSecretsFromBeforeADeactivationStayInvalid(t *testing.T) {
	for version, counted := range map[uint32]uint32{4: 0, 5: 2} {
		t.Run(fmt.Sprint(version), func(t *testing.T) {
			nodetest.Bubble(t, func(t *testing.T) {
				r, ana := newSCIMRigWith(t, gatewaytest.Options{ClusterVersion: version}), id.Format(id.Agent, gatewaytest.Ana)
				link := func(invitation bool) protocol.Redeem {
					return protocol.Redeem{Link: must[protocol.LinkOK](t, r.call(r.admin, "issue_link", protocol.IssueLink{Agent: ana, Invitation: invitation})).Link}
				}
				for _, setActive := range []func(bool){
					func(active bool) {
						r.patch("Users/"+ana, fmt.Sprintf(`{"op":"replace","path":"active","value":%t}`, active), 200)
					},
					func(active bool) {
						body := fmt.Appendf(nil, `{"id":%q,"name":"Ana","login":"ana","role":"agent","deactivated":%t}`, ana, !active)
						must[protocol.VersionOK](t, r.call(r.admin, "put_agent", body))
					},
				} {
					session, unused, invitation := must[protocol.TokenOK](t, r.call("", "redeem", link(false))).Token, link(false), link(true)
					setActive(false)
					synctest.Wait()
					setActive(true)
					refusedWith(t, r.call("", "redeem", unused), "link_invalid")
					refusedWith(t, r.call("", "redeem", invitation), "link_invalid")
					refusedWith(t, r.call("Bearer "+session, "account", protocol.Empty{}), "not_signed_in")
				}
				if got := r.Node.Config().Agent(gatewaytest.Ana).Deactivations; got != counted {
					t.Errorf("cluster version %d has counted %d deactivations", version, got)
				}
			})
		})
	}
}

func TestSSOLinksAnExistingAccountOnlyForItsOwner(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newSSORig(t, gatewaytest.Options{})
		ana := gatewaytest.People()[0]
		ana.Email = "Zoe@example.org"
		r.Node.Put(ana)
		refusedWith(t, r.signIn(nil), "account_not_linked")
		refusedWith(t, r.signIn(jwt.MapClaims{"email": "a@example.org", "preferred_username": "Adam"}), "account_not_linked")
		must[protocol.Empty](t, r.call(r.as(service.Agent), "link_sso", r.authorize(nil)))
		got := must[protocol.TokenOK](t, r.signIn(nil)).Agent
		if got.Name != "Ana" {
			t.Errorf("signed in as %+v", got)
		}
		refusedWith(t, r.call(r.admin, "link_sso", r.authorize(nil)), "identity_taken")
		must[protocol.Empty](t, r.call(r.admin, "unlink_sso", protocol.OfAccount{Agent: got.ID}))
		refusedWith(t, r.signIn(nil), "account_not_linked")

		must[protocol.Empty](t, r.call(r.admin, "link_sso", r.authorize(nil)))
		r.settings.GroupsClaim, r.settings.Mappings = "groups", []protocol.GroupMapping{{Group: "admins", Role: "administrator"}}
		must[protocol.Empty](t, r.save())
		if got := must[protocol.TokenOK](t, r.signIn(nil)).Agent; got.Role != "administrator" {
			t.Errorf("the last administrator has become %+v", got)
		}
	})
}

func TestRequiredSSOLeavesThePasswordOfTheEmergencyAdministrator(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newSSORig(t, gatewaytest.Options{})
		adam := id.Format(id.Agent, gatewaytest.Adam)
		r.settings.Required, r.settings.EmergencyAdministrator = true, adam
		refusedWith(t, r.save(), "invalid", "a password")
		for _, who := range []string{r.admin, r.as(service.Agent)} {
			must[protocol.Empty](t, r.call(who, "set_password", protocol.SetPassword{Password: goodPassword}))
		}
		must[protocol.Empty](t, r.save())
		refusedWith(t, r.call("", "login", protocol.Login{Login: "ana", Password: goodPassword}), "sso_required")
		must[protocol.TokenOK](t, r.call("", "login", protocol.Login{Login: "adam", Password: goodPassword}))
		r.Node.Put(&centre.Agent{Id: gatewaytest.Bo.Bytes(), Name: "Bo", Login: "bo", Role: centre.Role_ADMINISTRATOR})
		refusedWith(t, r.call(r.admin, "put_agent", protocol.AgentConfig{ID: adam, Name: "Adam", Login: "adam", Role: "agent"}), "emergency_administrator")
	})
}

// auditorRole stores a role that reads everything and changes nothing, and returns its id.
func (r *ssoRig) auditorRole(name string) string {
	role := protocol.RoleConfig{Name: name, Base: "administrator", Scope: "all", Permissions: &[]string{"audit.read"}}
	return must[protocol.VersionOK](r.t, r.call(r.admin, "put_role", role)).ID
}

func TestTheEmergencyAdministratorHasNoCustomRole(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newSSORig(t, gatewaytest.Options{})
		auditor, zoe := r.auditorRole("Auditor"), must[protocol.TokenOK](t, r.signIn(nil)).Agent.ID
		give := func(role string) answer {
			return r.call(r.admin, "put_agent", protocol.AgentConfig{ID: zoe, Name: "Zoe", Login: "zoe", Role: "administrator", CustomRole: &role})
		}
		must[protocol.Empty](t, r.call(r.admin, "set_password", protocol.SetPassword{Agent: zoe, Password: goodPassword}))
		must[protocol.VersionOK](t, give(auditor))
		r.settings.EmergencyAdministrator = zoe
		r.settings.GroupsClaim, r.settings.Mappings = "groups", []protocol.GroupMapping{{Group: "audit", CustomRole: auditor}}
		for _, r.settings.Required = range []bool{false, true} {
			refusedWith(t, r.save(), "invalid", "emergency_administrator")
		}
		must[protocol.VersionOK](t, give(""))
		must[protocol.Empty](t, r.save())
		refusedWith(t, give(auditor), "emergency_administrator")
		session := "Bearer " + must[protocol.TokenOK](t, r.signIn(jwt.MapClaims{"groups": "audit"})).Token
		must[protocol.SignInSettingsOK](t, r.call(session, "sign_in_settings", protocol.Empty{}))

		// While passwords are allowed, the account can get a custom role, and mappings then apply to it.
		r.settings.Required = false
		must[protocol.Empty](t, r.save())
		must[protocol.VersionOK](t, give(auditor))
		must[protocol.TokenOK](t, r.signIn(nil))
		refusedWith(t, r.call(session, "audit", protocol.Empty{}), "forbidden")
	})
}

func TestSSOGivesAFormerAuditorNoPermissions(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newSSORig(t, gatewaytest.Options{})
		r.settings.GroupsClaim, r.settings.Mappings = "groups", []protocol.GroupMapping{{Group: "audit", CustomRole: r.auditorRole("Auditor")}}
		must[protocol.Empty](t, r.save())
		conv := protocol.OfConv{Conv: id.Format(id.Conversation, r.Node.Begin(id.ID{1: 9}, "Cy", "Hello"))}
		for range 2 {
			session := "Bearer " + must[protocol.TokenOK](t, r.signIn(jwt.MapClaims{"groups": "audit"})).Token
			must[protocol.RowOK](t, r.call(session, "view", conv))
			must[protocol.TokenOK](t, r.signIn(nil))
			refusedWith(t, r.call(session, "view", conv), "not_found")
			refusedWith(t, r.call(session, "send", protocol.Send{Conv: conv.Conv, Text: "Hi"}), "forbidden", "conversation.reply")
		}
	})
}

func TestSSOWithoutAChangeDoesNotWaitForSCIM(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, lead := newSCIMRig(t), jwt.MapClaims{"groups": []string{"leads"}}
		r.settings.GroupsClaim = "groups"
		must[protocol.Empty](t, r.save())
		must[protocol.TokenOK](t, r.signIn(lead))

		var slow sync.WaitGroup
		defer slow.Wait()
		r.Node.DelayAnswers(10 * time.Second)
		slow.Go(func() { r.scim("POST", "Users", scimUser+`"userName":"kim"}`, 201) })
		synctest.Wait()
		r.Node.DelayAnswers(0)

		start, asked := time.Now(), r.Node.Asked()
		must[protocol.TokenOK](t, r.signIn(lead))
		if n := r.Node.Asked() - asked; n != 1 {
			t.Errorf("%d commands, want only the one that opens the session", n)
		}
		refusedWith(t, r.signIn(jwt.MapClaims{"sub": "2", "email": "stranger@example.org"}), "no_account")
		if waited := time.Since(start); waited > time.Second {
			t.Errorf("the sign-ins took %v", waited)
		}
	})
}

func TestDeactivationDoesNotWaitForAllFirstSignIns(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newSCIMRig(t)
		kim := r.scim("POST", "Users", scimUser+`"userName":"kim"}`, 201)
		var signIns sync.WaitGroup
		defer signIns.Wait()
		r.Node.DelayAnswers(100 * time.Millisecond)
		for n := range 20 {
			attempt := r.authorize(jwt.MapClaims{"sub": fmt.Sprint(n), "email": fmt.Sprint(n, "@example.org")})
			signIns.Go(func() { must[protocol.TokenOK](t, r.call("", "finish_sso", attempt)) })
			synctest.Wait()
		}
		start := time.Now()
		r.patch("Users/"+kim, `{"op":"replace","path":"active","value":false}`, 200, `"active":false`)
		if waited := time.Since(start); waited > 400*time.Millisecond {
			t.Errorf("the deactivation took %v, want two commands of a sign-in and two of its own", waited)
		}
	})
}
