package conversation

import (
	"cmp"
	"slices"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/erasures"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/era"
	"parley/engine/redact"
)

// RedactionSince is the cluster version from which a part of a stored message can be masked.
const RedactionSince = messageRedactedSince

// MaxRanges is how many parts of a message one redaction can mask.
const MaxRanges = 100

// Mask implements entity.Masker.
func (s *State) Mask(command event.Message, config *centre.Config) event.Message {
	if c, ok := command.(*conv.Command); ok {
		return centre.Masked(config, cmp.Or(s.inbox, idOf(c.GetImport().GetStarted().GetInbox())), c)
	}
	return command
}

// redactByHand masks parts of a stored message, and enters that in the register of erasures, so that a restore repeats it.
//
// Errors: ErrNotMember, and those of redactMessage.
func (d *draft) redactByHand(who *centre.Agent, r *conv.Redaction) error {
	if !d.mayHandle(who) {
		return ErrNotMember
	}
	d.registerRedaction(who.Id, r)
	return d.redactMessage(r)
}

// redactForCluster masks or erases a message for the service, an eraser or a merged conversation.
//
// Errors: those of redactMessage.
func (d *draft) redactForCluster(r *conv.Redaction) error {
	if len(r.AskedBy) > 0 {
		d.registerRedaction(r.AskedBy, r)
	}
	err := d.redactMessage(r)
	if d.in.By.Kind == event.Actor_ENTITY {
		d.out.Await = 0 // the effect waits until that conversation has its answers
	}
	return err
}

func (d *draft) registerRedaction(by []byte, r *conv.Redaction) {
	d.out.Effects = append(d.out.Effects, erasures.Record(&era.Erasure{
		Conversation: d.env.Self.ID.Bytes(), Number: d.number, At: d.now(), By: by,
		Since: r.Message.GetAt(), Redaction: r,
	}))
}

// redactMessage masks the state's copies of a message with its event, and the log by an effect. The answer waits for that effect.
//
// Errors: entity.ErrClusterVersion, entity.ErrInvalid.
func (d *draft) redactMessage(r *conv.Redaction) error {
	switch {
	case d.env.ClusterVersion < RedactionSince:
		return entity.ErrClusterVersion
	case r.Message.GetSeq() == 0 || r.Message.Seq > d.seq:
		return entity.Invalid("seq")
	case len(r.Ranges) == 0 && !r.Whole || len(r.Ranges) > MaxRanges:
		return entity.Invalid("ranges")
	}
	if r.Whole && !slices.Contains(d.deleted, r.Message.Seq) && len(d.deleted) < maxDeleted {
		deleted := &conv.MessageRef{
			Seq: r.Message.Seq, Pub: r.Message.Pub, At: r.Message.At, By: d.contact.Bytes(),
		}
		d.emit(&conv.Event{Body: &conv.Event_MessageDeleted{MessageDeleted: deleted}})
	}
	d.emit(&conv.Event{Body: &conv.Event_MessageRedacted{MessageRedacted: r}})
	d.out.Await = d.send(id.Erasure, d.env.Self.ID, &entity.Erase{Only: []uint64{d.seq}, Reason: event.Masked, Passed: d.passed()})
	return nil
}

func (c *core) applyMessageRedacted(r *conv.Redaction) {
	seq := r.Message.GetSeq()
	if r.Message.GetWithSubject() {
		c.subject = ""
	}
	c.maskSideSubjects(r.Message)
	if thread := SideByID(c.sides, r.Message.GetSide()); thread != nil && r.WithRecipients {
		thread = c.editSide(thread)
		thread.To, thread.Cc = nil, nil
	}
	c.dropToolExcerpt(seq)
	if seq == c.bot.GetSummarySeq() {
		c.changeBot(func(s *conv.BotState) { s.Summary = maskRanges(s.Summary, conv.TextRange_TEXT, r) })
	}
	for n, i := range c.invitations {
		if i.NoteSeq == seq {
			c.invitations = slices.Clone(c.invitations)
			c.invitations[n] = proto.CloneOf(i)
			c.invitations[n].Note = maskRanges(i.Note, conv.TextRange_TEXT, r)
		}
	}
	if c.isLast(r.Message) {
		c.last.text = maskRanges(c.last.text, conv.TextRange_TEXT, r)
	}
}

func maskRanges(text string, field conv.TextRange_Field, r *conv.Redaction) string {
	for _, part := range r.Ranges {
		if part.Field == field {
			text = redact.Range(text, int(part.Start), int(part.End))
		}
	}
	return text
}

func textsOf(p *conv.Posted) map[conv.TextRange_Field]*string {
	return map[conv.TextRange_Field]*string{conv.TextRange_TEXT: &p.Text, conv.TextRange_QUOTED: &p.Quoted, conv.TextRange_ORIGINAL_TEXT: &p.OriginalText}
}

// InRange reports whether a range is within the text of a message, and not empty.
func InRange(p *conv.Posted, r *conv.TextRange) bool {
	text := textsOf(p)[r.Field]
	return text != nil && r.Start < r.End && int(r.End) <= utf8.RuneCountInString(*text)
}

// Redacted returns the body of a stored event after a redaction, or nil if it does not change. Beside the message itself, an invitation has
// the beginning of its note, a quotation has the beginning of the message, and the original of an e-mail has the whole text. The subject
// of a ticket may have its first line.
func Redacted(e *event.Event, r *conv.Redaction) *conv.Event {
	before, _ := e.Body.(*conv.Event)
	body, seq := proto.CloneOf(before), r.Message.GetSeq()
	switch {
	case e.Seq == seq && body.GetPosted() != nil && r.Whole:
		entity.Redact(body)
	case e.Seq == seq && body.GetPosted() != nil:
		for field, text := range textsOf(body.GetPosted()) {
			*text = maskRanges(*text, field, r)
		}
		dropRedactedCard(body.GetPosted())
		maskToolLabel(body.GetPosted())
	case body.GetPosted() != nil:
		for _, a := range body.GetPosted().Additions {
			if a.Seq == seq {
				a.Excerpt = ""
			}
		}
	case r.Whole && body.GetMail().GetKind() == conv.MailKind_SIDE && body.GetMail().Seq == seq:
		entity.Redact(body) // it has the first recipient
	case body.GetInvited() != nil && body.GetInvited().NoteSeq == seq:
		body.GetInvited().Note = maskRanges(body.GetInvited().Note, conv.TextRange_TEXT, r)
	case slices.Contains(body.GetOriginalKept().GetMessages(), seq):
		body.GetOriginalKept().Hash = nil
	case r.Message.GetWithSubject() && body.GetStarted() != nil:
		body.GetStarted().Subject = ""
	case r.Message.GetWithSubject() && body.GetKindSet() != nil:
		body.GetKindSet().Subject = ""
	}
	if e.Seq >= seq && body.GetPosted() != nil { // a model may have repeated the text in its reasoning
		body.GetPosted().Reasoning = nil
	}
	side := body.GetPosted().GetSide()
	if side != nil && (e.Seq == seq || masksSideSubject(r.Message, side.Id)) {
		side.Subject = redact.Range(side.Subject, 0, MaxSideSubject)
	}
	if proto.Equal(before, body) {
		return nil
	}
	return body
}
