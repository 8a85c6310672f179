package moving

import (
	"cmp"
	"context"
	"regexp"
	"strings"

	"parley/engine/articles"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/service/htmlconv"
)

// pageLink matches the address of an article's page. The host does not matter, because a help
// centre may have several, and the path identifies the article.
// Links in canned responses and messages are not changed, and still lead to the old centre.
var pageLink = regexp.MustCompile(`https?://[\pL\w.:@%~/-]+?` +
	`(/articles/(inb_[0-9a-f]{32})/(art_[0-9a-f]{32})` + // parley
	`|/hc/(?:[\w-]+/)?articles/(\d*)[\pL\w%/-]*)` + // Zendesk and Chatwoot
	`(\?[\w=&%+-]+)?(?:#((?:\.?[\pL\pM\w%-])+))?`)

// pageAddress has the parts of a match of pageLink.
type pageAddress struct {
	path           string
	inbox, article string // the ids in a path of parley
	number         string // the id in a path of Zendesk
	query          string // with its "?"
	fragment       string // without its "#"
}

func parsePageLink(link string) pageAddress {
	m := pageLink.FindStringSubmatch(link)
	return pageAddress{
		path: m[1], inbox: m[2], article: m[3], number: m[4], query: m[5], fragment: m[6],
	}
}

// withoutAddresses removes what an import changes in a text: links to articles, and the names
// of pictures.
func withoutAddresses(text string) string {
	for _, name := range articles.PictureNames(text) {
		text = strings.ReplaceAll(text, name, "")
	}
	return pageLink.ReplaceAllString(text, "")
}

// zendeskPath returns the path of an article of Zendesk without its language and title.
func zendeskPath(number string) string { return "/hc/articles/" + number }

// pagesURL returns what precedes the id of an article in the address of its page.
func pagesURL(publicURL, inbox string) string {
	return strings.TrimRight(publicURL, "/") + "/articles/" + inbox + "/"
}

// addLinkedPaths gives each article the paths by which articles link to it.
func (all *contents) addLinkedPaths() {
	paths := map[string]map[string]string{} // by the id of the article
	for i, row := range all.articleRows {
		paths[row.ID] = map[string]string{}
		all.articles[i].Paths = paths[row.ID]
	}
	for _, row := range all.articleRows {
		for _, link := range pageLink.FindAllString(row.Text, -1) {
			address := parsePageLink(link)
			if paths[address.article] != nil {
				paths[address.article][address.path] = all.names[address.inbox]
			}
		}
	}
}

// articleLinks is what an import collects to make links lead to the imported articles.
type articleLinks struct {
	targets map[string]linkedPage // by the path in the source
	sources map[string]bool       // the ids of the imported articles that link to articles
}

// linkedPage is the page of an imported article.
type linkedPage struct {
	article string // the id in the centre
	inbox   string // a name, or ""
	anchors htmlconv.Anchors
}

// add notes that the centre has the article of a record under an id.
func (l articleLinks) add(saved string, a Article) {
	for path, inbox := range a.Paths {
		l.targets[path] = linkedPage{article: saved, inbox: inbox, anchors: a.anchors}
	}
	if pageLink.MatchString(a.Text) {
		l.sources[saved] = true
	}
}

// relinker is a call of relinkArticles.
type relinker struct {
	*writer
	inboxOf      map[string]string // of each article of the centre, by id; "" = all
	published    map[string]bool   // by id
	defaultInbox string
}

// relinkArticles replaces the source's addresses in the imported articles. It works on their
// present texts, so it completes an interrupted import and keeps what was edited since.
func (w *writer) relinkArticles(ctx context.Context) error {
	if w.DryRun || len(w.links.sources) == 0 {
		return nil
	}
	all, err := w.centre.contents(ctx)
	if err != nil {
		return err
	}
	r := &relinker{writer: w, inboxOf: map[string]string{}, published: map[string]bool{}}
	for _, inbox := range all.config.Inboxes {
		r.defaultInbox = min(cmp.Or(r.defaultInbox, inbox.ID), inbox.ID)
	}
	for _, row := range all.articleRows {
		r.inboxOf[row.ID] = row.Inbox
		r.published[row.ID] = row.State == protocol.ArticlePublished
	}
	for _, row := range all.articleRows {
		if !w.links.sources[row.ID] {
			continue
		}
		if err := r.relink(ctx, &row); err != nil {
			return err
		}
	}
	return nil
}

func (r *relinker) relink(ctx context.Context, row *protocol.ArticleRow) error {
	changed := 0
	text := pageLink.ReplaceAllStringFunc(row.Text, func(link string) string {
		address := r.newAddress(link, row)
		if address != link {
			changed++
		}
		return address
	})
	if changed == 0 {
		return nil
	}
	a := protocol.Article{Title: row.Title, Text: text, Language: row.Language, Inbox: row.Inbox}
	body := protocol.PutArticle{ID: row.ID, Expect: row.Version, Article: a}
	err := r.centre.call(ctx, "put_article", body, &protocol.OfArticle{})
	if why := refusedContent(err); why != "" {
		r.summary.problem("articles: %.60q keeps its old links: %s", row.Title, why)
		return nil
	}
	if err == nil {
		r.summary.count("links between articles", protocol.ImportUpdated, changed)
	}
	return err
}

// newAddress returns what to write for a match of pageLink in an article.
func (r *relinker) newAddress(link string, from *protocol.ArticleRow) string {
	old := parsePageLink(link)
	if _, here := r.inboxOf[old.article]; here {
		return link
	}
	target, imported := r.links.targets[old.path]
	if !imported {
		target, imported = r.links.targets[zendeskPath(old.number)]
	}
	named := r.ids[nameKey(id.Inbox.Prefix(), target.inbox)]
	inbox := cmp.Or(r.inboxOf[target.article], named, from.Inbox, r.defaultInbox)
	if !imported || inbox == "" {
		r.summary.problem("articles: %.60q still links to %.200q, for which no page is known here",
			from.Title, link)
		return link
	}
	if r.published[from.ID] && !r.published[target.article] {
		r.summary.problem("articles: %.60q links to an article that is not published", from.Title)
	}
	address := pagesURL(r.PublicURL, inbox) + target.article + old.query
	anchor := old.fragment
	if target.anchors != nil {
		anchor = target.anchors.Find(anchor)
	}
	return joined("#", address, anchor)
}
