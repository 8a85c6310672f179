package accounts

import (
	"cmp"
	"context"
	"encoding/hex"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/org"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/sso"
)

const (
	redirectPath = "/login/sso"
	attemptLife  = 10 * time.Minute
)

// flow derives the values of a sign-in from its attempt, a secret that only the browser keeps. So any node can finish it, and
// beginning one stores nothing. The attempt ends with the redirect URI, which may differ between nodes; changing it changes the verifier.
// The values are as secret as the attempt, so they need not change with the key for secrets.
func (svc *Service) flow(s *centre.SignIn, attempt string) *sso.Flow {
	_, redirectURI, _ := strings.Cut(attempt, "~")
	derive := func(purpose string) string {
		return svc.Backend.Derive("sso "+purpose, []byte(attempt+s.Issuer)).String()
	}
	return &sso.Flow{
		Discovery: &svc.discovery, Outgoing: svc.Outgoing, Now: svc.Now, Settings: s, RedirectURI: redirectURI,
		State: derive("state"), Nonce: derive("nonce"), Verifier: derive("verifier") + derive("verifier, second half"),
	}
}

// BeginSSO begins a sign-in at the provider. key is a new UUIDv7, and secret is random. It may block. Errors: sso_off, sso_failed.
func (svc *Service) BeginSSO(key, secret id.ID) (*protocol.BeginSSOOK, *protocol.Error) {
	s, attempt := svc.Backend.Config().SignIn, key.String()+"."+secret.String()+"~"+svc.PublicURL+redirectPath
	if s.GetIssuer() == "" {
		return nil, protocol.NewError(protocol.SSOOff)
	}
	f := svc.flow(s, attempt)
	url, err := f.URL()
	if err != nil {
		return nil, ssoFailed(err.Error())
	}
	return &protocol.BeginSSOOK{URL: url, RedirectURI: f.RedirectURI, State: f.State, Attempt: attempt}, nil
}

// AttemptKey returns the key with which BeginSSO has made an attempt.
func AttemptKey(attempt string) id.ID {
	first, _, _ := strings.Cut(attempt, ".")
	key, _ := hex.DecodeString(first)
	return id.FromBytes(key)
}

func ssoFailed(reason string) *protocol.Error {
	return protocol.NewError(protocol.SSOFailed).With("reason", reason).Say("Single sign-on has failed: %s.", reason)
}

// externalIdentity is a person whom the provider has authenticated.
type externalIdentity struct {
	sso.Person
	issuer string
}

func (svc *Service) authenticate(ctx context.Context, b *protocol.FinishSSO) (*externalIdentity, *protocol.Error) {
	s := svc.Backend.Config().SignIn
	switch {
	case s.GetIssuer() == "":
		return nil, protocol.NewError(protocol.SSOOff)
	case svc.Now().Sub(AttemptKey(b.Attempt).Time()) > attemptLife:
		return nil, ssoFailed("it has taken more than 10 minutes")
	}
	person, err := svc.flow(s, b.Attempt).Exchange(ctx, b.Code)
	if err != nil {
		return nil, ssoFailed(err.Error())
	}
	return &externalIdentity{person, s.Issuer}, nil
}

// FinishSSO returns the agent who has signed in at the provider, after creating the account or applying the groups. It may block.
// Errors: sso_off, sso_failed, no_account, account_not_linked, deactivated, and those of the configuration.
func (svc *Service) FinishSSO(ctx context.Context, b *protocol.FinishSSO) (*centre.Agent, *protocol.Error) {
	if !svc.Backend.Config().SignIn.GetEnabled() {
		return nil, protocol.NewError(protocol.SSOOff)
	}
	who, err := svc.authenticate(ctx, b)
	if err != nil {
		return nil, err
	}
	// Most sign-ins change nothing. They use this node's copy of the configuration, as those with a password do, and wait for no change.
	c, fresh := svc.Backend.Config(), svc.Backend.Derive("sso account", []byte(b.Attempt+who.Text("sub")))
	p, err := who.signIn(c, fresh)
	if err != nil { // the account may just have been created at another node
		if c, err = svc.CurrentConfig(ctx); err == nil {
			p, err = who.signIn(c, fresh)
		}
	}
	if err == nil && !org.AccountUpToDate(c, p) {
		c, err = svc.provisionSignIn(ctx, func(c *centre.Config) (_ *cfg.Provision, err *protocol.Error) {
			p, err = who.signIn(c, fresh)
			return p, err
		})
	}
	if err != nil {
		return nil, err
	}
	return c.Agent(id.FromBytes(p.Account.Id)), nil
}

// account returns the agent with this identity, or else the unlinked one for whom SCIM has sent the provider's id of the person. Entra ID
// has that id in the claim oid. E-mail addresses identify nobody, and names only in byUserName.
func (who *externalIdentity) account(c *centre.Config) id.ID {
	var bySubject, byObject id.ID
	subject, object := who.Text("sub"), who.Text("oid")
	for agent, a := range c.Accounts {
		switch {
		case a.Issuer == who.issuer && a.Subject == subject:
			return agent
		case a.Issuer == who.issuer || a.ExternalId == "":
		case a.ExternalId == subject:
			bySubject = agent
		case a.ExternalId == object:
			byObject = agent
		}
	}
	return cmp.Or(bySubject, byObject, who.byUserName(c))
}

