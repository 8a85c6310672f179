package fetch

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"parley/engine/centre"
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
	token, err := AccessToken(ctx, s.http, server.Oauth)
	if err != nil {
		return err
	}
	return s.client.Authenticate(&XOAUTH2{server.User, token})
}

// XOAUTH2 is the mechanism that Google and Microsoft both have. It implements sasl.Client.
type XOAUTH2 struct{ User, Token string }

// Start returns the whole answer.
func (x *XOAUTH2) Start() (string, []byte, error) {
	return "XOAUTH2", []byte("user=" + x.User + "\x01auth=Bearer " + x.Token + "\x01\x01"), nil
}

// Next answers a server that explains why it refuses the token. It then ends the command.
func (x *XOAUTH2) Next([]byte) ([]byte, error) { return []byte{}, nil }

// AccessToken exchanges the refresh token (RFC 6749, 6).
func AccessToken(ctx context.Context, c *http.Client, o *centre.MailOAuth) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	form := url.Values{"grant_type": {"refresh_token"}, "refresh_token": {o.RefreshToken}, "client_id": {o.Client}}
	if o.ClientSecret != "" {
		form.Set("client_secret", o.ClientSecret)
	}
	if o.Scope != "" {
		form.Set("scope", o.Scope)
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, o.TokenUrl, strings.NewReader(form.Encode()))
	if err != nil {
		return "", err
	}
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	res, err := c.Do(req)
	if err != nil {
		return "", err
	}
	defer res.Body.Close()
	var answer struct {
		Token string `json:"access_token"`
		Error string `json:"error"`
	}
	if err := json.NewDecoder(io.LimitReader(res.Body, 1<<20)).Decode(&answer); err != nil {
		return "", fmt.Errorf("the token server has answered %s", res.Status)
	}
	if answer.Token == "" {
		return "", errors.New("the token server refuses: " + answer.Error)
	}
	return answer.Token, nil
}
