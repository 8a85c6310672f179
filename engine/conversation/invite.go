package conversation

import (
	"cmp"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
)

// inviteFor is how long an agent can answer a colleague. It is longer than an offer, because no customer waits for the answer.
// The agent's reservation lasts longer, so that the conversation always decides first.
const (
	inviteFor   = 2 * time.Minute
	inviteLease = 4 * time.Minute
)

// Bounds of a state.
const (
	maxInvitations = 5  // open ones and agents who take part
	maxTransfers   = 16 // that are remembered
)

// invitation returns the open invitation, or the part in the conversation, that belongs to a reservation; nil = none.
func (c *core) invitation(r id.ID) *conv.Invitation {
	return find(c.invitations, func(i *conv.Invitation) bool { return idOf(i.R) == r })
}

// invited returns what an agent is invited to, or takes part in; nil = nothing.
func (c *core) invited(agent id.ID) *conv.Invitation {
	return find(c.invitations, func(i *conv.Invitation) bool { return idOf(i.Agent) == agent })
}

// takesPart reports whether an agent takes part beside the owner.
func (c *core) takesPart(agent id.ID) bool {
	i := c.invited(agent)
	return i != nil && i.Until == 0
}

func find(all []*conv.Invitation, is func(*conv.Invitation) bool) *conv.Invitation {
	if i := slices.IndexFunc(all, is); i >= 0 {
		return all[i]
	}
	return nil
}

// TakesPart reports whether an agent takes part in a conversation that another agent owns.
func TakesPart(v *conv.View, agent id.ID) bool {
	c := core{invitations: v.GetInvitations()}
	return c.takesPart(agent)
}

// Invited returns the open invitation of an agent, also to take the conversation over, or the agent's part in it; nil = none.
func Invited(v *conv.View, agent id.ID) *conv.Invitation {
	c := core{invitations: v.GetInvitations()}
	return c.invited(agent)
}

// OnlyInvited reports whether an agent sees a conversation only because of an invitation that they have not accepted yet.
func OnlyInvited(v *conv.View, config *centre.Config, agent id.ID) bool {
	if Invited(v, agent).GetUntil() == 0 || idOf(v.LastAgent) == agent || slices.Contains(id.ListFromBytes(v.Mentioned), agent) {
		return false
	}
	c := placeOf(v)
	return !c.seen(config, agent)
}

// transferTo asks another agent to take the conversation over (T22). Until the agent accepts, the sender keeps it. The answer is that of the
// agent's entity (invite).
//
// Errors: ErrNotMember for an agent without a queue, ErrLoop, and those of askColleague.
func (d *draft) transferTo(c *conv.Transfer) error {
	agent := idOf(c.Agent)
	queue, serves := d.queueFor(agent)
	switch {
	case !serves && d.mayAsk(agent) == nil:
		return ErrNotMember
	case !c.Anyway && contains(d.transfers, agent):
		return ErrLoop
	}
	return d.askColleague(agent, &agt.Reserve{Ask: agt.Ask_TAKE_OVER, Queue: queue.Bytes(), Weight: 1, Forced: c.Anyway, Note: c.Note, Ticket: d.ticket()})
}

// invite asks an agent to take part beside the owner (F48).
//
// Errors: ErrEnded, ErrNotOwner, and those of askColleague.
func (d *draft) invite(who *centre.Agent, c *conv.Invite) error {
	me := d.in.By.ID
	switch {
	case d.ended():
		return ErrEnded
	case d.assignee() != me && !d.takesPart(me) && !d.leads(who):
		return ErrNotOwner.With(&conv.Reply{Agent: d.assignee().Bytes()})
	}
	return d.askColleague(idOf(c.Agent), &agt.Reserve{Ask: agt.Ask_TAKE_PART, Forced: true, Note: c.Note})
}

// mayAsk checks whether the sender can ask an agent.
func (d *draft) mayAsk(agent id.ID) error {
	a := d.env.Config.Agent(agent)
	switch {
	case d.env.ClusterVersion < 3:
		return entity.ErrClusterVersion
	case d.withBot(): // the sender opens it first
		return ErrNotOwner
	case agent == d.in.By.ID:
		return ErrOneself
	case a == nil || a.Deactivated || d.foreign(agent):
		return ErrUnknownAgent
	case !d.env.Config.MayReply(agent):
		return ErrCannotReply
	case agent == d.assignee():
		return ErrTaken.With(&conv.Reply{Agent: agent.Bytes()})
	case d.invited(agent) != nil:
		return ErrInvited
	case len(d.invitations) >= maxInvitations:
		return ErrTooManyInvited
	}
	return nil
}

