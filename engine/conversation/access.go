package conversation

import (
	"bytes"
	"slices"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// This file decides who has access to a conversation. Access follows what the conversation has recorded: its queue and
// its people. So a person gains a conversation only through a change of their own role, memberships or teams, or
// through an event of that conversation (I18).

// leads reports whether the sender may act in conversations of other agents: a supervisor, an administrator or a program, in the
// queues whose conversations they see and in their teams, every rule, and the bot that botCommand has admitted.
func (d *draft) leads(a *centre.Agent) bool {
	return d.in.By.IsRule() || d.in.By.IsBot() || (a.Leads() || d.in.By.IsProgram()) && d.seen(d.env.Config, d.in.By.ID)
}

// supervises reports whether the sender leads the conversation with the role of a supervisor, which a program need not have.
func (d *draft) supervises(a *centre.Agent) bool { return a.Leads() && d.leads(a) }

// LedBy reports whether an agent is a supervisor of a conversation, and so may delete and erase it.
func LedBy(v *conv.View, config *centre.Config, agent id.ID) bool {
	c := placeOf(v)
	return config.Principal(agent).Leads() && c.seen(config, agent)
}

const authoritySince = 8 // cluster version

// RecordAuthority returns what to store about somebody who creates a ticket or merges customer records.
func RecordAuthority(env *entity.Env, who id.ID) conv.Authority {
	if env.ClusterVersion < authoritySince {
		return conv.Authority_AUTHORITY_UNSET
	}
	return authorityOf(env.Config, who)
}

// HadAllQueues reports whether somebody was a supervisor of all queues when they acted. If that was not recorded, their
// present role has to tell.
func HadAllQueues(recorded conv.Authority, config *centre.Config, who id.ID) bool {
	if recorded == conv.Authority_AUTHORITY_UNSET {
		recorded = authorityOf(config, who)
	}
	return recorded == conv.Authority_AUTHORITY_ALL_QUEUES
}

func authorityOf(config *centre.Config, who id.ID) conv.Authority {
	if a := config.Principal(who); a.Leads() && config.SeesAll(a) {
		return conv.Authority_AUTHORITY_ALL_QUEUES
	}
	return conv.Authority_AUTHORITY_LIMITED
}

// placeOf returns the part of a view that decides who sees the conversation.
func placeOf(v *conv.View) core {
	return core{queue: idOf(v.Queue), status: v.Status, owner: idOf(v.Agent), lastAgent: idOf(v.LastAgent)}
}

// seen reports whether an agent sees the conversations of the queue, or those of a team of the agent who has the
// conversation or had it when it ended.
func (c *core) seen(config *centre.Config, agent id.ID) bool {
	return config.Sees(agent, c.queue) || config.SeesMember(agent, c.presentOrLastAgent())
}

// senderSees is SeenBy for the sender.
func (d *draft) senderSees() bool {
	me := d.in.By.ID
	return me == d.owner || me == d.lastAgent || me == d.offeredTo || d.invited(me) != nil ||
		contains(d.mentioned, me) || d.seen(d.env.Config, me)
}

// senderServes reports whether the sender may act as a member of the conversation's queue. A member of its home may
// do so only if they see it. Otherwise they could take it, or mail its transcript, and so gain access by themselves.
func (d *draft) senderServes() bool { return d.serves(d.in.By.ID) && d.senderSees() }

// inScope reports whether the sender's custom role allows a command at all. The other rules let every member of a queue act in it.
func (d *draft) inScope(who *centre.Agent) bool {
	return !d.env.Config.CustomRoleOf(who).HidesQueues() || d.senderSees()
}

// SeenBy reports whether an agent may read a conversation because of its queue or its owner's team, or because they have it, had it last, or have an
// offer of it or an invitation, or were mentioned in a note. Earlier participants (see Participant) and agents who are serving its customer may read it too, but that cannot be
// determined from a view.
//
// Of a deleted conversation only the queue and the team count, and only for supervisors. Nobody reads an erased one.
func SeenBy(v *conv.View, config *centre.Config, agent id.ID) bool {
	if v.DeletedAt != 0 {
		return v.ErasedAt == 0 && LedBy(v, config, agent)
	}
	for _, own := range [...][]byte{v.LastAgent, v.Agent, v.OfferedTo} {
		if idOf(own) == agent {
			return true
		}
	}
	if Invited(v, agent) != nil || slices.Contains(id.ListFromBytes(v.Mentioned), agent) {
		return true
	}
	c := placeOf(v)
	return c.seen(config, agent)
}

// SameReaders reports whether two views of a conversation are equal in all that SeenBy depends on.
func SameReaders(a, b *conv.View) bool {
	return a.DeletedAt == b.DeletedAt && a.ErasedAt == b.ErasedAt && Ended(a) == Ended(b) && Parked(a) == Parked(b) &&
		bytes.Equal(a.Queue, b.Queue) &&
		bytes.Equal(a.LastAgent, b.LastAgent) && bytes.Equal(a.Agent, b.Agent) && bytes.Equal(a.OfferedTo, b.OfferedTo) &&
		slices.Equal(a.Invitations, b.Invitations) && slices.EqualFunc(a.Mentioned, b.Mentioned, bytes.Equal)
}
