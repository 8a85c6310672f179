package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/client"
	"parley/cluster/rebalancer"
	"parley/cmd/parley/internal/moving"
	"parley/gateway/protocol"
	"parley/internal/objectstore"
	"parley/internal/testlevel"
	"parley/node/admin"
	"parley/node/status"
)

// The cluster writes its daily tables to a store that is full at first, and the node that writes them is killed between
// two files.
// Then the command writes tables, and another node is killed between two of its pages. DuckDB reads the results.
func TestTablesEqualTheReportsAfterNodesWereKilled(t *testing.T) {
	testlevel.Proof(t)
	p := startTablesProof(t)
	p.importHistory(0, 1500)
	p.workShifts()

	eventually(t, "the status shows the full store", p.tablesFail)
	p.storeFull.Store(false)
	var killed int
	eventually(t, "the node that writes is killed", func() bool {
		killed = int(p.killedWriter.Load()) - 1
		return killed >= 0
	})
	p.asked = (killed + 1) % 3
	daily := t.TempDir()
	eventually(t, "another node completes the run", func() bool { return p.download(daily) && !p.tablesFail() })
	p.compare(daily, "parquet")
	p.runQueriesOfTheGuide(daily, "parquet")

	p.startNode(killed, p.nodes[p.asked].Gossip)
	p.awaitSettled()
	folder, csvFolder := t.TempDir(), t.TempDir()
	p.parley("tables", "--to", folder)
	p.importHistory(1500, 3000) // into the same days
	erased := p.query(folder, "SELECT min(conversation_id) AS id FROM 'conversations/*.parquet'")[0]["id"].(string)
	p.call("erase", protocol.Erase{Conv: erased}, nil)
	eventually(t, "the erasure is done", func() bool { return p.receipt().Done })
	p.parley("tables", "--to", folder, "--url", p.proxyThatKills((p.asked+1)%3))
	p.compare(folder, "parquet")
	p.wantSame(folder, "the erased row", "SELECT conversation_id AS id, customer_id FROM 'conversations/*.parquet' WHERE erased",
		[]map[string]any{{"id": erased, "customer_id": nil}})
	host, _ := os.Hostname()
	want := []protocol.TablesCopy{{Path: "s3://analytics/parley"}, {Path: host + ":" + folder, Erased: true}}
	if got := p.receipt().Tables; !slices.Equal(got, want) {
		t.Errorf("the receipt names %v, want %v", got, want)
	}

	p.parley("tables", "--to", csvFolder, "--format", "csv")
	p.compare(csvFolder, "csv")
	p.runQueriesOfTheGuide(csvFolder, "csv")
}

// tablesProof is three nodes, each of which has its name as its key for the store.
type tablesProof struct {
	t          *testing.T
	duckdb     string
	dir, store string // of the nodes; the endpoint
	token      string
	since      time.Time // before the history
	asked      int       // the node that gets the requests

	mu       sync.Mutex // guards children, which handlers kill
	children [3]*measure.Child
	nodes    [3]serveOutput

	storeFull    atomic.Bool
	storedDays   atomic.Int32
	killedWriter atomic.Int32 // its index plus 1
}

func startTablesProof(t *testing.T) *tablesProof {
	p := &tablesProof{t: t, duckdb: testlevel.Program(t, "duckdb"), dir: t.TempDir(), since: time.Now().AddDate(0, 0, -20)}
	p.startStore()
	for i := range p.nodes {
		p.startNode(i, p.nodes[0].Gossip)
	}
	p.awaitSettled()
	var err error
	p.token, err = fixture.Administrator(t.Context(), p.nodes[0].URL, p.nodes[0].AdminURL)
	do(t, err)
	var config struct{ Settings map[string]any }
	p.call("config", protocol.Empty{}, &config)
	config.Settings["zone"] = "Asia/Kolkata"
	p.call("put_settings", config.Settings, nil)
	return p
}

func (p *tablesProof) startStore() {
	backend := s3mem.New()
	do(p.t, backend.CreateBucket("analytics"))
	store, writer := gofakes3.New(backend).Server(), regexp.MustCompile(`Credential=node(\d)/`)
	p.storeFull.Store(true)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.Method != http.MethodPut:
		case p.storeFull.Load():
			http.Error(w, "<Error><Code>XMinioStorageFull</Code><Message>The disk is full</Message></Error>", http.StatusInsufficientStorage)
			return
		case strings.Contains(r.URL.Path, "/conversations/") && p.storedDays.Add(1) == 3:
			node := int(writer.FindStringSubmatch(r.Header.Get("Authorization"))[1][0] - '0')
			p.kill(node)
			p.killedWriter.Store(int32(node + 1))
			return
		}
		store.ServeHTTP(w, r)
	}))
	p.t.Cleanup(server.Close)
	p.store = server.URL
}

