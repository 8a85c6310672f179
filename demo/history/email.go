package history

import (
	"maps"
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entities"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

// What the customers of tickets do, in percent.
const (
	emailPercent     = 70 // write by e-mail
	duplicatePercent = 20 // of these send a second e-mail before they have an answer
	emailRatePercent = 25 // answer the e-mail that asks for a rating
)

// ratingDelay is short, so that no request is still planned when the history ends.
const ratingDelay = 5 * time.Minute

// types returns the entities of the simulation.
func (g *generator) types() []entity.Type {
	all := entities.Types()
	for n := range all {
		if all[n].Kind == id.Conversation {
			all[n].New = func() entity.Machine { return mailingConversation{conversation.New(), g} }
		}
	}
	return append(all, entity.Type{Kind: id.Mail, New: func() entity.Machine { return mailServer{} }})
}

// mailingConversation gives a conversation that began by e-mail a mail account, which the demo gets only later.
// Chats get none: their simulated customers have no session, so each reply would be mailed as unread.
type mailingConversation struct {
	entity.Machine
	generator *generator
}

func (c mailingConversation) Decide(in entity.Input, env *entity.Env) (entity.Outcome, error) {
	if !c.generator.visits[env.Self.ID].byEmail {
		return c.Machine.Decide(in, env)
	}
	mailing := *env
	mailing.Config = withMail(env.Config)
	return c.Machine.Decide(in, &mailing)
}

// withMail returns a configuration whose inboxes send e-mails and ask for ratings in them.
func withMail(stored *centre.Config) *centre.Config {
	c := *stored
	c.Inboxes, c.Mailboxes = maps.Clone(c.Inboxes), map[id.ID]*centre.Mailbox{}
	for i, inbox := range stored.Inboxes {
		inbox = event.Clone(inbox)
		inbox.RatingByEmail, inbox.RatingDelayMs = true, ratingDelay.Milliseconds()
		c.Inboxes[i] = inbox
		c.Mailboxes[i] = &centre.Mailbox{Id: i.Bytes(), Smtp: &centre.Smtp{}}
	}
	return &c
}

// mailServer accepts every e-mail. It has no events, so the simulation needs no other method.
type mailServer struct{ entity.Machine }

func (mailServer) Decide(entity.Input, *entity.Env) (entity.Outcome, error) {
	return entity.Outcome{}, nil
}

func (mailServer) Wake() time.Time { return time.Time{} }

// afterRatingMail plans the customer's answer to the e-mail that asks for a rating.
func (v *visit) afterRatingMail() {
	if !v.dice.chance(emailRatePercent) {
		return
	}
	rating := v.rating(v.mood())
	rating.ByLink = true
	v.At(v.Now().Add(v.dice.between(time.Minute, day)), func() {
		v.send(event.System, &conv.Command{Body: &conv.Command_Rate{Rate: rating}})
	})
}

// writeAgain lets the customer of a ticket send a second e-mail, which begins another one.
func (v *visit) writeAgain(inbox []byte) {
	if !v.takesArrivals() {
		return
	}
	duplicate := &visit{
		generator: v.generator, customer: v.customer, subject: v.subject, carrier: v.carrier,
		ticket: true, byEmail: true, original: v,
		lines: []string{"I am not sure that my first e-mail has arrived.", "It has. Please see our answer to it."},
	}
	duplicate.start(&ctc.Start{Inbox: inbox, Topic: v.subject.topic, Kind: conv.Kind_KIND_TICKET, Subject: "My e-mail"})
}

// mergeDuplicate merges a second e-mail into the first, unless that has its answer.
// It reports whether it has done so.
func (v *visit) mergeDuplicate() bool {
	if v.original == nil || v.original.resolved || len(v.original.lines) == 0 {
		return false
	}
	merge := &conv.Merge{Into: v.original.conversation.Bytes()}
	v.send(event.Agent(v.agent), &conv.Command{Body: &conv.Command_Merge{Merge: merge}})
	return true
}
