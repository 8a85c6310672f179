package webhook_test

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/integration/webhook"
)

func TestLoadTestReachesWebhooksOnlyIfItAsks(t *testing.T) {
	for _, asks := range []bool{false, true} {
		inRig(t, webhook.Options{}, func(r *rig) {
			type object = map[string]any
			marked, queue := id.ForLoadTest(asks, 1, 0), id.Format(id.Queue, gatewaytest.Queue)
			inbox := id.Format(id.Inbox, marked)
			done[any](r, "put_inbox", object{"id": inbox, "name": "Test", "queue": queue, "style": "live", "anonymous": true})
			done[any](r, "put_agent", object{"id": id.Format(id.Agent, marked), "name": "Test", "login": "test", "role": "agent"})
			done[any](r, "put_rule", object{
				"name": "Greet", "on": "started", "actions": []object{{"do": "reply", "value": "From a rule"}},
			})
			r.subscribe("message.created", "agent.presence")
			since := time.Now().UnixMilli()

			r.Post("Visitor "+inbox+":"+gatewaytest.Secret(1), "start", object{"text": "Simulated"})
			var want []string
			if asks {
				want = []string{"Simulated"}
			}
			r.expect(want...)
			r.Connect(marked)
			presence := &agt.Command_SetPresence{SetPresence: &agt.SetPresence{Presence: agt.Presence_ACCEPTING}}
			r.Do(event.Agent(marked), id.Ref{Kind: id.Agent, ID: marked}, &agt.Command{Body: presence})
			if got := r.after(time.Second); (len(got) > 0) != asks {
				t.Errorf("with webhooks %v, the presence sent %q", asks, summary(got))
			}
			stream := done[protocol.EventsOK](r, "events", object{"since": since})
			if (len(stream.Events) > 0) != asks {
				t.Errorf("with webhooks %v, the stream has %d events", asks, len(stream.Events))
			}
			_, real := r.begin(1, "Real")
			r.expect("Real", "From a rule")
			w := r.Post(r.admin, "assign", object{"conv": real, "agent": id.Format(id.Agent, marked)})
			if !strings.Contains(w.Body.String(), "unknown_agent") {
				t.Errorf("a real customer for a simulated agent: %s", w.Body)
			}
		})
	}
}

// A card is erased with its last conversation, as after the retention period of a load test's or the probe's inbox.
func TestTheErasureOfASimulatedCustomerReachesWebhooksOnlyIfTheLoadTestAsks(t *testing.T) {
	for _, asks := range []bool{false, true} {
		inRig(t, webhook.Options{}, func(r *rig) {
			type object = map[string]any
			inbox, queue := id.Format(id.Inbox, id.ForLoadTest(asks, 1, 0)), id.Format(id.Queue, gatewaytest.Queue)
			done[any](r, "put_inbox", object{
				"id": inbox, "name": "Test", "queue": queue, "style": "live", "anonymous": true,
			})
			r.subscribe("contact.erased")
			since := time.Now().UnixMilli()
			w := r.Post("Visitor "+inbox+":"+gatewaytest.Secret(1), "start", object{"text": "Simulated"})
			var started protocol.StartOK
			if err := json.Unmarshal(w.Body.Bytes(), &started); err != nil || started.Conv == "" {
				t.Fatalf("%v: %s", err, w.Body)
			}
			done[any](r, "erase", protocol.OfConv{Conv: started.Conv})
			if got := r.after(time.Minute); (len(got) > 0) != asks {
				t.Errorf("with webhooks %v, the erasure sent %q", asks, summary(got))
			}
			stream := done[protocol.EventsOK](r, "events", object{"since": since})
			if (len(stream.Events) > 0) != asks {
				t.Errorf("with webhooks %v, the stream has %d events", asks, len(stream.Events))
			}
		})
	}
}
