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
