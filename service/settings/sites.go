package settings

import (
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/service"
)

// checkSites refuses an entry of an inbox's origins that matches no page. Earlier releases have stored such entries.
// These may stay, so that they do not block other changes, and because a list without them might allow every site.
func checkSites(x *service.Exec, inbox *centre.Inbox) *protocol.Error {
	if x.Loading {
		return nil
	}
	stored := x.Backend.Config().Inbox(id.FromBytes(inbox.Id)).GetOrigins()
	for i, entry := range inbox.Origins {
		meant := centre.Site(entry)
		if !strings.Contains(entry, "://") {
			meant = centre.Site("https://" + entry)
		}
		if entry != "" && meant == entry || slices.Contains(stored, entry) {
			continue
		}
		refusal := service.Invalid("origins").With("index", i)
		switch {
		case strings.Contains(entry, "*"):
			return refusal.Say("The allowed site %.100q has a wildcard. List each site, such as "+
				"https://de.shop.example.", entry)
		case meant != "":
			return refusal.Say("The allowed site %.100q matches no page. Write it as %s.", entry, meant)
		}
		return refusal.Say("The allowed site %.100q matches no page. Write http:// or https://, a host of letters, "+
			"digits, hyphens and dots, and a port if the site has one.", entry)
	}
	return nil
}
