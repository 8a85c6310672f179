package sitemarkup

import (
	"cmp"
	"regexp"
	"strings"
)

// noteKinds are the kinds of notes in all generators.
const noteKinds = `note tip info warning caution danger important success hint attention error
	abstract question failure bug example quote secondary`

var (
	admonition = regexp.MustCompile( // MkDocs: !!! note "Title"
		`^(?:!!!|\?\?\?\+?) *([\pL\w-]*)(?: +(?:inline|end|annotate)\b)*` +
			`(?:[\w -]*"(.*)"|:? +(.*))?\s*$`)
	contentTab = regexp.MustCompile(`^===[!+]{0,2} +["'](.*)["']\s*$`) // MkDocs: === "Title"
	// directive matches :::tip[Title] of Docusaurus, and /// tip | Title of MkDocs.
	directive = regexp.MustCompile(
		`^(:::+|///+) *(?:([\w-]+)(?:\[(.*)\])?(?:\{(?:title="(.*)"|[.#].*)\})?` +
			`(?:[ |]+(.*?))?)?\s*$`)
	alert   = regexp.MustCompile(`^\\?\[!(\w+)\\?\][+-]?[ \t]*(.*)`) // GitHub: > [!NOTE]
	snippet = regexp.MustCompile(`^-+8<-+ +["'](.+)["']\s*$`)

	// invisible matches abbreviations, tables of contents, and separators of columns and lines.
	invisible = regexp.MustCompile(
		`^(?:\*\[[^\]]+\]:.*|(?i:\[toc\]|\[\[_?toc_?\]\])|///Footnotes Go Here///|<--->|\\)\s*$`)
	// linkComment matches a comment that is written as the definition of a link.
	linkComment = regexp.MustCompile(`^(?:\[[^\]\n]*\]: *(?:#|<>)|\[(?://|comment)\]: *\S*)` +
		`(?:\s+\((?s:.*?)\)|\s+"(?s:.*?)"|[ \t].*|)[ \t]*(?m:$)`)
	linkDefinition = regexp.MustCompile(
		`^\[[^\]]+\]:[ \t]*(?:<[^>]*>|\S+|\{\{.*)(?: +["'(].*)?\s*$`)
	tightHeading = regexp.MustCompile(`^(#{2,6})\pL`)
	unknownLine  = regexp.MustCompile(`^(?:!!!|\?\?\?\+? *\w|===[!+]* +\S|:::|::\w|-+8<-|<<< )`)
)

// readBlockMark converts a line that is a mark as a whole, and reports whether it is one.
func (c *converter) readBlockMark(line string, indent int) bool {
	switch {
	case invisible.MatchString(line):
	case fenceStart.MatchString(line):
		c.fencedCode(fenceStart.FindStringSubmatch(line), indent)
	case admonition.MatchString(line) && strings.Trim(line, "!? ") != "":
		m := admonition.FindStringSubmatch(line)
		c.open(indented(indent, "> "))
		c.title(cmp.Or(m[2], strings.TrimSpace(capitalize(m[1])+" "+m[3])))
	case contentTab.MatchString(line):
		c.open(indented(indent, ""))
		c.title(submatch(contentTab, line))
	case directive.MatchString(line):
		c.directive(directive.FindStringSubmatch(line))
	case alert.MatchString(line) && len(c.blocks) > 0:
		m := alert.FindStringSubmatch(line)
		c.title(cmp.Or(m[2], capitalize(m[1])))
	case snippet.MatchString(line):
		c.rest = c.rest[len(line):]
		c.include(line, submatch(snippet, line))
	case linkComment.MatchString(c.rest):
		c.rest = c.rest[len(linkComment.FindString(c.rest)):]
	case linkDefinition.MatchString(line):
		c.endParagraph() // MkDocs needs no empty line before it
		c.write(c.address(line))
	case c.readModuleStatement():
	default:
		if unknownLine.MatchString(line) {
			c.report(line)
		}
		if level := submatch(tightHeading, line); level != "" {
			c.write(level + " ")
			c.rest = c.rest[len(level):]
		}
		return false
	}
	return true
}

// directive opens or closes a block between lines of colons or slashes.
func (c *converter) directive(m []string) {
	name, kind := m[1][:1], strings.ToLower(m[2])
	title, ended := strings.CutSuffix(cmp.Or(m[3], m[4], m[5]), m[1])
	b := &block{name: name, apart: true}
	switch {
	case kind == "":
		c.close(name)
		return
	case isOneOf(kind, noteKinds+" admonition"):
		b.margin = "> "
		title = cmp.Or(title, capitalize(kind))
	case !isOneOf(kind, "details tab caption code-group"):
		c.keep(m[0])
	}
	c.open(b)
	c.title(title)
	if ended {
		c.close(name)
	}
}

// title writes a line of Markdown as a bold paragraph.
func (c *converter) title(text string) {
	if isBlank(text) {
		return
	}
	c.endParagraph()
	c.strong([]string{"", text})
	c.endParagraph()
}

// convertText writes the Markdown of a title or an attribute.
func (c *converter) convertText(text string) {
	rest, nested := c.rest, c.nested
	c.rest, c.nested = strings.TrimSpace(oneLine(text)), true
	c.readText()
	c.rest, c.nested = rest, nested
}

func capitalize(word string) string {
	letters := []rune(strings.ToLower(word))
	first := min(1, len(letters))
	return strings.ToUpper(string(letters[:first])) + string(letters[first:])
}
