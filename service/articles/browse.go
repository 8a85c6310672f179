package articles

import (
	"context"
	"encoding/base64"
	"slices"

	"parley/engine/id"
	"parley/engine/locale"
	"parley/engine/msg/art"
	"parley/gateway/protocol"
	"parley/internal/cpushare"
	"parley/service"
	"parley/service/document"
)

// Lengths in code points.
const (
	excerptLength   = 160
	maxLanguageList = 1000
)

func browseArticles(ctx context.Context, x *service.Exec, b *protocol.BrowseArticles) (*protocol.BrowseOK, *protocol.Error) {
	return Browse(ctx, x.Env, x.Caller.Inbox, b)
}

// Browse returns a page of the articles that the customers of an inbox may read.
func Browse(
	ctx context.Context, env *service.Env, inbox id.ID, b *protocol.BrowseArticles,
) (*protocol.BrowseOK, *protocol.Error) {
	var r service.Reader
	find := &art.Find{
		Query:          r.LimitText("query", b.Query, maxArticleQuery),
		Language:       r.LimitText("language", b.Language, maxLanguageList),
		After:          articleCursor(&r, b.After),
		Limit:          uint32(r.PageLimit(b.Limit)),
		OneLanguage:    true,
		WithCategories: true,
		Brief:          b.Query == "",
	}
	selectCategory(&r, find, b.Category)
	if r.Err != nil {
		return nil, r.Err
	}
	find.Similar = env.Meaning.Similar(ctx, find.Query, inbox, find.UpTo)
	reply, err := findForInbox(ctx, env.Backend, inbox, find)
	if err != nil {
		return nil, err
	}
	ok := &protocol.BrowseOK{
		Articles:   []protocol.ArticleSummary{},
		Categories: slices.DeleteFunc(categoryRows(reply), func(c protocol.Category) bool { return c.Articles == 0 }),
		Language:   reply.Language,
		Languages:  append([]string{}, reply.Languages...),
		More:       reply.More,
	}
	for _, f := range reply.Found {
		if err := cpushare.Yield(ctx); err != nil {
			return nil, service.Fault(err)
		}
		text := document.WithoutTitle(f.Article.Text, f.Article.Title)
		ok.Articles = append(ok.Articles, protocol.ArticleSummary{
			ID:        id.Format(id.Articles, id.FromBytes(f.Article.Id)),
			Title:     f.Article.Title,
			Excerpt:   document.Excerpt(text, b.Query, excerptLength),
			Language:  f.Article.Language,
			Direction: locale.Direction(f.Article.Language),
			Category:  categoryID(f.Category),
			Cursor:    base64.RawURLEncoding.EncodeToString(f.After),
		})
	}
	return ok, nil
}

func articleCursor(r *service.Reader, after string) []byte {
	cursor, err := base64.RawURLEncoding.DecodeString(after)
	if err != nil {
		r.Fail("after")
	}
	return cursor
}

func selectCategory(r *service.Reader, find *art.Find, category string) {
	if category == protocol.NoCategory {
		find.Uncategorized = true
		return
	}
	find.Category = r.OptionalID(id.Category, "category", category)
}

func readArticle(ctx context.Context, x *service.Exec, b *protocol.OfArticle) (*protocol.Suggested, *protocol.Error) {
	a, err := service.PublicArticle(ctx, x.Backend, x.Caller.Inbox, b.Article)
	if err != nil {
		return nil, err
	}
	article := forReader(x.Env, a)
	return &article, nil
}

func forReader(env *service.Env, a *art.Article) protocol.Suggested {
	return protocol.Suggested{
		ID:       id.Format(id.Articles, id.FromBytes(a.Id)),
		Title:    a.Title,
		Text:     a.Text,
		Language: a.Language,
		Document: documentOf(env, a),
	}
}
