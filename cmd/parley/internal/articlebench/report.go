package articlebench

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"
	"time"

	"parley/bench/measure"
)

// Report is the result of `parley bench articles`, as --json writes it.
type Report struct {
	Scenario string   `json:"scenario"`
	Commit   string   `json:"commit"`
	Language string   `json:"language,omitempty"` // of the customers
	Model    string   `json:"model,omitempty"`    // of the embeddings
	Sets     []Result `json:"sets"`

	ListMissed bool `json:"-"` // Write lists the missed questions
}

// Result is what was measured with one set.
type Result struct {
	Name     string `json:"name,omitempty"`
	Source   string `json:"source"`
	Articles int    `json:"articles"`

	Ranking              // by words alone
	WithMeaning *Ranking `json:"with_meaning,omitempty"`
}

// Ranking is how well one ranking finds the articles.
type Ranking struct {
	Widget       Share `json:"widget"`       // questions whose article is suggested
	Unanswerable Share `json:"unanswerable"` // questions without an article that get a suggestion
	Assistant    Share `json:"assistant"`    // questions whose article the model gets
	Page         Share `json:"page"`         // questions whose article is among the first ten on the article page

	Search measure.Quantiles `json:"search_ms"` // of the widget, with the request for the vector
	Missed []Miss            `json:"missed"`
}

// Share is a part of the questions.
type Share struct {
	Count   int     `json:"count"`
	Of      int     `json:"of"`
	Percent float64 `json:"percent"` // 0 without questions
}

// Add counts a question, and returns whether it is in the share.
func (s *Share) Add(in bool) bool {
	if s.Of++; in {
		s.Count++
	}
	s.Percent = math.Round(1000*float64(s.Count)/float64(s.Of)) / 10
	return in
}

// Miss is a question whose article was not found everywhere, or that has no article and got a suggestion.
type Miss struct {
	Question  string   `json:"question"`
	Article   string   `json:"article,omitempty"`   // its title
	MissedBy  []string `json:"missed_by,omitempty"` // widget, assistant, page
	Suggested []string `json:"suggested"`           // the titles that the widget shows
}

// Quantiles sorts times, of which there is at least one, and returns their quantiles.
func Quantiles(times []time.Duration) measure.Quantiles {
	slices.Sort(times)
	at := func(q float64) float64 { return float64(times[int(q*float64(len(times)))].Microseconds()) / 1000 }
	return measure.Quantiles{P50: at(0.5), P99: at(0.99), P999: at(0.999)}
}

// Write prints the report for people.
func (r *Report) Write(w io.Writer) {
	fmt.Fprintf(w, "articles: how often a question finds its article, commit %s\n", r.Commit)
	for _, s := range r.Sets {
		fmt.Fprintf(w, "\n%s\n  articles: %d, questions: %d\n", cmp.Or(s.Name, "With "+s.Source), s.Articles, s.Widget.Of+s.Unanswerable.Of)
		if s.WithMeaning == nil {
			s.write(w, r.ListMissed)
			continue
		}
		fmt.Fprintln(w, "\n  By words alone")
		s.write(w, false)
		fmt.Fprintf(w, "\n  By words and meaning, with %s\n", r.Model)
		s.WithMeaning.write(w, r.ListMissed)
	}
	if !r.ListMissed && slices.ContainsFunc(r.Sets, Result.hasMisses) {
		fmt.Fprintln(w, "\n--missed lists the questions that were missed.")
	}
}

// hasMisses reports whether --missed would list a question.
func (s Result) hasMisses() bool { return len(cmp.Or(s.WithMeaning, &s.Ranking).Missed) > 0 }

func (r *Ranking) write(w io.Writer, listMissed bool) {
	r.Widget.Write(w, "among the widget's three suggestions")
	r.Assistant.Write(w, "among the articles that the model gets")
	r.Page.Write(w, "among the first ten on the article page")
	r.Unanswerable.Write(w, "no article, but a suggestion (less is better)")
	fmt.Fprintf(w, "  %-46s p50 %.2f  p99 %.2f ms\n", "time of a search", r.Search.P50, r.Search.P99)
	if listMissed {
		r.writeMissed(w)
	}
}

// Write prints the share as a line of a report.
func (s Share) Write(w io.Writer, name string) {
	if s.Of == 0 {
		fmt.Fprintf(w, "  %-46s no such questions\n", name)
		return
	}
	fmt.Fprintf(w, "  %-46s %5.1f %%  %d of %d\n", name, s.Percent, s.Count, s.Of)
}

// writeMissed lists the missed questions by article, first the article that has most of them.
func (r *Ranking) writeMissed(w io.Writer) {
	byArticle := map[string][]Miss{}
	var titles []string
	for _, m := range r.Missed {
		if byArticle[m.Article] == nil && m.Article != "" {
			titles = append(titles, m.Article)
		}
		byArticle[m.Article] = append(byArticle[m.Article], m)
	}
	slices.SortStableFunc(titles, func(a, b string) int { return len(byArticle[b]) - len(byArticle[a]) })
	for _, title := range append(titles, "") {
		if title != "" {
			fmt.Fprintf(w, "\n  Questions that miss %q:\n", title)
		} else if len(byArticle[""]) > 0 {
			fmt.Fprintln(w, "\n  Questions without an article that get a suggestion:")
		}
		for _, m := range byArticle[title] {
			fmt.Fprintf(w, "    %.200q\n      ", m.Question)
			if title != "" {
				fmt.Fprintf(w, "missed by: %s; ", strings.Join(m.MissedBy, ", "))
			}
			suggested := make([]string, len(m.Suggested))
			for i, s := range m.Suggested {
				suggested[i] = fmt.Sprintf("%q", s)
			}
			fmt.Fprintf(w, "suggested: %s\n", cmp.Or(strings.Join(suggested, ", "), "nothing"))
		}
	}
}
