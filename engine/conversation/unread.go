package conversation

import (
	"time"

	"parley/engine/channel"
	"parley/engine/event"
	"parley/engine/msg/conv"
	"parley/engine/webhook"
)

// unreadAfter is how long a customer who is connected has to see a reply. An app in the background keeps its connection for a while.
const unreadAfter = 20 * time.Second

// timeUnread sets when a reply counts as unread, if a webhook asks for that. A company then notifies the customer's phone (F3).
func (d *draft) timeUnread(p *conv.Posted, by event.Author) {
	if p == nil || p.Note || d.byCustomer(by) || !webhook.Wanted(d.env.Config, webhook.ConversationUnread) || !d.inChat() {
		return
	}
	p.UnreadAt = d.after(unreadAfter)
	if d.unreadAt != 0 && d.readTo < d.unreadPub { // further replies do not put off the report of the first
		p.UnreadAt = d.unreadAt
	}
}

// inChat reports whether the conversation began in the chat. Those from before cluster version 4 have no channel.
func (c *core) inChat() bool {
	return c.channel == channel.Web.ID || c.channel == conv.Channel_CHANNEL_UNSET && !c.ticket()
}

// settleUnread does not wait for a customer who is not connected, or cannot come back. It runs after each decision.
func (d *draft) settleUnread() {
	if d.unreadAt != 0 && (len(d.sessions) == 0 || d.status == conv.Status_CLOSED || d.env.TooFar(d.unreadAt, unreadAfter)) {
		d.checkUnread()
	}
}

// checkUnread records whether the customer has seen the last reply. Marks are no events, so only a decision can tell.
func (d *draft) checkUnread() {
	unread := d.readTo < d.unreadPub && !d.mailStopped()
	d.emit(&conv.Event{Body: &conv.Event_UnreadChecked{UnreadChecked: &conv.UnreadChecked{Unread: unread}}})
}

func (c *core) applyUnreadTime(b *conv.Posted, e *event.Event) {
	switch {
	case b.UnreadAt != 0:
		c.unreadAt, c.unreadPub = b.UnreadAt, e.Pub
	case c.byCustomer(e.By): // who writes has read
		c.unreadAt, c.unreadPub = 0, 0
	}
}
