package report

import (
	"slices"
	"strconv"
	"strings"

	"parley/engine/centre"
	"parley/engine/id"
)

// Tags are the labels and the values of attributes that a conversation has at present.
// Each is "key=value". The key of a label is empty, and its value is its id.
type Tags []string

// TagsOf returns the tags of labels and attributes.
func TagsOf(labels []id.ID, attributes []*centre.Value) (tags Tags) {
	for _, label := range labels {
		tags = append(tags, "="+id.Format(id.Label, label))
	}
	for _, v := range attributes {
		tags = append(tags, v.Key+"="+Choice(v))
	}
	return tags
}

// Choice returns the value of a choice or checkbox attribute as the key of a row.
func Choice(v *centre.Value) string {
	box, isBox := v.GetValue().(*centre.Value_Checked)
	if isBox {
		return strconv.FormatBool(box.Checked)
	}
	return v.GetText()
}

// IsGrouping reports whether reports can be grouped and filtered by an attribute.
func IsGrouping(a *centre.Attribute) bool {
	hasChoices := a.GetType() == centre.AttributeType_CHOICE || a.GetType() == centre.AttributeType_CHECKBOX
	return hasChoices && a.Subject == centre.Subject_CONVERSATION
}

// values returns those of a key, or the empty one if there are none.
func (tags Tags) values(key string) (values []string) {
	for _, tag := range tags {
		k, value, _ := strings.Cut(tag, "=")
		if k == key {
			values = append(values, value)
		}
	}
	if len(values) == 0 {
		return []string{""}
	}
	return values
}

// keys returns the groups of the conversation in a query by label or by attribute.
func (tags Tags) keys(q *Query) []string {
	if q.By == By_LABEL {
		return tags.values("")
	}
	return tags.values(q.Attribute)
}

// pass reports whether the conversation passes all filters.
func (tags Tags) pass(filters []*AttributeFilter) bool {
	return !slices.ContainsFunc(filters, func(f *AttributeFilter) bool {
		return !slices.Contains(f.Values, tags.values(f.Key)[0])
	})
}

// needsTags reports whether the answer depends on labels or attributes.
func (x *Query) needsTags() bool {
	return x.By == By_LABEL || x.By == By_ATTRIBUTE || len(x.Attributes) > 0
}

// needsTag reports whether the answer depends on a tag.
func (x *Query) needsTag(tag string) bool {
	key, _, _ := strings.Cut(tag, "=")
	if key == "" {
		return x.By == By_LABEL
	}
	isFiltered := slices.ContainsFunc(x.Attributes, func(f *AttributeFilter) bool { return f.Key == key })
	return key == x.Attribute || isFiltered
}
