package apitest_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"parley/engine/id"
	"parley/gateway/protocol"
)

// listsAgree compares the figures answered, late and abandoned of each queue on a page with the totals of their lists.
func (h *testCentre) listsAgree(page *wsClient) figures {
	h.t.Helper()
	var want, got figures
	for range 10 { // the figures are sent every two seconds
		want, got = shown(page), figures{}
		maps.DeleteFunc(want, func(name string, _ int) bool {
			figure, _, _ := strings.Cut(name, " ")
			return figure != "answered" && figure != "late" && figure != "abandoned"
		})
		for q, queue := range h.node.Config().Queues {
			for _, figure := range []string{"answered", "late", "abandoned"} {
				if l := done[protocol.ListOK](page, "list", protocol.List{Figure: figure, Queue: id.Format(id.Queue, q)}); l.Total > 0 {
					got[figure+" "+queue.Name] = l.Total
				}
			}
		}
		if maps.Equal(want, got) {
			return got
		}
		h.pass(time.Second)
	}
	h.t.Fatalf("the wall shows %v,\nthe lists have %v", want, got)
	return nil
}

// The list behind a figure has as many conversations as the figure says, whatever customers and agents do, also after the limit of
// the queue has changed.
func TestListsBehindFiguresHaveTheirCounts(t *testing.T) {
	for seed := range uint64(3) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			inCentreWith(t, true, func(h *testCentre) {
				limit := func(ms int64) {
					for _, name := range []string{"Sales", "Support"} {
						h.changeQueue(name, func(q *protocol.Queue) { q.ReplyMS = &ms })
					}
				}
				limit(10_500)
				supervisor := h.agent(2)
				done[protocol.Empty](supervisor, "watch", protocol.Watch{View: "queues"})
				h.busy(rand.New(rand.NewPCG(seed, 1)), supervisor, 120, func([]string) { h.listsAgree(supervisor) })
				limit(3_600_000)
				if f := h.listsAgree(supervisor); f["answered Sales"] < 3 || f["abandoned Sales"] < 1 || f["late Sales"] < 1 {
					t.Errorf("the steps lead to nothing: %v", f)
				}
			})
		})
	}
}
