package gateway_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/engine/id"
	"parley/engine/msg/que"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/service"
)

// A supervisor writes an article. A customer who asks about it gets it, and needs no agent; both are counted (F11).
func TestArticlesAnswerFirst(t *testing.T) {
	bubble(t, func(t *testing.T) {
		r := newRig(t)
		boss, inbox := r.as(service.Supervisor), id.Format(id.Inbox, gatewaytest.Inbox)
		returns := must[protocol.OfArticle](t, r.call(boss, "put_article", protocol.PutArticle{Article: protocol.Article{
			Title: "Returning an *item*", Text: "Send it back within **30 days**.\n\n<script>alert(1)</script>\n\n[x](javascript:alert(1))", Language: "en", Inbox: inbox,
		}}))
		must[protocol.OfArticle](t, r.call(boss, "put_article", protocol.PutArticle{Article: protocol.Article{Title: "Invoices", Text: "You have 14 days."}}))
		ok := must[protocol.SuggestOK](t, r.call(visitor(1), "suggest", protocol.Suggest{Text: "Can I return my jacket?", Language: "en"}))
		if len(ok.Articles) != 1 || ok.Articles[0].ID != returns.Article || !strings.HasPrefix(ok.Articles[0].Text, "Send it back") {
			t.Fatalf("%+v", ok)
		}
		must[protocol.SuggestOK](t, r.call(boss, "suggest", protocol.Suggest{Text: "return", Inbox: inbox})) // not counted
		must[protocol.Empty](t, r.call(visitor(1), "solved", returns))
		time.Sleep(time.Minute)
		all := must[protocol.ArticlesOK](t, r.call(r.as(service.Agent), "articles", protocol.FindArticles{}))
		if len(all.Articles) != 2 || all.Articles[1].Suggested != 1 || all.Articles[1].Solved != 1 || all.Articles[0].Suggested != 0 {
			t.Errorf("%+v", all)
		}

		page := func(path string) string {
			a := r.do(r.request("GET", path, "", nil))
			if a.status != http.StatusOK {
				return http.StatusText(a.status)
			}
			return string(a.body)
		}
		if list := page("/articles/" + inbox); !strings.Contains(list, "Returning an *item*") || !strings.Contains(list, "Invoices") || !strings.Contains(list, returns.Article) {
			t.Errorf("the list: %s", list)
		}
		one := page("/articles/" + inbox + "/" + returns.Article)
		if !strings.Contains(one, "**30 days**") || strings.Contains(one, "<script") || strings.Contains(one, `="javascript`) {
			t.Errorf("the article: %s", one)
		}
		for _, nowhere := range []string{"/articles/x", "/articles/" + inbox + "/x", "/articles/" + inbox + "/" + id.Format(id.Articles, id.ID{9})} {
			if got := page(nowhere); got != "Not Found" {
				t.Errorf("%s: %s", nowhere, got)
			}
		}
		must[protocol.Empty](t, r.call(boss, "delete_article", returns))
		if got := page("/articles/" + inbox + "/" + returns.Article); got != "Not Found" {
			t.Errorf("a deleted article: %s", got)
		}
	})
}

// A customer who has read articles is served before those who came meanwhile, but has waited only since asking for a person (F11). Nobody
// gets an earlier place with the proof of somebody else, with a changed one, or with an old one.
func TestWhoReadArticlesKeepsThePlace(t *testing.T) {
	withLists(t, func(r *rig) {
		boss := r.as(service.Supervisor)
		must[protocol.OfArticle](t, r.call(boss, "put_article", protocol.PutArticle{Article: protocol.Article{Title: "Returning an item", Text: "Send it back."}}))
		asks := func(customer byte) string {
			return must[protocol.SuggestOK](t, r.call(visitor(customer), "suggest", protocol.Suggest{Text: "Can I return my jacket?"})).Arrival
		}
		if arrival := asks(1); arrival != "" {
			t.Errorf("an inbox that suggests no articles gives the proof %s", arrival)
		}
		admin, on := r.as(service.Administrator), true
		config := must[protocol.ConfigOK](t, r.call(admin, "config", protocol.Empty{}))
		suggesting := protocol.InboxConfig{ID: inbox, Name: "Shop", Style: "messaging", Queue: id.Format(id.Queue, gatewaytest.Queue), Anonymous: true, Articles: &on}
		must[protocol.VersionOK](t, r.call(admin, "put_inbox", protocol.PutInbox{InboxConfig: suggesting, Expected: protocol.Expected{Expect: config.Version}}))
		old := asks(1)
		time.Sleep(30 * time.Minute)
		fresh, changed := asks(2), asks(3)
		stamp, signature, _ := strings.Cut(changed, ".")
		changed = stamp[:len(stamp)-3] + "001." + signature
		var convs []string
		for _, c := range []struct {
			customer byte
			arrival  string
		}{{4, ""}, {1, old}, {5, fresh}, {3, changed}, {2, fresh}} {
			time.Sleep(5 * time.Second)
			convs = append(convs, must[protocol.StartOK](t, r.call(visitor(c.customer), "start", protocol.Start{Text: "Can I return my jacket?", Arrival: c.arrival})).Conv)
		}
		asked := time.Now().UnixMilli()
		time.Sleep(5 * time.Second)
		d, err := r.backend.View(r.t.Context(), id.Ref{Kind: id.Queue, ID: gatewaytest.Queue})
		if err != nil {
			t.Fatal(err)
		}
		first := d.(*que.Digest).First
		var line []string
		for _, e := range first {
			line = append(line, id.Format(id.Conversation, id.FromBytes(e.Conversation)))
		}
		if want := slices.Concat(convs[4:], convs[:4]); !slices.Equal(line, want) {
			t.Fatalf("the line is %v, want %v", line, want)
		}
		if since := first[0].Rank.SinceMs; since < asked-1000 {
			t.Errorf("the reader waits since %d ms before asking for a person", asked-since)
		}
	})
}

// Of two editors who have read the same version, the second one is refused.
func TestPutArticleExpectsAVersion(t *testing.T) {
	bubble(t, func(t *testing.T) {
		r := newRig(t)
		boss := r.as(service.Supervisor)
		put := func(article, expect, text string) answer {
			return r.call(boss, "put_article", protocol.PutArticle{ID: article, Expect: expect, Article: protocol.Article{Title: "Invoices", Text: text}})
		}
		must[protocol.OfArticle](t, put("", "", "Another one"))
		article := must[protocol.OfArticle](t, put("", "", "14 days")).Article
		read := func() protocol.ArticleRow {
			found := must[protocol.ArticlesOK](t, r.call(boss, "articles", protocol.FindArticles{Article: article})).Articles
			if len(found) != 1 {
				t.Fatalf("found %+v", found)
			}
			return found[0]
		}
		first := read().Version
		must[protocol.OfArticle](t, put(article, first, "30 days"))
		must[protocol.OfArticle](t, put(article, first, "30 days")) // replaces nothing
		if a := put(article, first, "60 days"); !strings.Contains(string(a.body), `"article_changed"`) || read().Text != "30 days" {
			t.Errorf("the second editor: %s", a.body)
		}
		if a := put("", first, "60 days"); !strings.Contains(string(a.body), `"expect"`) {
			t.Errorf("a new article with a version: %s", a.body)
		}
		must[protocol.OfArticle](t, put(article, read().Version, "60 days"))
		must[protocol.OfArticle](t, put(article, "", "90 days"))
	})
}
