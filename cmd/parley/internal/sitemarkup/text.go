package sitemarkup

import (
	"regexp"
)

// rule converts a mark within a line. convert gets the groups of the pattern, after the mark has
// been read.
type rule struct {
	pattern *regexp.Regexp
	convert func(c *converter, m []string)
}

// rules has the rules by the first byte of their marks. The first one that matches applies.
var rules = map[byte][]rule{}

func init() { // a variable's initializer could not name methods that use the variable
	add := func(first byte, pattern string, convert func(*converter, []string)) {
		anchored := regexp.MustCompile(`^(?:` + pattern + `)`)
		rules[first] = append(rules[first], rule{anchored, convert})
	}
	same := func(c *converter, m []string) { c.write(m[0]) }
	drop := func(*converter, []string) {}
	unknown := func(c *converter, m []string) { c.keep(m[0]) }
	within := func(name string) func(*converter, []string) {
		return func(c *converter, m []string) {
			c.writeTag("<" + name + ">")
			c.convertText(m[1])
			c.write("</" + name + ">")
		}
	}

	add('\\', `\\\{#([\w-]+)\\?\}`, func(c *converter, m []string) { c.writeTag(anchor(m[1])) })
	add('\\', `\\&#xNAN;`, drop)
	add('\\', `\\(&gt;)`, func(c *converter, m []string) { c.write(m[1]) })
	add('\\', `(?:\\\*){4}`, (*converter).emptyBold)
	add('\\', `\\\*\\\*(\pL[^*\\\n]* | \pL[^*\\\n]*\pL)\\\*\\\*`, (*converter).strong)
	add('\\', `\\.`, same)
	add('`', "`+", (*converter).codeSpan)
	add('h', "https?://[^\\s<>{}`()\\[\\]|*\\\\]+", same)
	add('[', `\[([^\[\]\n]*)\]\((<[^>\n]*>|[^\s()]*)( "mention")?\)`, (*converter).link)
	add(']', `\]\((<[^>\n]*>|(?:[^\s(){}]|\{\{.*?\}\}|\{%.*?%\})+| *[^()"'{}\n]+\.\w+)`+
		`(\)| +["'])`, (*converter).destination)

	add('&', `&#xNAN;`, drop) // GitBook writes it after a line break

	add('<', `<i class="fa-[^"]*">:([\w-]+):</i>`, func(c *converter, m []string) { c.icon(m[1]) })
	add('<', `<!--(?s:.*?)-->`, drop)
	add('<', `<!--(?s:.*)`, (*converter).unendedComment)
	add('<', `<(?:https?://|mailto:|tel:|[\w.+-]+@)[^\s<>{]*>`, same)
	add('<', htmlTag, (*converter).element)
	add('<', `</?>`, drop)
	add('<', `<[A-Za-z][\w.]*\s+[\w-]+=|<%|<\?`, unknown)

	add('{', `\{\s*/\*\s*#([\w-]+)\s*\*/\s*\}`, (*converter).headingID)
	add('{', `\{\s*/\*(?s:.*?)\*/\s*\}|\{\{-? ?/\*(?s:.*?)\*/ ?-?\}\}`, drop)
	add('{', `\{%-?\s*#(?s:.*?)%\}|\{>>(?s:.*?)<<\}|\{::comment\}(?s:.*?)\{:/(?:comment)?\}`, drop)
	add('{', `\{#[^\s{}#]+(?: +[.\w][^\s{}#]*)* *\}`, (*converter).braced)
	add('{', `\{#(?s:.*?)#\}`, drop)
	add('{', `(?:\{/\*|\{#\s|\{::comment\})(?s:.*)`, (*converter).unendedComment)
	add('{', `\{! *([^!\s]+) *!\}`, func(c *converter, m []string) { c.include(m[0], m[1]) })
	add('{', templateTag, (*converter).template)
	add('{', `\{\{|\{%|\{(?:\+\+|--|~~|==|!).*`, unknown)
	add('{', braces, (*converter).braced)

	add('*', `\*\*\*\*+`, same)
	add('*', `\*\*([^*\n`+"`"+`<\[\]|]+)\*\*`, (*converter).bold)
	add('*', `\*\*`, (*converter).boldMark)
	add(':', `:::+[ \t]*(?m:$)`, func(c *converter, _ []string) { c.close(":") })
	add(':', `:((?:[a-z0-9_+-]|\\_)+):`, (*converter).emoji)
	add('+', `\+\+((?:[\w-]+|"[^"\n]+")(?:\+(?:[\w-]+|"[^"\n]+"))*)\+\+`,
		outsideWords((*converter).keys))
	add('=', `==([^\s=](?:[^=\n]*[^\s=])?)==`, outsideWords(within("strong")))
	add('^', `\^\^([^\s^][^^\n]*)\^\^`, outsideWords(within("u")))
	add('^', `\^(\d+)\^`, within("sup"))
	add('~', `~~`, same)
	add('~', `~(\d+)~`, within("sub"))
	add('$', `\$\$(?:[ \t]*(?m:$)|[^$\n]*[\\^_=][^$\n]*\$\$)`, outsideWords(unknown))
	add('%', `%%(?s:.+?)%%`, outsideWords(unknown))
}

// readText converts the rest of the line.
func (c *converter) readText() {
	for c.rest != "" && c.rest[0] != '\n' {
		c.notePosition()
		if c.applyRule() {
			continue
		}
		end := 1
		for end < len(c.rest) && c.rest[end] != '\n' && rules[c.rest[end]] == nil {
			end++
		}
		c.write(c.rest[:end])
		c.rest = c.rest[end:]
	}
}

func (c *converter) applyRule() bool {
	if c.raw && c.rest[0] == '{' && !endRaw.MatchString(c.rest) {
		return false
	}
	for _, r := range rules[c.rest[0]] {
		m := r.pattern.FindStringSubmatch(c.rest)
		if m != nil {
			c.marked = c.rest
			c.rest = c.rest[len(m[0]):]
			r.convert(c, m)
			return true
		}
	}
	return false
}

// keepFirst writes the first bytes of the current mark as they are, and goes on after them.
func (c *converter) keepFirst(n int) {
	c.write(c.marked[:n])
	c.rest = c.marked[n:]
}

var (
	wordStart = regexp.MustCompile(`^[\pL\pN:]`)
	wordEnd   = regexp.MustCompile(`[\pL\pN]$`)
)

// outsideWords applies a rule only to a mark that does not follow a letter or digit.
func outsideWords(convert func(*converter, []string)) func(*converter, []string) {
	return func(c *converter, m []string) {
		if wordEnd.MatchString(c.lineEnd()) {
			c.keepFirst(1)
			return
		}
		convert(c, m)
	}
}

func (c *converter) unendedComment(m []string) { c.report(m[0]) }

func anchor(id string) string { return `<a id="` + id + `"></a>` }

// headingID converts {/* #costs */}, which is a comment unless it ends a line of text.
func (c *converter) headingID(m []string) {
	if c.inLine {
		c.write(anchor(m[1]))
	}
}
