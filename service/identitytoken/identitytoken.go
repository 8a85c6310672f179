// Package identitytoken checks the tokens (JWT) by which the site of an inbox says who its visitor is (F10).
package identitytoken

import (
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rsa"
	"encoding/base64"
	"encoding/json"
	"errors"
	"math/big"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/golang-jwt/jwt/v5"

	"parley/engine/centre"
	"parley/engine/contact"
	"parley/engine/id"
	"parley/internal/jsonscan"
)

// Limits of signed tokens. A site makes a new one for each page, so a stolen one is soon useless.
const (
	maxLength   = 8_192 // bytes
	longestLife = 15 * time.Minute
	clockSlack  = 60 * time.Second // by which the site's clock may differ
	maxSubject  = 255
	minRSA      = 2048 // bits
)

// Customer is what a site has signed about its visitor.
type Customer struct {
	Subject, Name, Email string
	Until                time.Time
}

// claims are the claims that are read from a token. Others are ignored.
type claims struct {
	jwt.RegisteredClaims
	Name          string `json:"name"`
	Email         string `json:"email"`
	EmailVerified bool   `json:"email_verified"`
}

// Read checks a signed token of the site of an inbox (F10). Otherwise why is the reason: no_key, malformed, algorithm, key,
// signature, audience, issuer, expired, not_yet, too_long or claims.
func Read(inbox *centre.Inbox, key *centre.IdentityKey, token string, now time.Time) (who Customer, why string) {
	if key.GetSecret()+key.GetKeys() == "" {
		return who, "no_key"
	}
	if len(token) > maxLength || strings.Count(token, ".") != 2 {
		return who, "malformed"
	}
	methods, find := method(key)
	rules := []jwt.ParserOption{
		jwt.WithValidMethods(methods), jwt.WithAudience(id.Format(id.Inbox, id.FromBytes(inbox.GetId()))), jwt.WithExpirationRequired(), jwt.WithIssuedAt(),
		jwt.WithLeeway(clockSlack), jwt.WithTimeFunc(func() time.Time { return now }), jwt.WithStrictDecoding(),
	}
	if inbox.GetIssuer() != "" {
		rules = append(rules, jwt.WithIssuer(inbox.Issuer))
	}
	var c claims
	_, err := jwt.NewParser(rules...).ParseWithClaims(token, &c, find)
	if err != nil {
		return who, whyRefused(err, token, methods)
	}
	name, email, err := contact.Clean(c.Name, c.Email)
	switch {
	case c.IssuedAt == nil, !ValidSubject(c.Subject), err != nil:
		return who, "claims"
	case c.ExpiresAt.Sub(c.IssuedAt.Time) > longestLife:
		return who, "too_long"
	case !c.EmailVerified: // the site does not know either whose address it is
		email = ""
	}
	return Customer{Subject: c.Subject, Name: name, Email: email, Until: c.ExpiresAt.Add(clockSlack)}, ""
}

// UncheckedSubject returns the subject that a token names, or "". Anybody may have written it.
func UncheckedSubject(token string) string {
	_, rest, _ := strings.Cut(token, ".")
	payload, _, _ := strings.Cut(rest, ".")
	data, _ := base.DecodeString(payload) // Read refuses such a token
	subject, _ := jsonscan.String(jsonscan.Member(data, "sub"))
	return subject
}

var base = base64.RawURLEncoding.Strict()

// errKey is returned when the key set has no key for a token.
var errKey = errors.New("identitytoken: no key for this token")

// method returns the algorithms that a key allows and how it is found. The key decides on the algorithm and the token does not,
// so that nobody can sign with a public key as if it were a secret.
func method(key *centre.IdentityKey) ([]string, jwt.Keyfunc) {
	if key.Secret != "" {
		return []string{jwt.SigningMethodHS256.Alg()}, func(*jwt.Token) (any, error) { return []byte(key.Secret), nil }
	}
	return []string{jwt.SigningMethodRS256.Alg(), jwt.SigningMethodES256.Alg(), jwt.SigningMethodEdDSA.Alg()}, func(t *jwt.Token) (any, error) {
		keys, _ := readKeys(key.Keys)
		kid, _ := t.Header["kid"].(string)
		for _, k := range keys {
			if k.alg == t.Method.Alg() && (k.id == kid || kid == "" && len(keys) == 1) {
				return k.public, nil
			}
		}
		return nil, errKey
	}
}

