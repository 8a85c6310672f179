package accounts_test

import (
	"testing"
	"time"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/service"
	. "parley/service/internal/servicetest"
)

func TestAgentsEndTheirOwnSessions(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		phone := r.WithToken(r.Node.Token(gatewaytest.Ana, 1, 24*time.Hour))
		r.Pass(time.Second)
		desk, sofia := r.As(service.Agent), r.As(service.Supervisor)
		sessions := Do[protocol.AccountOK](desk, "account", protocol.Empty{}).Sessions
		if len(sessions) != 2 || !sessions[0].Current || sessions[1].Current {
			t.Fatalf("the sessions: %+v", sessions)
		}
		if a := sofia.Call("account", protocol.OfAccount{Agent: id.Format(id.Agent, gatewaytest.Ana)}); a.Code() != "forbidden" {
			t.Errorf("the account of another agent: %s", a)
		}
		Do[protocol.Empty](desk, "end_session", protocol.EndSession{ID: sessions[1].ID})
		if a := phone.Call("account", protocol.Empty{}); a.Code() != "not_signed_in" {
			t.Errorf("a session that has ended: %s", a)
		}
		Do[protocol.AccountOK](desk, "account", protocol.Empty{})
	})
}

// Agents cannot choose offline as their presence. They become offline by signing out.
func TestOfflineIsNotChosen(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		asked := r.Node.Asked()
		for _, state := range []string{"offline", "", "dnd"} {
			if a := r.As(service.Agent).Call("presence", protocol.SetPresence{State: state}); a.Code() != protocol.Invalid {
				t.Errorf("%q: %s", state, a.Body)
			}
		}
		if r.Node.Asked() != asked {
			t.Error("something reached an entity")
		}
	})
}
