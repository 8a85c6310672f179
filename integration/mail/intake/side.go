package intake

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/asd"
	"parley/engine/msg/conv"
	"parley/engine/spelling"
	"parley/gateway/protocol"
	"parley/integration/mail/receive"
	"parley/integration/mail/text"
	"parley/service"
	"parley/service/backend"
	"parley/service/channels"
)

// errSideGone sets aside an answer that has no side conversation any more.
var errSideGone = &aside{
	reason: asd.Reason_REFUSED,
	detail: "It answers a side conversation that was deleted or erased.",
}

// findSide returns the side conversation that an e-mail names, or nil. The ids come first,
// because address books keep the reply address of an earlier case. The body comes last, and
// inBody reports that nothing else names it.
func (t *taken) findSide(m *receive.Mail) (_ *text.SideRef, inBody bool) {
	derive := text.Derive(t.Service.Backend.Derive)
	headers := slices.Concat([]string{m.ID}, m.Report.Original, m.References, m.To)
	ref, found := derive.FindSide(headers...)
	if found {
		return &ref, false
	}
	ref, found = derive.FindSide(m.Subject, m.Text, m.Quoted)
	if found {
		return &ref, true
	}
	return nil, false
}

// ignorePastedToken keeps an e-mail in the customer's thread if it only repeats a token that an
// agent has pasted into a reply: the customer's answer to that reply, or its bounce.
func (t *taken) ignorePastedToken(ctx context.Context) error {
	if !t.sideInBody {
		return nil
	}
	m := *t.mail
	m.References = slices.Concat(m.Report.Original, m.References)
	for _, c := range (&taken{Intake: t.Intake, mail: &m}).tokens() {
		v, err := t.view(ctx, c)
		if err != nil {
			return err
		}
		if v != nil && (v.Email == t.from.Address || m.Kind == receive.Bounce) {
			t.side = nil
		}
	}
	return nil
}

// referencedSide returns the side conversation of v that has received an e-mail to which this
// one refers, or nil. v may be nil.
func (t *taken) referencedSide(ctx context.Context, v *conv.View) (found *text.SideRef, _ error) {
	if len(t.mail.References) == 0 {
		return nil, nil
	}
	err := t.eachSideMessage(ctx, v, func(p *conv.Posted) {
		if slices.Contains(t.mail.References, p.MailId) {
			found = &text.SideRef{Conv: id.FromBytes(v.Id), Side: p.Side.Id}
		}
	})
	return found, err
}

// eachSideMessage calls f for the messages of all side conversations of v, which may be nil.
func (t *taken) eachSideMessage(ctx context.Context, v *conv.View, f func(*conv.Posted)) error {
	if len(v.GetSides()) == 0 {
		return nil
	}
	err := backend.EachEvent(ctx, t.Service.Backend, id.FromBytes(v.Id), false, func(e *event.Event) bool {
		body, _ := e.Body.(*conv.Event)
		if body.GetPosted().Kind() == conv.SideMessage {
			f(body.GetPosted())
		}
		return true
	})
	if err != nil {
		return failure(service.Fault(err))
	}
	return nil
}

// deliverSide is deliver for an e-mail of a side conversation. It never reaches the customer's
// thread: if the side conversation is gone, a supervisor can only make it a ticket of its sender.
func (t *taken) deliverSide(ctx context.Context) (string, error) {
	origin, err := t.view(ctx, t.side.Conv)
	if err != nil {
		return "", err
	}
	// A carrier may answer hundreds of side conversations in an hour, so each has its own limit.
	if err := t.limitRate(fmt.Sprintf("%s %x %d", t.from.Address, t.side.Conv, t.side.Side)); err != nil {
		return "", err
	}
	envelope := t.envelope()
	if origin.GetEmail() == t.from.Address { // the customer's ban does not concern a third party
		envelope.Answered = origin
	}
	var refusal *protocol.Error
	t.sender, refusal = t.Service.Sender(ctx, envelope)
	if refusal != nil {
		return "", failure(refusal)
	}
	err = t.sideReply(ctx, origin)
	if errors.Is(err, errSideGone) && t.byHand {
		return "ticket", t.once(ctx, nil)
	}
	return "reply", err
}

