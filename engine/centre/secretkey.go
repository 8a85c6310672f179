package centre

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"time"

	"parley/engine/id"
)

// SecretKeysObject has no settings, because only the operator changes the keys, and nobody reads them.
var SecretKeysObject = Object{Kind: "secret_key", Since: 5}

// Limits of the key for secrets.
const (
	MinSecretKey = 32 // bytes
	MaxOverlap   = 30 * 24 * time.Hour
)

// SecretKey is one version of the key for secrets. Whatever grants something is derived from it. Identifiers are derived from the
// cluster's key, which never changes.
type SecretKey struct {
	Version uint32
	Derive  func(purpose string, value []byte) id.ID
}

// Tag returns the version as it is stored with what was derived. It is 0 for version 1, as in the data of earlier releases.
func (k SecretKey) Tag() uint32 {
	if k.Version == 1 {
		return 0
	}
	return k.Version
}

// KeyedHash returns the first half of the HMAC-SHA-256 of purpose, a zero byte and value.
func KeyedHash(key []byte, purpose string, value []byte) id.ID {
	h := hmac.New(sha256.New, key)
	h.Write([]byte(purpose))
	h.Write([]byte{0})
	h.Write(value)
	return id.FromBytes(h.Sum(nil)[:16])
}

func secretKey(version uint32, key string, cluster func(string, []byte) id.ID) SecretKey {
	if version == 1 {
		return SecretKey{1, cluster}
	}
	return SecretKey{version, func(purpose string, value []byte) id.ID { return KeyedHash([]byte(key), purpose, value) }}
}

// Next returns the keys after a rotation.
func (k *SecretKeys) Next(key string, overlapMs int64, now time.Time) *SecretKeys {
	next := &SecretKeys{Version: k.CurrentVersion() + 1, Key: key, Since: now.UnixMilli(), PreviousSince: k.GetSince()}
	if overlapMs > 0 {
		next.PreviousKey, next.OverlapUntil = k.GetKey(), next.Since+overlapMs
	}
	return next
}

// WithoutOverlap returns the keys without the previous one.
func (k *SecretKeys) WithoutOverlap() *SecretKeys {
	return &SecretKeys{Version: k.GetVersion(), Key: k.GetKey(), Since: k.GetSince(), PreviousSince: k.GetPreviousSince()}
}

// CurrentVersion returns the version with which new secrets are made. k may be nil, in all methods.
func (k *SecretKeys) CurrentVersion() uint32 { return max(1, k.GetVersion()) }

// Current returns the key with which new secrets are made. cluster is the cluster's keyed hash.
func (k *SecretKeys) Current(cluster func(purpose string, value []byte) id.ID) SecretKey {
	return secretKey(k.CurrentVersion(), k.GetKey(), cluster)
}

// Overlaps reports whether the previous key is still valid at a time.
func (k *SecretKeys) Overlaps(now time.Time) bool {
	return k.GetOverlapUntil() > 0 && now.UnixMilli() < k.OverlapUntil
}

// Valid returns the keys whose secrets are accepted at a time: the current one, followed by the previous one during an overlap.
func (k *SecretKeys) Valid(cluster func(purpose string, value []byte) id.ID, now time.Time) []SecretKey {
	keys := []SecretKey{k.Current(cluster)}
	if k.Overlaps(now) {
		keys = append(keys, secretKey(k.Version-1, k.PreviousKey, cluster))
	}
	return keys
}

// Find returns the key with a tag, or false if it is not valid at that time.
func (k *SecretKeys) Find(cluster func(purpose string, value []byte) id.ID, tag uint32, now time.Time) (SecretKey, bool) {
	for _, key := range k.Valid(cluster, now) {
		if key.Tag() == tag {
			return key, true
		}
	}
	return SecretKey{}, false
}

// End returns the time from which the key with a tag is not valid, in unix ms, or 0 if the key has not been replaced. For a key that
// has ended, it is some time in the past.
func (k *SecretKeys) End(tag uint32) int64 {
	switch version := max(1, tag); {
	case version >= k.CurrentVersion():
		return 0
	case version == k.Version-1:
		return cmp.Or(k.OverlapUntil, k.Since)
	}
	return k.Since
}

// VersionAt returns the version that was current at a time, in unix ms. It returns 1 for all versions before the previous one.
func (k *SecretKeys) VersionAt(at int64) uint32 {
	switch {
	case at >= k.GetSince():
		return k.CurrentVersion()
	case at >= k.PreviousSince:
		return k.Version - 1
	}
	return 1
}
