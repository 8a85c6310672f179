package org

import (
	"fmt"

	"parley/engine/centre"
	"parley/engine/entity"
)

// Limits of the tools of an assistant. Lengths are in characters.
const (
	maxToolDescription = 1000
	maxToolParameters  = 4000
)

// validTools checks the tools of an assistant. The service has compiled their schemas.
//
// Errors: entity.ErrInvalid with the field.
func validTools(a *centre.Assistant) error {
	if len(a.Tools) > centre.MaxTools {
		return entity.Invalid("tools")
	}
	for i, t := range a.Tools {
		field := invalidToolField(a, t)
		if field != "" {
			return entity.Invalid(fmt.Sprintf("tools[%d].%s", i, field))
		}
	}
	return nil
}

func invalidToolField(a *centre.Assistant, t *centre.Tool) string {
	switch {
	case !centre.IsToolName(t.Name) || a.Tool(t.Name) != t:
		return "name"
	case !text(t.Description, 1, maxToolDescription):
		return "description"
	case !text(t.Url, 1, maxIntegrationURL):
		return "url"
	case !text(t.Parameters, 1, maxToolParameters):
		return "parameters"
	case t.Approval && !t.Changes:
		return "approval"
	}
	return ""
}