// sideReply adds the e-mail and its original to the side conversation, unless that was done before.
func (t *taken) sideReply(ctx context.Context, origin *conv.View) error {
	if origin == nil || origin.ErasedAt != 0 {
		return errSideGone
	}
	done, err := t.repeatedInSide(ctx)
	if done || err != nil {
		return err
	}
	asked, err := t.askedIn(ctx, origin)
	if err != nil {
		return err
	}
	target, refusal := t.Service.LocateSide(ctx, t.side.Conv, t.side.Side, t.mail.Unattended)
	if refusal != nil && refusal.Code == protocol.NotFound {
		return errSideGone
	}
	if refusal != nil {
		return failure(refusal)
	}
	if t.side.Side == conversation.BlindCopySide {
		asked.open = []string{t.from.Address}
		target.Thread.Sent, err = t.lastBlindCopy(ctx)
		if err != nil {
			return err
		}
	}
	p, files := t.sideAnswer()
	t.addSidePeople(p, target, asked)
	target.Subject = t.ownSubject(target.Thread)
	err = t.postParts(ctx, id.FromBytes(target.View.Id), event.System, p, files, 0, t.sendToSide(ctx, target))
	if err != nil {
		return err
	}
	return t.finish(ctx)
}

// lastBlindCopy returns the seq of the last reply that the sender has got in BCC.
func (t *taken) lastBlindCopy(ctx context.Context) (seq uint64, _ error) {
	err := backend.EachEvent(ctx, t.Service.Backend, t.side.Conv, true, func(e *event.Event) bool {
		body, _ := e.Body.(*conv.Event)
		if slices.Contains(body.GetPosted().GetPeople().GetBcc(), t.from.Address) {
			seq = e.Seq
		}
		return true
	})
	if err != nil {
		return 0, failure(service.Fault(err))
	}
	return seq, nil
}

// ownSubject returns the subject of a new e-mail to a saved reply address, which may be about
// another case. It is empty for a reply.
func (t *taken) ownSubject(thread *conv.SideThread) string {
	m := t.mail
	if len(m.References) > 0 || t.sideInBody || strings.Contains(m.Subject, thread.Subject) {
		return ""
	}
	return m.Subject
}

func (t *taken) sideAnswer() (*conv.Post, []receive.File) {
	p, files := t.post()
	if spelling.Blank(p.Text) && len(files) == 0 {
		p.Text = t.subjectAsText()
	}
	return p, files
}

func (t *taken) sendToSide(ctx context.Context, target *channels.SideTarget) sendFunc {
	return func(key, to id.ID, p *conv.Post) (id.ID, *protocol.Error) {
		target.Further = p.People == nil
		if target.Further {
			p.People = &conv.MailPeople{From: t.from.Address, FromName: t.from.Name}
		}
		p.Doubt = t.doubt
		refusal := t.Service.AddSideReply(ctx, key, target, p)
		if refusal != nil && refusal.Code == protocol.KeyReused { // another delivery has added it
			return to, nil
		}
		return to, refusal
	}
}

// repeatedInSide reports whether the whole e-mail is in one of the conversations in which its side
// conversation was held. Otherwise a repetition after their end would begin another ticket.
func (t *taken) repeatedInSide(ctx context.Context) (bool, error) {
	t.posted = map[id.ID][]id.ID{}
	for next := []id.ID{t.side.Conv}; len(next) > 0; next = next[1:] {
		at := next[0]
		_, visited := t.posted[at]
		if at.IsZero() || visited {
			continue
		}
		v, err := t.view(ctx, at)
		if err != nil {
			return false, err
		}
		if v == nil || v.ErasedAt != 0 {
			continue
		}
		found, err := t.traceIn(ctx, v)
		if err != nil {
			return false, err
		}
		t.posted[at] = found.keys
		if found.complete {
			t.joined = at
			return true, nil
		}
		whole, err := t.replayParts(ctx, at)
		if err != nil {
			return false, err
		}
		if whole {
			return true, t.finish(ctx)
		}
		next = append(next, id.FromBytes(v.MergedInto), id.FromBytes(v.SideTicket))
		next = append(next, found.formerTargets...)
	}
	return false, nil
}

// replayParts stores the files again without posting, and reports whether earlier attempts have
// added all messages that the e-mail becomes. Their number depends on which files are refused.
func (t *taken) replayParts(ctx context.Context, c id.ID) (bool, error) {
	if len(t.posted[c]) == 0 {
		return false, nil
	}
	whole := true
	missing := func(_, to id.ID, _ *conv.Post) (id.ID, *protocol.Error) {
		whole = false
		return to, nil
	}
	p, files := t.sideAnswer()
	err := t.postParts(ctx, c, event.System, p, files, 0, missing)
	return whole, err
}
