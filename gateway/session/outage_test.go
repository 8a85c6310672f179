package session_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/gateway/gatewaytest"
	"parley/gateway/hub"
	"parley/gateway/protocol"
	"parley/gateway/session"
	"parley/service/backend"
)

// busyContacts cannot read contacts.
type busyContacts struct{ backend.Backend }

func (b busyContacts) View(ctx context.Context, r id.Ref) (event.Message, error) {
	if r.Kind == id.Contact {
		return nil, actors.ErrBusy
	}
	return b.Backend.View(ctx, r)
}

func TestWhichRefusalsAreAnOutage(t *testing.T) {
	visit := func(r *rig) { r.customerAt(gatewaytest.Remote, 1) }
	rush := func(r *rig) { gatewaytest.Overload(&r.server.Env.Admission); visit(r) }
	tests := []struct {
		name    string
		option  option
		happens func(*rig)
		want    bool // the grace of an agent is extended
	}{
		{"a wrong token", withAdmission, func(r *rig) { r.connect().call("hello", protocol.Hello{Role: "agent", Token: "wrong"}) }, false},
		{"a visitor is shed", withAdmission, rush, false},
		{"an unknown customer is shed", func(o *session.Options, _ *hub.Options) { o.Env.Backend = withoutReplicas{o.Env.Backend} }, rush, true},
		{"a hello fails", func(o *session.Options, _ *hub.Options) { o.Env.Backend = busyContacts{o.Env.Backend} }, visit, true},
		{"a full node", func(o *session.Options, _ *hub.Options) { o.Limits.Connections = 1 }, func(r *rig) { r.dial(gatewaytest.Remote, "") }, true},
		{"a long backlog", withAdmission, func(r *rig) { r.server.Env.Admission.ObserveBacklog(2 * time.Second) }, true},
		{"a drain", func(o *session.Options, _ *hub.Options) {
			o.OtherGateways = func() []string { return []string{"http://other.test"} }
		}, func(r *rig) { r.server.Drain() }, true},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			bubble(t, func(t *testing.T, r *rig) {
				ana, _ := r.agent(gatewaytest.Ana)
				synctest.Sleep(time.Second)
				tt.happens(r)
				ana.ws.Close()
				waits := func() bool {
					v, err := r.backend.View(t.Context(), id.Ref{Kind: id.Agent, ID: gatewaytest.Ana})
					if err != nil {
						t.Fatal(err)
					}
					return v.(*agt.View).Presence != agt.Presence_OFFLINE
				}
				if synctest.Sleep(55 * time.Second); waits() != tt.want {
					t.Errorf("the grace is extended: %v", !tt.want)
				}
				if synctest.Sleep(15 * time.Second); waits() {
					t.Error("the grace does not end")
				}
			}, tt.option)
		})
	}
}
