package articlefolder

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"
)

// hidingFields has the values by which front matter keeps a page out of its site or the site's
// navigation. "*" is any value.
var hidingFields = []struct{ names, values string }{
	{"draft hidden unlisted private hide headless", "true yes on 1"},
	{"bookhidden toc_hide nav_exclude sidebar.hidden sidebar.exclude", "true yes on 1"},
	{"published", "false no"},
	{"build.list build.render _build.list _build.render", "never false"},
	{"visibility sidebar_class_name", "hidden private internal"},
	{"if password", "*"}, // GitBook and MkDocs show such a page only to some readers
}

// hidingField returns the field with a prefix that hides a page, or "".
func hidingField(m frontMatter, prefix string) string {
	for _, h := range hidingFields {
		for name := range strings.FieldsSeq(h.names) {
			value := strings.ToLower(cmp.Or(m.all[prefix+name], m.all[prefix+"params."+name]))
			if value != "" && (h.values == "*" || isOneOf(value, h.values)) {
				return name
			}
		}
	}
	return ""
}

// isDraft reports whether a page calls itself a draft.
func isDraft(m frontMatter) bool {
	return isOneOf(hidingField(m, ""), "draft published")
}

var (
	// partial matches the pieces that pages include.
	partial    = regexp.MustCompile(`(^|/)_[^/]*$|(^|/)_(partials?|snippets|shared|common)/`)
	datePrefix = regexp.MustCompile(`^\d{4}-\d\d-\d\d`)
)

// whyHidden says why the site does not list a page, or returns "".
func (f *Folder) whyHidden(file string) string {
	m := f.matters[file]
	today := time.Now().Format(time.DateOnly)
	start := datePrefix.FindString(cmp.Or(m.all["publishdate"], m.all["date"]))
	end := datePrefix.FindString(m.all["expirydate"])
	field := cmp.Or(hidingField(m, ""), hidingField(m, "cascade."))
	switch {
	case isDraft(m):
		return ""
	case field != "":
		return `its front matter hides it with "` + field + `"`
	case start > today:
		return "its date is in the future"
	case end != "" && end <= today:
		return "it has expired"
	case partial.MatchString(file) && !indexName.MatchString(file),
		f.site.generator == docusaurus && strings.Contains("/"+file, "/_"):
		return `a name that begins with "_" marks a part of other pages`
	}
	return cmp.Or(f.whySectionHidden(file), f.whyUnlisted(file))
}

// whySectionHidden is whyHidden for the sections above a page.
func (f *Folder) whySectionHidden(file string) string {
	for dir := path.Dir(file); ; dir = path.Dir(dir) {
		for _, section := range f.pages[route(dir)] {
			m := f.matters[section]
			field := hidingField(m, "")
			inherited := isOneOf(field, "hidden bookhidden toc_hide if") ||
				field == "draft" && strings.HasPrefix(path.Base(section), "_")
			above := route(section) == route(dir) && section != file
			if above && (inherited && dir != "." || hidingField(m, "cascade.") != "") {
				return section + " hides its section"
			}
		}
		if dir == "." {
			return ""
		}
	}
}

// isOneOf reports whether a list of words, with spaces between them, has a word.
func isOneOf(word, list string) bool { return slices.Contains(strings.Fields(list), word) }
