package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"parley/config"
	"parley/demo/server"
	"parley/internal/heap"
	"parley/node"
	"parley/node/datadir"
	"parley/node/listen"
)

// serveCmd is `parley serve`.
type serveCmd struct {
	config.Flags
	Config string  `help:"Configuration file." placeholder:"FILE" env:"PARLEY_CONFIG"`
	Join   *string `help:"Required once, for an empty data folder: \"\" creates a new cluster, the address of a node (or several, separated by commas) joins its cluster." placeholder:"HOST" env:"PARLEY_JOIN"`
	Demo   bool    `hidden:"" help:"Seed the demo's contact centre, and print sign-in links; for parley demo --nodes."`
	JSON   bool    `name:"json" help:"Print the addresses as one JSON object."`
}

// serveOutput is the output of serve --json when the node serves.
type serveOutput struct {
	node.Addresses
	Demo     *demoOutput `json:"demo,omitempty"`
	AdminURL string      `json:"admin_url,omitempty"` // one-time link of the first administrator, only while the centre is empty
	Paused   bool        `json:"paused,omitempty"`    // the centre was restored, and is not resumed yet
}

func (c *serveCmd) Run(ctx context.Context, s streams) error {
	loaded, err := loadConfig(c.Config, c.Flags)
	if err != nil {
		return err
	}
	if !strings.Contains(environ()["GODEBUG"], "disablethp=1") {
		heap.UseHugePages()
	}
	if environ()["GOGC"] == "" {
		heap.KeepHeadroom()
	}
	conf := loaded.Config
	if c.Demo {
		conf.Outgoing.Allow += " " + loopback
	}
	if err := c.mayStart(conf.Data); err != nil {
		return err
	}
	if conf.Peers.Bind, err = listen.Resolve(ctx, "peers.bind", conf.Peers.Bind); err != nil {
		return err
	}
	o, err := nodeOptions(conf, s.Err)
	if err != nil {
		return err
	}
	if o.Clustered = true; c.Join != nil && *c.Join != "" {
		o.Join = strings.Split(*c.Join, ",")
	}
	// Without --demo the site stays closed and answers 404, where the gateway would send the page of the console.
	site := server.NewSite(o.Logger)
	o.Middleware = site.Middleware
	if o.Clients, o.Ops, err = listen.Both(conf.Bind, conf.Port, conf.OpsBind, conf.OpsPort, false, false); err != nil {
		return err
	}
	n, err := node.Start(ctx, o)
	if err != nil {
		return err
	}
	return errors.Join(c.serve(ctx, s, n, site), n.Stop())
}

// serve prints the addresses of the node, and returns when ctx ends.
func (c *serveCmd) serve(ctx context.Context, s streams, n *node.Node, site *server.Site) (err error) {
	at := serveOutput{Addresses: n.Addresses(), Paused: n.Paused()}
	if c.Demo {
		at.Demo = new(demoOutput)
		*at.Demo, err = site.Open(ctx, n, server.SiteOptions{Elapsed: since(wallClock())})
	} else {
		at.AdminURL, err = n.FirstAdministrator(ctx)
	}
	if err != nil {
		return err
	}
	if err := c.tell(s.Out, at); err != nil {
		return err
	}
	if c.Demo {
		return site.Run(ctx)
	}
	<-ctx.Done()
	return nil
}

// mayStart refuses an empty folder without --join. A node that should join, or whose folder was mistyped, must not silently
// begin a second cluster.
func (c *serveCmd) mayStart(dir string) error {
	fresh, err := datadir.Empty(dir)
	switch {
	case err != nil:
		return err
	case fresh && c.Join == nil:
		return fmt.Errorf("%s contains no data yet. Run the command again with\n  --join \"\"    to create a new cluster\n  --join HOST  to join the cluster of the node HOST", dir)
	}
	return nil
}

func (c *serveCmd) tell(w io.Writer, at serveOutput) error {
	if c.JSON {
		return writeJSON(w, at)
	}
	fmt.Fprintf(w, "parley serves %s\n  operations  %s\n  more nodes  parley serve --data DIR --join %s\n  data        %s\n", at.URL, at.OpsURL, at.Gossip, at.Data)
	if at.Paused {
		fmt.Fprintf(w, "  paused      e-mail and Web Push, until parley admin resume --data %s\n", at.Data)
	}
	if at.AdminURL != "" {
		fmt.Fprintf(w, "  first administrator (once, 30 minutes)  %s\n", at.AdminURL)
	}
	return nil
}
