package gateway

import (
	"bytes"
	"cmp"
	"context"
	"html/template"
	"net/http"
	"slices"
	"strings"

	"golang.org/x/text/language"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/art"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/conversations"
)

// articlePage is what the template shows: one article, the list, or that an article is missing.
type articlePage struct {
	Language, Title, Centre, Brand    string
	Query, Search, Chat, All, Nothing string
	Unavailable                       string
	Below                             bool   // the address is that of an article
	Up                                string // to the root, which may lie below a path
	Inbox                             string
	Text                              template.HTML
	Articles                          []articleLink
	Languages                         []string
	Chosen                            string // language in the address
}

type articleLink struct{ ID, Title string }

// articles renders the public pages of the knowledge base: the articles for an inbox in the reader's language, and each article.
// The address of an article that customers cannot read gets a page with the search, which is returned with the error.
func (g *Gateway) articles(ctx context.Context, r *http.Request) ([]byte, *protocol.Error) {
	c := g.options.Backend.Config()
	i, err := id.Parse(id.Inbox, r.PathValue("inbox"))
	inbox := c.Inbox(i)
	if err != nil || inbox == nil {
		return nil, protocol.NewError(protocol.NotFound)
	}
	var all []*art.Article
	var one *art.Article
	var failed *protocol.Error
	name := r.PathValue("article")
	if name != "" {
		one, failed = conversations.PublicArticle(ctx, g.options.Backend, i, name)
	} else {
		all, failed = conversations.PublicArticles(ctx, g.options.Backend, i, r.URL.Query().Get("q"))
	}
	if failed != nil && (name == "" || failed.Code != protocol.NotFound) {
		return nil, failed
	}
	p := pageOf(r, inbox, c, all)
	if name != "" {
		p.Title, p.Below, p.Up = p.Unavailable, true, "../../"
	}
	if one != nil {
		p.Title, p.Text = one.Title, template.HTML(g.options.Format(one.Text))
		p.Language = cmp.Or(one.Language, p.Language)
	}
	var html bytes.Buffer
	if err := articleLayout.Execute(&html, p); err != nil {
		return nil, service.Fault(err)
	}
	return html.Bytes(), failed
}

// pageOf returns the list, in the language that the address names or the reader prefers.
func pageOf(r *http.Request, inbox *centre.Inbox, c *centre.Config, all []*art.Article) *articlePage {
	p := &articlePage{Title: centre.CustomerReader.InboxName(inbox), Centre: c.PublicName(inbox), Brand: cmp.Or(inbox.Brand, "#0b6c80"), Inbox: id.Format(id.Inbox, id.FromBytes(inbox.Id)), Query: r.URL.Query().Get("q"), Up: "../", Chosen: r.URL.Query().Get("lang")}
	var known []language.Tag
	for _, a := range all {
		base := baseOf(a.Language)
		if tag, err := language.Parse(base); err == nil && base != "" && !slices.Contains(p.Languages, base) {
			p.Languages, known = append(p.Languages, base), append(known, tag)
		}
	}
	asked := cmp.Or(p.Chosen, r.Header.Get("Accept-Language"))
	if len(known) > 0 {
		_, at := language.MatchStrings(language.NewMatcher(known), asked)
		p.Language = p.Languages[at]
	}
	p.translate(cmp.Or(p.Language, asked))
	for n, a := range all {
		// A reader may search in another language than that of the browser.
		bestMatch := n == 0 && strings.TrimSpace(p.Query) != "" && p.Chosen == ""
		if a.Language == "" || baseOf(a.Language) == p.Language || bestMatch {
			p.Articles = append(p.Articles, articleLink{id.Format(id.Articles, id.FromBytes(a.Id)), a.Title})
		}
	}
	return p
}

// baseOf returns the language of a tag without the country: en for en-GB.
func baseOf(tag string) string {
	base, _, _ := strings.Cut(tag, "-")
	return base
}

