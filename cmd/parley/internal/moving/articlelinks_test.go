package moving_test

import (
	"context"
	"encoding/base64"
	"strings"
	"testing"

	"parley/client"
	"parley/cmd/parley/internal/moving"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/node/nodetest"
)

// page returns the address in an inbox of the article whose text begins with start.
func (r *rig) page(inbox, start string) string {
	r.t.Helper()
	for _, i := range ask[protocol.ConfigOK](r, "config", object{}).Inboxes {
		for _, a := range r.articles() {
			if i.Name == inbox && strings.HasPrefix(a.Text, start) {
				return r.URL + "/articles/" + i.ID + "/" + a.ID
			}
		}
	}
	r.t.Fatalf("%s has no article that begins with %q", inbox, start)
	return ""
}

func TestLinksFollowAMove(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		a, b := newRig(t), newOtherRig(t)
		b.URL = "http://new.test"
		a.imports(recordList{{Inbox: "Outlet"}})
		for _, text := range []string{"Two", "One"} {
			ask[any](a, "put_article", protocol.Article{Title: "Same", Text: text})
		}
		foreign := "https://other.test/articles/" + id.Format(id.Inbox, id.ID{1}) + "/" +
			id.Format(id.Articles, id.ID{1})
		textAt := func(r *rig) string {
			return "[One](" + r.page("Shop", "One") + "?lang=de#h-größe), " + r.page("Outlet", "Two") +
				". " + foreign
		}
		ask[any](a, "put_article", protocol.Article{Title: "A", Text: textAt(a), State: "draft"})
		folder, before := a.export()

		b.API = func(ctx context.Context, command string, body, ok any) error {
			if put, is := body.(protocol.PutArticle); is && put.ID != "" {
				return &client.Error{Code: protocol.Forbidden}
			}
			return b.send(ctx, command, body, ok)
		}
		_, err := b.tryImport(folder, moving.Options{})
		equal(t, err != nil, true)
		b.API = b.send
		b.imports(folder, "links between articles: 2 updated", `"A" still links to "`+foreign)
		has(t, b.exported(), `"text":"`+textAt(b)+`","state":"draft"`)

		for _, r := range []*rig{a, b} {
			out, err := r.tryImport(folder, moving.Options{})
			must(t, err)
			lacks(t, out, "links between")
		}
		equal(t, a.exported(), before)
	})
}

func TestLinksAndEmbeddedPicturesOfOtherProducts(t *testing.T) {
	picture := "data:image/png;base64," + base64.StdEncoding.EncodeToString(gatewaytest.Picture(3))
	for name, source := range map[string]moving.Source{
		"Zendesk": answers{"/help_center/articles": object{"articles": []object{
			{"id": 1, "title": "A", "body": `<a href="/hc/en-us/articles/12-B#h_01H">B</a>`},
			{"id": 12, "title": "B", "body": `See <a href="#h_01H">below</a><h2 id="h_01H">Costs</h2>` +
				`<img src="` + picture + `">`},
		}}}.zendesk(),
		"Chatwoot": answers{
			"/portals": `{"payload":[{"slug":"help"}]}`,
			"/portals/help/articles": object{"payload": []object{
				{"id": 1, "title": "A", "status": "published", "slug": "17-a",
					"content": "[B](https://help.test/hc/help/articles/17-b#costs)"},
				{"id": 2, "title": "B", "status": "published", "slug": "17-b",
					"content": "See [below](#costs)\n## Costs\n![](" + picture + ")"},
			}},
		}.chatwoot(),
	} {
		t.Run(name, func(t *testing.T) {
			nodetest.Bubble(t, func(t *testing.T) {
				r := newRig(t)
				r.imports(source, "pictures: 1 created", "problems: 0")
				all := r.articles()
				equal(t, all[0].Text, "[B]("+r.page("Shop", "See")+"#h-costs)")
				has(t, all[1].Text, "[below](#h-costs)", "![](picture:")
			})
		})
	}
}
