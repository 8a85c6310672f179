package gatewaytest

import (
	"testing/synctest"
	"time"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/org"
)

// PlanRating turns on rating e-mails in Inbox, and lets Ana answer and resolve a ticket. It must
// run in a bubble. It returns after the reply's e-mail, less than an hour before the request is due.
func (n *Node) PlanRating(ticket id.ID) {
	n.t.Helper()
	inbox := event.Clone(n.Config().Inbox(Inbox))
	inbox.RatingByEmail = true
	operator := event.Author{Kind: event.Actor_OPERATOR}
	n.Do(operator, org.Self, &cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: inbox}})
	synctest.Wait()
	n.Connect(Ana)
	n.Assign(ticket, Ana)
	n.Answer(Ana, ticket, "It is on its way.")
	n.Converse(event.Agent(Ana), ticket, &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{}}})
	time.Sleep(time.Minute)
}
