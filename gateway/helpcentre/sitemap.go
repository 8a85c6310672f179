package helpcentre

import (
	"context"
	"encoding/xml"
	"maps"
	"slices"

	"parley/engine/id"
	"parley/engine/locale"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/articles"
)

const (
	// sitemapSuffix follows the inbox in the address of the sitemap. A sitemap may list only pages
	// in its own folder and below (sitemaps.org), so it lies beside the home page.
	sitemapSuffix = ".xml"
	// sitemapName stands in the place of an article in a second address of the sitemap.
	sitemapName = "sitemap.xml"
)

// absoluteHome returns the address of a home page for search engines.
func absoluteHome(env *service.Env, inbox id.ID) string {
	return env.PublicURL + "/articles/" + id.Format(id.Inbox, inbox)
}

type urlSet struct {
	XMLName xml.Name     `xml:"http://www.sitemaps.org/schemas/sitemap/0.9 urlset"`
	URLs    []sitemapURL `xml:"url"`
}

type sitemapURL struct {
	Location string `xml:"loc"`
}

// sitemap lists the home page, the categories and the articles of an inbox in all languages.
func sitemap(ctx context.Context, env *service.Env, inbox id.ID) (*renderedPage, *protocol.Error) {
	all, failed := articles.AllPublic(ctx, env.Backend, inbox)
	if failed != nil {
		return nil, failed
	}
	home := absoluteHome(env, inbox)
	urls := map[string]bool{home: true}
	for _, f := range all {
		language := locale.Written(f.Article.Language)
		category := id.Format(id.Category, id.FromBytes(f.Category))
		urls[withQuery(home, "lang", language)] = true
		urls[withQuery(home, "lang", language, "category", category)] = true
		article := id.Format(id.Articles, id.FromBytes(f.Article.Id))
		urls[home+"/"+pageName(env, article, f.Article.Title)] = true
	}
	var set urlSet
	for _, url := range slices.Sorted(maps.Keys(urls)) {
		set.URLs = append(set.URLs, sitemapURL{url})
	}
	body, err := xml.Marshal(set)
	if err != nil {
		return nil, service.Fault(err)
	}
	return newRenderedPage(append([]byte(xml.Header), body...)), nil
}
