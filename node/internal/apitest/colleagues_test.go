package apitest_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"parley/gateway/protocol"
)

// asked waits until an agent is asked by a colleague, and returns the offer to answer.
func (l *wsClient) asked(conv string) string {
	l.h.t.Helper()
	var offer string
	l.until(func(f frame) bool {
		if f.Ev != "me" {
			return false
		}
		for _, o := range must[protocol.Me](l.h.t, answer{status: 200, body: f.Body}).Offers {
			if o.Conv == conv {
				offer = o.Offer
			}
		}
		return offer != ""
	})
	return offer
}

func (l *wsClient) row(conv string) protocol.Row {
	l.h.t.Helper()
	return done[protocol.RowOK](l, "view", protocol.OfConv{Conv: conv}).Row
}

// An agent transfers a conversation to a colleague, who accepts it, and is then invited back. The customer learns who writes, and
// nothing of the notes.
func TestTransferToAnAgentAndInvite(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		customer, conv := h.talk()
		marta, jonas := h.agent(0), h.agent(1)
		for _, l := range []*wsClient{marta, jonas} {
			done[protocol.Empty](l, "presence", protocol.SetPresence{State: "not_accepting"})
		}
		done[protocol.Empty](marta, "pick", protocol.OfConv{Conv: conv})
		owner := marta.row(conv).Owner
		agents := done[protocol.ConfigOK](marta, "config", protocol.Empty{}).Agents
		other := agents[slices.IndexFunc(agents, func(a protocol.AgentConfig) bool { return strings.HasPrefix(a.Name, "Jonas") })].ID

		move := protocol.Transfer{Conv: conv, Agent: other, Note: "Wants a discount"}
		if code := codeOf(marta.call("transfer", move)); code != "not_accepting" {
			t.Errorf("to an agent who does not accept: %q", code)
		}
		move.Anyway = true
		done[protocol.Empty](marta, "transfer", move)
		offer := jonas.asked(conv)
		if r := jonas.row(conv); r.Owner.ID != owner.ID || len(r.Invited) != 1 || r.Invited[0].Note != move.Note || r.Invited[0].By != *owner {
			t.Errorf("asked with %+v", r)
		}
		done[protocol.SeqOK](jonas, "accept", protocol.OfOffer{Conv: conv, Offer: offer})
		if r := jonas.row(conv); r.Owner.ID != other || r.Transfers != 1 {
			t.Errorf("after the transfer: %+v", r)
		}

		done[protocol.Empty](jonas, "invite", protocol.Invite{Conv: conv, Agent: owner.ID})
		done[protocol.SeqOK](marta, "accept", protocol.OfOffer{Conv: conv, Offer: marta.asked(conv)})
		done[protocol.SendOK](marta, "send", protocol.Send{Conv: conv, Text: "I am here too"})
		customer.until(func(f frame) bool { return f.Ev == "message" && strings.Contains(string(f.Body), owner.Name) })
		done[protocol.SendOK](customer, "send", protocol.Send{Conv: conv, Text: "Thank you both"})
		marta.until(func(f frame) bool { return f.Ev == "message" && strings.Contains(string(f.Body), "Thank you both") })
		done[protocol.Empty](marta, "leave", protocol.Leave{Conv: conv})
		if code := codeOf(marta.call("send", protocol.Send{Conv: conv, Text: "One more thing"})); code != "not_owner" {
			t.Errorf("after leaving: %q", code)
		}
		told := about(customer, conv, 0)
		if !slices.Contains(told, "joined") || !slices.Contains(told, "left") || slices.Contains(told, "invited") {
			t.Errorf("the customer is told %q", told)
		}
		received, _ := customer.received()
		for _, f := range received {
			if strings.Contains(string(f.Body), "discount") {
				t.Errorf("the customer gets %s", f.Body)
			}
		}
	})
}

// Two agents pick the same conversation at the same moment. One has it, and the other is told who.
func TestTwoAgentsPickTheSameConversation(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		_, conv := h.talk()
		both := [2]*wsClient{h.agent(0), h.agent(1)}
		for _, l := range both {
			l.next++
			l.write(fmt.Sprintf(`{"id":%d,"cmd":"pick","key":%q,"body":{"conv":%q}}`, l.next, h.key(), conv))
		}
		var refused []*protocol.Error
		for _, l := range both {
			if f := l.until(func(f frame) bool { return f.Re == l.next && f.Ev == "" }); f.Error != nil {
				refused = append(refused, f.Error)
			}
		}
		owner := both[0].row(conv).Owner
		if len(refused) != 1 || owner == nil || !strings.Contains(fmt.Sprint(refused[0].Details), owner.ID) {
			t.Errorf("refused %+v, %+v has it", refused, owner)
		}
	})
}
