package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/cfg"
	"parley/engine/org"
	"parley/service/backend"
)

// linkLife is how long a one-time link is valid.
const linkLife = 30 * time.Minute

// FirstLogin is the sign-in name of the first administrator.
const FirstLogin = "admin"

// SignInLink returns a one-time link that signs an agent in. Its secret is after the #, which browsers do not send to servers, so
// it is in no server's log. For the first administrator it is an invitation, also if `parley admin link` asks for it, as in Kubernetes.
func (n *Node) SignInLink(ctx context.Context, agent id.ID) (string, error) {
	return n.link(ctx, agent, n.actors.Config().Agent(agent).GetLogin() == FirstLogin)
}

func (n *Node) link(ctx context.Context, agent id.ID, invitation bool) (string, error) {
	secret, err := n.app.IssueLink(ctx, agent, linkLife, invitation)
	if err != nil {
		return "", err
	}
	return n.url() + "/login#link=" + secret, nil
}

// FirstAdministrator creates the first agent of an empty centre and returns the sign-in link. It also returns a link
// while that administrator is the only agent and has never signed in, and "" after that.
func (n *Node) FirstAdministrator(ctx context.Context) (string, error) {
	c := n.actors.Config()
	if first := c.ByLogin(FirstLogin); first != nil && len(c.Agents) == 1 {
		link, err := n.unclaimedLink(ctx, id.FromBytes(first.Id))
		if err != nil { // such as a full disk, or a shard without a leader: the node can still serve the rest
			n.log.Warn("no sign-in link was made for the administrator; parley admin link makes one", "err", err)
		}
		return link, nil
	}
	if len(c.Agents) > 0 {
		return "", nil
	}
	who, err := n.createAdministrator(ctx)
	if errors.Is(err, org.ErrLoginTaken) { // another node has started at the same moment, and prints the link
		return "", nil
	}
	if errors.Is(err, actors.ErrDiskFull) {
		return "", fmt.Errorf("%s: this disk has less free space than limits.disk_reserve (%s). Free disk space, or lower limits.disk_reserve", n.conf.Data, n.conf.Limits.DiskReserve)
	}
	if err != nil {
		return "", fmt.Errorf("first administrator: %w", err)
	}
	return n.link(ctx, who, true) // this node's configuration may not have the agent yet
}

// unclaimedLink returns a sign-in link for the first administrator, or "" if somebody has signed in with that account.
func (n *Node) unclaimedLink(ctx context.Context, agent id.ID) (string, error) {
	if claimed, err := n.hasSignedIn(ctx, agent); claimed || err != nil {
		return "", err
	}
	link, err := n.SignInLink(ctx, agent)
	if err != nil {
		return "", err
	}
	// The first sign-in ends only the links that exist, so it must not have come before this one was stored.
	if claimed, err := n.hasSignedIn(ctx, agent); claimed || err != nil {
		return "", err
	}
	return link, nil
}

// hasSignedIn reports whether an agent has ever signed in.
func (n *Node) hasSignedIn(ctx context.Context, agent id.ID) (bool, error) {
	view, err := n.actors.View(ctx, id.Ref{Kind: id.Agent, ID: agent})
	account, _ := view.(*agt.View)
	return account.GetSignedInAt() != 0, err
}

// createAdministrator adds the agent with the login admin, in the name of the operator.
func (n *Node) createAdministrator(ctx context.Context) (id.ID, error) {
	var random [10]byte
	if _, err := io.ReadFull(n.opts.Rand, random[:]); err != nil {
		return id.ID{}, err
	}
	who := id.V7(n.opts.Now(), random)
	put := &cfg.Command{Body: &cfg.Command_PutAgent{PutAgent: &centre.Agent{
		Id: who.Bytes(), Name: "Administrator", Login: FirstLogin, Role: centre.Role_ADMINISTRATOR, Limit: -1,
	}}}
	_, err := n.configure(ctx, put)
	return who, err
}

// configure changes the configuration in the name of the operator, and returns its version with the change.
func (n *Node) configure(ctx context.Context, c *cfg.Command) (uint64, error) {
	a := backend.Await(ctx, n.actors, actors.Ask{
		Target: id.Ref{Kind: id.Org}, By: event.Author{Kind: event.Actor_OPERATOR}, Body: c, Deadline: 10 * time.Second,
	})
	reply, _ := a.Reply.(*cfg.Reply)
	return reply.GetVersion(), backend.Failure(a)
}
