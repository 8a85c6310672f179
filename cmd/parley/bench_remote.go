package main

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"strings"

	"parley/bench/fixture"
	"parley/bench/runner"
	"parley/bench/scenario"
)

// remoteFlags are the flags of the scenarios that can measure a running cluster.
type remoteFlags struct {
	URL   []string `help:"Gateways of a running cluster, or its load balancer, separated by commas. The closed conversations of the run remain in its reports. Default: start a temporary one." placeholder:"URL"`
	Token string   `help:"API key or session token of an administrator of that cluster." env:"PARLEY_TOKEN"`
}

// check checks the values of --url, and the flags that depend on it.
func (f remoteFlags) check(r runner.Runner) error {
	for _, address := range f.URL {
		at, err := url.Parse(address)
		if err != nil || at.Host == "" || at.Scheme != "http" && at.Scheme != "https" {
			return fmt.Errorf("--url must be an address such as http://127.0.0.1:8080, not %q", address)
		}
	}
	switch {
	case f.Token == "":
		return errors.New("--url also needs --token, the API key or session token of an administrator of that server")
	case r.Nodes > 1:
		return errors.New("--nodes starts a cluster of its own, without --url")
	case r.Profile != "":
		return errors.New("--profile needs a server of its own, without --url")
	}
	return nil
}

// connect returns the API of the cluster after it has checked that the cluster can be measured, or nil without --url.
// name is that of the command, and r has its other flags.
func (f remoteFlags) connect(ctx context.Context, name string, r runner.Runner) (*fixture.API, error) {
	if len(f.URL) == 0 {
		return nil, nil
	}
	if err := f.check(r); err != nil {
		return nil, usageError{fmt.Errorf("bench %s: %w", name, err)}
	}
	api := &fixture.API{Token: f.Token}
	for _, address := range f.URL {
		api.Gateways = append(api.Gateways, strings.TrimSuffix(address, "/"))
	}
	if err := api.Check(ctx); err != nil {
		return nil, fmt.Errorf("bench %s: %w", name, err)
	}
	return api, nil
}

// borrow directs a scenario at the cluster of --url, if there is one.
func (f remoteFlags) borrow(ctx context.Context, run *scenario.Chats, name string, r runner.Runner) error {
	api, err := f.connect(ctx, name, r)
	if api != nil {
		run.URL, run.Others, run.Token = api.Gateways[0], api.Gateways[1:], api.Token
		run.Balanced, run.Borrowed = true, true
		run.Settings.URL = strings.Join(api.Gateways, ",")
	}
	return err
}
