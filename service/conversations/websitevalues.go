package conversations

import (
	"math"
	"strconv"
	"strings"
	"time"

	"parley/engine/centre"
	"parley/engine/decimal"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/service"
)

// convertWebsiteValues gives the values that a website sets the types of their attributes, because
// pages take them from markup and addresses, where everything is a text. If a value does not fit,
// the error names the type. Attributes that websites may not set are left to the entity, so that
// the answer does not show whether they exist.
func convertWebsiteValues(c *centre.Config, of id.Kind, values []*centre.Value) *protocol.Error {
	for _, v := range values {
		a := c.Attribute(v.Key)
		ofContact := a.GetSubject() == centre.Subject_CONTACT
		if v.Value == nil || !a.GetWebsite() || a.Archived || ofContact != (of == id.Contact) {
			continue
		}
		// JavaScript has rounded such a number before the chat gets it.
		rounded := math.Abs(v.GetNumber()) >= decimal.MaxExact
		convertValue(v, a.Type)
		if rounded || !a.Allows(v) {
			return service.Invalid(v.Key).With("type", strings.ToLower(a.Type.String()))
		}
	}
	return nil
}

// convertValue changes a value to the type if its meaning is clear, and leaves it otherwise.
func convertValue(v *centre.Value, to centre.AttributeType) {
	text := v.GetText()
	switch x := v.Value.(type) {
	case *centre.Value_Number:
		text = strconv.FormatFloat(x.Number, 'f', -1, 64)
	case *centre.Value_Checked:
		text = strconv.FormatBool(x.Checked)
	}
	switch to {
	case centre.AttributeType_NUMBER:
		if n, ok := decimal.Parse(strings.TrimSpace(text)); ok {
			v.Value = &centre.Value_Number{Number: n}
		}
	case centre.AttributeType_CHECKBOX:
		if text == "true" || text == "false" {
			v.Value = &centre.Value_Checked{Checked: text == "true"}
		}
	case centre.AttributeType_DATE:
		for _, layout := range [...]string{time.RFC3339, "2006-01-02T15:04:05", time.DateTime} {
			if at, err := time.Parse(layout, text); err == nil {
				v.Value = &centre.Value_Text{Text: at.Format(time.DateOnly)}
			}
		}
	default:
		v.Value = &centre.Value_Text{Text: text}
	}
}
