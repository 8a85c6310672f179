package articles_test

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"pgregory.net/rapid"

	"parley/engine/articles"
)

func TestExcerptsHaveTheAnswer(t *testing.T) {
	const sentence = "Our rules apply to each contract with the shop. "
	paragraphs := strings.Repeat(strings.Repeat(sentence, 8)+"\n\n", 25)
	for _, c := range []struct{ name, question, before, answer, after string }{
		{"the last paragraph", "Hello, can you transport my bicycle?", paragraphs + paragraphs, "Bicycles travel in a box.", ""},
		{"a misspelt word", "bicyle", paragraphs, "Bicycles travel in a box.", "\n\n" + paragraphs},
		{"below a heading", "bicycle", paragraphs, "**Bicycles**\n\n" + strings.Repeat("They travel in a box. ", 20) + "Always.", "\n\n" + paragraphs},
		{"no paragraphs", "bicycle", strings.Repeat(sentence, 200), "Bicycles travel in a box.", " " + strings.Repeat(sentence, 200)},
		{"no spaces", "自転車を送れますか", strings.Repeat("規約はすべての契約に適用されます。", 1000), "自転車は箱に入れてください。", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			const short = "Parcels take two days."
			texts := append(slices.Repeat([]string{paragraphs}, 8), short, c.before+c.answer+c.after)
			if got := articles.Excerpts(texts, []string{c.question}, 7000); got[8] != short || !strings.Contains(got[9], c.answer) {
				t.Errorf("the last two are %q", got[8:])
			}
		})
	}
}

func TestTheBestMatchGetsTheSpareRoom(t *testing.T) {
	text := strings.Repeat(strings.Repeat("Our rules apply to each contract. ", 10)+"\n\n", 8) + "Bicycles travel in a box."
	if got := articles.Excerpts(slices.Repeat([]string{text}, 10), []string{"bicycle"}, 9000); got[0] != text || len(got[9]) > 900 {
		t.Errorf("the first is %q, and the last %q", got[0], got[9])
	}
}

func TestExcerptsFitTheRoom(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		piece := rapid.SampledFrom([]string{"box ", "\n", "\n\n", ". ", "?", strings.Repeat("é", 700), strings.Repeat("a bicycle ", 30)})
		text := rapid.Map(rapid.SliceOfN(piece, 1, 30), func(pieces []string) string { return strings.Join(pieces, "") })
		texts, room := rapid.SliceOfN(text, 0, 10).Draw(t, "texts"), rapid.IntRange(6900, 9000).Draw(t, "room")
		got := articles.Excerpts(texts, []string{text.Draw(t, "question")}, room)
		if n := utf8.RuneCountInString(strings.Join(got, "")); n > room || len(got) != len(texts) || slices.Contains(got, "") {
			t.Fatalf("%d characters: %q", n, got)
		}
		for i, excerpt := range got {
			for part := range strings.SplitSeq(excerpt, "\n[…]\n") {
				if !strings.Contains(texts[i], part) {
					t.Fatalf("text %d lacks %q", i, part)
				}
			}
		}
	})
}

func TestAPassageKeepsItsHeadingsAndTheHeaderOfItsTable(t *testing.T) {
	const header = "| Country | Cost |\n|---|---|\n"
	rows := strings.Repeat("| Austria | Free |\n", 200)
	text := "## Delivery\n\nIt is quick.\n\n## Returns\n\n```\n# a comment\n```\n\n### Abroad\n\n" +
		header + rows + "| Peru | 9 euros |\n" + rows
	got := articles.Excerpts([]string{text}, []string{"Peru"}, 680)[0]
	for _, want := range []string{"## Returns\n### Abroad\n" + header + "| ", "| Peru | 9 euros |"} {
		if !strings.Contains(got, want) || utf8.RuneCountInString(got) > 680 {
			t.Errorf("want %q in 680 characters: %q", want, got)
		}
	}
}
