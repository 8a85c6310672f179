package org

import (
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/cfg"
)

// rotatedSecretKeys returns the keys for secrets with the next version. Only two versions are valid at a time, so an overlap is not
// followed by another one before it has ended.
//
// Errors: entity.ErrForbidden, entity.ErrInvalid with the field, ErrChanged.
func (m *Machine) rotatedSecretKeys(c *cfg.RotateSecretKey, by event.Author, env *entity.Env) (*centre.SecretKeys, error) {
	old := m.stored.SecretKeys
	switch {
	case by.Kind != event.Actor_OPERATOR:
		return nil, entity.ErrForbidden
	case len(c.GetKey()) < centre.MinSecretKey:
		return nil, entity.Invalid("key")
	case c.Version == old.GetVersion() && c.Key == old.GetKey(): // the command is repeated
		return old, nil
	case c.Version != old.CurrentVersion()+1:
		return nil, ErrChanged
	case c.OverlapMs < 0 || c.OverlapMs > centre.MaxOverlap.Milliseconds() || c.OverlapMs > 0 && old.Overlaps(env.Now):
		return nil, entity.Invalid("overlap_ms")
	}
	return old.Next(c.Key, c.OverlapMs, env.Now), nil
}

// withoutOverlap returns the keys for secrets without the previous one. Errors: entity.ErrForbidden, ErrChanged.
func (m *Machine) withoutOverlap(version uint32, by event.Author) (*centre.SecretKeys, error) {
	old := m.stored.SecretKeys
	switch {
	case by.Kind != event.Actor_OPERATOR:
		return nil, entity.ErrForbidden
	case old == nil || old.Version != version:
		return nil, ErrChanged
	}
	return old.WithoutOverlap(), nil
}
