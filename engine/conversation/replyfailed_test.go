package conversation_test

import (
	"slices"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/rules"
)

// repliedTicket returns a ticket that ana has answered, and the reply's seq. Its e-mail has not left.
func repliedTicket(t *testing.T) (*talk, uint64) {
	t.Helper()
	k := begun(t, centre.Style_LIVE_RETURN)
	k.cfg.Mailboxes = sending
	k.do(event.Entity(id.Ref{Kind: id.Contact, ID: contact}), ticket("Boots", ""))
	k.takes(ana)
	k.advance(time.Minute)
	return k, k.do(event.Agent(ana), say("They are on their way.")).Seq
}

// mailsReplies lets the e-mail of a ticket leave, and returns it.
func (k *talk) mailsReplies() *conv.Mail {
	k.advance(20 * time.Second)
	return k.mail()
}

func (k *talk) mailAccepted(m *conv.Mail) {
	k.mailed(m, "", &conv.Mail{State: conv.MailState_MAIL_SENT, Upto: m.Upto, Messages: 1})
}

func (k *talk) bounces(c *conv.MailFailed) {
	k.do(fromHost, &conv.Command{Body: &conv.Command_MailFailed{MailFailed: c}})
}

// told reports whether the last step has told an agent of a failed reply.
func (k *talk) told(agent id.ID) bool {
	return slices.ContainsFunc(k.last, func(e entity.Send) bool {
		c, _ := e.Body.(*agt.Command)
		return e.Target.ID == agent && c.GetMention().GetReason() == conversation.ReasonReplyFailed
	})
}

// returnsTo checks that the last step has asked an agent to take the conversation again, and grants that.
func (k *talk) returnsTo(t *testing.T, agent id.ID) {
	t.Helper()
	r, _ := k.reserve()
	k.do(fromAgent, offer(r, agent, k.s.View().N))
	k.is(t, conv.Status_OPEN, conv.Route_ASSIGNED, agent)
}

func TestT40AFailedReplyReturnsTheTicket(t *testing.T) {
	failures := map[string]func(*talk, *conv.Mail){
		"refused":  func(k *talk, m *conv.Mail) { k.mailed(m, conversation.MailRefused, nil) },
		"given up": func(k *talk, m *conv.Mail) { k.mailed(m, conversation.MailGivenUp, nil) },
		"bounced": func(k *talk, m *conv.Mail) {
			k.mailAccepted(m)
			k.bounces(&conv.MailFailed{To: m.To})
		},
		"bounced by an alias": func(k *talk, m *conv.Mail) {
			k.mailAccepted(m)
			k.bounces(&conv.MailFailed{To: "mailbox@example.net"})
		},
		"bounced before the verdict": func(k *talk, m *conv.Mail) { k.bounces(&conv.MailFailed{To: m.To}) },
	}
	decisions := map[string]*conv.Command{
		"resolved": resolve, "pending": setStatus(conv.Status_PENDING, ""), "snoozed": setStatus(conv.Status_SNOOZED, "reply"),
	}
	for how, fail := range failures {
		for status, decision := range decisions {
			t.Run(how+" while "+status, func(t *testing.T) {
				k, _ := repliedTicket(t)
				k.do(event.Agent(ana), decision)
				fail(k, k.mailsReplies())
				if !k.told(ana) {
					t.Errorf("ana is not told: %v", k.sent())
				}
				k.returnsTo(t, ana)
				if v := k.s.View(); v.UnansweredSince != k.now.UnixMilli() || v.MailFailedAt == 0 {
					t.Errorf("unanswered since %d, failed at %d", v.UnansweredSince, v.MailFailedAt)
				}
				k.do(event.Agent(ana), sendNow)
				if again := k.mail(); !again.GetAgain() || k.s.View().UnansweredSince != 0 {
					t.Errorf("sent again: %v, unanswered since %d", again, k.s.View().UnansweredSince)
				}
			})
		}
	}
}

