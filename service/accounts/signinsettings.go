package accounts

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/cfg"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/sso"
	"parley/service/wire"
)

// SCIMPath is where a gateway serves SCIM.
const SCIMPath = "/scim/v2"

// ProviderWithin limits a request that waits for the identity provider, or that may change thousands of agents.
const ProviderWithin = 30 * time.Second

const googleIssuer = "https://accounts.google.com"

func signInSettings(_ context.Context, x *service.Exec, _ *protocol.Empty) (*protocol.SignInSettingsOK, *protocol.Error) {
	c := x.Backend.Config()
	ok := &protocol.SignInSettingsOK{
		Settings: wire.SignIn(c.SignIn), HasClientSecret: c.SignIn.GetClientSecret() != "",
		RedirectURI: x.PublicURL + redirectPath, SCIMURL: x.PublicURL + SCIMPath, Groups: []string{},
	}
	for _, g := range c.Groups {
		if !g.Deleted {
			ok.Groups = append(ok.Groups, g.Name)
		}
	}
	slices.Sort(ok.Groups)
	return ok, nil
}

func (svc *Service) putSignIn(ctx context.Context, x *service.Exec, b *protocol.PutSignIn) (*protocol.Empty, *protocol.Error) {
	s, err := readSignIn(&b.SignInSettings)
	if err == nil {
		err = svc.checkSignIn(ctx, x, s)
	}
	if err != nil {
		return nil, err
	}
	_, err = svc.Provision(ctx, x.Caller.Author(), func(c *centre.Config) (*cfg.Provision, *protocol.Error) {
		s.LinkByUserName = *cmp.Or(b.LinkByUserName, new(c.SignIn.GetLinkByUserName()))
		s.MaxSessionMs = *cmp.Or(b.MaxSessionMS, new(c.SignIn.GetMaxSessionMs()))
		switch {
		case b.ClientSecret != nil:
			s.ClientSecret = strings.TrimSpace(*b.ClientSecret)
		case s.Issuer == c.SignIn.GetIssuer():
			s.ClientSecret = c.SignIn.GetClientSecret()
		case s.Issuer != "" && c.SignIn.GetClientSecret() != "": // it would be sent to another server
			return nil, service.Invalid("client_secret").Say("Enter the client secret again, because the issuer has changed.")
		}
		return &cfg.Provision{SignIn: s}, nil
	})
	return &protocol.Empty{}, err
}

func readSignIn(b *protocol.SignInSettings) (*centre.SignIn, *protocol.Error) {
	var r service.Reader
	// Entra ID and Keycloak show the address of the discovery document instead of the issuer.
	issuer := strings.TrimSuffix(strings.TrimSpace(b.Issuer), "/.well-known/openid-configuration")
	s := &centre.SignIn{
		Issuer: issuer, ClientId: strings.TrimSpace(b.ClientID), Scopes: b.Scopes,
		Domain: strings.TrimSpace(b.Domain), GroupsClaim: strings.TrimSpace(b.GroupsClaim),
		Enabled: b.Enabled, Required: b.Required, CreateAccounts: b.CreateAccounts,
	}
	if ms := b.MaxSessionMS; ms != nil && !centre.ValidMaxSession(*ms) {
		return nil, service.Invalid("max_session_ms").Say("The longest session is 1 to 720 hours.")
	}
	s.EmergencyAdministrator = r.OptionalID(id.Agent, "emergency_administrator", b.EmergencyAdministrator)
	for _, role := range b.SecondFactorRoles {
		s.SecondFactorRoles = append(s.SecondFactorRoles, service.Word(&r, "second_factor_roles", role, service.StaffRoles))
	}
	for _, from := range b.Mappings {
		m := &centre.GroupMapping{Group: strings.TrimSpace(from.Group)}
		if m.Group == "" {
			return nil, service.Invalid("mappings").Say("Each mapping needs the name of a group.")
		}
		if from.Role != "" {
			m.Role = service.Word(&r, "mappings", from.Role, service.StaffRoles)
		}
		m.CustomRole = r.OptionalID(id.Role, "mappings", from.CustomRole)
		if from.Role != "" && from.CustomRole != "" {
			return nil, service.Invalid("mappings").Say("A mapping has either a role or a custom role.")
		}
		m.Teams = r.IDs(id.Team, "mappings", from.Teams)
		m.Queues = r.IDs(id.Queue, "mappings", from.Queues)
		s.Mappings = append(s.Mappings, m)
	}
	return s, r.Err
}

// checkSignIn refuses settings that would let strangers in or lock everybody out. It does not contact the provider, so that the
// settings can be changed while that is down.
func (svc *Service) checkSignIn(ctx context.Context, x *service.Exec, s *centre.SignIn) *protocol.Error {
	switch {
	case s.Required && !s.Enabled:
		return service.Invalid("required").Say("Single sign-on must be enabled before it can be required.")
	case s.Issuer == "" && !s.Enabled:
		return nil
	case !sso.Secure(s.Issuer):
		return service.Invalid("issuer").Say("The issuer must be an address that begins with https://.")
	case s.Issuer == googleIssuer && s.CreateAccounts && s.Domain == "":
		return service.Invalid("domain").Say("Enter your domain. Without it, anybody with a Google account would get an account here.")
	}
	if err := svc.Outgoing.Check(ctx, s.Issuer); err != nil {
		return service.Invalid("issuer").Say("The issuer cannot be used: %v.", err)
	}
	if !s.Required {
		return nil
	}
	if admin := id.FromBytes(s.EmergencyAdministrator); x.Backend.Config().Agent(admin).FullAdministrator() {
		if v, err := service.ViewOf[*agt.View](ctx, x.Backend, id.Ref{Kind: id.Agent, ID: admin}); err != nil || v.GetPassword() != "" {
			return err
		}
	}
	return service.Invalid("emergency_administrator").Say("Choose an emergency administrator who has the built-in role administrator and a password.")
}
