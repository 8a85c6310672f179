package main

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"strings"

	"parley/bench/loadgen"
	"parley/bench/runner"
	"parley/bench/scenario"
)

// remoteFlags are the flags of the scenarios that can measure a running cluster.
type remoteFlags struct {
	URL   []string `help:"Gateways of a running cluster, or its load balancer, separated by commas. The run counts in none of its reports. Default: start a temporary one." placeholder:"URL"`
	Token string   `help:"API key or session token of an administrator of that cluster." env:"PARLEY_TOKEN"`
	networkFlags
}

// networkFlags are the flags of the commands of bench that connect to a running cluster.
type networkFlags struct {
	Config string `help:"Configuration file of a node, for its proxy and its certificate authorities." placeholder:"FILE" env:"PARLEY_CONFIG"`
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

// connect returns the cluster after it has checked that it can be measured, or an empty target without --url.
// name is that of the command, and r has its other flags.
func (f remoteFlags) connect(ctx context.Context, name string, r runner.Runner) (t loadgen.Target, err error) {
	if len(f.URL) == 0 {
		return t, nil
	}
	if err := f.check(r); err != nil {
		return t, usageError{fmt.Errorf("bench %s: %w", name, err)}
	}
	if err := useNetwork(f.Config); err != nil {
		return t, fmt.Errorf("bench %s: %w", name, err)
	}
	t = loadgen.Target{Token: f.Token, Balanced: true, Borrowed: true}
	for _, address := range f.URL {
		t.Gateways = append(t.Gateways, strings.TrimSuffix(address, "/"))
	}
	if err := t.API().Check(ctx); err != nil {
		return t, fmt.Errorf("bench %s: %w", name, err)
	}
	return t, nil
}

// clusterFlags are the flags of the scenarios that can measure a running cluster, or several new nodes.
type clusterFlags struct {
	Nodes int `default:"1" help:"Nodes to start on this machine. Customers and agents are spread over their gateways."`
	remoteFlags
}

// maxNodes is the largest cluster that a benchmark starts.
const maxNodes = 20

// choose gives a preset the cluster of --url, or the runner the number of nodes. name is that of the command.
func (f clusterFlags) choose(ctx context.Context, name string, r *runner.Runner, p *scenario.Preset) (err error) {
	if f.Nodes < 1 || f.Nodes > maxNodes {
		return usageError{fmt.Errorf("bench %s: --nodes must be from 1 to %d", name, maxNodes)}
	}
	r.Nodes = f.Nodes
	if f.Nodes > 1 {
		p.Settings.Nodes = f.Nodes
	}
	p.Target, err = f.connect(ctx, name, *r)
	p.Settings.URL = strings.Join(p.Gateways, ",")
	return err
}
