package apitest_test

import (
	"context"
	"encoding/base32"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/org"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/node/app"
	"parley/node/nodetest"
	"parley/service"
)

// The formulas are those of release 0.3.0.
func TestSecretsOfVersionOneAreUnchanged(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		admin, key := r.as(service.Administrator), r.key()
		parsed, _ := protocol.ParseKey(key)
		halves := func(purpose string, value ...[]byte) []byte {
			v := slices.Concat(value...)
			return slices.Concat(r.Node.Derive(purpose, v).Bytes(), r.Node.Derive(purpose+", second half", v).Bytes())
		}
		encode := base64.RawURLEncoding.EncodeToString
		link := must[protocol.LinkOK](t, r.callKey(admin, key, "issue_link", protocol.IssueLink{Agent: id.Format(id.Agent, gatewaytest.Ana)})).Link
		if !strings.HasSuffix(link, encode(halves("link", gatewaytest.Ana[:], parsed[:]))) {
			t.Errorf("the link is %s", link)
		}
		token := must[protocol.CreateAPIKeyOK](t, r.callKey(admin, key, "create_api_key", protocol.CreateAPIKey{Name: "CRM", Role: "agent"})).Token
		if !strings.HasSuffix(token, encode(halves("api token", gatewaytest.Adam[:], parsed[:]))) {
			t.Errorf("the token is %s", token)
		}
		s := must[protocol.SecondFactorSetup](t, r.call(admin, "begin_second_factor", protocol.Empty{}))
		salt, _ := id.Parse(id.Agent, id.Agent.Prefix()+"_"+s.Setup)
		if s.Secret != base32.StdEncoding.EncodeToString(halves("totp secret", gatewaytest.Adam[:], salt[:])[:20]) {
			t.Errorf("the secret of the app is %s", s.Secret)
		}
	})
}

func TestASecondFactorEndsWithItsKey(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		ana, admin := r.as(service.Agent), r.as(service.Administrator)
		login := func(code string) answer {
			return r.call("", "login", protocol.Login{Login: "ana", Password: goodPassword, Code: code})
		}
		enrol := func(session string) (secret string, recovery []string) {
			s := must[protocol.SecondFactorSetup](t, r.call(session, "begin_second_factor", protocol.Empty{}))
			set := protocol.SetSecondFactor{Setup: s.Setup, Code: appCode(s.Secret), Present: goodPassword}
			return s.Secret, must[protocol.RecoveryCodesOK](t, r.call(session, "set_second_factor", set)).RecoveryCodes
		}
		until := func() int64 {
			return must[protocol.AccountOK](t, r.call(ana, "account", protocol.Empty{})).SecondFactorUntil
		}
		must[protocol.Empty](t, r.call(ana, "set_password", protocol.SetPassword{Password: goodPassword}))
		secret, recovery := enrol(ana)
		for range 2 { // from version 1, and from a random key
			if until() != 0 {
				t.Fatal("a factor of the current key ends")
			}
			if end := r.Node.RotateSecretKey(time.Hour); until() != end {
				t.Errorf("the factor ends at %d, and the overlap at %d", until(), end)
			}
			time.Sleep(time.Minute)
			must[protocol.TokenOK](t, login(appCode(secret)))
			must[protocol.TokenOK](t, login(recovery[0]))

			time.Sleep(time.Hour)
			for _, code := range []string{"", appCode(secret), recovery[1]} {
				refusedWith(t, login(code), "second_factor_expired")
			}
			link := must[protocol.LinkOK](t, r.call(admin, "issue_link", protocol.IssueLink{Agent: id.Format(id.Agent, gatewaytest.Ana)})).Link
			old := secret
			secret, recovery = enrol("Bearer " + must[protocol.TokenOK](t, r.call("", "redeem", protocol.Redeem{Link: link})).Token)
			time.Sleep(time.Minute)
			refusedWith(t, login(appCode(old)), "wrong_code")
			must[protocol.TokenOK](t, login(appCode(secret)))
		}
	})
}

