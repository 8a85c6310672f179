package receive

import (
	"bytes"
	"encoding/base64"
	"regexp"

	"parley/engine/centre"
)

// A sign-in link ends with link_, the agent's id and a secret. Quoted-printable can break a line anywhere, and filters for phishing escape
// the underscore. signInLink is the fast test for a text without such breaks.
var (
	signInLink   = regexp.MustCompile(`link(?:_|[=%-]5[Ff])[0-9a-f]{32}`)
	signInSecret = regexp.MustCompile(`l` + softBreak + `i` + softBreak + `n` + softBreak + `k` + softBreak + `(?:_|[=%-]5[Ff])` +
		`(?:` + softBreak + `[0-9a-f]){32}((?:` + softBreak + `[\w-]){1,43})`)
	secretCharacter = regexp.MustCompile(`[\w-]`)
)

const (
	softBreak = `(?:=\r?\n)?`

	minBase64Line = 60 // programs write 64 to 76 characters
)

// WithoutSecretLinks returns a message in which the secrets of parley's sign-in, rating and file
// links are overwritten with x. Replies and bounces quote such links. Whoever reads one in a ticket
// could sign in as the invited agent, rate as the customer, or open a file of another conversation.
// The bytes of the message are changed, and not the parsed text, because the original is kept too.
//
// With the centre's keys, a file link that none of them has signed stays. It is how another centre that uses parley
// sends a large file.
func WithoutSecretLinks(raw []byte, keys ...centre.SecretKey) []byte {
	if hidden := hideLinks(raw, maxForwards, keys); hidden != nil {
		return hidden
	}
	return raw
}

// hideLinks returns a changed copy of the same length, or nil if there is no link. It decodes Base64 up to the given depth.
func hideLinks(text []byte, depth int, keys []centre.SecretKey) (hidden []byte) {
	overwrite := func(at int, with []byte) {
		if hidden == nil {
			hidden = bytes.Clone(text)
		}
		copy(hidden[at:], with)
	}
	if signInLink.Match(bytes.ReplaceAll(bytes.ReplaceAll(text, []byte("=\r\n"), nil), []byte("=\n"), nil)) {
		for _, at := range signInSecret.FindAllSubmatchIndex(text, -1) {
			overwrite(at[2], secretCharacter.ReplaceAll(text[at[2]:at[3]], []byte("x")))
		}
	}
	for _, token := range signedTokens {
		for at := range token.signatures(text, keys) {
			overwrite(at, []byte("x"))
		}
	}
	for at := 0; at < len(text) && depth > 0; {
		n, encoded := nextBlock(text[at:])
		if encoded && n <= 2*maxBody {
			if block := hideInBase64(text[at:at+n], depth-1, keys); block != nil {
				overwrite(at, block)
			}
		}
		at += n
	}
	return hidden
}

// nextBlock returns the length of the lines of Base64 with which a text begins, or else that of its first line.
func nextBlock(text []byte) (n int, encoded bool) {
	for line := range bytes.Lines(text) {
		content := bytes.TrimRight(line, "\r\n")
		other := len(content) == 0 || len(bytes.TrimLeft(content, "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/=")) > 0
		if n == 0 && (other || len(content) < minBase64Line) {
			return len(line), false
		}
		if other {
			break
		}
		n += len(line)
	}
	return n, true
}

// hideInBase64 is hideLinks for lines of Base64. The lines keep their lengths.
func hideInBase64(block []byte, depth int, keys []centre.SecretKey) []byte {
	content, _ := base64.StdEncoding.AppendDecode(nil, block) // what precedes an error is read
	content = hideLinks(content, depth, keys)
	if content == nil {
		return nil
	}
	encoded, block := base64.StdEncoding.AppendEncode(nil, content), bytes.Clone(block)
	for i, c := range block {
		if c != '\r' && c != '\n' && len(encoded) > 0 {
			block[i], encoded = encoded[0], encoded[1:]
		}
	}
	return block
}
