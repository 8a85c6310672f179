package apitest_test

import (
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/node/nodetest"
	"parley/service"
)

// A supervisor writes an article. A customer who asks about it gets it, and needs no agent; both are counted (F11).
func TestArticlesAnswerFirst(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		boss, inbox := r.as(service.Supervisor), id.Format(id.Inbox, gatewaytest.Inbox)
		returns := must[protocol.OfArticle](t, r.call(boss, "put_article", protocol.PutArticle{
			Title:    "Returning an *item*",
			Text:     "Send it back within **30 days**.\n\n<script>alert(1)</script>\n\n[x](javascript:alert(1))",
			Language: "en", Inbox: inbox}))
		must[protocol.OfArticle](t, r.call(boss, "put_article",
			protocol.PutArticle{Title: "Invoices", Text: "You have 14 days."}))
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
		one := page("/articles/" + inbox + "/" + returns.Article + "-returning-an-item")
		if !strings.Contains(one, "<strong>30 days</strong>") || strings.Contains(one, "<script") || strings.Contains(one, `="javascript`) {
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

func TestThePublicPageRanksAQuestion(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		for _, a := range []protocol.Article{
			{Title: "Invoices", Text: "A refund has its own invoice.", Language: "en"},
			{Title: "Refunds", Text: "They take five days.", Language: "en"},
			{Title: "Opening hours", Text: "From nine to six.", Language: "en"},
			{Title: "Erstattungen", Text: "Sie dauern eine Woche.", Language: "de"},
			{Title: "Refund (englisch)", Text: "Siehe Erstattungen.", Language: "de"},
		} {
			must[protocol.OfArticle](t, r.call(r.as(service.Supervisor), "put_article", a))
		}
		for _, c := range []struct{ query, browser, want string }{
			{"q=Hi,+when+do+I+get+my+refunds%3F", "en", "Refunds, Invoices"},
			{"q=" + strings.Repeat("When+do+I+get+my+refunds%3F+", 380), "en", "Refunds, Invoices"},
			{"q=Opening+hours", "de", "Opening hours"},
			{"q=Refunds&lang=de", "de", "Refund (englisch)"},
			{"q=zebra", "en", ""},
			{"q=", "en", "Invoices, Opening hours, Refunds"},
		} {
			req := r.request("GET", "/articles/"+inbox+"?"+c.query, "", nil)
			req.Header.Set("Accept-Language", c.browser)
			var titles []string
			for _, link := range regexp.MustCompile(`class="title">([^<]*)</a>`).FindAllStringSubmatch(string(r.do(req).body), -1) {
				titles = append(titles, link[1])
			}
			if got := strings.Join(titles, ", "); got != c.want {
				t.Errorf("%.60s in %s: %q, want %q", c.query, c.browser, got, c.want)
			}
		}
	})
}
