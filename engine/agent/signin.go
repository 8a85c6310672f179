package agent

import (
	"bytes"
	"cmp"
	"time"

	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/agt"
)

const (
	hashLen     = 32 // SHA-256
	longestLink = 30 * 24 * time.Hour
	longestSign = 400 * 24 * time.Hour
	longestUse  = 30 * 24 * time.Hour // maximum time after signing in for which a session is renewed
	maxEncoded  = 512                 // bytes of an encoded password
)

// lastSignInSince is the cluster version from which an agent keeps the time of the last sign-in.
const lastSignInSince = 5

// DisplayTokenPrefix begins the hash of a token that is a link for wall displays, and not a session.
const DisplayTokenPrefix = "display:"

func validHash(hash []byte, validMs int64, longest time.Duration) bool {
	return len(hash) == hashLen && validMs > 0 && validMs <= longest.Milliseconds()
}

// signOut closes one session token, or all of them. An agent without another connected session goes offline, and T21 applies to
// the agent's work. A token that is valid but not in use, for example in a browser that was closed yesterday, does not keep the
// agent online. A supervisor ends all sessions; the sessions that are open tell the agent who did it, so that event comes first.
func (m *Machine) signOut(c *agt.SignOut, by event.Author, env *entity.Env) (entity.Outcome, error) {
	supervisor, err := setBy(by, c.Say, env)
	if err != nil {
		return entity.Outcome{}, err
	}
	o := m.begin(env)
	if supervisor != nil {
		if m.head.Presence != agt.Presence_OFFLINE {
			m.offline(o, &agt.WentOffline{SignedOut: true, By: supervisor, Say: c.Say})
		}
		m.closeTokens(o, nil)
		m.voidLinks(o, nil)
		return o.Outcome, nil
	}
	if c.All {
		m.closeTokens(o, nil)
		m.voidLinks(o, nil)
	} else if m.tokens[string(c.TokenHash)] != nil {
		o.event(&agt.Event{Body: &agt.Event_TokenClosed{TokenClosed: &agt.TokenClosed{TokenHash: c.TokenHash}}})
	}
	if (c.All || !m.signedInElsewhere(c.TokenHash, env)) && m.head.Presence != agt.Presence_OFFLINE {
		m.offline(o, &agt.WentOffline{SignedOut: true})
	}
	return o.Outcome, nil
}

// signedInElsewhere reports whether a session with another valid token is connected. A session without a known token may belong
// to any token.
func (m *Machine) signedInElsewhere(but []byte, env *entity.Env) bool {
	good := map[string]bool{}
	for k := range m.tokens {
		if k != string(but) && m.signedIn([]byte(k), env) {
			good[k], good[""] = true, true
		}
	}
	for _, s := range m.sessions {
		if good[string(s.TokenHash)] {
			return true
		}
	}
	return false
}

// closeTokens closes all session tokens except the given one; nil closes all of them.
func (m *Machine) closeTokens(o *outcome, but []byte) {
	for _, k := range sortedKeys(m.tokens) {
		if k == string(but) {
			continue
		}
		o.event(&agt.Event{Body: &agt.Event_TokenClosed{TokenClosed: &agt.TokenClosed{TokenHash: []byte(k)}}})
	}
}

// voidLinks invalidates earlier one-time links, because one of them may be in a mailbox that others can read. It passes
// over the given one; nil invalidates all of them.
func (m *Machine) voidLinks(o *outcome, but []byte) {
	for _, k := range sortedKeys(m.links) {
		if k == string(but) {
			continue
		}
		o.event(&agt.Event{Body: &agt.Event_LinkRedeemed{LinkRedeemed: &agt.LinkRedeemed{Hash: []byte(k)}}})
	}
}

// issueLink stores the hash of a one-time link.
func (m *Machine) issueLink(c *agt.IssueLink, env *entity.Env) (entity.Outcome, error) {
	switch {
	case !validHash(c.Hash, c.ValidMs, longestLink):
		return entity.Outcome{}, entity.ErrInvalid
	case m.deactivated(env):
		return entity.Outcome{}, ErrDeactivated
	}
	o := m.begin(env)
	o.event(&agt.Event{Body: &agt.Event_LinkIssued{LinkIssued: &agt.LinkIssued{Hash: c.Hash, Until: env.Now.UnixMilli() + c.ValidMs}}})
	return o.Outcome, nil
}

// redeemLink exchanges a one-time link for a session token. The refusal is the same for an incorrect, used or expired link and
// for a deactivated agent.
func (m *Machine) redeemLink(c *agt.RedeemLink, env *entity.Env) (entity.Outcome, error) {
	l := m.links[string(c.Hash)]
	if l == nil || l.Until <= env.Now.UnixMilli() || m.deactivated(env) {
		return entity.Outcome{}, ErrLinkInvalid
	}
	if !validHash(c.TokenHash, c.ValidMs, longestSign) {
		return entity.Outcome{}, entity.ErrInvalid
	}
	o := m.begin(env)
	o.event(&agt.Event{Body: &agt.Event_LinkRedeemed{LinkRedeemed: &agt.LinkRedeemed{Hash: c.Hash}}})
	if m.awaitsFirstAdministrator(env) {
		m.voidLinks(o, c.Hash)
	}
	m.addToken(o, &agt.OpenToken{TokenHash: c.TokenHash, ValidMs: c.ValidMs, Address: c.Address})
	return o.Outcome, nil
}

