package articlefolder

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"regexp"
	"strings"

	"github.com/goccy/go-yaml"
)

// frontMatter has the fields that are used, also by their names in Hugo and Jekyll.
type frontMatter struct {
	Title, Category, State string
	Language, Lang         string
	Questions              []string

	all fieldValues
}

// fieldValues has the plain values of front matter, by names in lower case such as "build.list".
type fieldValues map[string]string

// usedKey matches the name of a field of frontMatter, and the spaces after it.
const usedKey = `((?i)title|category|state|language|lang|draft|published|questions|` +
	`hidden|unlisted)[\t\pZ]*`

var (
	yamlMatter = regexp.MustCompile(`(?s)^\s*---[ \t]*\n(.*?\n)??(?:---|\.\.\.)[ \t]*(?:\n|$)`)
	yamlField  = regexp.MustCompile(`(?m)^\s*[\w-]+\s*:`)
	tomlMatter = regexp.MustCompile(`(?s)^\s*\+\+\+[ \t]*\n(.*?)\n\+\+\+[ \t]*(?:\n|$)`)
	tomlField  = regexp.MustCompile(`(?m)^[\t\pZ]*` + usedKey + `=[\t\pZ]*(\[(?s:.*?)\]` +
		`[ \t]*(?:#.*)?|.+)$`)

	// typedKey matches a key also with capitals, and with any or no space after its colon.
	typedKey = regexp.MustCompile(`(?m)^` + usedKey + `:[\t\pZ]*`)
	// matterStart matches the beginning of front matter, even if its marks are wrong.
	matterStart = regexp.MustCompile(`^\s*(?:(?:---+|\+\+\+)\s*\n)+(?:[\w-]+ *[:=].*\n)*?` +
		usedKey + `[:=]`)
)

// jsonMatter matches the front matter that Hugo also accepts.
var jsonMatter = regexp.MustCompile(`(?s)^\s*(\{\s*"\w+"\s*:(?:[^\n]*|.*?\n)\})[ \t]*(?:\n|$)`)

// cutFrontMatter returns the front matter of a file and the rest.
func cutFrontMatter(text string) (m frontMatter, rest string, _ error) {
	var fields string
	values := fieldValues{}
	asYAML, asTOML := yamlMatter.FindStringSubmatch(text), tomlMatter.FindStringSubmatch(text)
	switch {
	case asTOML == nil && (asYAML == nil || asYAML[1] == "") && matterStart.MatchString(text):
		// As text, it would be shown to readers, and a draft would be published.
		return m, "", errors.New(
			"its front matter needs one line of --- (or +++) above and one below")
	case asYAML != nil && (asYAML[1] == "" || yamlField.MatchString(asYAML[1])):
		fields, rest = asYAML[1], text[len(asYAML[0]):]
	case asTOML != nil: // its strings, lists and Booleans are written as in YAML
		top, _, _ := strings.Cut(asTOML[1], "\n[")
		for _, field := range tomlField.FindAllStringSubmatch(top, -1) {
			fields += field[1] + ": " + strings.ReplaceAll(field[2], "\n", "\n ") + "\n"
		}
		rest = text[len(asTOML[0]):]
		values.addTOML(asTOML[1])
	case jsonMatter.MatchString(text):
		asJSON := jsonMatter.FindStringSubmatch(text)
		fields, rest = asJSON[1], text[len(asJSON[0]):]
	default:
		return m, text, nil
	}
	fields = typedKey.ReplaceAllStringFunc(fields, func(key string) string {
		return strings.ToLower(typedKey.ReplaceAllString(key, "$1: "))
	})
	// The line feed stands for the opening mark, so that an error has the line of the file.
	data := []byte("\n" + fields)
	var all any
	if err := cmp.Or(yaml.Unmarshal(data, &m), yaml.Unmarshal(data, &all)); err != nil {
		why := yaml.FormatError(err, false, false)
		return m, "", fmt.Errorf("its front matter is not valid: %s", why)
	}
	values.add("", all, 0)
	m.all = values
	return m, rest, nil
}

// add notes a value of YAML. Its name is "" or ends with a dot.
func (v fieldValues) add(name string, value any, depth int) {
	const maxDepth = 4 // aliases can make a short text a large tree
	if depth > maxDepth {
		return
	}
	switch value := value.(type) {
	case nil:
	case map[string]any:
		for key, field := range value {
			v.add(name+strings.ToLower(key)+".", field, depth+1)
		}
	case []any:
		for _, item := range value {
			v.add(name, item, depth+1)
		}
	default:
		v[strings.TrimSuffix(name, ".")] = fmt.Sprint(value)
	}
}

var (
	tomlTable = regexp.MustCompile(`^\s*\[+([\w.]+)\]`)
	tomlValue = regexp.MustCompile(
		`([\w.]+)[\t\pZ]*=[\t\pZ]*(?:"([^"]*)"|'([^']*)'|(\{|[^\s,}#]+))`)
)

// addTOML notes the values that have one line.
func (v fieldValues) addTOML(text string) {
	table := ""
	for line := range strings.Lines(text) {
		if header := tomlTable.FindStringSubmatch(line); header != nil {
			table = header[1] + "."
		}
		if strings.HasPrefix(strings.TrimSpace(line), "#") {
			continue
		}
		prefix := table
		for _, field := range tomlValue.FindAllStringSubmatch(line, -1) {
			v[strings.ToLower(prefix+field[1])] = field[2] + field[3] + field[4]
			if field[4] == "{" {
				prefix += field[1] + "."
			}
		}
	}
}

// parameter returns the value that Hugo's shortcode "param" shows, or "". Only front matter
// is read, so a parameter of the site's configuration is unknown.
func (c *conversion) parameter(name string) string {
	f := c.folder
	name = strings.ToLower(name)
	value := cmp.Or(f.matters[c.file].all[name], f.matters[c.file].all["params."+name])
	for dir := path.Dir(c.file); value == ""; dir = path.Dir(dir) {
		section := f.matters[path.Join(dir, "_index.md")].all
		value = cmp.Or(section["cascade."+name], section["cascade.params."+name])
		if dir == "." {
			break
		}
	}
	return value
}
