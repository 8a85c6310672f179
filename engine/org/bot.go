package org

import (
	"parley/engine/centre"
	"parley/engine/entity"
)

// validBot checks an integration that is a bot. Errors: entity.ErrInvalid with the field.
func validBot(i *centre.Integration) error {
	switch ms, assistant := i.GetBot().TimeoutMs, i.GetBot().Assistant; {
	case (i.Url == "") == (assistant == nil):
		return entity.Invalid("url")
	case ms != 0 && (ms < centre.MinBotTimeout.Milliseconds() || ms > centre.MaxBotTimeout.Milliseconds()):
		return entity.Invalid("timeout_ms")
	case assistant != nil:
		return validAssistant(assistant)
	}
	return nil
}