func (p *tablesProof) startNode(i int, join string) {
	args, env := measure.ServeCommand(100)
	args = append(args, "--name", measure.NodeName(i), "--data", filepath.Join(p.dir, measure.NodeName(i)), "--join", join)
	if i > 0 {
		args = append(args, "--keys", filepath.Join(p.dir, measure.NodeName(0), "keys"))
	}
	server := exec.Command("parley", args...)
	server.Stderr = p.t.Output()
	server.Env = slices.Concat(os.Environ(), env, []string{
		"PARLEY_TABLES_TO=s3://analytics/parley", "PARLEY_S3_ENDPOINT=" + p.store, "PARLEY_S3_REGION=us-east-1",
		"PARLEY_TABLES_AT=" + time.Now().UTC().Add(12*time.Hour).Format("15:04"), // no second run is due during the test
		fmt.Sprint("PARLEY_S3_ACCESS_KEY=node", i), "PARLEY_S3_SECRET_KEY=secret",
	})
	out, err := server.StdoutPipe()
	do(p.t, err)
	child, err := measure.StartChild(measure.NodeName(i), server)
	do(p.t, err)
	p.t.Cleanup(func() { child.Kill(); child.Stop() })
	p.mu.Lock()
	p.children[i] = child
	p.mu.Unlock()
	do(p.t, json.NewDecoder(out).Decode(&p.nodes[i]))
}

func (p *tablesProof) kill(i int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.children[i].Kill()
	<-p.children[i].Exited()
}

func (p *tablesProof) awaitSettled() {
	eventually(p.t, "each node has all shards and leads some", func() bool {
		var s rebalancer.Status
		err := admin.Client{Addr: p.nodes[p.asked].OpsURL}.Call(p.t.Context(), http.MethodGet, "/cluster", nil, &s)
		return err == nil && len(s.Nodes) == len(p.nodes) && len(s.Moves) == 0 && s.Led == s.Shards &&
			!slices.ContainsFunc(s.Nodes, func(n rebalancer.NodeStatus) bool { return n.Held < s.Shards || n.Leads == 0 })
	})
}

// proxyThatKills returns the address of a proxy that kills a node before it passes on the second page of an export.
func (p *tablesProof) proxyThatKills(node int) string {
	target, err := url.Parse(p.nodes[p.asked].URL)
	do(p.t, err)
	var pages atomic.Int32
	proxy := httputil.NewSingleHostReverseProxy(target)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, "/export_tables") && pages.Add(1) == 2 {
			p.kill(node)
		}
		proxy.ServeHTTP(w, r)
	}))
	p.t.Cleanup(func() {
		server.Close()
		if pages.Load() < 2 {
			p.t.Error("no node was killed during the command")
		}
	})
	return server.URL
}

// call repeats a command while the cluster is busy.
func (p *tablesProof) call(command string, body, ok any) {
	p.t.Helper()
	do(p.t, await(func() error { return client.REST(p.t.Context(), p.nodes[p.asked].URL, p.token, command, body, ok) }))
}

func (p *tablesProof) parley(args ...string) []byte {
	p.t.Helper()
	command := exec.CommandContext(p.t.Context(), "parley", args...)
	command.Env = append(os.Environ(), "PARLEY_URL="+p.nodes[p.asked].URL, "PARLEY_TOKEN="+p.token)
	command.Stderr = p.t.Output()
	out, err := command.Output()
	do(p.t, err)
	return out
}

func (p *tablesProof) tablesFail() bool {
	var s status.Status
	do(p.t, json.Unmarshal(p.parley("cluster", "status", "--json", "--ops", p.nodes[p.asked].OpsURL), &s))
	return slices.ContainsFunc(s.Problems, func(problem status.Problem) bool { return problem.Kind == "tables" })
}

func (p *tablesProof) receipt() protocol.Erasure {
	var ok protocol.ErasuresOK
	p.call("erasures", protocol.Erasures{}, &ok)
	return ok.Erasures[0]
}

// download copies the daily tables to a folder, if they have a manifest.
func (p *tablesProof) download(folder string) bool {
	options := objectstore.Options{Endpoint: p.store, Region: "us-east-1", AccessKey: "reader", SecretKey: "secret"}
	bucket, err := objectstore.Open("s3://analytics/parley", options)
	do(p.t, err)
	defer bucket.Close()
	data, err := bucket.Get(p.t.Context(), "manifest.json")
	if err != nil {
		return false
	}
	var manifest struct{ Files map[string]any }
	do(p.t, json.Unmarshal(data, &manifest))
	for path := range manifest.Files {
		data, err := bucket.Get(p.t.Context(), path)
		do(p.t, err)
		do(p.t, os.MkdirAll(filepath.Join(folder, filepath.Dir(path)), 0o700))
		do(p.t, os.WriteFile(filepath.Join(folder, path), data, 0o600))
	}
	return true
}

