package receive

import (
	"bytes"
	"iter"
	"strings"

	"parley/engine/centre"
	"parley/service/filelink"
	"parley/service/ratinglink"
)

// signedToken describes the tokens of a kind of link. They begin with a prefix and a signature.
type signedToken struct {
	prefix   string
	alphabet string
	length   int // of the signature, in characters
}

var signedTokens = []signedToken{
	{ratinglink.Prefix, ratinglink.Alphabet, ratinglink.SignatureLength},
	{filelink.Prefix, filelink.Alphabet, filelink.SignatureLength},
}

// isForeignFileLink reports whether a whole file link begins at a position, and none of the keys has signed it.
func isForeignFileLink(text []byte, at int, keys []centre.SecretKey) bool {
	positions := signedToken{filelink.Prefix, filelink.Alphabet, filelink.EncodedLength}.signature(text, at)
	if len(keys) == 0 || positions == nil {
		return false
	}
	token := []byte(filelink.Prefix)
	for _, position := range positions {
		token = append(token, text[position])
	}
	_, own := filelink.Parse(string(token), keys)
	return !own
}

// signatures yields the position of each character in the signatures of such tokens.
// It is no regular expression, because those take seconds for a large message.
func (t signedToken) signatures(text []byte, keys []centre.SecretKey) iter.Seq[int] {
	return func(yield func(int) bool) {
		for start, c := range text {
			if c != t.prefix[0] {
				continue
			}
			signature := t.signature(text, start)
			if signature != nil && isForeignFileLink(text, start, keys) {
				continue
			}
			for _, at := range signature {
				if !yield(at) {
					return
				}
			}
		}
	}
}

// signature returns the positions of a signature if a token begins at a position.
func (t signedToken) signature(text []byte, at int) (positions []int) {
	for i := range len(t.prefix) {
		if at == len(text) || text[at] != t.prefix[i] {
			return nil
		}
		at = skipWrapping(text, at+1)
	}
	for range t.length {
		if at == len(text) || strings.IndexByte(t.alphabet, text[at]) < 0 {
			return nil
		}
		positions = append(positions, at)
		at = skipWrapping(text, at+1)
	}
	return positions
}

// skipWrapping skips what mail programs put into a long word: line breaks with their quotation
// marks, and <wbr>.
func skipWrapping(text []byte, at int) int {
	if at < len(text) && text[at] > '>' { // a letter, which is the usual case
		return at
	}
	wrapped := false
	for {
		before := at
		for _, lineBreak := range []string{"\r\n", "\n", " \r\n", " \n", "=20\r\n", "=20\n"} {
			at = skipLiteral(text, at, lineBreak)
		}
		wrapped = wrapped || at > before
		if wrapped {
			at = skipLiteral(text, skipLiteral(text, at, ">"), " ")
		}
		at = skipSoftBreak(text, skipLiteral(text, at, "<wbr>"))
		if at == before {
			return at
		}
	}
}

// skipLiteral returns the position behind a literal, or the same position if that is not there.
func skipLiteral(text []byte, at int, literal string) int {
	end := at
	for i := range len(literal) {
		end = skipSoftBreak(text, end)
		if end == len(text) || text[end] != literal[i] {
			return at
		}
		end++
	}
	return end
}

// skipSoftBreak skips a line break of quoted-printable.
func skipSoftBreak(text []byte, at int) int {
	switch {
	case bytes.HasPrefix(text[at:], []byte("=\r\n")):
		return at + 3
	case bytes.HasPrefix(text[at:], []byte("=\n")):
		return at + 2
	}
	return at
}
