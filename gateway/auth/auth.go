// Package auth authenticates callers: customers by a secret, agents by password, single sign-on, one-time link or session token. All
// transports use it.
package auth

import (
	"cmp"
	"context"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"io"
	"strings"
	"sync"
	"time"

	"github.com/alexedwards/argon2id"
	"github.com/prometheus/client_golang/prometheus"
	"golang.org/x/sync/errgroup"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/backend"
	"parley/service/limit"
)

// secretLen is the length of every secret: of a visitor, a token, a link.
const secretLen = 32

// Prefixes of secrets, so that people and secret scanners can recognise them.
const (
	tokenPrefix = "pst_"
	linkPrefix  = "link_"
)

// Options is what Auth is made of. Backend, Now and Rand have no default.
type Options struct {
	Backend   backend.Backend
	Now       func() time.Time
	Rand      io.Reader
	TokenLife time.Duration // of a session token that is not used; 0 = 12 h
	Passwords int           // passwords checked at the same time, 19 MiB each; 0 = 2

	Registerer prometheus.Registerer // nil: metrics are kept and not published
}

// Auth is safe for use from any goroutine.
type Auth struct {
	Options
	compare  func(password, encoded string) (bool, error)
	hashing  chan struct{} // limits how many passwords are hashed at the same time
	accounts *delays
	networks *delays
	dummy    func() string // an encoded password that nobody has, so that an unknown name takes the same time
	checked  prometheus.Counter
	tries    *attempts
	failures failureLog
	renewals limit.Buckets[string] // by token hash

	ssoNetworks *delays
	codes       limit.Buckets[id.ID] // second factors checked, by agent
	resets      limit.Buckets[id.ID] // e-mails for a new password, by agent
	sending     errgroup.Group       // those e-mails
	running     context.Context      // ends with Close
	stop        context.CancelFunc
}

// New makes an Auth.
func New(o Options) *Auth {
	o.TokenLife = cmp.Or(o.TokenLife, 12*time.Hour)
	o.Passwords = cmp.Or(o.Passwords, 2)
	checked := prometheus.NewCounter(prometheus.CounterOpts{
		Name: "parley_auth_passwords_checked_total", Help: "Passwords compared, each 19 MiB and two passes of argon2id: wrong ones and unknown names too."})
	if o.Registerer != nil {
		o.Registerer.MustRegister(checked)
	}
	a := &Auth{
		checked: checked, tries: newAttempts(), ssoNetworks: newDelays(networkTries),
		Options: o, compare: argon2id.ComparePasswordAndHash, hashing: make(chan struct{}, o.Passwords), accounts: newDelays(accountTries), networks: newDelays(networkTries),
		dummy: sync.OnceValue(func() string { return encode("a password that nobody has", make([]byte, saltLen)) }),
	}
	a.renewals.Rate, a.renewals.Burst = 1/renewAgain.Seconds(), 1
	a.codes.Rate, a.codes.Burst = 1/codeEvery.Seconds(), codeTries
	a.resets.Rate, a.resets.Burst = 1/resetEvery.Seconds(), resetMails
	a.sending.SetLimit(resetsAtOnce)
	a.running, a.stop = context.WithCancel(context.Background())
	a.failures.backend, a.failures.now, a.failures.mu.accounts = o.Backend, o.Now, map[id.ID]*accountFailures{}
	return a
}

// Close cancels the e-mails being sent, and records the failed sign-ins that are only counted so far. The backend must be stopped after it.
func (a *Auth) Close() {
	a.stop()
	_ = a.sending.Wait() // they log their errors
	a.failures.close()
}

var base = base64.RawURLEncoding.Strict()