func TestLinksEndWithTheirKey(t *testing.T) {
	withLists(t, func(r *rig) {
		t, admin := r.t.(*testing.T), r.as(service.Administrator)
		team := protocol.Team{Name: "Floor", Queues: []string{id.Format(id.Queue, gatewaytest.Queue)}}
		issue := func(invitation bool) protocol.Redeem {
			body := protocol.IssueLink{Agent: id.Format(id.Agent, gatewaytest.Ana), ValidMS: (24 * time.Hour).Milliseconds(), Invitation: invitation}
			return protocol.Redeem{Link: must[protocol.LinkOK](t, r.call(admin, "issue_link", body)).Link}
		}
		for range 2 {
			early, invitation, late, lateInvitation := issue(false), issue(true), issue(false), issue(true)
			wall := protocol.Display{Link: must[protocol.LinkOK](t, r.call(admin, "make_display", team)).Link, Name: team.Name, Queues: team.Queues}
			end := r.Node.RotateSecretKey(time.Hour)
			fresh := issue(false)
			session := "Bearer " + must[protocol.TokenOK](t, r.call("", "redeem", early)).Token
			if must[protocol.TokenOK](t, r.call("", "redeem", invitation)).Invitation == nil {
				t.Error("an invitation of the previous key is not recognised")
			}
			must[protocol.DisplayOK](t, r.call("", "display", wall))
			if all := must[protocol.DisplaysOK](t, r.call(admin, "displays", protocol.Empty{})).Displays; len(all) != 1 || all[0].Until != end {
				t.Errorf("the displays in the overlap: %+v", all)
			}

			time.Sleep(time.Hour)
			refusedWith(t, r.call("", "redeem", late), "link_invalid")
			refusedWith(t, r.call("", "redeem", lateInvitation), "link_invalid")
			refusedWith(t, r.call("", "display", wall), "link_invalid")
			must[protocol.TokenOK](t, r.call("", "redeem", fresh))
			must[protocol.AccountOK](t, r.call(session, "account", protocol.Empty{}))
		}
	})
}

func TestAPasswordResetEndsWithItsKey(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		links := make(chan string, 1)
		r := newRig(t, func(o *app.Options) {
			o.Mail.PasswordReset = func(_ context.Context, _ id.ID, _ *centre.Agent, link, _ string) *protocol.MailFinding {
				links <- strings.TrimPrefix(link, "/login/reset#")
				return nil
			}
		})
		ana, admin, conf := r.as(service.Agent), r.as(service.Administrator), gatewaytest.People()[0]
		conf.Email = "ana@example.org"
		r.Node.Put(conf)
		must[protocol.VersionOK](t, r.call(admin, "put_mail", []byte(`{"inbox":"`+inbox+`","smtp":{"host":"mail.test","port":465,"from":"help@example.org"}}`)))
		must[protocol.VersionOK](t, r.call(admin, "put_settings", []byte(`{"name":"Shop","invitation_inbox":"`+inbox+`"}`)))
		must[protocol.Empty](t, r.call(ana, "set_password", protocol.SetPassword{Password: "the one that is forgotten"}))
		forgot := func() protocol.ResetPassword {
			must[protocol.Empty](t, r.call("", "forgot_password", protocol.ForgotPassword{Login: "ana"}))
			return protocol.ResetPassword{Link: <-links, Password: goodPassword}
		}
		reset := forgot()
		r.Node.RotateSecretKey(time.Hour)
		must[protocol.Empty](t, r.call("", "reset_password", reset))
		reset = forgot()
		r.Node.RotateSecretKey(0)
		refusedWith(t, r.call("", "reset_password", reset), "link_invalid")
		must[protocol.Empty](t, r.call("", "reset_password", forgot()))
	})
}

func TestARotationKeepsIdentifiersAndEndsUploads(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		conv := must[protocol.StartOK](t, r.call(visitor(1), "start", protocol.Start{Text: "Hello"})).Conv
		upload := func(text string) protocol.Send {
			return protocol.Send{Conv: conv, Files: []protocol.File{must[protocol.FileOK](t, r.upload(visitor(1), conv, "a.txt", []byte(text))).File}}
		}
		_, program := r.program(t, protocol.CreateAPIKey{Name: "CRM", Role: "administrator"})
		early, late := upload("early"), upload("late")
		r.Node.RotateSecretKey(time.Minute)
		must[protocol.SendOK](t, r.call(visitor(1), "send", early))
		time.Sleep(time.Minute)
		refusedWith(t, r.call(visitor(1), "send", late), protocol.FileGone)
		must[protocol.SendOK](t, r.call(visitor(1), "send", upload("again")))
		if a := r.download(visitor(1), conv, early.Files[0].Hash); string(a.body) != "early" {
			t.Errorf("a file that was sent: %s", a.body)
		}
		must[protocol.ConfigOK](t, r.call(program, "config", protocol.Empty{}))
	})
}

