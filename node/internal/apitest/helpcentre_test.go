package apitest_test

import (
	"fmt"
	"html"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path"
	"regexp"
	"strings"
	"testing"
	"time"

	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/node/nodetest"
	"parley/service"
)

// helpReader browses the public pages in British English, through a proxy that serves them below a path.
type helpReader struct {
	t      *testing.T
	rig    *rig
	editor string // a token
	at     *url.URL
	page   answer
}

func newHelpReader(t *testing.T) *helpReader {
	r := newRig(t)
	return &helpReader{t: t, rig: r, editor: r.as(service.Supervisor), at: &url.URL{}}
}

func (h *helpReader) put(a protocol.Article) string {
	h.t.Helper()
	return must[protocol.OfArticle](h.t, h.rig.call(h.editor, "put_article", a)).Article
}

// open requests the address of the home page with a suffix.
func (h *helpReader) open(suffix string) *helpReader {
	h.t.Helper()
	return h.follow("/proxy/articles/" + inbox + suffix)
}

func (h *helpReader) follow(href string) *helpReader {
	h.t.Helper()
	next, err := h.at.Parse(href)
	if err != nil || !strings.HasPrefix(next.Path, "/proxy/") {
		h.t.Fatalf("%s leads from %s to %s", href, h.at, next)
	}
	req := h.rig.request("GET", strings.TrimPrefix(next.RequestURI(), "/proxy"), "", nil)
	req.Header.Set("Accept-Language", "en-GB")
	h.at, h.page = next, h.rig.do(req)
	if h.page.status == http.StatusMovedPermanently {
		return h.follow(h.page.header.Get("Location"))
	}
	return h
}

func (h *helpReader) click(label string) *helpReader {
	h.t.Helper()
	link := regexp.MustCompile(`href="([^"]*)"[^>]*>` + label + "</a>").FindSubmatch(h.page.body)
	if link == nil {
		h.t.Fatalf("%s has no link %q", h.at, label)
	}
	return h.follow(html.UnescapeString(string(link[1])))
}

// shows checks that the page has some texts in this order.
func (h *helpReader) shows(texts ...string) *helpReader {
	h.t.Helper()
	rest := string(h.page.body)
	for _, text := range texts {
		_, after, found := strings.Cut(rest, text)
		if !found {
			h.t.Fatalf("%s lacks %q in %s", h.at, text, rest)
		}
		rest = after
	}
	return h
}

func (h *helpReader) hides(text string) *helpReader {
	h.t.Helper()
	if strings.Contains(string(h.page.body), text) {
		h.t.Errorf("%s has %q", h.at, text)
	}
	return h
}

func TestHelpCentreShowsDocuments(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		text, err := os.ReadFile("testdata/article.txt")
		if err != nil {
			t.Fatal(err)
		}
		h := newHelpReader(t)
		h.open("").shows("no articles here yet")
		article := h.put(protocol.Article{Title: "Returns", Text: "# Returns\n\n" + string(text)})
		h.open("?q=printer").shows("noindex", "No printer?").click("Returns").shows(
			"<title>Returns · ", `name="description" content="You can return any unused item within`,
			`href="#h-what-a-return-costs"`, `<h2 id="h-what-a-return-costs">`, "<td>CHF 9.00</td>",
			"<ol>", "<ul>", "Hand in the parcel.", "</ol>", ">Where the label goes</a>",
		).hides("<img").hides("ZgotmplZ").hides("h-returns")

		found := h.rig.call(h.editor, "articles", protocol.FindArticles{Article: article})
		message := must[protocol.ArticlesOK](t, found).Articles[0].Message
		if !strings.Contains(message, "**What a return costs**\n\n- Country: Germany · Carrier: DHL") {
			t.Errorf("as a message: %s", message)
		}
	})
}

