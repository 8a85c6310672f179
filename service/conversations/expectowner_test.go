package conversations_test

import (
	"maps"
	"strings"
	"testing"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

// A command that expects an owner leaves a conversation alone that another agent has taken.
func TestExpectOwner(t *testing.T) {
	ana, sofia := id.Format(id.Agent, gatewaytest.Ana), id.Format(id.Agent, gatewaytest.Sofia)
	for cmd, fields := range map[string]map[string]any{
		"resolve": nil, "delete": nil, "unassign": nil, "assign": {"agent": sofia}, "transfer": {"queue": id.Format(id.Queue, gatewaytest.Queue), "anyway": true},
	} {
		t.Run(cmd, func(t *testing.T) {
			Run(t, func(t *testing.T, r *Centre) {
				r.Node.Connect(gatewaytest.Ana)
				r.Node.Connect(gatewaytest.Sofia)
				send := func(c id.ID, expect string) Answer {
					body := map[string]any{"conv": id.Format(id.Conversation, c), "expect_owner": expect}
					maps.Copy(body, fields)
					return r.As(service.Supervisor).Call(cmd, body)
				}
				waiting, taken := r.Node.Begin(id.ID{15: 7}, "Cy", "Hello"), r.Node.Begin(id.ID{15: 8}, "Di", "Hello")
				r.Node.Assign(taken, gatewaytest.Ana)
				for expect, want := range map[string]string{"none": `"owner_changed"`, sofia: `"name":"Ana"`, "Ana": `"field":"expect_owner"`} {
					if a := send(taken, expect); !strings.Contains(string(a.Body), want) {
						t.Errorf("expecting %s: %s", expect, a.Body)
					}
				}
				Must[protocol.Empty](t, send(taken, ana))
				Must[protocol.Empty](t, send(waiting, "none"))
			})
		})
	}
}
