package backend

import (
	"time"

	"parley/engine/centre"
	"parley/engine/id"
)

// Keys is the part of a Backend that has the keys.
type Keys interface {
	Config() *centre.Config
	Derive(purpose string, value []byte) id.ID
}

// SecretKey returns the key with which new secrets are made.
func SecretKey(b Keys) centre.SecretKey { return b.Config().SecretKeys.Current(b.Derive) }

// ValidSecretKeys returns the keys whose secrets are accepted at a time, the current one first.
func ValidSecretKeys(b Keys, now time.Time) []centre.SecretKey {
	return b.Config().SecretKeys.Valid(b.Derive, now)
}
