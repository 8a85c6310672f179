package server

import (
	"context"
	"os"
	"slices"
	"strings"
	"time"

	"parley/demo"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/node"
)

// Links are the addresses of a demo. Those of people are one-time links.
type Links struct {
	ShopURL       string      `json:"shop_url"`
	BotURL        string      `json:"bot_url,omitempty"` // the shop with the inbox of the example bot
	Agents        []AgentLink `json:"agents"`
	SupervisorURL string      `json:"supervisor_url"`
	AdminURL      string      `json:"admin_url"`
	DemoURL       string      `json:"demo_url"`
	MailURL       string      `json:"mail_url,omitempty"` // the e-mails that were sent
	OpsURL        string      `json:"ops_url"`
	Data          string      `json:"data"`
}

// AgentLink is the sign-in link of an agent.
type AgentLink struct {
	Name string `json:"name"`
	URL  string `json:"url"`
}

// shopPath returns the address of the shop with the chat of an inbox.
func shopPath(inbox id.ID) string { return "/shop/?key=" + id.Format(id.Inbox, inbox) }

func linksOf(ctx context.Context, n *node.Node) (Links, error) {
	at := Links{
		ShopURL: n.Addresses().URL + "/shop/", DemoURL: n.LocalURL() + "/demo/",
		OpsURL: n.Addresses().OpsURL, Data: n.Addresses().Data,
	}
	if n.Core().Actors.Config().Inbox(demo.BotInbox) != nil {
		at.BotURL = n.Addresses().URL + shopPath(demo.BotInbox)
	}
	for _, p := range activePeople(n) {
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
			at.Agents = append(at.Agents, AgentLink{Name: p.Name, URL: url})
		}
	}
	return at, nil
}

// activePeople are the people of the demo who can still sign in: an administrator may have deactivated some.
func activePeople(n *node.Node) []demo.Person {
	c := n.Core().Actors.Config()
	return slices.DeleteFunc(slices.Clone(demo.People), func(p demo.Person) bool {
		a := c.Agent(p.ID)
		return a == nil || a.Deactivated
	})
}

// startPage answers GET /demo/state for the demo's start page.
type startPage struct {
	elapsed   func() time.Duration // since the demo began to start
	node      *node.Node
	temporary bool
	crowd     *demo.Crowd
	tour      *demo.Tour
	mail      *Mail // may be nil
	ready     time.Duration

	clusterURL string // as in SiteOptions
}

// State is the shape of web/demo/state.ts.
type State struct {
	Inbox      string       `json:"inbox"`
	QuickInbox string       `json:"quick_inbox"`
	Centre     string       `json:"centre"`
	People     []PersonLink `json:"people"`
	Queues     int          `json:"queues"`
	Address    string       `json:"address"`
	Metrics    string       `json:"metrics"`
	Data       string       `json:"data"`
	ReadyMS    int64        `json:"ready_ms"`
	History    bool         `json:"history,omitempty"`   // the centre began with simulated conversations
	Temporary  bool         `json:"temporary,omitempty"` // the folder is deleted at the end
	Mail       bool         `json:"mail,omitempty"`      // this node has the page with the e-mails
	NodesURL   string       `json:"nodes_url,omitempty"` // the page that shows three nodes
	Progress
}

// Progress is the part of the state that changes; the page requests it every few seconds.
type Progress struct {
	PID       int        `json:"pid"`
	Tour      demo.Steps `json:"tour"`
	Customers demo.Rate  `json:"customers"`
}

// PersonLink is a seeded person with a one-time link.
type PersonLink struct {
	ID   string `json:"id"`
	Name string `json:"name"`
	Role string `json:"role"`
	URL  string `json:"url"`
}

// state returns new one-time links in each call, because earlier ones may have been used.
func (p *startPage) state(ctx context.Context) (State, error) {
	c := p.node.Core().Actors.Config()
	s := State{
		Inbox: id.Format(id.Inbox, demo.ShopInbox), Centre: c.Settings.GetName(), Queues: len(c.Queues), Address: p.node.Addresses().URL,
		Metrics: p.node.Addresses().OpsURL + "/metrics", Data: p.node.Addresses().Data, Temporary: p.temporary, ReadyMS: p.ready.Milliseconds(), Progress: p.now(),
		History: demo.HasHistory(c), Mail: p.mail != nil, QuickInbox: id.Format(id.Inbox, demo.QuickInbox(c)),
	}
	if p.clusterURL != "" {
		s.NodesURL = p.clusterURL + nodesPath
	}
	for _, person := range activePeople(p.node) {
		url, err := p.node.SignInLink(ctx, person.ID)
		if err != nil {
			return s, err
		}
		// The page frames the console, so both need the same origin.
		url = p.node.LocalURL() + strings.TrimPrefix(url, p.node.Addresses().URL)
		s.People = append(s.People, PersonLink{ID: id.Format(id.Agent, person.ID), Name: person.Name, Role: roleNames[person.Role], URL: url})
	}
	return s, nil
}

func (p *startPage) now() Progress {
	return Progress{PID: os.Getpid(), Tour: p.tour.Steps(), Customers: p.crowd.Rate()}
}

var roleNames = map[centre.Role]string{centre.Role_AGENT: "agent", centre.Role_SUPERVISOR: "supervisor", centre.Role_ADMINISTRATOR: "administrator"}
