package conversation

import (
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// setSkills replaces the skills that an agent needs to be offered the conversation (F58). Members of the queue may do so, and whoever
// has the conversation. A requirement that is already there keeps its end.
//
// Errors: ErrEnded when closed, ErrNotMember, entity.ErrUnknownSkill, entity.ErrInvalid, entity.ErrClusterVersion.
func (d *draft) setSkills(who *centre.Agent, c *conv.Skills) error {
	switch {
	case d.env.ClusterVersion < 4:
		return entity.ErrClusterVersion
	case !centre.ValidRequirements(c.Required):
		return entity.Invalid("skills")
	case d.status == conv.Status_CLOSED:
		return ErrEnded
	case !d.mayHandle(who):
		return ErrNotMember
	}
	if name := d.env.Config.UnknownSkill(c.Required, d.rank.Skills); name != "" {
		return entity.UnknownSkill(name)
	}
	if !d.require(c.Required, d.in.By) {
		return nil
	}
	d.answer()
	if d.route == conv.Route_QUEUED { // an open offer stands; the queue is told when it ends
		d.enqueue(enqueueOptions{again: true})
	}
	return nil
}

// require records the requirements with their ends, and reports whether they differ from the present ones.
func (d *draft) require(all []*centre.Requirement, by event.Author) bool {
	var required []*centre.Requirement
	for _, r := range all {
		i := slices.IndexFunc(d.rank.Skills, func(old *centre.Requirement) bool {
			return old.Name == r.Name && old.Level == r.Level && old.ForMs == r.ForMs && old.Applies(d.now())
		})
		if i >= 0 {
			r = d.rank.Skills[i]
		} else if r = event.Clone(r); r.ForMs > 0 {
			r.Until = d.now() + r.ForMs
		}
		required = append(required, r)
	}
	if slices.Equal(required, d.rank.Skills) {
		return false
	}
	d.emitAs(&conv.Event{Body: &conv.Event_SkillsSet{SkillsSet: &conv.Skills{Required: required}}}, by, id.ID{})
	return true
}

// requireAtStart adds to those of rules the skills of the topic, and the customer's language if the queue asks for it and a member has that skill.
func (d *draft) requireAtStart(inbox *centre.Inbox) {
	topic := d.env.Config.Topic(inbox, d.topic)
	all := topic.GetSkills()
	if byRules := d.rank.Skills; len(byRules) > 0 {
		all = slices.Concat(byRules, all)[:min(len(byRules)+len(all), centre.MaxRequirements)]
	}
	if ms := d.env.Config.Queue(d.queue).GetLanguageSkillMs(); ms > 0 && len(all) < centre.MaxRequirements {
		// The whole tag counts first, and then each shorter one: pt-BR, pt.
		for tag := strings.ToLower(strings.ReplaceAll(d.language, "_", "-")); tag != ""; tag = tag[:max(0, strings.LastIndexByte(tag, '-'))] {
			if r := (&centre.Requirement{Name: tag, ForMs: ms}); d.env.Config.MemberMeets(d.queue, r) {
				all = append(slices.Clip(all), r)
				break
			}
		}
	}
	d.require(all, event.System)
	if topic != nil && idOf(topic.Queue) != d.queue { // a rule has chosen the queue, or an agent that of a ticket
		d.dropSkillsMissingIn(d.queue)
	}
}

// dropSkillsMissingIn keeps only the requirements that one member of another queue meets, the member who meets most. Otherwise a transfer
// could leave the customer waiting for ever.
func (d *draft) dropSkillsMissingIn(queue id.ID) {
	required := slices.DeleteFunc(slices.Clone(d.rank.Skills), func(r *centre.Requirement) bool { return !r.Applies(d.now()) })
	if len(required) == 0 {
		return
	}
	if kept := d.env.Config.MostMet(queue, required); len(kept) < len(required) {
		d.emitAs(&conv.Event{Body: &conv.Event_SkillsSet{SkillsSet: &conv.Skills{Required: kept}}}, event.System, id.ID{})
	}
}
