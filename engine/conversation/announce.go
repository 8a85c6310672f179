package conversation

import (
	"cmp"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/conv"
	"parley/engine/template"
)

// BulkVariablesSince is the cluster version from which every node fills in the variables of a bulk reply.
const BulkVariablesSince = 8

// announce writes a bulk reply (F93). Its author is the system, so it answers nothing and changes no clock.
// It is an automatic text, so it can have variables and versions for languages.
//
// Errors: entity.ErrForbidden, entity.ErrClusterVersion, ErrEnded, ErrTicketInternal, those of CheckPost and checkReply.
func (d *draft) announce(c *conv.Announce) error {
	switch {
	case d.in.By != event.System:
		return entity.ErrForbidden
	case d.env.ClusterVersion < 4:
		return entity.ErrClusterVersion
	}
	d.in.By = d.env.Config.Author(idOf(c.By))
	switch who := d.env.Config.Staff(d.in.By); {
	case who == nil, d.in.By.IsBot(), !d.leads(who):
		return entity.ErrForbidden
	case d.ended():
		return ErrEnded
	case d.internal():
		return ErrTicketInternal
	}
	values := d.variables(d.language, centre.CustomerReader)
	// As in a canned response, the agent is the one who has written the text. A customer who waits has no other.
	values.Agent = cmp.Or(centre.CustomerReader.AgentName(d.env.Config.Agent(idOf(c.By))), values.Agent)
	text := template.Render(c.Text, values)
	if err := CheckPost(&conv.Post{Text: text}); err != nil {
		return err
	}
	p := &conv.Posted{Text: text, SentBy: c.By, Mailed: d.expectsMail()}
	if refusal := d.checkReply(p); refusal != nil {
		return refusal
	}
	d.in.By = event.System
	d.emit(&conv.Event{Body: &conv.Event_Posted{Posted: p}})
	d.answer()
	return nil
}
