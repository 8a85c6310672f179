package conversation

import (
	"slices"

	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
)

const (
	// MaxRecipients is how many addresses each list of an e-mail has at most.
	MaxRecipients = 20
	maxCopied     = 50
	maxAddress    = 254 // code points
)

// validPeople reports whether the addresses of an e-mail are within their bounds. p may be nil.
func validPeople(p *conv.MailPeople) bool {
	if p == nil {
		return true
	}
	for _, list := range [][]string{p.To, p.Cc, p.Bcc, p.Copies, {p.From, p.FromName, p.ReplyTo}} {
		if len(list) > MaxRecipients || slices.ContainsFunc(list, func(a string) bool { return !short(a, maxAddress) }) {
			return false
		}
	}
	return true
}

// copiesOf returns the people who get a copy of an agent's message, or nil. Without the permission
// to add people, only those can who have been in copy of the conversation's e-mails.
//
// Errors: entity.ErrClusterVersion, entity.ErrInvalid, and those of checkAddedCopies.
func (d *draft) copiesOf(p *conv.Post) (*conv.MailPeople, error) {
	cc := except(p.GetPeople().GetCc(), nil)
	bcc := except(p.GetPeople().GetBcc(), cc)
	switch {
	case len(cc)+len(bcc) == 0:
		return nil, nil
	case d.env.ClusterVersion < 4:
		return nil, entity.ErrClusterVersion
	case p.Note || !d.ticket():
		return nil, entity.Invalid("cc")
	}
	slices.Sort(cc)
	slices.Sort(bcc)
	people := &conv.MailPeople{Cc: cc, Bcc: bcc}
	if d.env.ClusterVersion >= SidesSince && len(except(cc, d.copies)) > 0 {
		people.Copies = cc
	}
	return people, d.checkAddedCopies(AddedCopies(people, d.copied), p.MayAddCopies)
}

// AddedCopies returns the recipients of a reply that need the permission to write to third parties.
// copied is everybody who has been in copy.
func AddedCopies(p *conv.MailPeople, copied []string) []string {
	return append(except(p.GetCc(), copied), except(p.GetBcc(), p.GetCc())...)
}

// checkAddedCopies checks the people whom an agent adds to a reply.
//
// Errors: entity.ErrInvalid, entity.ErrClusterVersion, ErrMailOff, ErrNoAddress, and those of
// checkRecipients.
func (d *draft) checkAddedCopies(added []string, permitted bool) error {
	switch {
	case len(added) == 0:
		return nil
	case !permitted:
		return entity.Invalid("cc")
	case d.env.ClusterVersion < SidesSince:
		return entity.ErrClusterVersion
	case !d.sendsMail():
		return ErrMailOff
	case d.email == "":
		return ErrNoAddress
	}
	return d.checkRecipients(added)
}

// auditAddedCopies reports the people whom an agent adds to the reply that is emitted next.
func (d *draft) auditAddedCopies(p *conv.MailPeople) {
	added := AddedCopies(p, d.copied)
	if len(added) > 0 {
		action := &agt.AuditAction_CopiesAdded{CopiesAdded: d.auditedRecipients(added)}
		d.noteAuditAction(d.in.By.ID, id.ID{}, &agt.AuditAction{Body: action})
	}
}

// applyAddedCopies remembers the people whom an agent has added to a reply.
func (c *core) applyAddedCopies(p *conv.MailPeople) {
	if len(p.GetCopies()) > 0 {
		c.applyPeople(p)
	}
	c.blindCopied = withCopied(c.blindCopied, p.GetBcc())
}

// withCopied returns the newest addresses of a list and of those that are new to it.
func withCopied(known, addresses []string) []string {
	for _, a := range addresses {
		if !slices.Contains(known, a) {
			known = append(slices.Clone(known[max(0, len(known)+1-maxCopied):]), a)
		}
	}
	return known
}

// applyPeople remembers who is in copy of a customer's e-mail. The further messages of a long e-mail name only their author, and change nothing.
func (c *core) applyPeople(p *conv.MailPeople) {
	if len(p.GetTo())+len(p.GetCc())+len(p.GetCopies()) == 0 {
		return
	}
	c.copies, c.copied = p.Copies, withCopied(c.copied, p.Copies)
}

// noteForward adds what an agent has written above a forwarded e-mail as a note of that agent.
func (d *draft) noteForward(p *conv.Post) {
	if f := p.GetForward(); f.GetText() != "" && d.env.Config.Agent(idOf(f.Agent)) != nil {
		d.emitAs(posted(&conv.Post{Text: f.Text, Note: true, Via: p.Via}), event.Agent(idOf(f.Agent)), id.ID{})
	}
}
