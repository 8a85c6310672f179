package apitest_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
)

func TestTheAnswerOfAThirdPartyReachesAClosedPage(t *testing.T) {
	for _, status := range []string{"open", "on_hold"} {
		t.Run(status, func(t *testing.T) {
			inCentre(t, func(h *testCentre) { answerReachesAClosedPage(h, status) })
		})
	}
}

func answerReachesAClosedPage(h *testCentre, status string) {
	const carrier = "desk@carrier.example"
	phone, desk := h.pocket(0, "marta"), h.agent(0)
	done[protocol.Empty](desk, "presence", protocol.SetPresence{State: "accepting"})
	_, c := h.talk()
	done[protocol.SeqOK](desk, "accept", protocol.OfOffer{Conv: c, Offer: desk.offered(c)})
	asked, err := id.Parse(id.Conversation, c)
	h.ok(err)
	view := h.node.Conversation(asked)
	account := gatewaytest.SendingAccount()
	account.Inbox = id.Format(id.Inbox, id.FromBytes(view.Inbox))
	done[any](h.agent(3), "put_mail", account)
	done[protocol.SendOK](desk, "send", protocol.Send{Conv: c, Text: "I will ask."})
	done[protocol.ForwardOK](desk, "forward", protocol.Forward{
		Conv: c, To: protocol.Addresses{carrier}, Subject: "Parcel", Text: "Where is it?",
	})
	if status != "open" {
		done[any](desk, "set_status", map[string]string{"conv": c, "status": status})
	}
	_ = desk.ws.Close()
	h.pass(20 * time.Second)
	phone.heard()

	answer := func(automatic bool) (seq uint64, _ []pushed) {
		seq = h.node.Converse(event.System, asked, &conv.Command{Body: &conv.Command_SideReply{
			SideReply: &conv.SideReply{
				Origin: &conv.SideOrigin{Conversation: view.Id, Id: 1}, Automatic: automatic,
				Message: &conv.Post{Text: "At the depot", People: &conv.MailPeople{From: carrier}},
			},
		}})
		h.pass(20 * time.Second)
		return seq, phone.heard()
	}
	if _, heard := answer(true); len(heard) > 0 {
		h.t.Errorf("an automatic reply: %+v", heard)
	}
	for range 2 {
		seq, heard := answer(false)
		url := fmt.Sprintf("/c/%d?seq=%d", view.Number, seq)
		if len(heard) != 1 || heard[0].Reason != "side_reply" || heard[0].URL != url || heard[0].Tag != c ||
			strings.Contains(heard[0].Title+heard[0].Body, "depot") {
			h.t.Errorf("an answer: %+v, want one for %s", heard, url)
		}
	}
}
