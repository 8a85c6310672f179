package agent

import (
	"parley/engine/entity"
	"parley/engine/msg/agt"
)

// activationSince is the cluster version from which a token records its activation.
const activationSince = 6

// activation returns the number of the period in which the agent's account is active: 1 at first,
// and one more after each deactivation. It returns 0 while older nodes would lose the number.
func activation(env *entity.Env) uint32 {
	if env.ClusterVersion < activationSince {
		return 0
	}
	return env.Config.Agent(env.Self.ID).GetDeactivations() + 1
}

// isRevoked reports whether the agent was deactivated after a token was opened or last renewed.
func isRevoked(t *agt.Token, env *entity.Env) bool {
	return t.Activation != 0 && t.Activation < activation(env)
}

// signedIn reports whether a token is valid. It does not rely on the wake-up that closes the token.
func (m *Machine) signedIn(tokenHash []byte, env *entity.Env) bool {
	return m.Has(tokenHash, env.Now.UnixMilli()) && !m.deactivated(env) &&
		!isRevoked(m.tokens[string(tokenHash)], env)
}

// closeRevoked closes the tokens from before a deactivation that was undone before a wake-up
// saw it, and with them their push subscriptions. It reports whether there were any.
func (m *Machine) closeRevoked(o *outcome) (closed bool) {
	for _, k := range sortedKeys(m.tokens) {
		if isRevoked(m.tokens[k], o.env) {
			o.event(&agt.Event{Body: &agt.Event_TokenClosed{TokenClosed: &agt.TokenClosed{TokenHash: []byte(k)}}})
			closed = true
		}
	}
	return closed
}