func TestAPanelIsSignedWithBothKeysInTheOverlap(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		admin, body := h.agent(3), protocol.Panel{Name: "shop", URL: "http://shop.test/shop"}
		created := done[protocol.Credentials](admin, "put_panel", body)
		signatures := make(chan int, 10)
		h.outside.HandleFunc("POST /shop", func(w http.ResponseWriter, r *http.Request) {
			signatures <- len(strings.Fields(r.Header.Get("Webhook-Signature")))
			refundable(w, r, &protocol.PanelRequest{})
		})
		_, conv := h.talk()
		of := protocol.OfPanel{ID: created.ID, Conv: conv}
		button := done[protocol.PanelOK](admin, "panel", of).Sections[0].Buttons[0]
		press := protocol.PressPanelButton{OfPanel: of, Button: button.ID, Value: button.Value, Token: button.Token}
		h.node.RotateSecretKey(time.Minute)
		done[protocol.PanelOK](admin, "press_panel_button", press)
		if body.ID = created.ID; done[protocol.Credentials](admin, "put_panel", body).Secret == created.Secret {
			t.Error("the secret is the same")
		}
		h.pass(time.Minute)
		refusedWith(h.t, h.rest("press_panel_button", press, "", "Bearer "+h.token(3)), "invalid")
		done[protocol.PanelOK](admin, "panel", of)
		if got := [...]int{<-signatures, <-signatures, <-signatures}; got != [...]int{1, 2, 1} {
			t.Errorf("signatures before, in and after the overlap: %v", got)
		}
	})
}

func TestAPushSubscriptionEndsWithItsKey(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		old := h.pocket(0, "old")
		h.node.RotateSecretKey(time.Minute)
		fresh, desk := h.pocket(0, "fresh"), h.agent(0)
		done[protocol.Empty](desk, "presence", protocol.SetPresence{State: "accepting"})
		for _, want := range []int{1, 0} {
			_, conv := h.talk()
			offer := desk.offered(conv)
			h.pass(10 * time.Second)
			if a, b := len(old.heard()), len(fresh.heard()); a != want || b != 1 {
				t.Errorf("the old subscription got %d notifications, want %d, and the new one %d", a, want, b)
			}
			done[protocol.SeqOK](desk, "accept", protocol.OfOffer{Conv: conv, Offer: offer})
			done[protocol.SeqOK](desk, "resolve", protocol.OfConv{Conv: conv})
			h.pass(time.Minute)
			old.heard()
			fresh.heard()
		}
	})
}

func TestTheConsoleIsToldToEnrolAgain(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		desk := h.agent(0)
		enrol := func() {
			s := done[protocol.SecondFactorSetup](desk, "begin_second_factor", protocol.Empty{})
			done[protocol.RecoveryCodesOK](desk, "set_second_factor", protocol.SetSecondFactor{Setup: s.Setup, Code: appCode(s.Secret)})
		}
		shows := func(when string, want int64) {
			h.t.Helper()
			h.pass(time.Second)
			var me protocol.Me
			got, _ := desk.received()
			for _, f := range got {
				if f.Ev == "me" {
					me = protocol.Me{}
					h.ok(json.Unmarshal(f.Body, &me))
				}
			}
			if me.SecondFactorUntil != want {
				h.t.Errorf("%s, the console has the deadline %d, want %d", when, me.SecondFactorUntil, want)
			}
		}
		enrol()
		shows("before the rotation", 0)
		shows("in the overlap", h.node.RotateSecretKey(time.Hour))
		h.node.Do(event.Author{Kind: event.Actor_OPERATOR}, org.Self, &cfg.Command{Body: &cfg.Command_EndOverlap{EndOverlap: 2}})
		shows("after the overlap was ended", h.node.Config().SecretKeys.Since)
		enrol()
		shows("with a new app", 0)
	})
}

func TestTheAuditLogHasRotationsAndNoKey(t *testing.T) {
	withLists(t, func(r *rig) {
		t, admin := r.t.(*testing.T), r.as(service.Administrator)
		r.Node.RotateSecretKey(0)
		end := float64(r.Node.RotateSecretKey(time.Hour))
		r.configure(&cfg.Command{Body: &cfg.Command_EndOverlap{EndOverlap: 3}})
		time.Sleep(time.Second)
		log := r.call(admin, "audit", []byte(`{"kind":"rights"}`))
		var got []string
		for _, e := range must[protocol.AuditOK](t, log).Entries[:3] {
			got = append(got, e.By.Kind+strings.TrimPrefix(gatewaytest.AuditLine(e), `rights  secret_key "" new=false`))
		}
		want := []string{fmt.Sprintf("operator overlap_until:%v><nil>", end), fmt.Sprintf("operator key_version:2>3 overlap_until:<nil>>%v", end), "operator key_version:1>2"}
		if !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
		for _, a := range []answer{log, r.call(admin, "config", protocol.Empty{})} {
			if strings.Contains(string(a.body), gatewaytest.KeyCanary) {
				t.Errorf("the key is in %s", a.body)
			}
		}
	})
}
