package conversation

import (
	"slices"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/msg/conv"
)

// mayDescribe returns nil if the sender may label the conversation and set its attributes: the customer's page, the owner, agents
// who take part, members of the queue and supervisors, also after the end. Errors: ErrNotMember, entity.ErrClusterVersion.
func (d *draft) mayDescribe() error {
	if d.env.ClusterVersion < 3 {
		return entity.ErrClusterVersion
	}
	if d.in.By.IsCustomer() || d.in.By.IsRule() {
		return nil
	}
	who, err := d.agentInput()
	if err == nil && !d.mayHandle(who) {
		err = ErrNotMember
	}
	return err
}

// label adds and removes labels (F28). Errors: those of mayDescribe, entity.ErrInvalid for a label that cannot be set.
func (d *draft) label(c *centre.LabelChange) error {
	if err := d.mayDescribe(); err != nil {
		return err
	}
	change, ok := d.env.Config.Relabel(d.labels, c, d.in.By.IsCustomer())
	if !ok {
		return entity.Invalid("labels")
	}
	if change != nil {
		d.emit(&conv.Event{Body: &conv.Event_Labelled{Labelled: change}})
		d.answer()
	}
	return nil
}

// setAttributes sets custom attributes (F86). Errors: those of mayDescribe, entity.ErrInvalid with the key of the
// first attribute that cannot have its value.
func (d *draft) setAttributes(c *centre.ValueChange) error {
	if err := d.mayDescribe(); err != nil {
		return err
	}
	change, wrong := d.env.Config.Revalue(centre.Subject_CONVERSATION, d.attributes, c, d.in.By.IsCustomer())
	if wrong != "" {
		return entity.Invalid(wrong)
	}
	if change != nil {
		d.emit(&conv.Event{Body: &conv.Event_AttributesSet{AttributesSet: change}})
		d.answer()
	}
	return nil
}

// labelsToInherit returns those labels of a merged conversation that can be added.
func (d *draft) labelsToInherit(labels [][]byte) *centre.LabelChange {
	change := &centre.LabelChange{}
	for _, label := range labels {
		with := &centre.LabelChange{Add: append(slices.Clip(change.Add), label)}
		if effective, _ := d.env.Config.Relabel(d.labels, with, false); effective != nil {
			change = effective
		}
	}
	return change
}

// attributesToInherit returns those attributes of a merged conversation that this one lacks. Another
// contact may turn out to be another person, so only its choices and checkboxes are copied.
func (d *draft) attributesToInherit(values []*centre.Value, sameContact bool) *centre.ValueChange {
	config, change := d.env.Config, &centre.ValueChange{}
	for _, v := range values {
		kind := config.Attribute(v.Key).GetType()
		impersonal := kind == centre.AttributeType_CHOICE || kind == centre.AttributeType_CHECKBOX
		if centre.ValueOf(d.attributes, v.Key) != nil || !sameContact && !impersonal {
			continue
		}
		with := &centre.ValueChange{Values: append(slices.Clip(change.Values), v)}
		if effective, _ := config.Revalue(centre.Subject_CONVERSATION, d.attributes, with, false); effective != nil {
			change = effective
		}
	}
	return change
}

// emitProperties records the changes that are not empty.
func (d *draft) emitProperties(labels *centre.LabelChange, values *centre.ValueChange) {
	if len(labels.Add)+len(labels.Remove) > 0 {
		d.emit(&conv.Event{Body: &conv.Event_Labelled{Labelled: labels}})
	}
	if len(values.Values) > 0 {
		d.emit(&conv.Event{Body: &conv.Event_AttributesSet{AttributesSet: values}})
	}
}

// missingAttributes returns the keys of the attributes that the queue requires of a resolved conversation, and that this one lacks.
func (d *draft) missingAttributes() []string {
	var missing []string
	for _, key := range d.env.Config.Queue(d.queue).GetRequiredAttributes() {
		if a := d.env.Config.Attribute(key); a != nil && !a.Archived && centre.ValueOf(d.attributes, key) == nil {
			missing = append(missing, key)
		}
	}
	return missing
}
