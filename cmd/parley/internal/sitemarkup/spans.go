package sitemarkup

import (
	"cmp"
	"regexp"
	"strings"

	"github.com/yuin/goldmark-emoji/v2/definition"
)

// boldMark copies the start or end of bold text.
func (c *converter) boldMark([]string) {
	c.inBold = !c.inBold
	c.keepFirst(2)
}

// bold converts plain bold text. Unlike CommonMark, most generators accept "**Note: **text".
func (c *converter) bold(m []string) {
	text := strings.TrimSpace(m[1])
	if c.inBold || strings.HasSuffix(c.lineEnd(), "*") || strings.HasSuffix(text, `\`) ||
		m[1] == " "+text+" " {
		c.boldMark(m)
		return
	}
	c.strong(m)
}

var markEnd = regexp.MustCompile(`(?:[)\[]|</strong>)$`)

// emptyBold leaves out the escaped marks that GitBook has left beside a link or bold text.
func (c *converter) emptyBold(m []string) {
	if !markEnd.MatchString(c.lineEnd()) && !strings.HasPrefix(c.rest, "[") {
		c.write(m[0])
	}
}

// strong writes bold text. A first slash or dot stays outside, because an article shows the
// marks of "**/" and "**." as a pattern of files.
func (c *converter) strong(m []string) {
	text := strings.TrimLeft(strings.TrimSpace(m[1]), "/.")
	if text == "" {
		c.write(m[1])
		return
	}
	before, after, _ := strings.Cut(m[1], text)
	c.write(before)
	c.writeTag("<strong>")
	c.convertText(text)
	c.write("</strong>" + after)
}

// keys converts ++ctrl+s++.
func (c *converter) keys(m []string) {
	names := strings.Split(m[1], "+")
	for i, name := range names {
		names[i] = capitalize(strings.Trim(name, `"`))
	}
	c.writeTag("<kbd>" + strings.Join(names, "+") + "</kbd>")
}

var (
	iconName = regexp.MustCompile(
		`^(?:material|octicons|simple|lucide|fontawesome-[a-z]+)-(.+?)` +
			`(?:-outline|-fill)?(?:-\d\d)?$`)
	// labelStart and label match the text around an icon that only decorates a label.
	labelStart = regexp.MustCompile(`(?:^|[-+.#\[|]|<(?:t[dh]|h\d|p|strong|a)\b[^>]*>|^\*+)\s*$`)
	label      = regexp.MustCompile(`^(?:\{[^{}]*\})?[ \t]*[^\s|\]{]`)
)

// emojiName matches a name that is no time of day and no part of an address.
var emojiName = regexp.MustCompile(`^[a-z][a-z_-]{3,}$`)

// emoji converts :tada:, and the icons of MkDocs.
func (c *converter) emoji(m []string) {
	name := strings.ReplaceAll(m[1], `\`, "")
	emoji, known := definition.Github().Get(name)
	switch {
	case iconName.MatchString(name):
		c.icon(submatch(iconName, name))
	case wordEnd.MatchString(c.lineEnd()) || strings.HasSuffix(c.lineEnd(), ":"):
		c.keepFirst(1)
	case known && emoji.IsUnicode():
		c.write(string(emoji.Unicode))
	default:
		if emojiName.MatchString(name) && !wordStart.MatchString(c.rest) {
			c.report(m[0])
		}
		c.keepFirst(1)
	}
}

// icon leaves out an icon before a label. Elsewhere it has a meaning, and becomes its name.
func (c *converter) icon(name string) {
	switch {
	case strings.HasPrefix(name, "check") && !strings.Contains(name, "blank"):
		c.write("✓")
	case isOneOf(name, "close close-thick close-circle x x-circle xmark"):
		c.write("✗")
	case !labelStart.MatchString(c.lineEnd()) || !label.MatchString(c.rest):
		c.write("(" + escape(strings.ReplaceAll(name, "-", " ")) + ")")
	}
}

// link gives a link of GitBook the title of its target. The source has the name of the file.
func (c *converter) link(m []string) {
	if m[3] == "" && c.parent().name != "content-ref" {
		c.keepFirst(1)
		return
	}
	c.write("[" + cmp.Or(escape(c.Title(strings.Trim(m[2], "<>"))), m[1]) + "](" + m[2] + ")")
}

// destination converts the address of a link or picture, which may have spaces and shortcodes.
func (c *converter) destination(m []string) {
	c.write("](<" + strings.Trim(c.address(m[1]), "<> ") + ">" + m[2])
}
