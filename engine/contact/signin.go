package contact

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/ctc"
)

// Limits of a sign-in. Of more browsers, the one that signed in first is signed out.
const (
	maxBrowsers = 20
	maxSignIn   = 30 * 24 * time.Hour
)

// signIn records that a browser belongs to this customer (F10). The gateway has checked the signed token and derived the id of this
// contact from it. A token belongs to the first browser that uses it, so that a stolen one is of no use to another browser. That
// browser may use it again.
//
// Errors: ErrTokenUsed, those of Clean, entity.ErrForbidden, entity.ErrInvalid, entity.ErrClusterVersion.
func (s *State) signIn(c *ctc.SignIn, in entity.Input, env *entity.Env) (entity.Outcome, error) {
	switch {
	case !in.By.IsCustomer() || in.By.ID != env.Self.ID:
		return entity.Outcome{}, entity.ErrForbidden
	case env.ClusterVersion < 3:
		return entity.Outcome{}, entity.ErrClusterVersion
	case id.FromBytes(c.Browser).IsZero() || len(c.Token) == 0 || c.ValidMs <= 0 || c.ValidMs > maxSignIn.Milliseconds():
		return entity.Outcome{}, entity.ErrInvalid
	}
	name, email, err := Clean(c.Name, c.Email)
	if err != nil {
		return entity.Outcome{}, err
	}
	now := env.Now.UnixMilli()
	for _, b := range s.browsers {
		if bytes.Equal(b.Token, c.Token) && b.TokenUntil > now && !bytes.Equal(b.Id, c.Browser) {
			return entity.Outcome{}, ErrTokenUsed
		}
	}
	newName, newEmail := s.news(name, email)
	if email != "" && !s.emailProven {
		newEmail = email
	}
	var newSiteID string
	if c.SiteId != s.siteID {
		newSiteID = c.SiteId
	}
	out := wrote(&ctc.Event{Body: &ctc.Event_SignedIn{SignedIn: &ctc.SignedIn{
		Browser: &ctc.Browser{Id: c.Browser, Token: c.Token, TokenUntil: c.TokenUntil, Until: now + c.ValidMs}, Name: newName, Email: newEmail,
		SiteId: newSiteID, Device: c.Device, Network: c.Network,
	}}})
	link(&out, newEmail, s.entered, env)
	return out, nil
}

// applySignedIn adds the browser, and removes those whose sign-in has ended. A browser signs in with a new token on every page. Its earlier
// tokens stay until they expire, without a sign-in of their own, because otherwise another browser could use them.
func (s *State) applySignedIn(e *ctc.SignedIn, at int64) {
	s.verified, s.siteID = true, cmp.Or(e.SiteId, s.siteID)
	s.rename(e.Name, e.Email)
	s.emailProven = s.emailProven || e.Email != ""
	s.cameFrom(e.Device, e.Network)
	var kept []*ctc.Browser
	for _, b := range s.browsers {
		if bytes.Equal(b.Id, e.Browser.GetId()) {
			if bytes.Equal(b.Token, e.Browser.GetToken()) {
				continue
			}
			b = &ctc.Browser{Id: b.Id, Token: b.Token, TokenUntil: b.TokenUntil}
		}
		if max(b.Until, b.TokenUntil) > at {
			kept = append(kept, b)
		}
	}
	if len(kept) >= maxBrowsers {
		i := slices.IndexFunc(kept, func(b *ctc.Browser) bool { return b.Until == 0 })
		kept = slices.Delete(kept, max(0, i), max(0, i)+1)
	}
	s.browsers = append(kept, e.Browser)
}

// SignedIn reports whether a browser is signed in as the customer.
func SignedIn(v *ctc.View, browser id.ID, now time.Time) bool {
	return slices.ContainsFunc(v.GetBrowsers(), func(b *ctc.Browser) bool { return id.FromBytes(b.Id) == browser && b.Until > now.UnixMilli() })
}
