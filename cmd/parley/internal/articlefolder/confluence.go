package articlefolder

import (
	"cmp"
	"slices"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"parley/internal/htmlguard"
)

// withoutConfluence returns only the content of a page that Confluence has exported, and takes its
// title. The rest names employees and has their comments. It returns other pages as they are.
func (c *conversion) withoutConfluence(page string) string {
	if !strings.Contains(page, "wiki-content") && !strings.Contains(page, "aui-page-panel") {
		return page
	}
	root, err := new(htmlguard.Budget).Parse(page)
	if err != nil {
		return page // its conversion fails for the same reason
	}
	byID := map[string]*html.Node{}
	for _, n := range slices.Collect(root.Descendants()) {
		id := attribute(n, "id")
		byID[id] = cmp.Or(byID[id], n)
		classes := strings.Fields(attribute(n, "class"))
		switch {
		case slices.Contains(classes, "toc-macro"), slices.Contains(classes, "text-placeholder"):
			n.Parent.RemoveChild(n)
		case slices.Contains(classes, "confluence-information-macro"):
			n.Data, n.DataAtom = "blockquote", atom.Blockquote
		}
	}
	content := byID["main-content"]
	if content == nil || byID["title-text"] == nil {
		return page
	}
	title := textOf(byID["title-text"])
	if _, afterSpace, found := strings.Cut(title, " : "); found {
		title = afterSpace
	}
	c.article.Title = title
	if !slices.Contains(strings.Fields(attribute(content, "class")), "wiki-content") {
		c.withhold("it becomes a draft, because it has the details of a space of Confluence")
	}
	var out strings.Builder
	_ = html.Render(&out, content) // writing to memory does not fail
	return out.String()
}

func attribute(n *html.Node, key string) string {
	for _, a := range n.Attr {
		if a.Key == key {
			return a.Val
		}
	}
	return ""
}

func textOf(parent *html.Node) string {
	var text strings.Builder
	for n := range parent.Descendants() {
		if n.Type == html.TextNode {
			text.WriteString(n.Data)
		}
	}
	return strings.Join(strings.Fields(text.String()), " ")
}
