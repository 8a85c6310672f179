package conversation

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/channel"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// A merged conversation offers a customer's message to the end of its chain before it stores it.
// A closed end leads to a follow-up, one that the customer reads takes a copy, and any other asks
// for a reference (reference.go). Before ReferencesSince only the end stores the message. Each
// conversation awaits the next one, so the first one answers a repetition by its key.

// maxRelayedBy bounds the conversations that an erasure finds by the field relayedBy.
const maxRelayedBy = 200

// relays reports whether the customer's messages go to the target.
func (c *core) relays() bool { return c.isMerged() && c.deletedAt == 0 }

func (c *core) audience() *conv.Audience {
	return &conv.Audience{
		Contact: c.contact.Bytes(), Inbox: c.inbox.Bytes(),
		Channel: c.messaging.GetCustomer().GetChannel(),
	}
}

// shares reports whether the customer of another conversation reads this one in the same way.
// Merged records do not count, because agents merge them by addresses that anybody can type.
func (c *core) shares(other *conv.Audience) bool {
	return !c.internal() && proto.Equal(c.audience(), other)
}

// relay offers a message of this conversation's customer to the target.
//
// Errors: what CheckPost returns.
func (d *draft) relay(p *conv.Post, key id.ID) error {
	if err := CheckPost(p); err != nil {
		return err
	}
	from := &conv.MergedFrom{Number: d.number, Path: [][]byte{d.env.Self.ID.Bytes()}}
	from.Kept = d.env.ClusterVersion >= ReferencesSince
	if p.From != nil {
		from.Contact = d.contact.Bytes()
	}
	d.passOn(d.mergedInto, &conv.Relay{
		Message: p, Key: key.Bytes(), Audience: d.audience(), From: from,
	})
	return nil
}

func (d *draft) passOn(to id.ID, r *conv.Relay) {
	r.Apart = r.Apart || r.From.Kept && d.merging.GetApart()
	d.out.Await = d.send(id.Conversation, to, &conv.Command{Body: &conv.Command_Relay{Relay: r}})
}

// takeRelayed handles a message that a merged conversation has passed on.
//
// Errors: those of relayedAfterEnd and customerPost.
func (d *draft) takeRelayed(c *conv.Relay) error {
	c = event.Clone(c)
	d.in.Key = idOf(c.Key)
	switch {
	case d.status == conv.Status_CLOSED:
	case c.From.Kept && !d.takesCopy(c):
		d.out.Reply = &conv.Reply{WantsReference: true}
		return nil
	default:
		return d.postRelayed(c)
	}
	c.From.Path = append(c.From.Path, d.env.Self.ID.Bytes())
	// Merges that are undone and reversed meanwhile can lead a message back.
	again := slices.Contains(id.ListFromBytes(c.From.Path[:len(c.From.Path)-1]), d.env.Self.ID)
	if d.isMerged() && !again {
		d.passOn(d.mergedInto, c)
		return nil
	}
	return d.relayedAfterEnd(c)
}

// takesCopy reports whether the sender of a message reads this conversation, and gets its replies.
func (d *draft) takesCopy(c *conv.Relay) bool {
	sender := idOf(c.From.Path[len(c.From.Path)-1])
	if c.Apart || c.Message.Note || !d.shares(c.Audience) || d.source(sender) == nil {
		return false
	}
	forBot := d.withBot() || d.endedWithBot() // it answers no e-mails
	mailable := d.canMail() || !d.sendsMail() || d.env.ClusterVersion < ReplyChannelSince
	return channel.Of(c.Message.Via).Live || d.reachesCustomer() && mailable && !forBot
}

// relayedAfterEnd begins a follow-up for the customer who has sent the message.
//
// Errors: ErrEnded for a note, and in a messaging channel, where the contact begins the follow-up.
func (d *draft) relayedAfterEnd(c *conv.Relay) error {
	first := idOf(c.From.Path[0])
	// An e-mail continues its own ticket, which has its subject and its address.
	ownThread := c.From.Kept && (c.Apart || c.Message.Via != "")
	switch {
	case c.Message.BeginsNothing():
	case c.Message.Note || c.Message.From != nil:
		return ErrEnded
	case first == d.env.Self.ID || d.shares(c.Audience) && d.deletedAt == 0 && !ownThread:
		c.Message.MergedFrom = &conv.MergedFrom{Path: c.From.Path}
		d.moveOn(c.Message)
	default:
		c.Returned = true
		d.passOn(first, c)
	}
	return nil
}

// postRelayed adds a message at the end of its chain. It is a note unless its sender is the one
// who reads this conversation.
func (d *draft) postRelayed(c *conv.Relay) error {
	back := idOf(c.From.Path[0]) == d.env.Self.ID
	shared := back || d.shares(c.Audience)
	p := centre.Masked(d.env.Config, d.inbox, c.Message) // the host masks no effects
	p.MergedFrom = c.From
	if !shared { // replies must neither go to its address nor refer to it
		p.Note, p.From, p.MailId = true, nil, ""
	}
	customer := event.Customer(d.contact)
	d.in.By, d.sender, d.actor = customer, customer, customer
	post := d.customerPost
	if p.Notice || p.Reaction && d.ended() {
		post = d.postNotice
	}
	if err := post(p); err != nil {
		return err
	}
	r := d.out.Reply.(*conv.Reply)
	r.Conversation, r.Number = d.env.Self.ID.Bytes(), d.number
	r.Shared, r.Moved = shared, shared && !back
	return nil
}

