package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"parley/config"
	"parley/demo"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/node"
	"parley/node/datadir"
	"parley/node/listen"
)

// demoCmd is `parley demo`.
type demoCmd struct {
	Data      string `help:"Data folder. Default: a temporary one that is removed at the end." placeholder:"DIR"`
	Port      *int   `help:"Port for browsers; 0 takes any free one. Default: 8080, or the next free one."`
	OpsPort   *int   `help:"Port of metrics and health; 0 takes any free one. Default: 9090, or the next free one."`
	Nodes     int    `default:"1" help:"1, or 3 for a cluster of three processes and a page on which to kill one of them." enum:"1,3"`
	Customers int    `default:"0" help:"Number of simulated customers who chat repeatedly. It can be changed on the start page."`
	LogLevel  string `default:"warn" enum:"debug,info,warn,error" help:"debug, info, warn or error."`
	JSON      bool   `name:"json" help:"Print the addresses as one JSON object."`
}

// demoOutput is the output of demo --json when the node serves.
type demoOutput struct {
	ShopURL       string        `json:"shop_url"`
	Agents        []agentOutput `json:"agents"`
	SupervisorURL string        `json:"supervisor_url"`
	AdminURL      string        `json:"admin_url"`
	DemoURL       string        `json:"demo_url"`
	OpsURL        string        `json:"ops_url"`
	Data          string        `json:"data"`
}

type agentOutput struct {
	Name string `json:"name"`
	URL  string `json:"url"`
}

func (c *demoCmd) Run(ctx context.Context, s streams) (err error) {
	if c.Nodes > 1 {
		return c.runNodes(ctx, s)
	}
	began := wallClock()
	conf, remove, err := c.configure()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, remove()) }()
	o, err := nodeOptions(conf, s.Err)
	if err != nil {
		return err
	}
	site := &demoSite{log: o.Logger}
	o.Middleware = site.pages
	if o.Clients, o.Ops, err = listen.Both(conf.Bind, conf.Port, conf.OpsBind, conf.OpsPort, c.Port == nil, c.OpsPort == nil); err != nil {
		return err
	}
	n, err := node.Start(ctx, o)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, n.Stop()) }()
	resumed := demo.Seeded(n.Core().Actors.Config())
	if !resumed {
		if err := demo.Seed(ctx, n.Core().Actors); err != nil {
			return err
		}
	}
	crowd := demo.NewCrowd(site.log)
	if err := crowd.Set(demo.Rate{AnHour: min(c.Customers*demo.PerCustomer, demo.MostAnHour)}); err != nil {
		return err
	}
	tour := demo.NewTour(n.Core().Actors, resumed)
	defer tour.Close()
	site.page.Store(&demoPage{node: n, data: conf.Data, temporary: c.Data == "", crowd: crowd, tour: tour, ready: wallClock().Sub(began)})
	at, err := demoLinks(ctx, n)
	if err != nil {
		return err
	}
	if err := c.tell(s.Out, at, conf); err != nil {
		return err
	}
	return crowd.Run(ctx, n.LocalURL())
}

