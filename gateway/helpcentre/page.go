package helpcentre

import (
	"bytes"
	"cmp"
	"context"
	"embed"
	"html/template"
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/locale"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/articles"
	"parley/service/document"
)

const (
	listLength        = 50  // articles on a page
	resultsLength     = 20  // results of a search on a page
	relatedLength     = 5   // other articles of the category below an article
	minContents       = 3   // headings from which an article has a table of contents
	descriptionLength = 160 // code points
)

//go:embed *.html *.css
var assets embed.FS

var templates = template.Must(template.New("page.html").
	Funcs(template.FuncMap{"direction": locale.Direction, "nativeName": nativeName}).
	ParseFS(assets, "*.html", "*.css"))

// page is what the template shows.
type page struct {
	links
	Kind               string // home, category, search, article or missing
	Title, Description string
	Canonical          string // empty for a page that search engines should not list
	Brand              brand
	Words              *words
	Language           string   // of the content
	Languages          []string // all that have articles
	Query              string
	Alternates         map[string]string // of the home page: its addresses by language, for search engines

	Categories  []protocol.Category
	Category    *protocol.Category
	Articles    []protocol.ArticleSummary
	First, Next string // the addresses of other pages of a list
	Article     *article
}

// article is the content of the page of an article.
type article struct {
	ID, Language string
	HTML         template.HTML
	Contents     []document.Heading
	Voted        string
	TakesVotes   bool
}

// render returns the page for a request. For an article or a category that customers cannot read,
// it returns a page with the search together with the error.
func render(ctx context.Context, env *service.Env, req request) (*renderedPage, *protocol.Error) {
	config := env.Backend.Config()
	key, err := id.Parse(id.Inbox, req.inbox)
	inbox := config.Inbox(key)
	if err != nil || inbox == nil {
		return nil, protocol.NewError(protocol.NotFound)
	}
	if req.article == sitemapName {
		return sitemap(ctx, env, key)
	}
	b := &builder{inbox: inbox, req: req}
	b.links = links{env: env, root: "..", inbox: id.Format(id.Inbox, key), Chosen: req.chosen}
	b.Brand = brandOf(config, inbox)
	b.setLanguage("")
	build := b.list
	if req.article != "" {
		b.root = "../.."
		build = b.article
	}
	failed := build(ctx)
	if failed != nil {
		if failed.Code != protocol.NotFound {
			return nil, failed
		}
		b.Kind = "missing"
	}
	var html bytes.Buffer
	if err := templates.Execute(&html, &b.page); err != nil {
		return nil, service.Fault(err)
	}
	rendered := newRenderedPage(html.Bytes())
	if b.Article != nil {
		rendered.name = b.Canonical
	}
	return rendered, failed
}

// builder fills a page.
type builder struct {
	page
	inbox *centre.Inbox
	req   request
}

// setLanguage chooses the words of the page for content in a language, which may be unknown.
func (b *builder) setLanguage(content string) {
	b.Words = wordsFor(b.Chosen, content, b.req.accepted, b.inbox.Language)
	b.Language = cmp.Or(content, b.Words.Tag)
}

// browse adds articles in the reader's language to the page, and reports whether there are more.
func (b *builder) browse(ctx context.Context, find *protocol.BrowseArticles) (bool, *protocol.Error) {
	find.Language = strings.Trim(b.Chosen+","+b.req.accepted, ",")
	found, err := articles.Browse(ctx, b.env, id.FromBytes(b.inbox.Id), find)
	if err != nil {
		return false, err
	}
	b.setLanguage(found.Language)
	b.Articles, b.Categories, b.Languages = found.Articles, found.Categories, found.Languages
	for _, c := range found.Categories {
		if c.ID == find.Category {
			b.Category = &c
		}
	}
	return found.More, nil
}

