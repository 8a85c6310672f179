package receive

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"parley/internal/htmlguard"
)

// TextOfHTML converts a page to the text of a message.
func TextOfHTML(page string) string { return tidy(flat(htmlLines(page, new(htmlguard.Budget)))) }

// htmlLines converts HTML to the Markdown subset of messages (docs/internals/rules.md 1.1).
func htmlLines(text string, budget *htmlguard.Budget) []line {
	text = emptyElement.ReplaceAllString(text, "")
	doc, err := budget.Parse(text)
	if err != nil {
		return strippedLines(text)
	}
	work := writingWork(doc, 0, 0)
	if work > minWritingWork+writingWorkPerByte*len(text) || !budget.Spend(work) {
		return strippedLines(text)
	}
	w := &writer{}
	w.node(doc, format{})
	w.end()
	return w.lines
}

// emptyElement is closed in XHTML. A parser of HTML takes the rest of the page for its content.
var emptyElement = regexp.MustCompile(`(?i)<(title|style|script|textarea|iframe)(\s[^<>]*)?/>`)

// strippedLines returns the plain text of a page that is too costly to convert. Regular
// expressions would take seconds for the largest pages.
func strippedLines(page string) []line {
	var out strings.Builder
	hiddenUntil := "" // the end tag of an element that is not shown
	for page = strings.ReplaceAll(page, "\n", " "); page != ""; {
		text, rest, _ := strings.Cut(page, "<")
		end := ">"
		if hiddenUntil == "" && strings.HasPrefix(rest, "!--") {
			end = "-->"
		}
		tag, after, closed := strings.Cut(rest, end)
		if !closed && end == ">" {
			text = page
		}
		page = after
		tag = strings.ToLower(tag)
		if hiddenUntil != "" {
			if strings.Contains("<"+tag, hiddenUntil) {
				hiddenUntil = ""
			}
			continue
		}
		out.WriteString(text)
		switch name := tag[:strings.IndexAny(tag+" ", " \t/")]; name {
		case "br", "div", "h1", "h2", "h3", "h4", "h5", "h6", "li", "p", "tr":
			out.WriteByte('\n')
		case "script", "style", "title":
			hiddenUntil = "</" + name
		default:
			if !strings.HasPrefix(tag, "!") { // a comment may be within a word
				out.WriteByte(' ')
			}
		}
	}
	lines := plainLines(clean(html.UnescapeString(out.String())))
	for i, l := range lines {
		lines[i].text = strings.Join(strings.Fields(l.text), " ")
	}
	return lines
}

const (
	maxLink  = 2000 // bytes of a link's target
	lineWork = 32   // of an empty line, in the unit of htmlguard.Budget
	linkWork = 4    // of each byte of a target, which all later steps read again

	// The limit of writingWork for a page, and what each of its bytes adds to it.
	minWritingWork     = 256 << 10
	writingWorkPerByte = 128
)

// writingWork returns at most how much work the lines of a node take. Each line of a link repeats
// its target, and each quotation or list copies its lines. link is the length of the target around
// the node, and levels counts those quotations and lists.
func writingWork(n *html.Node, link, levels int) int {
	perLine := lineWork
	if n.DataAtom == atom.Img || n.Type == html.TextNode && strings.TrimSpace(n.Data) != "" ||
		strings.Contains(n.Data, "@") {
		perLine += linkWork * link
	}
	sum := perLine * (1 + levels) * (1 + strings.Count(n.Data, "\n"))
	switch n.DataAtom {
	case atom.A:
		link = min(len(attribute(n, "href")), maxLink)
	case atom.Blockquote, atom.Ul, atom.Ol:
		levels = min(levels+1, maxLevels)
	}
	for c := range n.ChildNodes() {
		sum += writingWork(c, link, levels)
	}
	return sum
}

