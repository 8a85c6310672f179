package centre

import (
	"net/netip"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/net/idna"
)

// Origin returns the origin of a URL as browsers write it: scheme and host in lower case, without a path or a default port. It is
// empty if the URL has no host.
func Origin(address string) string {
	u, err := url.Parse(address)
	if err != nil || u.Host == "" {
		return ""
	}
	defaultPort := map[string]string{"http": ":80", "https": ":443"}[u.Scheme]
	return u.Scheme + "://" + strings.TrimSuffix(strings.ToLower(u.Host), defaultPort)
}

// Site returns the entry of an inbox's origins that matches the pages of an address. It is empty if no entry can match
// them. So an entry matches its site if, and only if, Site returns it unchanged.
func Site(address string) string {
	u, err := url.Parse(address)
	if err != nil || u.Scheme != "http" && u.Scheme != "https" {
		return ""
	}
	host := browserHost(strings.ToLower(u.Hostname()))
	port, err := strconv.ParseUint(u.Port(), 10, 16)
	switch {
	case host == "" || u.Port() != "" && (err != nil || port == 0):
		return ""
	case port != 0:
		host += ":" + strconv.FormatUint(port, 10)
	}
	return u.Scheme + "://" + host
}

var (
	// hostName matches the hosts that a Content-Security-Policy can name.
	hostName = regexp.MustCompile(`^([a-z0-9-]+\.)*[a-z0-9-]+\.?$`)
	// numericHost matches the hosts that browsers read as an IPv4 address, such as 127.1.
	numericHost = regexp.MustCompile(`(^|\.)([0-9]+|0x[0-9a-f]*)\.?$`)
)

// browserHost returns a host as browsers write it in an origin, or "" if its pages cannot be allowed.
func browserHost(host string) string {
	ip, err := netip.ParseAddr(host)
	switch {
	case err == nil && ip.Is4():
		return host
	case err == nil && !ip.Is4In6() && ip.Zone() == "":
		return "[" + ip.String() + "]"
	}
	if strings.ContainsFunc(host, func(r rune) bool { return r > unicode.MaxASCII }) {
		host, err = idna.Lookup.ToASCII(host)
		if err != nil {
			return ""
		}
	}
	if !hostName.MatchString(host) || numericHost.MatchString(host) {
		return ""
	}
	return host
}

// Lists reports whether the inbox lists the site of an Origin header. An entry of the list may contain a default port, which
// browsers omit.
func (i *Inbox) Lists(origin string) bool {
	return origin != "" && slices.ContainsFunc(i.GetOrigins(), func(site string) bool {
		return site == origin || strings.HasPrefix(site, origin+":") && Origin(site) == origin
	})
}
