package identitytoken_test

import (
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"encoding/base64"
	"encoding/json"
	"math/big"
	"strings"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/service/identitytoken"
)

var (
	inbox = id.ID{1: 7}
	shop  = &centre.Inbox{Id: inbox.Bytes()}
	now   = time.Unix(1_800_000_000, 0)
)

func text(b []byte) string { return base64.RawURLEncoding.EncodeToString(b) }

func claims(change ...func(jwt.MapClaims)) jwt.MapClaims {
	c := jwt.MapClaims{"aud": id.Format(id.Inbox, inbox), "sub": "u-1842", "iat": now.Unix(), "exp": now.Add(10 * time.Minute).Unix(), "name": "Anna", "email": "Anna@Example.org", "email_verified": true}
	for _, f := range change {
		f(c)
	}
	return c
}

func set(key string, value any) func(jwt.MapClaims) {
	return func(c jwt.MapClaims) { c[key] = value }
}

func without(key string) func(jwt.MapClaims) { return func(c jwt.MapClaims) { delete(c, key) } }

func sign(t *testing.T, method jwt.SigningMethod, key any, kid string, c jwt.MapClaims) string {
	t.Helper()
	token := jwt.NewWithClaims(method, c)
	if kid != "" {
		token.Header["kid"] = kid
	}
	s, err := token.SignedString(key)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestOnlyWhatTheSiteHasSignedIsAccepted(t *testing.T) {
	secret := strings.Repeat("s", 32)
	rsaKey, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		t.Fatal(err)
	}
	ecKey, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	point, err := ecKey.PublicKey.Bytes()
	if err != nil {
		t.Fatal(err)
	}
	edPublic, edKey, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	keySet := map[string]any{"keys": []map[string]string{
		{"kty": "RSA", "kid": "r", "n": text(rsaKey.N.Bytes()), "e": text(big.NewInt(int64(rsaKey.E)).Bytes())},
		{"kty": "EC", "kid": "e", "crv": "P-256", "x": text(point[1:33]), "y": text(point[33:])},
		{"kty": "OKP", "kid": "o", "crv": "Ed25519", "x": text(edPublic)},
		{"kty": "OKP", "kid": "x", "crv": "X25519", "x": text(edPublic)},
	}}
	keys, err := json.Marshal(keySet)
	if err != nil {
		t.Fatal(err)
	}
	bySecret, byKeys := &centre.IdentityKey{Secret: secret}, &centre.IdentityKey{Keys: string(keys)}
	hs := func(change ...func(jwt.MapClaims)) string {
		return sign(t, jwt.SigningMethodHS256, []byte(secret), "", claims(change...))
	}
	none := sign(t, jwt.SigningMethodNone, jwt.UnsafeAllowNoneSignatureType, "", claims())
	good := hs()
	for _, tt := range []struct {
		name  string
		key   *centre.IdentityKey
		token string
		why   string
	}{
		{"HS256", bySecret, good, ""},
		{"RS256", byKeys, sign(t, jwt.SigningMethodRS256, rsaKey, "r", claims()), ""},
		{"ES256", byKeys, sign(t, jwt.SigningMethodES256, ecKey, "e", claims()), ""},
		{"EdDSA", byKeys, sign(t, jwt.SigningMethodEdDSA, edKey, "o", claims()), ""},
		{"EdDSA with a key for encryption", byKeys, sign(t, jwt.SigningMethodEdDSA, edKey, "x", claims()), "key"},
		{"clock of the site 50 s ahead", bySecret, hs(set("iat", now.Add(50*time.Second).Unix())), ""},
		{"expired 50 s ago", bySecret, hs(set("iat", now.Add(-10*time.Minute).Unix()), set("exp", now.Add(-50*time.Second).Unix())), ""},
		{"no key", nil, good, "no_key"},
		{"nothing", bySecret, "", "malformed"},
		{"dots", bySecret, strings.Repeat(".", 9000), "malformed"},
		{"not base64", bySecret, "a.b.c", "malformed"},
		{"none", bySecret, none, "algorithm"},
		{"none with keys", byKeys, none, "algorithm"},
		{"HS512", bySecret, sign(t, jwt.SigningMethodHS512, []byte(secret), "", claims()), "algorithm"},
		{"public key as secret", byKeys, sign(t, jwt.SigningMethodHS256, rsaKey.N.Bytes(), "r", claims()), "algorithm"},
		{"RS256 for a secret", bySecret, sign(t, jwt.SigningMethodRS256, rsaKey, "", claims()), "algorithm"},
		{"key of another algorithm", byKeys, sign(t, jwt.SigningMethodRS256, rsaKey, "e", claims()), "key"},
		{"unknown key", byKeys, sign(t, jwt.SigningMethodRS256, rsaKey, "../r", claims()), "key"},
		{"other secret", bySecret, sign(t, jwt.SigningMethodHS256, []byte("x"+secret), "", claims()), "signature"},
		{"changed claims", bySecret, strings.Split(good, ".")[0] + "." + strings.Split(hs(set("sub", "admin")), ".")[1] + "." + strings.Split(good, ".")[2], "signature"},
		{"another inbox", bySecret, hs(set("aud", id.Format(id.Inbox, id.ID{1: 8}))), "audience"},
		{"no audience", bySecret, hs(without("aud")), "claims"},
		{"expired", bySecret, hs(set("exp", now.Add(-61*time.Second).Unix())), "expired"},
		{"from the future", bySecret, hs(set("iat", now.Add(2*time.Minute).Unix())), "not_yet"},
		{"for an hour", bySecret, hs(set("exp", now.Add(time.Hour).Unix())), "too_long"},
		{"for ever", bySecret, hs(without("exp")), "claims"},
		{"no time", bySecret, hs(without("iat")), "claims"},
		{"nobody", bySecret, hs(without("sub")), "claims"},
		{"broken address", bySecret, hs(set("email", "anna")), "claims"},
	} {
		who, why := identitytoken.Read(shop, tt.key, tt.token, now)
		if why != tt.why || (why == "") != (who.Subject == "u-1842") {
			t.Errorf("%s: %q, %+v; want %q", tt.name, why, who, tt.why)
		}
	}
	fromShop := &centre.Inbox{Id: inbox.Bytes(), Issuer: "https://shop.example"}
	for want, token := range map[string]string{"": hs(set("iss", "https://shop.example")), "issuer": hs(set("iss", "https://shop.example.evil")), "claims": good} {
		if _, why := identitytoken.Read(fromShop, bySecret, token, now); why != want {
			t.Errorf("a token of another issuer or of none: %q, want %q", why, want)
		}
	}
	if who, _ := identitytoken.Read(shop, bySecret, good, now); who.Name != "Anna" || who.Email != "anna@example.org" {
		t.Errorf("%+v", who)
	}
	if who, _ := identitytoken.Read(shop, bySecret, hs(without("email_verified")), now); who.Email != "" {
		t.Errorf("an address that nobody has checked: %+v", who)
	}
	for what, bad := range map[string]string{
		"no JSON": "x", "no keys": `{"keys":[]}`, "a private key": `{"keys":[{"kty":"EC","crv":"P-256","d":"AA"}]}`, "a secret": `{"keys":[{"kty":"oct","k":"AA"}]}`, "a short key": `{"keys":[{"kty":"RSA","n":"AQAB","e":"AQAB"}]}`,
	} {
		if identitytoken.UsableKeys(bad) {
			t.Errorf("%s is accepted", what)
		}
	}
}
