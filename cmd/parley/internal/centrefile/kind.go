// Package centrefile keeps the configuration of a centre in YAML files. It exports a centre, compares files with it, and applies them,
// through the public API alone.
package centrefile

import (
	"reflect"
	"slices"
	"strings"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/service/commands"
)

// kind is a kind of object, and a section of the files.
type kind struct {
	section string  // its key in a file
	noun    string  // for messages
	put     string  // the command that stores an object
	id      id.Kind // of the objects' ids; 0 = there is only one object
	shape   *shape  // of an object, without its id
	nameBy  *shape  // the field that identifies an object in files; nil = there is only one object

	ofInbox  bool   // an object is a part of an inbox, and has its id
	ordered  bool   // the order of the objects has a meaning, and is stored in their field order
	optional bool   // an export leaves out the only object if it is empty
	retire   string // the flag that is set instead of deleting an object
	delete   string // the command that deletes an object
}

// prunable reports whether --prune retires the objects. A file that lacks an inbox must not take a chat off its site.
func (k *kind) prunable() bool { return k.retire != "" && k.id != id.Inbox }

// kinds has the sections in the order of an export, which is also the order in which writes are tried.
var kinds = listKinds()

// listKinds derives a kind from each list of settings in engine/centre, and adds the objects that have no such list.
func listKinds() (all []*kind) {
	for _, o := range centre.Objects {
		k := newKind(sectionOf(o), o.Kind, "put_"+o.Kind, o.ID, o.Settings)
		for _, flag := range []string{"archived", "deactivated"} {
			if k.shape.field(flag) != nil {
				k.retire = flag
			}
		}
		all = append(all, k)
	}
	mail := newKind("mail_accounts", "mail account", "put_mail", id.Inbox, nil)
	keys := newKind("identity_keys", "identity key", "put_identity_key", id.Inbox, nil)
	mail.ofInbox, keys.ofInbox = true, true

	bots := newKind("bots", "bot", "put_bot", id.Bot, nil)
	bots.shape.field("timeout_ms").byDefault = int64((*centre.Bot)(nil).Timeout() / time.Millisecond)
	bots.shape.field("max_turns").byDefault = int64((*centre.Assistant)(nil).TurnLimit())
	bots.shape.field("daily_tokens").byDefault = (*centre.Assistant)(nil).TokenLimit()
	tools := bots.shape.field("tools")
	tools.sticks, tools.elem.field("parameters").byDefault = true, noParameters
	tools.elem.field("changes").explicit = true

	rules := newKind("rules", "rule", "put_rule", id.Rule, nil)
	policies := newKind("policies", "policy", "put_policy", id.Policy, nil)
	rules.ordered, rules.delete, policies.ordered, policies.delete = true, "delete_rule", true, "delete_policy"
	for _, k := range []*kind{rules, policies} {
		k.shape.fields = slices.DeleteFunc(k.shape.fields, func(f *shape) bool { return f.name == "order" })
	}
	embeddings := newKind("embeddings", "embeddings server", "put_embeddings", 0, nil)
	embeddings.optional = true
	return append(all, mail, keys, bots, embeddings, rules, policies)
}

func newKind(section, noun, put string, of id.Kind, settings []centre.Setting) *kind {
	k := &kind{section: section, noun: noun, put: put, id: of, shape: shapeOf(commands.Reference.Find(put).Body)}
	for i := range settings {
		k.shape.field(settings[i].Name).declare(&settings[i])
	}
	for _, name := range []string{"login", "key", "name", "inbox"} {
		if k.nameBy == nil && of != 0 {
			k.nameBy = k.shape.field(name)
		}
	}
	return k
}

// sectionOf returns the field in which the command config lists the objects.
func sectionOf(o *centre.Object) string {
	for f := range reflect.TypeFor[protocol.ConfigOK]().Fields() {
		if f.Type.Name() == o.Type || f.Type.Kind() == reflect.Slice && f.Type.Elem().Name() == o.Type {
			name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
			return name
		}
	}
	panic("centrefile: the answer of config has no " + o.Type)
}

// kindOf returns the kind to which ids of a kind refer.
func kindOf(of id.Kind) *kind {
	return kinds[slices.IndexFunc(kinds, func(k *kind) bool { return k.id == of && !k.ofInbox })]
}

// Sections returns the keys that a file can have.
func Sections() (all []string) {
	for _, k := range kinds {
		all = append(all, k.section)
	}
	return all
}
