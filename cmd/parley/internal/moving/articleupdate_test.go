package moving_test

import (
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

func TestLinksThatMakeAPageTooLongAreKept(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		files := map[string]string{
			"order.md": "Write to us.",
			"parts.md": strings.Repeat("- [Part](order.md)\n", 250),
			"terms.md": strings.Repeat("word ", 5000) + "[Part](order.md)",
		}
		for _, dry := range []bool{true, false} {
			out := r.importFiles(moving.ArticleOptions{DryRun: dry}, files)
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
