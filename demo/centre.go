// Package demo creates a small contact centre, and simulates customers.
package demo

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
)

// Asker sends a command to an entity; *actornode.Node implements it.
type Asker interface{ Ask(actors.Ask) }

// named returns the id of an object by its name, which is the same at every start.
func named(what string) id.ID {
	sum := sha256.Sum256([]byte("parley demo: " + what))
	return id.FromBytes(sum[:16])
}

// The objects of the seeded centre.
var (
	Org       = id.Ref{Kind: id.Org, ID: id.ID{}}
	pool      = named("pool everybody")
	support   = named("queue support")
	sales     = named("queue sales")
	ShopInbox = named("inbox shop")
	OpenInbox = named("inbox advice")
)

// Person is one seeded agent.
type Person struct {
	ID   id.ID
	Name string
	Role centre.Role
}

// People are the seeded agents: two who answer, one who supervises, one who administers.
var People = []Person{
	{named("agent marta"), "Marta Kowalczyk", centre.Role_AGENT},
	{named("agent jonas"), "Jonas Berger", centre.Role_AGENT},
	{named("agent ines"), "Ines Vogt", centre.Role_SUPERVISOR},
	{named("agent lindiwe"), "Lindiwe Nkosi", centre.Role_ADMINISTRATOR},
}

func (p Person) login() string {
	for i := range p.Name {
		if p.Name[i] == ' ' {
			return string(p.Name[0]|0x20) + p.Name[1:i]
		}
	}
	return p.Name
}

const centreName = "Nordlicht Outdoor"

// Seed creates the centre with the commands that an administrator uses. Repeating it changes only what it has created.
func Seed(ctx context.Context, to Asker) error {
	for _, c := range seedCommands() {
		err := ask(ctx, to, Org, c)
		if c.GetPutInbox() != nil && errors.Is(err, entity.ErrClusterVersion) { // the folder is of an older release
			c = event.Clone(c)
			c.GetPutInbox().RememberOnSite = false
			err = ask(ctx, to, Org, c)
		}
		if err != nil {
			return fmt.Errorf("seed the centre: %w", err)
		}
	}
	return nil
}

func seedCommands() []*cfg.Command {
	commands := queueCommands()
	for _, p := range People {
		commands = append(commands, p.put(-1, []id.ID{support, sales}))
	}
	return commands
}

// queueCommands returns the commands that create the settings, and the queues and inboxes that every demo has.
func queueCommands() []*cfg.Command {
	return []*cfg.Command{
		{Body: &cfg.Command_PutSettings{PutSettings: &centre.Settings{Name: centreName, Limit: 4, BreakReasons: []string{"Lunch", "Short break", "Training"}}}},
		{Body: &cfg.Command_PutPool{PutPool: &centre.Pool{Id: pool.Bytes(), Name: "Everybody"}}},
		{Body: &cfg.Command_PutQueue{PutQueue: &centre.Queue{Id: support.Bytes(), Name: "Support", Pool: pool.Bytes()}}},
		{Body: &cfg.Command_PutQueue{PutQueue: &centre.Queue{Id: sales.Bytes(), Name: "Sales", Pool: pool.Bytes(), Priority: 40}}},
		{Body: &cfg.Command_PutInbox{PutInbox: &centre.Inbox{Id: ShopInbox.Bytes(), Name: "Nordlicht Outdoor", Style: centre.Style_LIVE_RETURN, Queue: support.Bytes(), Rating: true, Peek: true, Brand: "#0b6c80", RememberOnSite: true}}},
		{Body: &cfg.Command_PutInbox{PutInbox: &centre.Inbox{Id: OpenInbox.Bytes(), Name: "Nordlicht advice", Style: centre.Style_LIVE_RETURN, Queue: sales.Bytes(), Anonymous: true, Rating: true, Brand: "#0b6c80", RememberOnSite: true}}},
	}
}

// put returns the command that creates the person. A limit of -1 is that of the centre.
func (p Person) put(limit int32, queues []id.ID) *cfg.Command {
	a := &centre.Agent{Id: p.ID.Bytes(), Name: p.Name, Login: p.login(), Role: p.Role, Limit: limit}
	for _, q := range queues {
		a.Queues = append(a.Queues, &centre.Member{Queue: q.Bytes(), Rank: 1})
	}
	return &cfg.Command{Body: &cfg.Command_PutAgent{PutAgent: a}}
}

// Seeded reports whether the whole centre was created: the last person is the last command of Seed. A node that was killed
// in between seeds again.
func Seeded(c *centre.Config) bool { return c.Agent(People[len(People)-1].ID) != nil }

// Began reports whether the first event of a configuration is that of Seed. In every other centre it adds the first administrator.
func Began(first *event.Event) bool {
	body, _ := first.Body.(*cfg.Event)
	return first.By == Operator && body.GetSettingsPut().GetName() == centreName
}

// Foreign reports whether a centre has an agent whom no demo creates.
func Foreign(c *centre.Config) bool {
	for agent := range c.Agents {
		if !slices.ContainsFunc(slices.Concat(People, Colleagues), func(p Person) bool { return p.ID == agent }) {
			return true
		}
	}
	return false
}

// Operator is the person who runs the node, the only actor that needs no sign-in.
var Operator = event.Author{Kind: event.Actor_OPERATOR}

// Configure changes the configuration as the operator.
func Configure(ctx context.Context, to Asker, c *cfg.Command) error { return ask(ctx, to, Org, c) }

// ask sends one command and waits for the result.
func ask(ctx context.Context, to Asker, target id.Ref, body event.Message) error {
	done := make(chan actors.Answer, 1)
	to.Ask(actors.Ask{Target: target, By: Operator, Body: body, Deadline: 10 * time.Second, Done: func(a actors.Answer) { done <- a }})
	select {
	case a := <-done:
		if a.Refusal != nil {
			return a.Refusal
		}
		return a.Err
	case <-ctx.Done():
		return ctx.Err()
	}
}
