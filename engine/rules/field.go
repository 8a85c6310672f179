// Package rules tests the conditions of rules and service level policies. Package conversation runs their actions.
package rules

import (
	"slices"
	"strings"

	"parley/engine/id"
)

// Field is a property of a conversation that conditions can test.
type Field uint8

// The fields. Attribute stands for all custom attributes.
const (
	Text Field = iota
	Addition
	AdditionText
	Subject
	Inbox
	Channel
	Kind
	Queue
	Topic
	Status
	Priority
	Style
	Label
	CustomerLabel
	Language
	Page
	Email
	Verified
	Agent
	Score
	LastFrom
	OpenHours
	Target
	Attribute
)

// FieldInfo describes a field. One without Values and Refers is a text.
type FieldInfo struct {
	Name   string
	Ops    []string
	Values []string // in the order of the operators less and more
	Refers id.Kind
	Since  uint32 // the cluster version that brings the field; 0 = that of rules

	// Transient is set if the value changes in the ordinary course of a conversation. A policy cannot test it, because its targets would
	// change while their time runs.
	Transient bool
}

var (
	equalityOps = []string{"is", "is_not"}
	optionalOps = []string{"is", "is_not", "present"}
	textOps     = []string{"is", "is_not", "contains", "not_contains", "has_word", "matches", "present"}
	additions   = []string{"quotation", "forward", "product", "form", "advertisement", "location", "contact", "order", "reaction", "edit", "system"}
	booleans    = []string{"true", "false"}
)

// Fields describes each Field.
var Fields = [...]FieldInfo{
	Text:          {Name: "text", Ops: textOps, Transient: true},
	Addition:      {Name: "addition", Ops: optionalOps, Values: additions, Transient: true, Since: 5},
	AdditionText:  {Name: "addition_text", Ops: textOps, Transient: true, Since: 5},
	Subject:       {Name: "subject", Ops: textOps},
	Inbox:         {Name: "inbox", Ops: equalityOps, Refers: id.Inbox},
	Channel:       {Name: "channel", Ops: equalityOps, Values: []string{"web", "email", "api", "whatsapp"}},
	Kind:          {Name: "kind", Ops: equalityOps, Values: []string{"live", "ticket"}, Since: 5},
	Queue:         {Name: "queue", Ops: equalityOps, Refers: id.Queue},
	Topic:         {Name: "topic", Ops: textOps},
	Status:        {Name: "status", Ops: equalityOps, Values: []string{"bot", "new", "open", "pending", "on_hold", "snoozed", "resolved", "closed"}, Transient: true},
	Priority:      {Name: "priority", Ops: []string{"is", "is_not", "less", "more"}, Values: []string{"low", "normal", "high", "urgent"}},
	Style:         {Name: "style", Ops: equalityOps, Values: []string{"live", "live_return", "messaging"}},
	Label:         {Name: "label", Ops: optionalOps, Refers: id.Label},
	CustomerLabel: {Name: "customer_label", Ops: optionalOps, Refers: id.Label, Since: 5},
	Language:      {Name: "language", Ops: textOps},
	Page:          {Name: "page", Ops: textOps},
	Email:         {Name: "email", Ops: textOps},
	Verified:      {Name: "verified", Ops: equalityOps, Values: booleans},
	Agent:         {Name: "agent", Ops: optionalOps, Refers: id.Agent},
	Score:         {Name: "score", Ops: []string{"is", "is_not", "less", "more", "present"}, Values: []string{"bad", "fine", "good"}},
	LastFrom:      {Name: "last_from", Ops: equalityOps, Values: []string{"customer", "agent"}, Transient: true},
	OpenHours:     {Name: "open_hours", Ops: equalityOps, Values: booleans, Transient: true},
	Target:        {Name: "target", Ops: equalityOps, Values: []string{"first_reply", "next_reply", "resolution"}, Transient: true},
	Attribute:     {Name: "attribute", Ops: []string{"is", "is_not", "contains", "not_contains", "has_word", "matches", "less", "more", "present"}},
}

// FieldOf returns the field with a name, and the key if it is an attribute.
func FieldOf(name string) (f Field, key string, ok bool) {
	if key, ok := strings.CutPrefix(name, "attribute."); ok {
		return Attribute, key, key != ""
	}
	i := slices.IndexFunc(Fields[:Attribute], func(f FieldInfo) bool { return f.Name == name })
	return Field(max(i, 0)), "", i >= 0
}

func (f Field) isText() bool { return Fields[f].Values == nil && Fields[f].Refers == 0 }

// isList reports whether the field can have several values at once.
func (f Field) isList() bool { return f == Label || f == CustomerLabel || f == Addition }

// ofCause reports whether the field describes the event that has triggered a rule, and not the conversation.
func (f Field) ofCause() bool { return f == Text || f == Addition || f == AdditionText || f == Target }

// Facts has the values of the fields for one conversation.
type Facts struct {
	Values         [Attribute]string // "" = none; an id as its 16 bytes; additions with spaces between them; labels are unused
	Labels         []id.ID
	CustomerLabels []id.ID
	Attributes     map[string]string // by key; a number in decimal digits, a checkbox as true or false
	Numbers        []string          // keys of the attributes that are numbers

	// Message has the words that all operators but matches test as the field Text. They are only read if a condition needs them.
	// nil = the value of the field.
	Message interface{ OwnWords() string }

	folded [Attribute]string // results of fold
}

// labels returns the values of Label or CustomerLabel, and nil for other fields.
func (f *Facts) labels(field Field) []id.ID {
	switch field {
	case Label:
		return f.Labels
	case CustomerLabel:
		return f.CustomerLabels
	}
	return nil
}
