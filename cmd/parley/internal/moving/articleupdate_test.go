package moving_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"parley/cmd/parley/internal/moving"
	"parley/node/nodetest"
)

// importFiles imports a folder with some files, and returns the output.
func (r *rig) importFiles(o moving.ArticleOptions, files map[string]string) string {
	r.t.Helper()
	dir := r.t.TempDir()
	for name, text := range files {
		must(r.t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	var out strings.Builder
	s := moving.NewSummary(&out)
	o.PublicURL = r.URL
	must(r.t, moving.ImportArticles(r.t.Context(), dir, &r.Centre, o, s))
	return out.String() + s.String()
}

func TestAPublishedPageThatBecomesADraft(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		o := moving.ArticleOptions{State: "published"}
		files := map[string]string{"a.md": "a", "b.md": "b", "c.md": "[d](d.md)", "d.md": "{{ d }}"}
		has(t, r.importFiles(o, files), "drafts: 1 created", `d.md: line 1: "{{ d }}" is not`,
			"c.md: the link to d.md works once")

		files["a.md"] = "---\nhidden: true\n---\na"
		files["b.md"] = "b {% if staff %}"
		has(t, r.importFiles(o, files), `"A" is still published`, `"B" is still published`)
		r.importFiles(moving.ArticleOptions{Update: true, DryRun: true}, files)
		equal(t, r.articleStates(), "A published, B published, C published, D draft")

		// The option is for new articles, so it withdraws none.
		out := r.importFiles(moving.ArticleOptions{Update: true, State: "draft"}, files)
		has(t, out, "2 updated")
		equal(t, r.articleStates(), "A draft, B draft, C published, D draft")

		files["d.md"] = "d"
		o.Update = true
		has(t, r.importFiles(o, files), `"D" stays a draft`, "3 unchanged, 1 updated")
		equal(t, r.articleStates(), "A draft, B draft, C published, D draft")
	})
}

func TestImportedArticlesAreDraftsUntilTheyArePublished(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		files := map[string]string{
			"a.md": "[b](b.md)", "b.md": "b", "c.md": "---\nhidden: true\n---\nc",
			"d.md": "---\nstate: draft\n---\nd", "e.md": "---\nstate: internal\n---\ne",
		}
		has(t, r.importFiles(moving.ArticleOptions{}, files), "drafts: 4 created")
		out := r.importFiles(moving.ArticleOptions{Update: true, State: "published"}, files)
		has(t, out, `"A" stays a draft; --publish publishes it`)
		r.importFiles(moving.ArticleOptions{Publish: true, DryRun: true}, files)
		equal(t, r.articleStates(), "A draft, B draft, C draft, D draft, E internal")

		files["b.md"], files["f.md"] = "Not reviewed", "[b](b.md)"
		out = r.importFiles(moving.ArticleOptions{Publish: true}, files)
		has(t, out, "1 created", "1 updated", `"B" stays a draft, because its text differs`)
		lacks(t, out, "drafts:")
		equal(t, r.articleStates(), "A published, B draft, C draft, D draft, E internal, F published")

		files["b.md"] = "Reviewed"
		r.importFiles(moving.ArticleOptions{Update: true, Publish: true}, files)
		files["b.md"] = "Not reviewed"
		const published = "A published, B published, C draft, D draft, E internal, F published"
		equal(t, r.articleStates(), published)

		// A text that is imported as internal does not become public through an article with its title.
		has(t, r.importFiles(moving.ArticleOptions{Update: true, State: "internal"}, files), "does not replace")
		lacks(t, r.exported(), "Not reviewed")

		has(t, r.importFiles(moving.ArticleOptions{Update: true}, files), "1 updated")
		has(t, r.exported(), "Not reviewed")
		equal(t, r.articleStates(), published)
	})
}

func TestTheStateOfAFileOnlyRestrictsItsArticle(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		states := []string{"draft", "internal", "published"} // the fewest readers first
		before, after := map[string]string{}, map[string]string{}
		var want []string
		for i, was := range states {
			for j, is := range states {
				title := fmt.Sprintf("A%d%d", i, j)
				before[title+".md"] = "---\nstate: " + was + "\n---\na"
				after[title+".md"] = "---\nstate: " + is + "\n---\na"
				want = append(want, title+" "+states[min(i, j)])
			}
		}
		r.importFiles(moving.ArticleOptions{}, before)
		created := r.articleStates()
		has(t, r.importFiles(moving.ArticleOptions{}, after), `"A21" is still published; --update makes it internal`)
		equal(t, r.articleStates(), created)
		has(t, r.importFiles(moving.ArticleOptions{Update: true}, after), `"A10" was internal, and becomes a draft`)
		equal(t, r.articleStates(), strings.Join(want, ", "))
	})
}

func TestLinksThatMakeAPageTooLongAreKept(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		files := map[string]string{
			"order.md": "Write to us.",
			"parts.md": strings.Repeat("- [Part](order.md)\n", 250),
			"terms.md": strings.Repeat("word ", 5000) + "[Part](order.md)",
		}
		for _, dry := range []bool{true, false} {
			out := r.importFiles(moving.ArticleOptions{State: "published", DryRun: dry}, files)
			has(t, out, "articles: 3 created, 1 refused", "becomes 2 articles",
				"terms.md: it has 25004")
		}
		exported := r.exported()
		equal(t, strings.Count(exported, "[Part]("+r.page("Shop", "Write")+")"), 250)
		has(t, exported, `"title":"Parts (2)"`, "[Parts (2)](http")
		lacks(t, exported, "Terms")
		out := r.importFiles(moving.ArticleOptions{}, files)
		has(t, out, "3 unchanged")
		lacks(t, out, "another text")
	})
}
