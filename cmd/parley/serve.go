package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net"
	"strings"
	"time"

	"parley/actors"
	"parley/config"
	"parley/demo"
	"parley/engine/centre"
	"parley/internal/heap"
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
	URL      string      `json:"url"`
	OpsURL   string      `json:"ops_url"`
	Gossip   string      `json:"gossip"` // the address for --join of another node
	Data     string      `json:"data"`
	Demo     *demoOutput `json:"demo,omitempty"`
	AdminURL string      `json:"admin_url,omitempty"` // one-time link of the first administrator, only while the centre is empty
}

func (c *serveCmd) Run(ctx context.Context, s streams) error {
	loaded, err := loadConfig(c.Config, c.Flags)
	if err != nil {
		return err
	}
	if environ()["GOGC"] == "" {
		heap.KeepHeadroom()
	}
	conf := loaded.Config
	if err := c.mayStart(conf.Data); err != nil {
		return err
	}
	if conf.Peers.Bind, err = hostAddress(ctx, "peers.bind", conf.Peers.Bind); err != nil {
		return err
	}
	clients, opsListener, err := listenBoth(conf.Bind, conf.Port, conf.OpsBind, conf.OpsPort, false, false)
	if err != nil {
		return err
	}
	m, err := c.discovery(conf, clients)
	if err != nil {
		return errors.Join(err, clients.Close(), opsListener.Close())
	}
	n, err := startNode(ctx, conf, clients, opsListener, m, s.Err)
	if err != nil {
		return errors.Join(err, clients.Close(), opsListener.Close(), shut(m.listener))
	}
	at := serveOutput{URL: n.url(), OpsURL: n.opsURL(), Gossip: n.peers.members.Load().Addr(), Data: conf.Data}
	if c.Demo {
		if at.Demo, err = n.demonstrate(ctx); err != nil {
			return errors.Join(err, n.stop())
		}
	} else if c := n.actors.Config(); len(c.Agents) == 0 || onlyFirst(c) {
		link, err := firstAdministrator(ctx, n)
		if err != nil {
			return errors.Join(err, n.stop())
		}
		at.AdminURL = link
	}
	if err := c.tell(s.Out, at); err != nil {
		return errors.Join(err, n.stop())
	}
	<-ctx.Done()
	return n.stop()
}

// mayStart refuses an empty folder without --join. A node that should join, or whose folder was mistyped, must not silently
// begin a second cluster.
func (c *serveCmd) mayStart(dir string) error {
	fresh, err := emptyFolder(dir)
	switch {
	case err != nil:
		return err
	case fresh && c.Join == nil:
		return fmt.Errorf("%s contains no data yet. Run the command again with\n  --join \"\"    to create a new cluster\n  --join HOST  to join the cluster of the node HOST", dir)
	}
	return nil
}

// discovery opens the listener for the other nodes.
func (c *serveCmd) discovery(conf config.Config, clients net.Listener) (*discovery, error) {
	// The gossip opens its port when the data folder is created. Check the port here, because a taken port must not change
	// the folder.
	if err := tryPort(conf.Peers.Bind, conf.Peers.GossipPort, "tcp", "udp"); err != nil {
		return nil, notFree(err, conf.Peers.Bind, conf.Peers.GossipPort, "--gossip-port")
	}
	l, err := listen(conf.Peers.Bind, conf.Peers.LinkPort, "--link-port", false)
	if err != nil {
		return nil, err
	}
	m := &discovery{conf: conf, listener: l, client: publicURL(conf, clients.Addr())}
	if c.Join != nil && *c.Join != "" {
		m.seeds, m.must, m.named = strings.Split(*c.Join, ","), true, true
	}
	known, err := knownNodes(conf.Data)
	if err != nil {
		return nil, errors.Join(err, l.Close())
	}
	m.seeds = append(m.seeds, known...)
	return m, nil
}

func (c *serveCmd) tell(w io.Writer, at serveOutput) error {
	if c.JSON {
		return writeJSON(w, at)
	}
	fmt.Fprintf(w, "parley serves %s\n  operations  %s\n  more nodes  parley serve --data DIR --join %s\n  data        %s\n", at.URL, at.OpsURL, at.Gossip, at.Data)
	if at.AdminURL != "" {
		fmt.Fprintf(w, "  first administrator (once, 30 minutes)  %s\n", at.AdminURL)
	}
	return nil
}

// linkLife is how long a one-time link is valid.
const linkLife = 30 * time.Minute

// firstAdministrator creates the first agent of an empty centre and returns the sign-in link.
func firstAdministrator(ctx context.Context, n *node) (string, error) {
	for agent := range n.actors.Config().Agents {
		return n.link(ctx, agent)
	}
	who, err := demo.Administrator(ctx, n.actors, wallClock(), rand.Reader)
	if errors.Is(err, actors.ErrDiskFull) {
		return "", fmt.Errorf("%s: this disk has less free space than limits.disk_reserve (%s). Free disk space, or lower limits.disk_reserve", n.conf.Data, n.conf.Limits.DiskReserve)
	}
	if err != nil {
		return "", err
	}
	return n.link(ctx, who)
}

// onlyFirst reports whether the centre has only the first administrator, who may still need the link.
func onlyFirst(c *centre.Config) bool { return len(c.Agents) == 1 && c.ByLogin("admin") != nil }
