package conversation

import (
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/act"
	"parley/engine/msg/conv"
	"parley/engine/spelling"
)

// How many replies rules send until an agent writes. The limit ends an exchange with the automatic replies of a mailbox or a program.
const (
	maxAutomaticReplies = 20
	maxAutomaticMails   = 3
)

// maxNotified is how many supervisors a rule notifies.
const maxNotified = 10

// decideRuleAction decides the actions that only rules have.
func (d *draft) decideRuleAction(a *act.Action) error {
	switch a.Do {
	case act.Do_REQUIRE_SKILL:
		return d.requireSkill(a.Text)
	case act.Do_SET_STYLE:
		if d.starting != nil && !d.ticket() {
			d.style = centre.Style(centre.Style_value[strings.ToUpper(a.Text)])
			d.starting.Style = d.style
		}
		return nil
	case act.Do_REPLY:
		return d.replyByRule(d.render(centre.CustomerReader, a.Text))
	case act.Do_NOTE:
		return d.postByRule(&conv.Post{Text: d.render(centre.AgentReader, a.Text), Note: true})
	case act.Do_NOTIFY:
		return d.notify(a)
	}
	return entity.ErrInvalid
}

// startIn chooses the queue of a conversation that is starting. It changes the first event, so that reports count no transfer.
func (d *draft) startIn(queue id.ID) error {
	if d.env.Config.Serving(queue).IsZero() {
		return entity.Invalid("queue")
	}
	d.queue, d.starting.Queue = queue, queue.Bytes()
	d.queueByRule, d.starting.QueueByRule = true, true
	return nil
}

// requireSkill adds a skill to those that the conversation requires.
func (d *draft) requireSkill(name string) error {
	required := []*centre.Requirement{{Name: name}}
	for _, r := range d.rank.Skills {
		if centre.SkillKey(r.Name) == centre.SkillKey(name) && r.ForMs == 0 {
			return nil
		}
		if r.Applies(d.now()) {
			required = append(required, &centre.Requirement{Name: r.Name, Level: r.Level, ForMs: r.ForMs})
		}
	}
	return d.setSkills(nil, &conv.Skills{Required: required})
}

// replyByRule writes to the customer. Errors: ErrEnded, ErrNoReplyAddress, ErrTooManyReplies, entity.ErrForbidden for an internal ticket
// and after the answer of a third party, those of CheckPost.
func (d *draft) replyByRule(text string) error {
	switch replies := d.ruleState.GetReplies(); {
	case d.status == conv.Status_CLOSED:
		return ErrEnded
	case d.internal(), d.isInternalChange():
		return entity.ErrForbidden
	case d.ticket() && spelling.NoReply(d.email): // its answer may begin another ticket, in which the count begins again
		return ErrNoReplyAddress
	case replies >= maxAutomaticReplies, d.ticket() && replies >= maxAutomaticMails:
		return ErrTooManyReplies
	}
	return d.postByRule(&conv.Post{Text: text})
}

func (d *draft) postByRule(p *conv.Post) error {
	if err := CheckPost(p); err != nil {
		return err
	}
	e := posted(p)
	e.GetPosted().Mailed = !p.Note && d.expectsMail()
	d.emit(e)
	return nil
}

// notify writes a note that mentions the agents whom an action names. Errors: ErrUnknownAgent if there are none.
func (d *draft) notify(a *act.Action) error {
	agents := []id.ID{idOf(a.Id)}
	switch a.Text {
	case centre.NotifyAssignee:
		agents = []id.ID{d.presentOrLastAgent()}
	case centre.NotifySupervisors:
		agents = d.supervisors()
	}
	var mentions []string
	for _, agent := range agents {
		if d.env.Config.Staff(event.Agent(agent)) != nil {
			mentions = append(mentions, "@"+id.Format(id.Agent, agent))
		}
	}
	if mentions == nil {
		return ErrUnknownAgent
	}
	return d.postByRule(&conv.Post{Text: strings.Join(mentions, " "), Note: true})
}

// supervisors returns the supervisors who are members of the queue, or if there are none, those who see it.
func (d *draft) supervisors() []id.ID {
	config := d.env.Config
	all := slices.Clone(config.SupervisorsIn(d.queue))
	if len(all) > 0 {
		slices.SortFunc(all, compareIDs)
		return all[:min(len(all), maxNotified)]
	}
	for _, a := range config.Supervisors() {
		if d.seen(config, a) {
			if all = append(all, a); len(all) == maxNotified {
				break
			}
		}
	}
	return all
}

// endByRule resolves or closes the conversation. The attributes that the queue requires of agents are not required of rules.
func (d *draft) endByRule(status conv.Status) {
	if !d.ended() {
		d.releaseSources(awaitsReaction)
		d.finish(conv.CloseReason_BY_AGENT, event.Author{})
	}
	if status == conv.Status_CLOSED && d.status != conv.Status_CLOSED && !d.justResolvedByBot() {
		d.shut(conv.CloseReason_BY_TRIGGER, d.survey)
	}
}