// askColleague asks the agent's entity for a reservation and awaits its verdict. Nothing is recorded before, so an agent who cannot be
// asked leaves no trace.
//
// Errors: those of mayAsk, and what checkStaffPost returns for the note.
func (d *draft) askColleague(agent id.ID, ask *agt.Reserve) error {
	if err := d.mayAsk(agent); err != nil {
		return err
	}
	if ask.Note != "" {
		if err := checkStaffPost(&conv.Post{Text: ask.Note, Note: true}, d.env.Config); err != nil {
			return err
		}
	}
	ask.R, ask.Conversation, ask.By = d.env.NewID().Bytes(), d.env.Self.ID.Bytes(), d.in.By.ID.Bytes()
	ask.LeaseMs = inviteLease.Milliseconds()
	d.out.Await = d.send(id.Agent, agent, &agt.Command{Body: &agt.Command_Reserve{Reserve: ask}})
	return nil
}

// asked records the invitation when the agent's entity has granted the reservation. If the conversation has changed meanwhile, it is
// refused, and the reservation ends when the agent's entity asks about it (holds).
//
// Errors: ErrEnded, ErrTaken with who has it, ErrNotOwner if a bot has it, ErrInvited.
func (d *draft) asked(a *entity.Answered, ask *agt.Reserve) error {
	r, agent, by := idOf(ask.R), a.Effect.Target.ID, d.env.Config.Author(idOf(ask.By))
	if a.Code != "" || d.invitation(r) != nil {
		return nil
	}
	switch {
	case d.ended():
		return ErrEnded
	case agent == d.assignee():
		return ErrTaken.With(&conv.Reply{Agent: agent.Bytes()})
	case d.withBot():
		return ErrNotOwner
	case d.invited(agent) != nil || contains(d.notHeld, r):
		return ErrInvited
	}
	var noted uint64
	if ask.Note != "" {
		d.emitAs(posted(&conv.Post{Text: ask.Note, Note: true}), by, id.ID{})
		noted = d.seq
	}
	d.emitAs(&conv.Event{Body: &conv.Event_Invited{Invited: &conv.Invitation{
		R: ask.R, Agent: agent.Bytes(), By: ask.By, Transfer: ask.Ask == agt.Ask_TAKE_OVER, Until: d.after(inviteFor),
		Note: Shorten(ask.Note), NoteSeq: noted, Queue: ask.Queue,
	}}}, by, id.ID{})
	d.answer()
	return nil
}

// acceptInvitation handles the agent's yes: the agent takes part, or takes the conversation over. It may be repeated.
func (d *draft) acceptInvitation(i *conv.Invitation) error {
	switch {
	case i.Until == 0:
		d.out.Reply = &conv.Reply{}
		return nil
	case d.now() >= i.Until:
		return d.late()
	case i.Transfer:
		d.endSeek("taken")
		how := conv.How_ACCEPTED
		if i.Unattended {
			how = conv.How_RELIEVED
		}
		had := d.assignee()
		d.assignTo(&conv.Assigned{R: i.R, Agent: i.Agent, How: how}, idOf(i.Queue))
		if !i.Unattended {
			d.noteAssigned(idOf(i.By), idOf(i.Agent), had)
		}
	default:
		d.emit(&conv.Event{Body: &conv.Event_Joined{Joined: &conv.Joined{R: i.R, Agent: i.Agent}}})
		d.confirm(idOf(i.Agent), idOf(i.R))
	}
	d.answer()
	return nil
}

// declineInvitation ends an open invitation with the agent's reason, which may be empty. The reason is not stored as a note, because
// the author of a note keeps access to the conversation.
//
// Errors: entity.ErrInvalid for a reason that is too long, entity.ErrClusterVersion.
func (d *draft) declineInvitation(i *conv.Invitation, reason string) error {
	switch {
	case !short(reason, shortened):
		return entity.Invalid("reason")
	case reason != "" && d.env.ClusterVersion < 4:
		return entity.ErrClusterVersion
	}
	d.emit(&conv.Event{Body: &conv.Event_InvitationEnded{InvitationEnded: &conv.InvitationEnded{
		R: i.R, Agent: i.Agent, Why: conv.OfferEnd_DECLINED, Transfer: i.Transfer, Reason: reason,
	}}})
	d.answer()
	return nil
}