// relayVerdict passes the answer back. A customer who cannot read the target learns nothing of it.
func (d *draft) relayVerdict(a *entity.Answered, c *conv.Relay) {
	r := &conv.Reply{}
	if r.UnmarshalVT(a.Reply) != nil {
		return
	}
	d.out.Reply = r
	if a.Code != "" || len(c.From.Path) > 1 {
		return
	}
	if c.From.Kept && (r.Shared || r.WantsReference) {
		d.keepMessage(c, r)
		return
	}
	d.recordRelayed(c.Message, r)
	if r.Moved || r.Shared {
		return
	}
	// The chat keeps a copy of the note, which would otherwise vanish from the customer's screen.
	d.out.Reply = &conv.Reply{At: r.At}
	if c.Message.Via != "" || d.erasedAt != 0 {
		return
	}
	e := posted(c.Message)
	e.GetPosted().Notice = true
	e.GetPosted().CopyOf = &conv.MessageCopy{Conversation: r.Conversation, Seq: r.Seq}
	d.emitAs(e, event.Customer(d.contact), idOf(c.Key))
	d.answer()
}

// keepMessage stores a message that the end of the chain has copied or will show.
func (d *draft) keepMessage(c *conv.Relay, end *conv.Reply) {
	p := c.Message
	var copied *conv.MessageCopy
	if end.Shared {
		copied = &conv.MessageCopy{Conversation: end.Conversation, Seq: end.Seq}
	}
	customer := event.Customer(d.contact)
	d.in.By, d.in.Key, d.sender, d.actor = customer, idOf(c.Key), customer, customer
	d.out.Reply = &conv.Reply{At: d.now()}
	var original uint64
	switch {
	case d.erasedAt != 0:
	case d.isMerged():
		e := d.fromCustomer(p)
		stored := e.GetPosted()
		stored.WhileMerged, stored.CopyOf = true, copied
		if p.BeginsNothing() {
			stored.Notice, stored.Awaits = true, false
		}
		d.emitAs(e, customer, d.in.Key)
		d.answer()
		original = d.seq
		d.showInTarget(stored, p)
		d.noteForward(p)
	case p.BeginsNothing(): // the merge was undone meanwhile
		original = d.seq + 1
		_ = d.postNotice(p) // relay has checked the message
	default:
		original = d.seq + 1
		_ = d.customerPost(p)
	}
	if copied == nil {
		return
	}
	d.keepRelayed(&conv.Relayed{Note: copied, At: end.At, Pub: end.Pub, Original: original})
	if p.Via == "" { // the chat follows its message, while the parts of an e-mail stay together
		d.out.Reply = end
	}
}

// recordRelayed keeps what an undo, an erasure and an export need to know of a relayed message.
func (d *draft) recordRelayed(p *conv.Post, stored *conv.Reply) {
	r := &conv.Relayed{At: stored.At}
	if stored.Seq != 0 && (p.Note || !stored.Moved && !stored.Shared) {
		r.Note = &conv.MessageCopy{Conversation: stored.Conversation, Seq: stored.Seq}
	}
	if p.From != nil && !p.BeginsNothing() {
		r.WroteAt = earlierTime(stored.At, max(p.SentAt, 0))
	}
	d.keepRelayed(r)
}

// reportSideMessage tells the merged conversation in which a side conversation has begun of the
// message that was just added to it.
func (d *draft) reportSideMessage(side *conv.Side) {
	if len(side.MergedFrom) == 0 {
		return
	}
	note := &conv.MessageCopy{Conversation: d.env.Self.ID.Bytes(), Seq: d.seq}
	relayed := &conv.Command_Relayed{Relayed: &conv.Relayed{Note: note, At: d.now()}}
	d.send(id.Conversation, idOf(side.MergedFrom), &conv.Command{Body: relayed})
}

// noteSideMessage handles the news of reportSideMessage. What was written after the erasure of this
// conversation belongs to the target alone.
func (d *draft) noteSideMessage(r *conv.Relayed) {
	if d.erasedAt == 0 || r.At <= d.erasedAt {
		d.keepRelayed(r)
	}
}

func (d *draft) keepRelayed(r *conv.Relayed) {
	switch {
	case d.erasedAt != 0 && r.Note != nil: // the erasure has overtaken the news
		d.send(id.Conversation, idOf(r.Note.Conversation), EraseRelayed(r))
	case r.Note != nil || r.WroteAt != 0:
		d.emitAs(&conv.Event{Body: &conv.Event_Relayed{Relayed: r}}, event.System, id.ID{})
	}
}

// EraseRelayed returns the command that erases what a target has of a message.
func EraseRelayed(r *conv.Relayed) *conv.Command {
	message := &conv.MessageRef{Seq: r.Note.Seq, Pub: r.Pub, At: r.At}
	whole := &conv.Redaction{Message: message, Whole: true}
	return &conv.Command{Body: &conv.Command_RedactMessage{RedactMessage: whole}}
}

func (c *core) renewWindow(wroteAt int64) {
	if c.messaging != nil && wroteAt > c.messaging.CustomerWroteAt {
		c.messaging = event.Clone(c.messaging)
		c.messaging.CustomerWroteAt = wroteAt
	}
}

// applyMergedFrom applies the way that a message has taken to this conversation.
func (c *core) applyMergedFrom(p *conv.Posted, at int64) {
	for _, other := range id.ListFromBytes(p.MergedFrom.Path) {
		s := c.source(other)
		if s != nil && p.Awaits {
			c.changeSource(s, func(s *conv.MergeSource) {
				s.RelayedSince = earlierTime(s.RelayedSince, at)
				s.Unresolved = s.Unresolved || p.MergedFrom.Kept
				s.OwesReply = s.OwesReply || p.MergedFrom.Kept && (p.Note || !channel.Of(p.Via).Live)
			})
		}
		if !slices.Contains(c.relayedBy, other) {
			kept := c.relayedBy[max(0, len(c.relayedBy)+1-maxRelayedBy):]
			c.relayedBy = append(slices.Clone(kept), other)
		}
	}
}