var tablesReasons = []string{"Late", "Broken", "=1+1"}

// importHistory imports the chats with the numbers from first to before end.
func (p *tablesProof) importHistory(first, end int) {
	attribute := protocol.Attribute{Key: "reason", Name: "Reason", Type: "choice", Subject: "conversation", Choices: tablesReasons}
	records := []moving.Record{{Export: &moving.Header{Format: 1}}, {Attribute: &attribute}}
	for n := first; n < end; n++ {
		records = append(records, moving.Record{Conversation: &moving.Conversation{ArchivedConversation: p.chat(n)}})
	}
	var file bytes.Buffer
	for _, r := range append(records, moving.Record{End: &moving.Trailer{Records: len(records)}}) {
		do(p.t, json.NewEncoder(&file).Encode(r))
	}
	folder := p.t.TempDir()
	do(p.t, os.WriteFile(filepath.Join(folder, "centre.ndjson"), file.Bytes(), 0o600))
	p.parley("import", "parley", folder)
}

// chat returns a chat that may be abandoned, transferred, reopened and rated.
func (p *tablesProof) chat(n int) protocol.ArchivedConversation {
	dice := rand.New(rand.NewPCG(uint64(n), 0))
	oneOf := func(all ...string) string { return all[dice.IntN(len(all))] }
	at := p.since.UnixMilli() + dice.Int64N(14*24*3600_000)
	c := protocol.ArchivedConversation{
		ID: fmt.Sprint(n), Customer: protocol.ArchivedCustomer{ID: fmt.Sprint(dice.IntN(1000))}, Inbox: "Shop", Kind: "live",
		Queue: oneOf("Sales", "Returns"), Topic: oneOf("", "Order", "Invoice"), StartedAt: at,
		Labels: []string{"VIP", "Carrier"}[:dice.IntN(3)],
	}
	if dice.IntN(4) > 0 {
		c.Attributes = protocol.Values{"reason": oneOf(tablesReasons...)}
	}
	add := func(e protocol.ArchivedEvent) {
		e.At = at
		at += 1 + dice.Int64N(60_000)
		c.Events = append(c.Events, e)
	}
	serve := func(queue, agent string) {
		add(protocol.ArchivedEvent{Type: "queued", By: "system", Queue: queue})
		add(protocol.ArchivedEvent{Type: "assigned", By: "system", Agent: agent})
		add(protocol.ArchivedEvent{Type: "message", By: "agent", Author: agent, Text: "It is on its way."})
	}
	add(protocol.ArchivedEvent{Type: "message", By: "customer", Text: "Where is my parcel?"})
	if dice.IntN(8) == 0 {
		add(protocol.ArchivedEvent{Type: "queued", By: "system", Queue: c.Queue})
		c.EndedAt = at
		return c
	}
	serve(c.Queue, oneOf("ana", "bo", "cy"))
	switch dice.IntN(5) {
	case 0:
		add(protocol.ArchivedEvent{Type: "transferred", By: "system", Queue: "Experts"})
		add(protocol.ArchivedEvent{Type: "unassigned", By: "system"})
		serve("Experts", oneOf("cy", "dee"))
	case 1:
		add(protocol.ArchivedEvent{Type: "resolved", By: "system", Value: "agent"})
		add(protocol.ArchivedEvent{Type: "reopened", By: "customer", Value: "customer"})
		serve(c.Queue, oneOf("ana", "bo"))
	}
	if dice.IntN(2) == 0 {
		c.Rating = &protocol.ArchivedRating{Score: oneOf("bad", "fine", "good")}
	}
	c.EndedAt = at
	return c
}

// workShifts lets two new agents go through some states, and waits until they are offline.
func (p *tablesProof) workShifts() {
	ctx, base := p.t.Context(), p.nodes[p.asked].URL
	fixture, err := fixture.Prepare(ctx, base, p.token, 2, 1)
	do(p.t, err)
	for _, token := range fixture.Tokens {
		page := newPersona(map[string]any{"role": "agent", "token": token})
		do(p.t, page.connect(ctx, base))
		for _, state := range []string{"accepting", "not_accepting", "call", "accepting"} {
			do(p.t, page.conn.Do(ctx, "presence", protocol.SetPresence{State: state}, nil))
		}
		page.conn.Close()
	}
	eventually(p.t, "the agents are offline", func() bool {
		agents := p.states().Agents
		return len(agents) == 2 && !slices.ContainsFunc(agents, func(a protocol.AgentStates) bool {
			return a.States[len(a.States)-1].State != "offline"
		})
	})
}

func (p *tablesProof) states() (ok protocol.StatesOK) {
	eventually(p.t, "the states are complete", func() bool {
		ok = protocol.StatesOK{}
		p.call("states", protocol.States{Since: p.since.UnixMilli(), Until: time.Now().UnixMilli()}, &ok)
		return !ok.Partial
	})
	return ok
}
