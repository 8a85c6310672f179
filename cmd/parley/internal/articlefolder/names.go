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

// notionID matches what Notion adds to the names of its files and folders.
var notionID = regexp.MustCompile(`[ -][0-9a-f]{32}$`)

// notionExport matches the folders that Notion puts around the pages of an export.
var notionExport = regexp.MustCompile(`Export-[0-9a-f-]{36}(-Part-\d+)?$|^Private & Shared$`)

// readable turns the name of a file or folder into a title.
func readable(name string) string {
	name = notionID.ReplaceAllString(name, "")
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

// categoryOf names the subfolders of a file, except those of its language.
// Categories are flat, so their names are joined.
func (f *Folder) categoryOf(file string) string {
	_, page := f.languageOf(file)
	dir := path.Dir(page)
	if f.isBundle(file) {
		dir = path.Dir(dir)
	}
	var names []string
	for ; dir != "."; dir = path.Dir(dir) {
		if !notionExport.MatchString(path.Base(dir)) {
			names = append(names, readable(path.Base(dir)))
		}
	}
	slices.Reverse(names)
	return strings.Join(names, " / ")
}

// indexName matches the page of a folder, also with a language: index.de.md.
var indexName = regexp.MustCompile(`(?i)(?:^|/)(?:_?index|readme)(?:\.[a-z]{2}(?:-\w+)?)?\.\w+$`)

// isBundle reports whether a folder only keeps one page and its pictures together.
func (f *Folder) isBundle(file string) bool {
	section := strings.HasPrefix(path.Base(file), "_")
	return indexName.MatchString(file) && !section && f.below[path.Dir(file)] == 0
}

// nameOf returns the name of a file without its type, or that of the folder whose page it is.
func nameOf(file string) string {
	if indexName.MatchString(file) && path.Dir(file) != "." {
		return path.Base(path.Dir(file))
	}
	return strings.TrimSuffix(path.Base(file), path.Ext(file))
}
