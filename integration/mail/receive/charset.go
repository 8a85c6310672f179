package receive

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"mime"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/jhillyerd/enmime/v2"
	"github.com/jhillyerd/enmime/v2/mediatype"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/htmlindex"
)

var metaCharset = regexp.MustCompile(`(?i)<meta\s[^>]*charset\s*=\s*["']?\s*([\w:.-]+)`)

// charsetOf returns the label of a text part's character set. A meta tag counts if the header names none, or only ASCII.
func charsetOf(p *enmime.Part) string {
	if p.ContentType == "text/html" && (p.Charset == "" || strings.Contains(strings.ToLower(p.Charset), "ascii")) {
		// A tag that can be read as ASCII is not in UTF-16, whatever it says.
		if m := metaCharset.FindSubmatch(p.Content[:min(len(p.Content), 4096)]); m != nil && !bytes.Contains(m[1], []byte("-16")) {
			return string(m[1])
		}
	}
	return p.Charset
}

// decode converts a text to UTF-8. Labels mean what they mean to browsers, so ASCII and ISO-8859-1 are Windows-1252. The content wins over
// a label that is missing, is a program's default, or does not fit.
func decode(data []byte, label string) string {
	switch {
	case bytes.HasPrefix(data, []byte("\xef\xbb\xbf")):
		data, label = data[3:], "utf-8"
	case bytes.HasPrefix(data, []byte("\xff\xfe")):
		data, label = data[2:], "utf-16le"
	case bytes.HasPrefix(data, []byte("\xfe\xff")):
		data, label = data[2:], "utf-16be"
	case bytes.Contains(data, []byte("\x1b$B")):
		label = "iso-2022-jp"
	}
	var text []byte
	switch e, err := htmlindex.Get(cmp.Or(label, "utf-8")); {
	case err != nil:
		text = convert(data, label)
	case e == charmap.Windows1252 && utf8.Valid(data):
		text = data
	default:
		text, _ = e.NewDecoder().Bytes(data)
	}
	// A few damaged characters in a text that has others beyond ASCII do not disprove the label.
	good, bad := 0, 0
	for _, r := range string(text) {
		if r == utf8.RuneError {
			bad++
		} else if r >= utf8.RuneSelf {
			good++
		}
	}
	if bad*4 <= good {
		return strings.ToValidUTF8(string(text), "\ufffd")
	}
	if utf8.Valid(data) {
		return string(data)
	}
	return string(convert(data, ""))
}

// convert lets the parser decode a text. It knows labels that browsers do not, such as UTF-7, and guesses the character set if there is no
// label. What it cannot decode is returned as it is.
func convert(data []byte, label string) []byte {
	kind := "text/plain"
	if label != "" {
		kind = mime.FormatMediaType(kind, map[string]string{"charset": label})
	}
	return decodedAs("Content-Type: "+kind, data)
}

// decodeHeaders converts headers and file names that contain bytes beyond ASCII without naming a character set. They have that of the text.
func decodeHeaders(root *enmime.Part) {
	label := ""
	if p := find(root, "text/plain", "text/html"); p != nil {
		label = charsetOf(p)
	}
	for _, name := range []string{"Subject", "From", "Sender", "Reply-To", "To", "Cc"} {
		for i, value := range root.Header[name] {
			if !utf8.ValidString(value) || strings.Contains(value, "\x1b") {
				root.Header[name][i] = decode([]byte(value), label)
			}
		}
	}
	root.DepthMatchFirst(func(p *enmime.Part) bool {
		for _, name := range []string{"Content-Type", "Content-Disposition"} {
			if value := p.Header.Get(name); !utf8.ValidString(value) {
				_, params, _, _ := mediatype.Parse(clean(decode([]byte(value), label)))
				p.FileName = cmp.Or(decoded(cmp.Or(params["filename"], params["name"])), p.FileName)
			}
		}
		return false
	})
}

// encodedWord has the character set, the encoding and the text of a word (RFC 2047). A language may follow the character set (RFC 2231).
var encodedWord = regexp.MustCompile(`=\?([^?*\s]+)(?:\*[^?\s]*)?\?([bBqQ])\?([^?]*)\?=`)

// maxWords limits the encoded words of a header. Further ones stay as they are.
const maxWords = 2000

// decoded returns the text of a header with encoded words.
func decoded(value string) string {
	return replaceWords(value, func(text string) string { return text })
}

// inUTF8 returns a header whose encoded words are all well-formed and in UTF-8.
func inUTF8(value string) string {
	return replaceWords(value, func(text string) string {
		return "=?utf-8?b?" + base64.StdEncoding.EncodeToString([]byte(text)) + "?="
	})
}

// replaceWords replaces each run of encoded words by what write makes of its text. Unlike package mime, it joins the bytes of neighbouring words
// before it converts them, because mail programs divide a character between two words.
func replaceWords(value string, write func(text string) string) string {
	var out, run strings.Builder
	var data []byte // of the latest words, which all have this label
	label, done := "", 0
	endLabel := func() {
		run.WriteString(clean(decode(data, label)))
		data = nil
	}
	endRun := func() {
		if endLabel(); run.Len() > 0 {
			out.WriteString(write(run.String()))
			run.Reset()
		}
	}
	for _, m := range encodedWord.FindAllStringSubmatchIndex(value, maxWords) {
		between, next := value[done:m[0]], strings.ToLower(value[m[2]:m[3]])
		if done == 0 || strings.TrimSpace(between) != "" {
			endRun()
			out.WriteString(between)
		} else if next != label {
			endLabel()
		}
		data, label, done = append(data, wordBytes(value[m[4]:m[5]], value[m[6]:m[7]])...), next, m[1]
	}
	endRun()
	return out.String() + value[done:]
}

// wordBytes decodes the text of an encoded word.
func wordBytes(encoding, text string) []byte {
	if strings.EqualFold(encoding, "b") {
		return fromBase64([]byte(text))
	}
	if plain, err := new(mime.WordDecoder).Decode("=?utf-8?q?" + text + "?="); err == nil { // with this label it converts nothing
		return []byte(plain)
	}
	return []byte(text)
}

// clean returns valid UTF-8 without control characters other than line breaks and tabs. What is not UTF-8 and names no character set is
// nearly always Windows-1252. So are the control characters of ISO-8859-1, such as U+0080 for the euro sign.
func clean(text string) string {
	if !utf8.ValidString(text) {
		text, _ = charmap.Windows1252.NewDecoder().String(text)
	}
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\n' || r == '\t' || !unicode.IsControl(r):
			return r
		case r >= 0x80 && charmap.Windows1252.DecodeByte(byte(r)) != utf8.RuneError:
			return charmap.Windows1252.DecodeByte(byte(r))
		}
		return -1
	}, text)
}