// awaitsFirstAdministrator reports whether this agent is the only one of a new centre, and has never signed in. Each
// node has then written a link to its log, and only the first person who uses one may get the centre.
func (m *Machine) awaitsFirstAdministrator(env *entity.Env) bool {
	return m.head.SignedInAt == 0 && len(env.Config.Agents) == 1 && env.Config.Agent(env.Self.ID).FullAdministrator()
}

// openToken starts a session after the gateway has checked the password or the single sign-on.
func (m *Machine) openToken(c *agt.OpenToken, env *entity.Env) (entity.Outcome, error) {
	switch {
	case !validHash(c.TokenHash, c.ValidMs, longestSign) || !validName(c.Name):
		return entity.Outcome{}, entity.ErrInvalid
	case m.deactivated(env):
		return entity.Outcome{}, ErrDeactivated
	}
	o := m.begin(env)
	m.addToken(o, c)
	return o.Outcome, nil
}

// addToken adds a token. If there are too many, the one that expires first is removed.
func (m *Machine) addToken(o *outcome, c *agt.OpenToken) {
	hash, name, address := c.TokenHash, c.Name, c.Address
	if o.env.ClusterVersion < 3 { // older nodes would lose it
		name = ""
	}
	if o.env.ClusterVersion < signInAuditSince {
		address = ""
	}
	if len(m.tokens) >= maxTokens && m.tokens[string(hash)] == nil {
		k := oldest(m.tokens, func(t *agt.Token) int64 { return t.Until })
		o.event(&agt.Event{Body: &agt.Event_TokenClosed{TokenClosed: &agt.TokenClosed{TokenHash: []byte(k)}}})
	}
	now := o.env.Now.UnixMilli()
	until := now + c.ValidMs
	session := !bytes.HasPrefix(hash, []byte(DisplayTokenPrefix))
	if session {
		until = o.env.Config.CapSession(o.env.Self.ID, now, until)
	}
	o.event(&agt.Event{Body: &agt.Event_TokenOpened{TokenOpened: &agt.TokenOpened{TokenHash: hash, Until: until, Since: now, Name: name, Address: address, Sso: c.Sso,
		SignIn: session && o.env.ClusterVersion >= lastSignInSince, Activation: activation(o.env)}}})
}

// renewToken extends a session that is in use. Every page requests this at its gateway, but only one request has an effect: the
// others contain an expiry time that was already replaced. A session is not extended if it has ended or was opened more than
// longestUse ago.
func (m *Machine) renewToken(c *agt.RenewToken, env *entity.Env) (entity.Outcome, error) {
	if !validHash(c.TokenHash, c.ValidMs, longestSign) {
		return entity.Outcome{}, entity.ErrInvalid
	}
	o := m.begin(env)
	now := env.Now.UnixMilli()
	if !m.signedIn(c.TokenHash, env) {
		return o.Outcome, nil
	}
	t := m.tokens[string(c.TokenHash)]
	since := cmp.Or(t.Since, max(1, t.Until-c.ValidMs)) // earlier releases did not record this, and did not extend sessions
	if until := env.Config.CapSession(env.Self.ID, since, now+c.ValidMs); t.Until == c.Until && until > t.Until && now-since < longestUse.Milliseconds() {
		renewed := &agt.TokenOpened{TokenHash: c.TokenHash, Until: until, Since: since, Activation: activation(env)}
		o.event(&agt.Event{Body: &agt.Event_TokenOpened{TokenOpened: renewed}})
	}
	return o.Outcome, nil
}

func (m *Machine) closeToken(c *agt.CloseToken) (entity.Outcome, error) {
	o := m.begin(nil)
	if m.tokens[string(c.TokenHash)] != nil {
		o.event(&agt.Event{Body: &agt.Event_TokenClosed{TokenClosed: &agt.TokenClosed{TokenHash: c.TokenHash}}})
	}
	return o.Outcome, nil
}

// setPassword replaces the encoded password, and closes all links and all sessions except the sender's. People change a password
// when somebody else may know it, and without this the other person's session could continue for a month.
func (m *Machine) setPassword(c *agt.SetPassword, env *entity.Env) (entity.Outcome, error) {
	if c.Encoded == "" || len(c.Encoded) > maxEncoded {
		return entity.Outcome{}, entity.ErrInvalid
	}
	if len(c.Keep) > 0 && !m.signedIn(c.Keep, env) {
		return entity.Outcome{}, ErrNotSignedIn // the session ended while the gateway checked the current password
	}
	o := m.begin(env)
	o.event(&agt.Event{Body: &agt.Event_PasswordSet{PasswordSet: &agt.PasswordSet{Encoded: c.Encoded}}})
	m.closeTokens(o, c.Keep)
	m.voidLinks(o, nil)
	if m.tokens[string(c.Keep)] == nil && m.head.Presence != agt.Presence_OFFLINE {
		m.offline(o, &agt.WentOffline{SignedOut: true})
	}
	return o.Outcome, nil
}
