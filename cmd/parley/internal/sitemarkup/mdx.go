package sitemarkup

import (
	"regexp"
	"strings"
)

// braces matches an expression of JavaScript with up to four levels of braces.
const braces = `\{(?:[^{}]|\{(?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*\})*\}`

var (
	importStatement = regexp.MustCompile(`^import\s+(?:(\w*)[\s,]*(?:\{[^{}]*\}|\* as \w+)?\s*` +
		`from\s*)?['"]([^'"\n]+)['"](?:;[ \t]*(?://.*)?|[ \t]*(?://.*)?(?m:$))`)
	exportStatement = regexp.MustCompile(`^export (?:(?:const|let|var) \w+ *=|function \w+ *\()`)

	stringValue = regexp.MustCompile(
		"^\\s*(?:'([^']*)'|\"([^\"]*)\"|`([^`$]*)`|(\\d+|true|false))\\s*$")
	fileValue = regexp.MustCompile(`^\s*(?:useBaseUrl|require)\(([^()]*)\)(?:\.default)?\s*$`)
	// lightValue matches the first of the sources of a ThemedImage.
	lightValue = regexp.MustCompile(`\blight: *([^,}\n]+)`)
)

// readModuleStatement skips an import or export of MDX, and reports whether there is one.
func (c *converter) readModuleStatement() bool {
	m := importStatement.FindStringSubmatch(c.rest)
	if m != nil {
		c.imports[m[1]] = m[2]
		c.MDX = true
		c.rest = c.rest[len(m[0]):]
		if !c.readModuleStatement() {
			c.readText()
		}
		return true
	}
	if !exportStatement.MatchString(c.rest) {
		return false
	}
	c.MDX = true
	depth := 0
	for i, r := range c.rest {
		switch {
		case strings.ContainsRune("({[", r):
			depth++
		case strings.ContainsRune(")}]", r):
			depth--
		case depth <= 0 && strings.HasPrefix(c.rest[i:], "\n\n"):
			c.rest = c.rest[i:]
			return true
		}
	}
	if depth > 0 {
		c.report(c.rest)
	}
	c.rest = ""
	return true
}

// evaluate returns the value of an expression without its braces, if it is a constant or a file.
func (c *converter) evaluate(expression string) (value string, ok bool) {
	if light := submatch(lightValue, expression); light != "" {
		expression = light
	}
	if file := submatch(fileValue, expression); file != "" {
		expression = file
	}
	m := stringValue.FindStringSubmatch(expression)
	if m != nil {
		return m[1] + m[2] + m[3] + m[4], true
	}
	value, ok = c.imports[strings.TrimSpace(expression)]
	return value, ok
}

var (
	// attributeList matches the braces of {.wide}, {#costs} and {: target="_blank"}.
	attributeList = regexp.MustCompile(`^\{:?(?:\s*(?:[.#][^\s{}]+|download\b|` +
		`[\w-]+ ?= ?(?:"[^"]*"|'[^']*'|[^\s{}]+)),?)+\s*\}$`)
	attributeID     = regexp.MustCompile(`(?:^\{:?|\s)#([^\s{}"]+)`)
	hidingAttribute = regexp.MustCompile(`\bhidden\b|display: *none`)
	pageVariable    = regexp.MustCompile(`^\{(?::|\s*(?:props|frontMatter)\.)`)
)

// braced converts a list of attributes or an expression. Other braces are text.
func (c *converter) braced(m []string) {
	value, constant := c.evaluate(m[0][1 : len(m[0])-1])
	attached := !c.inLine || isBlank(firstLine(c.rest)) || strings.ContainsAny(m[0][1:2], ":.# ") ||
		strings.LastIndexAny(c.lineEnd(), ")]*`>") == len(c.lineEnd())-1
	switch {
	case attributeList.MatchString(m[0]) && hidingAttribute.MatchString(m[0]):
		c.keep(m[0])
	case attributeList.MatchString(m[0]) && attached:
		if id := submatch(attributeID, m[0]); id != "" {
			c.writeTag(anchor(id))
		}
	case constant && (c.MDX || value == " "):
		c.write(escape(value))
	default:
		if c.MDX && m[0] != "{}" || pageVariable.MatchString(m[0]) {
			c.report(m[0])
		}
		c.keepFirst(1)
	}
}
