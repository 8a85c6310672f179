package audit

import (
	"parley/engine/audit"
	"parley/engine/id"
	"parley/engine/msg/art"
	"parley/index/store"
)

// articleChanges is the part of a writer for the knowledge base.
type articleChanges struct {
	latest     map[id.ID]*audit.Entry        // the values of keyArticle
	categories map[id.ID]*art.Category       // the values of keyCategory; empty if deleted
	versions   map[*audit.Entry]*art.Article // the article of each entry
	undone     []*audit.Entry                // the deletions of restored articles
}

func newArticleChanges() articleChanges {
	return articleChanges{
		latest:     map[id.ID]*audit.Entry{},
		categories: map[id.ID]*art.Category{},
		versions:   map[*audit.Entry]*art.Article{},
	}
}

// knowledgeChanged completes the entry of an article or a category by what came before it.
func (w *writer) knowledgeChanged(entry *audit.Entry, body *art.Event) error {
	if entry.Content.Type == audit.Content_CATEGORY {
		return w.categoryChanged(entry, body.GetCategoryPut())
	}
	return w.articleChanged(entry, body.GetArticlePut().GetArticle())
}

func (w *writer) articleChanged(entry *audit.Entry, article *art.Article) error {
	of := id.FromBytes(entry.Entity)
	before, err := w.latestOf(of)
	if err != nil {
		return err
	}
	if entry.DeletesArticle() {
		article = before.Article
	} else if before.Article != nil {
		from, err := w.category(id.FromBytes(before.Article.Category))
		if err != nil {
			return err
		}
		to, err := w.category(id.FromBytes(article.Category))
		if err != nil {
			return err
		}
		entry.Content.CompareArticles(before.Article, article, from.Name, to.Name)
	}
	if before.DeletesArticle() {
		entry.Content.Change = audit.Content_RESTORED
		w.articles.undone = append(w.articles.undone, before)
	}
	w.articles.versions[entry] = article
	w.articles.latest[of] = &audit.Entry{
		At: entry.At, Entity: entry.Entity, Seq: entry.Seq, Content: entry.Content, Article: article,
	}
	return nil
}

func (w *writer) categoryChanged(entry *audit.Entry, put *art.CategoryPut) error {
	of := id.FromBytes(entry.Entity)
	if put == nil {
		w.articles.categories[of] = &art.Category{}
		return nil
	}
	before, err := w.category(of)
	if err != nil {
		return err
	}
	if entry.Content.Change == audit.Content_CHANGED {
		entry.Content.CompareCategories(before, put)
	}
	w.articles.categories[of] = put.Category
	return nil
}

// latestOf returns the last entry of an article, or an empty one.
func (w *writer) latestOf(article id.ID) (*audit.Entry, error) {
	if known := w.articles.latest[article]; known != nil {
		return known, nil
	}
	stored, err := w.x.store.Get(store.Key(keyArticle, w.shard, article[:]...))
	if err != nil {
		return nil, err
	}
	entry := &audit.Entry{}
	return entry, entry.UnmarshalVT(stored)
}

// category returns an empty category if there is none with the id.
func (w *writer) category(of id.ID) (*art.Category, error) {
	if known := w.articles.categories[of]; known != nil {
		return known, nil
	}
	stored, err := w.x.store.Get(store.Key(keyCategory, w.shard, of[:]...))
	if err != nil {
		return nil, err
	}
	category := &art.Category{}
	return category, category.UnmarshalVT(stored)
}

// write must follow the entries in the batch, because it may remove some of them.
func (c *articleChanges) write(b *store.Batch, shard uint16) {
	for of, entry := range c.latest {
		value, _ := entry.MarshalVT() // has no error
		b.Set(store.Key(keyArticle, shard, of[:]...), value)
	}
	for of, category := range c.categories {
		value, _ := category.MarshalVT()
		b.Set(store.Key(keyCategory, shard, of[:]...), value)
	}
	for _, deletion := range c.undone {
		b.Delete(append(historyPrefix(shard, []byte(audit.DeletedArticles)), deletion.Position()...))
	}
}
