package fetch

import (
	"context"
	"errors"
	"net"
	"strings"

	"parley/engine/centre"
	"parley/integration/mail/oauth"
)

// ErrClear is returned instead of signing in if Clear is true.
var ErrClear = errors.New("the password would be sent without encryption")

// Clear reports whether a password would be sent over a network without encryption.
func Clear(s *centre.MailServer) bool {
	return s.User != "" && s.Security == centre.MailPlain && s.Host != "localhost" && !net.ParseIP(strings.Trim(s.Host, "[]")).IsLoopback()
}

// signIn signs in with a password, or with an access token of OAuth 2.
func (s *session) signIn(ctx context.Context) error {
	server := s.config.Server
	switch {
	case server.User == "":
		return nil
	case Clear(server):
		return ErrClear
	case server.Oauth == nil:
		return s.client.Login(server.User, server.Password).Wait()
	}
	return s.OAuth.SignIn(ctx, s.Backend, s.inbox, server.Oauth, func(token string) error {
		return s.client.Authenticate(&oauth.XOAUTH2{User: server.User, Token: token})
	})
}
