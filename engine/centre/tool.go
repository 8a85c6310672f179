package centre

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// ToolsSince is the cluster version from which an assistant can have tools.
const ToolsSince = 6

// MaxTools is how many tools an assistant can have.
const MaxTools = 20

var toolName = regexp.MustCompile(`^[A-Za-z0-9_-]{1,64}$`)

// IsToolName reports whether OpenAI accepts a name for a function.
func IsToolName(name string) bool { return toolName.MatchString(name) }

// Tool returns the tool with a name, or nil.
func (a *Assistant) Tool(name string) *Tool {
	i := slices.IndexFunc(a.GetTools(), func(t *Tool) bool { return t.Name == name })
	if i < 0 {
		return nil
	}
	return a.Tools[i]
}

// Title returns what customers read for the tool: the title of its schema, or else its name.
func (t *Tool) Title() string {
	var schema struct{ Title string }
	_ = json.Unmarshal([]byte(t.Parameters), &schema) // the name serves for any other schema
	return titleOrName(schema.Title, t.Name)
}

// ParameterTitle returns what customers read for a parameter, as Title does.
func (t *Tool) ParameterTitle(name string) string {
	return titleOrName(t.ParameterTitles()[name], name)
}

// ParameterTitles returns the ParameterTitle of each property of the schema, by its name.
func (t *Tool) ParameterTitles() map[string]string {
	var schema struct {
		Properties map[string]struct{ Title string }
	}
	_ = json.Unmarshal([]byte(t.Parameters), &schema) // a property may be true in place of a schema
	titles := map[string]string{}
	for name, property := range schema.Properties {
		titles[name] = titleOrName(property.Title, name)
	}
	return titles
}

func titleOrName(title, name string) string {
	title = strings.Join(strings.Fields(title), " ")
	if title != "" || name == "" {
		return title
	}
	first, size := utf8.DecodeRuneInString(name)
	return string(unicode.ToUpper(first)) + strings.ReplaceAll(name[size:], "_", " ")
}
