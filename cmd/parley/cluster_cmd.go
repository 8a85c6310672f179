package main

import (
	"cmp"
	"context"
	"net/http"
	"strings"

	"parley/node/admin"
	"parley/node/config"
	"parley/node/status"
)

// opsClient sends requests to a running node.
type opsClient struct {
	Ops    string `help:"Operations address of any node of the cluster. Default: ops_bind and ops_port of the configuration, or 127.0.0.1:9090." placeholder:"HOST:PORT"`
	Config string `help:"Configuration file of the node. It has ops_bind, ops_port and ops_token, unless the environment sets them." placeholder:"FILE" env:"PARLEY_CONFIG"`

	token string
}

// AfterApply finds the address and the token. kong calls it before the command runs.
func (a *opsClient) AfterApply() error {
	a.token = strings.TrimSpace(environ()["PARLEY_OPS_TOKEN"])
	// Settings that are invalid for a server matter here only if the token is among them.
	loaded, err := loadConfig(a.Config, config.Flags{})
	if err != nil && a.token == "" && a.Config != "" {
		return err
	}
	a.Ops, a.token = cmp.Or(a.Ops, loaded.LocalOps()), cmp.Or(a.token, loaded.OpsToken)
	return nil
}

func (a opsClient) client() admin.Client { return admin.Client{Addr: a.Ops, Token: a.token} }

// call sends a request and decodes the answer into out, unless that is nil.
func (a opsClient) call(ctx context.Context, method, path string, body, out any) error {
	return a.client().Call(ctx, method, path, body, out)
}

// statusCmd is `parley cluster status`.
type statusCmd struct {
	opsClient
	JSON bool `name:"json" help:"Print one JSON object."`
}

func (c *statusCmd) Run(ctx context.Context, s streams) error {
	var answer status.Status
	if err := c.call(ctx, http.MethodGet, "/cluster", nil, &answer); err != nil {
		return err
	}
	switch {
	case !c.JSON:
		return answer.Text(s.Out)
	case answer.NeedsAttention == nil: // an earlier release has not said that it is not paused, for example
		return writeJSON(s.Out, answer.Status)
	}
	return writeJSON(s.Out, answer)
}
