package send

import (
	"net"
	"net/url"
	"strings"

	"golang.org/x/net/publicsuffix"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// link returns the page on which the customer can continue, or "" if no such page is known. The link contains no key,
// because e-mails are forwarded, and an address that somebody has typed proves nothing. So the conversation continues
// only in the browser in which it was held.
//
// The page on which it was held comes from the customer, so it is used only if the inbox lists its site. Browsers keep
// the storage of the chat apart for each site, so the hosted page knows only conversations that began on its own site.
func (s *Sender) link(i *centre.Inbox, v *conv.View) string {
	if i.GetMailPage() != "" {
		return i.MailPage
	}
	if u, err := url.Parse(v.Page); err == nil && i.Lists(centre.Origin(v.Page)) {
		u.RawQuery, u.Fragment, u.User = "", "", nil // may contain what is nobody's business
		return u.String()
	}
	if site := siteOf(v.Page); site == "" || site != siteOf(s.ChatURL) {
		return ""
	}
	return strings.TrimSuffix(s.ChatURL, "/") + "/chat/" + id.Format(id.Inbox, id.FromBytes(i.GetId()))
}

// siteOf returns the scheme and the registered domain of an address, which browsers call its site. It returns "" for
// an address without a host.
func siteOf(address string) string {
	u, err := url.Parse(address)
	if err != nil || u.Host == "" {
		return ""
	}
	host := strings.ToLower(u.Hostname())
	if domain, err := publicsuffix.EffectiveTLDPlusOne(host); err == nil && net.ParseIP(host) == nil {
		host = domain
	}
	return u.Scheme + "://" + host
}
