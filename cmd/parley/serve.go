package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"sync"
	"time"

	"github.com/alecthomas/kong"

	"parley/demo"
	"parley/demo/server"
	"parley/node"
	"parley/node/config"
	"parley/node/datadir"
	"parley/node/listen"
)

// serveCmd is `parley serve`.
type serveCmd struct {
	config.Flags
	Config    string  `help:"Configuration file." placeholder:"FILE" env:"PARLEY_CONFIG"`
	Join      *string `help:"For an empty data folder: the address of a node (or several, separated by commas) joins its cluster. \"\" on the command line creates a new centre, once for each folder. After that, with an empty variable, and as a service, the node waits for parley init instead." placeholder:"HOST" env:"PARLEY_JOIN"`
	Expect    int     `help:"Number of the first nodes of a cluster that all start with the same arguments. --join names each of them. A node without data joins their cluster, or waits until parley init has created it." placeholder:"N" env:"PARLEY_EXPECT"`
	Discover  string  `help:"With --expect: a host name that has the addresses of all nodes, also of those that --join does not name. No cluster is created while one of them belongs to one." placeholder:"HOST" env:"PARLEY_DISCOVER"`
	NewCentre bool    `help:"Allow an empty centre although there are backups, or the data folder has had a centre. Give it for one start only." env:"PARLEY_NEW_CENTRE"`
	Demo      bool    `hidden:"" help:"Seed the demo's contact centre, and print sign-in links; for parley demo --nodes."`
	JSON      bool    `name:"json" help:"Print the addresses as one JSON object."`

	DemoMailPort   int    `hidden:"" help:"With --demo: the port of the demo's mail server."`
	DemoMailSecret string `hidden:"" help:"With --demo: the secret with which that server delivers e-mails."`
	DemoCluster    string `hidden:"" help:"With --demo: the address of the process that has the start page."`

	marks *datadir.CreationMarks // of the data folder; nil: the command line does not ask for a centre
}

// serveOutput is the output of serve --json when the node serves.
type serveOutput struct {
	node.Addresses
	Demo     *demoOutput `json:"demo,omitempty"`
	AdminURL string      `json:"admin_url,omitempty"` // one-time link of the first administrator, only while the centre is empty
	Paused   bool        `json:"paused,omitempty"`    // the centre was restored, and is not resumed yet
}

func (c *serveCmd) Run(ctx context.Context, s streams, commandLine *kong.Context) (err error) {
	loaded, err := loadConfig(c.Config, c.Flags)
	if err != nil {
		return err
	}
	tuneHeap()
	conf := loaded.Config
	if c.Demo {
		conf.Outgoing.Allow += " " + loopback
	}
	if err := c.checkExpect(); err != nil {
		return usageError{err}
	}
	if err := c.mayStart(conf.Data); err != nil {
		return err
	}
	if conf.Peers.Bind, err = listen.Resolve(ctx, "peers.bind", conf.Peers.Bind); err != nil {
		return err
	}
	o, err := serverOptions(conf, s.Err)
	if err != nil {
		return err
	}
	defer func() { err = endLog(o.LogQueue, err) }()
	stopIgnoring := ignoreHangUp(o.Logger)
	defer stopIgnoring()
	if o.Config.Peers.Advertise, err = resolveAdvertised(ctx, conf.Peers.Advertise, o.Logger); err != nil {
		return err
	}
	o.Clustered, o.Join, o.Expect, o.Discover = true, c.seeds(), c.Expect > 0, c.Discover
	o.NewCentre, o.ConfigFile = c.NewCentre, c.Config
	o.AwaitInit = true
	if c.asksForCentre(commandLine) {
		creates, err := c.createsCentre(conf.Data, o.Logger)
		if err != nil {
			return err
		}
		o.AwaitInit = !creates
	}
	stopTraces := startTraces(&o)
	defer stopTraces()
	for {
		if o.Drain, err = c.run(ctx, s, o); !errors.Is(err, errIndexDamaged) {
			return err
		}
		o.AwaitInit = true
	}
}