func TestT40NothingReturnsIfNoAnswerIsMissing(t *testing.T) {
	tests := map[string]func(*talk, *conv.Mail){
		"the customer has read it in the chat": func(k *talk, m *conv.Mail) {
			k.s.Mark(customer, 0, m.Upto)
			k.mailed(m, conversation.MailRefused, nil)
		},
		"a complaint": func(k *talk, m *conv.Mail) {
			k.mailAccepted(m)
			k.bounces(&conv.MailFailed{To: m.To, Complaint: true})
		},
		"a delay": func(k *talk, m *conv.Mail) { k.do(fromHost, delayed(k.now.Add(time.Hour).UnixMilli())) },
		"a transcript for somebody else bounces": func(k *talk, m *conv.Mail) {
			k.mailAccepted(m)
			k.do(event.Agent(ana), transcript("lawyer@example.net"))
			k.bounces(&conv.MailFailed{To: "lawyer@example.net"})
		},
		"an automatic message fails": func(k *talk, m *conv.Mail) {
			k.mailAccepted(m)
			k.rules(on(rules.Trigger_ATTRIBUTE, when(), reply("We have noted that.")))
			k.do(event.Agent(ana), describe(numberOf("order", 4711)))
			k.mailed(k.mailsReplies(), conversation.MailRejected, nil)
		},
		"the cluster has version 7": func(k *talk, m *conv.Mail) {
			k.version = 7
			k.mailed(m, conversation.MailRefused, nil)
		},
	}
	for name, happens := range tests {
		t.Run(name, func(t *testing.T) {
			k, _ := repliedTicket(t)
			k.do(event.Agent(ana), setStatus(conv.Status_PENDING, ""))
			happens(k, k.mailsReplies())
			if k.is(t, conv.Status_PENDING, conv.Route_IDLE, none); k.told(ana) {
				t.Error("ana is told")
			}
		})
	}
}

// An agent who knows of the failure decides. The same failure does not bring the ticket back again.
func TestT40AnAgentCanResolveAfterAFailure(t *testing.T) {
	k, _ := repliedTicket(t)
	m := k.mailsReplies()
	k.do(event.Agent(ana), undoable)
	k.mailed(m, conversation.MailRefused, nil)
	k.advance(time.Minute)
	k.is(t, conv.Status_OPEN, conv.Route_ASSIGNED, ana)
	k.do(event.Agent(ana), resolve)
	k.bounces(&conv.MailFailed{To: m.To})
	if k.is(t, conv.Status_RESOLVED, conv.Route_IDLE, none); k.s.View().UnansweredSince != 0 {
		t.Error("the customer counts as unanswered")
	}
}

func TestT40AFailedReplyDoesNotStayWithAnAbsentAgent(t *testing.T) {
	k, _ := repliedTicket(t)
	k.mailed(k.mailsReplies(), conversation.MailRefused, nil)
	k.do(fromAgent, agentGone(id.FromBytes(k.s.View().R)))
	k.is(t, conv.Status_NEW, conv.Route_QUEUED, none)
}

func TestT40TheAgentOfAClosedConversationIsTold(t *testing.T) {
	k, _ := repliedTicket(t)
	k.cfg.Inboxes[inbox].CloseMessagingMs = centre.Immediately
	k.do(event.Agent(ana), resolve)
	k.mailed(k.mailsReplies(), conversation.MailRefused, nil)
	if k.is(t, conv.Status_CLOSED, conv.Route_IDLE, none); !k.told(ana) || k.s.View().MailFailedAt == 0 {
		t.Errorf("sent %v, failed at %d", k.sent(), k.s.View().MailFailedAt)
	}
}

func TestT40DeletingTheWholeAnswerReturnsTheTicket(t *testing.T) {
	k, first := repliedTicket(t)
	k.advance(time.Second)
	second := k.do(event.Agent(ana), say("With the laces.")).Seq
	k.do(event.Agent(ana), setStatus(conv.Status_PENDING, ""))
	k.do(event.Agent(ana), deletion(k, second))
	k.is(t, conv.Status_PENDING, conv.Route_IDLE, none)
	k.do(event.Agent(ana), deletion(k, first))
	if k.told(ana) {
		t.Error("ana is told of her own deletion")
	}
	k.returnsTo(t, ana)
	if since := k.s.View().UnansweredSince; since != began.UnixMilli() {
		t.Errorf("unanswered since %d, want the time of the customer's message", since)
	}
}

