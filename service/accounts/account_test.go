package accounts_test

import (
	"slices"
	"testing"
	"time"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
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

func TestTheLastSignInOutlivesItsSession(t *testing.T) {
	t.Run("version 4", func(t *testing.T) { testLastSignIn(t, 4, false) })
	t.Run("version 5", func(t *testing.T) { testLastSignIn(t, 5, true) })
}

func testLastSignIn(t *testing.T, version uint32, kept bool) {
	RunWith(t, gatewaytest.Options{ClusterVersion: version}, func(t *testing.T, r *Centre) {
		admin := r.As(service.Administrator)
		ask := protocol.Accounts{Agents: []string{id.Format(id.Agent, id.ID{1: 9}), id.Format(id.Agent, gatewaytest.Ana)}}
		last := func() int64 {
			found := Do[protocol.AccountsOK](admin, "accounts", ask).Accounts
			if len(found) != 1 || found[0].Agent != ask.Agents[1] || found[0].SecondFactor {
				t.Fatalf("the accounts: %+v", found)
			}
			return found[0].LastSignInAt
		}
		if at := last(); at != 0 {
			t.Errorf("version %d, before the first sign-in: %d", version, at)
		}
		ana := r.As(service.Agent)
		session := Do[protocol.AccountOK](ana, "account", protocol.Empty{}).Sessions[0]
		r.Pass(time.Minute)
		if at := last(); at == 0 || at != session.Since {
			t.Errorf("version %d, signed in at %d: %d", version, session.Since, at)
		}
		Do[protocol.Empty](ana, "end_session", protocol.EndSession{ID: session.ID})
		if at := last(); (at == session.Since) != kept {
			t.Errorf("version %d, after the session of %d: %d", version, session.Since, at)
		}
		if a := admin.Call("accounts", protocol.Accounts{Agents: slices.Repeat(ask.Agents, 101)}); a.Detail("field") != "agents" {
			t.Errorf("202 agents: %s", a)
		}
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
