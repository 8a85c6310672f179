package conversation

import (
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/conv"
)

// announce writes a bulk reply (F93). Its author is the system, so it answers nothing and changes no clock.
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
	if err := CheckPost(&conv.Post{Text: c.Text}); err != nil {
		return err
	}
	p := &conv.Posted{Text: c.Text, SentBy: c.By, Mailed: d.expectsMail()}
	if refusal := d.checkReply(p); refusal != nil {
		return refusal
	}
	d.in.By = event.System
	d.emit(&conv.Event{Body: &conv.Event_Posted{Posted: p}})
	d.answer()
	return nil
}
