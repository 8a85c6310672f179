package auth

import (
	"cmp"
	"context"
	"crypto/subtle"
	"io"
	"slices"
	"strings"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/gateway/protocol"
	"parley/service/accounts"
	"parley/service/backend"
)

// A node sends resetMails e-mails to an account at once, and then one in resetEvery.
const (
	resetLife    = 30 * time.Minute
	resetMails   = 3
	resetEvery   = 20 * time.Minute
	resetWithin  = 90 * time.Second // for sending one, which may have to wait for a limit per minute
	resetsAtOnce = 16               // e-mails being sent
)

// Methods returns what the sign-in page offers.
func (a *Auth) Methods(svc *accounts.Service) *protocol.SignInMethods {
	c := a.Backend.Config()
	sends := svc.Mail.PasswordReset != nil && c.Mailboxes[id.FromBytes(c.Settings.GetInvitationInbox())].GetSmtp() != nil
	return &protocol.SignInMethods{SSO: c.SignIn.GetEnabled(), SSORequired: c.SignIn.GetRequired(), PasswordReset: sends && !c.Paused()}
}

// ForgotPassword sends the link for a new password in the background, so that neither the answer nor its time tells whether the account
// exists. Errors: mail_off, rate_limited.
func (a *Auth) ForgotPassword(svc *accounts.Service, from string, b *protocol.ForgotPassword) *protocol.Error {
	if !a.Methods(svc).PasswordReset {
		return protocol.NewError("mail_off").Say("Passwords cannot be reset by e-mail here. Ask an administrator for a sign-in link.")
	}
	if wait := a.networks.wait(from, a.Now()); wait > 0 {
		return protocol.NewError(protocol.RateLimited).After(wait)
	}
	a.networks.failed(from, a.Now())
	c := a.Backend.Config()
	conf := cmp.Or(c.ByLogin(b.Login), byAddress(c, strings.TrimSpace(b.Login)))
	if conf == nil {
		return nil
	}
	if _, ok := a.resets.Take(id.FromBytes(conf.Id), a.Now()); !ok {
		return nil
	}
	warn := func(why string) {
		svc.Logger.Warn("password reset not sent", "agent", id.Format(id.Agent, id.FromBytes(conf.Id)), "err", why)
	}
	send := func() error {
		if why := a.sendReset(svc, conf, b.Language); why != "" {
			warn(why)
		}
		return nil
	}
	if !a.sending.TryGo(send) {
		warn("too many are being sent")
	}
	return nil
}

// byAddress returns the active agent with an e-mail address, or nil unless there is exactly one.
func byAddress(c *centre.Config, address string) (found *centre.Agent) {
	for _, a := range c.Agents {
		if a.Deactivated || a.Email == "" || !strings.EqualFold(a.Email, address) {
			continue
		}
		if found != nil {
			return nil
		}
		found = a
	}
	return found
}

// sendReset returns why no e-mail was sent, or "".
func (a *Auth) sendReset(svc *accounts.Service, conf *centre.Agent, language string) string {
	ctx, cancel := context.WithTimeout(a.running, resetWithin)
	defer cancel()
	var r [10]byte
	if _, err := io.ReadFull(a.Rand, r[:]); err != nil {
		return err.Error()
	}
	link, err := a.resetLink(ctx, backend.SecretKey(a.Backend), id.FromBytes(conf.Id), id.V7(a.Now(), r))
	switch {
	case err != nil:
		return err.Message
	case link == "":
		return "the account has no e-mail address, does not sign in with a password, or is an administrator's without a second factor"
	}
	inbox := id.FromBytes(a.Backend.Config().Settings.GetInvitationInbox())
	if failed := svc.Mail.PasswordReset(ctx, inbox, conf, svc.PublicURL+"/login/reset#"+link, language); failed != nil {
		return failed.Code + ": " + failed.Detail
	}
	return ""
}

// resetLink returns the secret of a link, or "" if the agent's password cannot be reset. Nothing is stored: the link has key, which contains
// its time, and a signature that covers the present password and e-mail address. So it ends when one of them changes, and with a deactivation.
func (a *Auth) resetLink(ctx context.Context, k centre.SecretKey, agent, key id.ID) (string, *protocol.Error) {
	c := a.Backend.Config()
	conf := c.Agent(agent)
	if conf.GetEmail() == "" || conf.Deactivated || !c.SignIn.AllowsPassword(agent) {
		return "", nil
	}
	v, err := a.view(ctx, agent)
	// Whoever can open the sending mailbox at its provider may find the link, and must not become an administrator by that.
	if v.GetPassword() == "" || conf.Role == centre.Role_ADMINISTRATOR && v.GetSecondFactor() == nil {
		return "", err
	}
	signature := k.Derive("password reset", conf.Salted(slices.Concat(agent[:], key[:], []byte(v.Password+" "+conf.Email))))
	// It has the form of a sign-in link, because those are removed from replies and bounces that agents can read.
	return format(linkPrefix, agent, slices.Concat(key[:], signature[:])), nil
}

// resetKeys returns the keys whose links are accepted. Whoever has the previous key can sign a link with any time, so that key ends with
// the last link that was really sent, however long the overlap is.
func (a *Auth) resetKeys() []centre.SecretKey {
	stored := a.Backend.Config().SecretKeys
	keys := stored.Valid(a.Backend.Derive, a.Now())
	if a.Now().Sub(time.UnixMilli(stored.GetSince())) > resetLife {
		return keys[:1]
	}
	return keys
}

// ResetPassword sets a password and ends all sessions. It opens none, so the second factor is still needed.
// Errors: link_invalid, rate_limited, and those of the backend, of Password and of the agent.
func (a *Auth) ResetPassword(ctx context.Context, from string, b *protocol.ResetPassword) *protocol.Error {
	if wait := a.networks.wait(from, a.Now()); wait > 0 {
		return protocol.NewError(protocol.RateLimited).After(wait)
	}
	conf, _, err := a.parse(ctx, linkPrefix, b.Link)
	if err != nil {
		return err
	}
	if conf == nil {
		a.networks.failed(from, a.Now())
		return protocol.NewError(protocol.LinkInvalid)
	}
	agent, key := id.FromBytes(conf.Id), id.ID(secretOf(b.Link))
	signed := false
	for _, k := range a.resetKeys() {
		want, err := a.resetLink(ctx, k, agent, key)
		if err != nil {
			return err
		}
		signed = signed || subtle.ConstantTimeCompare([]byte(want), []byte(b.Link)) == 1
	}
	if !signed || a.Now().Sub(key.Time()) > resetLife {
		a.networks.failed(from, a.Now())
		return protocol.NewError(protocol.LinkInvalid)
	}
	encoded, err := a.Password(ctx, conf, key, b.Password)
	if err != nil {
		return err
	}
	if a.Backend.Config().Agent(agent).GetDeactivations() != conf.Deactivations { // hashing can wait for seconds
		return protocol.NewError(protocol.LinkInvalid)
	}
	return a.ask(ctx, agent, key, &agt.Command{Body: &agt.Command_SetPassword{SetPassword: &agt.SetPassword{Encoded: encoded}}})
}
