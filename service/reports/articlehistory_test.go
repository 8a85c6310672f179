package reports_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

type articleBody = map[string]any

func wantContentEntries(t *testing.T, page protocol.AuditOK, want ...string) {
	t.Helper()
	var got []string
	for _, e := range page.Entries {
		line := e.Did + " " + e.Object.Name
		for _, c := range e.Changes {
			line += fmt.Sprintf(" %s:%v>%v", c.Field, c.From, c.To)
		}
		if e.Article != nil {
			line += " = " + e.Article.Text
		}
		got = append(got, strings.ReplaceAll(line, "<nil>", ""))
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q\nwant %q", got, want)
	}
}

func TestArticleHistoryAndRestore(t *testing.T) {
	// The index reads the changes together, or writes after each of them.
	for _, pause := range []time.Duration{time.Millisecond, 15 * time.Second} {
		t.Run(pause.String(), func(t *testing.T) { testArticleHistory(t, pause) })
	}
}

func testArticleHistory(t *testing.T, pause time.Duration) {
	Run(t, func(t *testing.T, r *Centre) {
		editor := r.As(service.Supervisor)
		do := func(cmd string, body any) articleBody {
			r.Pass(pause)
			return Do[articleBody](editor, cmd, body)
		}
		category := do("put_article_category", articleBody{"name": "Orders"})
		article := do("put_article", articleBody{"title": "Returns", "text": "14 days"})
		do("put_article", articleBody{"article": article["article"], "title": "Refunds",
			"text": "30 days", "category": category["category"], "questions": []string{"canary"}})
		renamed := articleBody{"category": category["category"], "name": "Shop", "position": 1}
		do("put_article_category", renamed)
		do("delete_article", article)
		do("delete_article_category", category)
		wantContentEntries(t, Do[protocol.AuditOK](editor, "deleted_articles", articleBody{}), "deleted Refunds")

		do("restore_article", article)
		do("restore_article", article)
		wantContentEntries(t, Do[protocol.AuditOK](editor, "deleted_articles", articleBody{}))
		got := Do[protocol.ArticlesOK](editor, "articles", article).Articles[0]
		if got.State != "draft" || got.Text != "30 days" || fmt.Sprint(got.Questions) != "&[canary]" {
			t.Errorf("restored: %+v", got)
		}

		const changed = "changed Refunds title:Returns>Refunds text:> category:>Orders questions:>"
		const restored = "restored Refunds state:published>draft"
		history := editor.Call("article_history", article)
		wantContentEntries(t, Must[protocol.AuditOK](t, history),
			restored+" = 30 days", "deleted Refunds", changed+" = 30 days", "made Returns = 14 days")
		if strings.Contains(history.String(), "canary") {
			t.Errorf("the history has a question: %s", history)
		}

		// Those who read the audit log need not be allowed to read drafts.
		auditor := r.As(service.Administrator)
		wantContentEntries(t, Do[protocol.AuditOK](auditor, "audit", articleBody{"history": article["article"]}),
			restored, "deleted Refunds", changed, "made Returns")
		wantContentEntries(t, Do[protocol.AuditOK](auditor, "audit", articleBody{"history": category["category"]}),
			"deleted Shop", "changed Shop name:Orders>Shop", "made Orders")
	})
}

func TestDeletedArticlesAreForThoseWhoMayEditThem(t *testing.T) {
	RunDemo(t, func(t *testing.T, r *Centre) {
		admin := r.Agent(3)
		var article protocol.OfArticle
		for _, title := range []string{"First", "Second"} {
			r.Pass(time.Second)
			article = Do[protocol.OfArticle](admin, "put_article", articleBody{"title": title, "text": "Text"})
			Do[protocol.Empty](admin, "delete_article", article)
		}
		first := Do[protocol.AuditOK](admin, "deleted_articles", protocol.DeletedArticles{Limit: 1})
		wantContentEntries(t, first, "deleted Second")
		next := protocol.DeletedArticles{Limit: 1, After: first.Entries[0].Cursor}
		second := Do[protocol.AuditOK](admin, "deleted_articles", next)
		wantContentEntries(t, second, "deleted First")
		if !first.More || second.More {
			t.Errorf("more: %t, %t", first.More, second.More)
		}

		key := articleBody{"name": "Sales", "role": "supervisor", "queues": []string{r.QueueNamed("Sales").ID}}
		limited := r.WithToken(Do[articleBody](admin, "create_api_key", key)["token"].(string))
		wantContentEntries(t, Do[protocol.AuditOK](limited, "deleted_articles", articleBody{}))
		for _, cmd := range []string{"article_history", "restore_article"} {
			if a := limited.Call(cmd, article); a.Code() != "forbidden" {
				t.Errorf("%s: %s", cmd, a)
			}
		}
	})
}
