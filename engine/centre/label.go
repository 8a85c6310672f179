package centre

import (
	"slices"

	"parley/engine/id"
)

// MaxLabels is the maximum number of labels of a conversation or contact.
const MaxLabels = 50

// Labels lists the settings of a label.
var Labels = Object{Kind: "label", ID: id.Label, Since: 3, Type: "Label", Doc: "Label is a mark of conversations and contacts.", Settings: []Setting{
	{Name: "name", Type: Text, Must: true, Min: 1, Max: 100, Label: "Label name", Doc: "Shown to agents. Must be unique.", TakesEffect: atOnce},
	{Name: "color", Type: Choice, Words: []Word{
		{"gray", "Gray", ""}, {"red", "Red", ""}, {"orange", "Orange", ""}, {"yellow", "Yellow", ""}, {"green", "Green", ""},
		{"teal", "Teal", ""}, {"blue", "Blue", ""}, {"violet", "Violet", ""}, {"pink", "Pink", ""},
	}, None: "gray", Label: "Colour", Doc: "The colour of the label.", TakesEffect: atOnce},
	{Name: "group", Type: Text, Max: 100, None: "none", Label: "Group", Doc: "Labels in a group are listed together.", TakesEffect: atOnce},
	{Name: "website", Type: Flag, Label: "Websites can set this label", Hint: "Visitors can change it too, so do not rely on it.", Doc: "The page that shows the chat may add and remove the label. Visitors can do so too, so nothing may depend on it.", TakesEffect: atOnce},
	{Name: "archived", Type: Flag, Label: "Archive label", Doc: "It can no longer be added. It stays where it is already used.", TakesEffect: atOnce},
}}

// Relabel returns the effective part of a change: labels to add that are not present, and labels to remove that are. If website
// is set, only labels that websites may set are allowed. The result is nil if nothing changes.
//
// ok is false if a label to add does not exist or is archived, if the sender may not set one of the labels, or if there would be
// too many.
func (c *Config) Relabel(present []id.ID, change *LabelChange, website bool) (effective *LabelChange, ok bool) {
	effective = &LabelChange{}
	for _, b := range change.GetRemove() {
		l := id.FromBytes(b)
		if website && !c.Labels[l].GetWebsite() {
			return nil, false
		}
		if slices.Contains(present, l) && !containsBytes(effective.Remove, l) {
			effective.Remove = append(effective.Remove, b)
		}
	}
	for _, b := range change.GetAdd() {
		l := id.FromBytes(b)
		def := c.Labels[l]
		switch {
		case def == nil, website && !def.Website:
			return nil, false
		case slices.Contains(present, l), containsBytes(effective.Add, l):
			continue
		case def.Archived:
			return nil, false
		}
		effective.Add = append(effective.Add, b)
	}
	if len(present)+len(effective.Add)-len(effective.Remove) > MaxLabels {
		return nil, false
	}
	if len(effective.Add)+len(effective.Remove) == 0 {
		return nil, true
	}
	return effective, true
}

func containsBytes(set [][]byte, l id.ID) bool {
	return slices.ContainsFunc(set, func(b []byte) bool { return id.FromBytes(b) == l })
}

// Apply returns the labels after the change, in the order in which they were added. present is not changed.
func (change *LabelChange) Apply(present []id.ID) []id.ID {
	after := slices.DeleteFunc(slices.Clone(present), func(l id.ID) bool { return containsBytes(change.GetRemove(), l) })
	for _, b := range change.GetAdd() {
		after = append(after, id.FromBytes(b))
	}
	return after
}
