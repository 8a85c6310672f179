package oauth

import (
	"cmp"
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"net/url"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/id"
)

// Provider is a mail service to which an administrator can connect an inbox by signing in there.
type Provider struct {
	AuthURL, TokenURL string // {tenant} is replaced
	Scope             string
	Params            url.Values // further ones of the authorisation request
	SMTP, IMAP        *centre.MailServer
	Delegates         bool // the token of one user also opens the mailboxes that are shared with them, under the address of the mailbox
}

// Providers returns the providers by their names in the protocol.
func Providers() map[string]Provider {
	return map[string]Provider{
		"microsoft": {
			AuthURL: "https://login.microsoftonline.com/{tenant}/oauth2/v2.0/authorize", TokenURL: "https://login.microsoftonline.com/{tenant}/oauth2/v2.0/token",
			Scope:  "offline_access https://outlook.office.com/IMAP.AccessAsUser.All https://outlook.office.com/SMTP.Send",
			Params: url.Values{"prompt": {"select_account"}}, // the browser is usually signed in to the administrator's own account
			SMTP:   &centre.MailServer{Host: "smtp.office365.com", Security: centre.MailStartTLS}, IMAP: &centre.MailServer{Host: "outlook.office365.com", Security: centre.MailTLS},
			Delegates: true,
		},
		"google": {
			AuthURL: "https://accounts.google.com/o/oauth2/v2/auth", TokenURL: "https://oauth2.googleapis.com/token",
			Scope:  "https://mail.google.com/",
			Params: url.Values{"access_type": {"offline"}, "prompt": {"consent"}}, // otherwise only the first sign-in gives a refresh token
			SMTP:   &centre.MailServer{Host: "smtp.gmail.com", Security: centre.MailTLS}, IMAP: &centre.MailServer{Host: "imap.gmail.com", Security: centre.MailTLS},
		},
	}
}

// Request is what an administrator enters to connect an inbox.
type Request struct {
	By, Inbox            id.ID
	Provider             string // a key of Connector.Providers
	Tenant               string // empty = any
	Client, ClientSecret string // an empty secret is that which the inbox has for this client
	Address              string // of the mailbox
	User                 string // who signs in; empty = Address
	RedirectURI          string
}

// flow is a sign-in that has begun. It is encrypted and kept by the administrator's browser, so that any node can complete it.
type flow struct {
	Request
	State, Verifier string
	Until           time.Time
}

// flowLife is how long an administrator may take to sign in.
const flowLife = 30 * time.Minute

// Errors of a Connector.
var (
	ErrNoSecret = errors.New("oauth: the client has no secret")
	ErrFlow     = errors.New("oauth: the sign-in has expired, or was not begun by this caller")
)

// Connector runs the authorisation code flow with PKCE (RFC 6749, 4.1 and RFC 7636).
type Connector struct {
	Client    *Client
	Providers map[string]Provider
	Rand      io.Reader
	Config    func() *centre.Config
	Derive    func(purpose string, value []byte) id.ID // the cluster's HMAC
}

// Begin returns the address at which the administrator signs in, and the encrypted flow for Complete. Errors: ErrNoSecret, those of Rand.
func (c *Connector) Begin(r Request) (address, sealed string, err error) {
	p, old := c.provider(r), c.Config().Mailboxes[r.Inbox]
	for _, o := range [...]*centre.MailOAuth{old.GetSmtp().GetServer().GetOauth(), old.GetImap().GetServer().GetOauth()} {
		if r.ClientSecret == "" && o.GetClient() == r.Client && o.GetTokenUrl() == p.TokenURL {
			r.ClientSecret = o.ClientSecret
		}
	}
	if r.ClientSecret == "" {
		return "", "", ErrNoSecret
	}
	var random [48]byte
	if _, err := io.ReadFull(c.Rand, random[:]); err != nil {
		return "", "", err
	}
	encode := base64.RawURLEncoding.EncodeToString
	f := flow{Request: r, State: encode(random[:16]), Verifier: encode(random[16:]), Until: c.Client.now().Add(flowLife)}
	plain, err := json.Marshal(f)
	if err != nil {
		return "", "", err
	}
	challenge := sha256.Sum256([]byte(f.Verifier))
	query := url.Values{
		"response_type": {"code"}, "client_id": {r.Client}, "redirect_uri": {r.RedirectURI}, "scope": {p.Scope}, "login_hint": {cmp.Or(r.User, r.Address)},
		"state": {f.State}, "code_challenge": {encode(challenge[:])}, "code_challenge_method": {"S256"},
	}
	maps.Copy(query, p.Params)
	return p.AuthURL + "?" + query.Encode(), encode(flowCipher(c.Config().SecretKeys.Current(c.Derive)).Seal(nil, nil, plain, r.By[:])), nil
}

