package explorer_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/stage"
	"parley/internal/testlevel"
)

var successor = stage.ID(6) // the queue that takes over when support is archived

// lossyHistory is a history in which e-mails fail, replies are deleted, and inboxes and queues are archived.
type lossyHistory struct {
	*history
	losses []loss
}

// loss is a moment at which a customer has lost their answer.
type loss struct {
	in     *thread
	events int // in its log before the loss
	how    string
}

// I16 also holds for a customer whose answer has not arrived.
func TestHistoriesOfDeliveries(t *testing.T) {
	testlevel.Slow(t)
	lost := map[string]int{}
	for i := range uint64(*histories) / 2 {
		h := &lossyHistory{history: newHistory(*seed+i, entity.Version)}
		if err := h.walk(); err != nil {
			t.Fatalf("-seed %d -histories 2: %v\n%s", *seed+i, err, h)
		}
		for _, l := range h.losses {
			lost[l.how]++
		}
	}
	if *histories >= 500 && len(lost) < 3 {
		t.Errorf("the histories have only these losses: %v", lost)
	}
}

func TestHistoriesFindTheLostRepliesOfVersion7(t *testing.T) {
	for i := range uint64(100) {
		if (&lossyHistory{history: newHistory(i, 7)}).walk() != nil {
			return
		}
	}
	t.Error("no history violates I16")
}

func (h *lossyHistory) walk() error {
	for range 30 {
		c := pick(h.history, h.all...)
		switch n := h.dice.IntN(20); {
		case n < 8:
			h.step()
		case n < 19:
			h.replyIsLost(c)
		case h.dice.IntN(2) == 0:
			h.config.Inboxes[pick(h.history, plainSite, botSite)].Archived = true
		default:
			h.archiveSupport()
		}
		h.settle()
		h.passOnWaiting()
		for _, check := range []func() error{h.checkAnswerable, h.checkLosses, h.checkServed} {
			if err := check(); err != nil {
				return err
			}
		}
	}
	return nil
}

// replyIsLost lets the customer write and the agent answer and decide. Then the answer may fail to arrive.
func (h *lossyHistory) replyIsLost(c *thread) {
	h.pass(time.Hour) // earlier replies have left
	h.customerWrites(c)
	h.settle()
	h.do(c, lead, &conv.Command{Body: &conv.Command_Assign{Assign: &conv.Assign{Agent: lead.ID.Bytes()}}})
	h.settle()
	before := len(c.Log)
	if !h.do(c, lead, post(&conv.Post{Text: "Here is your answer."})) {
		return
	}
	reply := c.Log[before+slices.IndexFunc(c.Log[before:], isReply)]
	h.do(c, lead, setStatus(pick(h.history, conv.Status_OPEN, conv.Status_PENDING, conv.Status_RESOLVED)))
	if h.dice.IntN(4) == 0 {
		h.merge(c)
	}
	h.settle()
	if h.dice.IntN(3) == 0 {
		h.losses = append(h.losses, loss{c, len(c.Log), "deleted"})
		deletion := &conv.Command_DeleteMessage{DeleteMessage: conversation.RefOf(&reply, c.contact.Bytes())}
		h.do(c, lead, &conv.Command{Body: deletion})
		return
	}
	h.now = h.now.Add(time.Minute)
	h.decide(c, entity.Input{By: event.System, Wake: true})
	for _, e := range h.pending {
		m, isMail := e.send.Body.(*conv.Mail)
		if !isMail || m.Kind != conv.MailKind_UNREAD || m.Upto < reply.Pub {
			continue
		}
		if h.dice.IntN(2) == 0 {
			h.losses = append(h.losses, loss{c, len(c.Log), "refused"})
			e.verdict = &entity.Answered{Effect: e.send, Code: conversation.MailRefused}
			return
		}
		h.pass(pick(h.history, time.Second, time.Hour))
		h.losses = append(h.losses, loss{c, len(c.Log), "bounced"})
		h.do(c, event.System, &conv.Command{Body: &conv.Command_MailFailed{MailFailed: &conv.MailFailed{To: m.To}}})
		return
	}
}

// archiveSupport gives the members and the inboxes of the queue to another one, and archives it.
func (h *lossyHistory) archiveSupport() {
	h.config.Queues[successor] = &centre.Queue{Id: successor.Bytes()}
	h.config.Queues[support].Archived = true
	h.config.Agents[lead.ID].Queues = []*centre.Member{{Queue: successor.Bytes()}}
	for _, inbox := range h.config.Inboxes {
		inbox.Queue = successor.Bytes()
	}
}

// passOnWaiting does what a queue without members does with the conversations that wait in it.
func (h *lossyHistory) passOnWaiting() {
	for _, c := range h.all {
		if v := c.view(); conversation.Waits(v) && !h.config.Served(id.FromBytes(v.Queue)) {
			h.do(c, event.System, &conv.Command{Body: &conv.Command_Reroute{Reroute: &conv.Reroute{}}})
		}
	}
	h.settle()
}

// checkServed checks that no conversation waits where nobody would take it.
func (h *lossyHistory) checkServed() error {
	for _, c := range h.all {
		if v := c.view(); conversation.Waits(v) && !h.config.Served(id.FromBytes(v.Queue)) {
			return fmt.Errorf("%s waits in a queue without members (I16)", c.name)
		}
	}
	return nil
}

// checkLosses checks that a customer who has lost their answer is unanswered and in somebody's work, until somebody
// acts who can know of the loss. A conversation that had closed before can only record the loss.
func (h *lossyHistory) checkLosses() error {
	for _, l := range h.losses {
		c, v := l.in, l.in.view()
		if !slices.ContainsFunc(c.Log[l.events:], func(e event.Event) bool {
			return e.Body.(*conv.Event).GetReplyFailed() != nil
		}) {
			return fmt.Errorf("the answer in %s is %s, and nobody is told (I16)", c.name, l.how)
		}
		closesOrMerges := slices.ContainsFunc(c.Log[l.events:], func(e event.Event) bool {
			return e.Body.(*conv.Event).GetClosed() != nil
		})
		hadClosed := v.Status == conv.Status_CLOSED && v.CloseReason != conv.CloseReason_MERGED
		if hadClosed || closesOrMerges || c.settlesOwn(l.events) || h.isSilenced(c.contact) {
			continue
		}
		if conversation.Ended(v) || conversation.Parked(v) || v.UnansweredSince == 0 && v.Status != conv.Status_BOT {
			return fmt.Errorf("the answer in %s is %s, and it is %v, unanswered since %d (I16)",
				c.name, l.how, v.Status, v.UnansweredSince)
		}
	}
	return nil
}
