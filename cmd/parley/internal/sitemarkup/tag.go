package sitemarkup

import (
	"cmp"
	"regexp"
	"strings"
)

const (
	htmlTag = `<(/?)([A-Za-z][\w.:-]*)(\s(?:[^<>"'{}]|"[^"]*"|'[^']*'|` + braces + `)*|/?)>`
	// templateTag matches {{< shortcode >}}, {% tag %} and {{ variable }}.
	templateTag = `\{\{[<%]((?s:.*?))[>%]\}\}|\{%-?((?s:.*?))-?%\}|\{\{[^{}]*\}\}`
)

// tag is a shortcode of Hugo, a tag of GitBook or Liquid, or an element of HTML or MDX.
type tag struct {
	text       string // as in the source
	name       string // in lower case
	closing    bool
	empty      bool              // it ends itself, as <br/> does
	attributes map[string]string // by their names in lower case
	arguments  []string          // the values without a name
	computed   map[string]bool   // the attributes whose values are programs
}

var attribute = regexp.MustCompile(`(?:([\w:@-]+)\s*=\s*)?` +
	"(?:\"((?:[^\"\\\\]|\\\\.)*)\"|'([^']*)'|`([^`]*)`|(" + braces + `)|([^\s,]+))`)

func (c *converter) parseTag(text, name, rest string) tag {
	t := tag{text: text, name: strings.ToLower(name)}
	t.attributes, t.computed = map[string]string{}, map[string]bool{}
	rest, t.empty = strings.CutSuffix(strings.TrimSpace(rest), "/")
	for _, m := range attribute.FindAllStringSubmatch(rest, -1) {
		key := strings.ToLower(m[1])
		value := strings.ReplaceAll(m[2], `\"`, `"`) + m[3] + m[4] + m[6]
		if m[5] != "" {
			constant, known := c.evaluate(m[5][1 : len(m[5])-1])
			value, t.computed[key] = constant, !known
			if !known {
				value = m[5]
			}
		}
		if key == "" {
			t.arguments = append(t.arguments, value)
		} else {
			t.attributes[key] = value
		}
	}
	return t
}

// get returns the first of some attributes that has a value. The name "0" is the first argument.
func (t tag) get(names string) string {
	for name := range strings.FieldsSeq(names) {
		if name == "0" && len(t.arguments) > 0 {
			return t.arguments[0]
		}
		if t.attributes[name] != "" {
			return t.attributes[name]
		}
	}
	return ""
}

// readUpToEnd reads the content of a tag and its closing tag, and returns the content. If the tag
// is not closed, that is the rest of the page.
func (c *converter) readUpToEnd(t tag) string {
	if t.empty {
		return ""
	}
	name := regexp.QuoteMeta(t.name)
	pattern := `\{\{[<%]\s*(/?)\s*` + name + `(?:\s[^}]*)?[>%]\}\}|` +
		`\{%-?\s*(end)?` + name + `\b.*?%\}`
	if t.text[0] == '<' {
		pattern = `<(/?)()` + name + `(?:\s[^>]*)?>`
	}
	tags := regexp.MustCompile(`(?i)` + pattern)
	depth := 1
	for _, at := range tags.FindAllStringSubmatchIndex(c.rest, -1) {
		if at[3] > at[2] || at[5] > at[4] {
			depth--
		} else {
			depth++
		}
		if depth == 0 {
			content := c.rest[:at[0]]
			c.rest = c.rest[at[1]:]
			return content
		}
	}
	c.report(t.text)
	content := c.rest
	c.rest = ""
	return content
}

var (
	templateName = regexp.MustCompile(`(?s)^\s*(/|end)?\s*([\w./@-]*[\w])(.*)`)
	endRaw       = regexp.MustCompile(`^\{%-?\s*endraw\b`)
	// reference matches what generators replace with the address of a page or a file.
	reference = regexp.MustCompile(`\{\{[<%]\s*(?i:(?:rel)?ref)\s+(?:path=)?["'` + "`" + `]?(.*?)` +
		"[\"'`]?" + `\s*/?[>%]\}\}|\{%\s*link\s+(\S+)\s*%\}|\{\{\s*site\.baseurl\s*\}\}|` +
		`\{\{\s*["']([^"']*)["']\s*\|\s*(?:relative_url|absolute_url|url)\s*\}\}`)
	templateStart = regexp.MustCompile(`\{[{%].*`)
)

// address replaces the references in a value, and reports other marks.
func (c *converter) address(value string) string {
	value = reference.ReplaceAllString(c.withParameters(value), "$1$2$3")
	if templateStart.MatchString(value) && !c.raw {
		c.report(templateStart.FindString(value))
	}
	return value
}

var parameter = regexp.MustCompile(`\{\{[<%]\s*param\s+"?([\w.-]+)"?\s*[>%]\}\}`)

// withParameters replaces the parameters of Hugo whose values are known.
func (c *converter) withParameters(text string) string {
	return parameter.ReplaceAllStringFunc(text, func(mark string) string {
		return cmp.Or(c.Parameter(submatch(parameter, mark)), mark)
	})
}

// template converts a match of templateTag.
func (c *converter) template(m []string) {
	parts := templateName.FindStringSubmatch(m[1] + m[2])
	if parts == nil || strings.HasPrefix(strings.TrimSpace(m[1]), "/*") {
		c.keep(m[0])
		return
	}
	t := c.parseTag(m[0], parts[2], parts[3])
	t.closing = parts[1] != ""
	switch {
	case t.name == "raw":
		c.raw = !t.closing
	case t.name == "comment" && !t.closing:
		c.readUpToEnd(t)
	case isOneOf(t.name, "ref relref"):
		c.link([]string{"", escape(t.get("path 0")), "<" + t.get("path 0") + ">", "mention"})
	case t.name == "param" && c.Parameter(t.get("0")) != "":
		c.write(escape(c.Parameter(t.get("0"))))
	case t.name == "icon" && t.get("name 0") != "":
		c.icon(t.get("name 0"))
	case t.name == "highlight" && !t.closing:
		c.codeUpToEnd(t, t.get("0"))
	case t.name == "include" && len(t.arguments)+len(t.attributes) == 1:
		c.include(t.text, t.get("file 0"))
	case !c.component(t):
		c.keep(t.text)
	}
}
