package audit

import (
	"bytes"
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/proto"

	"parley/engine/id"
	"parley/engine/msg/art"
)

// CompareArticles adds the fields in which two versions of an article differ. It takes the
// names of their categories, which are empty for none and for a deleted one.
func (x *Content) CompareArticles(before, after *art.Article, oldCategory, newCategory string) {
	state := func(a *art.Article) string { return strings.ToLower(a.Visibility.String()) }
	inbox := func(a *art.Article) string { return id.Format(id.Inbox, id.FromBytes(a.Inbox)) }

	x.compare("title", before.Title, after.Title)
	if before.Text != after.Text {
		x.add("text", "", "")
	}
	x.compare("state", state(before), state(after))
	x.compare("language", before.Language, after.Language)
	x.compare("inbox", inbox(before), inbox(after))
	if !bytes.Equal(before.Category, after.Category) && oldCategory+newCategory != "" {
		x.add("category", oldCategory, newCategory)
	}
	if !slices.Equal(before.Questions, after.Questions) {
		x.add("questions", "", "") // they may be the words of customers
	}
}

// CompareCategories adds what an event has changed of a category. The earlier position is
// unknown, because it also changes with the other categories.
func (x *Content) CompareCategories(before *art.Category, put *art.CategoryPut) {
	x.compare("name", before.Name, put.Category.Name)
	x.compare("description", before.Description, put.Category.Description)
	if len(x.Fields) == 0 {
		x.add("position", "", strconv.Itoa(int(put.Position)))
	}
}

func (x *Content) compare(name, from, to string) {
	if from != to {
		x.add(name, from, to)
	}
}

func (x *Content) add(name, from, to string) {
	x.Fields = append(x.Fields, &Content_Field{Name: name, From: from, To: to})
}

// DeletesArticle reports whether the entry is the deletion of an article.
func (x *Entry) DeletesArticle() bool {
	c := x.GetContent()
	return c.GetType() == Content_ARTICLE && c.GetChange() == Content_DELETED
}

// ArticleIn returns what one of the entry's histories keeps of its article, which may be nil.
func (x *Entry) ArticleIn(history string, a *art.Article) *art.Article {
	switch {
	case a == nil:
		return nil
	case history == DeletedArticles:
		return &art.Article{Inbox: a.Inbox} // the inbox decides who sees the entry
	case x.DeletesArticle():
		return a // a restore needs all of it
	}
	a = proto.CloneOf(a)
	a.Questions = nil
	return a
}
