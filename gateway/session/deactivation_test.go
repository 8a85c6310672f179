package session_test

import (
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"parley/engine/centre"
	"parley/gateway/gatewaytest"
	"parley/gateway/hub"
	"parley/gateway/protocol"
	"parley/gateway/session"
)

// lagging is the backend of a gateway whose copy of the configuration changes only when the test says so.
type lagging struct {
	*gatewaytest.Node
	config    atomic.Pointer[centre.Config]
	listeners sync.Map // the keys are of the type *func(*centre.Config)
}

func (l *lagging) install(o *session.Options, _ *hub.Options) {
	l.Node = o.Env.Backend.(*gatewaytest.Node)
	l.catchUp()
	o.Env.Backend = l
}

func (l *lagging) Config() *centre.Config { return l.config.Load() }

func (l *lagging) OnConfig(f func(*centre.Config)) (cancel func()) {
	l.listeners.Store(&f, nil)
	return func() { l.listeners.Delete(&f) }
}

// catchUp goes to the newest version and skips those before it.
func (l *lagging) catchUp() { l.config.Store(l.Node.Config()) }

func (l *lagging) notify() {
	for f := range l.listeners.Range {
		(*f.(*func(*centre.Config)))(l.Config())
	}
}

// The gateway never has the version in which the agent is deactivated, and hears nothing from the agent's entity.
func TestADeactivationThatIsUndoneAtOnceEndsTheSession(t *testing.T) {
	for _, name := range []string{"idle", "idle without a view", "with a command"} {
		t.Run(name, func(t *testing.T) {
			var gateway lagging
			in(t, func(t *testing.T, r *rig) {
				r.backend.HoldPublications(name == "idle without a view")
				c, _ := r.agent(gatewaytest.Ana)
				synctest.Wait()
				r.backend.HoldPublications(true)
				for _, deactivated := range []bool{true, false} {
					ana := gatewaytest.People()[0]
					ana.Deactivated = deactivated
					r.backend.Put(ana)
				}
				synctest.Wait()
				gateway.catchUp()
				if name == "with a command" {
					c.send(`{"id":90,"cmd":"set_password","key":"` + r.key() + `","body":{"password":"a new password"}}`)
				} else {
					gateway.notify()
				}
				if code, answer := c.closing(); code != protocol.CloseSignIn || answer != nil {
					t.Errorf("closed with %d after the answer %v", code, answer)
				}

				r.backend.HoldPublications(false)
				again, _ := r.agent(gatewaytest.Ana)
				synctest.Wait()
				must[protocol.Empty](again, "presence", protocol.SetPresence{State: "accepting"})
			}, gateway.install)
		})
	}
}
