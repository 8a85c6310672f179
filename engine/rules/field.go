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
	Subject
	Inbox
	Channel
	Queue
	Topic
	Status
	Priority
	Style
	Label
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

	// Transient is set if the value changes in the ordinary course of a conversation. A policy cannot test it, because its targets would
	// change while their time runs.
	Transient bool
}

var (
	equalityOps = []string{"is", "is_not"}
	optionalOps = []string{"is", "is_not", "present"}
	textOps     = []string{"is", "is_not", "contains", "matches", "present"}
	booleans    = []string{"true", "false"}
)

// Fields describes each Field.
var Fields = [...]FieldInfo{
	Text:      {Name: "text", Ops: textOps, Transient: true},
	Subject:   {Name: "subject", Ops: textOps},
	Inbox:     {Name: "inbox", Ops: equalityOps, Refers: id.Inbox},
	Channel:   {Name: "channel", Ops: equalityOps, Values: []string{"web", "email", "api", "whatsapp"}},
	Queue:     {Name: "queue", Ops: equalityOps, Refers: id.Queue},
	Topic:     {Name: "topic", Ops: textOps},
	Status:    {Name: "status", Ops: equalityOps, Values: []string{"bot", "new", "open", "pending", "on_hold", "snoozed", "resolved", "closed"}, Transient: true},
	Priority:  {Name: "priority", Ops: []string{"is", "is_not", "less", "more"}, Values: []string{"low", "normal", "high", "urgent"}},
	Style:     {Name: "style", Ops: equalityOps, Values: []string{"live", "live_return", "messaging"}},
	Label:     {Name: "label", Ops: optionalOps, Refers: id.Label},
	Language:  {Name: "language", Ops: textOps},
	Page:      {Name: "page", Ops: textOps},
	Email:     {Name: "email", Ops: textOps},
	Verified:  {Name: "verified", Ops: equalityOps, Values: booleans},
	Agent:     {Name: "agent", Ops: optionalOps, Refers: id.Agent},
	Score:     {Name: "score", Ops: []string{"is", "is_not", "less", "more", "present"}, Values: []string{"bad", "fine", "good"}},
	LastFrom:  {Name: "last_from", Ops: equalityOps, Values: []string{"customer", "agent"}, Transient: true},
	OpenHours: {Name: "open_hours", Ops: equalityOps, Values: booleans, Transient: true},
	Target:    {Name: "target", Ops: equalityOps, Values: []string{"first_reply", "next_reply", "resolution"}, Transient: true},
	Attribute: {Name: "attribute", Ops: []string{"is", "is_not", "contains", "matches", "less", "more", "present"}},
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

// ofCause reports whether the field describes the event that has triggered a rule, and not the conversation.
func (f Field) ofCause() bool { return f == Text || f == Target }

// Facts has the values of the fields for one conversation.
type Facts struct {
	Values     [Attribute]string // "" = none; an id as its 16 bytes; Label is unused
	Labels     []id.ID
	Attributes map[string]string // by key; a number in decimal digits, a checkbox as true or false
	Numbers    []string          // keys of the attributes that are numbers

	folded [Attribute]string // results of fold
}
