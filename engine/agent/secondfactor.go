package agent

import (
	"bytes"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/agt"
)

// setSecondFactor sets up the second factor, or removes it if c has no salt. Only the signed-in agent replaces an existing one, so that a
// password alone cannot do that. The same salt would make used codes valid again.
func (m *Machine) setSecondFactor(c *agt.SecondFactor, by event.Author, env *entity.Env) (entity.Outcome, error) {
	switch {
	case env.ClusterVersion < centre.SignInSince:
		return entity.Outcome{}, entity.ErrClusterVersion
	case len(c.Salt) == 0:
		return m.removeSecondFactor(by, env)
	case m.secondFactor != nil && (by.ID != env.Self.ID || bytes.Equal(c.Salt, m.secondFactor.Salt)):
		return entity.Outcome{}, ErrSecondFactorExists
	}
	o := m.begin(env)
	o.event(&agt.Event{Body: &agt.Event_SecondFactorSet{SecondFactorSet: c}})
	return o.Outcome, nil
}

// removeSecondFactor removes the second factor. If the role needs one, only somebody else can do that, and the sessions end, so that the
// agent has to set up another one.
func (m *Machine) removeSecondFactor(by event.Author, env *entity.Env) (entity.Outcome, error) {
	needed := env.Config.SignIn.NeedsSecondFactor(env.Config.Agent(env.Self.ID))
	switch {
	case m.secondFactor == nil:
		return entity.Outcome{}, nil
	case needed && by.ID == env.Self.ID:
		return entity.Outcome{}, ErrFactorRequired
	}
	o := m.begin(env)
	o.event(&agt.Event{Body: &agt.Event_SecondFactorSet{SecondFactorSet: &agt.SecondFactor{}}})
	if needed {
		m.closeTokens(o, nil)
		if m.head.Presence != agt.Presence_OFFLINE {
			m.offline(o, &agt.WentOffline{SignedOut: true})
		}
	}
	return o.Outcome, nil
}

// useCode uses up a code that the gateway has found correct. c has either its time step or the bit of a recovery code.
func (m *Machine) useCode(c *agt.SecondFactor, env *entity.Env) (entity.Outcome, error) {
	f := m.secondFactor
	if f == nil || !bytes.Equal(f.Salt, c.Salt) || c.Step <= f.Step && c.UsedRecoveryCodes&^f.UsedRecoveryCodes == 0 {
		return entity.Outcome{}, ErrWrongCode
	}
	o := m.begin(env)
	o.event(&agt.Event{Body: &agt.Event_CodeUsed{CodeUsed: &agt.SecondFactor{
		Salt: f.Salt, KeyVersion: f.KeyVersion, Step: max(f.Step, c.Step), UsedRecoveryCodes: f.UsedRecoveryCodes | c.UsedRecoveryCodes}}})
	return o.Outcome, nil
}

func (m *Machine) secondFactorChanged(f *agt.SecondFactor) {
	if m.secondFactor = f; len(f.Salt) == 0 {
		m.secondFactor = nil
	}
	m.touch(rowSecondFactor, nil)
}
