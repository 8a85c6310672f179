// Package articlebench measures how often the knowledge base finds the right article for a question. It is `parley bench articles`.
package articlebench

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
	"unicode/utf8"

	"parley/engine/locale"
	"parley/engine/spelling"
)

// Article is an article that can be found.
type Article struct {
	ID        string   `json:"id"` // may be empty
	Title     string   `json:"title"`
	Text      string   `json:"text"`
	Language  string   `json:"language"`
	Questions []string `json:"questions"` // examples, which are searched too
}

// Question is a question of a customer.
type Question struct {
	Text    string `json:"text"`
	Article string `json:"article"` // the id, the title or the address of the article that answers it; empty = none does

	// What else an assistant should do. Only `parley bench assistant` reads these.
	Handover  Cell   `json:"handover"`
	Tool      string `json:"tool"`
	Arguments Cell   `json:"arguments"`

	place string // in its file, for errors
}

// Cell is the text of a cell in a table. In JSON it may be any value.
type Cell string

// UnmarshalJSON implements json.Unmarshaler.
func (c *Cell) UnmarshalJSON(data []byte) error {
	if json.Unmarshal(data, (*string)(c)) != nil {
		*c = Cell(data)
	}
	return nil
}

// Set is a knowledge base with questions.
type Set struct {
	Name      string // may be empty
	Source    string // where the articles are from
	Articles  []Article
	Questions []Question
}

// Use replaces the articles. Questions that name one of the former articles by its id get its title, unless the id stays.
func (s *Set) Use(source string, articles []Article) {
	titles := map[string]string{}
	for _, a := range s.Articles {
		titles[a.ID] = a.Title
	}
	for _, a := range articles {
		delete(titles, a.ID)
	}
	for i, q := range s.Questions {
		if q.Article != "" {
			s.Questions[i].Article = cmp.Or(titles[q.Article], q.Article)
		}
	}
	s.Source, s.Articles = source, articles
}

const (
	none        = -1     // in place of the index of an article
	maxQuestion = 10_000 // code points, as in a message
	maxFaults   = 20     // that an error lists
)

// Expected returns the index of each question's article, or -1. Of articles with the same title,
// that in the customers' language is meant. The error lists the questions that cannot be measured,
// also those that check refuses. check may be nil.
func (s *Set) Expected(language string, check func(*Question) error) ([]int, error) {
	byID, byTitle := map[string][]int{}, map[string][]int{}
	for i, a := range s.Articles {
		byID[a.ID] = append(byID[a.ID], i)
		byTitle[fold(a.Title)] = append(byTitle[fold(a.Title)], i)
	}
	var faults []error
	wanted := make([]int, len(s.Questions))
	for n, q := range s.Questions {
		named := byID[q.Article]
		if len(named) == 0 && strings.Contains(q.Article, "/articles/") {
			article, _, _ := strings.Cut(path.Base(q.Article), "-") // the title may follow the id
			named = byID[article]
		}
		if len(named) == 0 {
			named = byTitle[fold(q.Article)]
		}
		if inLanguage := slices.DeleteFunc(slices.Clone(named), func(i int) bool { return !readable(s.Articles[i].Language, language) }); len(inLanguage) > 0 {
			named = inLanguage
		}
		switch {
		case spelling.Blank(q.Text):
			faults = append(faults, fmt.Errorf("%s: the question is empty", q.place))
		case utf8.RuneCountInString(q.Text) > maxQuestion:
			faults = append(faults, fmt.Errorf("%s: the question has more than %d characters", q.place, maxQuestion))
		case q.Article == "":
			wanted[n] = none
		case len(named) == 0:
			faults = append(faults, fmt.Errorf("%s: no article has the title or the id %.200q", q.place, q.Article))
		case len(named) > 1:
			faults = append(faults, fmt.Errorf("%s: %d articles are named %.200q; give the id of one, or --language", q.place, len(named), q.Article))
		default:
			wanted[n] = named[0]
		}
		if check == nil {
			continue
		}
		if err := check(&q); err != nil {
			faults = append(faults, fmt.Errorf("%s: %w", q.place, err))
		}
	}
	if len(faults) > maxFaults {
		faults = append(faults[:maxFaults], fmt.Errorf("and %d more", len(faults)-maxFaults))
	}
	if len(faults) > 0 {
		return nil, fmt.Errorf("some questions cannot be measured with %s:\n%w", s.Source, errors.Join(faults...))
	}
	return wanted, nil
}

var plainQuotes = strings.NewReplacer("’", "'", "‘", "'", "“", `"`, "”", `"`)

// fold returns the form in which titles and the names of columns and inboxes are compared. Spreadsheets curl quotation marks as they are typed.
func fold(name string) string {
	return strings.Join(strings.Fields(plainQuotes.Replace(spelling.Search(name))), " ")
}

// readable reports whether an article is in the language of a customer. Either may have none.
func readable(article, customer string) bool {
	return article == "" || customer == "" || locale.Written(article) == locale.Written(customer)
}
