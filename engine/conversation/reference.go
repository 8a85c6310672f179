package conversation

import (
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// A merged conversation stores its later messages itself. The conversations of its chain get a
// reference: a note without content, which each reader fills from the original with their own
// access. So the text is erased and exported with the conversation to which it was addressed.

// ReferencesSince is the cluster version from which merged conversations store later messages.
const ReferencesSince = 7

// showInTarget asks the target to show the message that was just added, which has come as post.
func (d *draft) showInTarget(p *conv.Posted, post *conv.Post) {
	if d.deletedAt != 0 {
		return
	}
	reference := &conv.Posted{
		Note: true, Awaits: p.Awaits, Notice: p.Notice || p.Side.GetAutomatic(),
		MergedFrom: &conv.MergedFrom{
			Number: d.number, Path: [][]byte{d.env.Self.ID.Bytes()},
			Kept: true, Seq: d.seq, At: d.now(), Side: p.Side != nil,
		},
	}
	if p.Awaits {
		reference.MergedFrom.ReplyChannel = d.replyChannel()
	}
	show := &conv.Show{Reference: reference, CopiedTo: p.CopyOf.GetConversation()}
	if len(post.RefersInto) > 0 && len(post.Additions) > 0 {
		show.Quotation, show.QuotedIn = post.Additions[0], post.RefersInto
	}
	d.sendShow(show)
}

// sendShow returns the number of the effect, or 0 if the target needs none.
func (d *draft) sendShow(c *conv.Show) uint64 {
	if idOf(c.CopiedTo) == d.mergedInto {
		return 0
	}
	return d.send(id.Conversation, d.mergedInto, &conv.Command{Body: &conv.Command_Show{Show: c}})
}

// show adds a reference, and passes it on or gets it an agent. A conversation that cannot serve the
// message gives its source back instead.
func (d *draft) show(c *conv.Show) {
	source, p := d.source(d.in.By.ID), event.Clone(c.Reference)
	if idOf(c.QuotedIn) == d.env.Self.ID { // the excerpt is this conversation's own text
		p.Additions = []*conv.Addition{c.Quotation}
	}
	ends := d.status == conv.Status_CLOSED && !d.relays()
	unreachable := p.Awaits && !d.isMerged() && !d.delivers(p.MergedFrom.ReplyChannel)
	switch {
	case source == nil: // the merge is undone, and the source knows of its message
	case p.Notice && ends:
	case !p.Notice && d.muted:
		d.releaseUnlessOwn(source)
	case !p.Notice && (ends || unreachable):
		d.releaseSource(source)
	case d.isMerged():
		d.addReference(p)
		next := event.Clone(c)
		from := next.Reference.MergedFrom
		from.Path = append(from.Path, d.env.Self.ID.Bytes())
		d.out.Await = d.sendShow(next)
	default:
		d.serveReference(p)
	}
}

func (d *draft) addReference(p *conv.Posted) {
	by := event.Customer(d.contact)
	if p.MergedFrom.Side {
		by = event.System
	}
	d.in.By, d.sender, d.actor = by, by, by
	if p.Awaits && d.status == conv.Status_OPEN && d.unansweredSince == 0 {
		p.ReplyUntil = d.replyBy(d.queue)
	}
	d.emit(&conv.Event{Body: &conv.Event_Posted{Posted: p}})
}

// serveReference adds a reference at the end of its chain.
func (d *draft) serveReference(p *conv.Posted) {
	if d.withBot() && !p.Notice { // a bot cannot read the source
		d.actor = event.System
		d.handOver(conv.Handover_HANDOVER_AGENT, id.ID{})
	}
	d.addReference(p)
	stored := &conv.Reply{Conversation: d.env.Self.ID.Bytes(), Seq: d.seq, At: d.now()}
	switch {
	case p.Notice:
	case p.MergedFrom.Side:
		d.notifyAgent(d.lastAgent, id.ID{}, ReasonSideReply)
		d.returnToWork(&conv.Reopened{SideReply: true})
	case d.status == conv.Status_RESOLVED || d.parked():
		d.reopenForSource(true)
	case d.lost:
		d.giveUpOwner()
		d.seekReturn()
	}
	d.out.Reply = stored
}

// showVerdict records where the reference is, or passes that back. If the target has not got it,
// the merge is undone, so that the message reaches an agent here.
func (d *draft) showVerdict(a *entity.Answered, c *conv.Show) {
	from, stored := c.Reference.MergedFrom, &conv.Reply{}
	failed := a.Code != "" || stored.UnmarshalVT(a.Reply) != nil
	switch {
	case failed && d.mergedInto == a.Effect.Target.ID && !c.Reference.Notice:
		d.actor = event.System
		d.leaveTarget(d.mergedInto, d.merging.GetAttempt(), id.ID{})
		d.resume(nil)
	case failed || stored.Seq == 0:
	case len(from.Path) > 1:
		d.out.Reply = stored
	default:
		note := &conv.MessageCopy{Conversation: stored.Conversation, Seq: stored.Seq}
		d.keepRelayed(&conv.Relayed{Note: note, At: stored.At, Original: from.Seq})
	}
}

// applyWhileMerged remembers that a later message needs an agent, for the case of an undo.
func (c *core) applyWhileMerged(awaits, sideAnswer bool, at int64) {
	if !c.isMerged() {
		return
	}
	c.merging = event.Clone(c.merging)
	c.merging.SideAnswered = c.merging.SideAnswered || sideAnswer
	if awaits {
		c.merging.WroteAt = earlierTime(c.merging.WroteAt, at)
	}
}

// applyReference applies what the message of a source asks of this conversation.
func (c *core) applyReference(p *conv.Posted, at int64) {
	c.applyMergedFrom(p, at)
	if p.Notice {
		return
	}
	from := p.MergedFrom
	c.applyWhileMerged(p.Awaits, from.Side, at)
	sender := idOf(from.Path[len(from.Path)-1])
	if from.Side {
		c.noteSideAnswer(sender, p.Awaits, at)
	}
	if !p.Awaits {
		return
	}
	if s := c.source(sender); s != nil {
		c.changeSource(s, func(s *conv.MergeSource) {
			s.OnlyShown, s.ReplyChannel = true, stricterChannel(s.ReplyChannel, from.ReplyChannel)
			if s.Changes != nil && len(s.Changes.Awaiting) < maxAwaiting {
				s.Changes.Awaiting = append(s.Changes.Awaiting, at)
			}
		})
	}
	activity := c.activity // the customer is not here
	c.applyIncoming(p, at)
	c.activity = activity
}

// Referenced returns the original that an event refers to, or nil if it is no reference.
func Referenced(e *event.Event) *conv.MessageCopy {
	body, _ := e.Body.(*conv.Event)
	if body.GetPosted().Kind() != conv.Reference {
		return nil
	}
	from := body.GetPosted().MergedFrom
	return &conv.MessageCopy{Conversation: from.Path[0], Seq: from.Seq}
}

// Filled returns a reference with the content of its original, which source stores. It returns the
// reference unchanged if the original is deleted or erased, or was lost by a restore.
func Filled(reference, original *event.Event, source *conv.View) event.Event {
	filled := *reference
	p := event.Clone(reference.Body.(*conv.Event).GetPosted())
	body, _ := original.Body.(*conv.Event)
	own := body.GetPosted()
	isOriginal := original.Seq == p.MergedFrom.Seq && original.At.UnixMilli() == p.MergedFrom.At
	if own == nil || !isOriginal || IsGone(source, original.Seq) {
		return filled
	}
	p.Text, p.Quoted, p.Attachments, p.Value = own.Text, own.Quoted, own.Attachments, own.Value
	p.Via, p.Doubt, p.People, p.SentAt = own.Via, own.Doubt, own.People, own.SentAt
	quotation := p.Additions
	p.Additions = onlyRanges(own.Additions, MaxText) // their seqs count in the source
	if len(quotation) > 0 && len(p.Additions) > 0 {
		p.Additions[0] = quotation[0]
	}
	if own.Side != nil { // a reply with its id would go to a side conversation of the target
		p.Side = event.Clone(own.Side)
		p.Side.Id, p.Side.Origin = 0, &conv.SideOrigin{Conversation: source.Id, Id: own.Side.Id}
	}
	filled.Body, filled.Key = &conv.Event{Body: &conv.Event_Posted{Posted: p}}, original.Key
	return filled
}