// Complete exchanges the code with which the provider has sent the administrator back. It returns the account to put: the provider's
// servers, with those settings of the present account that do not depend on them.
//
// Errors: ErrFlow, *Error.
func (c *Connector) Complete(ctx context.Context, by id.ID, sealed, state, code string) (*centre.Mailbox, error) {
	var f flow
	if json.Unmarshal(c.open(by, sealed), &f) != nil || c.Client.now().After(f.Until) || subtle.ConstantTimeCompare([]byte(state), []byte(f.State)) != 1 {
		return nil, ErrFlow
	}
	p := c.provider(f.Request)
	o := &centre.MailOAuth{TokenUrl: p.TokenURL, Client: f.Client, ClientSecret: f.ClientSecret, Scope: p.Scope}
	got, err := c.Client.request(ctx, o, url.Values{"grant_type": {"authorization_code"}, "code": {code}, "redirect_uri": {f.RedirectURI}, "code_verifier": {f.Verifier}})
	if err != nil {
		return nil, err
	}
	if o.RefreshToken = got.RefreshToken; o.RefreshToken == "" {
		return nil, &Error{"the token server has issued no refresh token"}
	}
	server := func(s *centre.MailServer, user string) *centre.MailServer {
		return &centre.MailServer{Host: s.Host, Port: s.Port, Security: s.Security, User: user, Oauth: proto.CloneOf(o)}
	}
	user, old := cmp.Or(f.User, f.Address), c.Config().Mailboxes[f.Inbox]
	m := &centre.Mailbox{Id: f.Inbox.Bytes(), Smtp: cmp.Or(proto.CloneOf(old.GetSmtp()), &centre.Smtp{}), Imap: &centre.Imap{}}
	m.Smtp.Server, m.Smtp.From = server(p.SMTP, user), f.Address
	if old.GetImap().GetServer().GetHost() == p.IMAP.Host { // the folder and checked_by are those of one server
		m.Imap = proto.CloneOf(old.Imap)
	}
	if p.Delegates {
		user = f.Address
	}
	m.Imap.Server = server(p.IMAP, user)
	m.Imap.CheckedBy = m.Imap.Checker()
	return m, nil
}

// provider returns the provider of a request, with the addresses of its tenant.
func (c *Connector) provider(r Request) Provider {
	p, tenant := c.Providers[r.Provider], url.PathEscape(cmp.Or(r.Tenant, "common"))
	p.AuthURL, p.TokenURL = strings.ReplaceAll(p.AuthURL, "{tenant}", tenant), strings.ReplaceAll(p.TokenURL, "{tenant}", tenant)
	return p
}

// open decrypts a flow. It returns nil if no valid key has sealed it for this administrator.
func (c *Connector) open(by id.ID, sealed string) []byte {
	data, _ := base64.RawURLEncoding.DecodeString(sealed) // Open refuses what is damaged
	for _, k := range c.Config().SecretKeys.Valid(c.Derive, c.Client.now()) {
		if plain, err := flowCipher(k).Open(nil, nil, data, by[:]); err == nil {
			return plain
		}
	}
	return nil
}

func flowCipher(k centre.SecretKey) cipher.AEAD {
	key := k.Derive("mail oauth flow", nil)
	block, _ := aes.NewCipher(key[:]) // neither fails with a key of 16 bytes
	aead, _ := cipher.NewGCMWithRandomNonce(block)
	return aead
}
