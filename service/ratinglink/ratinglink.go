// Package ratinglink signs the links of rating e-mails. A link permits rating one conversation and
// nothing else. It is not stored, so the log, exports and webhooks cannot contain it.
package ratinglink

import (
	"crypto/hmac"
	"encoding/base32"
	"encoding/binary"
	"slices"
	"strings"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
)

// A token is Prefix, the signature, the conversation and the expiry. It has only letters and
// digits, which filters that rewrite links do not escape, so it can be found in a quoted e-mail.
const (
	Prefix          = "csat1"
	Alphabet        = "abcdefghijklmnopqrstuvwxyz234567"
	SignatureLength = signatureBytes * 8 / 5 // characters

	signatureBytes = 15
	expiryAt       = signatureBytes + len(id.ID{})
	tokenBytes     = expiryAt + 4
)

var encoding = base32.NewEncoding(Alphabet)

// Link is the content of a token.
type Link struct {
	Conversation id.ID
	Expires      time.Time // a token keeps whole seconds
}

// Token returns the signed link, which follows /rate/ in its address.
func (l Link) Token(key centre.SecretKey) string {
	content := binary.BigEndian.AppendUint32(l.Conversation.Bytes(), uint32(l.Expires.Unix()))
	signature := key.Derive("rating link", content)
	return Prefix + encoding.EncodeToString(slices.Concat(signature[:signatureBytes], content))
}

// Parse returns the link of a token, or false if none of the keys has signed it.
// The link may have expired.
func Parse(token string, keys []centre.SecretKey) (Link, bool) {
	b, err := encoding.DecodeString(strings.TrimPrefix(token, Prefix))
	if err != nil || len(b) != tokenBytes {
		return Link{}, false
	}
	link := Link{
		Conversation: id.FromBytes(b[signatureBytes:expiryAt]),
		Expires:      time.Unix(int64(binary.BigEndian.Uint32(b[expiryAt:])), 0),
	}
	for _, key := range keys {
		if hmac.Equal([]byte(token), []byte(link.Token(key))) {
			return link, true
		}
	}
	return Link{}, false
}
