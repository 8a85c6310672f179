package articlefolder

import (
	"cmp"
	"maps"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// numberPrefix matches a number that may be a position or a part of the title.
var numberPrefix = regexp.MustCompile(`^(\d+)(?:[-_.) ]+(\D)|-(\d+-\pL))`)

// findNumbered returns the files and folders whose names begin with their position in a series,
// such as 1, 2, 4 or 10, 20, 30. The number of "30-day-returns" or "404-errors" is in none.
func findNumbered(files []string) map[string]bool {
	folders := map[string]map[int][]string{} // the paths in each folder, by number
	for _, file := range files {
		for entry := file; entry != "."; entry = path.Dir(entry) {
			match := numberPrefix.FindStringSubmatch(path.Base(entry))
			if match == nil {
				continue
			}
			dir := path.Dir(entry)
			if folders[dir] == nil {
				folders[dir] = map[int][]string{}
			}
			number, _ := strconv.Atoi(match[1]) // too many digits give the largest number
			folders[dir][number] = append(folders[dir][number], entry)
		}
	}
	numbered := map[string]bool{}
	for _, entries := range folders {
		for _, number := range series(slices.Sorted(maps.Keys(entries))) {
			for _, entry := range entries[number] {
				numbered[entry] = true
			}
		}
	}
	return numbered
}

// series returns those of some ascending numbers that count from 0, 1 or 10 in steps of up to 10.
func series(numbers []int) []int {
	if numbers[0] > 1 && (numbers[0] != 10 || !slices.Contains(numbers, 20)) {
		return nil
	}
	end := 1
	for end < len(numbers) && numbers[end]-numbers[end-1] <= 10 {
		end++
	}
	if end == 1 {
		return nil
	}
	return numbers[:end]
}

// orderPrefix matches "01-" and "2. ", but not the number of "30-day-returns".
var orderPrefix = regexp.MustCompile(`^(0\d+[-_. ]+|\d+(_|\. | - ))`)

// readable turns the name of a file or folder into a title. numbered is from findNumbered.
func readable(name string, numbered bool) string {
	words := orderPrefix.ReplaceAllString(name, "")
	if numbered && words == name {
		words = numberPrefix.ReplaceAllString(name, "$2$3")
	}
	name = norm.NFC.String(cmp.Or(words, name))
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
func (f *Folder) categoryOf(file string) string {
	var names []string
	for dir := path.Dir(file); dir != "."; dir = path.Dir(dir) {
		names = append(names, readable(path.Base(dir), f.numbered[dir]))
	}
	slices.Reverse(names)
	return strings.Join(names, " / ")
}
