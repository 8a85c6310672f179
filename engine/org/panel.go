package org

import (
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/id"
)

// validPanel checks a panel. Errors: entity.ErrInvalid with the field, ErrUnknownReference.
func (m *Machine) validPanel(i *centre.Integration) error {
	if i.Url == "" {
		return entity.Invalid("url")
	}
	for _, inbox := range i.GetPanel().Inboxes {
		if m.stored.Inboxes[id.FromBytes(inbox)] == nil {
			return ErrUnknownReference
		}
	}
	return nil
}
