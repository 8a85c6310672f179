package conversation

import (
	"cmp"
	"slices"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// ImportSince is the cluster version that brings imports.
const ImportSince = 4

// Bounds of one import command. With them its events and the head row fit into a batch.
const (
	maxImportEvents = 250
	maxImportBytes  = 160 << 10
)

// TakesImport reports whether an import may add to an existing conversation: it was imported, and nobody has continued it here.
func TakesImport(v *conv.View) bool {
	return v.Imported != nil && v.Imported.Pub == v.Pub && v.N == 0 && v.DeletedAt == 0
}

// importHistory writes events with their original times and authors. It has no effects, and sets no deadline but the end of a snooze. The last
// command leaves the conversation closed, muted or parked, because no queue and no agent knows of it.
// There is no reply if nothing was new.
//
// Errors: entity.ErrForbidden, also if TakesImport is false, entity.ErrClusterVersion, entity.ErrInvalid, those of CheckPost.
func (d *draft) importHistory(c *conv.Import) (entity.Outcome, error) {
	switch {
	case d.env.ClusterVersion < ImportSince:
		return entity.Outcome{}, entity.ErrClusterVersion
	case d.in.By != event.System, d.seq > 0 && !TakesImport(d.view(nil)):
		return entity.Outcome{}, entity.ErrForbidden
	case c.Merged != nil:
		err := d.importMerge(c.Merged)
		return d.out, err
	case c.End != nil && c.End.Revision == d.imported.GetRevision():
		if d.importContact(c.Started) {
			d.out.Events[0].Past.Imported.Revision = c.End.Revision
			d.answer()
		}
		return d.out, nil
	}
	if err := d.checkImport(c); err != nil {
		return entity.Outcome{}, err
	}
	if d.seq == 0 {
		started := event.Clone(c.Started)
		started.Number = d.env.Number()
		d.emitPast(c.StartedAt, 0, event.Customer(idOf(started.Contact)), &conv.Event{Body: &conv.Event_Started{Started: started}})
	}
	for _, e := range c.Events {
		d.importEvent(e)
	}
	if c.End != nil {
		d.importContact(c.Started)
		d.importProperties(c.End)
		d.importStatus(c.End)
		d.importFailure(c.Events)
	}
	switch n := len(d.out.Events); {
	case n > maxImportEvents:
		return entity.Outcome{}, entity.Invalid("events")
	case n > 0:
		d.answer()
	case c.End != nil: // an event that changes nothing stores the revision, so that the next import does not fetch it again
		d.emitPast(0, 0, event.System, &conv.Event{Body: &conv.Event_AttributesSet{AttributesSet: &centre.ValueChange{}}})
	}
	if c.End != nil {
		d.out.Events[len(d.out.Events)-1].Past.Imported.Revision = c.End.Revision
	}
	return d.out, nil
}

func (d *draft) checkImport(c *conv.Import) error {
	switch {
	case idOf(c.Started.GetContact()).IsZero():
		return entity.Invalid("customer")
	case c.StartedAt <= 0 || d.env.TooFar(c.StartedAt, 0):
		return entity.Invalid("started_at")
	case d.env.TooFar(c.End.GetEndedAt(), 0):
		return entity.Invalid("ended_at")
	case !short(c.End.GetRated().GetComment(), maxComment):
		return entity.Invalid("rating")
	case d.env.TooFar(c.End.GetSnoozedUntil(), centre.MaxSnooze):
		return entity.Invalid("snoozed_until")
	case !short(c.Started.Page, maxPage):
		return entity.Invalid("page")
	case c.SizeVT()+c.End.SizeVT() > maxImportBytes: // the head row has the attributes again
		return entity.Invalid("events")
	}
	var last uint64
	for _, e := range c.Events {
		if e.At < c.StartedAt || d.env.TooFar(e.At, 0) || e.Position <= last {
			return entity.Invalid("at")
		}
		last = e.Position
		if p := e.Event.GetPosted(); p != nil {
			if err := CheckPost(&conv.Post{Text: p.Text, Quoted: p.Quoted, OriginalText: p.OriginalText, Attachments: p.Attachments}); err != nil {
				return err
			}
		}
	}
	return nil
}

func (d *draft) importEvent(e *conv.PastEvent) {
	closed := d.status == conv.Status_CLOSED
	if e.Position <= d.imported.Position || closed && (e.Event.GetClosed() != nil || e.Event.GetStatusSet() != nil) {
		return
	}
	by := event.Author{Kind: e.By.GetKind(), ID: idOf(e.By.GetId())}
	if by.IsCustomer() {
		by.ID = d.contact
	}
	p := e.Event.GetPosted()
	whileMerged := d.reason == conv.CloseReason_MERGED && by.IsCustomer()
	if closed && (p != nil && !p.Note && !by.IsAutomatic() && !whileMerged || len(e.Event.GetAssigned().GetR()) > 0) { // it went on in the source after an earlier import
		d.emitPast(e.At, 0, by, &conv.Event{Body: &conv.Event_Reopened{Reopened: &conv.Reopened{ByCustomer: by.IsCustomer(), Resolved: true}}})
	}
	d.emitPast(e.At, e.Position, by, d.withUndoneMerge(d.withQuotedSeqs(e.Event)))
}

// importContact fills in a name or an e-mail address that the customer has given since an earlier import, and reports whether there was one.
func (d *draft) importContact(s *conv.Started) bool {
	name, email := cmp.Or(d.name, s.GetName()), cmp.Or(d.email, s.GetEmail())
	if name == d.name && email == d.email {
		return false
	}
	set := &conv.SetContact{Contact: d.contact.Bytes(), Name: name, Email: email, Verified: d.verified}
	d.emitPast(0, 0, event.System, &conv.Event{Body: &conv.Event_ContactSet{ContactSet: set}})
	return true
}

// importProperties adds labels, attributes and required skills. It changes and removes none, because agents may have set them here.
func (d *draft) importProperties(end *conv.ImportEnd) {
	labels := slices.DeleteFunc(slices.Clone(end.Labels), func(l []byte) bool { return slices.Contains(d.labels, id.FromBytes(l)) })
	if len(labels) > 0 {
		d.emitPast(0, 0, event.System, &conv.Event{Body: &conv.Event_Labelled{Labelled: &centre.LabelChange{Add: labels}}})
	}
	values := slices.DeleteFunc(slices.Clone(end.Attributes), func(v *centre.Value) bool { return centre.ValueOf(d.attributes, v.Key) != nil })
	if len(values) > 0 {
		d.emitPast(0, 0, event.System, &conv.Event{Body: &conv.Event_AttributesSet{AttributesSet: &centre.ValueChange{Values: values}}})
	}
	if len(end.Skills) > 0 && len(d.rank.GetSkills()) == 0 {
		d.emitPast(0, 0, event.System, &conv.Event{Body: &conv.Event_SkillsSet{SkillsSet: &conv.Skills{Required: end.Skills}}})
	}
}

func (d *draft) importStatus(end *conv.ImportEnd) {
	if d.status == conv.Status_CLOSED && end.EndedAt == 0 { // it was reopened in the source without a message
		d.emitPast(0, 0, event.System, &conv.Event{Body: &conv.Event_Reopened{Reopened: &conv.Reopened{Resolved: true}}})
	}
	switch {
	case d.status == conv.Status_CLOSED:
	case end.Muted:
		if !d.muted {
			d.emitPast(0, 0, event.System, &conv.Event{Body: &conv.Event_Muted{Muted: &conv.Muted{}}})
		}
		if !d.ended() {
			d.emitPast(end.EndedAt, 0, event.System, &conv.Event{Body: &conv.Event_Resolved{Resolved: &conv.Resolved{By: conv.CloseReason_BY_AGENT}}})
		}
	case end.EndedAt != 0 || d.ended():
		reason := conv.CloseReason_BY_AGENT
		if d.ended() {
			reason = conv.CloseReason_BY_TIMER
		}
		d.emitPast(end.EndedAt, 0, event.System, &conv.Event{Body: &conv.Event_Closed{Closed: &conv.Closed{Reason: reason}}})
	case end.Snoozed:
		if d.status != conv.Status_SNOOZED || d.snoozedUntil != end.SnoozedUntil {
			snoozed := &conv.StatusSet{Status: conv.Status_SNOOZED, Until: end.SnoozedUntil}
			d.emitPast(0, 0, event.System, &conv.Event{Body: &conv.Event_StatusSet{StatusSet: snoozed}})
		}
	case d.status != conv.Status_PENDING && d.status != conv.Status_ON_HOLD:
		d.emitPast(0, 0, event.System, &conv.Event{Body: &conv.Event_StatusSet{StatusSet: &conv.StatusSet{Status: conv.Status_ON_HOLD}}})
	}
	if len(end.Agent) > 0 && idOf(end.Agent) != d.lastAgent {
		d.emitPast(0, 0, event.System, &conv.Event{Body: &conv.Event_Assigned{Assigned: &conv.Assigned{Agent: end.Agent, How: conv.How_ACCEPTED}}})
	}
	if end.Rated != nil && end.Rated.Score != d.score {
		d.emitPast(0, 0, event.Customer(d.contact), &conv.Event{Body: &conv.Event_Rated{Rated: end.Rated}})
	}
}

// importFailure leaves the customer of an open conversation unanswered if its last message is a reply that has not
// arrived.
func (d *draft) importFailure(events []*conv.PastEvent) {
	if d.ended() || d.replyFailed || d.env.ClusterVersion < replyFailedSince {
		return
	}
	for _, e := range slices.Backward(events) {
		p := e.Event.GetPosted()
		if p == nil || p.Note || (event.Author{Kind: e.By.GetKind()}).IsAutomatic() {
			continue
		}
		if p.Failed {
			failure := &conv.Event_ReplyFailed{ReplyFailed: &conv.ReplyFailed{UnansweredSince: e.At}}
			d.emitPast(0, 0, event.System, &conv.Event{Body: failure})
		}
		return
	}
}

// emitPast adds an imported event. One without a position is not earlier than the event before it.
func (d *draft) emitPast(at int64, position uint64, by event.Author, body *conv.Event) {
	if position == 0 {
		at = max(at, d.imported.GetAt())
	}
	past := &entity.Past{At: at, Imported: &event.Imported{WrittenAt: d.now(), Position: position}}
	var e event.Event
	d.add(&e, entity.New{Body: body, Pub: public(body), By: by, Past: past})
	d.apply(&e)
}

// importing reports whether the state is that of some moment in an imported history, of which more follows.
func (c *core) importing() bool {
	return c.imported != nil && c.imported.Revision == 0 && c.imported.Pub == c.pub
}

// keepImportable lets later imports pass a message that was masked or deleted here, which does not continue the conversation.
func (c *core) keepImportable(e *event.Event) {
	if c.imported == nil || c.imported.Pub != c.pub {
		return
	}
	if body, _ := e.Body.(*conv.Event); body.GetMessageRedacted() != nil || body.GetMessageDeleted() != nil {
		c.imported = proto.CloneOf(c.imported)
		c.imported.Pub = e.Pub
	}
}

func (c *core) applyImported(e *event.Event) {
	c.imported = &conv.ImportState{
		Position: max(c.imported.GetPosition(), e.Imported.Position), Revision: e.Imported.Revision,
		At: e.At.UnixMilli(), Pub: c.pub, LastMessage: c.imported.GetLastMessage(),
	}
	c.mail.sent = c.pub // the next e-mail does not repeat imported replies
}

// noteLastMessage stores the seq of the message that lists show, because imported messages can have the same author and time.
func (c *core) noteLastMessage(e *event.Event) {
	if c.imported == nil {
		return
	}
	if e.Imported == nil { // otherwise applyImported has made a copy
		c.imported = proto.CloneOf(c.imported)
	}
	c.imported.LastMessage = e.Seq
}