func whyRefused(err error, token string, methods []string) string {
	var header struct{ Alg string }
	first, _, _ := strings.Cut(token, ".")
	if raw, bad := base.DecodeString(first); bad == nil && json.Unmarshal(raw, &header) == nil && !slices.Contains(methods, header.Alg) {
		return "algorithm"
	}
	for _, r := range []struct {
		err error
		why string
	}{
		{errKey, "key"}, {jwt.ErrTokenMalformed, "malformed"}, {jwt.ErrTokenSignatureInvalid, "signature"}, {jwt.ErrTokenInvalidAudience, "audience"}, {jwt.ErrTokenInvalidIssuer, "issuer"},
		{jwt.ErrTokenExpired, "expired"}, {jwt.ErrTokenUsedBeforeIssued, "not_yet"}, {jwt.ErrTokenNotValidYet, "not_yet"},
	} {
		if errors.Is(err, r.err) {
			return r.why
		}
	}
	return "claims"
}

// publicKey is one key of a key set, with the only algorithm for which it is used.
type publicKey struct {
	id, alg string
	public  any
}

// readKeys reads a JSON Web Key Set (RFC 7517). It leaves out keys for other purposes and algorithms. ok is false if no key remains or if
// the set contains a private key.
func readKeys(set string) (keys []publicKey, ok bool) {
	var s struct {
		Keys []struct{ Kty, Kid, Use, Alg, Crv, N, E, X, Y, D, K string }
	}
	if json.Unmarshal([]byte(set), &s) != nil {
		return nil, false
	}
	for _, k := range s.Keys {
		if k.D != "" || k.K != "" {
			return nil, false
		}
		p := publicKey{id: k.Kid}
		switch k.Kty {
		case "RSA":
			p.alg, p.public = jwt.SigningMethodRS256.Alg(), rsaKey(k.N, k.E)
		case "EC":
			p.alg, p.public = jwt.SigningMethodES256.Alg(), ecKey(k.Crv, k.X, k.Y)
		case "OKP":
			p.alg, p.public = jwt.SigningMethodEdDSA.Alg(), edKey(k.Crv, k.X)
		}
		if p.public != nil && (k.Use == "" || k.Use == "sig") && (k.Alg == "" || k.Alg == p.alg) {
			keys = append(keys, p)
		}
	}
	return keys, len(keys) > 0
}

// UsableKeys reports whether a JSON Web Key Set has a public key for RS256, ES256 or EdDSA, and no private key.
func UsableKeys(set string) bool {
	_, ok := readKeys(set)
	return ok
}

// rsaKey returns nil for a key that is broken or too short.
func rsaKey(n, e string) any {
	modulus, bad := base.DecodeString(n)
	exponent, bad2 := base.DecodeString(e)
	if bad != nil || bad2 != nil || len(exponent) > 4 {
		return nil
	}
	k := &rsa.PublicKey{N: new(big.Int).SetBytes(modulus), E: int(new(big.Int).SetBytes(exponent).Int64())}
	if k.N.BitLen() < minRSA || k.E < 3 || k.E > 1<<31-1 {
		return nil
	}
	return k
}

// edKey returns nil for a key of another curve than Ed25519.
func edKey(curve, x string) any {
	k, bad := base.DecodeString(x)
	if bad != nil || curve != "Ed25519" || len(k) != ed25519.PublicKeySize {
		return nil
	}
	return ed25519.PublicKey(k)
}

// ecKey returns nil for a key that is not a point of P-256.
func ecKey(curve, x, y string) any {
	left, bad := base.DecodeString(x)
	right, bad2 := base.DecodeString(y)
	if bad != nil || bad2 != nil || curve != "P-256" || len(left) != 32 || len(right) != 32 {
		return nil
	}
	k, err := ecdsa.ParseUncompressedPublicKey(elliptic.P256(), append(append([]byte{4}, left...), right...))
	if err != nil {
		return nil
	}
	return k
}

// ValidSubject reports whether a site's user id can be the subject of a token.
func ValidSubject(s string) bool {
	return s != "" && len(s) <= maxSubject && !strings.ContainsFunc(s, unicode.IsControl)
}
