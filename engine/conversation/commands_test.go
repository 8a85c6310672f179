package conversation_test

import (
	"fmt"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/era"
	"parley/engine/msg/hook"
	"parley/engine/msg/que"
)

var session = name("session")

func say(text string) *conv.Command {
	return &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: text}}}
}

func note(text string) *conv.Command {
	return &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: text, Note: true}}}
}

func start(style centre.Style) *conv.Command {
	return &conv.Command{Body: &conv.Command_Start{Start: &conv.Start{
		Contact: contact.Bytes(), Inbox: inbox.Bytes(), Queue: support.Bytes(), Style: style, Name: "Cy", Email: "cy@example.org",
		Page: "https://shop.example/boots", Message: &conv.Post{Text: "Where is my order?"}, Key: name("first").Bytes(), Session: session.Bytes(), Language: "en",
	}}}
}

func ticket(subject, text string) *conv.Command {
	return &conv.Command{Body: &conv.Command_Ticket{Ticket: &conv.Ticket{Subject: subject, Email: "cy@example.com", Message: &conv.Post{Text: text}, Key: name("form").Bytes()}}}
}

func linked(other id.ID, status conv.Status) *conv.Command {
	return &conv.Command{Body: &conv.Command_Link{Link: &conv.Link{Conversation: other.Bytes(), Number: 258, Kind: conv.Kind_KIND_TICKET, Status: status}}}
}

func offer(r, agent id.ID, n uint64) *conv.Command {
	return &conv.Command{Body: &conv.Command_Offer{Offer: &conv.Offer{R: r.Bytes(), Agent: agent.Bytes(), N: n, LeaseMs: 30_000}}}
}

func accept(r id.ID) *conv.Command {
	return &conv.Command{Body: &conv.Command_Accept{Accept: &conv.Accept{R: r.Bytes()}}}
}

func decline(r id.ID) *conv.Command {
	return &conv.Command{Body: &conv.Command_Decline{Decline: &conv.Decline{R: r.Bytes()}}}
}

func holds(r id.ID) *conv.Command {
	return &conv.Command{Body: &conv.Command_Holds{Holds: &conv.Holds{R: r.Bytes(), Agent: ana.Bytes()}}}
}

func withdraw(r id.ID) *conv.Command {
	return &conv.Command{Body: &conv.Command_Withdraw{Withdraw: &conv.Withdraw{R: r.Bytes(), Agent: ana.Bytes()}}}
}

func agentGone(r id.ID) *conv.Command {
	return &conv.Command{Body: &conv.Command_AgentGone{AgentGone: &conv.AgentGone{R: r.Bytes(), Agent: ana.Bytes()}}}
}

func transfer(queue id.ID, note string) *conv.Command {
	return &conv.Command{Body: &conv.Command_Transfer{Transfer: &conv.Transfer{Queue: queue.Bytes(), Note: note}}}
}

func ownerBack(agent id.ID) *conv.Command {
	return &conv.Command{Body: &conv.Command_OwnerBack{OwnerBack: &conv.OwnerBack{Agent: agent.Bytes()}}}
}

func assign(agent id.ID) *conv.Command {
	return &conv.Command{Body: &conv.Command_Assign{Assign: &conv.Assign{Agent: agent.Bytes()}}}
}

func setStatus(s conv.Status, until string) *conv.Command {
	return &conv.Command{Body: &conv.Command_SetStatus{SetStatus: &conv.SetStatus{Status: s, Until: until}}}
}

func setPriority(p int32) *conv.Command {
	return &conv.Command{Body: &conv.Command_SetPriority{SetPriority: &conv.SetPriority{Priority: p}}}
}

// deletion deletes the message that a reply is about.
func deletion(k *talk, seq uint64) *conv.Command {
	for _, e := range k.log {
		if e.Seq == seq {
			return &conv.Command{Body: &conv.Command_DeleteMessage{DeleteMessage: conversation.RefOf(e, contact.Bytes())}}
		}
	}
	panic("no such event")
}

