package articlefolder

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// orderPrefix matches "01-" and "2. ", but not the number of "30-day-returns".
var orderPrefix = regexp.MustCompile(`^(0\d+[-_. ]+|\d+(_|\. | - ))`)

// readable turns the name of a file or folder into a title.
func readable(name string) string {
	name = norm.NFC.String(cmp.Or(orderPrefix.ReplaceAllString(name, ""), name))
	if !strings.Contains(name, " ") {
		name = strings.NewReplacer("-", " ", "_", " ").Replace(name)
	}
	name = strings.TrimSpace(name)
	if name == "" || name != strings.ToLower(name) {
		return name
	}
	first, size := utf8.DecodeRuneInString(name)
	return string(unicode.ToTitle(first)) + name[size:]
}

// categoryOf names the subfolders of a file. Categories are flat, so their names are joined.
func categoryOf(file string) string {
	var names []string
	for dir := path.Dir(file); dir != "."; dir = path.Dir(dir) {
		names = append(names, readable(path.Base(dir)))
	}
	slices.Reverse(names)
	return strings.Join(names, " / ")
}
