package scenario

import (
	"context"
	"fmt"
	"sync"

	"parley/bench/loadgen"
	"parley/bench/people"
	"parley/client"
	"parley/internal/jsonscan"
)

// parley is the Protocol of the engine and of the reference relays.
type parley struct {
	urls    []string // of the gateways, to which the connections go in turn
	inbox   string
	agents  map[string]*client.Conn // by id
	conns   []*client.Conn
	offers  chan offer
	readers sync.Map // by conversation: func(Side, string)
}

type offer struct{ conv, id, agent string }

// Parley connects the agents for so many conversations at a server. Without the token of an administrator, the server is a reference relay.
func Parley(ctx context.Context, urls []string, token string, conversations int) (p Protocol, err error) {
	c := Chats{Conversations: conversations}
	target := loadgen.Target{Gateways: urls, Token: token, Relay: token == ""}
	err = loadgen.Generate(ctx, target, c.load(), nil, func(g *loadgen.Generator) error {
		p, err = connectParley(ctx, urls, g.Fixture.Inboxes[0], g.Fixture.Tokens)
		return err
	})
	return p, err
}

func connectParley(ctx context.Context, urls []string, inbox string, tokens []string) (Protocol, error) {
	p := &parley{urls: urls, inbox: inbox, agents: map[string]*client.Conn{}, offers: make(chan offer, 64)}
	for _, token := range tokens {
		var hello struct {
			Self struct{ ID string }
		}
		body := map[string]any{"role": "agent", "token": token}
		conn, err := client.Dial(ctx, p.nextURL(), body, &hello, func(f client.Frame) { p.event(Agent, f) })
		if err == nil {
			p.agents[hello.Self.ID], p.conns = conn, append(p.conns, conn)
			err = conn.Do(ctx, "presence", map[string]any{"state": "accepting"}, nil)
		}
		if err != nil {
			p.Close()
			return nil, fmt.Errorf("connect an agent: %w", err)
		}
	}
	return p, nil
}

func (p *parley) nextURL() string { return p.urls[len(p.conns)%len(p.urls)] }

func (p *parley) event(at Side, f client.Frame) {
	var o offer
	switch f.Ev {
	case "offered":
		o = offer{f.Conv, people.StringField(f.Body, "offer"), people.StringField(jsonscan.Member(f.Body, "agent"), "id")}
	case "row":
		if r := people.DecodeRow(jsonscan.Member(f.Body, "row")); r.OfferedTo != "" {
			o = offer{r.Conv, r.Offer, r.OfferedTo}
		}
	}
	if o.id != "" {
		select {
		case p.offers <- o:
		default:
		}
	} else if got, open := p.readers.Load(f.Conv); open && f.Ev == "message" {
		got.(func(Side, string))(at, people.StringField(f.Body, "text"))
	}
}

func (p *parley) Open(ctx context.Context, _ int, got func(Side, string)) (Send, error) {
	hello := map[string]any{"role": "customer", "inbox": p.inbox, "secret": client.NewSecret()}
	customer, err := client.Dial(ctx, p.nextURL(), hello, nil, func(f client.Frame) { p.event(Customer, f) })
	if err != nil {
		return nil, err
	}
	p.conns = append(p.conns, customer)
	var started struct{ Conv string }
	if err := customer.Do(ctx, "start", map[string]any{"text": "Hello"}, &started); err != nil {
		return nil, err
	}
	var o offer
	for o.conv != started.Conv {
		select {
		case o = <-p.offers:
		case <-ctx.Done():
			return nil, fmt.Errorf("offer: %w", ctx.Err())
		}
	}
	p.readers.Store(o.conv, got)
	sides := [2]*client.Conn{Customer: customer, Agent: p.agents[o.agent]}
	return func(ctx context.Context, by Side, text string) error {
		return sides[by].Do(ctx, "send", map[string]any{"conv": o.conv, "text": text}, nil)
	}, sides[Agent].Do(ctx, "accept", map[string]any{"conv": o.conv, "offer": o.id}, nil)
}

func (p *parley) Close() {
	for _, conn := range p.conns {
		conn.Close()
	}
}
