package config

import (
	"fmt"
	"net/netip"
	"net/url"
	"regexp"
	"strings"
)

// Fault is one error in a configuration.
type Fault struct {
	Key     string `json:"key"`     // as in the file
	Problem string `json:"problem"` // a sentence without the key
	Origin  string `json:"origin,omitempty"`
}

// Faults are all errors of a configuration, in the order of the struct. It implements error and is never empty.
type Faults []Fault

// Error returns one fault per line.
func (f Faults) Error() string {
	lines := make([]string, len(f))
	for i, fault := range f {
		lines[i] = fault.Key + ": " + fault.Problem
		if fault.Origin != "" {
			lines[i] += " (" + fault.Origin + ")"
		}
	}
	return strings.Join(lines, "\n")
}

// Validate returns nil or Faults. It checks only the values; `parley doctor` checks whether the port is free and the folder
// writable.
func (c Config) Validate() error {
	var faults Faults
	add := func(key, format string, args ...any) {
		faults = append(faults, Fault{Key: key, Problem: fmt.Sprintf(format, args...)})
	}
	for _, f := range Fields(&c) {
		if problem := f.fault(); problem != "" {
			add(f.Key, "%s", problem)
		}
	}
	if c.Data == "" {
		add("data", "is empty")
	}
	if c.Shards == 1 {
		add("shards", "1 is too few: one shard has the configuration, and conversations need another")
	}
	if c.Name != "" && !isName(c.Name) {
		add("name", "%q is not a valid name: use 1 to 63 letters, digits, dots or hyphens", c.Name)
	}
	if c.Zone != "" && !zones.MatchString(c.Zone) {
		add("zone", "%q is not a valid zone: use 1 to 63 letters, digits, dots, hyphens or underscores, and begin with a letter or a digit", c.Zone)
	}
	for _, b := range []struct{ key, host string }{{"bind", c.Bind}, {"ops_bind", c.OpsBind}, {"peers.bind", c.Peers.Bind}} {
		if _, err := netip.ParseAddr(b.host); err != nil && !isName(b.host) {
			add(b.key, "%q is neither an IP address nor a host name", b.host)
		}
	}
	if c.OpsToken != "" && !tokens.MatchString(c.OpsToken) {
		add("ops_token", "needs at least 16 ASCII characters without spaces: create one with openssl rand -hex 32")
	}
	if problem := publicFault(c.PublicURL); problem != "" {
		add("public_url", "%s", problem)
	}
	for s := range strings.FieldsSeq(c.PushServices) {
		if !hosts.MatchString(s) {
			add("push_services", "%q is not a host such as push.example.com or *.push.example.com", s)
		}
	}
	if _, err := c.TrustedProxies(); err != nil {
		add("proxies", "%s", err)
	}
	c.Outgoing.validate(add)
	if c.Port != 0 && c.Port == c.OpsPort && (c.Bind == c.OpsBind || anyAddress(c.Bind) || anyAddress(c.OpsBind)) {
		add("ops_port", "%d is the same as port", c.OpsPort)
	}
	switch _, err := netip.ParseAddr(c.Peers.Advertise); {
	case c.Peers.Advertise == "" && anyAddress(c.Peers.Bind):
		add("peers.bind", "%q means every address of the machine: give the one that the other nodes use, here or as peers.advertise", c.Peers.Bind)
	case anyAddress(c.Peers.Advertise):
		add("peers.advertise", "%q means every address of the machine: give the one that the other nodes use", c.Peers.Advertise)
	case c.Peers.Advertise != "" && err != nil && !hostNames.MatchString(c.Peers.Advertise):
		add("peers.advertise", "%q is neither an IP address nor a host name; the ports are those of peers.gossip_port and peers.link_port", c.Peers.Advertise)
	}
	if c.Peers.LinkPort != 0 && c.Peers.LinkPort == c.Peers.GossipPort {
		add("peers.link_port", "%d is the same as peers.gossip_port", c.Peers.LinkPort)
	}
	c.S3.validate(add)
	c.Attachments.validate(add)
	c.Backup.validate(add)
	c.Tables.validate(c.Backup.To, add)
	if c.Limits.Dead <= c.Limits.Ping {
		add("limits.dead", "%s is not more than limits.ping, %s", c.Limits.Dead, c.Limits.Ping)
	}
	if c.Limits.NodeBytes < c.Limits.ShardBytes {
		add("limits.node_bytes", "%s is less than limits.shard_bytes, %s", c.Limits.NodeBytes, c.Limits.ShardBytes)
	}
	if faults == nil {
		return nil
	}
	return faults
}

// TrustedProxies returns the networks of Proxies.
func (c Config) TrustedProxies() ([]netip.Prefix, error) { return networks(c.Proxies) }

// networks reads a list of networks. A single address is a network too.
func networks(list string) ([]netip.Prefix, error) {
	var all []netip.Prefix
	for _, s := range strings.FieldsFunc(list, func(r rune) bool { return r == ' ' || r == ',' }) {
		n, err := netip.ParsePrefix(s)
		if err != nil {
			a, err := netip.ParseAddr(s)
			if err != nil {
				return nil, fmt.Errorf("%q is neither an address such as 127.0.0.1 nor a network such as 10.0.0.0/8", s)
			}
			n = netip.PrefixFrom(a.Unmap(), a.Unmap().BitLen())
		}
		all = append(all, n.Masked())
	}
	return all, nil
}

// publicFault returns what is wrong with the public address, or nothing.
func publicFault(s string) string {
	u, err := url.Parse(s)
	switch {
	case s == "":
		return ""
	case !strings.Contains(s, "://"):
		return fmt.Sprintf("%q has no scheme: write https://%s", s, s)
	case err != nil || u.Hostname() == "":
		return fmt.Sprintf("%q is not an address such as https://chat.example.org", s)
	case u.Scheme != "http" && u.Scheme != "https":
		return fmt.Sprintf("%q does not begin with https:// or http://", s)
	case u.RawQuery != "" || u.Fragment != "" || u.User != nil:
		return fmt.Sprintf("%q has more than scheme, host, port and path: write %s://%s%s", s, u.Scheme, u.Host, u.Path)
	case anyAddress(u.Hostname()):
		return fmt.Sprintf("%q means every address of the machine: give the one that browsers use", s)
	}
	return ""
}

// hosts matches a host, or all hosts below a domain, with an optional port.
var hosts = regexp.MustCompile(`^(\*\.)?[A-Za-z0-9.-]{1,253}(:[0-9]{1,5})?$`)

// hostNames matches a full host name, which may be longer than the name of a node.
var hostNames = regexp.MustCompile(`^[A-Za-z0-9.-]{1,254}$`)

// zones matches the name of a zone. Every value of a label of Kubernetes is one.
var zones = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$`)

// tokens matches what is long enough for a token, and can be sent in an HTTP header.
var tokens = regexp.MustCompile(`^[!-~]{16,}$`)

// isName reports whether s may be a host or node name.
func isName(s string) bool {
	if s == "" || len(s) > 63 {
		return false
	}
	for _, r := range s {
		if !(r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || r == '.' || r == '-') {
			return false
		}
	}
	return true
}

// anyAddress reports whether the host stands for every address of the machine.
func anyAddress(host string) bool {
	a, err := netip.ParseAddr(host)
	return err == nil && a.IsUnspecified()
}