// articleWords are the words of the pages, in the languages of the chat.
var articleWords = map[string][5]string{
	"en": {"Search", "Chat with us", "All articles", "Nothing found.", "This article is not available"},
	"de": {"Suchen", "Mit uns chatten", "Alle Artikel", "Nichts gefunden.", "Dieser Artikel ist nicht verfügbar"},
	"es": {"Buscar", "Chatear con nosotros", "Todos los artículos", "No se ha encontrado nada.", "Este artículo no está disponible"},
	"pl": {"Szukaj", "Napisz do nas na czacie", "Wszystkie artykuły", "Nic nie znaleziono.", "Ten artykuł jest niedostępny"},
	"fr": {"Rechercher", "Discuter avec nous", "Tous les articles", "Aucun résultat.", "Cet article n’est pas disponible"},
	"ar": {"بحث", "تحدث معنا", "كل المقالات", "لم يُعثر على شيء.", "هذا المقال غير متاح"},
}

func (p *articlePage) translate(asked string) {
	words, ok := articleWords[strings.ToLower(asked[:min(2, len(asked))])]
	if !ok {
		words = articleWords["en"]
	}
	p.Search, p.Chat, p.All, p.Nothing, p.Unavailable = words[0], words[1], words[2], words[3], words[4]
}

// Direction is the writing direction of the page.
func (p *articlePage) Direction() string {
	if strings.HasPrefix(p.Language, "ar") || strings.HasPrefix(p.Language, "he") || strings.HasPrefix(p.Language, "fa") {
		return "rtl"
	}
	return "ltr"
}

// articleLayout limits the search field so that a question in any script fits into the head of a request.
var articleLayout = template.Must(template.New("articles").Parse(`<!doctype html>
<html lang="{{.Language}}" dir="{{.Direction}}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>{{.Title}}{{if ne .Title .Centre}} · {{.Centre}}{{end}}</title>
<style>
:root{color-scheme:light dark;--brand:{{.Brand}}}
body{font:16px/1.6 system-ui,sans-serif;max-width:44rem;margin:0 auto;padding:1.5rem 1rem 4rem;background:light-dark(#fff,#16181b);color:light-dark(#1d2125,#e6e8ea)}
header{display:flex;flex-wrap:wrap;gap:.5rem 1rem;align-items:center;border-block-end:3px solid var(--brand);padding-block-end:.75rem}
header span{margin-inline-end:auto;font-weight:600}
a{color:light-dark(#0b5c8a,#7cc4ee)}
h1{font-size:1.6rem;line-height:1.25}
ul.list{list-style:none;padding:0}
ul.list li{border-block-end:1px solid light-dark(#dfe3e6,#33383d)}
ul.list a{display:block;padding:.75rem 0;text-decoration:none}
ul.list a:hover{text-decoration:underline}
form{display:flex;gap:.5rem;margin-block:1rem}
input{flex:1;min-width:0;font:inherit;padding:.5rem .75rem;border:1px solid light-dark(#8a939b,#6c757d);border-radius:8px;background:transparent;color:inherit}
button{font:inherit;padding:.5rem 1rem;border:1px solid light-dark(#8a939b,#6c757d);border-radius:8px;background:transparent;color:inherit;cursor:pointer}
.text{overflow-wrap:anywhere}pre{overflow-x:auto}
</style>
<header><span dir="auto">{{.Centre}}</span>{{if .Below}}<a href="../{{.Inbox}}">{{.All}}</a>{{else if gt (len .Languages) 1}}{{range .Languages}}<a href="?lang={{.}}" lang="{{.}}">{{.}}</a>{{end}}{{end}}<a href="{{.Up}}chat/{{.Inbox}}">{{.Chat}}</a></header>
<main>
<h1 dir="auto">{{.Title}}</h1>
{{if .Text}}<div class="text" dir="auto">{{.Text}}</div>{{else}}
<form role="search"{{if .Below}} action="../{{.Inbox}}"{{end}}>{{with .Chosen}}<input type="hidden" name="lang" value="{{.}}">{{end}}<input type="search" name="q" maxlength="1500" value="{{.Query}}" aria-label="{{.Search}}"><button>{{.Search}}</button></form>
{{if .Articles}}<ul class="list">{{range .Articles}}<li><a href="{{$.Inbox}}/{{.ID}}" dir="auto">{{.Title}}</a></li>{{end}}</ul>{{else if not .Below}}<p>{{.Nothing}}</p>{{end}}{{end}}
</main>
</html>
`))
