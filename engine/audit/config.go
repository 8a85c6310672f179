// Package audit defines the entries of the audit log: what the events of the log add to it.
package audit

import (
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/msg/cfg"
	"parley/engine/sensitive"
)

// Configured returns the entry of a change of the configuration. before is what Configured returned as now for the same object earlier,
// or nil for a new one. Neither the entry nor now contains a secret.
func Configured(e *event.Event, before *cfg.Event) (entry *Entry, now *cfg.Event) {
	now = proto.CloneOf(e.Body.(*cfg.Event))
	replaceSecrets(Object(now), "", func(_, secret string) string {
		hash := sha256.Sum256([]byte(secret)) // it is only compared with others
		return hex.EncodeToString(hash[:])
	})
	entry = entryOf(e, EntryKind_SETTINGS)
	entry.Before, entry.After = proto.CloneOf(before), proto.CloneOf(now)
	old, present := takeSecrets(entry.Before), takeSecrets(entry.After)
	for name, is := range present {
		if old[name] != is {
			entry.Secrets = append(entry.Secrets, name)
		}
		delete(old, name)
	}
	entry.Secrets = slices.AppendSeq(entry.Secrets, maps.Keys(old))
	slices.Sort(entry.Secrets)
	changed := onlyChanges(Object(entry.Before), Object(entry.After))
	if (now.GetAgentPut() != nil || now.GetTeamPut() != nil || now.GetRolePut() != nil) && slices.ContainsFunc(changed, isRight) || now.GetApiKeyPut() != nil || now.GetIntegrationPut() != nil {
		entry.Kind = EntryKind_RIGHTS
	}
	if now.GetSignInPut() != nil || now.GetExternalAccountPut() != nil || now.GetGroupPut() != nil || now.GetSecretKeysPut() != nil {
		entry.Kind = EntryKind_RIGHTS
	}
	return entry, now
}

func entryOf(e *event.Event, kind EntryKind) *Entry {
	return &Entry{At: e.At.UnixMilli(), Seq: e.Seq, By: &event.Actor{Kind: e.By.Kind, Id: e.By.ID.Bytes()}, Kind: kind}
}

func isRight(field protoreflect.Name) bool {
	return slices.Contains([]protoreflect.Name{"login", "role", "queues", "access", "deactivated", "members", "supervisors", "archived",
		"custom_role", "base", "scope", "permissions", "mask_contacts"}, field)
}

// Object returns the object that an event of the org entity contains, or nil.
func Object(e *cfg.Event) protoreflect.Message {
	if e == nil {
		return nil
	}
	m := e.ProtoReflect()
	body := m.WhichOneof(m.Descriptor().Oneofs().ByName("body"))
	if body == nil {
		return nil
	}
	return m.Get(body).Message()
}

// onlyChanges removes the fields that are equal in both objects, except for the id. It returns the names of the others.
func onlyChanges(before, after protoreflect.Message) (changed []protoreflect.Name) {
	fields := after.Descriptor().Fields()
	for i := range fields.Len() {
		f := fields.Get(i)
		switch was := before != nil && before.Has(f); {
		case f.Name() == "id" || !was && !after.Has(f):
		case was && after.Has(f) && before.Get(f).Equal(after.Get(f)):
			before.Clear(f)
			after.Clear(f)
		default:
			changed = append(changed, f.Name())
		}
	}
	return changed
}

// protocolNames converts the path of a stored field to that in the protocol.
var protocolNames = strings.NewReplacer("token_hash", "token", "bot.assistant.tools", "tools", "bot.assistant.", "model.", ".server.", ".")

// takeSecrets removes the secrets from an object, and returns them by their names in the protocol.
func takeSecrets(e *cfg.Event) map[string]string {
	all := map[string]string{}
	replaceSecrets(Object(e), "", func(path, secret string) string {
		all[protocolNames.Replace(path)] = secret
		return ""
	})
	return all
}

// replaceSecrets replaces each secret that is set in an object, which may be nil. Of all lists, only that of
// tools contains any.
func replaceSecrets(m protoreflect.Message, prefix string, replace func(path, secret string) string) {
	if m == nil {
		return
	}
	for f, v := range m.Range {
		if inner, ok := v.Interface().(protoreflect.Message); ok {
			replaceSecrets(inner, prefix+string(f.Name())+".", replace)
		} else if f.IsList() && f.Message() != nil {
			for i := range v.List().Len() {
				item := v.List().Get(i).Message()
				tool, isTool := item.Interface().(*centre.Tool)
				if isTool {
					replaceSecrets(item, prefix+"tools."+tool.Name+".", replace)
				}
			}
		} else if sensitive.Of(f) == sensitive.Class_SECRET {
			m.Set(f, protoreflect.ValueOfString(replace(prefix+string(f.Name()), v.String())))
		}
	}
}
