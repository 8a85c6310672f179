// Package markup renders the formatting of messages as HTML, as plain text and with the marks of WhatsApp.
package markup

import (
	"html"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// The formatting of messages is that of the chat (docs/internals/rules.md, F41): web/kit/markup.ts and links.ts have the same rules. Both read the
// same examples in their tests.

var (
	atom = regexp.MustCompile("```([^`]+)```|``([^`]+)``|`([^`]+)`|" + `\[([^\][]+)\]\(((?:[^\s()]|\([^\s()]*\))+)\)`)
	// scheme and address decide about links with a text of their own. A text that looks like an address could lead to another one.
	scheme  = regexp.MustCompile(`^(?i:https?://|mailto:|tel:)[+\w]`)
	address = regexp.MustCompile(`[\pL\d]\.\pL{2}|//|@`)
	marks   = regexp.MustCompile(`\*+|_+|~+`)

	chatTags     = map[string]string{"**": "strong", "*": "em", "_": "em", "~~": "del"}
	whatsAppTags = map[string]string{"*": "strong", "_": "em", "~": "del"}

	before   = regexp.MustCompile(`[\s\p{Ps}\p{Pi}\p{Pf}\p{Pd}"'*_~:¿¡\x{3000}-\x{10ffff}]`)
	after    = regexp.MustCompile(`[\s\p{Pe}\p{Pi}\p{Pf}\p{Pd}"'*_~:.,;!?…\x{3000}-\x{10ffff}]`)
	notFirst = regexp.MustCompile(`[\s\p{Pe}.,;:!?/\\|=]`)

	// bare matches the start of a URL, or an e-mail address.
	bare = regexp.MustCompile(`(?i)(https?://|\bwww\.)|[\w%+-][\w.%+-]{0,63}@[\p{Latin}\d-]{1,63}(?:\.[\p{Latin}\d-]{1,63}){1,8}`)
	web  = regexp.MustCompile(`(?i)^https?://[^/?#.]`)
	www  = regexp.MustCompile(`(?i)^www\.[^/?#.]+\.[^/?#.]`)
	post = regexp.MustCompile(`@.+\.\pL{2,}$`)

	fence   = regexp.MustCompile("^```\\w*$")
	bullet  = regexp.MustCompile(`^[-*] (\S.*)`)
	number  = regexp.MustCompile(`^(\d{1,3})\. `)
	quoted  = regexp.MustCompile(`^> [^\d\s]`)
	heading = regexp.MustCompile(`^#{1,6} +(\pL.*|[*_]+\pL.*|\d+\. .*)`) // "# 4711" is a number
)

// Renderer writes formatted text. The zero value writes plain text.
type Renderer struct {
	HTML  bool
	Mail  bool              // plain text keeps its empty lines and the marks of quotations
	marks map[string]string // in plain text: what stands before and after the content of each element

	onlyWords    bool // links are their texts, and lists have no bullets
	toWhatsApp   bool // headings become bold, empty lines stay, and a link may have any text, because its address is shown
	fromWhatsApp bool // the source has WhatsApp's marks, and its code and links stay as they are
}

// Text escapes a text that has no formatting.
func (o Renderer) Text(s string) string {
	if o.HTML {
		return html.EscapeString(s)
	}
	return s
}

// Element encloses rendered content in an HTML element or in its marks.
func (o Renderer) Element(tag, content string) string {
	if o.HTML {
		return "<" + tag + ">" + content + "</" + tag + ">"
	}
	return o.marks[tag] + content + o.marks[tag]
}

func (o Renderer) link(href, content string) string {
	switch {
	case o.HTML:
		return `<a href="` + html.EscapeString(href) + `">` + content + `</a>`
	case o.onlyWords || strings.HasSuffix(href, content):
		return content
	}
	return content + " (" + href + ")"
}

// LooksLikeAddress reports whether a reader could take a part of the text for a link or an e-mail address.
func LooksLikeAddress(s string) bool { return address.MatchString(s) }

// Plain returns a message without marks. Links show their address.
func Plain(s string) string { return Renderer{}.Render(s) }

// Words returns what a reader sees of a message, without marks and bullets. Links are only their texts.
func Words(s string) string {
	if !strings.ContainsAny(s, "*_~`[>") && !strings.Contains(s, "\n- ") {
		return s
	}
	return Renderer{onlyWords: true}.Render(s)
}

// WhatsApp returns a message with the marks that WhatsApp reads. Links show their address.
func WhatsApp(s string) string {
	return Renderer{marks: map[string]string{"strong": "*", "em": "_", "del": "~", "code": "`", "pre": "```"}, toWhatsApp: true}.Render(s)
}

// FromWhatsApp returns a text of WhatsApp with the marks of the chat. It doubles those of bold and strikethrough, and changes nothing else.
func FromWhatsApp(s string) string {
	o := Renderer{marks: map[string]string{"strong": "**", "em": "_", "del": "~~"}, fromWhatsApp: true}
	lines, inCode := strings.Split(s, "\n"), false
	for i, l := range lines {
		if strings.Count(l, "```")%2 == 1 {
			inCode = !inCode
		} else if !inCode {
			lines[i] = o.inline(l)
		}
	}
	return strings.Join(lines, "\n")
}

type block struct {
	tag   string
	lines []string
	start int
}

// Render formats a message.
func (o Renderer) Render(s string) string {
	var all []string
	blocks := blocksOf(s)
	if !o.toWhatsApp && !o.Mail {
		blocks = withoutMargins(blocks)
	}
	for _, b := range blocks {
		lines := make([]string, len(b.lines))
		for i, l := range b.lines {
			switch {
			case b.tag == "pre":
				lines[i] = o.Text(l)
			case b.tag == "blockquote" && (o.marks != nil || o.Mail):
				lines[i] = "> " + o.inline(l)
			case b.tag == "ul" && o.onlyWords:
				lines[i] = o.inline(l)
			case b.tag == "ul" && !o.HTML:
				lines[i] = "- " + o.inline(l)
			case b.tag == "ol" && !o.HTML:
				lines[i] = strconv.Itoa(b.start+i) + ". " + o.inline(l)
			case b.tag == "ul" || b.tag == "ol":
				lines[i] = o.Element("li", o.inline(l))
			case o.toWhatsApp && heading.MatchString(l):
				plain := Renderer{toWhatsApp: true} // marks cannot be nested in their own kind
				lines[i] = o.Element("strong", plain.inline(strings.TrimSpace(heading.FindStringSubmatch(l)[1])))
			default:
				lines[i] = o.inline(l)
			}
		}
		switch {
		case !o.HTML:
			all = append(all, o.Element(b.tag, strings.Join(lines, "\n")))
		case b.tag == "":
			all = append(all, strings.Join(lines, "<br>\n"))
		case b.tag == "ol":
			all = append(all, `<ol start="`+strconv.Itoa(b.start)+`">`+strings.Join(lines, "")+"</ol>")
		case b.tag == "blockquote":
			all = append(all, o.Element(b.tag, strings.Join(lines, "<br>\n")))
		default:
			all = append(all, o.Element(b.tag, strings.Join(lines, "\n")))
		}
	}
	return strings.Join(all, "\n")
}

// blocksOf divides a text into lists, quotes, code and other lines.
func blocksOf(s string) []block {
	var all []block
	lines := strings.Split(s, "\n")
	last := -1 // line with a fence
	for i, l := range lines {
		if l == "```" {
			last = i
		}
	}
	for i := 0; i < len(lines); {
		take := func(tag string, least, start int, content func(l string, n int) (string, bool)) bool {
			var taken []string
			for i+len(taken) < len(lines) {
				one, ok := content(lines[i+len(taken)], len(taken))
				if !ok {
					break
				}
				taken = append(taken, one)
			}
			if len(taken) < least {
				return false
			}
			all = append(all, block{tag, taken, start})
			i += len(taken)
			return true
		}
		l := lines[i]
		if fence.MatchString(l) && i+1 < last {
			end := i + 1 + slices.Index(lines[i+1:], "```")
			all = append(all, block{tag: "pre", lines: lines[i+1 : end]})
			i = end + 1
			continue
		}
		if take("ul", 2, 0, func(l string, _ int) (string, bool) {
			m := bullet.FindStringSubmatch(l)
			return strings.Join(m[min(1, len(m)):], ""), m != nil
		}) {
			continue
		}
		first := 0
		if m := number.FindStringSubmatch(l); m != nil {
			first, _ = strconv.Atoi(m[1])
		}
		if first > 0 && take("ol", 2, first, func(l string, n int) (string, bool) { return strings.CutPrefix(l, strconv.Itoa(first+n)+". ") }) {
			continue
		}
		if quoted.MatchString(l) && take("blockquote", 1, 0, func(l string, _ int) (string, bool) {
			rest, ok := strings.CutPrefix(l, "> ")
			return strings.TrimPrefix(rest, ">"), ok || l == ">"
		}) {
			continue
		}
		if n := len(all); n > 0 && all[n-1].tag == "" {
			all[n-1].lines = append(all[n-1].lines, l)
		} else {
			all = append(all, block{lines: []string{l}})
		}
		i++
	}
	return all
}

// withoutMargins removes the empty lines around a list, a quote or code.
func withoutMargins(all []block) []block {
	var kept []block
	for i, b := range all {
		if b.tag == "" {
			for i > 0 && len(b.lines) > 0 && b.lines[0] == "" {
				b.lines = b.lines[1:]
			}
			for i < len(all)-1 && len(b.lines) > 0 && b.lines[len(b.lines)-1] == "" {
				b.lines = b.lines[:len(b.lines)-1]
			}
			if len(b.lines) == 0 {
				continue
			}
		}
		kept = append(kept, b)
	}
	return kept
}

// span is a mark that is open, with what follows it.
type span struct {
	mark string
	from int
	out  strings.Builder
}

// inline returns one line. Marks without a counterpart on it are text.
func (o Renderer) inline(line string) string {
	l := &markedLine{to: o, line: line, tags: chatTags, open: []*span{{}}}
	if o.fromWhatsApp {
		l.tags = whatsAppTags
	}
	at := 0
	for _, m := range atom.FindAllStringSubmatchIndex(line, -1) {
		code := ""
		for g := 1; g <= 3; g++ {
			if m[2*g] >= 0 {
				code = line[m[2*g]:m[2*g+1]]
			}
		}
		switch {
		case o.fromWhatsApp:
			l.text(at, m[0])
			l.put(line[m[0]:m[1]])
		case code == "":
			shown, href := line[m[8]:m[9]], line[m[10]:m[11]]
			if !scheme.MatchString(href) || !o.toWhatsApp && address.MatchString(shown) || m[0] > 0 && line[m[0]-1] == '!' {
				continue
			}
			l.text(at, m[0])
			l.put(o.link(href, o.inline(shown)))
		default:
			l.text(at, m[0])
			l.put(o.Element("code", o.Text(code)))
		}
		at = m[1]
	}
	l.text(at, len(line))
	for len(l.open) > 1 {
		l.end("")
	}
	return l.open[0].out.String()
}

// markedLine is a line while its marks are read.
type markedLine struct {
	to   Renderer
	line string
	tags map[string]string // by their marks
	open []*span           // the whole line, and the spans whose closing mark has not come yet
}

func (l *markedLine) put(s string) { l.open[len(l.open)-1].out.WriteString(s) }

// end closes the innermost span. Without a tag, its opening mark is text.
func (l *markedLine) end(tag string) {
	s := l.open[len(l.open)-1]
	l.open = l.open[:len(l.open)-1]
	if tag != "" {
		l.put(l.to.Element(tag, s.out.String()))
	} else {
		l.put(l.to.Text(s.mark) + s.out.String())
	}
}

// text reads a part of the line that may have addresses and marks.
func (l *markedLine) text(from, to int) {
	for from < to {
		m, href := NextAddress(l.line, from, to)
		l.words(from, m[0])
		if href != "" {
			l.put(l.to.link(href, l.to.Text(l.line[m[0]:m[1]])))
		}
		from = m[1]
	}
}

// words reads a part that may have marks.
func (l *markedLine) words(from, to int) {
	done := from
	for _, m := range marks.FindAllStringIndex(l.line[from:to], -1) {
		at, next := from+m[0], from+m[1]
		mark := l.line[at:next]
		left, right := ' ', ' '
		if at > 0 {
			left, _ = utf8.DecodeLastRuneInString(l.line[:at])
		}
		if next < len(l.line) {
			right, _ = utf8.DecodeRuneInString(l.line[next:])
		}
		depth := slices.IndexFunc(l.open, func(s *span) bool { return s.mark == mark })
		closes := depth > 0 && CanClose(left, right) &&
			strings.ContainsFunc(l.line[l.open[max(depth, 0)].from:at], func(r rune) bool { return unicode.IsLetter(r) || unicode.IsNumber(r) })
		opens := depth < 0 && CanOpen(left, right)
		if l.tags[mark] == "" || !closes && !opens {
			continue
		}
		l.put(l.to.Text(l.line[done:at]))
		done = next
		if opens {
			l.open = append(l.open, &span{mark: mark, from: next})
			continue
		}
		for len(l.open) > depth+1 {
			l.end("")
		}
		l.end(l.tags[mark])
	}
	l.put(l.to.Text(l.line[done:to]))
}

// CanOpen reports whether a mark between two characters can begin emphasis. The ends of a line
// count as spaces.
func CanOpen(left, right rune) bool {
	return before.MatchString(string(left)) && !notFirst.MatchString(string(right))
}

// CanClose is like CanOpen for the end of emphasis.
func CanClose(left, right rune) bool {
	return !unicode.IsSpace(left) && after.MatchString(string(right))
}

// Linkify returns a line without formatting as HTML, with links for its addresses.
func Linkify(line string) string {
	l := &markedLine{to: Renderer{HTML: true}, line: line, open: []*span{{}}}
	l.text(0, len(line))
	return l.open[0].out.String()
}

// NextAddress finds the next address in a part of a line. Without one it returns the end of the part and no target.
func NextAddress(line string, from, to int) (at [2]int, href string) {
	if s := line[from:to]; !strings.ContainsAny(s, ":@") && !strings.Contains(s, "w.") && !strings.Contains(s, "W.") {
		return [2]int{to, to}, "" // bare is slow on ordinary words
	}
	for {
		m := bare.FindStringSubmatchIndex(line[from:to])
		if m == nil {
			break
		}
		start, end := from+m[0], from+m[1]
		if m[2] >= 0 {
			end = to // trimmed finds the end of a URL, and reads no further
		}
		found := trimmed(line[start:end])
		if href := target(found); href != "" {
			return [2]int{start, start + len(found)}, href
		}
		from = end
		if n := strings.IndexFunc(line[start:end], endsURL); n >= 0 {
			from = start + n
		}
	}
	return [2]int{to, to}, ""
}

// endsURL reports whether r is a space, a quotation mark or East Asian punctuation.
func endsURL(r rune) bool {
	return strings.ContainsRune(" \t\n\f\r<>\"“”„«»‹›", r) ||
		r >= 0x3000 && r <= 0x3002 || r >= 0x3008 && r <= 0x3011 ||
		r >= 0xff01 && r <= 0xff0f || r >= 0xff1a && r <= 0xff1f
}

// trimmed removes what belongs to the sentence around an address: a closing bracket without an opening one and all after it, and
// punctuation at the end.
func trimmed(s string) string {
	var open []rune
	closes := map[rune]rune{')': '(', ']': '[', '}': '{'}
	end := len(s)
	for i, r := range s {
		if endsURL(r) {
			end = i
			break
		}
		if strings.ContainsRune("([{", r) {
			open = append(open, r)
		} else if o := closes[r]; o != 0 {
			if len(open) == 0 || open[len(open)-1] != o {
				end = i
				break
			}
			open = open[:len(open)-1]
		}
	}
	return strings.TrimRight(s[:end], ".,;:!?'’…*")
}

func target(s string) string {
	switch {
	case web.MatchString(s):
		return s
	case www.MatchString(s):
		return "https://" + s
	case post.MatchString(s):
		return "mailto:" + s
	}
	return ""
}