func TestT40DeletingAMailedReplyChangesNothing(t *testing.T) {
	k, seq := repliedTicket(t)
	k.do(event.Agent(ana), setStatus(conv.Status_PENDING, ""))
	k.mailAccepted(k.mailsReplies())
	k.do(event.Agent(ana), deletion(k, seq))
	k.expect(t, []string{"MessageDeleted"}, nil)
}

func TestT33ARestoredTicketWaitsAgain(t *testing.T) {
	k := twoQueues(begun(t, centre.Style_LIVE_RETURN))
	k.do(event.Entity(id.Ref{Kind: id.Contact, ID: contact}), ticket("Boots", ""))
	k.do(event.Agent(sue), transfer(sales, ""))
	k.do(event.Agent(sue), remove)
	k.do(event.Agent(sue), restore)
	k.is(t, conv.Status_NEW, conv.Route_QUEUED, none)
	k.waitsIn(t, sales)
	if since := k.s.View().UnansweredSince; since != began.UnixMilli() {
		t.Errorf("unanswered since %d, want the time of the customer's message", since)
	}
}

// An open tab marks the reply as seen, but a customer who has written an e-mail looks into the mailbox.
func TestT40AFailedReplyToAnEmailReturnsTheChat(t *testing.T) {
	k := opened(t, centre.Style_LIVE_RETURN)
	k.cfg.Mailboxes = sending
	k.do(customer, &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: "Any news?", Via: "email"}}})
	k.s.Mark(customer, 0, k.do(event.Agent(ana), say("It has left.")).Pub)
	k.do(event.Agent(ana), resolve)
	refused := k.mailsReplies()
	k.mailed(refused, conversation.MailRefused, nil)
	if !conversation.HasFailed(k.s.View(), &event.Event{Pub: refused.Upto}) {
		t.Error("the reply counts as arrived")
	}
	k.returnsTo(t, ana)
	k.do(event.Agent(ana), sendNow)
	if again := k.mail(); !again.GetAnswersEmail() {
		t.Errorf("the sender would leave out %v as read", again)
	}
}

func TestAReplyThatIsReadAfterItsEmailHasFailedHasArrived(t *testing.T) {
	k, _ := repliedTicket(t)
	refused := k.mailsReplies()
	k.mailed(refused, conversation.MailRefused, nil)
	reply := &event.Event{Pub: refused.Upto}
	before := conversation.HasFailed(k.s.View(), reply)
	k.s.Mark(customer, 0, refused.Upto)
	if after := conversation.HasFailed(k.s.View(), reply); !before || after {
		t.Errorf("failed before it is read: %v, and afterwards: %v", before, after)
	}
}

func TestT40AnOldEmailDoesNotReturnAChatThatWasAnsweredSince(t *testing.T) {
	k := opened(t, centre.Style_LIVE_RETURN)
	k.cfg.Mailboxes = sending
	k.do(customer, &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: "Any news?", Via: "email"}}})
	k.do(event.Agent(ana), say("It has left."))
	late := k.mailsReplies()
	k.do(customer, say("Hello again"))
	k.s.Mark(customer, 0, k.do(event.Agent(ana), say("It has left, as I wrote.")).Pub)
	k.do(event.Agent(ana), resolve)
	k.mailed(late, conversation.MailGivenUp, nil)
	if k.is(t, conv.Status_RESOLVED, conv.Route_IDLE, none); k.told(ana) {
		t.Error("ana is told")
	}
}

func TestT40SendingAgainDoesNotAnswerALaterMessage(t *testing.T) {
	k, _ := repliedTicket(t)
	k.mailed(k.mailsReplies(), conversation.MailRefused, nil)
	k.advance(time.Second)
	people := &conv.MailPeople{From: "per@example.org", InCopy: true}
	k.do(customer, &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: "And I?", Note: true, People: people}}})
	k.do(event.Agent(ana), sendNow)
	if since := k.s.View().UnansweredSince; since != k.now.UnixMilli() {
		t.Errorf("unanswered since %d, want the time of the later message", since)
	}
}
