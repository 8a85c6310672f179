package sitemarkup

import (
	"regexp"
	"strings"
)

// These lists have the elements of HTML that a page may use.
const (
	inlineElements = `a abbr audio b br cite code del em font i iframe img input ins kbd mark
		picture s samp small source span strike strong sub sup tt u var video`
	// Markdown within these elements is converted, as MDX and MkDocs do.
	containers    = `aside blockquote center details div dl figure ol section table ul`
	blockElements = containers + ` caption col colgroup dd dt figcaption hr li p tbody td tfoot th
		thead tr`
	// These names are also placeholders, as in "Type <address>". Their tags are left out.
	plainElements = `address article big button footer header label main nobr q time wbr`
	voidElements  = `br col hr img input source`

	keptAttributes = `href src data-src alt title id name colspan rowspan start type align style`
)

var (
	headingElement = regexp.MustCompile(`^h[1-6]$`)
	hiddenStyle    = regexp.MustCompile(`display['"]?: *['"]?none`)
	codeSigns      = strings.NewReplacer(`\_`, `\_`, `\*`, `\*`, "_", "&#95;", "*", "&#42;")
	// shortcodeInTag matches a tag whose attribute has a shortcode with quotation marks.
	shortcodeInTag = regexp.MustCompile(`\{\{[<%]|\{%`)
)

// element converts a match of htmlTag.
func (c *converter) element(m []string) {
	markup := reference.ReplaceAllString(m[3], "$1$2$3")
	t := c.parseTag(m[0], m[2], markup)
	t.closing = m[1] != ""
	bare := !t.closing && !t.empty && len(t.attributes) == 0
	closed := func() bool { return strings.Contains(c.rest, "</"+m[2]+">") }
	isComponent := m[2] != t.name && m[2] != strings.ToUpper(m[2])
	switch {
	case isComponent && isPartial(c.imports[m[2]]) && t.empty && len(t.attributes) == 0:
		c.include(t.text, c.imports[m[2]])
	case bare && (isComponent || !isKnownElement(t.name)) && !closed() && c.imports[m[2]] == "":
		c.write("&lt;") // a placeholder
		c.rest = c.marked[1:]
	case isComponent && !isOneOf(t.name, "code file table") && c.component(t):
	case isComponent && !(isKnownElement(t.name) && !c.MDX):
		c.keep(t.text)
	case isOneOf(t.name, "script style svg head template noscript") && !t.closing:
		c.readUpToEnd(t)
	case isOneOf(t.name, plainElements+" link meta"):
	case !isKnownElement(t.name) || shortcodeInTag.MatchString(markup):
		c.keep(t.text)
	default:
		c.knownElement(t)
	}
}

func isPartial(file string) bool {
	return strings.HasSuffix(file, ".md") || strings.HasSuffix(file, ".mdx")
}

func isKnownElement(name string) bool {
	return isOneOf(name, inlineElements+" pre summary "+blockElements) ||
		headingElement.MatchString(name)
}

func (c *converter) knownElement(t tag) {
	text := c.render(t)
	switch {
	case hiddenStyle.MatchString(t.get("style")):
		if !isOneOf(t.name, voidElements) {
			c.readUpToEnd(t)
		}
	case t.name == "pre" && !t.closing:
		c.endParagraph()
		c.write(text + c.code(strings.Join(c.linesOf(c.readUpToEnd(t)), "&#10;")) + "</pre>")
		c.endParagraph()
	case t.name == "code" && !t.closing && strings.Contains(firstLine(c.rest), "</code>"):
		c.writeTag(text + codeSigns.Replace(c.code(c.readUpToEnd(t))) + "</code>")
	case t.name == "table" && !c.inLine && strings.Contains(firstLine(c.rest), "</table>"):
		c.endParagraph()
		c.write(text) // as GitBook writes it, without Markdown
		c.inRow = true
		c.convertText(c.withTitles(withoutHiddenColumns(c.readUpToEnd(t))))
		c.write("</table>")
		c.inRow = false
		c.endParagraph()
	case c.inRow || isOneOf(t.name, inlineElements):
		c.writeTag(text)
	case t.name == "summary" && !t.closing:
		c.title(strings.Join(c.linesOf(c.readUpToEnd(t)), " "))
	case headingElement.MatchString(t.name) && !t.closing:
		c.endParagraph()
		c.write(strings.Repeat("#", int(t.name[1]-'0')) + " " + anchor(c.value(t.get("id"))))
		c.convertText(strings.Join(c.linesOf(c.readUpToEnd(t)), " "))
		c.endParagraph()
	default:
		c.blockElement(t, text)
	}
}

// blockElement writes a tag between empty lines, so that its content is read as Markdown.
func (c *converter) blockElement(t tag, text string) {
	if t.closing {
		c.close(t.name)
	}
	if t.name == "aside" { // a note of Notion
		text = strings.Replace(text, "aside", "blockquote", 1)
	}
	c.endParagraph()
	c.write(text)
	c.endParagraph()
	if isOneOf(t.name, containers) && !t.closing && !t.empty && len(c.blocks) < maxDepth {
		c.open(&block{name: t.name})
	}
	line := strings.TrimSpace(firstLine(c.rest))
	if line != "" && line[0] != '<' {
		c.write(emptyTag) // the "-" of <td>-</td> begins no list
	}
}

// render returns a tag as HTML on one line.
func (c *converter) render(t tag) string {
	if t.closing {
		return "</" + t.name + ">"
	}
	words := strings.Join(t.arguments, " ")
	if isOneOf("hidden", words+" "+t.get("class")+" "+t.get("classname")) && t.name != "th" {
		c.report(t.text)
	}
	text := "<" + t.name
	for name := range strings.FieldsSeq(keptAttributes) {
		switch {
		case t.computed[name] && isOneOf(name, "href src"):
			c.report(t.text)
		case !t.computed[name] && t.get(name) != "":
			text += " " + name + `="` + c.value(t.get(name)) + `"`
		}
	}
	if isOneOf("checked", words) || t.get("checked") != "" {
		text += " checked"
	}
	if t.empty && !isOneOf(t.name, voidElements) {
		return text + "></" + t.name + ">"
	}
	return text + ">"
}
