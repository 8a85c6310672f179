package articles_test

import (
	"slices"
	"strings"
	"testing"

	"parley/engine/articles"
	"parley/engine/stage"
)

// turnsOf reads messages that are separated by bars. "agent" is a reply, and "card" sends a new article.
func turnsOf(chat string) (turns []articles.Turn) {
	for n, text := range strings.Split(chat, "|") {
		var turn articles.Turn
		switch text {
		case "agent":
		case "card":
			turn.Article = stage.ID(1)
			turn.Article[0] = byte(n)
		default:
			turn.Words = func() string { return text }
		}
		turns = append(turns, turn)
	}
	return turns
}

func TestFirstQuestion(t *testing.T) {
	for _, c := range []struct{ chat, want string }{
		{"hi|anyone there?|agent|I have a quick question|AB1234|thanks", ""},
		{"Good morning|agent|my parcel is late|agent|Is the blue one cheaper?", "my parcel is late"},
		{"Hi, my name is Kim Berg. The lamp arrived broken.", "The lamp arrived broken."},
		{"refund", "refund"},
		{"Dear Ms Berg,\nI bought a lamp. Can I get a\nsecond invoice?\n\nKim Lund\nMain Street 1", "Can I get a second invoice?"},
		{"Guten Tag, ich habe eine Frage|Wo bleibt mein Paket?", "Wo bleibt mein Paket?"},
		{"你好。退款什么时候到账？", "退款什么时候到账？"},
		{strings.Repeat("late lamp ", 1000), strings.TrimSpace(strings.Repeat("late lamp ", 20))},
	} {
		if got := articles.FirstQuestion(turnsOf(c.chat), ""); got != c.want {
			t.Errorf("%.80q: got %q, want %q", c.chat, got, c.want)
		}
	}
}

func TestAnsweredQuestions(t *testing.T) {
	for _, c := range []struct {
		chat string
		want []string
	}{
		{"hi|card|Is the lamp cheaper?", nil},
		{"hi|my parcel is late|agent|Kim Lund, Main Street|card", []string{"my parcel is late"}},
		{"Is the lamp cheaper?|agent|Can I pay by invoice?|ok|card", []string{"Can I pay by invoice?"}},
		{"parcel late|card|thanks|card|lamp broken|card", []string{"parcel late", "parcel late", "lamp broken"}},
	} {
		var got []string
		for _, text := range articles.AnsweredQuestions(turnsOf(c.chat), "en") {
			got = append(got, text)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%q: got %q, want %q", c.chat, got, c.want)
		}
	}
}

func TestSimilarQuestionsAreGrouped(t *testing.T) {
	var g articles.Grouper
	for _, text := range []string{"Where is my order?", "Cancel order 4711", "cancelling my orders", "How do I cancel my last order?"} {
		g.Add("shop", text, "en")
	}
	g.Add("bank", "Cancel my order", "en")
	var counts []int
	for _, group := range g.Groups() {
		counts = append(counts, group.Count)
	}
	if !slices.Equal(counts, []int{3, 1, 1}) {
		t.Errorf("groups of %v", counts)
	}
}
