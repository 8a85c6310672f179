package conversation

import (
	"cmp"
	"slices"

	"parley/engine/channel"
	"parley/engine/msg/conv"
)

// An e-mail is answered by e-mail, whichever conversation gets it. An open tab does not show that
// the customer reads the chat. So a chat mails such replies if it has an address, and otherwise
// gives the source back that has the e-mail.

// ReplyChannelSince is the cluster version from which conversations record where a customer expects
// the reply.
const ReplyChannelSince = 8

// isChat reports whether replies go to a chat window.
func (c *core) isChat() bool { return !c.hasThread() }

// canMail reports whether replies can be sent by e-mail.
func (d *draft) canMail() bool { return d.email != "" && d.messaging == nil && d.sendsMail() }

// isEmailToChat reports whether a customer's message makes a chat send its replies by e-mail.
func (d *draft) isEmailToChat(p *conv.Post) bool {
	byEmail := channel.Of(p.GetVia()) == channel.Email
	return byEmail && d.isChat() && d.env.ClusterVersion >= ReplyChannelSince
}

// replyChannel returns the channel through which this conversation would reply, or zero for the chat.
func (d *draft) replyChannel() conv.Channel {
	switch {
	case d.env.ClusterVersion < ReplyChannelSince:
	case d.messaging != nil:
		return d.channel
	case d.canMail() && (d.ticket() || d.wroteByEmail):
		return conv.Channel_EMAIL
	}
	return conv.Channel_CHANNEL_UNSET
}

// stricterChannel returns the reply channel that fewer targets can serve.
func stricterChannel(a, b conv.Channel) conv.Channel {
	if b == conv.Channel_EMAIL {
		return b
	}
	return cmp.Or(a, b)
}

// delivers reports whether a reply gets to a customer who has just written through a channel. An
// e-mail can take the place of a messenger, but nothing takes the place of an e-mail.
func (d *draft) delivers(through conv.Channel) bool {
	if through == conv.Channel_CHANNEL_UNSET {
		return d.reachesCustomer()
	}
	return d.canMail() || through != conv.Channel_EMAIL && d.messaging != nil
}

// mayAnswer reports whether this conversation can give the reply that a source is owed. An agent may
// answer an earlier message where the customer is talking now, but not one that has come since the merge.
func (d *draft) mayAnswer(s *conv.MergeSource) bool {
	talks := d.messaging != nil || d.isChat() && !d.ended() && d.activity != conv.Activity_CUSTOMER_GONE
	return d.delivers(s.ReplyChannel) || talks && !s.OnlyShown
}

// hasUnseenReply reports whether the reply to a source is only in a chat, where nobody has seen it.
func (d *draft) hasUnseenReply(s *conv.MergeSource) bool {
	return s.ChatReply > d.readTo && !d.canMail()
}

// owesEmail reports whether a chat has replies to mail although its customer may be there.
func (c *core) owesEmail() bool { return c.emailReplies.GetUpto() > c.mail.sent }

// applyReplyChannel applies a public message that is no notice.
func (c *core) applyReplyChannel(b *conv.Posted, pub uint64, byCustomer bool) {
	if byCustomer {
		c.wroteByEmail = b.WantsEmail
		if b.Via == "" {
			c.applyReturnToChat()
		}
		return
	}
	expected := c.wroteByEmail || slices.ContainsFunc(c.merged, expectsReplyOutside)
	if !b.Mailed || !expected || !c.isChat() {
		return
	}
	after := pub - 1
	if c.owesEmail() {
		after = c.emailReplies.After
	}
	c.emailReplies = &conv.MailRange{After: after, Upto: pub}
}

func expectsReplyOutside(s *conv.MergeSource) bool {
	return s.ReplyChannel != conv.Channel_CHANNEL_UNSET
}

// applyReturnToChat applies a message in the chat window, whose writer has seen the earlier replies.
func (c *core) applyReturnToChat() {
	for _, s := range c.merged {
		if expectsReplyOutside(s) && !s.OwesReply {
			c.changeSource(s, func(s *conv.MergeSource) { s.ReplyChannel, s.ChatReply = 0, 0 })
		}
	}
}
