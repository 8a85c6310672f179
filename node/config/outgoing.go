package config

import (
	"fmt"
	"net/netip"

	"parley/internal/outgoing"
)

// Outgoing configures the connections to other systems.
type Outgoing struct {
	Allow   string `yaml:"allow" doc:"Private and special addresses that webhooks, bots, models, channels, sidebar apps and the identity provider may have, as addresses or networks separated by spaces or commas, such as 127.0.0.1 10.0.0.0/8; empty: only public ones."`
	Proxy   string `yaml:"proxy" secret:"" doc:"Proxy for all HTTP requests to other systems, such as http://proxy.example.org:3128 or http://USER:PASSWORD@proxy.example.org:3128. It must refuse private addresses itself. Empty: none."`
	NoProxy string `yaml:"no_proxy" doc:"Hosts that are reached without outgoing.proxy, as domains, addresses or networks separated by spaces or commas, such as corp.example 10.0.0.0/8. Loopback and link-local addresses always are."`
	CAFile  string `yaml:"ca_file" path:"" doc:"PEM file with certificate authorities that all connections to other systems trust beside the public ones; empty: none."`
}

// Allowed returns the networks of Allow.
func (o Outgoing) Allowed() ([]netip.Prefix, error) { return networks(o.Allow) }

// Network returns the proxy and the authorities. Its errors name the setting.
func (o Outgoing) Network(readFile func(name string) ([]byte, error)) (n outgoing.Network, _ error) {
	exceptions, err := outgoing.ParseExceptions(o.NoProxy)
	if err != nil {
		return n, fmt.Errorf("outgoing.no_proxy: %w", err)
	}
	if o.Proxy != "" {
		if n.Proxy, err = outgoing.NewProxy(o.Proxy, exceptions); err != nil {
			return n, fmt.Errorf("outgoing.proxy: %w", err)
		}
	}
	if o.CAFile == "" {
		return n, nil
	}
	file, err := readFile(o.CAFile)
	if err != nil {
		return n, fmt.Errorf("outgoing.ca_file: %w", err)
	}
	if n.TLS, err = outgoing.AddAuthorities(file); err != nil {
		return n, fmt.Errorf("outgoing.ca_file: %s: %w", o.CAFile, err)
	}
	return n, nil
}

func (o Outgoing) validate(add func(key, format string, args ...any)) {
	if _, err := o.Allowed(); err != nil {
		add("outgoing.allow", "%s", err)
	}
	if _, err := outgoing.NewProxy(o.Proxy, nil); err != nil && o.Proxy != "" {
		add("outgoing.proxy", "%s", err)
	}
	if _, err := outgoing.ParseExceptions(o.NoProxy); err != nil {
		add("outgoing.no_proxy", "%s", err)
	}
}
