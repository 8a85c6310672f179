package accounts

import (
	"bytes"
	"cmp"
	"context"
	"slices"

	"parley/engine/agent"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/gateway/protocol"
	"parley/internal/panics"
	"parley/service"
	"parley/service/wire"
)

// maxSummaries is the largest page of agents. Each summary reads one entity.
const maxSummaries = 200

func readAccounts(ctx context.Context, x *service.Exec, b *protocol.Accounts) (*protocol.AccountsOK, *protocol.Error) {
	if len(b.Agents) > maxSummaries {
		return nil, service.TooMany("agents", maxSummaries)
	}
	var r service.Reader
	c := x.Backend.Config()
	agents := slices.DeleteFunc(r.AgentIDs("agents", b.Agents), func(a id.ID) bool { return c.Agents[a] == nil })
	if r.Err != nil {
		return nil, r.Err
	}
	summaries, errs := make([]protocol.AccountSummary, len(agents)), make([]*protocol.Error, len(agents))
	var reads panics.Group
	for i, a := range agents {
		reads.Go(func() {
			var v *agt.View
			v, errs[i] = service.ViewOf[*agt.View](ctx, x.Backend, id.Ref{Kind: id.Agent, ID: a})
			summaries[i] = protocol.AccountSummary{
				Agent: id.Format(id.Agent, a), LastSignInAt: lastSignIn(v), Linked: c.Linked(a),
				SecondFactor: v.GetSecondFactor() != nil, Required: c.SignIn.NeedsSecondFactor(c.Agents[a]), SecondFactorUntil: wire.SecondFactorUntil(v, c),
			}
		})
	}
	reads.Wait()
	if err := cmp.Or(errs...); err != nil {
		return nil, err
	}
	return &protocol.AccountsOK{Accounts: summaries}, nil
}

// lastSignIn returns the time of the last sign-in, or 0. Before cluster version 5 only the sessions had it. Once they have ended, the last
// change of presence is the closest time that is known.
func lastSignIn(v *agt.View) int64 {
	at := v.GetSignedInAt()
	for _, t := range v.GetTokens() {
		if !bytes.HasPrefix(t.TokenHash, []byte(agent.DisplayTokenPrefix)) {
			at = max(at, t.Since)
		}
	}
	return cmp.Or(at, v.GetPresenceSince())
}
