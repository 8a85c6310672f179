package auth

import (
	"context"
	"crypto/sha256"
	"strings"
	"time"

	"parley/actors"
	"parley/engine/contact"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ctc"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/identitytoken"
)

// signedInFor is how long a browser stays signed in after its last token.
const signedInFor = 24 * time.Hour

// Visitor authenticates a customer. An anonymous one has the secret that their browser made: the contact's identifier is derived from
// it, and it is not stored. One who has signed in (SignIn) names their contact before the secret: ctc_….SECRET. It may block.
// Errors: not_found (no such inbox), invalid, not_signed_in, identity_required, and those of the backend.
func (a *Auth) Visitor(ctx context.Context, inbox, secret string) (service.Caller, *protocol.Error) {
	customer, own, signedIn := strings.Cut(secret, ".")
	if !signedIn {
		own = secret
	}
	c, err := a.Browser(inbox, own)
	switch {
	case err != nil:
		return c, err
	case signedIn:
		return a.signedIn(ctx, c, customer)
	case a.Backend.Config().Inbox(c.Inbox).VerifiedOnly:
		return c, protocol.NewError(protocol.IdentityRequired)
	}
	return c, nil
}

// Browser returns the anonymous customer of a browser. Errors: not_found (no such inbox), invalid.
func (a *Auth) Browser(inbox, secret string) (service.Caller, *protocol.Error) {
	i, err := id.Parse(id.Inbox, inbox)
	if err != nil {
		return service.Caller{}, protocol.NewError(protocol.Invalid).With("field", "inbox")
	}
	raw, err := base.DecodeString(secret)
	if err != nil || len(raw) != secretLen {
		return service.Caller{}, protocol.NewError(protocol.Invalid).With("field", "secret")
	}
	if a.Backend.Config().Inbox(i) == nil {
		return service.Caller{}, protocol.NewError(protocol.NotFound)
	}
	return service.Caller{Role: service.Customer, ID: a.Backend.Derive("visitor", append(i[:], raw...)), Inbox: i}, nil
}

// signedIn returns the customer as whom a browser has signed in. The browser's identifier contains the inbox, so the sign-in counts there
// only. Errors: not_signed_in, and those of the backend.
func (a *Auth) signedIn(ctx context.Context, browser service.Caller, customer string) (service.Caller, *protocol.Error) {
	c, err := id.Parse(id.Contact, customer)
	if err != nil {
		return browser, protocol.NewError(protocol.NotSignedIn)
	}
	card, bad := a.card(ctx, c)
	switch {
	case bad != nil:
		return browser, bad
	case !contact.SignedIn(card, browser.ID, a.Now()):
		return browser, protocol.NewError(protocol.NotSignedIn)
	}
	browser.ID = c
	return browser, nil
}

// card reads a contact; nil if it does not exist.
func (a *Auth) card(ctx context.Context, c id.ID) (*ctc.View, *protocol.Error) {
	return service.ViewOf[*ctc.View](ctx, a.Backend, id.Ref{Kind: id.Contact, ID: c})
}

// SignIn authenticates a customer by a token that the inbox's site has signed (F10), and signs in the browser. former is the anonymous
// visitor that the browser was, or zero: their conversations join the customer, and their secret expires. It may block.
// Errors: identity_invalid with the reason, identity_used, identity_joined, and those of the backend.
func (a *Auth) SignIn(ctx context.Context, browser service.Caller, former id.ID, token string) (service.Caller, *protocol.Error) {
	config := a.Backend.Config()
	who, why := identitytoken.Read(config.Inbox(browser.Inbox), config.Identities[browser.Inbox], token, a.Now())
	if why != "" {
		return browser, protocol.NewError(protocol.IdentityInvalid).With("why", why)
	}
	c := browser
	var err *protocol.Error
	if c.ID, _, err = service.RecordOf(ctx, a.Backend, contact.BySiteID(a.Backend.Derive, browser.Inbox, who.Subject)); err != nil {
		return browser, err
	}
	used := sha256.Sum256([]byte(token))
	err = a.asCustomer(ctx, c.ID, &ctc.Command{Body: &ctc.Command_SignIn{SignIn: &ctc.SignIn{
		Browser: browser.ID.Bytes(), Token: used[:], TokenUntil: who.Until.UnixMilli(), ValidMs: signedInFor.Milliseconds(), Name: who.Name, Email: who.Email,
		SiteId: who.Subject, Device: browser.Device.Bytes(), Network: browser.Network.Bytes(),
	}}})
	if err == nil && !former.IsZero() {
		err = a.join(ctx, former, c.ID)
	}
	return c, err
}

// ClaimsAny reports whether a condition holds for one of the contacts whose conversations a customer gets if the hello
// is accepted. It reads no entity, so it authenticates nobody.
func (a *Auth) ClaimsAny(h *protocol.Hello, holds func(contact id.ID) bool) bool {
	ofBrowser := func(secret string) bool {
		browser, err := a.Browser(h.Inbox, secret)
		return err == nil && holds(browser.ID)
	}
	if customer, _, signedIn := strings.Cut(h.Secret, "."); signedIn {
		c, err := id.Parse(id.Contact, customer)
		return err == nil && holds(c)
	}
	if h.Identity == "" {
		return ofBrowser(h.Secret)
	}
	if h.Former != "" && ofBrowser(h.Former) {
		return true
	}
	inbox, err := id.Parse(id.Inbox, h.Inbox)
	subject := identitytoken.UncheckedSubject(h.Identity)
	if err != nil || !holds(contact.BySiteID(a.Backend.Derive, inbox, subject)) {
		return false
	}
	// The check of the token costs more than a refusal, so it comes last. Without it, anybody could ask about a customer.
	config := a.Backend.Config()
	who, why := identitytoken.Read(config.Inbox(inbox), config.Identities[inbox], h.Identity, a.Now())
	return why == "" && who.Subject == subject
}

// join hands what an anonymous visitor has over to the customer as whom they have signed in. A visitor who has never written has nothing.
func (a *Auth) join(ctx context.Context, visitor, customer id.ID) *protocol.Error {
	card, err := a.card(ctx, visitor)
	if err != nil || card == nil {
		return err
	}
	return a.asCustomer(ctx, visitor, &ctc.Command{Body: &ctc.Command_Join{Join: &ctc.Join{Into: customer.Bytes()}}})
}

func (a *Auth) asCustomer(ctx context.Context, customer id.ID, body *ctc.Command) *protocol.Error {
	return a.send(ctx, actors.Ask{Target: id.Ref{Kind: id.Contact, ID: customer}, By: event.Customer(customer), Body: body})
}
