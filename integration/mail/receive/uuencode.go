package receive

import (
	"bytes"
	"regexp"
)

// uuBegin is the first line of a uuencoded file, with its mode and name (POSIX, uuencode).
var uuBegin = regexp.MustCompile(`(?m)^begin(-base64)? [0-7]{3,4} +(\S[^\r\n]*)\r?\n`)

// uuPart decodes a part whose transfer encoding is uuencode. name is that of its first line.
// A part that is damaged is returned as it is, so that nothing is lost.
func uuPart(content []byte) (name string, data []byte) {
	lines := content
	if m := uuBegin.FindSubmatchIndex(content); m != nil {
		name, lines = string(content[m[4]:m[5]]), content[m[1]:]
		if m[2] >= 0 {
			return name, fromBase64(lines)
		}
	}
	data, rest, ended := uuDecode(lines)
	if !ended && len(rest) > 0 {
		return name, content
	}
	return name, data
}

// withoutUUFiles moves the files that stand uuencoded in a plain text to the files of the message.
// Programs that do not know MIME attach files in this way.
func (b *body) withoutUUFiles(text []byte) []byte {
	if !bytes.Contains(text, []byte("begin ")) {
		return text
	}
	var out []byte
	for range maxFiles {
		m := uuBegin.FindSubmatchIndex(text)
		if m == nil {
			break
		}
		data, rest, ended := uuDecode(text[m[1]:])
		if !ended || len(data) == 0 {
			out, text = append(out, text[:m[1]]...), text[m[1]:]
			continue
		}
		b.add(File{Name: fileName(string(text[m[4]:m[5]]), ""), Data: data})
		out, text = append(out, text[:m[0]]...), rest
	}
	return append(out, text...)
}

// uuGrowth bounds the decoded bytes for each encoded one. Without its spaces, a line of one
// character can stand for 63 zeros.
const uuGrowth = 2

// uuDecode decodes lines up to the line "end", or up to one that is not uuencoded.
// rest is what follows the first, or begins with the second.
func uuDecode(lines []byte) (data, rest []byte, ended bool) {
	most := uuGrowth*len(lines) + 63
	for len(lines) > 0 && len(data) <= most {
		l, next, _ := bytes.Cut(lines, []byte("\n"))
		l = bytes.TrimRight(l, " \r")
		if string(l) == "end" {
			return data, next, true
		}
		if bytes.ContainsFunc(l, func(r rune) bool { return r < ' ' || r > '`' }) {
			break
		}
		data, lines = appendUULine(data, l), next
	}
	return data, lines, false
}

// appendUULine decodes a line, whose first character is its number of bytes. Spaces stand for
// zero bits, and may be missing at the end because mail servers remove them.
func appendUULine(data, line []byte) []byte {
	bits := func(i int) byte {
		if i >= len(line) {
			return 0
		}
		return (line[i] - ' ') & 63
	}
	end := len(data) + int(bits(0))
	for i := 1; len(data) < end; i += 4 {
		data = append(data, bits(i)<<2|bits(i+1)>>4, bits(i+1)<<4|bits(i+2)>>2, bits(i+2)<<6|bits(i+3))
	}
	return data[:end]
}
