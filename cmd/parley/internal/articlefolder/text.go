package articlefolder

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"unicode/utf8"

	"github.com/goccy/go-yaml"
	"golang.org/x/net/html/charset"
)

var lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n")

// decode returns a file as UTF-8 with line feeds. guessed is set if Windows-1252 was assumed.
func decode(data []byte) (text string, guessed bool, err error) {
	if !utf8.Valid(data) {
		encoding, name, marked := charset.DetermineEncoding(data, "")
		if name == "utf-8" {
			return "", false, errors.New("it mixes UTF-8 with another encoding; save it as UTF-8")
		}
		guessed = !marked && !strings.Contains(string(data), "charset=")
		data, err = encoding.NewDecoder().Bytes(data)
	}
	text = lineEnds.Replace(strings.TrimLeft(string(data), "\ufeff"))
	if err != nil || strings.Contains(text, "\x00") {
		return "", false, errors.New("it is not text in a known encoding; save it as UTF-8")
	}
	return text, guessed, nil
}

// frontMatter has the fields that are used, also by their names in Hugo and Jekyll.
type frontMatter struct {
	Title, Category, State string
	Language, Lang         string
	Draft                  bool
	Published              any // false, true or a date
	Questions              []string
}

// usedKey matches the name of a field of frontMatter, and the spaces after it.
const usedKey = `((?i)title|category|state|language|lang|draft|published|questions)[\t\pZ]*`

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

// cutFrontMatter returns the front matter of a file and the rest.
func cutFrontMatter(text string) (m frontMatter, rest string, _ error) {
	var fields string
	asYAML, asTOML := yamlMatter.FindStringSubmatch(text), tomlMatter.FindStringSubmatch(text)
	switch {
	case asTOML == nil && (asYAML == nil || asYAML[1] == "") && matterStart.MatchString(text):
		// As text, it would be shown to readers, and a draft would be published.
		return m, "", errors.New("its front matter needs one line of --- (or +++) above and one below")
	case asYAML != nil && (asYAML[1] == "" || yamlField.MatchString(asYAML[1])):
		fields, rest = asYAML[1], text[len(asYAML[0]):]
	case asTOML != nil: // its strings, lists and Booleans are written as in YAML
		top, _, _ := strings.Cut(asTOML[1], "\n[")
		for _, field := range tomlField.FindAllStringSubmatch(top, -1) {
			fields += field[1] + ": " + strings.ReplaceAll(field[2], "\n", "\n ") + "\n"
		}
		rest = text[len(asTOML[0]):]
	default:
		return m, text, nil
	}
	fields = typedKey.ReplaceAllStringFunc(fields, func(key string) string {
		return strings.ToLower(typedKey.ReplaceAllString(key, "$1: "))
	})
	// The line feed stands for the opening mark, so that an error has the line of the file.
	if err := yaml.Unmarshal([]byte("\n"+fields), &m); err != nil {
		return m, "", fmt.Errorf("its front matter is not valid: %s", yaml.FormatError(err, false, false))
	}
	return m, rest, nil
}
