package contact

import (
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/msg/ctc"
)

// mayDescribe returns nil if the sender may label the contact and set its attributes. Agents and the customer's own page may do
// so.
//
// Errors: entity.ErrForbidden, entity.ErrClusterVersion.
func mayDescribe(in entity.Input, env *entity.Env) error {
	switch {
	case !byStaff(in, env) && !(in.By.IsCustomer() && in.By.ID == env.Self.ID):
		return entity.ErrForbidden
	case env.ClusterVersion < 3:
		return entity.ErrClusterVersion
	}
	return nil
}

// label adds and removes labels (F28). Errors: those of mayDescribe, entity.ErrInvalid for a label that cannot be set.
func (s *State) label(c *centre.LabelChange, in entity.Input, env *entity.Env) (entity.Outcome, error) {
	if err := mayDescribe(in, env); err != nil {
		return entity.Outcome{}, err
	}
	change, ok := env.Config.Relabel(s.labels, c, in.By.IsCustomer())
	switch {
	case !ok:
		return entity.Outcome{}, entity.Invalid("labels")
	case change == nil:
		return entity.Outcome{}, nil
	}
	out := wrote(&ctc.Event{Body: &ctc.Event_Labelled{Labelled: change}})
	s.pass(&out, &ctc.Merge{Labels: change}, env)
	return out, nil
}

// setAttributes sets custom attributes (F86). Errors: those of mayDescribe, and entity.ErrInvalid with the key of the first
// attribute whose value is not allowed.
func (s *State) setAttributes(c *centre.ValueChange, in entity.Input, env *entity.Env) (entity.Outcome, error) {
	if err := mayDescribe(in, env); err != nil {
		return entity.Outcome{}, err
	}
	change, wrong := env.Config.Revalue(centre.Subject_CONTACT, s.attributes, c, in.By.IsCustomer())
	switch {
	case wrong != "":
		return entity.Outcome{}, entity.Invalid(wrong)
	case change == nil:
		return entity.Outcome{}, nil
	}
	out := wrote(&ctc.Event{Body: &ctc.Event_AttributesSet{AttributesSet: change}})
	s.pass(&out, &ctc.Merge{Attributes: change}, env)
	return out, nil
}
