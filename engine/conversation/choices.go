package conversation

import (
	"slices"
	"strings"
	"unicode"

	"parley/engine/entity"
	"parley/engine/msg/conv"
	"parley/engine/spelling"
)

// Bounds of the choices of a message (F87). A list in WhatsApp has as many rows, and ids of that length.
const (
	MaxChoices     = 10
	MaxChoiceLabel = 80  // code points
	MaxChoiceValue = 200 // code points
)

// ValidChoices reports whether a message can have these choices. Each needs a label of one line, and a value that no other one has.
func ValidChoices(all []*conv.Choice) bool {
	if len(all) > MaxChoices {
		return false
	}
	for i, c := range all {
		label, value := c.GetLabel(), c.GetValue()
		if spelling.Blank(label) || !short(label, MaxChoiceLabel) || strings.ContainsFunc(label, unicode.IsControl) ||
			value == "" || !short(value, MaxChoiceValue) || ChoiceOf(all[:i], value) != nil {
			return false
		}
	}
	return true
}

// HasReservedValue reports whether a choice has a value of parley's own buttons. With another label,
// it would let a customer confirm a change or give a rating without knowing.
func HasReservedValue(all []*conv.Choice) bool {
	return slices.ContainsFunc(all, func(c *conv.Choice) bool {
		return IsToolValue(c.GetValue()) || strings.HasPrefix(c.GetValue(), ratingValuePrefix)
	})
}

// ChoiceOf returns the choice with a value, or nil.
func ChoiceOf(all []*conv.Choice, value string) *conv.Choice {
	if i := slices.IndexFunc(all, func(c *conv.Choice) bool { return c.GetValue() == value }); i >= 0 {
		return all[i]
	}
	return nil
}

// checkChoices checks the choices of a message to the customer.
//
// Errors: entity.ErrInvalid, entity.ErrClusterVersion.
func (d *draft) checkChoices(p *conv.Post) error {
	switch {
	case len(p.Choices) == 0:
		return nil
	case p.Note || !ValidChoices(p.Choices) || HasReservedValue(p.Choices):
		return entity.Invalid("choices")
	case d.env.ClusterVersion < 4:
		return entity.ErrClusterVersion
	}
	return nil
}