// mentioning is a text that mentions an agent.
func mentioning(agent id.ID) string { return "Can you help, @" + id.Format(id.Agent, agent) + "?" }

var (
	mute   = &conv.Command{Body: &conv.Command_Mute{Mute: &conv.Mute{}}}
	unmute = &conv.Command{Body: &conv.Command_Mute{Mute: &conv.Mute{Off: true}}}
)

func setContact(c id.ID) *conv.Command {
	return &conv.Command{Body: &conv.Command_SetContact{SetContact: &conv.SetContact{Contact: c.Bytes(), Name: "Cyrus", Verified: true}}}
}

func banned(by id.ID, lifted bool) *conv.Command {
	return &conv.Command{Body: &conv.Command_Banned{Banned: &conv.Banned{Agent: by.Bytes(), Lifted: lifted, Reason: "spam"}}}
}

func rate(score int32) *conv.Command {
	return &conv.Command{Body: &conv.Command_Rate{Rate: &conv.Rate{Score: score, Comment: "quick"}}}
}

func connected(s id.ID) *conv.Command {
	return &conv.Command{Body: &conv.Command_Connected{Connected: &conv.Connected{Session: s.Bytes()}}}
}

func disconnected(s id.ID) *conv.Command {
	return &conv.Command{Body: &conv.Command_Disconnected{Disconnected: &conv.Disconnected{Session: s.Bytes()}}}
}

var (
	resolve  = &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{}}}
	undoable = &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{AfterMs: 10_000}}}
	reopen   = &conv.Command{Body: &conv.Command_Reopen{Reopen: &conv.Reopen{}}}
	end      = &conv.Command{Body: &conv.Command_End{End: &conv.End{}}}
	unassign = &conv.Command{Body: &conv.Command_Unassign{Unassign: &conv.Unassign{}}}
)

func effectName(e entity.Send) string {
	switch c := e.Body.(type) {
	case *agt.Command:
		switch b := c.Body.(type) {
		case *agt.Command_Release:
			return "agent.Release " + b.Release.Why.String()
		case *agt.Command_Reserve:
			return "agent.Reserve"
		case *agt.Command_Confirm:
			return "agent.Confirm"
		case *agt.Command_Expect:
			return "agent.Expect"
		case *agt.Command_Mention:
			return "agent.Mention"
		case *agt.Command_NoteDeed:
			return "agent.NoteDeed"
		}
	case *que.Command:
		switch b := c.Body.(type) {
		case *que.Command_Enqueue:
			return fmt.Sprintf("queue.Enqueue %d", b.Enqueue.N)
		case *que.Command_Remove:
			return fmt.Sprintf("queue.Remove %d %s", b.Remove.N, b.Remove.Why)
		case *que.Command_Offered:
			return fmt.Sprintf("queue.Offered %d", b.Offered.N)
		case *que.Command_Abandon:
			return "queue.Abandon"
		}
	case *ctc.Command:
		return fmt.Sprintf("%T", c.Body)[len("*ctc.Command_"):] + " to contact"
	case *hook.Delivery:
		return "Delivery"
	case *entity.Erase:
		return "entity.Erase to erasure"
	case *era.Command:
		return "Record to erasures"
	}
	return "?"
}

// begun returns a waiting conversation whose customer is connected.
func begun(t fataler, style centre.Style) *talk {
	t.Helper()
	k := newTalk(t)
	k.do(event.Entity(id.Ref{Kind: id.Contact, ID: contact}), start(style))
	return k
}

// opened returns a conversation that ana has accepted, with reservation r1.
func opened(t fataler, style centre.Style) *talk {
	t.Helper()
	k := begun(t, style)
	k.do(fromAgent, offer(r1, ana, 1))
	k.do(event.Agent(ana), accept(r1))
	return k
}

// resolved returns a conversation that ana answered and resolved.
func resolved(t fataler, style centre.Style) *talk {
	t.Helper()
	k := opened(t, style)
	k.do(event.Agent(ana), say("It is on its way."))
	k.do(event.Agent(ana), resolve)
	return k
}

var r1, r2, r3 = name("r1"), name("r2"), name("r3")
