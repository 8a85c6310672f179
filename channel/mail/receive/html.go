package receive

import (
	"regexp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// htmlLines converts HTML to the Markdown subset of messages (docs/rules.md 1.1).
func htmlLines(text string) []line {
	doc, err := html.Parse(strings.NewReader(text))
	if err != nil { // nested too deeply
		return plainLines(strings.Join(strings.Fields(tag.ReplaceAllString(text, " ")), " "))
	}
	w := &writer{}
	w.node(doc, format{})
	w.end()
	return w.lines
}

var tag = regexp.MustCompile(`<[^>]*>`)

// format is what the elements around a text say about it.
type format struct {
	mark string // "**", "_", "~~" or "`"; the subset is shown best with one at a time
	href string
	pre  bool
	kind lineKind

	quotes int // around the text
}

// maxQuotes limits quotations within each other: every level makes each line longer. Deeper ones are shown as the last.
const maxQuotes = 20

type span struct {
	text string
	format
}

// writer collects lines.
type writer struct {
	lines []line
	spans []span // of the line that is being written
}

var blocksOfHTML = map[atom.Atom]bool{
	atom.Address: true, atom.Article: true, atom.Aside: true, atom.Center: true, atom.Dd: true, atom.Div: true, atom.Dl: true, atom.Dt: true, atom.Fieldset: true,
	atom.Footer: true, atom.Form: true, atom.Header: true, atom.Hr: true, atom.Main: true, atom.Nav: true, atom.Section: true, atom.Table: true, atom.Tr: true, atom.Pre: true,
}

var marks = map[atom.Atom]string{
	atom.B: "**", atom.Strong: "**", atom.I: "_", atom.Em: "_", atom.S: "~~", atom.Del: "~~", atom.Strike: "~~", atom.Code: "`", atom.Tt: "`",
	atom.H1: "**", atom.H2: "**", atom.H3: "**", atom.H4: "**", atom.H5: "**", atom.H6: "**", atom.Th: "**",
}

// repeated names the elements in which mail programs put signatures and earlier messages, by id or class.
var repeated = map[string]lineKind{
	"divRplyFwdMsg": history, "OLK_SRC_BODY_SECTION": history, "yahoo_quoted": history, "mail-editor-reference-message-container": history,
	"gmail_signature": signature, "moz-signature": signature, "ms-outlook-mobile-signature": signature, "AppleMailSignature": signature,
	"composer_signature": signature, "protonmail_signature_block": signature, "Signature": signature,
}

var hiddenStyle = regexp.MustCompile(`(?i)display\s*:\s*none|mso-hide\s*:\s*all|visibility\s*:\s*hidden|font-size\s*:\s*0(px|pt|em)?\s*(;|$)`)

func (w *writer) node(n *html.Node, f format) {
	if n.Type == html.TextNode {
		w.text(n.Data, f)
		return
	}
	style := attribute(n, "style")
	if n.Type == html.ElementNode && (hiddenStyle.MatchString(style) || has(n, "hidden")) {
		return
	}
	if f.kind == written {
		for _, name := range append(strings.Fields(attribute(n, "class")), attribute(n, "id")) {
			f.kind = max(f.kind, repeated[name])
		}
	}
	f.pre = f.pre || n.DataAtom == atom.Pre || strings.Contains(style, "white-space:pre") || strings.Contains(style, "white-space: pre")
	if mark := marks[n.DataAtom]; mark != "" && f.mark == "" {
		f.mark = mark
	}
	switch n.DataAtom {
	case atom.Head, atom.Style, atom.Script, atom.Title, atom.Template, atom.Object, atom.Svg, atom.Select, atom.Textarea:
	case atom.Br:
		w.newLine(f.kind)
	case atom.Img:
		w.image(n, f)
	case atom.A:
		f.href = address(attribute(n, "href"))
		w.children(n, f)
	case atom.Td, atom.Th:
		w.text(" ", f)
		w.children(n, f)
	case atom.Blockquote:
		w.quote(n, f)
	case atom.Ul, atom.Ol:
		w.list(n, f)
	case atom.P, atom.H1, atom.H2, atom.H3, atom.H4, atom.H5, atom.H6:
		w.end()
		apart := !strings.Contains(attribute(n, "class"), "Mso") && !tight.MatchString(style)
		if apart && len(w.lines) > 0 && w.lines[len(w.lines)-1].text != "" {
			w.lines = append(w.lines, line{kind: f.kind})
		}
		w.children(n, f)
		w.end()
		if apart {
			w.lines = append(w.lines, line{kind: f.kind})
		}
	default:
		if !blocksOfHTML[n.DataAtom] {
			w.children(n, f)
			return
		}
		w.end()
		w.children(n, f)
		w.end()
	}
}

// tight paragraphs have no distance to the next one.
var tight = regexp.MustCompile(`margin(-bottom)?\s*:\s*0`)

func (w *writer) children(n *html.Node, f format) {
	for c := n.FirstChild; c != nil; c = c.NextSibling {
		w.node(c, f)
	}
}

func (w *writer) text(text string, f format) {
	if f.pre {
		for i, l := range strings.Split(text, "\n") {
			if i > 0 {
				w.newLine(f.kind)
			}
			w.spans = append(w.spans, span{l, f})
		}
		return
	}
	// Spaces that do not break are spaces, but keep an otherwise empty line.
	text = spaces.ReplaceAllString(text, " ")
	if text == " " && len(w.spans) == 0 || text == "" {
		return
	}
	w.spans = append(w.spans, span{text, f})
}

var spaces = regexp.MustCompile(`[ \t\r\n\f]+`)

// image marks the place of an image of this message. Others are not loaded; if one stands for an emoji, it is shown.
func (w *writer) image(n *html.Node, f format) {
	if id, ok := strings.CutPrefix(attribute(n, "src"), "cid:"); ok {
		w.spans = append(w.spans, span{"\x01" + id + "\x01", format{kind: f.kind}})
		return
	}
	alt := attribute(n, "alt")
	if len(alt) <= 32 && strings.IndexFunc(alt, func(r rune) bool { return r < 0x203c && r != 0x200d }) < 0 {
		w.text(alt, f)
	}
}

func (w *writer) quote(n *html.Node, f format) {
	w.end()
	if f.quotes == maxQuotes {
		w.children(n, f)
		w.end()
		return
	}
	inner := &writer{}
	inner.children(n, format{href: f.href, pre: f.pre, quotes: f.quotes + 1})
	inner.end()
	for _, l := range trimmed(inner.lines) {
		w.lines = append(w.lines, line{strings.TrimRight("> "+l.text, " "), max(f.kind, quotation)})
	}
}

func (w *writer) list(n *html.Node, f format) {
	w.end()
	number := 0
	for c := n.FirstChild; c != nil; c = c.NextSibling {
		if c.DataAtom != atom.Li {
			w.node(c, f)
			continue
		}
		number++
		item := &writer{}
		item.children(c, f)
		item.end()
		for i, l := range trimmed(item.lines) {
			switch {
			case l.text == "":
				continue
			case i > 0: // lists within lists are shown as one
			case n.DataAtom == atom.Ol:
				l.text = strconv.Itoa(number) + ". " + l.text
			default:
				l.text = "- " + l.text
			}
			w.lines = append(w.lines, line{l.text, max(f.kind, l.kind)})
		}
	}
}

func trimmed(lines []line) []line {
	for len(lines) > 0 && lines[0].text == "" {
		lines = lines[1:]
	}
	for len(lines) > 0 && lines[len(lines)-1].text == "" {
		lines = lines[:len(lines)-1]
	}
	return lines
}

// end ends a line that has begun.
func (w *writer) end() {
	if len(w.spans) > 0 {
		w.newLine(w.spans[0].kind)
	}
}

// newLine ends the line, also an empty one.
func (w *writer) newLine(kind lineKind) {
	var out strings.Builder
	for i := 0; i < len(w.spans); {
		s := span{format: w.spans[i].format}
		var text strings.Builder
		for ; i < len(w.spans) && w.spans[i].format == s.format; i++ {
			text.WriteString(w.spans[i].text)
		}
		s.text = text.String()
		next := ' '
		if i < len(w.spans) {
			next, _ = utf8.DecodeRuneInString(w.spans[i].text)
		}
		out.WriteString(s.markdown(out.String(), next))
	}
	text := strings.ReplaceAll(out.String(), "\u00a0", " ")
	pre := len(w.spans) > 0 && w.spans[0].pre
	if !pre {
		text = strings.Join(strings.Fields(text), " ")
	}
	w.lines = append(w.lines, line{strings.TrimRight(text, " "), kind})
	w.spans = w.spans[:0]
}

var looksLikeAddress = regexp.MustCompile(`[\p{L}\d]\.\p{L}{2}|//|@|[\[\]]`)

// markdown returns the text with its marks, if they would be taken for marks at this place.
func (s span) markdown(before string, next rune) string {
	inner := strings.TrimSpace(s.text)
	if inner == "" || s.pre || strings.Contains(inner, "\x01") {
		return s.text
	}
	lead := s.text[:strings.Index(s.text, inner)]
	tail := s.text[len(lead)+len(inner):]
	switch {
	case s.href != "" && bare(s.href) == bare(inner):
		inner = strings.TrimPrefix(s.href, "mailto:")
	case s.href != "" && looksLikeAddress.MatchString(inner):
		inner += " (" + s.href + ")"
	case s.href != "":
		inner = "[" + inner + "](" + s.href + ")"
	case s.mark != "" && !strings.ContainsAny(inner, s.mark) && wordy(rune(inner[0])) &&
		(lead != "" || !wordy(lastRune(before))) && (tail != "" || !wordy(next)):
		inner = s.mark + inner + s.mark
	}
	return lead + inner + tail
}

func wordy(r rune) bool { return r >= utf8.RuneSelf || unicode.IsLetter(r) || unicode.IsDigit(r) }

func lastRune(text string) rune {
	if text == "" {
		return ' '
	}
	r, _ := utf8.DecodeLastRuneInString(text)
	return r
}

// bare returns an address without what people leave out.
func bare(address string) string {
	address = strings.TrimSuffix(strings.ToLower(address), "/")
	for _, prefix := range []string{"https://", "http://", "mailto:", "tel:", "www."} {
		address = strings.TrimPrefix(address, prefix)
	}
	return address
}

var inLinks = strings.NewReplacer(" ", "%20", "(", "%28", ")", "%29", "\n", "", "\t", "")

// address returns the target of a link, or nothing if messages cannot have it.
func address(href string) string {
	href = inLinks.Replace(strings.TrimSpace(href))
	scheme, rest, _ := strings.Cut(href, ":")
	switch strings.ToLower(scheme) {
	case "http", "https", "mailto", "tel":
		if rest != "" && len(href) <= 2000 {
			return href
		}
	}
	return ""
}

func attribute(n *html.Node, name string) string {
	for _, a := range n.Attr {
		if a.Key == name {
			return a.Val
		}
	}
	return ""
}

func has(n *html.Node, name string) bool {
	for _, a := range n.Attr {
		if a.Key == name {
			return true
		}
	}
	return false
}