// configure returns the default configuration with the demo's flags. remove deletes a temporary folder.
func (c *demoCmd) configure() (conf config.Config, remove func() error, err error) {
	conf, remove = config.Default(), func() error { return nil }
	conf.Log.Level, conf.Data = c.LogLevel, c.Data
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

// demonstrate serves the demo on this node of a cluster. The first node creates the centre.
func (site *demoSite) demonstrate(ctx context.Context, n *node.Node) (*demoOutput, error) {
	began := wallClock()
	resumed := demo.Seeded(n.Core().Actors.Config())
	if !resumed {
		if err := demo.Seed(ctx, n.Core().Actors); err != nil {
			return nil, err
		}
	}
	crowd := demo.NewCrowd(site.log)
	site.page.Store(&demoPage{node: n, data: n.Addresses().Data, crowd: crowd, tour: demo.NewTour(n.Core().Actors, resumed), ready: wallClock().Sub(began)})
	go func() { _ = crowd.Run(ctx, n.LocalURL()) }()
	at, err := demoLinks(ctx, n)
	return &at, err
}

func demoLinks(ctx context.Context, n *node.Node) (demoOutput, error) {
	at := demoOutput{ShopURL: n.Addresses().URL + "/shop/", DemoURL: n.Addresses().URL + "/demo/", OpsURL: n.Addresses().OpsURL, Data: n.Addresses().Data}
	for _, p := range demoPeople(n) {
		url, err := n.SignInLink(ctx, p.ID)
		if err != nil {
			return at, err
		}
		switch p.Role {
		case centre.Role_SUPERVISOR:
			at.SupervisorURL = url
		case centre.Role_ADMINISTRATOR:
			at.AdminURL = url
		default:
			at.Agents = append(at.Agents, agentOutput{Name: p.Name, URL: url})
		}
	}
	return at, nil
}

// demoPeople are the people of the demo who can still sign in: an administrator may have deactivated some.
func demoPeople(n *node.Node) []demo.Person {
	c := n.Core().Actors.Config()
	return slices.DeleteFunc(slices.Clone(demo.People), func(p demo.Person) bool {
		a := c.Agent(p.ID)
		return a == nil || a.Deactivated
	})
}

// people prints the links of the centre's agents.
func (at *demoOutput) people(w io.Writer) {
	fmt.Fprintf(w, "  Shop with the chat    %s\n", at.ShopURL)
	for _, a := range at.Agents {
		fmt.Fprintf(w, "  %-20s  %s\n", a.Name, a.URL)
	}
	fmt.Fprintf(w, "  %-20s  %s\n", "Supervisor", at.SupervisorURL)
	fmt.Fprintf(w, "  %-20s  %s\n", "Administrator", at.AdminURL)
}

func (c *demoCmd) tell(w io.Writer, at demoOutput, conf config.Config) error {
	if c.JSON {
		return writeJSON(w, at)
	}
	fmt.Fprintf(w, "\nA contact centre runs on this computer. Other computers cannot reach it.\n\n")
	fmt.Fprintf(w, "  Start here            %s\n", at.DemoURL)
	at.people(w)
	fmt.Fprintf(w, "  Metrics               %s/metrics\n", at.OpsURL)
	if c.Data == "" {
		fmt.Fprintf(w, "  Data                  %s (removed at the end; keep it with --data DIR)\n", at.Data)
	} else {
		fmt.Fprintf(w, "  Data                  %s\n", at.Data)
	}
	fmt.Fprintf(w, "\nEach sign-in link works once, within 30 minutes. Stop the demo with Ctrl+C.\n")
	if c.Port == nil && !samePort(at.ShopURL, conf.Port) {
		fmt.Fprintf(w, "Port %d was in use, so the next free one is used.\n", conf.Port)
	}
	fmt.Fprintln(w)
	return nil
}

// demoPage answers GET /demo/state for the demo's start page.
type demoPage struct {
	node      *node.Node
	data      string
	temporary bool
	crowd     *demo.Crowd
	tour      *demo.Tour
	ready     time.Duration
}

// demoState is the shape of web/demo/state.ts.
type demoState struct {
	Inbox     string       `json:"inbox"`
	Centre    string       `json:"centre"`
	People    []demoPerson `json:"people"`
	Queues    int          `json:"queues"`
	Address   string       `json:"address"`
	Metrics   string       `json:"metrics"`
	Data      string       `json:"data"`
	ReadyMS   int64        `json:"ready_ms"`
	Temporary bool         `json:"temporary,omitempty"` // the folder is deleted at the end
	demoProgress
}

// demoProgress is the part of the state that changes; the page requests it every few seconds.
type demoProgress struct {
	PID       int        `json:"pid"`
	Tour      demo.Steps `json:"tour"`
	Customers demo.Rate  `json:"customers"`
}

type demoPerson struct {
	ID   string `json:"id"`
	Name string `json:"name"`
	Role string `json:"role"`
	URL  string `json:"url"`
}

// state returns new one-time links in each call, because earlier ones may have been used.
func (p *demoPage) state(ctx context.Context) (demoState, error) {
	c := p.node.Core().Actors.Config()
	s := demoState{
		Inbox: id.Format(id.Inbox, demo.ShopInbox), Centre: c.Settings.GetName(), Queues: len(c.Queues), Address: p.node.Addresses().URL,
		Metrics: p.node.Addresses().OpsURL + "/metrics", Data: p.data, Temporary: p.temporary, ReadyMS: p.ready.Milliseconds(), demoProgress: p.now(),
	}
	for _, person := range demoPeople(p.node) {
		url, err := p.node.SignInLink(ctx, person.ID)
		if err != nil {
			return s, err
		}
		s.People = append(s.People, demoPerson{ID: id.Format(id.Agent, person.ID), Name: person.Name, Role: roleWords[person.Role], URL: url})
	}
	return s, nil
}

func (p *demoPage) now() demoProgress {
	return demoProgress{PID: os.Getpid(), Tour: p.tour.Steps(), Customers: p.crowd.Rate()}
}

var roleWords = map[centre.Role]string{centre.Role_AGENT: "agent", centre.Role_SUPERVISOR: "supervisor", centre.Role_ADMINISTRATOR: "administrator"}
