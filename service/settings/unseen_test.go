package settings_test

import (
	"testing"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

func TestAdministratorsLearnOfOpenWorkThatNobodySees(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		check := func(when string, want int) {
			t.Helper()
			got := Do[protocol.UnseenQueuesOK](r.As(service.Administrator), "unseen_queues", protocol.Empty{}).Queues
			if len(got) != want || want > 0 && got[0].ID != id.Format(id.Queue, gatewaytest.Queue) {
				t.Errorf("%s: %v", when, got)
			}
		}
		everybodyLeaves := func(access string) {
			for _, a := range gatewaytest.People() {
				a.Queues, a.Access = nil, access
				r.Node.Put(a)
			}
		}
		conv := Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "Hello"}).Conv
		everybodyLeaves("all_queues")
		check("a supervisor sees all queues", 0)
		everybodyLeaves("own_queues")
		check("nobody sees the queue", 1)

		other := &centre.Queue{Id: id.ID{1: 2, 15: 2}.Bytes(), Name: "Other", Pool: gatewaytest.Pool.Bytes()}
		r.Configure(&cfg.Command{Body: &cfg.Command_PutQueue{PutQueue: other}})
		check("another queue has no conversations", 1)

		r.Node.Put(gatewaytest.People()[0])
		check("an agent has joined it", 0)
		Do[protocol.Empty](r.Visitor(1), "end", protocol.OfConv{Conv: conv})
		everybodyLeaves("own_queues")
		check("the conversation has ended", 0)
	})
}
