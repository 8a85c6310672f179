package reports_test

import (
	"testing"
	"time"

	"parley/gateway/protocol"
	. "parley/node/nodetest"
)

func TestWhatIfMakesConcurrentChatsLonger(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		since := time.Now().UnixMilli()
		rushInSales(h, 4, 0)
		boss, sales := h.Agent(2), h.QueueNamed("Sales")
		sales.Limit = 4
		ask := protocol.WhatIf{Since: since, Until: since + 3600_000, Changes: []protocol.ConfigChange{change("put_queue", sales)}}
		free := Do[protocol.WhatIfOK](boss, "what_if", ask).Total
		ask.Slowdown = 0.5
		slowed := Do[protocol.WhatIfOK](boss, "what_if", ask).Total
		if free.Changed.MeanHandleMS != free.Unchanged.MeanHandleMS || slowed.Unchanged != free.Unchanged || slowed.Changed.MeanHandleMS < free.Changed.MeanHandleMS*3/2 {
			t.Errorf("without a slowdown: %+v\nwith one: %+v", free, slowed)
		}
		for _, ask.Slowdown = range []float64{-0.1, 13} {
			if f := boss.Call("what_if", ask); f.Code() != protocol.Invalid {
				t.Errorf("a slowdown of %v: %+v", ask.Slowdown, f)
			}
		}
	})
}
