package centre

import (
	"cmp"
	"math"
	"net/url"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"

	"parley/engine/id"
)

// Limits of attributes.
const (
	maxAttributes = 200   // of one conversation or contact
	maxValue      = 1_000 // characters of a text
	maxLink       = 2_000 // characters of a link
)

// Attributes lists the settings of a custom attribute.
var Attributes = Object{Kind: "attribute", ID: id.Attribute, Since: 3, Type: "Attribute", Doc: "Attribute is a field of conversations or contacts that the centre defines.", Settings: []Setting{
	{Name: "key", Type: Text, Must: true, Min: 1, Max: 40, Valid: key,
		Label: "Key", Hint: "Identifies the attribute in the API. Must be unique and cannot be changed.", Doc: "Identifies the attribute in the API: lower-case letters, digits and _, starting with a letter. Must be unique and cannot be changed.", TakesEffect: atOnce},
	{Name: "name", Type: Text, Must: true, Min: 1, Max: maxName, Label: "Attribute name", Doc: "Shown to agents, and to customers in forms.", TakesEffect: atOnce},
	{Name: "type", Type: Choice, Must: true, Words: []Word{
		{"text", "Text", "Up to 1,000 characters"},
		{"number", "Number", "A number"},
		{"date", "Date", "A day, as 2026-12-31"},
		{"choice", "Choice", "One of the choices"},
		{"checkbox", "Checkbox", "Yes or no"},
		{"link", "Link", "An address that begins with https:// or http://"},
	}, Label: "Attribute type", Doc: "The kind of value. It cannot be changed later.", TakesEffect: atOnce},
	{Name: "subject", Type: Choice, Must: true, Words: []Word{
		{"conversation", "Conversation", "One conversation"},
		{"contact", "Customer", "The customer, in all conversations"},
	}, Label: "Applies to", Doc: "Whether the value belongs to a conversation or a customer. It cannot be changed later.", TakesEffect: atOnce},
	{Name: "choices", Type: List, Max: 200, Each: 100, Unique: true, None: "none",
		Label: "Choices", Hint: "The values to choose from, in this order.", Doc: "Values of an attribute of type choice, in this order. A value that is taken off the list stays where it is set.", TakesEffect: atOnce},
	{Name: "website", Type: Flag, Label: "Websites can set this attribute", Hint: "Visitors can change it too, so do not rely on it.", Doc: "The page that shows the chat may set the attribute. Visitors can do so too, so nothing may depend on it.", TakesEffect: atOnce},
	{Name: "archived", Type: Flag, Label: "Archive attribute", Doc: "It can no longer be set. Existing values stay.", TakesEffect: atOnce},
}}

// key reports whether s can be the key of an attribute.
func key(s string) bool {
	return s[0] >= 'a' && s[0] <= 'z' && strings.Trim(s, "abcdefghijklmnopqrstuvwxyz0123456789_") == ""
}

// Attribute returns the custom attribute with the given key, or nil if there is none.
func (c *Config) Attribute(key string) *Attribute {
	for _, a := range c.Attributes {
		if a.Key == key {
			return a
		}
	}
	return nil
}

// Revalue returns the effective part of a change: the values that differ from the current ones. If website is set, only
// attributes that websites may set are allowed. The result is nil if nothing changes.
//
// wrong is the key of the first attribute that does not exist, that belongs to another kind of object, that the sender may not
// set, or whose value is not allowed.
func (c *Config) Revalue(subject Subject, present []*Value, change *ValueChange, website bool) (effective *ValueChange, wrong string) {
	effective = &ValueChange{}
	for _, v := range change.GetValues() {
		a := c.Attribute(v.Key)
		if a == nil || a.Subject != subject || website && !a.Website {
			return nil, v.Key
		}
		old := ValueOf(present, v.Key)
		if v.Value == nil && old == nil || proto.Equal(v, old) {
			continue
		}
		if v.Value != nil && (a.Archived || !a.Allows(v)) {
			return nil, v.Key
		}
		effective.Values = append(effective.Values, v)
	}
	if len(effective.Values) == 0 {
		return nil, ""
	}
	if after := effective.Apply(present); len(after) > maxAttributes {
		return nil, effective.Values[0].Key
	}
	return effective, ""
}

// Allows reports whether the attribute can have the value.
func (a *Attribute) Allows(v *Value) bool {
	text, isText := v.Value.(*Value_Text)
	switch a.Type {
	case AttributeType_NUMBER:
		n, ok := v.Value.(*Value_Number)
		return ok && !math.IsNaN(n.Number) && !math.IsInf(n.Number, 0)
	case AttributeType_CHECKBOX:
		_, ok := v.Value.(*Value_Checked)
		return ok
	case AttributeType_DATE:
		if !isText {
			return false
		}
		_, err := time.Parse(time.DateOnly, text.Text)
		return err == nil
	case AttributeType_CHOICE:
		return isText && slices.Contains(a.Choices, text.Text)
	case AttributeType_LINK:
		return isText && link(text.Text)
	default:
		return isText && strings.TrimSpace(text.Text) != "" && utf8.ValidString(text.Text) && utf8.RuneCountInString(text.Text) <= maxValue
	}
}

// link reports whether s is a URL that a page can open without running a script.
func link(s string) bool {
	u, err := url.Parse(s)
	return err == nil && (u.Scheme == "https" || u.Scheme == "http") && u.Host != "" && utf8.RuneCountInString(s) <= maxLink
}

// ValueOf returns the value of an attribute, or nil if it has none.
func ValueOf(values []*Value, key string) *Value {
	if i, found := find(values, key); found {
		return values[i]
	}
	return nil
}

func find(values []*Value, key string) (int, bool) {
	return slices.BinarySearchFunc(values, key, func(v *Value, key string) int { return cmp.Compare(v.Key, key) })
}

// Apply returns the values after the change, sorted by key. present is not changed.
func (change *ValueChange) Apply(present []*Value) []*Value {
	after := slices.Clone(present)
	for _, v := range change.GetValues() {
		i, found := find(after, v.Key)
		switch {
		case v.Value == nil && found:
			after = slices.Delete(after, i, i+1)
		case v.Value == nil:
		case found:
			after[i] = v
		default:
			after = slices.Insert(after, i, v)
		}
	}
	return after
}
