package org

import (
	"maps"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/rules"
)

// Row keys consist of one byte for the kind, followed by the id of the object.
const (
	rowSettings    = 's'
	rowPool        = 'p'
	rowQueue       = 'q'
	rowInbox       = 'i'
	rowAgent       = 'a'
	rowTeam        = 't'
	rowRole        = 'R'
	rowLabel       = 'l'
	rowAttribute   = 'f'
	rowIdentity    = 'k'
	rowSignIn      = 'n'
	rowAccount     = 'x'
	rowGroup       = 'g'
	rowMailbox     = 'm'
	rowAPIKey      = 'y'
	rowRule        = 'r'
	rowIntegration = 'w'
	rowSecretKeys  = 'K'
	rowEmbeddings  = 'e'
)

// kind tells where a centre.Config has the objects of one type.
type kind struct {
	row     byte
	get     func(*centre.Config, id.ID) object // returns a nil pointer of that type if there is none
	set     func(*centre.Config, id.ID, object)
	unshare func(*centre.Config) // copies the map, so that set changes no other version
}

var kinds = []kind{
	single(rowSettings, func(c *centre.Config) **centre.Settings { return &c.Settings }),
	single(rowSignIn, func(c *centre.Config) **centre.SignIn { return &c.SignIn }),
	single(rowSecretKeys, func(c *centre.Config) **centre.SecretKeys { return &c.SecretKeys }),
	single(rowEmbeddings, func(c *centre.Config) **centre.Embeddings { return &c.Embeddings }),
	byID(rowPool, func(c *centre.Config) *map[id.ID]*centre.Pool { return &c.Pools }),
	byID(rowQueue, func(c *centre.Config) *map[id.ID]*centre.Queue { return &c.Queues }),
	byID(rowInbox, func(c *centre.Config) *map[id.ID]*centre.Inbox { return &c.Inboxes }),
	byID(rowAgent, func(c *centre.Config) *map[id.ID]*centre.Agent { return &c.Agents }),
	byID(rowTeam, func(c *centre.Config) *map[id.ID]*centre.Team { return &c.Teams }),
	byID(rowRole, func(c *centre.Config) *map[id.ID]*centre.CustomRole { return &c.Roles }),
	byID(rowLabel, func(c *centre.Config) *map[id.ID]*centre.Label { return &c.Labels }),
	byID(rowAttribute, func(c *centre.Config) *map[id.ID]*centre.Attribute { return &c.Attributes }),
	byID(rowIdentity, func(c *centre.Config) *map[id.ID]*centre.IdentityKey { return &c.Identities }),
	byID(rowAccount, func(c *centre.Config) *map[id.ID]*centre.ExternalAccount { return &c.Accounts }),
	byID(rowGroup, func(c *centre.Config) *map[id.ID]*centre.Group { return &c.Groups }),
	byID(rowMailbox, func(c *centre.Config) *map[id.ID]*centre.Mailbox { return &c.Mailboxes }),
	byID(rowAPIKey, func(c *centre.Config) *map[id.ID]*centre.APIKey { return &c.APIKeys }),
	byID(rowRule, func(c *centre.Config) *map[id.ID]*rules.Rule { return &c.Rules }),
	byID(rowIntegration, func(c *centre.Config) *map[id.ID]*centre.Integration { return &c.Integrations }),
}

func single[T object](row byte, field func(*centre.Config) *T) kind {
	return kind{
		row:     row,
		get:     func(c *centre.Config, _ id.ID) object { return *field(c) },
		set:     func(c *centre.Config, _ id.ID, o object) { *field(c) = o.(T) },
		unshare: func(*centre.Config) {},
	}
}

func byID[T object](row byte, field func(*centre.Config) *map[id.ID]T) kind {
	return kind{
		row: row,
		get: func(c *centre.Config, i id.ID) object { return (*field(c))[i] },
		set: func(c *centre.Config, i id.ID, o object) { (*field(c))[i] = o.(T) },
		unshare: func(c *centre.Config) {
			if *field(c) = maps.Clone(*field(c)); *field(c) == nil {
				*field(c) = map[id.ID]T{}
			}
		},
	}
}

// kindOf returns the kind of a row, or nil.
func kindOf(row byte) *kind {
	for i := range kinds {
		if kinds[i].row == row {
			return &kinds[i]
		}
	}
	return nil
}

// eventBody has a field for each kind.
var eventBody = (&cfg.Event{}).ProtoReflect().Descriptor().Oneofs().ByName("body")

// storedBy returns the object that an event stores, with its kind and id. The kind is nil for an event that this release does not know.
func storedBy(c *centre.Config, e *event.Event) (_ *kind, key []byte, o object) {
	body, _ := e.Body.(*cfg.Event)
	field := body.ProtoReflect().WhichOneof(eventBody)
	if field == nil {
		return nil, nil, nil
	}
	o = body.ProtoReflect().Get(field).Message().Interface().(object)
	if identified, ok := o.(interface{ GetId() []byte }); ok {
		key = identified.GetId()
	}
	for i := range kinds {
		if kinds[i].get(c, id.ID{}).ProtoReflect().Descriptor() == field.Message() {
			return &kinds[i], key, o
		}
	}
	return nil, nil, nil
}

// Apply returns the version that follows from events, for a node that does not run the entity. Events that before already has are skipped.
// It returns nil if an event is missing or unknown.
//
// The events take effect together: indexing a version visits every agent, and a change of a group has an event for each member.
func Apply(before *centre.Config, events []event.Event) *centre.Config {
	now, copied := *before, map[*kind]bool{}
	for i := range events {
		if events[i].Seq <= now.Version {
			continue
		}
		k, key, o := storedBy(&now, &events[i])
		if now.Version++; k == nil || events[i].Seq != now.Version {
			return nil
		}
		if !copied[k] {
			k.unshare(&now)
			copied[k] = true
		}
		k.set(&now, id.FromBytes(key), o)
	}
	if now.Version == before.Version {
		return before
	}
	return now.IndexAfter(before)
}
