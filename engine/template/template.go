// Package template renders automatic texts: it chooses the version in the customer's language and fills in variables.
package template

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"parley/engine/locale"
)

// Values are the values of the variables.
type Values struct {
	Language                                     string // of the customer, such as de-AT
	Customer, Email, Agent, Queue, Inbox, Number string
}

var (
	variable = regexp.MustCompile(`\{\{\s*([\w.]+)\s*(?:\|([^{}]*))?\}\}`) // as in canned responses
	heading  = regexp.MustCompile(`(?m)^[ \t]*\[([a-z]{2,3}(?:-[A-Za-z0-9]{2,8})*)\][ \t]*\r?$`)
)

func (v *Values) of(name string) (value string, known bool) {
	switch strings.ToLower(name) {
	case "customer.name":
		return fullName(v.Customer), true
	case "customer.first_name":
		return givenName(v.Customer), true
	case "customer.email":
		return v.Email, true
	case "agent.name":
		return v.Agent, true
	case "queue.name":
		return v.Queue, true
	case "inbox.name":
		return v.Inbox, true
	case "conversation.number":
		return v.Number, true
	}
	return "", false
}

// Plain reports whether a text has neither variables nor versions, so that Render returns it unchanged.
func Plain(text string) bool { return !strings.ContainsAny(text, "{[") }

// Render returns the version of a text for the customer, with its variables filled in as by Fill.
func Render(text string, v Values) string {
	if Plain(text) {
		return text
	}
	return Fill(version(text, v.Language), v, func(value string) string { return value })
}

// Fill replaces each variable of a text by what escape returns for its value. A variable that has no value or does
// not exist becomes its fallback, or nothing, so that no customer reads it.
func Fill(text string, v Values, escape func(value string) string) string {
	return variable.ReplaceAllStringFunc(text, func(all string) string {
		m := variable.FindStringSubmatch(all)
		value, _ := v.of(m[1])
		return escape(cmp.Or(value, strings.TrimSpace(m[2])))
	})
}

// version returns the part of a text that follows the line with the best language, such as [de].
// Without one it returns the default, which is the part before the first such line, or the first
// version if the default is empty.
func version(text, language string) string {
	headings := heading.FindAllStringSubmatchIndex(text, -1)
	if headings == nil {
		return text
	}
	tags := make([]string, len(headings))
	for i, h := range headings {
		tags[i] = text[h[2]:h[3]]
	}
	fallback := strings.TrimSpace(text[:headings[0][0]])
	i := bestVersion(tags, language)
	if i < 0 && fallback != "" {
		return fallback
	}
	i, end := max(i, 0), len(text)
	if i+1 < len(headings) {
		end = headings[i+1][0]
	}
	return strings.TrimSpace(text[headings[i][1]:end])
}

// bestVersion returns the index of the tag for a customer's language, or -1. Versions for other
// regions do not count: beside a German default, [de-CH] may name prices for Switzerland.
func bestVersion(tags []string, language string) int {
	var candidates []string
	for i, tag := range tags {
		if strings.EqualFold(tag, language) {
			return i
		}
		if !locale.OtherRegion(tag, language) {
			candidates = append(candidates, tag)
		}
	}
	best, ok := locale.Match(candidates, language)
	if !ok { // a version that names no script, such as [zh], is for all of them
		best = locale.Base(language)
	}
	return slices.Index(tags, best)
}

// Languages returns the languages for which Render gives all versions of a text: "" for the default, and the code of each other version.
func Languages(text string) []string {
	all := []string{""}
	for _, m := range heading.FindAllStringSubmatch(text, -1) {
		all = append(all, m[1])
	}
	return all
}

// Other returns the first variable of a text that is not one of the names, or "".
func Other(text string, names ...string) string {
	for _, m := range variable.FindAllStringSubmatch(text, -1) {
		if !slices.Contains(names, strings.ToLower(m[1])) {
			return m[1]
		}
	}
	return ""
}

// Since returns the cluster version from which all nodes fill in the variables of a text; 0 = every version does.
func Since(text string) uint32 {
	for _, m := range variable.FindAllStringSubmatch(text, -1) {
		if strings.EqualFold(m[1], "inbox.name") {
			return 5
		}
	}
	return 0
}

// Unknown returns the first variable of a text that does not exist, or "".
func Unknown(text string) string {
	for _, m := range variable.FindAllStringSubmatch(text, -1) {
		if _, known := new(Values).of(m[1]); !known {
			return m[1]
		}
	}
	return ""
}
