package reports_test

import (
	"fmt"
	"testing"
	"time"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

// Supervisors see what agents did, from the beginning of the time that they ask for, and administrators who set it.
func TestStatesOfAgents(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		supervisor, ana := r.As(service.Supervisor), r.As(service.Agent)
		r.Pass(time.Second)
		begin := time.Now()
		r.Node.Connect(gatewaytest.Ana)
		for _, state := range []protocol.SetPresence{{State: "accepting"}, {State: "call"}, {State: "accepting"}} {
			r.Pass(time.Second)
			Do[protocol.Empty](ana, "presence", state)
		}
		shown := func(since time.Duration) (all []string) {
			t.Helper()
			q := protocol.States{Since: begin.Add(since).UnixMilli(), Until: begin.Add(24 * time.Hour).UnixMilli(), Agent: id.Format(id.Agent, gatewaytest.Ana)}
			ok := Do[protocol.StatesOK](supervisor, "states", q)
			if len(ok.Agents) != 1 || ok.Partial || ok.Until != time.Now().UnixMilli() {
				t.Fatalf("%+v", ok)
			}
			for _, s := range ok.Agents[0].States {
				all = append(all, fmt.Sprintf("%v %s", time.UnixMilli(s.From).Sub(begin).Round(100*time.Millisecond), s.State))
			}
			return all
		}
		if got, want := fmt.Sprint(shown(0)), "[0s not_accepting 1s accepting 2s call 3s accepting]"; got != want {
			t.Errorf("%s, want %s", got, want)
		}
		if got, want := fmt.Sprint(shown(1500*time.Millisecond)), "[1.5s accepting 2s call 3s accepting]"; got != want {
			t.Errorf("%s, want %s", got, want)
		}
		log := Do[protocol.AuditOK](r.As(service.Administrator), "audit", protocol.Audit{Kind: "state", Who: id.Format(id.Agent, gatewaytest.Ana), Limit: 3})
		if e := log.Entries; len(e) != 3 || e[1].State.State != "call" || e[1].By.Name != "Ana" || e[1].Object.Name != "Ana" {
			t.Errorf("%+v", log)
		}
	})
}
