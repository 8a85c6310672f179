package sitemarkup

import (
	"regexp"
	"strings"
)

var (
	fenceStart    = regexp.MustCompile("^(?:(```+)([^`]*)|(~~~+)(.*))$")
	fenceLanguage = regexp.MustCompile(`^[\s{.]*([\w+#-]+)(?:[\s{}:,]|$)`)
	fenceTitle    = regexp.MustCompile(`\b(?:title|filename)=(?:"([^"]+)"|'([^']+)')`)

	// snippetInCode and shortcodeInCode match what a generator replaces even in code.
	snippetInCode   = regexp.MustCompile(`(?m)^\s*-+8<-+(?:\s.*)?$`)
	shortcodeInCode = regexp.MustCompile(`\{\{[<%]\s*\w.*`)
	// hugoEscapes removes the signs by which a page of Hugo shows a shortcode.
	hugoEscapes = strings.NewReplacer(
		"{{</*", "{{<", "*/>}}", ">}}", "{{%/*", "{{%", "*/%}}", "%}}")
	// indentedMark matches a line that is code only by accident, or in a block of an unknown kind.
	indentedMark = regexp.MustCompile(
		"^\\s*(?:\\{[%#]|\\[//\\]|\\{\\{[<%/]|\\{/\\*|<!--|!!! |:::|!\\[|```)")
)

// code returns what the site shows for a piece of code.
func (c *converter) code(text string) string {
	if snippetInCode.MatchString(text) && strings.Contains(text, `"`) {
		c.report(text)
	}
	if !c.Hugo {
		return text
	}
	text = c.withParameters(text)
	if shortcodeInCode.MatchString(text) {
		c.report(shortcodeInCode.FindString(text))
	}
	return hugoEscapes.Replace(text)
}

func (c *converter) indentedCode(line string) {
	if indentedMark.MatchString(line) {
		c.report(line)
	}
	c.writeLine(strings.Repeat(" ", indentOf(line)) + c.code(strings.TrimLeft(line, " \t")))
}

// fencedCode copies the block of code that begins in the current line.
func (c *converter) fencedCode(m []string, indent int) {
	fence, info := m[1]+m[3], strings.TrimSpace(m[2]+m[4])
	switch {
	case info == "mdx-code-block": // Docusaurus removes these fences
		c.mdxFence = fence
		return
	case fence == c.mdxFence && info == "":
		c.mdxFence = ""
		return
	}
	if title := fenceTitle.FindStringSubmatch(info); title != nil {
		c.title(escape(title[1] + title[2]))
	}
	c.writeLine(fence + submatch(fenceLanguage, info))
	defer c.writeLine(fence)
	start := c.unread
	for {
		_, next, more := strings.Cut(c.rest, "\n")
		line, depth := c.withoutMargins(firstLine(next))
		if !more || depth < len(c.blocks) && c.blocks[depth].quoted {
			c.unread = start
			c.report(m[0]) // without its end, it would show the comments that follow
			return
		}
		c.rest = next
		c.notePosition()
		line = unindent(line, indent)
		text := strings.TrimSpace(line)
		isFence := strings.HasPrefix(text, fence) && strings.Trim(text, fence[:1]) == ""
		if isFence && indentOf(line) < 4 {
			return
		}
		c.codeLine(line)
	}
}

// These marks of VitePress and Docusaurus only emphasise lines of code.
const (
	vitepressHighlight  = `\[!code (?:highlight|hl|focus|word:[^\]]+?)(?::\d+)?\]`
	docusaurusHighlight = `highlight-(?:next-line|start|end)`
)

var (
	highlightComment = regexp.MustCompile(`\s*(?://|#|--|;+|%+|\{?/\*|<!--)\s*` +
		`(?:(?:` + vitepressHighlight + `|` + docusaurusHighlight + `)\s*)+(?:\*/\}?|-->)?\s*$`)
	highlightInComment = regexp.MustCompile(` ?` + vitepressHighlight)
	// lineMark matches the other marks of VitePress, which say that a line is added, removed or wrong.
	lineMark = regexp.MustCompile(`\[!code [^\]]+\]`)
)

// codeLine writes a line of fenced code without the comments that highlight it.
func (c *converter) codeLine(line string) {
	shown := highlightInComment.ReplaceAllString(highlightComment.ReplaceAllString(line, ""), "")
	if lineMark.MatchString(shown) {
		c.report(lineMark.FindString(shown))
	}
	if shown == line || !isBlank(shown) {
		c.writeLine(c.code(shown))
	}
}

// codeUpToEnd writes the content of a tag as code.
func (c *converter) codeUpToEnd(t tag, language string) {
	lines := c.linesOf(c.readUpToEnd(t))
	text := strings.Trim(strings.TrimRight(strings.Join(lines, "\n"), " \t"), "\n")
	fence := "```"
	for strings.Contains(text, fence) {
		fence += "`"
	}
	c.endParagraph()
	c.writeLine(fence + submatch(fenceLanguage, language))
	for line := range strings.SplitSeq(text, "\n") {
		c.writeLine(c.code(line))
	}
	c.writeLine(fence)
}

var (
	backticks    = regexp.MustCompile("`+")
	paragraphEnd = regexp.MustCompile(`\n[ \t>]*(?:\n|[-+*|] |\d+\. |#+ |<!--|\{%|` + "```)")
)

// codeSpan copies code within a line, after its opening backticks.
func (c *converter) codeSpan(m []string) {
	for at := 0; ; {
		end := backticks.FindStringIndex(c.rest[at:])
		if end == nil || paragraphEnd.MatchString(c.rest[at:at+end[1]]) {
			c.write(escape(m[0]))
			return
		}
		at += end[1]
		if end[1]-end[0] == len(m[0]) {
			c.write(m[0] + c.code(strings.Join(c.linesOf(c.rest[:at]), " ")))
			c.rest = c.rest[at:]
			return
		}
	}
}

// submatch returns the first group of a pattern's match, or "".
func submatch(pattern *regexp.Regexp, text string) string {
	m := pattern.FindStringSubmatch(text)
	if m == nil {
		return ""
	}
	return m[1]
}
