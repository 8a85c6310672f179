package receive

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"fmt"
	"net/url"
	"regexp"
	"strconv"
	"strings"

	"golang.org/x/net/html"
)

// Sizes in pixels up to which a linked image is left out: one that reports that the message was opened, and an icon without a description.
const (
	maxTracker = 3
	maxIcon    = 48
)

// image marks the place of an image of this message. Others are not loaded: they become links, or the emoji that they stand for.
func (w *writer) image(n *html.Node, f format) {
	src, alt := strings.TrimSpace(attribute(n, "src")), oneLine(attribute(n, "alt"))
	scheme, rest, _ := strings.Cut(src, ":")
	size := smallerSide(n)
	switch scheme = strings.ToLower(scheme); {
	case scheme == "cid":
		if plain, err := url.PathUnescape(rest); err == nil {
			rest = plain
		}
		w.spans = append(w.spans, span{"\x01" + oneLine(rest) + "\x01", format{kind: f.kind}})
	case alt != "" && len(alt) <= 32 && !strings.ContainsFunc(alt, func(r rune) bool { return r < 0x203c && r != 0x200d || r >= 0x2e80 && r < 0xfe00 }):
		w.text(alt, f)
	case size <= maxTracker:
	case alt != "" || size > maxIcon:
		f.href = cmp.Or(f.href, address(src))
		w.text(" ", format{kind: f.kind})
		w.text(cmp.Or(alt, f.href), f)
		w.text(" ", format{kind: f.kind})
	}
}

// smallerSide returns the smaller one of an image's stated width and height, or a large number if it states none.
func smallerSide(n *html.Node) int {
	size := 1 << 20
	for _, name := range []string{"width", "height"} {
		if pixels, err := strconv.Atoi(strings.TrimSuffix(cmp.Or(attribute(n, name), property(n, name)), "px")); err == nil {
			size = min(size, pixels)
		}
	}
	return size
}

// dataAddress is the beginning of an attribute that contains an image.
var dataAddress = regexp.MustCompile(`(?i)\ssrc\s*=\s*(["']?)data:(image/[\w.+-]+)([^,"'<>]{0,100}),`)

// withoutImages makes files of the images in data: addresses, and returns the HTML with their Content-IDs instead. One photo is larger than
// the limit of a text, so this comes before the HTML is parsed.
func (b *body) withoutImages(page []byte) []byte {
	if !bytes.Contains(page, []byte("data:")) {
		return page
	}
	var out []byte
	for len(out) <= maxBody {
		m := dataAddress.FindSubmatchIndex(page[:min(len(page), maxBody)])
		if m == nil {
			break
		}
		quote, kind := string(page[m[2]:m[3]]), strings.ToLower(string(page[m[4]:m[5]]))
		rest := page[m[1]:]
		end := bytes.IndexAny(rest, cmp.Or(quote, " >"))
		if end < 0 {
			end = len(rest)
		}
		content := string(rest[:end])
		if plain, err := url.PathUnescape(content); err == nil {
			content = plain
		}
		data := []byte(content)
		if bytes.HasSuffix(bytes.ToLower(page[m[6]:m[7]]), []byte(";base64")) {
			// Of damaged content, the part before the damage is kept.
			data, _ = base64.RawStdEncoding.DecodeString(strings.TrimRight(strings.Join(strings.Fields(content), ""), "="))
		}
		id := fmt.Sprintf("embedded-%d", len(b.files))
		b.add(File{Name: fileName("", kind), Type: kind, Data: data, id: id})
		out = fmt.Appendf(append(out, page[:m[3]]...), "cid:%s", id)
		page = rest[end:]
	}
	return append(out, page...)
}
