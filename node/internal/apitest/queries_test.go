package apitest_test

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/internal/cpushare"
	"parley/node/app"
	"parley/node/nodetest"
	"parley/service"
)

// While a caller has as many queries running as allowed, its further ones wait. Its messages and the queries of others do not.
func TestQueriesAboveTheLimitOfACallerWait(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		queries := cpushare.New(cpushare.Options{Cores: 1, PerCaller: 1, Now: time.Now})
		r := newRig(t, func(o *app.Options) { o.Queries = queries })
		admin, boss := r.as(service.Administrator), r.as(service.Supervisor)
		conv := must[protocol.StartOK](t, r.call(visitor(1), "start", protocol.Start{Text: "Hello"})).Conv
		occupy := func(length time.Duration) {
			go func() {
				_ = queries.Run(t.Context(), cpushare.Caller(gatewaytest.Adam), func(ctx context.Context) {
					cpushare.Wait(ctx, func() { time.Sleep(length) })
				})
			}()
			synctest.Wait()
		}
		waits := func(who, cmd string, body any) bool {
			began := time.Now()
			if a := r.call(who, cmd, body); a.status >= http.StatusInternalServerError {
				t.Errorf("%s: %s", cmd, a.body)
			}
			return time.Since(began) >= 10*time.Second
		}
		for _, cmd := range []string{"list", "search", "report", "audit", "what_if", "staffing", "export_contact", "articles", "config"} {
			occupy(10 * time.Second)
			if waits(boss, "config", protocol.Empty{}) || waits(admin, "note", protocol.Send{Conv: conv, Text: "Seen"}) {
				t.Error("another caller or a message has waited")
			}
			if !waits(admin, cmd, protocol.Empty{}) {
				t.Errorf("%s has not waited", cmd)
			}
		}
		occupy(40 * time.Second)
		if waits(admin, "list", protocol.List{Owner: id.Format(id.Agent, gatewaytest.Adam), Ended: new(false)}) {
			t.Error("the list of the caller's own open conversations has waited")
		}
		if a := r.call(admin, "config", protocol.Empty{}); a.code() != protocol.Busy || a.header.Get("Retry-After") != "1" {
			t.Errorf("without a turn in time: %s", a.body)
		}
		time.Sleep(10 * time.Second)
	})
}

func TestPublicPagesAreCached(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		other, boss := r.another(), r.as(service.Supervisor)
		put := func(at *rig, title, language string) {
			article := protocol.Article{Title: title, Text: "Some text", Language: language}
			must[protocol.OfArticle](t, at.callKey(boss, r.key(), "put_article", protocol.PutArticle{Article: article}))
		}
		get := func(query string, header ...string) answer {
			req := r.request("GET", "/articles/"+inbox+query, "", nil)
			if len(header) > 0 {
				req.Header.Set(header[0], header[1])
			}
			return r.do(req)
		}
		has := func(a answer, title string) bool { return strings.Contains(string(a.body), title) }
		put(r, "Invoices", "en")
		put(r, "Rechnungen", "de")
		english := get("?lang=en")
		if !has(english, "Invoices") || has(get("?lang=de"), "Invoices") || has(get("?lang=en&q=parcel"), "Invoices") ||
			!has(get("", "Accept-Language", "en"), "Invoices") || has(get("", "Accept-Language", "de"), "Invoices") {
			t.Error("a page was taken for that of another language or search")
		}
		if a := get("?lang=en", "If-None-Match", english.header.Get("ETag")); a.status != http.StatusNotModified {
			t.Errorf("a page that the browser has: status %d", a.status)
		}
		put(other, "Parcels", "en")
		if has(get("?lang=en"), "Parcels") {
			t.Error("the page was not cached")
		}
		time.Sleep(10 * time.Second)
		if !has(get("?lang=en", "If-None-Match", english.header.Get("ETag")), "Parcels") {
			t.Error("an article of another node is not shown after 10 s")
		}
		put(r, "Returns", "en")
		if !has(get("?lang=en"), "Returns") {
			t.Error("an article of this node is not shown at once")
		}
	})
}

func TestPublicPagesAreLimitedByAddress(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		get := func(from, path string) answer {
			req := r.request("GET", "/articles/"+inbox+path, "", nil)
			req.RemoteAddr = from + ":1234"
			return r.do(req)
		}
		for n := range 100 {
			if a := get("192.0.2.1", fmt.Sprint("?q=", n%2)); a.status != http.StatusOK || get("127.0.0.1", "").status != http.StatusOK {
				t.Fatalf("request %d: status %d", n, a.status)
			}
		}
		if a := get("192.0.2.1", "/"+id.Format(id.Articles, id.ID{9})); a.status != http.StatusTooManyRequests || a.header.Get("Retry-After") != "1" {
			t.Errorf("one too many: status %d, headers %v", a.status, a.header)
		}
		if get("192.0.2.2", "").status != http.StatusOK || get("127.0.0.1", "").status != http.StatusOK {
			t.Error("another address is refused")
		}
		time.Sleep(time.Second)
		if a := get("192.0.2.1", ""); a.status != http.StatusOK {
			t.Errorf("a second later: status %d", a.status)
		}
	})
}