func TestHelpCentreKeepsTheLanguage(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		h := newHelpReader(t)
		h.put(protocol.Article{Title: "Delivery times", Text: "Two days.", Language: "en"})
		german := h.put(protocol.Article{Title: "Lieferzeiten", Text: "Zwei Tage.", Language: "de"})
		h.put(protocol.Article{Title: "如何申请退货", Text: "七天内可以退货。", Language: "zh-CN"})
		h.put(protocol.Article{Title: "如何申請退貨", Text: "七天內可以退貨。", Language: "zh-TW"})
		arabic := h.put(protocol.Article{Title: "التحديث", Text: "iPhone لا يعمل.", Language: "ar"})

		h.open("").hides("Lieferzeiten").click("Deutsch").click("Lieferzeiten").click("Alle Artikel")
		h.shows(`name="lang" value="de"`, "Lieferzeiten").hides("Delivery times").click("Mit uns chatten")
		if !strings.Contains(h.page.header.Get("Location"), "lang=de") {
			t.Errorf("the chat: %v", h.page.header)
		}
		h.open("/" + german).click("Alle Artikel").shows("Lieferzeiten")
		h.open("").shows(`alternate" hreflang="de" href="/articles/`+inbox+`?lang=de"`, `hreflang="x-default"`)
		h.open("?lang=de_AT").shows("Lieferzeiten")
		h.open("?lang=nl-NL").shows("Delivery times")
		h.open("?lang=zh-TW").shows(`<html lang="zh-Hant"`, "如何申請退貨").hides("如何申请退货")
		h.click("简体中文").shows("如何申请退货").hides("如何申請退貨")
		h.open("/" + arabic + "?lang=en").shows(`dir="rtl" lang="ar"><p>iPhone`)
	})
}

func TestHelpCentreHasCategoriesPagesAndASitemap(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		h := newHelpReader(t)
		addFirst := func(name string) *string {
			a := h.rig.call(h.editor, "put_article_category", protocol.PutCategory{Name: name, Position: 1})
			return new(must[struct{ Category string }](t, a).Category)
		}
		billing, orders, secret := addFirst("Billing"), addFirst("Orders"), addFirst("Secret")
		invoices := h.put(protocol.Article{Title: "Invoices", Text: "Text", Category: billing})
		draft := h.put(protocol.Article{Title: "Plans", Text: "Text", Category: secret, State: "draft"})
		for n := range 51 {
			h.put(protocol.Article{Title: fmt.Sprintf("Parcel %02d", n), Text: "Text", Category: orders})
			time.Sleep(time.Second) // for the rate limit
		}
		h.open("").shows("Orders", "51 articles", "Billing", "1 article").hides("Secret")
		h.click("Orders").shows("Parcel 49").hides("Parcel 50").click("Next page").hides("Parcel 49")
		h.click("Parcel 50").shows("More articles", "Parcel 00").click("Orders").hides("Invoices")
		h.open("?q=parcel").click("Next page").shows("Search results", "First page")
		h.open("/sitemap.xml").shows("<urlset", invoices+"-invoices</loc>", *billing).hides(draft).hides(*secret)
		// A sitemap covers only its own folder (sitemaps.org), and this one lists the home page.
		h.open("").shows(`rel="sitemap" type="application/xml" href="` + inbox + `.xml"`)
		h.open(".xml").shows("<urlset", inbox+"</loc>", invoices+"-invoices</loc>")
		h.open("/?q=invoices").shows("Search results", "Invoices")

		deleted := h.rig.call(h.editor, "delete_article_category", map[string]string{"category": *billing})
		must[protocol.Empty](t, deleted)
		h.open("").click("Invoices").hides("Billing")
		for _, category := range []string{*billing, *secret, "x"} {
			h.open("?category=" + category).shows("This category is not available")
			if h.page.status != http.StatusNotFound {
				t.Errorf("category %s: status %d", category, h.page.status)
			}
		}
	})
}