// endInvitation ends an open invitation, or the agent's part in the conversation. why is unset if somebody did so by hand.
func (d *draft) endInvitation(i *conv.Invitation, why conv.OfferEnd) {
	if i.Until == 0 {
		d.emit(&conv.Event{Body: &conv.Event_Left{Left: &conv.Left{R: i.R, Agent: i.Agent, Why: why}}})
		return
	}
	if why == conv.OfferEnd_OFFER_END_UNSET {
		why = conv.OfferEnd_WITHDRAWN
	}
	d.emit(&conv.Event{Body: &conv.Event_InvitationEnded{InvitationEnded: &conv.InvitationEnded{R: i.R, Agent: i.Agent, Why: why, Transfer: i.Transfer}}})
}

// leave ends the sender's part in the conversation. The owner, whoever invited an agent, and supervisors can also take back an
// invitation and end the part of another agent.
//
// Errors: ErrNotInvited, ErrNotOwner.
func (d *draft) leave(who *centre.Agent, c *conv.Leave) error {
	me, agent := d.in.By.ID, idOf(c.Agent)
	if agent.IsZero() {
		agent = me
	}
	i := d.invited(agent)
	switch {
	case i == nil:
		return ErrNotInvited
	case agent != me && idOf(i.By) != me && d.assignee() != me && !d.leads(who):
		return ErrNotOwner.With(&conv.Reply{Agent: d.assignee().Bytes()})
	}
	d.endInvitation(i, conv.OfferEnd_OFFER_END_UNSET)
	d.answer()
	if i.Unattended && agent != me { // whoever ends the offer sees to the reply
		d.emit(&conv.Event{Body: &conv.Event_Unattended{Unattended: &conv.Unattended{Until: d.replyBy(d.queue)}}})
	}
	return nil
}

// invitationUntil is the earliest end of an open invitation, 0 = none.
func (c *core) invitationUntil() int64 {
	var first int64
	for _, i := range c.invitations {
		if i.Until != 0 && (first == 0 || i.Until < first) {
			first = i.Until
		}
	}
	return first
}

// invitationOver ends the unanswered invitations that have the earliest deadline.
func (d *draft) invitationOver() {
	due := d.invitationUntil()
	for _, i := range d.invitations {
		if i.Until == due {
			d.endInvitation(i, conv.OfferEnd_LAPSED)
		}
	}
}

// releaseInvited releases the reservations of invitations that this decision has ended. Questions of colleagues do not count as missed
// offers, because no customer has waited for the answer.
func (d *draft) releaseInvited(before []*conv.Invitation) {
	for _, i := range before {
		r := idOf(i.R)
		if r == d.r || d.invitation(r) != nil {
			continue
		}
		why := agt.ReleaseWhy_WITHDRAWN
		switch {
		case i.Until == 0:
			why = agt.ReleaseWhy_ENDED
		case i.Unattended: // an offer like all others
			why = cmp.Or(releaseWhy[d.invitationEnd(r)], why)
		}
		d.release(idOf(i.Agent), r, why)
	}
}

func (c *core) applyInvited(b *conv.Invitation) {
	c.invitations = append(slices.Clip(c.invitations), b)
}

func (c *core) applyInvitationEnded(b *conv.InvitationEnded) {
	c.dropInvitations(func(i *conv.Invitation) bool { return idOf(i.R) == idOf(b.R) })
}

func (c *core) applyLeft(b *conv.Left) {
	c.dropInvitations(func(i *conv.Invitation) bool { return idOf(i.R) == idOf(b.R) })
}

func (c *core) applyJoined(b *conv.Joined) {
	c.invitations = slices.Clone(c.invitations)
	for n, i := range c.invitations {
		if idOf(i.R) == idOf(b.R) {
			c.invitations[n] = &conv.Invitation{R: i.R, Agent: i.Agent, By: i.By}
		}
	}
}

func (c *core) applyTransferred(b *conv.Transferred) { c.transferred(idOf(b.Queue)) }

func (c *core) dropInvitations(ended func(*conv.Invitation) bool) {
	if find(c.invitations, ended) == nil {
		return
	}
	c.invitations = slices.DeleteFunc(slices.Clone(c.invitations), ended)
	if len(c.invitations) == 0 {
		c.invitations = nil
	}
}

// transferred remembers who got the conversation by a transfer.
func (c *core) transferred(to id.ID) {
	from := max(0, len(c.transfers)+1-maxTransfers)
	c.transfers = append(slices.Clone(c.transfers[from:]), to)
}