// errIndexDamaged ends a run of a node that has to be started again, because only its start rebuilds an index.
var errIndexDamaged = errors.New("an index is damaged")

// run starts a node, and stops it when ctx ends or when one of its indexes is found to be damaged. It returns
// the drain that was in effect at the end.
func (c *serveCmd) run(ctx context.Context, s streams, o node.Options) (_ node.DrainOrder, err error) {
	conf := o.Config
	// Without --demo the site stays closed and answers 404, where the gateway would send the page of the console.
	site := server.NewSite(o.Logger)
	o.Middleware = site.Middleware
	if o.Clients, o.Ops, err = listen.Both(conf.Bind, conf.Port, conf.OpsBind, conf.OpsPort, false, false); err != nil {
		return o.Drain, err
	}
	if c.Demo {
		o.Config.PublicURL = listen.PublicURL(conf, o.Clients.Addr()) // for the links of e-mails
	}
	n, err := node.Start(ctx, o)
	if ctx.Err() != nil && errors.Is(err, context.Canceled) { // it was stopped while it waited for other nodes
		return o.Drain, nil
	}
	if err != nil {
		return o.Drain, err
	}
	c.recordCentre(o.Logger)
	serving, stop := context.WithCancelCause(ctx)
	var watching sync.WaitGroup
	watching.Go(func() {
		if index := n.Core().AwaitDamage(serving); index != "" {
			o.Logger.Warn("the node stops and starts again, to rebuild a damaged index", "index", index)
			stop(errIndexDamaged)
		}
	})
	err = c.serve(serving, s, n, site)
	stop(nil)
	watching.Wait()
	err = errors.Join(err, n.Stop())
	if ctx.Err() != nil || !errors.Is(context.Cause(serving), errIndexDamaged) {
		return n.DrainOrder(), err
	}
	if err != nil {
		o.Logger.Warn("the node has stopped with an error", "err", err)
	}
	return n.DrainOrder(), errIndexDamaged
}

// serve prints the addresses of the node, and returns when ctx ends.
func (c *serveCmd) serve(ctx context.Context, s streams, n *node.Node, site *server.Site) (err error) {
	at := serveOutput{Addresses: n.Addresses(), Paused: n.Paused()}
	if c.Demo {
		at.Demo = new(demoOutput)
		mail := demo.MailAccount{Port: c.DemoMailPort, Secret: c.DemoMailSecret}
		*at.Demo, err = site.Open(ctx, n, server.SiteOptions{
			ClusterURL: c.DemoCluster, Mail: mail, Elapsed: since(wallClock()),
		})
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

// advertisedWithin is how long a node waits until its advertised name exists. The name of a pod is published after it has started.
const advertisedWithin = time.Minute

// resolveAdvertised returns the address of peers.advertise, which may be empty.
func resolveAdvertised(ctx context.Context, host string, log *slog.Logger) (string, error) {
	if host == "" {
		return "", nil
	}
	late := time.After(advertisedWithin)
	for first := true; ; first = false {
		address, err := listen.Resolve(ctx, "peers.advertise", host)
		if err == nil {
			return address, nil
		}
		if first {
			log.Warn("the advertised name has no address yet; the node waits a minute for it", "err", err)
		}
		select {
		case <-ctx.Done():
			return "", err
		case <-late:
			return "", err
		case <-time.After(500 * time.Millisecond):
		}
	}
}

func (c *serveCmd) tell(w io.Writer, at serveOutput) error {
	if c.JSON {
		return writeJSON(w, at)
	}
	fmt.Fprintf(w, "parley serves %s\n  operations  %s\n  more nodes  parley serve --data DIR --join %s\n  data        %s\n", at.URL, at.OpsURL, at.Gossip, at.Data)
	if at.Paused {
		fmt.Fprintf(w, "  paused      e-mail, Web Push, integrations and automatic backups, until parley admin resume --data %s\n", at.Data)
	}
	if at.AdminURL != "" {
		fmt.Fprintf(w, "  first administrator (once, 30 minutes)  %s\n", at.AdminURL)
	}
	return nil
}
