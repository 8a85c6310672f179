package main

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/client"
	"parley/gateway/protocol"
)

var (
	queriesPast    = flag.Int("queries.conversations", 50_000, "BenchmarkSendBesideQueries: conversations of the centre")
	queriesCorpus  = flag.String("queries.corpus", "", "BenchmarkSendBesideQueries: dialogues, as for parley bench history")
	queriesData    = flag.String("queries.data", "", "BenchmarkSendBesideQueries: a folder of parley bench history to use instead of a new one; it is changed")
	queriesProgram = flag.String("queries.server", "parley", "BenchmarkSendBesideQueries: another program to serve with, for a comparison")
)

const (
	queriesAtOnce = 16 // as many as a session may have under way
	sendEvery     = 20 * time.Millisecond
)

// BenchmarkSendBesideQueries measures a customer's send while one caller repeats a request, many at once, against a server in another process.
// Each iteration is one message, so give their number: -benchtime 300x. See docs/internals/benchmarks.md.
func BenchmarkSendBesideQueries(b *testing.B) {
	http.DefaultTransport.(*http.Transport).MaxIdleConnsPerHost = 2 * queriesAtOnce
	c := startBusyCentre(b)
	now, searches := time.Now(), new(atomic.Int64)
	var ended protocol.ListOK
	succeed(b, client.REST(b.Context(), c.url, c.admin, "list", protocol.List{Ended: new(true)}, &ended))
	last := ended.Rows[0].StartedAt
	page := c.url + "/articles/" + c.fixture.Inbox
	for _, kind := range []struct {
		name    string
		request func(context.Context) error
	}{
		{"quiet", nil},
		{"list", c.command("list", protocol.List{Column: "name", Limit: new(200)})},
		{"search", c.command("search", protocol.Search{Query: "order", Limit: 100})},
		{"phrase", c.command("search", protocol.Search{Query: `"you the"`})},
		{"report", c.command("report", protocol.Report{Metric: "first_response", By: "queue", Since: now.AddDate(-1, 0, 0).UnixMilli(), Until: now.UnixMilli()})},
		{"audit", c.command("audit", protocol.Audit{Limit: 200})},
		{"what_if", c.command("what_if", protocol.WhatIf{Since: last - (30 * time.Minute).Milliseconds(), Until: last})},
		{"export_contact", c.command("export_contact", protocol.ExportContact{Contact: c.contact, Format: "html"})},
		{"articles", c.command("articles", protocol.FindArticles{Query: "parcel", Limit: 200})},
		{"config", c.command("config", protocol.Empty{})},
		{"public_page", func(ctx context.Context) error { return discard(ctx, "GET", page, "", "") }},
		{"public_search", func(ctx context.Context) error { // never found in the cache
			return discard(ctx, "GET", fmt.Sprint(page, "?q=parcel&lang=", searches.Add(1)), "", "")
		}},
	} {
		b.Run(kind.name, func(b *testing.B) { c.measureSend(b, kind.request) })
	}
}

// busyCentre is a server with a history, many agents and articles, and a customer who writes.
type busyCentre struct {
	url, admin string
	fixture    fixture.Prepared
	contact    string // of the customer
	customer   *client.Conn
	conv       string
}

func succeed(b testing.TB, err error) {
	b.Helper()
	if err != nil {
		b.Fatal(err)
	}
}

