package moving

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"regexp"
	"strings"
	"unicode"

	"parley/gateway/protocol"
)

// The subjects of attributes.
const (
	ofConversation = "conversation"
	ofCustomer     = "contact"
)

// Limits of the centre, in characters.
const (
	maxKey   = 40
	maxName  = 200
	maxValue = 1_000
)

// sourceField is a field of another product that becomes an attribute.
type sourceField struct {
	subject, key string
	custom       bool // the account has chosen the key, which may be that of a built-in field
}

// attributeKeys gives each field of a source an attribute of its own. The same fields in the same order get the same keys.
type attributeKeys struct {
	keys       map[sourceField]string
	takenKeys  distinctNames
	takenNames map[string]distinctNames // by subject
	pending    []*protocol.Attribute    // defined, and not emitted yet
}

// define returns the key of a field's attribute. Its type is text, because other products do not enforce their types.
func (k *attributeKeys) define(f sourceField, name string) string {
	if k.takenNames[f.subject] == nil {
		k.takenNames[f.subject] = distinctNames{}
	}
	if k.keys[f] == "" {
		k.keys[f] = k.takenKeys.take(attributeKey(f.key), maxKey, "_%d")
		name = k.takenNames[f.subject].name(cmp.Or(name, k.keys[f]), maxName)
		k.pending = append(k.pending, &protocol.Attribute{Key: k.keys[f], Name: name, Type: "text", Subject: f.subject})
	}
	return k.keys[f]
}

var nonKey = regexp.MustCompile(`[^a-z0-9_]+`)

// attributeKey returns a key of another product as that of an attribute. A hash stands for letters that a key cannot have.
func attributeKey(theirs string) string {
	key := nonKey.ReplaceAllString(strings.ToLower(theirs), "_")
	if key == "" || key[0] < 'a' {
		key = "x" + key
	}
	if strings.ContainsFunc(theirs, func(r rune) bool { return r > unicode.MaxASCII }) {
		return fmt.Sprintf("%.33s_%.3x", strings.TrimRight(key, "_"), sha256.Sum256([]byte(theirs)))
	}
	return key
}

// attributeValues collects the attributes of one conversation or customer.
type attributeValues struct {
	account     *account
	subject, id string
	values      protocol.Values
}

func (a *account) valuesOf(subject, id string) attributeValues {
	return attributeValues{account: a, subject: subject, id: id, values: protocol.Values{}}
}

// set sets a built-in field. name is that of its attribute, which is defined with its first value.
func (v attributeValues) set(key, name string, value any) {
	v.setField(sourceField{subject: v.subject, key: key}, name, value)
}

// setField sets a field to a JSON value as text, unless that is empty.
func (v attributeValues) setField(f sourceField, name string, value any) {
	text := textOf(value)
	if strings.TrimSpace(text) == "" {
		return
	}
	key := v.account.attributes.define(f, name)
	kept, rest := cut(text, maxValue)
	if v.values[key] = kept; rest != "" {
		v.account.problem("%s %s: the attribute %q is shortened to at most %d characters", strings.Replace(v.subject, ofCustomer, "customer", 1), v.id, key, maxValue)
	}
}
