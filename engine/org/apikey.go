package org

import (
	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
)

// Limits of API keys. Revoked keys do not count. They are kept for their names, which timelines and the audit log show.
const (
	maxAPIKeys    = 200
	maxAPIKeyName = 100 // characters
)

// createdKey returns a new API key with its creator and time. The service has checked its permissions.
//
// Errors: entity.ErrInvalid, ErrIDTaken, ErrUnknownReference, ErrTooManyAPIKeys.
func (m *Machine) createdKey(k *centre.APIKey, by event.Author, env *entity.Env) (*centre.APIKey, error) {
	valid := 0
	for _, other := range m.stored.APIKeys {
		if other.Valid() && other.Use == centre.KeyUse_PROGRAM {
			valid++
		}
	}
	switch i := id.FromBytes(k.GetId()); {
	case !text(k.GetName(), 1, maxAPIKeyName):
		return nil, entity.Invalid("name")
	case k.Role < centre.Role_AGENT || k.Role > centre.Role_ADMINISTRATOR:
		return nil, entity.Invalid("role")
	case k.Until != 0 && k.Until <= env.Now.UnixMilli():
		return nil, entity.Invalid("until")
	case m.stored.APIKeys[i] != nil || m.stored.Agents[i] != nil:
		return nil, ErrIDTaken
	case valid >= maxAPIKeys:
		return nil, ErrTooManyAPIKeys
	}
	for _, q := range k.Queues {
		if m.stored.Queues[id.FromBytes(q)] == nil {
			return nil, ErrUnknownReference
		}
	}
	k = proto.CloneOf(k)
	k.CreatedBy, k.CreatedAt = by.ID.Bytes(), env.Now.UnixMilli()
	return k, nil
}

// revokedKey returns an API key after its revocation. Errors: entity.ErrUnknownEntity.
func (m *Machine) revokedKey(i id.ID, env *entity.Env) (*centre.APIKey, error) {
	k := m.stored.APIKeys[i]
	if k == nil || k.Use != centre.KeyUse_PROGRAM { // that of an integration ends with it
		return nil, entity.ErrUnknownEntity
	}
	if k.Valid() {
		k = proto.CloneOf(k)
		k.RevokedAt = env.Now.UnixMilli()
	}
	return k, nil
}
