package webpush

import (
	"crypto/ecdh"
	"encoding/base64"
	"slices"

	"parley/engine/centre"
)

// Keys identify the centre to push services (VAPID, RFC 8292). They are derived from the key for secrets, so that all nodes have
// the same keys and subscriptions remain valid after a backup was restored. Both are base64url without padding.
type Keys struct {
	Public  string // browsers use it to subscribe
	private string
}

// NewKeys derives the keys from a version of the key for secrets.
func NewKeys(k centre.SecretKey) *Keys {
	for try := byte(0); ; try++ {
		half := func(n byte) []byte { return k.Derive("web push key", []byte{try, n}).Bytes() }
		private, err := ecdh.P256().NewPrivateKey(slices.Concat(half(0), half(1)))
		if err != nil { // about one value in 2^32 is not a valid private key of the curve
			continue
		}
		encode := base64.RawURLEncoding.EncodeToString
		return &Keys{Public: encode(private.PublicKey().Bytes()), private: encode(private.Bytes())}
	}
}
