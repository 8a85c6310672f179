package apitest_test

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/pquerna/otp/totp"
	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/node/app"
	"parley/node/nodetest"
	"parley/service"
)

const goodPassword = "four unrelated words here"

func appCode(secret string) string {
	code, _ := totp.GenerateCode(secret, time.Now())
	return code
}

func TestSecondFactor(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		ana, admin := r.as(service.Agent), r.as(service.Administrator)
		login := func(setup, code string) answer {
			return r.call("", "login", protocol.Login{Login: "ana", Password: goodPassword, Setup: setup, Code: code})
		}
		must[protocol.Empty](t, r.call(ana, "set_password", protocol.SetPassword{Password: goodPassword}))
		s := must[protocol.SecondFactorSetup](t, r.call(ana, "begin_second_factor", protocol.Empty{}))
		refusedWith(t, r.call(ana, "set_second_factor", protocol.SetSecondFactor{Setup: s.Setup, Code: "12345"}), "wrong_code")
		recovery := must[protocol.RecoveryCodesOK](t, r.call(ana, "set_second_factor", protocol.SetSecondFactor{Setup: s.Setup, Code: appCode(s.Secret)})).RecoveryCodes
		refusedWith(t, login("", ""), "code_needed")
		time.Sleep(11 * time.Minute)
		for _, code := range []string{appCode(s.Secret), strings.ToUpper(recovery[3])} {
			must[protocol.TokenOK](t, login("", code))
			refusedWith(t, login("", code), "wrong_code")
		}
		if got := must[protocol.AccountOK](t, r.call(ana, "account", protocol.Empty{})); !got.SecondFactor || got.RecoveryCodes != 9 {
			t.Errorf("the account: %+v", got)
		}
		for range 6 {
			refusedWith(t, login("", "wrong"), "wrong_code")
		}
		refusedWith(t, login("", recovery[0]), "rate_limited")

		of := protocol.OfAccount{Agent: id.Format(id.Agent, gatewaytest.Ana)}
		refusedWith(t, r.call(ana, "remove_second_factor", of), "password_needed")
		refusedWith(t, r.call(r.as(service.Supervisor), "remove_second_factor", of), "forbidden")
		must[protocol.Empty](t, r.call(admin, "remove_second_factor", of))
		must[protocol.Empty](t, r.call(admin, "put_sign_in", protocol.SignInSettings{SecondFactorRoles: []string{"agent"}}))
		needed := login("", "")
		refusedWith(t, needed, "second_factor_needed")
		setup := needed.detail("setup").(string)
		refusedWith(t, login(setup, appCode(s.Secret)), "wrong_code")
		if got := must[protocol.TokenOK](t, login(setup, appCode(needed.detail("secret").(string)))).RecoveryCodes; len(got) != 10 || got[0] == recovery[0] {
			t.Errorf("the new recovery codes: %v", got)
		}
	})
}

func TestARequiredSecondFactorIsReplacedButNotRemoved(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		ana, admin := r.as(service.Agent), r.as(service.Administrator)
		must[protocol.Empty](t, r.call(admin, "put_sign_in", protocol.SignInSettings{SecondFactorRoles: []string{"agent"}}))
		must[protocol.Empty](t, r.call(ana, "set_password", protocol.SetPassword{Password: goodPassword}))
		setUp := func() protocol.Login {
			s := must[protocol.SecondFactorSetup](t, r.call(ana, "begin_second_factor", protocol.Empty{}))
			set := protocol.SetSecondFactor{Setup: s.Setup, Code: appCode(s.Secret)}
			codes := must[protocol.RecoveryCodesOK](t, r.call(ana, "set_second_factor", set)).RecoveryCodes
			refusedWith(t, r.call(ana, "set_second_factor", set), "second_factor_exists")
			return protocol.Login{Login: "ana", Password: goodPassword, Code: codes[0]}
		}
		old, replaced := setUp(), setUp()
		refusedWith(t, r.call(ana, "remove_second_factor", protocol.Empty{}), "second_factor_required")
		refusedWith(t, r.call("", "login", old), "wrong_code")
		self := must[protocol.TokenOK](t, r.call("", "login", replaced)).Agent.ID

		must[protocol.Empty](t, r.call(admin, "remove_second_factor", protocol.OfAccount{Agent: self}))
		refusedWith(t, r.call(ana, "account", protocol.Empty{}), "not_signed_in")
		refusedWith(t, r.call("", "login", replaced), "second_factor_needed")
	})
}

func TestTheSenderOfSignInLinksNeedsMoreThanConfigEdit(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t, func(o *app.Options) {
			o.Mail.Connect = func(context.Context, id.ID, *protocol.ConnectMail) (*centre.Mailbox, *protocol.Error) {
				return &centre.Mailbox{Id: gatewaytest.Inbox.Bytes()}, nil
			}
		})
		admin := r.as(service.Administrator)
		_, editor := r.program(t, protocol.CreateAPIKey{Name: "Editor", Role: "administrator", Permissions: []string{"config.edit"}})
		mail := []byte(`{"inbox":"` + inbox + `","smtp":{"host":"mail.test","from":"help@example.org"}}`)
		none, chosen := protocol.Settings{InvitationInbox: new("")}, protocol.Settings{InvitationInbox: &inbox}
		must[protocol.VersionOK](t, r.call(editor, "put_mail", mail))
		must[protocol.VersionOK](t, r.call(editor, "put_settings", none))
		refusedWith(t, r.call(editor, "put_settings", chosen), "forbidden", "sign_in.manage")

		must[protocol.VersionOK](t, r.call(admin, "put_settings", chosen))
		must[protocol.VersionOK](t, r.call(editor, "put_settings", chosen))
		for command, body := range map[string]any{"put_settings": none, "put_mail": mail, "connect_mail": protocol.ConnectMail{}} {
			refusedWith(t, r.call(editor, command, body), "forbidden", "sign_in.manage")
		}
		must[protocol.VersionOK](t, r.call(admin, "put_mail", mail))
	})
}

