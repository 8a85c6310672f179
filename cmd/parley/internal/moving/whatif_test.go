package moving_test

import (
	"encoding/json"
	"fmt"
	"math"
	"testing"
	"time"

	"parley/cmd/parley/internal/moving"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/internal/callcentretest"
	"parley/node/nodetest"
)

// callLog returns the records of a call log. Every other agent has left, and is a member of no queue.
func callLog(centre callcentretest.Centre, log []callcentretest.Call, midnight time.Time) (records recordList) {
	for n := range centre.Agents {
		a := &moving.Agent{Login: fmt.Sprint("agent", n), Name: fmt.Sprint("Agent ", n), Deactivated: n%2 == 0}
		if !a.Deactivated {
			a.Queues = []string{"Support"}
		}
		records = append(records, moving.Record{Agent: a})
	}
	at := func(seconds int64) int64 { return midnight.UnixMilli() + 1000*seconds }
	for n, call := range log {
		c := protocol.ArchivedConversation{ID: fmt.Sprint(n), Revision: "1", Customer: protocol.ArchivedCustomer{ID: fmt.Sprint(n)}, Inbox: "Shop", Queue: "Support", Kind: "live",
			StartedAt: at(call.Arrived), EndedAt: at(call.Ended), Events: []protocol.ArchivedEvent{{Type: "queued", At: at(call.Arrived), By: "system", Queue: "Support"}}}
		if call.Agent >= 0 {
			c.Events = append(c.Events, protocol.ArchivedEvent{Type: "assigned", At: at(call.Answered), By: "system", Agent: fmt.Sprint("agent", call.Agent)})
		}
		records = append(records, moving.Record{Conversation: &moving.Conversation{ArchivedConversation: c}})
	}
	return records
}

func TestWhatIfOnThreeDaysOfAnImportedCallCentre(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, centre, midnight := newRig(t), callcentretest.Bank(), time.Now().Truncate(day).Add(-4*day)
		centre.PerHour = centre.PerHour[:4] // the mornings
		log := centre.Run(3, 7)
		r.imports(callLog(centre, log, midnight), "problems: 0")
		putQueue := func(change func(*protocol.Queue)) protocol.ConfigChange {
			for _, q := range ask[protocol.ConfigOK](r, "config", protocol.Empty{}).Queues {
				if q.ID == id.Format(id.Queue, gatewaytest.Queue) {
					change(&q)
					body, _ := json.Marshal(q)
					return protocol.ConfigChange{Cmd: "put_queue", Body: body}
				}
			}
			panic("no queue")
		}
		whatIf := func(firstDay int, changes ...protocol.ConfigChange) protocol.WhatIfOK {
			return ask[protocol.WhatIfOK](r, "what_if", protocol.WhatIf{Since: midnight.AddDate(0, 0, firstDay).UnixMilli(), Until: time.Now().UnixMilli(), Changes: changes})
		}
		agrees := func(got protocol.ReplayFigures, want callcentretest.Figures) {
			t.Helper()
			t.Logf("%+v, want %+v", got, want)
			if math.Abs(float64(got.MeanWaitMS)/1000/want.MeanWait-1) > 0.2 || math.Abs(got.ServiceLevel-want.ServiceLevel) > 0.05 {
				t.Error("the figures differ")
			}
		}
		threshold := func(q *protocol.Queue) { q.ServiceLevelMS = new(int64(callcentretest.Threshold * 1000)) }

		// Nothing is fitted without earlier days.
		got := whatIf(0, putQueue(threshold))
		agrees(got.Total.Changed, callcentretest.Measure(log, -1))
		equal(t, []any{got.Total.Chats, got.Total.Fit, got.Total.Reasons, *got.Imported}, []any{len(log), "good", "[]", "{1 1 <nil>}"})

		wrapUp := putQueue(func(q *protocol.Queue) { threshold(q); q.WrapUpMS = new(int64(180_000)) })
		got = whatIf(1, wrapUp)
		centre.WrapUp = 180
		agrees(got.Total.Changed, callcentretest.Measure(centre.Run(3, 7)[len(log)-got.Total.Chats:], -1))
		if ms := got.Imported.AfterWorkMS; ms == nil || *ms < 70_000 || *ms > 110_000 {
			t.Errorf("the after-call work of 90 s is fitted as %+v", got.Imported)
		}

		ask[any](r, wrapUp.Cmd, wrapUp.Body)
		equal(t, whatIf(2).Total.Reasons, "[imported settings_changed]")
	})
}
