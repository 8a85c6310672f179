package helpcentre

import "parley/service"

// links makes the relative addresses of a page. Each of them keeps the reader's choice of language.
type links struct {
	env    *service.Env
	root   string // the path from the page to the server's base URL
	inbox  string
	Chosen string // the language; empty if the browser decides
}

// Base returns the address of the home page without parameters. It does not name /articles/, which
// a proxy may have renamed.
func (l links) Base() string {
	if l.root == ".." {
		return l.inbox
	}
	return "../" + l.inbox
}

func (l links) HomeURL() string    { return withQuery(l.Base(), "lang", l.Chosen) }
func (l links) ChatURL() string    { return withQuery(l.root+"/chat/"+l.inbox, "lang", l.Chosen) }
func (l links) SitemapURL() string { return l.Base() + sitemapSuffix }

func (l links) ArticleURL(article, title string) string {
	return withQuery(l.Base()+"/"+pageName(l.env, article, title), "lang", l.Chosen)
}

// LanguageURL returns the address of the home page, or of a search, in another language.
func (l links) LanguageURL(language, query string) string {
	return withQuery(l.Base(), "lang", language, "q", query)
}

// listPage returns the address of the requested list from a cursor on.
func (l links) listPage(r request, after string) string {
	return withQuery(l.Base(), "q", r.query, "category", r.category, "after", after, "lang", l.Chosen)
}
