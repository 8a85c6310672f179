package receive

import (
	"bytes"
	"encoding/base64"
	"io"
	"slices"
	"strings"

	"github.com/jhillyerd/enmime/v2"
)

// transferDecoded returns the content of a part without its Content-Transfer-Encoding. The parser itself takes the header only in its exact form,
// and would convert text files to UTF-8.
// A uuencoded file without a name gets that of its first line.
func transferDecoded(p *enmime.Part) []byte {
	switch name := strings.ToLower(p.Header.Get("Content-Transfer-Encoding")); {
	case strings.Contains(name, "base64"):
		return fromBase64(p.Content)
	case strings.Contains(name, "printable"):
		return decodedAs("Content-Type: application/octet-stream\nContent-Transfer-Encoding: quoted-printable", p.Content)
	case strings.Contains(name, "uue"): // also x-uuencode and x-uue
		file, data := uuPart(p.Content)
		if p.FileName == "" && !strings.HasPrefix(p.ContentType, "text/") {
			p.FileName = file
		}
		return data
	}
	return p.Content
}

// decodedAs lets the parser decode data as the body below some headers. What it cannot decode is returned as it is.
func decodedAs(headers string, data []byte) []byte {
	parser := enmime.NewParser(enmime.DisableCharacterDetection(true), enmime.SetReadPartErrorPolicy(func(*enmime.Part, error) bool { return true }))
	p, err := parser.ReadParts(io.MultiReader(strings.NewReader(headers+"\n\n"), bytes.NewReader(data)))
	if err != nil {
		return data
	}
	return p.Content
}

// fromBase64 decodes as much as it can, and overwrites data. Some programs encode a text piece by piece, so that padding stands in the middle.
func fromBase64(data []byte) []byte {
	data = slices.DeleteFunc(data, func(b byte) bool {
		return (b < 'A' || b > 'Z') && (b < 'a' || b > 'z') && (b < '/' || b > '9') && b != '+' && b != '='
	})
	out := make([]byte, 0, base64.RawStdEncoding.DecodedLen(len(data)))
	for piece := range bytes.SplitSeq(data, []byte("=")) {
		out, _ = base64.RawStdEncoding.AppendDecode(out, piece) // the only error is a last character that makes no byte
	}
	return out
}