func TestPasswordReset(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		links := make(chan string, 10)
		r := newRig(t, func(o *app.Options) {
			o.Mail.PasswordReset = func(_ context.Context, _ id.ID, _ *centre.Agent, link, _ string) *protocol.MailFinding {
				links <- strings.TrimPrefix(link, "/login/reset#")
				return nil
			}
		})
		forgot := func(login string) answer { return r.call("", "forgot_password", protocol.ForgotPassword{Login: login}) }
		reset := func(link, password string) answer {
			return r.call("", "reset_password", protocol.ResetPassword{Link: link, Password: password})
		}
		refusedWith(t, forgot("ana"), "mail_off")
		ana, admin, conf := r.as(service.Agent), r.as(service.Administrator), gatewaytest.People()[0]
		conf.Email = "ana@example.org"
		r.Node.Put(conf)
		adam := proto.CloneOf(r.Node.Config().Agent(gatewaytest.Adam)) // without a second factor he gets no link
		adam.Email = "adam@example.org"
		r.Node.Put(adam)
		must[protocol.Empty](t, r.call(admin, "set_password", protocol.SetPassword{Password: goodPassword}))
		must[protocol.VersionOK](t, r.call(admin, "put_mail", []byte(`{"inbox":"`+inbox+`","smtp":{"host":"mail.test","port":465,"from":"help@example.org"}}`)))
		must[protocol.VersionOK](t, r.call(admin, "put_settings", []byte(`{"name":"Shop","invitation_inbox":"`+inbox+`"}`)))
		must[protocol.Empty](t, r.call(ana, "set_password", protocol.SetPassword{Password: "the one that is forgotten"}))

		must[protocol.Empty](t, forgot("ana"))
		time.Sleep(31 * time.Minute)
		refusedWith(t, reset(<-links, goodPassword), "link_invalid")
		for _, login := range []string{"nobody", "bo", adam.Login, "ana", "ana", "ana", "ana"} {
			must[protocol.Empty](t, forgot(login))
		}
		if synctest.Wait(); len(links) != 3 {
			t.Fatalf("%d e-mails", len(links))
		}
		link := <-links
		refusedWith(t, r.call("", "redeem", protocol.Redeem{Link: link}), "link_invalid")
		refusedWith(t, reset(link[:len(link)-8]+"AAAAAAAA", goodPassword), "link_invalid")
		for _, weak := range []string{"aaaaaaaaaaaa", "Ana@example.org"} {
			refusedWith(t, reset(link, weak), "weak_password")
			refusedWith(t, r.call(ana, "set_password", protocol.SetPassword{Password: weak}), "weak_password")
		}
		must[protocol.Empty](t, reset(link, goodPassword))
		for _, old := range []string{link, <-links, <-links} {
			refusedWith(t, reset(old, goodPassword), "link_invalid")
		}
		refusedWith(t, r.call(ana, "account", protocol.Empty{}), "not_signed_in")
		must[protocol.TokenOK](t, r.call("", "login", protocol.Login{Login: "ana", Password: goodPassword}))

		time.Sleep(time.Hour)
		must[protocol.Empty](t, forgot("ana"))
		link, left := <-links, proto.CloneOf(conf)
		left.Deactivated = true
		r.Node.Put(left)
		r.Node.Put(conf)
		refusedWith(t, reset(link, goodPassword), "link_invalid")

		must[protocol.Empty](t, forgot(" Ana@example.org "))
		link, conf = <-links, proto.CloneOf(conf)
		conf.Email = "new@example.org"
		r.Node.Put(conf)
		refusedWith(t, reset(link, goodPassword), "link_invalid")

		r.Node.Put(&centre.Agent{Id: gatewaytest.Bo.Bytes(), Name: "Bo", Login: "bo", Role: centre.Role_AGENT,
			Email: conf.Email})
		must[protocol.Empty](t, r.call(admin, "set_password", protocol.SetPassword{Agent: id.Format(id.Agent, gatewaytest.Bo), Password: goodPassword}))
		must[protocol.Empty](t, forgot(conf.Email))
		if synctest.Wait(); len(links) != 0 {
			t.Error("an address of two agents has got a link")
		}
	})
}

func TestSignInSettingsAcceptPastedValues(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newSSORig(t, gatewaytest.Options{})
		s := r.settings
		s.Issuer, s.ClientID, s.Domain = ssoIssuer+"/.well-known/openid-configuration ", " parley ", "example.org "
		s.GroupsClaim, s.Mappings = "groups ", []protocol.GroupMapping{{Group: "leads ", Role: "supervisor"}}
		must[protocol.Empty](t, r.call(r.admin, "put_sign_in", protocol.PutSignIn{SignInSettings: s, ClientSecret: new(ssoSecret + "\n")}))
		if got := must[protocol.TokenOK](t, r.signIn(map[string]any{"hd": "example.org", "groups": "leads"})).Agent; got.Role != "supervisor" {
			t.Errorf("signed in as %+v", got)
		}
	})
}
