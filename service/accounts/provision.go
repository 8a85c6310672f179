package accounts

import (
	"context"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/org"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/backend"
)

// CurrentConfig returns a configuration with every change that was acknowledged before, at any node. It may block.
func (svc *Service) CurrentConfig(ctx context.Context) (*centre.Config, *protocol.Error) {
	c, _, err := sendProvision(ctx, svc.Env, event.System, &cfg.Provision{}, 0)
	return c, err
}

// Provision applies a change that build derives from the current configuration, and returns the configuration with it. build is called
// again if somebody else has changed the configuration meanwhile. It may block.
func (svc *Service) Provision(ctx context.Context, by event.Author, build func(*centre.Config) (*cfg.Provision, *protocol.Error)) (*centre.Config, *protocol.Error) {
	// Changes take turns on each node, because all but one of those that are sent together would be refused.
	if err := svc.provisioning.lock(ctx); err != nil {
		return nil, err
	}
	defer svc.provisioning.unlock()
	for {
		c, err := svc.CurrentConfig(ctx)
		if err != nil {
			return nil, err
		}
		p, err := build(c)
		for reply := (&cfg.Reply{Version: c.Version, More: true}); err == nil && reply.GetMore(); {
			c, reply, err = sendProvision(ctx, svc.Env, by, p, reply.Version)
		}
		if err == nil || err.Code != string(org.ErrChanged.Code) {
			return c, err
		}
	}
}

// provisionSignIn is Provision for a sign-in. Hundreds of them can arrive together, so they queue among themselves, and at most one is
// ahead of a deactivation at this node.
func (svc *Service) provisionSignIn(ctx context.Context, build func(*centre.Config) (*cfg.Provision, *protocol.Error)) (*centre.Config, *protocol.Error) {
	if err := svc.signingIn.lock(ctx); err != nil {
		return nil, err
	}
	defer svc.signingIn.unlock()
	return svc.Provision(ctx, event.System, build)
}

// fifoMutex is a mutex that serves its waiters in order, and lets them give up. Its capacity is 1.
type fifoMutex chan struct{}

// lock returns busy if ctx ends first.
func (m fifoMutex) lock(ctx context.Context) *protocol.Error {
	select {
	case m <- struct{}{}:
		return nil
	case <-ctx.Done():
		return protocol.NewError(protocol.Busy).After(service.RetryAfter)
	}
}

func (m fifoMutex) unlock() { <-m }

// sendProvision sends one command, and waits until this node has the configuration that results from it.
func sendProvision(ctx context.Context, e *service.Env, by event.Author, p *cfg.Provision, expect uint64) (*centre.Config, *cfg.Reply, *protocol.Error) {
	answer, err := e.AskAs(ctx, by, org.Self, id.ID{}, &cfg.Command{Body: &cfg.Command_Provision{Provision: p}, Expect: expect})
	if err != nil {
		return nil, nil, err
	}
	reply, _ := answer.(*cfg.Reply)
	c, late := backend.AwaitConfig(ctx, e.Backend, reply.GetVersion())
	if late != nil {
		return nil, nil, service.Fault(late)
	}
	return c, reply, nil
}