// format is what the elements around a text say about it.
type format struct {
	mark   string // "**", "_" or "`"; the subset is shown best with one at a time
	struck bool
	script *script // of raised or lowered text
	font   *symbolFont
	href   string
	pre    bool
	kind   lineKind

	levels int // of quotations and lists around the text
}

// maxLevels limits quotations and lists within each other: every level copies each line. Deeper ones are shown as the last.
const maxLevels = 20

// writer collects lines.
type writer struct {
	lines []line
	spans []span // of the line that is being written
}

var blocksOfHTML = map[atom.Atom]bool{
	atom.Address: true, atom.Article: true, atom.Aside: true, atom.Center: true, atom.Dd: true, atom.Div: true, atom.Dl: true, atom.Dt: true, atom.Fieldset: true,
	atom.Footer: true, atom.Form: true, atom.Header: true, atom.Hr: true, atom.Main: true, atom.Nav: true, atom.Section: true, atom.Table: true, atom.Tr: true, atom.Pre: true,
	atom.Caption: true, atom.Figure: true, atom.Figcaption: true, atom.Li: true,
}

var marks = map[atom.Atom]string{
	atom.B: "**", atom.Strong: "**", atom.I: "_", atom.Em: "_", atom.Code: "`", atom.Tt: "`",
	atom.H1: "**", atom.H2: "**", atom.H3: "**", atom.H4: "**", atom.H5: "**", atom.H6: "**", atom.Th: "**",
}

// repeated names the elements in which mail programs put signatures and earlier messages, by id or class. Those of phones are not among them,
// because people often type into them.
var repeated = map[string]lineKind{
	"divRplyFwdMsg": history, "OLK_SRC_BODY_SECTION": history, "yahoo_quoted": history, "mail-editor-reference-message-container": history,
	"gmail_signature": signature, "moz-signature": signature, "protonmail_signature_block": signature, "Signature": signature,
}

// hidden reports whether no mail program shows an element. A font size of 0 does not count: templates give it to frames whose content has
// a size of its own.
func hidden(n *html.Node) bool {
	return property(n, "display") == "none" || property(n, "visibility") == "hidden" || has(n, "hidden")
}

// property returns the value of a property in an element's style, in lower case.
func property(n *html.Node, name string) (value string) {
	for declaration := range strings.SplitSeq(attribute(n, "style"), ";") {
		if key, v, _ := strings.Cut(declaration, ":"); strings.EqualFold(strings.TrimSpace(key), name) {
			v, _, _ = strings.Cut(v, "!")
			value = strings.ToLower(strings.TrimSpace(v))
		}
	}
	return value
}

// within returns the format of an element's content.
func (f format) within(n *html.Node) format {
	if f.kind == written {
		for _, name := range append(strings.Fields(attribute(n, "class")), attribute(n, "id")) {
			f.kind = max(f.kind, repeated[name])
		}
	}
	f.pre = f.pre || n.DataAtom == atom.Pre || strings.HasPrefix(property(n, "white-space"), "pre")
	f.font = fontOf(n, f.font)
	f.mark = cmp.Or(f.mark, marks[n.DataAtom])
	f.struck = f.struck || n.DataAtom == atom.S || n.DataAtom == atom.Del || n.DataAtom == atom.Strike ||
		strings.Contains(property(n, "text-decoration")+property(n, "text-decoration-line"), "line-through")
	switch align := property(n, "vertical-align"); {
	case n.DataAtom == atom.Sup || align == "super":
		f.script = raised
	case n.DataAtom == atom.Sub || align == "sub":
		f.script = lowered
	}
	return f
}

