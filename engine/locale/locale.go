// Package locale chooses a language for a reader. Tags are those of BCP 47.
package locale

import (
	"slices"
	"strings"

	"golang.org/x/text/language"
)

// maxWanted is the number of bytes that are read of a tag or a list of tags.
const maxWanted = 256

// parse also reads the locales of POSIX, such as fr_FR.UTF-8.
func parse(tag string) (language.Tag, bool) {
	tag, _, _ = strings.Cut(strings.TrimSpace(tag), ".")
	if len(tag) > maxWanted {
		return language.Und, false
	}
	parsed, _ := language.Parse(tag) // an unknown subtag leaves the known ones
	_, confidence := parsed.Base()
	return parsed, confidence == language.Exact
}

// Normalize returns the usual spelling of a tag: fr-FR for fr_fr. It returns ""
// if the tag names no language.
func Normalize(tag string) string {
	parsed, ok := parse(tag)
	if !ok {
		return ""
	}
	return parsed.String()
}

// Valid reports whether a tag names a language.
func Valid(tag string) bool { return Normalize(tag) != "" }

// Base returns the language of a tag without script and region, or "".
func Base(tag string) string {
	base, _, _ := strings.Cut(Normalize(tag), "-")
	return base
}

// Written returns the written language of a tag, or "": en for en-GB, and
// zh-Hant for zh-TW. Readers of one written language can share their texts.
func Written(tag string) string {
	parsed, ok := parse(tag)
	if !ok {
		return ""
	}
	base, _ := parsed.Base()
	name := base.String()
	script := scriptOf(parsed)
	if name != "zh" && script == scriptOf(language.Make(name)) {
		return name
	}
	return name + "-" + script
}

func scriptOf(tag language.Tag) string {
	script, _ := tag.Script()
	return script.String()
}

// Match returns the available tag that suits a reader best, as it is spelled
// there. Each of wanted is a tag or the value of an Accept-Language header, and
// they are tried in order. A tag with another script never matches.
func Match(available []string, wanted ...string) (string, bool) {
	for _, list := range wanted {
		for _, tag := range preferences(list) {
			if match, ok := matchTag(available, tag); ok {
				return match, true
			}
		}
	}
	return "", false
}

// preferences returns the languages of a list, the preferred one first.
func preferences(list string) []language.Tag {
	list = list[:min(len(list), maxWanted)]
	tags, _, err := language.ParseAcceptLanguage(list)
	if err == nil {
		return tags
	}
	// One invalid entry does not spoil the others.
	for entry := range strings.SplitSeq(list, ",") {
		name, _, _ := strings.Cut(entry, ";")
		if tag, ok := parse(name); ok {
			tags = append(tags, tag)
		}
	}
	return tags
}

// matchTag lets the matcher choose among the variants of one language. Given
// all languages, it would answer Danish with Norwegian and Welsh with English
// before the reader's own second choice.
func matchTag(available []string, wanted language.Tag) (string, bool) {
	var names []string
	var tags []language.Tag
	for _, name := range available {
		tag, ok := parse(name)
		if ok && macrolanguage(tag) == macrolanguage(wanted) && scriptOf(tag) == scriptOf(wanted) {
			names = append(names, name)
			tags = append(tags, tag)
		}
	}
	if len(names) == 0 {
		return "", false
	}
	best := slices.Index(tags, wanted)
	if best < 0 {
		_, best, _ = language.NewMatcher(tags).Match(wanted)
	}
	return names[best], true
}

// macrolanguage is the same for nb and no, which browsers use for one language.
func macrolanguage(tag language.Tag) string {
	base, _, _ := tag.Raw()
	if base.String() == "nb" {
		return "no"
	}
	return base.String()
}

// Direction returns the value of HTML's attribute dir for a text in a language:
// ltr, rtl, or auto if the tag names no language.
func Direction(tag string) string {
	parsed, ok := parse(tag)
	if !ok {
		return "auto"
	}
	switch scriptOf(parsed) {
	case "Arab", "Hebr", "Thaa", "Syrc", "Nkoo", "Adlm", "Rohg":
		return "rtl"
	}
	return "ltr"
}
