package articlefolder

import (
	"regexp"
	"strings"

	"parley/service/htmlconv"
)

// link returns the address to write for a link, or "" to keep only its text.
func (c *conversion) link(href string) string {
	page, fragment, _ := strings.Cut(href, "#")
	target, fallback := c.findArticle(href), ""
	if htmlconv.IsExternal(href) {
		target, fallback = c.folder.savedPages[pageKey(page)], href
	}
	if target == "" {
		if fallback == "" {
			c.problem("the link to %.100q becomes text, because that is no article of the folder",
				href)
		}
		return fallback
	}
	anchor := c.folder.anchors[target].Find(fragment)
	if target == c.file && anchor != "" {
		return "#" + anchor
	}
	c.article.Linked = true
	if c.addresses.Article == nil {
		return fallback
	}
	address := c.addresses.Article(target)
	if address == "" {
		return fallback
	}
	if anchor != "" {
		address += "#" + anchor
	}
	return address
}

// remember notes how links name a file and its headings.
func (f *Folder) remember(file string, converted htmlconv.Result) {
	f.anchors[file] = converted.Anchors
	if !htmlconv.IsWebURL(converted.URL) {
		return
	}
	key := pageKey(converted.URL)
	if other, taken := f.savedPages[key]; taken && other != file {
		file = "" // some sites give all pages the same address
	}
	f.savedPages[key] = file
}

// numberedPage matches the addresses of Intercom and Zendesk, whose words change with the title.
var numberedPage = regexp.MustCompile(`(/articles/\d{6,})-[^/]*$`)

// pageKey makes the addresses of one web page equal.
func pageKey(address string) string {
	_, address, _ = strings.Cut(address, "://")
	return numberedPage.ReplaceAllString(strings.TrimSuffix(address, "/"), "$1")
}

// title returns the title of the article to which a link leads, or "".
func (c *conversion) title(href string) string {
	if htmlconv.IsExternal(href) || strings.HasPrefix(href, "#") {
		return ""
	}
	return c.folder.titles[c.findArticle(href)]
}
