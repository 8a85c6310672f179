package articlefolder

import (
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"
)

var (
	pageType = regexp.MustCompile(`(\.(?:mdx?|markdown|html?))$`)
	// translation matches the end of a file's name that has a language: costs.de.md.
	translation = regexp.MustCompile(`(\.[a-z]{2}(?:-\w{2,4})?)\.\w+$`)
	// numberPrefix matches what Docusaurus leaves out of an address.
	numberPrefix = regexp.MustCompile(`(^|/)\d+ *[-_.]+ *([^-_.\d/])`)
	sitePrefix   = strings.NewReplacer("@site/", "/", "pathname://", "", `\`, "/")
)

// route makes the path of a file equal to the addresses that generators give its page.
func route(file string) string {
	file = pageType.ReplaceAllString(fold(path.Join(".", file)), "")
	if indexName.MatchString(file + ".md") {
		file = path.Dir(file)
	}
	return strings.ReplaceAll(file, " ", "-")
}

// routesOf returns the routes of a file, the most exact one first.
func (f *Folder) routesOf(file string) []string {
	plain := route(translation.ReplaceAllString(file, ".md"))
	routes := []string{route(file), plain, numberPrefix.ReplaceAllString(plain, "$1$2")}
	if path.Base(plain) == path.Base(path.Dir(plain)) { // Docusaurus: orders/orders.md
		routes = append(routes, path.Dir(plain))
	}
	for _, field := range []string{"id", "slug", "url", "permalink", "aliases"} {
		name := f.matters[file].all[field]
		if strings.HasPrefix(name, "/") {
			routes = append(routes, route(name))
		} else if name != "" {
			routes = append(routes, route(path.Join(path.Dir(routes[2]), name)))
		}
	}
	return routes
}

// indexPages reads the front matter of all files, and notes the routes of their pages.
func (f *Folder) indexPages() {
	f.matters = map[string]frontMatter{}
	f.pages = map[string][]string{}
	f.below = map[string]int{}
	for _, file := range f.Articles {
		f.matters[file], _, _, _ = f.readPage(file) // Convert reports the error
		f.pages[route(file)] = append(f.pages[route(file)], file)
		dir := path.Dir(file)
		if indexName.MatchString(file) {
			dir = path.Dir(dir)
		}
		for ; dir != "."; dir = path.Dir(dir) {
			f.below[dir]++
		}
		if f.site.generator == "" && path.Base(file) == "_index.md" {
			f.site.generator = hugo
		}
	}
	for _, file := range f.Articles {
		for _, r := range f.routesOf(file) {
			if !slices.Contains(f.pages[r], file) {
				f.pages[r] = append(f.pages[r], file)
			}
		}
	}
}

// pathOf returns the path of an address in a file.
func pathOf(address string) string {
	if end := strings.IndexAny(address, "?#"); end >= 0 {
		address = address[:end]
	}
	if unescaped, err := url.PathUnescape(address); err == nil {
		address = unescaped
	}
	return sitePrefix.Replace(address)
}

// candidates returns the paths in the folder that an address may mean, the likeliest first.
func (c *conversion) candidates(address string) []string {
	address = pathOf(address)
	var all []string
	absolute := strings.HasPrefix(address, "/")
	if !absolute {
		// A page is served as a folder, so the browser resolves "../" one level lower.
		bases := []string{path.Dir(c.file), strings.TrimSuffix(c.file, path.Ext(c.file))}
		for _, file := range c.included {
			bases = append(bases, path.Dir(file))
		}
		for _, base := range append(bases, c.folder.routesOf(c.file)[1:]...) {
			all = append(all, path.Join(base, address))
		}
	}
	// The root of the site may be the folder, one of its subfolders, or above it.
	all = append(all, path.Join(".", address))
	for dir := path.Dir(c.file); absolute && dir != "."; dir = path.Dir(dir) {
		all = append(all, path.Join(dir, address))
	}
	for _, name := range []string{path.Base(c.folder.site.dir), "docs"} {
		_, below, found := strings.Cut("/"+address+"/", "/"+name+"/")
		if found {
			all = append(all, path.Join(".", below))
		}
	}
	return append(all, path.Join("static", address))
}

// findArticle returns the file that a link means, or "".
func (c *conversion) findArticle(href string) string {
	f := c.folder
	if strings.Contains(pathOf(href), ":") {
		return ""
	}
	for _, candidate := range c.candidates(href) {
		if file := f.find(candidate); isArticle(file) {
			return file
		}
		if files := f.pages[route(candidate)]; len(files) > 0 {
			return c.inSameLanguage(files)
		}
	}
	if f.site.generator != hugo && !hasType(pathOf(href), markdownTypes) {
		return ""
	}
	// Hugo's ref finds a page anywhere by its name, if no other page has that name.
	var found []string
	for r, files := range f.pages {
		if strings.HasSuffix(r, "/"+route(pathOf(href))) && !strings.HasPrefix(href, "/") {
			found = append(found, c.inSameLanguage(files))
		}
	}
	slices.Sort(found)
	if len(slices.Compact(found)) != 1 {
		return ""
	}
	return found[0]
}

// inSameLanguage chooses among the translations of a page.
func (c *conversion) inSameLanguage(files []string) string {
	suffix := func(file string) string {
		return strings.TrimSuffix(translation.FindString(file), path.Ext(file))
	}
	same := func(file string) bool { return suffix(file) == suffix(c.file) }
	return files[max(0, slices.IndexFunc(files, same))]
}
