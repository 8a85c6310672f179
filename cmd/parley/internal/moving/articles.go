package moving

import (
	"cmp"
	"context"
	"errors"

	"parley/client"
	"parley/engine/articles"
	"parley/engine/spelling"
	"parley/gateway/protocol"
)

// valueOf returns the zero value for nil.
func valueOf[T any](p *T) (value T) {
	if p != nil {
		value = *p
	}
	return value
}

// readArticles adds the categories and articles to contents that have their names.
func (c *Centre) readArticles(ctx context.Context, all *contents) (err error) {
	if all.categories, err = c.categories(ctx); err != nil {
		return err
	}
	keys := map[string]*string{}
	for _, category := range all.categories {
		keys[category.id] = new(category.key())
	}
	states := []string{protocol.ArticlePublished, protocol.ArticleInternal, protocol.ArticleDraft}
	for find, more := (protocol.FindArticles{States: states, Limit: 200}), true; more; {
		var ok protocol.ArticlesOK
		err := c.call(ctx, "articles", find, &ok)
		if unknownField(err) {
			find.States = nil // an older release has only published articles
			err = c.call(ctx, "articles", find, &ok)
		}
		if err != nil {
			return err
		}
		all.articleRows = append(all.articleRows, ok.Articles...)
		for _, a := range ok.Articles {
			find.After = a.Cursor
			a.Inbox = all.names[a.Inbox]
			a.Category = keys[valueOf(a.Category)]
			if len(valueOf(a.Questions)) == 0 {
				a.Questions = nil
			}
			all.articles = append(all.articles, a.Article)
		}
		more = ok.More
	}
	return nil
}

func unknownField(err error) bool {
	e, refused := errors.AsType[*client.Error](err)
	return refused && e.Code == protocol.UnknownField
}

// refusedOrTooOld is refusedContent for an object that a centre may not support yet.
func refusedOrTooOld(err error) string {
	if e, refused := errors.AsType[*client.Error](err); refused && tooOld(err) {
		return e.Message
	}
	return refusedContent(err)
}

// rememberArticles notes the articles, categories and pictures that the centre has.
func (w *writer) rememberArticles(all *contents) {
	w.articles = map[string]int{}
	w.storedPictures = map[string]bool{}
	for _, a := range all.articles {
		w.articles[articleKey(&a)]++
		for _, name := range articles.PictureNames(a.Text) {
			w.storedPictures[name] = true
		}
	}
	w.categories = map[string]string{}
	for _, c := range all.categories {
		w.categories[spelling.Login(c.key())] = c.id
	}
}

func (o *objects) article(a protocol.Article) {
	if key := articleKey(&a); o.articles[key] > 0 {
		o.articles[key]--
		o.summary.count("articles", protocol.ImportUnchanged, 1)
		return
	}
	a.Inbox = cmp.Or(o.inbox(a.Inbox, a.Inbox), a.Inbox) // without an inbox it would be shown in all
	a.Category = o.categoryID(a.Category)
	a.Text = o.withPictures(&a)
	o.put("articles", a.Title, "put_article", protocol.PutArticle{Article: a})
	// A centre that cannot store the state or the questions yet takes the rest of the import.
	if tooOld(o.err) && (a.State != "" || a.Questions != nil) {
		o.summary.count("articles", protocol.ImportRefused, 1)
		o.summary.problem("articles: %.60q: %s", a.Title, refusedOrTooOld(o.err))
		o.err = nil
	}
}
