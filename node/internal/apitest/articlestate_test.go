package apitest_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/node/nodetest"
	"parley/service"
)

// Each way out has the marker of an article only if its readers may see the state of that article.
func TestWhoReadsWhichArticles(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		boss, agent := r.as(service.Supervisor), r.as(service.Agent)
		key := func(permissions ...string) string {
			body := map[string]any{"name": strings.Join(permissions, " "), "role": "supervisor", "permissions": permissions}
			return "Bearer " + must[struct{ Token string }](t, r.call(r.as(service.Administrator), "create_api_key", body)).Token
		}
		reader, editor := key("article.read"), key("article.read", "article.edit")
		all, ids := []string{"published", "internal", "draft"}, map[string]string{}
		put := func(marker, state string) {
			a := protocol.Article{Title: "Refunds MARK" + marker, Text: "Refunds take five days. MARK" + marker, State: state}
			ids[marker] = must[protocol.OfArticle](t, r.call(boss, "put_article", protocol.PutArticle{ID: ids[marker], Article: a})).Article
		}
		for _, state := range all {
			put(state, state)
			put(state, "") // an older program saves it again
		}
		page := func(path string) answer { return r.do(r.request("GET", "/articles/"+inbox+path, "", nil)) }
		find := func(who string, states ...string) answer {
			return r.call(who, "articles", protocol.FindArticles{States: states})
		}
		each := func(ask func(marker string) answer) (joined answer) {
			for _, marker := range all {
				joined.body = append(joined.body, ask(marker).body...)
			}
			return joined
		}
		byID := func(who string) answer {
			return each(func(m string) answer { return r.call(who, "articles", protocol.FindArticles{Article: ids[m]}) })
		}
		suggest := func(who string) answer {
			return each(func(m string) answer { return r.call(who, "suggest", protocol.Suggest{Text: "Refunds MARK" + m}) })
		}
		for _, c := range []struct {
			way  string
			got  answer
			want string
		}{
			{"suggestions for a customer", suggest(visitor(1)), "published"},
			{"suggestions for a program", suggest(editor), "published"},
			{"the public list", page(""), "published"},
			{"the public search", page("?q=refunds"), "published"},
			{"the public pages", each(func(m string) answer { return page("/" + ids[m] + "-refunds") }), "published"},
			{"a program that knows no states", find(editor), "published"},
			{"an agent", find(agent, "published", "internal"), "published internal"},
			{"an agent in an inbox", r.call(agent, "articles", protocol.FindArticles{Query: "refunds", Inbox: inbox, States: all[:2]}), "published internal"},
			{"an agent, by id", byID(agent), "published internal"},
			{"a key that reads, by id", byID(reader), "published internal"},
			{"a key that edits", find(editor, all...), "published internal draft"},
			{"a supervisor, by id", byID(boss), "published internal draft"},
			{"the filter for drafts", find(boss, "draft"), "draft"},
			{"the filter for internal articles", find(boss, "internal"), "internal"},
		} {
			var got []string
			for _, marker := range all {
				if strings.Contains(string(c.got.body), "MARK"+marker) {
					got = append(got, marker)
				}
			}
			if strings.Join(got, " ") != c.want {
				t.Errorf("%s: %q, want %q", c.way, got, c.want)
			}
		}
		for _, who := range []string{agent, reader} {
			if a := find(who, all...); a.code() != protocol.Forbidden || !strings.Contains(string(a.body), "article.edit") {
				t.Errorf("drafts without the permission: %s", a.body)
			}
		}

		for _, marker := range all {
			must[protocol.Empty](t, r.call(visitor(1), "solved", protocol.OfArticle{Article: ids[marker]}))
		}
		time.Sleep(time.Minute)
		for _, a := range must[protocol.ArticlesOK](t, find(boss, all...)).Articles {
			if a.ID != ids[a.State] || (a.Suggested+a.Solved > 0) != (a.State == "published") {
				t.Errorf("state and counts: %+v", a)
			}
		}

		published := page("/" + ids["published"] + "-refunds") // it is cached from now on
		if published.status != http.StatusOK {
			t.Fatalf("a published article: %d", published.status)
		}
		put("published", "draft")
		unknown := page("/" + id.Format(id.Articles, id.ID{9}))
		if body := string(unknown.body); !strings.Contains(body, "This article is not available") || !strings.Contains(body, `action="../`+inbox+`"`) {
			t.Errorf("the page of an unknown article does not lead on: %s", body)
		}
		for marker, article := range ids {
			if a := page("/" + article); a.status != http.StatusNotFound || fmt.Sprint(a) != fmt.Sprint(unknown) {
				t.Errorf("%s: %v, but an unknown article: %v", marker, a, unknown)
			}
		}
		put("draft", "published")
		if list := string(page("").body); !strings.Contains(list, "MARKdraft") || strings.Contains(list, "MARKpublished") {
			t.Errorf("the list after one article was published and another unpublished: %s", list)
		}
	})
}