func TestHelpCentreHasReadableAddresses(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		h := newHelpReader(t)
		isAt := func(want string) {
			t.Helper()
			if h.page.status != http.StatusOK || path.Base(h.at.RequestURI()) != want {
				t.Errorf("status %d at %s, want %s", h.page.status, h.at, want)
			}
		}
		first := h.put(protocol.Article{Title: "¿Cómo pago?", Text: "By card."})
		h.open("").click(`¿Cómo pago\?`).shows(`rel="canonical" href="` + first + `-como-pago"`)
		isAt(first + "-como-pago")
		second := h.put(protocol.Article{Title: "¿Cómo pago?", Text: "By invoice."})
		h.open("/" + second + "?lang=es").shows("By invoice.")
		isAt(second + "-como-pago?lang=es")

		renamed := protocol.PutArticle{ID: first, Title: "支付", Text: "Text"}
		must[protocol.OfArticle](t, h.rig.call(h.editor, "put_article", renamed))
		name := first + "-%E6%94%AF%E4%BB%98"
		h.open("/" + first + "-como-pago").shows(`rel="canonical" href="` + name + `"`)
		h.open("/" + first)
		isAt(name)
		h.open(".xml").shows(name + "</loc>")

		draft := h.put(protocol.Article{Title: "Strike", Text: "Text", State: "draft"})
		for _, missing := range []string{draft, draft + "-strike", "-como-pago", "como-pago"} {
			if h.open("/"+missing).hides("Strike").page.status != http.StatusNotFound {
				t.Errorf("%s: status %d", missing, h.page.status)
			}
		}
	})
}

func TestHelpCentreCountsAVoteOnce(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		h := newHelpReader(t)
		article := h.put(protocol.Article{Title: "Returns", Text: "Text"})
		draft := h.put(protocol.Article{Title: "Plans", Text: "Text", State: "draft"})
		vote := func(on, from, helpful, site string) answer {
			form := strings.NewReader("helpful=" + helpful)
			req := httptest.NewRequest("POST", "/articles/"+inbox+"/"+on+"?lang=de", form)
			req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
			req.Header.Set("Sec-Fetch-Site", site)
			req.RemoteAddr = from + ":1234"
			return h.rig.do(req)
		}
		counted := func(of string) [2]uint64 {
			found := h.rig.call(h.editor, "articles", protocol.FindArticles{Article: of})
			row := must[protocol.ArticlesOK](t, found).Articles[0]
			return [2]uint64{row.Helpful, row.Unhelpful}
		}
		for range 1000 {
			vote(article, "127.0.0.1", "yes", "")
		}
		vote(article+"-returns", "192.0.2.1", "yes", "same-origin")
		next := vote(article, "192.0.2.2", "no", "").header.Get("Location")
		h.open("/" + article).follow(next).shows("Danke für Ihre Rückmeldung.")
		h.follow(vote(draft, "192.0.2.2", "no", "").header.Get("Location")).shows("nicht verfügbar")
		if vote(article, "192.0.2.3", "maybe", "").status/100 != 4 ||
			vote(article, "192.0.2.4", "no", "cross-site").status != http.StatusForbidden {
			t.Error("an invalid vote is not refused")
		}
		if counted(article) != [2]uint64{} {
			t.Error("votes are written one by one")
		}
		time.Sleep(time.Minute)
		vote(article, "127.0.0.1", "no", "")
		time.Sleep(time.Minute)
		if counted(article) != [2]uint64{2, 1} || counted(draft) != [2]uint64{} {
			t.Errorf("counted %v, and %v for the draft", counted(article), counted(draft))
		}
	})
}

func TestHelpCentreBelowClusterVersion6(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRigWith(t, nodetest.Options{Node: gatewaytest.Options{ClusterVersion: 5}})
		h := &helpReader{t: t, rig: r, editor: r.as(service.Supervisor), at: &url.URL{}}
		article := h.put(protocol.Article{Title: "Returns", Text: "Text"})
		h.open("/" + article).shows("Returns").hides(`name="helpful"`)
		h.open("").hides(article + "-returns") // an older node would not find it

		vote := r.request("POST", "/articles/"+inbox+"/"+article, "", []byte("helpful=yes"))
		vote.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		if got := r.do(vote); got.status < http.StatusBadRequest {
			t.Errorf("a vote that cannot be stored gets the status %d", got.status)
		}
		// An older node would store the text without checking its picture.
		put := protocol.Article{Title: "Map", Text: "![](picture:" + strings.Repeat("a", 32) + ")"}
		if got := r.call(h.editor, "put_article", put); got.code() != "cluster_version" {
			t.Errorf("an article with a picture: %s", got.body)
		}
	})
}
