package articlefolder

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"
)

// listing has the routes of the pages that a table of contents names.
type listing map[string]bool

var summaryEntry = regexp.MustCompile(`(?m)^[\s*+-]*\[.*\]\((?:<(.+)>|(\S+))(?: +".*")?\)\s*$`)

var htmlComment = regexp.MustCompile(`(?s)<!--.*?-->`)

// readSummaries reads GitBook's tables of contents, which are no articles.
func (f *Folder) readSummaries() {
	f.listed = map[string]listing{}
	f.Articles = slices.DeleteFunc(f.Articles, func(file string) bool {
		if path.Base(file) != "SUMMARY.md" {
			return false
		}
		_, text, _, _ := f.readPage(file) // Convert reports the error
		dir := path.Dir(file)
		pages := listing{}
		text = htmlComment.ReplaceAllString(text, "")
		for _, m := range summaryEntry.FindAllStringSubmatch(text, -1) {
			target := strings.ReplaceAll(m[1]+m[2], `\`, "")
			pages[route(path.Join(dir, pathOf(target)))] = true
		}
		if len(pages) == 0 {
			return false
		}
		pages[route(dir)] = true
		f.listed[dir] = pages
		return true
	})
}

// whyUnlisted says which table of contents lacks a page, or returns "".
func (f *Folder) whyUnlisted(file string) string {
	if f.site.generator == mkdocs {
		return f.site.whyNotInMkDocs(file)
	}
	for dir := path.Dir(file); ; dir = path.Dir(dir) {
		pages := f.listed[dir]
		switch {
		case pages != nil && !pages[route(file)]:
			return path.Join(dir, "SUMMARY.md") + " does not list it"
		case pages != nil, dir == ".":
			return ""
		}
	}
}

var (
	yamlComment = regexp.MustCompile(`(?m)(^|[ \t])#.*`)
	// openNavigation matches the entries by which plugins list files that nav does not name.
	openNavigation = regexp.MustCompile(`(?m)\.\.\.|\*|!include|: +[\w/-]+/ *$`)
)

// setting returns the text of a top-level key. The file has tags of Python, so it is not parsed.
func setting(configuration, key string) string {
	value := regexp.MustCompile(`(?m)^` + key + `:[ |>-]*(.*(?:\n(?:[ \t-].*|$))*)`)
	m := value.FindStringSubmatch(configuration)
	if m == nil {
		return ""
	}
	return strings.Trim(m[1], " \n\"'")
}

func (s *site) whyNotInMkDocs(file string) string {
	configuration := yamlComment.ReplaceAllString(s.read("mkdocs.yml")+s.read("mkdocs.yaml"), "")
	pages := path.Clean(cmp.Or(setting(configuration, "docs_dir"), "docs"))
	if strings.HasPrefix(pages, "!") { // it comes from the environment
		pages = "docs"
	}
	page, inside := strings.CutPrefix(path.Join(s.folder, file), pages+"/")
	if !inside && pages != "." {
		if s.folder != "." {
			return "" // the imported folder only lies beside the site
		}
		return "it is not among the pages of mkdocs.yml"
	}
	for _, key := range []string{"exclude_docs", "draft_docs", "not_in_nav"} {
		if isIgnored(page, setting(configuration, key)) {
			return "mkdocs.yml has it in " + key
		}
	}
	nav := setting(configuration, "nav")
	name := strings.TrimSuffix(translation.ReplaceAllString(page, ""), ".md")
	entry := regexp.MustCompile(`[\s"'](?:\.?/)?` + regexp.QuoteMeta(name) + `(?:\.[\w-]+)?\.md\b`)
	listedElsewhere := name == "index" || strings.Contains(name, "/posts/") // by the blog plugin
	if nav == "" || listedElsewhere || openNavigation.MatchString(nav) || entry.MatchString(nav) {
		return ""
	}
	return "the nav of mkdocs.yml does not list it"
}

// isIgnored reports whether patterns as in .gitignore match a file.
func isIgnored(file, patterns string) (ignored bool) {
	wildcards := strings.NewReplacer(`\*\*/`, `(.*/)?`, `\*\*`, `.*`, `\*`, `[^/]*`, `\?`, `[^/]`)
	for line := range strings.Lines(patterns) {
		pattern, negated := strings.CutPrefix(strings.TrimSpace(line), "!")
		start := `(^|/)`
		if strings.Contains(strings.TrimSuffix(pattern, "/"), "/") {
			start = `^`
		}
		pattern = wildcards.Replace(regexp.QuoteMeta(strings.Trim(pattern, "/")))
		if pattern != "" && regexp.MustCompile(start+pattern+`(/|$)`).MatchString(file) {
			ignored = !negated
		}
	}
	return ignored
}
