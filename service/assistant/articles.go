package assistant

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"unicode/utf8"

	"parley/engine/articles"
)

// Article is an article of the knowledge base.
type Article struct {
	ID, Title, Text string
	URL             string // of its public page
}

// Limits of the articles in a prompt.
const (
	maxArticles  = 3
	maxKnowledge = 9000 // code points of their texts together
)

// retrieve returns the articles for an agent's hint, which may be empty, and for the customer's last turn. A question such as "and how long does
// that take?" has no words to search for, so those for the last three turns follow.
func (a *Assistant) retrieve(ctx context.Context, hint string, lines []Line) ([]Article, error) {
	var found []Article
	asked := questions(lines, 3)
	for _, question := range slices.Compact([]string{keywords(hint), keywords(questions(lines, 1)), keywords(asked)}) {
		if question == "" {
			continue
		}
		more, err := a.Search(ctx, question)
		if err != nil {
			return nil, err
		}
		for _, article := range more {
			if len(found) < maxArticles && !slices.ContainsFunc(found, func(f Article) bool { return f.ID == article.ID }) {
				found = append(found, article)
			}
		}
	}
	for i := range found {
		found[i].Text = excerpt(found[i].Text, keywords(hint+" "+asked), maxKnowledge/len(found))
	}
	return found, nil
}

// maxPassage is the length of the parts of which an excerpt is made, in code points.
const maxPassage = 1000

// excerpt shortens a text to a number of code points. It keeps the passages that have most words of the question, in their order.
func excerpt(text, question string, room int) string {
	if utf8.RuneCountInString(text) <= room {
		return text
	}
	type passage struct {
		text       string
		at, shared int
	}
	var all, kept []passage
	words := slices.Compact(slices.Sorted(slices.Values(articles.Words(question))))
	for paragraph := range strings.SplitAfterSeq(text, "\n\n") {
		for part := range slices.Chunk([]rune(paragraph), maxPassage) {
			p := passage{text: string(part), at: len(all)}
			for _, w := range slices.Compact(slices.Sorted(slices.Values(articles.Words(p.text)))) {
				if _, ok := slices.BinarySearch(words, w); ok {
					p.shared++
				}
			}
			all = append(all, p)
		}
	}
	slices.SortStableFunc(all, func(a, b passage) int { return cmp.Compare(b.shared, a.shared) })
	for _, p := range all {
		if room -= utf8.RuneCountInString(p.text); room < 0 {
			break
		}
		kept = append(kept, p)
	}
	slices.SortFunc(kept, func(a, b passage) int { return cmp.Compare(a.at, b.at) })
	var b strings.Builder
	for _, p := range kept {
		b.WriteString(p.text)
	}
	return b.String()
}
