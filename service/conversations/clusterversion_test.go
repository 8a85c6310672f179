package conversations_test

import (
	"testing"
	"time"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

// Nodes of version 5 would show a side message as a plain note, and send no blind copy.
func TestClusterVersion5RefusesSidesMergesAndRatingRequests(t *testing.T) {
	withSidesAt(t, 5, func(t *testing.T, r *sideRig) {
		second := protocol.Ticket{Email: "cy@example.org", Subject: "Boots again", Text: "Hello?"}
		other := Do[protocol.StartOK](r.customer, "ticket", second).Conv
		inbox := map[string]any{
			"id": id.Format(id.Inbox, gatewaytest.Inbox), "queue": id.Format(id.Queue, gatewaytest.Queue),
			"name": "Shop", "style": "live", "rating_by_email": true,
		}
		reply := protocol.Send{Conv: r.conv, Text: "Tomorrow", Bcc: []string{carrier}}
		merge := map[string]string{"conv": other, "into": r.conv}
		const refused = "cluster_version"
		r.expectCode(r.ana.Call("forward", r.body(nil)), refused)
		r.expectCode(r.ana.Call("send", reply), refused)
		r.expectCode(r.As(service.Supervisor).Call("merge_conversations", merge), refused)
		r.expectText(r.admin.Call("put_inbox", inbox), refused, "rating_by_email")

		reply.Bcc = nil
		Do[any](r.ana, "send", reply)
		Do[any](r.ana, "resolve", protocol.OfConv{Conv: r.conv})
		r.Pass(2 * time.Hour)
		key := protocol.CreateAPIKey{Name: "Survey", Role: "agent"}
		survey := r.WithToken(Do[protocol.CreateAPIKeyOK](r.admin, "create_api_key", key).Token)
		r.expectCode(survey.Call("rate", map[string]string{"conv": r.conv, "score": "good"}), refused)
	})
}
