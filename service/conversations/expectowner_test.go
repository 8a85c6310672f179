package gateway_test

import (
	"maps"
	"strings"
	"testing"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/service"
)

// A command that expects an owner leaves a conversation alone that another agent has taken.
func TestExpectOwner(t *testing.T) {
	ana, sofia := id.Format(id.Agent, gatewaytest.Ana), id.Format(id.Agent, gatewaytest.Sofia)
	for cmd, fields := range map[string]map[string]any{
		"resolve": nil, "delete": nil, "unassign": nil, "assign": {"agent": sofia}, "transfer": {"queue": id.Format(id.Queue, gatewaytest.Queue), "anyway": true},
	} {
		t.Run(cmd, func(t *testing.T) {
			bubble(t, func(t *testing.T) {
				r := newRig(t)
				r.backend.Connect(gatewaytest.Ana)
				r.backend.Connect(gatewaytest.Sofia)
				send := func(c id.ID, expect string) answer {
					body := map[string]any{"conv": id.Format(id.Conversation, c), "expect_owner": expect}
					maps.Copy(body, fields)
					return r.call(r.as(service.Supervisor), cmd, body)
				}
				waiting, taken := r.backend.Begin(id.ID{15: 7}, "Cy", "Hello"), r.backend.Begin(id.ID{15: 8}, "Di", "Hello")
				r.backend.Assign(taken, gatewaytest.Ana)
				for expect, want := range map[string]string{"none": `"owner_changed"`, sofia: `"name":"Ana"`, "Ana": `"field":"expect_owner"`} {
					if a := send(taken, expect); !strings.Contains(string(a.body), want) {
						t.Errorf("expecting %s: %s", expect, a.body)
					}
				}
				must[protocol.Empty](t, send(taken, ana))
				must[protocol.Empty](t, send(waiting, "none"))
			})
		})
	}
}
