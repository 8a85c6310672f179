package node

import (
	"cmp"
	"net"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"parley/engine/centre"
	"parley/integration/whatsapp"
	"parley/node/admin"
)

// services returns the servers that the configuration of a centre names, each once.
func services(c *centre.Config) (all []admin.Service) {
	web := func(kind string, addresses ...string) {
		for _, address := range addresses {
			if u, err := url.Parse(address); err == nil && u.Host != "" { // the rest of an address may be a secret
				all = append(all, admin.Service{Kind: kind, Scheme: u.Scheme, Host: u.Host})
			}
		}
	}
	mail := func(kind string, s *centre.MailServer, ports map[string]int32) {
		if s != nil {
			port := strconv.Itoa(int(cmp.Or(s.Port, ports[s.Security])))
			all = append(all, admin.Service{Kind: kind, Scheme: s.Security, Host: net.JoinHostPort(strings.Trim(s.Host, "[]"), port)})
			web(admin.MailOAuth, s.Oauth.GetTokenUrl())
		}
	}
	web("sign-in", c.SignIn.GetIssuer())
	web("embeddings", c.Embeddings.GetUrl())
	for _, m := range c.Mailboxes {
		mail(admin.SMTP, m.Smtp.GetServer(), map[string]int32{centre.MailTLS: 465, centre.MailStartTLS: 587, centre.MailPlain: 25})
		mail(admin.IMAP, m.Imap.GetServer(), map[string]int32{centre.MailTLS: 993, centre.MailStartTLS: 143, centre.MailPlain: 143})
	}
	for _, i := range c.Integrations {
		switch {
		case !i.Active():
		case i.GetBot().GetAssistant() != nil:
			web("model", i.GetBot().Assistant.Url)
			for _, tool := range i.GetBot().Assistant.Tools {
				web("tool", tool.Url)
			}
		case i.GetBot() != nil:
			web("bot", i.Url)
		case i.GetConnector().GetWhatsapp() != nil:
			web("whatsapp", whatsapp.Addresses(i)...)
		case i.GetConnector() != nil:
			web("channel", i.Url)
		case i.GetPanel() != nil:
			web("panel", i.Url)
		default:
			web("webhook", i.Url)
		}
	}
	slices.SortFunc(all, func(a, b admin.Service) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Host, b.Host), cmp.Compare(a.Scheme, b.Scheme))
	})
	return slices.Compact(all)
}
