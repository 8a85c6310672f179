package moving

import (
	"cmp"
	"context"
	"errors"
	"slices"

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
			all.articles = append(all.articles, Article{Article: a.Article})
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

// existingArticle is an article that the centre had before the import.
type existingArticle struct {
	id   string
	text string // without links to articles, which an earlier run may have changed
}

// rememberArticles notes the articles, categories and pictures that the centre has.
func (w *writer) rememberArticles(all *contents) {
	w.articles = map[string][]existingArticle{}
	w.storedPictures = map[string]bool{}
	for i, a := range all.articles {
		key := articleKey(&a.Article)
		existing := existingArticle{id: all.articleRows[i].ID, text: withoutAddresses(a.Text)}
		w.articles[key] = append(w.articles[key], existing)
		for _, name := range articles.PictureNames(a.Text) {
			w.storedPictures[name] = true
		}
	}
	w.categories = map[string]string{}
	for _, c := range all.categories {
		w.categories[spelling.Login(c.key())] = c.id
	}
}

// article creates an article unless the centre has it.
func (o *objects) article(a Article) {
	saved := o.matchArticle(&a.Article)
	if saved == "" {
		saved = o.createArticle(a.Article)
	} else {
		o.summary.count("articles", protocol.ImportUnchanged, 1)
	}
	if saved != "" {
		o.links.add(saved, a)
	}
}

// matchArticle returns the id of the centre's article for a record, or "". Among several with the
// same key, the text decides.
func (w *writer) matchArticle(a *protocol.Article) string {
	key := articleKey(a)
	free := w.articles[key]
	if len(free) == 0 {
		return ""
	}
	text := withoutAddresses(a.Text)
	i := max(0, slices.IndexFunc(free, func(e existingArticle) bool { return e.text == text }))
	matched := free[i].id
	w.articles[key] = slices.Delete(free, i, i+1)
	return matched
}

// createArticle returns the id of the new article, or "" if none is saved.
func (o *objects) createArticle(a protocol.Article) string {
	a.Inbox = cmp.Or(o.inbox(a.Inbox, a.Inbox), a.Inbox) // without an inbox it would be shown in all
	a.Category = o.categoryID(a.Category)
	a.Text = o.withPictures(&a)
	if o.err != nil {
		return ""
	}
	var ok protocol.OfArticle
	if !o.DryRun {
		o.err = o.centre.callOnce(o.ctx, "put_article", protocol.PutArticle{Article: a}, &ok)
	}
	why := refusedContent(o.err)
	// A centre that cannot store the state or the questions yet takes the rest of the import.
	if a.State != "" || a.Questions != nil {
		why = refusedOrTooOld(o.err)
	}
	switch {
	case why != "":
		o.summary.count("articles", protocol.ImportRefused, 1)
		o.summary.problem("articles: %.60q: %s", a.Title, why)
		o.err = nil
	case o.err == nil:
		o.summary.count("articles", protocol.ImportCreated, 1)
	}
	return ok.Article
}
