package apitest_test

import (
	"encoding/json"
	"regexp"
	"slices"
	"testing"
	"time"

	"parley/gateway/protocol"
)

func change(cmd string, body any) protocol.ConfigChange {
	raw, _ := json.Marshal(body)
	return protocol.ConfigChange{Cmd: cmd, Body: raw}
}

func (h *testCentre) queueNamed(name string) protocol.Queue {
	all := done[protocol.ConfigOK](h.agent(3), "config", protocol.Empty{}).Queues
	return all[slices.IndexFunc(all, func(q protocol.Queue) bool { return q.Name == name })]
}

// rushInSales lets customers arrive a second apart, and Marta serve them one after the other. She needs 5 seconds to accept a chat, and
// 55 to resolve it. It returns the customers and their conversations. The last ones still wait.
func (h *testCentre) rushInSales(served, waiting int) (customers []*wsClient, convs []string) {
	h.changeQueue("Sales", func(q *protocol.Queue) { q.Limit, q.ReplyMS = 1, new(int64(100_000)) })
	for range served + waiting {
		customer, conv := h.talk()
		customers, convs = append(customers, customer), append(convs, conv)
		h.pass(time.Second)
	}
	marta := h.agent(0)
	done[protocol.Empty](marta, "presence", protocol.SetPresence{State: "accepting"})
	for _, conv := range convs[:served] {
		offer := marta.offered(conv)
		h.pass(5 * time.Second)
		done[protocol.SeqOK](marta, "accept", protocol.OfOffer{Conv: conv, Offer: offer})
		done[protocol.SeqOK](marta, "send", protocol.Send{Conv: conv, Text: "Hello"})
		h.pass(55 * time.Second)
		done[protocol.ResolveOK](marta, "resolve", protocol.Resolve{Conv: conv})
	}
	return customers, convs
}

// Marta takes a customer every minute, so the second in line can expect two minutes.
func TestCustomersGetARangeOfTheirWait(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		customers, _ := h.rushInSales(5, 2)
		h.pass(3 * time.Second)
		if last := customers[6].queued(); last.Position != 2 || last.WaitFromMS/10_000 != 2 || last.WaitToMS/10_000 != 24 || last.WaitMS < 120_000 || last.WaitMS > 150_000 {
			t.Errorf("%+v", last)
		}
	})
}

// Released clients read the estimate from wait_ms, in the pushes to customers and to agents.
func TestEstimatesHaveTheirReleasedFields(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		customers, _ := h.rushInSales(5, 2)
		agent := h.agent(0)
		done[protocol.Empty](agent, "watch", protocol.Watch{View: "queues"})
		h.pass(3 * time.Second)
		estimate := regexp.MustCompile(`"wait_ms":[1-9]\d*[,}]`)
		for push, to := range map[string]*wsClient{"queue": customers[6], "queues": agent} {
			if !slices.ContainsFunc(to.frames(), func(f frame) bool { return f.Ev == push && estimate.Match(f.Body) }) {
				t.Errorf("no push %s has an estimate", push)
			}
		}
	})
}

// The waits of a rush do not apply to a customer for whom an agent is free.
func TestAnOfferedChatGetsNoEstimate(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		h.rushInSales(5, 0)
		h.pass(5 * time.Second)
		customer, _ := h.talk()
		h.pass(3 * time.Second)
		if got := customer.queued(); got != (protocol.QueuePush{Position: 1}) {
			t.Errorf("%+v", got)
		}
	})
}

// The first in line might still be offered, so the estimate follows the position. The second gets both at once.
func TestTheEstimateDoesNotDelayThePosition(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		h.rushInSales(5, 0)
		_, conv := h.talk()
		marta := h.agent(0)
		done[protocol.SeqOK](marta, "accept", protocol.OfOffer{Conv: conv, Offer: marta.offered(conv)})
		for position := 1; position <= 2; position++ {
			h.pass(5 * time.Second)
			customer, _ := h.talk()
			h.pass(1600 * time.Millisecond) // the time of one digest
			if got := customer.queued(); got.Position != position || (got.WaitMS > 0) != (position > 1) {
				t.Errorf("number %d is first told %+v", position, got)
			}
			h.pass(time.Second)
			if got := customer.queued(); got.Position != position || got.WaitMS == 0 {
				t.Errorf("number %d is then told %+v", position, got)
			}
		}
	})
}

// A customer who moves up and is offered within one digest does not keep the estimate of the old position.
func TestTheEstimateFollowsAnOfferedChatToTheFront(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		customers, convs := h.rushInSales(5, 4)
		h.pass(5 * time.Second)
		fourth := customers[8].queued()
		marta := h.agent(0)
		for _, conv := range convs[5:8] {
			done[protocol.SeqOK](marta, "accept", protocol.OfOffer{Conv: conv, Offer: marta.offered(conv)})
			done[protocol.ResolveOK](marta, "resolve", protocol.Resolve{Conv: conv})
		}
		h.pass(3 * time.Second)
		if got := customers[8].queued(); fourth.Position != 4 || got.Position != 1 || got.WaitMS == 0 || got.WaitMS > fourth.WaitMS/2 {
			t.Errorf("after %+v the customer is told %+v", fourth, got)
		}
	})
}

// Chats that an agent took within seconds say nothing about the wait when no agent is free.
func TestQuickAnswersPromiseNoShortWait(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		h.changeQueue("Sales", func(q *protocol.Queue) { q.Limit, q.ReplyMS = 1, new(int64(100_000)) })
		marta := h.agent(0)
		done[protocol.Empty](marta, "presence", protocol.SetPresence{State: "accepting"})
		for i := range 6 {
			_, conv := h.talk()
			offer := marta.offered(conv)
			h.pass(2 * time.Second)
			done[protocol.SeqOK](marta, "accept", protocol.OfOffer{Conv: conv, Offer: offer})
			if i < 5 {
				done[protocol.ResolveOK](marta, "resolve", protocol.Resolve{Conv: conv})
			}
		}
		for position := 1; position <= 6; position++ {
			customer, _ := h.talk()
			h.pass(3 * time.Second)
			if got := customer.queued(); got != (protocol.QueuePush{Position: position}) {
				t.Errorf("number %d is told %+v", position, got)
			}
		}
	})
}
