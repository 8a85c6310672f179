package nodetest

import (
	"context"
	"slices"
	"testing"

	"parley/actors"
	"parley/actors/actornode"
	"parley/demo"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
)

// RunDemo is like Run, in the centre of the demo. The other functions of this file need that centre.
func RunDemo(t *testing.T, test func(*testing.T, *Centre)) {
	t.Helper()
	RunWith(t, DemoOptions(), test)
}

// DemoOptions returns the options of RunDemo.
func DemoOptions() gatewaytest.Options {
	return gatewaytest.Options{Lists: true, Seed: func(ctx context.Context, n *actornode.Node) error { return demo.Seed(ctx, n) }}
}

// Agent connects a person of demo.People until the test ends. 0 and 1 are agents, 2 is a supervisor and 3 an administrator.
func (c *Centre) Agent(person int) *Client {
	agent := demo.People[person].ID
	client := c.SignIn(agent)
	c.Node.Connect(agent)
	client.connect(id.Ref{Kind: id.Agent, ID: agent}, agent)
	return client
}

// Customer returns a new customer of the inbox that allows anonymous ones.
func (c *Centre) Customer() *Client {
	c.customers++
	return c.VisitorOf(id.Format(id.Inbox, demo.OpenInbox), c.customers)
}

// Talk returns a new customer who has started a conversation, and stays connected to it.
func (c *Centre) Talk() (*Client, string) {
	c.T.Helper()
	client := c.Customer()
	client.session = c.newID()
	conv := Do[protocol.StartOK](client, "start", protocol.Start{Text: "Hello"}).Conv
	started, err := id.Parse(id.Conversation, conv)
	c.NoError(err)
	client.connect(id.Ref{Kind: id.Conversation, ID: started}, client.session)
	return client, conv
}

func (c *Client) connect(entity id.Ref, session id.ID) {
	c.session = session
	c.sessions.Store(actors.SessionPair{Entity: entity, Session: session}, nil)
}

// QueueNamed returns the settings of a queue.
func (c *Centre) QueueNamed(name string) protocol.Queue {
	c.T.Helper()
	all := Do[protocol.ConfigOK](c.Agent(3), "config", protocol.Empty{}).Queues
	return all[slices.IndexFunc(all, func(q protocol.Queue) bool { return q.Name == name })]
}

// ChangeQueue changes the settings of a queue.
func (c *Centre) ChangeQueue(name string, change func(*protocol.Queue)) {
	c.T.Helper()
	q := c.QueueNamed(name)
	change(&q)
	Do[protocol.VersionOK](c.Agent(3), "put_queue", q)
}