// list builds the home page, the page of a category or the results of a search.
func (b *builder) list(ctx context.Context) *protocol.Error {
	req := b.req
	b.Title = b.Words.NoCategory
	find := &protocol.BrowseArticles{Query: req.query, After: req.after, Limit: listLength}
	switch {
	case req.query != "":
		find.Limit = resultsLength
	case req.category == "":
		find.Category = protocol.NoCategory
	default:
		if _, err := id.Parse(id.Category, req.category); err != nil {
			return protocol.NewError(protocol.NotFound)
		}
		find.Category = req.category
	}
	more, err := b.browse(ctx, find)
	if err != nil {
		return err
	}
	if more {
		b.Next = b.listPage(req, b.Articles[len(b.Articles)-1].Cursor)
	}
	if req.after != "" {
		b.First = b.listPage(req, "")
	}
	b.Description = strings.ReplaceAll(b.Words.Description, "{name}", b.Brand.Name)
	switch {
	case req.query != "":
		b.Kind, b.Title, b.Query = "search", b.Words.Results, req.query
		return nil
	case req.category == "":
		b.Kind, b.Title = "home", b.Words.HelpCentre
		b.setAlternates()
	case b.Category == nil:
		b.Title = b.Words.NoCategory
		return protocol.NewError(protocol.NotFound)
	default:
		b.Kind, b.Title = "category", b.Category.Name
		b.Description = cmp.Or(b.Category.Description, b.Description)
	}
	b.Canonical = b.listPage(req, req.after)
	return nil
}

// setAlternates names the home page in each language, if there are several.
func (b *builder) setAlternates() {
	if len(b.Languages) < 2 || b.req.after != "" {
		return
	}
	home := absoluteHome(b.env, id.FromBytes(b.inbox.Id))
	b.Alternates = map[string]string{"x-default": home}
	for _, language := range b.Languages {
		b.Alternates[language] = withQuery(home, "lang", language)
	}
}

// article builds the page of an article.
func (b *builder) article(ctx context.Context) *protocol.Error {
	a, err := service.PublicArticle(ctx, b.env.Backend, id.FromBytes(b.inbox.Id), b.req.article)
	if err != nil {
		b.Title = b.Words.NoArticle
		return err
	}
	// A reader who follows a link to a German article goes on in German.
	b.Chosen = cmp.Or(b.Chosen, locale.Normalize(a.Language))
	category := id.Format(id.Category, id.FromBytes(a.Category))
	_, err = b.browse(ctx, &protocol.BrowseArticles{Category: category, Limit: relatedLength + 1})
	if err != nil {
		return err
	}
	if len(b.Languages) < 2 {
		b.Chosen = b.req.chosen // there is no choice to keep, and the chat follows the browser
	}
	name := id.Format(id.Articles, id.FromBytes(a.Id))
	others := slices.DeleteFunc(b.Articles, func(s protocol.ArticleSummary) bool { return s.ID == name })
	b.Articles = others[:min(len(others), relatedLength)]
	b.Kind, b.Title, b.Canonical = "article", a.Title, pageName(b.env, name, a.Title)
	text := document.WithoutTitle(a.Text, a.Title)
	b.Description = document.Excerpt(text, "", descriptionLength)
	b.Article = &article{
		ID:         name,
		Language:   a.Language,
		HTML:       template.HTML(articles.HTML(b.env, a, b.root)),
		Contents:   contentsOf(text),
		Voted:      b.req.voted,
		TakesVotes: takesVotes(b.env),
	}
	return nil
}

func contentsOf(text string) []document.Heading {
	minor := func(h document.Heading) bool { return h.Level > 3 || h.Text == "" }
	headings := slices.DeleteFunc(document.Headings(text), minor)
	if len(headings) < minContents {
		return nil
	}
	return headings
}

// CategoryURL names the language if there are several, because a category may have articles in only
// one of them, and its address may be passed on.
func (p *page) CategoryURL(category string) string {
	language := p.Chosen
	if language == "" && len(p.Languages) > 1 && slices.Contains(p.Languages, p.Language) {
		language = p.Language
	}
	return withQuery(p.Base(), "category", category, "lang", language)
}
