package service

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"

	"parley/engine/id"
	"parley/service/backend"
)

// NewToken derives a token for an API key from the key of the command.
func (x *Exec) NewToken(key id.ID) string {
	secret, command := backend.SecretKey(x.Backend), append(x.Caller.ID.Bytes(), x.Key[:]...)
	left, right := secret.Derive("api token", command), secret.Derive("api token, second half", command)
	return APITokenPrefix + key.String() + base64.RawURLEncoding.EncodeToString(append(left[:], right[:]...))
}

// APITokenPrefix begins the token of an API key, so that people and secret scanners can recognise it. The id of the key and a secret follow.
const APITokenPrefix = "pak_"

// TokenHash returns the form in which the token of an API key is stored.
func TokenHash(token string) string {
	sum := sha256.Sum256([]byte(token))
	return hex.EncodeToString(sum[:])
}
