package articles_test

import (
	"fmt"
	"strings"
	"testing"

	"parley/engine/articles"
	"parley/engine/event"
	"parley/engine/msg/art"
)

func TestAnArticleBeyondTheNearestHasNoAdvantage(t *testing.T) {
	s := newStage()
	add := func(title string) []byte {
		return do(t, s, event.Agent(sofia), put(&art.Article{Title: title, Text: "Read on."})).Id
	}
	add("Battery charge")
	similar := []*art.Similar{{Id: add("Service charge"), Similarity: 0.2}}
	for n := range articles.MaxSimilar - 1 {
		similar = append(similar, &art.Similar{Id: add(fmt.Sprint("Shop ", n))})
	}
	question := suggest("What do you charge?", "", shop)
	question.GetSuggest().Similar = similar
	if got := titles(do(t, s, event.System, question)); !strings.HasPrefix(got, "Service charge") {
		t.Error(got)
	}
}

func TestWordsDecideIfNoneOfTheNearestIsReadable(t *testing.T) {
	s := base(t)
	question := suggest("I want to return my tent", "en", shop)
	for n := range articles.MaxSimilar {
		a := &art.Article{Title: fmt.Sprint("Laden ", n), Text: "Lesen Sie weiter.", Language: "de"}
		near := &art.Similar{Id: do(t, s, event.Agent(sofia), put(a)).Id}
		question.GetSuggest().Similar = append(question.GetSuggest().Similar, near)
	}
	if got := titles(do(t, s, event.System, question)); got != "Returning an item" {
		t.Error(got)
	}
}

func TestAWeakMatchDoesNotHideAnUntranslatedAnswer(t *testing.T) {
	s := newStage()
	add := func(title, language string, similarity float32) *art.Similar {
		a := &art.Article{Title: title, Text: "…", Language: language}
		return &art.Similar{Id: do(t, s, event.Agent(sofia), put(a)).Id, Similarity: similarity}
	}
	question := suggest("Wann kommt mein Geld?", "de", shop)
	question.GetSuggest().Similar = []*art.Similar{add("Refunds", "en", 0.6), add("Versand", "de", 0.05)}
	for _, forModel := range []bool{false, true} {
		question.GetSuggest().Broad = forModel
		if got := titles(do(t, s, event.System, question)); !strings.HasPrefix(got, "Refunds") {
			t.Errorf("for a model %t: %s", forModel, got)
		}
	}
}
