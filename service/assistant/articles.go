package assistant

import (
	"context"
	"slices"
	"unicode/utf8"

	"parley/engine/articles"
	"parley/engine/id"
	"parley/engine/msg/art"
	"parley/service/document"
	"parley/service/meaning"
)

// Article is an article of the knowledge base.
type Article struct {
	ID, Title, Text string
	URL             string // of its public page
}

// Query is a search for articles.
type Query struct {
	Text     string
	Language string // of the articles; empty = any
	Broad    bool   // weak matches count too, and not only those that the widget would suggest
}

// Command returns the query for the articles that the customers of an inbox may read. It may
// wait for the embeddings server.
func (q Query) Command(ctx context.Context, inbox id.ID, byMeaning *meaning.Search) *art.Command {
	s := &art.Suggest{Text: q.Text, Inbox: inbox.Bytes(), Language: q.Language, Broad: q.Broad}
	s.Similar = byMeaning.SimilarForAssistant(ctx, q.Text, inbox, s.UpTo)
	return &art.Command{Body: &art.Command_Suggest{Suggest: s}}
}

// Limits of the articles in a prompt.
const (
	maxArticles  = 10   // citation must match each number
	maxKnowledge = 9000 // code points of their numbers, titles and texts together
)

// Retrieve returns the articles that the model gets, with their texts shortened to the best passages. They are those for an agent's hint,
// which may be empty, for the customer's last turn, and for the last three turns, because a question such as "and how long does that take?"
// does not name its subject.
func (a *Assistant) Retrieve(ctx context.Context, hint string, lines []Line) ([]Article, error) {
	asked := slices.Compact(slices.DeleteFunc([]string{hint, questions(lines, 1), questions(lines, 3)}, func(q string) bool { return q == "" }))
	found, err := a.search(ctx, asked, true)
	if err != nil {
		return nil, err
	}
	room, texts := maxKnowledge, make([]string, len(found))
	for i, article := range found {
		room -= utf8.RuneCountInString(heading(i, article))
		texts[i] = document.Prompt(article.Text)
	}
	for i, text := range articles.Excerpts(texts, asked, room) {
		found[i].Text = text
	}
	return found, nil
}

// search looks for each text in the language of the customer's browser and in all languages, because the customer may write in another one.
// The results take turns, since the weak matches of one search could fill all places.
func (a *Assistant) search(ctx context.Context, texts []string, broad bool) (found []Article, _ error) {
	var results [][]Article
	for _, text := range texts {
		for _, language := range slices.Compact([]string{a.Locale, ""}) {
			result, err := a.Search(ctx, Query{Text: text, Language: language, Broad: broad})
			if err != nil {
				return nil, err
			}
			results = append(results, result)
		}
	}
	for place := range maxArticles {
		for _, result := range results {
			if place < len(result) && len(found) < maxArticles && indexOf(found, result[place]) < 0 {
				found = append(found, result[place])
			}
		}
	}
	return found, nil
}

// strongMatch returns the one of the given articles that fits a text best, or none if the widget would suggest none of them.
func (a *Assistant) strongMatch(ctx context.Context, text string, given []Article) ([]Article, error) {
	if len(given) == 0 {
		return nil, nil
	}
	found, err := a.search(ctx, []string{text}, false)
	for _, article := range found {
		if i := indexOf(given, article); i >= 0 {
			return given[i : i+1], nil
		}
	}
	return nil, err
}

func indexOf(all []Article, a Article) int {
	return slices.IndexFunc(all, func(other Article) bool { return other.ID == a.ID })
}
