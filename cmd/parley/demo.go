package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/url"
	"path/filepath"
	"strconv"

	"parley/bench/measure"
	"parley/demo/server"
	"parley/node"
	"parley/node/config"
	"parley/node/datadir"
	"parley/node/listen"
)

// demoCmd is `parley demo`.
type demoCmd struct {
	Data      string `help:"Data folder: a new one, or that of an earlier demo. Default: a temporary one that is removed at the end." placeholder:"DIR"`
	Port      *int   `help:"Port for browsers; 0 takes any free one. Default: 8080, or the next free one."`
	OpsPort   *int   `help:"Port of metrics and health; 0 takes any free one. Default: 9090, or the next free one."`
	Nodes     int    `default:"1" help:"1, or 3 for a cluster of three processes and a page on which to kill one of them." enum:"1,3"`
	Customers int    `default:"0" help:"Simulated customers who chat with simulated agents, up to 50. Each comes 12 times an hour. The start page shows and changes the total rate."`
	History   bool   `default:"true" negatable:"" help:"Begin a new centre on one node with two to three weeks of simulated conversations."`
	Mail      bool   `default:"true" negatable:"" help:"Give the inboxes e-mail accounts on a server inside the demo, whose page shows what they send."`
	LogLevel  string `default:"warn" enum:"debug,info,warn,error" help:"debug, info, warn or error."`
	JSON      bool   `name:"json" help:"Print the addresses as one JSON object."`
}

// demoOutput is the output of demo --json when the node serves.
type demoOutput = server.Links

func (c *demoCmd) Run(ctx context.Context, s streams) (err error) {
	ctx = measure.UntilHangUp(ctx) // nodes ignore SIGHUP, and would outlive the terminal
	if c.Nodes > 1 {
		return c.runNodes(ctx, s)
	}
	began := wallClock()
	conf, remove, err := c.configure()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, remove()) }()
	empty, err := server.CheckFolder(conf.Data, wallClock)
	if err != nil {
		return err
	}
	o, err := nodeOptions(conf, s.Err)
	if err != nil {
		return err
	}
	site := server.NewSite(o.Logger)
	o.Middleware = site.Middleware
	if o.Clients, o.Ops, err = listen.Both(conf.Bind, conf.Port, conf.OpsBind, conf.OpsPort, c.Port == nil, c.OpsPort == nil); err != nil {
		return err
	}
	local := listen.URL(o.Clients.Addr())
	o.Config.PublicURL = cmp.Or(conf.PublicURL, local) // for the links of e-mails
	history := c.History && empty
	if history {
		if err := server.WriteHistory(ctx, o); err != nil {
			return errors.Join(err, o.Clients.Close(), o.Ops.Close())
		}
	}
	mail, err := c.startMail(ctx, o.Logger, func() string { return local })
	if err != nil {
		return errors.Join(err, o.Clients.Close(), o.Ops.Close())
	}
	defer mail.Close()
	stopTraces := startTraces(&o)
	defer stopTraces()
	n, err := node.Start(ctx, o)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, n.Stop()) }()
	at, err := site.Open(ctx, n, server.SiteOptions{
		Customers: c.Customers, History: history, Temporary: c.Data == "", Elapsed: since(began),
		Mail: mail.Account(), MailPage: mail,
	})
	if err != nil {
		return err
	}
	if err := c.tell(s.Out, at, conf, history); err != nil {
		return err
	}
	return site.Run(ctx)
}

// startMail starts the demo's mail server. It returns nil with --no-mail.
func (c *demoCmd) startMail(ctx context.Context, log *slog.Logger, nodeURL func() string) (*server.Mail, error) {
	if !c.Mail {
		return nil, nil
	}
	return server.StartMail(ctx, server.MailOptions{Secret: rand.Text(), NodeURL: nodeURL, Now: wallClock, Logger: log})
}

// configure returns the default configuration with the demo's flags. remove deletes a temporary folder.
// Of the environment it takes only the public URL: other variables may belong to a real centre.
func (c *demoCmd) configure() (conf config.Config, remove func() error, err error) {
	public := map[string]string{"PARLEY_PUBLIC_URL": environ()["PARLEY_PUBLIC_URL"]}
	loaded, err := config.Load(config.Sources{Environ: public})
	if err != nil {
		return conf, nil, err
	}
	conf, remove = loaded.Config, func() error { return nil }
	conf.Log.Level, conf.Data = c.LogLevel, c.Data
	conf.Outgoing.Allow = loopback
	if c.Port != nil {
		conf.Port = *c.Port
	}
	if c.OpsPort != nil {
		conf.OpsPort = *c.OpsPort
	}
	if c.Data == "" {
		conf.Data, remove, err = datadir.Temporary()
	} else if conf.Data, err = filepath.Abs(c.Data); err == nil {
		conf.Data = filepath.Clean(conf.Data)
	}
	return conf, remove, err
}

// loopback is what the nodes of a demo may send requests to.
const loopback = "127.0.0.0/8 ::1"

// printPeople prints the links for customers and agents.
func printPeople(w io.Writer, at demoOutput) {
	fmt.Fprintf(w, "  Shop with the chat    %s\n", at.ShopURL)
	if at.BotURL != "" {
		fmt.Fprintf(w, "  Shop with a bot       %s\n", at.BotURL)
	}
	for _, a := range at.Agents {
		fmt.Fprintf(w, "  %-20s  %s\n", a.Name, a.URL)
	}
	fmt.Fprintf(w, "  %-20s  %s\n", "Supervisor", at.SupervisorURL)
	fmt.Fprintf(w, "  %-20s  %s\n", "Administrator", at.AdminURL)
	if at.MailURL != "" {
		fmt.Fprintf(w, "  Sent e-mails          %s\n", at.MailURL)
	}
}

func (c *demoCmd) printData(w io.Writer, dir string) {
	if c.Data == "" {
		dir += " (removed at the end; keep it with --data DIR)"
	}
	fmt.Fprintf(w, "  Data                  %s\n", dir)
}

func (c *demoCmd) tell(w io.Writer, at demoOutput, conf config.Config, history bool) error {
	if c.JSON {
		return writeJSON(w, at)
	}
	reach := "Other computers cannot reach it."
	if conf.PublicURL != "" {
		reach = "Its links use PARLEY_PUBLIC_URL."
	}
	fmt.Fprintf(w, "\nA contact centre runs on this computer. %s\n\n", reach)
	fmt.Fprintf(w, "  Start here            %s\n", at.DemoURL)
	printPeople(w, at)
	fmt.Fprintf(w, "  Metrics               %s/metrics\n", at.OpsURL)
	c.printData(w, at.Data)
	if history {
		fmt.Fprintf(w, "\nThe centre has over two weeks of simulated conversations. Reports and search have all of them in a few seconds.")
	}
	fmt.Fprintf(w, "\nEach sign-in link works once, within 30 minutes. Stop the demo with Ctrl+C.\n")
	if c.Port == nil && !samePort(at.DemoURL, conf.Port) {
		fmt.Fprintf(w, "Port %d was in use, so the next free one is used.\n", conf.Port)
	}
	fmt.Fprintln(w)
	return nil
}

// samePort reports whether an address has that port.
func samePort(address string, port int) bool {
	u, err := url.Parse(address)
	return err == nil && u.Port() == strconv.Itoa(port)
}