func (w *writer) node(n *html.Node, f format) {
	if n.Type == html.TextNode {
		w.text(f.font.draw(n.Data), f)
		return
	}
	if hidden(n) {
		return
	}
	f = f.within(n)
	if n.Type == html.ElementNode && strings.Contains(n.Data, "@") { // an address in angle brackets that a contact form has not escaped
		w.text("<"+n.Data+">", f)
	}
	if n.DataAtom == atom.Table && w.table(n, f) {
		return
	}
	switch n.DataAtom {
	case atom.Head, atom.Style, atom.Script, atom.Title, atom.Template, atom.Object, atom.Svg, atom.Select:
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
		apart := !strings.Contains(attribute(n, "class"), "Mso") && !tight.MatchString(attribute(n, "style"))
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
	text = clean(text) // character references can be control characters
	f.font = nil       // or it would divide a link or a bold text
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

func (w *writer) quote(n *html.Node, f format) {
	w.end()
	if f.levels == maxLevels {
		w.children(n, f)
		w.end()
		return
	}
	kind := quotation
	if attribute(n, "type") == "cite" {
		kind = cited
	}
	inner := &writer{}
	inner.children(n, format{href: f.href, pre: f.pre, levels: f.levels + 1})
	inner.end()
	for _, l := range trimmed(inner.lines) {
		w.lines = append(w.lines, line{strings.TrimRight("> "+l.text, " "), max(f.kind, kind)})
	}
}

func (w *writer) list(n *html.Node, f format) {
	w.end()
	if f.levels == maxLevels {
		w.children(n, f)
		w.end()
		return
	}
	f.levels++
	numbering := cmp.Or(attribute(n, "type"), numberings[property(n, "list-style-type")])
	number, step := 1, 1
	if has(n, "reversed") {
		number, step = 0, -1
		for c := range n.ChildNodes() {
			if c.DataAtom == atom.Li {
				number++
			}
		}
	}
	if start, err := strconv.Atoi(attribute(n, "start")); err == nil {
		number = start
	}
	for c := n.FirstChild; c != nil; c = c.NextSibling {
		if c.DataAtom != atom.Li {
			w.node(c, f)
			continue
		}
		if value, err := strconv.Atoi(attribute(c, "value")); err == nil {
			number = value
		}
		item := &writer{}
		item.node(c, f)
		item.end()
		for i, l := range trimmed(item.lines) {
			switch {
			case l.text == "":
				continue
			case i > 0 && n.DataAtom == atom.Ol && !strings.HasPrefix(l.text, indent+indent+indent):
				l.text = indent + l.text
			case i > 0: // lists without numbers within each other are shown as one
			case n.DataAtom == atom.Ol:
				l.text = numeral(number, numbering) + ". " + l.text
			default:
				l.text = "- " + l.text
			}
			w.lines = append(w.lines, line{l.text, max(f.kind, l.kind)})
		}
		number += step
	}
}

const indent = "   "

// numberings are the values of a list's attribute type, by the names that styles have for them.
var numberings = map[string]string{"lower-alpha": "a", "lower-latin": "a", "upper-alpha": "A", "upper-latin": "A", "lower-roman": "i", "upper-roman": "I"}

// numeral returns the number of an item as its list writes it.
func numeral(n int, numbering string) string {
	text := strconv.Itoa(n)
	switch lower := strings.ToLower(numbering); {
	case lower == "a" && n >= 1 && n <= 26:
		text = string(rune('a' + n - 1))
	case lower == "i" && n >= 1 && n < 40:
		text = strings.Repeat("x", n/10) + []string{"", "i", "ii", "iii", "iv", "v", "vi", "vii", "viii", "ix"}[n%10]
	}
	if numbering == "A" || numbering == "I" {
		return strings.ToUpper(text)
	}
	return text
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

var inLinks = strings.NewReplacer(" ", "%20", "(", "%28", ")", "%29", "\n", "", "\t", "")

// address returns the target of a link, or nothing if messages cannot have it.
func address(href string) string {
	href = inLinks.Replace(strings.TrimSpace(clean(href)))
	scheme, rest, _ := strings.Cut(href, ":")
	switch strings.ToLower(scheme) {
	case "http", "https", "mailto", "tel":
		if rest != "" && len(href) <= maxLink {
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
