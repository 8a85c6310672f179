package moving_test

import (
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"parley/cmd/parley/internal/moving"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/node/nodetest"
)

func (r *rig) articles() []protocol.ArticleRow {
	return ask[protocol.ArticlesOK](r, "articles", object{}).Articles
}

func TestImportOfAFolder(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, dir := newRig(t), t.TempDir()
		write := func(file, content string) {
			must(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, file)), 0o700))
			must(t, os.WriteFile(filepath.Join(dir, file), []byte(content), 0o600))
		}
		run := func(o moving.ArticleOptions, printed ...string) string {
			t.Helper()
			var out strings.Builder
			s := moving.NewSummary(&out)
			o.Inbox, o.State, o.PublicURL = "shop", "published", r.URL
			must(t, moving.ImportArticles(t.Context(), dir, &r.Centre, o, s))
			has(t, out.String()+s.String(), printed...)
			return out.String()
		}
		write("map.png", string(gatewaytest.Picture(3)))
		write("costs.md", "![Map](map.png) ![Logo](logo.svg) [More](returns/overview.html)")
		write("logo.svg", "<svg/>")
		write("orders/overview.md", "Of orders")
		write("returns/overview.html", "<p>Of returns")
		write("empty.md", "")

		for _, dry := range []bool{true, false} {
			run(moving.ArticleOptions{DryRun: dry}, "articles: 3 created, 1 refused", "categories: 2 created",
				"pictures: 1 created", `costs.md: the picture "logo.svg" is left out`, "empty.md: it has no text")
		}
		all := r.articles()
		has(t, all[0].Text, "![Map](picture:", " Logo [More](http://parley.test/articles/")
		for _, a := range all {
			equal(t, strings.Contains(all[0].Text, a.ID), a.Text == "Of returns")
		}
		lacks(t, run(moving.ArticleOptions{}, "3 unchanged"), "another text")

		write("accounts/overview.md", "Of accounts")
		write("orders/overview.md", "Changed")
		run(moving.ArticleOptions{}, "articles: 1 created", `orders/overview.md: the article "Overview" has another`)
		run(moving.ArticleOptions{Update: true}, "3 unchanged, 1 updated")
		has(t, r.exported(), `"text":"Changed","inbox":"Shop","category":"Orders"`)
	})
}

func TestAMoveKeepsTheHelpCentre(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		a, b := newRig(t), newOtherRig(t)
		var category string
		for _, name := range []string{"Returns", "Orders", "Returns"} {
			category = ask[protocol.OfCategory](a, "put_article_category", object{"name": name}).Category
		}
		picture := ask[protocol.OfPicture](a, "upload_article_picture", object{"content": gatewaytest.Picture(3)})
		text := "![Map](picture:" + picture.Picture + ")"
		ask[any](a, "put_article", object{"title": "A", "text": text, "category": category, "questions": []string{"Where?"}})
		ask[any](a, "put_article", object{"title": "B", "text": text})

		folder, records := a.export()
		has(t, records, `"category":"Returns (2)","questions":["Where?"]`)
		b.imports(folder, "articles: 2 created", "categories: 3 created", "pictures: 1 created")
		b.imports(folder, "articles: 2 unchanged")
		_, want, _ := strings.Cut(records, "article_category")
		has(t, b.exported(), want)

		upgrading := newRigWith(t, gatewaytest.Options{ClusterVersion: 5})
		upgrading.imports(folder, "categories: 3 refused", `"B": a picture is left out`)
		equal(t, upgrading.articles()[0].Text, "Map")
	})
}

func TestZendeskArticlesKeepTheirStructure(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		r.imports(answers{
			"/help_center/sections": `{"sections":[{"id":2,"name":"Orders"}]}`,
			"/help_center/articles": object{"articles": []object{{"title": "A", "section_id": 2,
				"body": `<h2>Costs</h2><img src="/hc/article_attachments/1"><img src="https://cdn.test/a.png">`}}},
			"/hc/article_attachments/1": http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				_, _ = w.Write(gatewaytest.Picture(3))
			}),
		}.zendesk(), "pictures: 1 created", `"A" has a link in place of a picture`)
		has(t, r.exported(), `## Costs\n\n![](picture:`, "![](https://cdn.test/a.png)", `"category":"Orders"`)
	})
}