// byUserName returns the unlinked agent for whom SCIM has sent the person's user name and no id, if the settings allow that. Okta takes over
// existing agents so. A sign-in name that was only entered in parley is not enough, because the provider has not confirmed it.
func (who *externalIdentity) byUserName(c *centre.Config) id.ID {
	name := who.Text("preferred_username")
	agent := id.FromBytes(c.ByLogin(name).GetId())
	a := c.Accounts[agent]
	if !c.SignIn.GetLinkByUserName() || a.GetUserName() == "" || a.Issuer == who.issuer || a.ExternalId != "" ||
		!strings.EqualFold(strings.TrimSpace(a.UserName), name) {
		return id.ID{}
	}
	return agent
}

// signIn returns what a sign-in changes. fresh is the id for a new account.
func (who *externalIdentity) signIn(c *centre.Config, fresh id.ID) (*cfg.Provision, *protocol.Error) {
	s, agent := c.SignIn, who.account(c)
	groups, known := who.Groups(s.GroupsClaim)
	p := &cfg.Provision{Account: linkedAccount(c, cmp.Or(agent, fresh), who.issuer, who.Text("sub")), SignedIn: true, Groups: groups}
	switch {
	case !known:
		return nil, ssoFailed("the person has more groups than the provider puts into a token; use app roles, or only the groups that are assigned to the application")
	case c.Agent(agent).GetDeactivated(), p.Account.Deleted:
		return nil, protocol.NewError("deactivated")
	case !agent.IsZero():
		return p, nil
	case who.Incomplete != nil: // without the names, an existing account would not be noticed
		return nil, ssoFailed(who.Incomplete.Error())
	}
	email := who.Text("email")
	login := strings.ToLower(strings.TrimSpace(cmp.Or(who.Text("preferred_username"), email, who.Text("sub"))))
	switch {
	case c.ByLogin(login) != nil, c.Agent(fresh) != nil, email != "" && hasAddress(c, email):
		return nil, protocol.NewError(protocol.AccountNotLinked)
	case !s.CreateAccounts, s.GroupsClaim != "" && !s.Grant(groups).Matched:
		return nil, protocol.NewError(protocol.NoAccount)
	}
	p.Agent = &centre.Agent{Id: fresh.Bytes(), Name: cmp.Or(strings.TrimSpace(who.Text("name")), login), Login: login, Role: centre.Role_AGENT, Limit: -1}
	if centre.Address(email) && who.Claims["email_verified"] != false && who.Text("email_verified") != "false" {
		p.Agent.Email = email
	}
	return p, nil
}

func hasAddress(c *centre.Config, email string) bool {
	for _, a := range c.Agents {
		if strings.EqualFold(a.Email, email) || strings.EqualFold(a.Login, email) {
			return true
		}
	}
	return false
}

// linkedAccount returns the external account of an agent with another identity.
func linkedAccount(c *centre.Config, agent id.ID, issuer, subject string) *centre.ExternalAccount {
	a := proto.CloneOf(cmp.Or(c.Accounts[agent], &centre.ExternalAccount{Id: agent.Bytes()}))
	a.Issuer, a.Subject = issuer, subject
	return a
}

func (svc *Service) testSSO(ctx context.Context, x *service.Exec, b *protocol.FinishSSO) (*protocol.TestSSOOK, *protocol.Error) {
	who, err := svc.authenticate(ctx, b)
	if err != nil {
		return nil, err
	}
	c, ok := x.Backend.Config(), &protocol.TestSSOOK{Claims: who.Claims}
	ok.Groups, _ = who.Groups(c.SignIn.GroupsClaim)
	ok.MappedGroups = slices.DeleteFunc(slices.Clone(ok.Groups), func(g string) bool { return !c.SignIn.Grant([]string{g}).Matched })
	if p, refused := who.signIn(c, x.Unique()); refused != nil {
		ok.Refused = refused.Message
	} else {
		ok.Login, ok.New = cmp.Or(p.Agent, c.Agent(id.FromBytes(p.Account.Id))).Login, p.Agent != nil
	}
	return ok, nil
}

func (svc *Service) linkSSO(ctx context.Context, x *service.Exec, b *protocol.LinkSSO) (*protocol.Empty, *protocol.Error) {
	if err := svc.confirmPassword(ctx, x, b.Present); err != nil { // first, because the code works only once
		return nil, err
	}
	who, err := svc.authenticate(ctx, &b.FinishSSO)
	if err != nil {
		return nil, err
	}
	_, err = svc.Provision(ctx, event.System, func(c *centre.Config) (*cfg.Provision, *protocol.Error) {
		switch owner := who.account(c); {
		case owner == x.Caller.ID:
		case !owner.IsZero():
			return nil, protocol.NewError("identity_taken")
		case c.Accounts[x.Caller.ID].GetIssuer() == who.issuer:
			return nil, ssoFailed("this account is linked to another identity, which an administrator has to unlink first")
		}
		return &cfg.Provision{Account: linkedAccount(c, x.Caller.ID, who.issuer, who.Text("sub"))}, nil
	})
	return &protocol.Empty{}, err
}

func (svc *Service) unlinkSSO(ctx context.Context, x *service.Exec, _ *protocol.OfAccount) (*protocol.Empty, *protocol.Error) {
	_, err := svc.Provision(ctx, x.Caller.Author(), func(c *centre.Config) (*cfg.Provision, *protocol.Error) {
		return &cfg.Provision{Account: linkedAccount(c, x.Target.ID, "", "")}, nil
	})
	return &protocol.Empty{}, err
}