// Token authenticates an agent by a session token and extends the session. It may block.
// Errors: not_signed_in for every invalid token, and those of the backend.
func (a *Auth) Token(ctx context.Context, token string) (service.Caller, *protocol.Error) {
	if strings.HasPrefix(token, service.APITokenPrefix) {
		return service.Caller{}, protocol.NewError(protocol.NotSignedIn).Say("An API key works over REST only.")
	}
	conf, hash, err := a.parse(ctx, tokenPrefix, token)
	if err != nil {
		return service.Caller{}, err
	}
	if conf == nil || conf.Deactivated {
		return service.Caller{}, protocol.NewError(protocol.NotSignedIn)
	}
	v, err := a.view(ctx, id.FromBytes(conf.Id))
	if err != nil {
		return service.Caller{}, err
	}
	var since, until int64
	for _, t := range v.GetTokens() {
		if subtle.ConstantTimeCompare(t.TokenHash, hash) == 1 {
			since, until = t.Since, t.Until
		}
	}
	if until <= a.Now().UnixMilli() {
		return service.Caller{}, protocol.NewError(protocol.NotSignedIn)
	}
	c := service.PersonOf(conf, a.Backend.Config())
	c.TokenHash, c.Since, c.Until, c.Version = hash, since, until, v.GetVersion()
	a.Renew(&c)
	return c, nil
}

// view reads an agent; nil for an agent who has never signed in.
func (a *Auth) view(ctx context.Context, agent id.ID) (*agt.View, *protocol.Error) {
	return service.ViewOf[*agt.View](ctx, a.Backend, id.Ref{Kind: id.Agent, ID: agent})
}

// parse reads an agent's secret: prefix, the agent's 32 hex digits, 43 characters of secret.
// conf is nil if the text is malformed or the agent is unknown. hash is of the secret and of the
// deactivations of conf. Callers go on with conf, because a newer one could have a further deactivation.
// It may block. Errors: those of the backend.
func (a *Auth) parse(ctx context.Context, prefix, s string) (conf *centre.Agent, hash []byte, _ *protocol.Error) {
	rest, ok := strings.CutPrefix(s, prefix)
	if !ok || len(rest) != 32+base.EncodedLen(secretLen) {
		return nil, nil, nil
	}
	agent, err := id.Parse(id.Agent, id.Agent.Prefix()+"_"+rest[:32])
	secret, bad := base.DecodeString(rest[32:])
	if err != nil || bad != nil || len(secret) != secretLen {
		return nil, nil, nil
	}
	conf = a.Backend.Config().Agent(agent)
	if conf == nil || conf.Deactivated { // another node may just have created or activated the agent
		if err := service.SyncConfig(ctx, a.Backend); err != nil {
			return nil, nil, err
		}
		conf = a.Backend.Config().Agent(agent)
	}
	return conf, hashOf(conf, secret), nil
}

func hashOf(conf *centre.Agent, secret []byte) []byte {
	h := sha256.Sum256(conf.Salted(secret))
	return h[:]
}

// format writes what parse reads.
func format(prefix string, agent id.ID, secret []byte) string {
	return prefix + hex.EncodeToString(agent[:]) + base.EncodeToString(secret)
}

func (a *Auth) token(conf *centre.Agent) (token string, hash []byte, err error) {
	secret := make([]byte, secretLen)
	if _, err := io.ReadFull(a.Rand, secret); err != nil {
		return "", nil, fmt.Errorf("auth: no randomness: %w", err)
	}
	return format(tokenPrefix, id.FromBytes(conf.Id), secret), hashOf(conf, secret), nil
}

// ask sends a command to an agent and waits for its answer. The zero key is none.
func (a *Auth) ask(ctx context.Context, agent, key id.ID, body *agt.Command) *protocol.Error {
	return a.send(ctx, actors.Ask{Target: id.Ref{Kind: id.Agent, ID: agent}, By: event.System, Key: key, Body: body})
}

// send sends a command and waits for its answer.
func (a *Auth) send(ctx context.Context, ask actors.Ask) *protocol.Error {
	return service.Fault(backend.Failure(backend.Await(ctx, a.Backend, ask)))
}
