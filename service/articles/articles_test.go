package articles_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"parley/engine/id"
	"parley/engine/msg/que"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

// A customer who has read articles is served before those who came meanwhile, but has waited only since asking for a person (F11). Nobody
// gets an earlier place with the proof of somebody else, with a changed one, or with an old one.
func TestWhoReadArticlesKeepsThePlace(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		boss := r.As(service.Supervisor)
		Do[protocol.OfArticle](boss, "put_article",
			protocol.PutArticle{Title: "Returning an item", Text: "Send it back."})
		asks := func(customer byte) string {
			return Do[protocol.SuggestOK](r.Visitor(customer), "suggest", protocol.Suggest{Text: "Can I return my jacket?"}).Arrival
		}
		if arrival := asks(1); arrival != "" {
			t.Errorf("an inbox that suggests no articles gives the proof %s", arrival)
		}
		admin, on := r.As(service.Administrator), true
		config := Do[protocol.ConfigOK](admin, "config", protocol.Empty{})
		suggesting := protocol.InboxConfig{ID: id.Format(id.Inbox, gatewaytest.Inbox), Name: "Shop", Style: "messaging", Queue: id.Format(id.Queue, gatewaytest.Queue), Anonymous: true, Articles: &on}
		Do[protocol.VersionOK](admin, "put_inbox", protocol.PutInbox{InboxConfig: suggesting, Expect: config.Version})
		old := asks(1)
		r.Pass(30 * time.Minute)
		fresh, changed := asks(2), asks(3)
		stamp, signature, _ := strings.Cut(changed, ".")
		changed = stamp[:len(stamp)-3] + "001." + signature
		var convs []string
		for _, c := range []struct {
			customer byte
			arrival  string
		}{{4, ""}, {1, old}, {5, fresh}, {3, changed}, {2, fresh}} {
			r.Pass(5 * time.Second)
			convs = append(convs, Do[protocol.StartOK](r.Visitor(c.customer), "start", protocol.Start{Text: "Can I return my jacket?", Arrival: c.arrival}).Conv)
		}
		asked := time.Now().UnixMilli()
		r.Pass(5 * time.Second)
		d, err := r.Node.View(r.T.Context(), id.Ref{Kind: id.Queue, ID: gatewaytest.Queue})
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

// A proof of the previous key for secrets keeps the place only during the overlap. Afterwards the customer joins the end of the line.
func TestAnArrivalEndsWithItsKey(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		admin := r.As(service.Administrator)
		Do[protocol.OfArticle](admin, "put_article",
			protocol.PutArticle{Title: "Returning an item", Text: "Send it back."})
		Do[protocol.VersionOK](admin, "put_inbox", protocol.PutInbox{
			ID: id.Format(id.Inbox, gatewaytest.Inbox), Name: "Shop", Style: "messaging",
			Queue: id.Format(id.Queue, gatewaytest.Queue), Anonymous: true, Articles: new(true)})
		asks := func(customer byte) string {
			r.Pass(time.Second)
			return Do[protocol.SuggestOK](r.Visitor(customer), "suggest", protocol.Suggest{Text: "Can I return my jacket?"}).Arrival
		}
		starts := func(customer byte, arrival string) string {
			r.Pass(time.Second)
			return Do[protocol.StartOK](r.Visitor(customer), "start", protocol.Start{Text: "Can I return my jacket?", Arrival: arrival}).Conv
		}
		early, late := asks(1), asks(2)
		r.Node.RotateSecretKey(10 * time.Second)
		fresh := asks(3)
		without, inOverlap := starts(4, ""), starts(1, early)
		r.Pass(10 * time.Second)
		afterwards, ofNewKey := starts(2, late), starts(3, fresh)
		r.Pass(time.Second)
		d, err := r.Node.View(t.Context(), id.Ref{Kind: id.Queue, ID: gatewaytest.Queue})
		r.NoError(err)
		var line []string
		for _, e := range d.(*que.Digest).First {
			line = append(line, id.Format(id.Conversation, id.FromBytes(e.Conversation)))
		}
		if want := []string{inOverlap, ofNewKey, without, afterwards}; !slices.Equal(line, want) {
			t.Errorf("the line is %v, want %v", line, want)
		}
	})
}

// Of two editors who have read the same version, the second one is refused.
func TestPutArticleExpectsAVersion(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		boss := r.As(service.Supervisor)
		put := func(article, expect, text string) Answer {
			return boss.Call("put_article",
				protocol.PutArticle{ID: article, Expect: expect, Title: "Invoices", Text: text})
		}
		Must[protocol.OfArticle](t, put("", "", "Another one"))
		article := Must[protocol.OfArticle](t, put("", "", "14 days")).Article
		read := func() protocol.ArticleRow {
			found := Do[protocol.ArticlesOK](boss, "articles", protocol.FindArticles{Article: article}).Articles
			if len(found) != 1 {
				t.Fatalf("found %+v", found)
			}
			return found[0]
		}
		first := read().Version
		Must[protocol.OfArticle](t, put(article, first, "30 days"))
		Must[protocol.OfArticle](t, put(article, first, "30 days")) // replaces nothing
		if a := put(article, first, "60 days"); !strings.Contains(string(a.Body), `"article_changed"`) || read().Text != "30 days" {
			t.Errorf("the second editor: %s", a.Body)
		}
		if a := put("", first, "60 days"); !strings.Contains(string(a.Body), `"expect"`) {
			t.Errorf("a new article with a version: %s", a.Body)
		}
		Must[protocol.OfArticle](t, put(article, read().Version, "60 days"))
		Must[protocol.OfArticle](t, put(article, "", "90 days"))
	})
}