func startBusyCentre(b *testing.B) *busyCentre {
	ctx, dir := b.Context(), *queriesData
	if dir == "" {
		dir = b.TempDir()
		out, err := exec.Command("parley", "bench", "history", "--conversations", strconv.Itoa(*queriesPast), "--corpus="+*queriesCorpus, "--queries", "1", "--duckdb=none", "--data", dir).CombinedOutput()
		if err != nil { // also if it has only missed its own target
			b.Logf("%s", out)
		}
	}
	args, env := measure.ServeCommand(100)
	server := exec.Command(*queriesProgram, append(args, "--data", dir)...)
	server.Env, server.Stderr = append(os.Environ(), env...), os.Stderr
	out, err := server.StdoutPipe()
	succeed(b, err)
	child, err := measure.StartChild("the server", server)
	succeed(b, err)
	b.Cleanup(child.Stop)
	var at serveOutput
	succeed(b, json.NewDecoder(out).Decode(&at))
	link, err := exec.Command("parley", "admin", "link", "--data", dir).Output()
	succeed(b, err)

	c := &busyCentre{url: at.URL}
	_, secret, _ := strings.Cut(string(link), "#link=")
	c.admin, err = fixture.Redeem(ctx, c.url, strings.Fields(secret)[0])
	succeed(b, err)
	c.fixture, err = fixture.Prepare(ctx, c.url, c.admin, 500, 1)
	succeed(b, err)
	for n := range 500 {
		article := protocol.Article{Title: fmt.Sprint("Question ", n), Text: strings.Repeat("Send the parcel back within 30 days. ", 50)}
		succeed(b, client.REST(ctx, c.url, c.admin, "put_article", protocol.PutArticle{Article: article}, nil))
	}
	c.startConversation(b)
	var view protocol.RowOK
	succeed(b, client.REST(ctx, c.url, c.admin, "view", protocol.OfConv{Conv: c.conv}, &view))
	c.contact = view.Row.Contact
	return c
}

func (c *busyCentre) startConversation(b *testing.B) {
	var err error
	c.customer, err = client.Dial(b.Context(), c.url, map[string]any{"role": "customer", "inbox": c.fixture.Inbox, "secret": client.NewSecret()}, nil, func(client.Frame) {})
	succeed(b, err)
	b.Cleanup(func() { _ = c.customer.Close() })
	var started protocol.StartOK
	succeed(b, c.customer.Do(b.Context(), "start", protocol.Start{Text: "Where is my parcel?"}, &started))
	c.conv = started.Conv
}

func (c *busyCentre) command(name string, body any) func(context.Context) error {
	raw, _ := json.Marshal(body) // the types of the protocol can be encoded
	return func(ctx context.Context) error {
		return discard(ctx, "POST", c.url+"/api/v1/"+name, c.admin, string(raw))
	}
}

// discard does not decode the answer, so that the benchmark leaves the CPU to the server.
func discard(ctx context.Context, method, url, token, body string) error {
	r, err := http.NewRequestWithContext(ctx, method, url, strings.NewReader(body))
	if err != nil {
		return err
	}
	if token != "" {
		r.Header.Set("Authorization", "Bearer "+token)
	}
	answer, err := http.DefaultClient.Do(r)
	if err != nil {
		return err
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		problem, _ := io.ReadAll(answer.Body)
		return fmt.Errorf("%s: %s", answer.Status, problem)
	}
	_, err = io.Copy(io.Discard, answer.Body)
	return err
}

// measureSend sends messages while the request, which may be nil, is repeated.
func (c *busyCentre) measureSend(b *testing.B, request func(context.Context) error) {
	ctx, cancel := context.WithCancel(b.Context())
	var callers sync.WaitGroup
	defer callers.Wait()
	defer cancel()
	var answered, refused atomic.Int64
	if request != nil {
		succeed(b, request(ctx))
		for range queriesAtOnce {
			callers.Go(func() {
				for ctx.Err() == nil {
					if request(ctx) == nil {
						answered.Add(1)
					} else {
						refused.Add(1)
					}
				}
			})
		}
	}
	tick := time.NewTicker(sendEvery)
	defer tick.Stop()
	var took []time.Duration
	for b.Loop() {
		<-tick.C
		began := time.Now()
		succeed(b, c.customer.Do(ctx, "send", protocol.Send{Conv: c.conv, Text: "Is anybody there?"}, nil))
		took = append(took, time.Since(began))
	}
	slices.Sort(took)
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(took[len(took)/2].Seconds()*1000, "send-p50-ms")
	b.ReportMetric(took[len(took)*99/100].Seconds()*1000, "send-p99-ms")
	b.ReportMetric(float64(answered.Load())/b.Elapsed().Seconds(), "answered/s")
	b.ReportMetric(float64(refused.Load()), "refused")
}
