package node_test

import (
	"crypto/rand"
	"flag"
	"fmt"
	"io/fs"
	"log/slog"
	"net/http/httptest"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"

	"parley/node"
	"parley/node/config"
	"parley/node/listen"
	"parley/node/ops"
)

var update = flag.Bool("update", false, "rewrite the table of docs/reference/metrics.md")

const (
	metricsPage = "../docs/reference/metrics.md"
	tableHead   = "| metric | type | labels | meaning |\n|---|---|---|---|\n"
)

// The page ends with the metrics that a node registers.
func TestMetricsPage(t *testing.T) {
	page, err := os.ReadFile(metricsPage)
	check(t, err)
	text, _, found := strings.Cut(string(page), tableHead)
	if !found {
		t.Fatalf("%s has no table that begins with %q", metricsPage, tableHead)
	}
	families, err := startWithAllMetrics(t).MetricFamilies()
	check(t, err)
	text += metricsTable(families)
	switch {
	case *update:
		check(t, os.WriteFile(metricsPage, []byte(text), 0o644))
	case text != string(page):
		t.Errorf("%s differs from the metrics of a node; run make gen", metricsPage)
	}
	for name, file := range metricsInSource(t) {
		if !strings.Contains(text, "| `"+name+"` |") {
			t.Errorf("%s names %s, which the node lacks; turn its feature on in startWithAllMetrics", file, name)
		}
	}
}

func metricsTable(families []ops.Family) string {
	escape := strings.NewReplacer("|", `\|`, "<", `\<`, "*", `\*`)
	var table strings.Builder
	table.WriteString(tableHead)
	for _, f := range families {
		labels := ""
		if len(f.Labels) > 0 {
			labels = "`" + strings.Join(f.Labels, "`, `") + "`"
		}
		fmt.Fprintf(&table, "| `%s` | %s | %s | %s |\n", f.Name, f.Type, labels, escape.Replace(f.Help))
	}
	return table.String()
}

// startWithAllMetrics starts a node with the features that register metrics only when they are used.
func startWithAllMetrics(t *testing.T) *node.Node {
	buckets := s3mem.New()
	check(t, buckets.CreateBucket("files"))
	store := httptest.NewServer(gofakes3.New(buckets).Server())
	t.Cleanup(store.Close)

	conf := config.Default()
	conf.Data, conf.Name, conf.Shards, conf.Limits.DiskReserve = t.TempDir(), "a", 2, 0
	conf.Peers.Bind, conf.Peers.Advertise, conf.Peers.GossipPort, conf.Peers.LinkPort = "127.0.0.1", "127.0.0.1", 0, 0
	conf.Backup.To, conf.Backup.Continuous = t.TempDir(), true
	conf.Attachments.Store = "s3://files/parley"
	conf.S3.Endpoint, conf.S3.Region, conf.S3.AccessKey, conf.S3.SecretKey = store.URL, "us-east-1", "key", "secret"
	clients, operators, err := listen.Both("127.0.0.1", 0, "127.0.0.1", 0, false, false)
	check(t, err)
	n, err := node.Start(t.Context(), node.Options{
		Config: conf, Clustered: true, Clients: clients, Ops: operators,
		Now: time.Now, Rand: rand.Reader, Logger: slog.New(slog.DiscardHandler),
	})
	check(t, err)
	t.Cleanup(func() { check(t, n.Stop()) })
	return n
}

var metricLiteral = regexp.MustCompile(`"(parley_\w*[a-z0-9])"`)

// metricsInSource returns the names of metrics that the server's code spells out, each with a file that does.
func metricsInSource(t *testing.T) map[string]string {
	names, root := map[string]string{}, os.DirFS("..")
	for folder := range strings.FieldsSeq("actors cluster gateway index integration node privacy service") {
		check(t, fs.WalkDir(root, folder, func(path string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
				return err
			}
			source, err := fs.ReadFile(root, path)
			for _, m := range metricLiteral.FindAllSubmatch(source, -1) {
				names[string(m[1])] = path
			}
			return err
		}))
	}
	return names
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
