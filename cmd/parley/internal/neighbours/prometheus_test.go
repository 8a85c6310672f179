package neighbours_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"parley/bench/fixture"
	"parley/client"
	"parley/gateway/protocol"
	"parley/internal/testlevel"
	"parley/internal/testport"
)

// Prometheus scrapes a healthy cluster, with the alert rules as they are shipped. Each rule and each query of the dashboard
// finds its series, and no alert fires. TestFaultsAreNamed tests the alerts of unhealthy nodes.
func TestPrometheus(t *testing.T) {
	testlevel.Proof(t)
	config := fmt.Sprintf("backup: {to: %q, continuous: true, keep: 30}", t.TempDir())
	first := startNode(t, config, "--name=a", "--join=")
	hello := protocol.Hello{Role: "agent", Token: first.administrator(t)}
	_, err := fixture.Prepare(t.Context(), first.URL, hello.Token, 0, 1) // creates a queue
	must(t, err)
	console, err := client.Dial(t.Context(), first.URL, hello, nil, func(client.Frame) {}) // creates parley_sessions
	must(t, err)
	must(t, console.Close())
	nodes := []node{first}
	for _, name := range []string{"b", "c"} {
		keys := filepath.Join(first.Data, "keys")
		nodes = append(nodes, startNode(t, config, "--name", name, "--join", first.Gossip, "--keys", keys))
	}
	p := startPrometheus(t, nodes, []string{startProbe(t, first.URL, hello.Token)}, 2*time.Second)
	p.awaitScrapes(t, len(nodes), 3) // enough for a rate

	var queries []string
	p.await(t, func() (err error) {
		queries, err = p.evaluatedRules()
		return err
	})
	queries = append(queries, dashboardQueries(t)...)
	p.await(t, func() error {
		var problems []error
		for _, query := range queries {
			problems = append(problems, p.checkSeries(t, query))
		}
		return errors.Join(problems...)
	})

	// Pending alerts count too. Those of disk, CPU and speed depend on the machine of the test.
	const alerts = `ALERTS{alertname!~"Parley.*(Disk|CPU|Slow|Shedding|Degraded|Churn|Latency).*"}`
	p.await(t, func() error {
		active, err := p.query(alerts)
		if len(active) > 0 {
			return fmt.Errorf("a healthy cluster has the alerts %v", active)
		}
		return err
	})
}

type prometheus struct {
	*server
	api
}

// startProbe runs parley probe against a public address, and returns the address of its metrics.
func startProbe(t *testing.T, publicURL, token string) string {
	t.Helper()
	path, err := program()
	must(t, err)
	address := "127.0.0.1:" + testport.Reserve(t)
	probe := exec.Command(path, "probe", "--url", publicURL, "--listen", address, "--interval=5s")
	probe.Env = []string{"PARLEY_TOKEN=" + token}
	startServer(t, probe)
	return address
}

// startPrometheus scrapes nodes and probes with the jobs of docs/operate/operations.md and docs/operate/probe.md.
func startPrometheus(t *testing.T, nodes []node, probes []string, interval time.Duration) prometheus {
	t.Helper()
	var targets []string
	for _, n := range nodes {
		targets = append(targets, strings.TrimPrefix(n.OpsURL, "http://"))
	}
	rules, err := filepath.Abs(repository + "/deploy/prometheus/alerts.yaml")
	must(t, err)
	config := tempFile(t, "prometheus.yaml", fmt.Sprintf(`
global: {scrape_interval: %v}
rule_files: [%q]
scrape_configs:
  - {job_name: parley, static_configs: [{targets: [%s]}]}
  - {job_name: parley-probe, static_configs: [{targets: [%s]}]}
`, interval, rules, strings.Join(targets, ", "), strings.Join(probes, ", ")))
	address := "127.0.0.1:" + testport.Reserve(t)
	s := startServer(t, exec.Command(testlevel.Program(t, "prometheus"),
		"--config.file", config, "--storage.tsdb.path", t.TempDir(), "--web.listen-address", address, "--log.level=warn"))
	p := prometheus{s, api{client: http.DefaultClient, url: "http://" + address}}
	p.await(t, func() error {
		_, err := p.query("up")
		return err
	})
	return p
}

// awaitScrapes waits until this many nodes have each been scraped so many times.
func (p prometheus) awaitScrapes(t *testing.T, nodes, times int) {
	t.Helper()
	p.await(t, func() error {
		scraped, err := p.query(fmt.Sprintf("count_over_time(parley_build_info[5m]) >= %d", times))
		if err == nil && len(scraped) != nodes {
			return fmt.Errorf("only these nodes were scraped: %v", scraped)
		}
		return err
	})
}

// query returns the labels of the series that a query finds now.
func (p prometheus) query(query string) ([]map[string]string, error) {
	var answer struct {
		Data struct {
			Result []struct{ Metric map[string]string }
		}
	}
	err := p.get("/api/v1/query?query="+url.QueryEscape(query), &answer)
	var series []map[string]string
	for _, found := range answer.Data.Result {
		series = append(series, found.Metric)
	}
	return series, err
}

// evaluatedRules returns the queries of all rules, or an error unless the last evaluation of each has succeeded.
func (p prometheus) evaluatedRules() ([]string, error) {
	var answer struct {
		Data struct {
			Groups []struct {
				Rules []struct{ Name, Query, Health, LastError string }
			}
		}
	}
	if err := p.get("/api/v1/rules", &answer); err != nil {
		return nil, err
	}
	var queries []string
	for _, group := range answer.Data.Groups {
		for _, rule := range group.Rules {
			if rule.Health != "ok" {
				return nil, fmt.Errorf("the health of %s is %s: %s", rule.Name, rule.Health, rule.LastError)
			}
			queries = append(queries, rule.Query)
		}
	}
	if len(queries) == 0 {
		return nil, errors.New("no rule is loaded")
	}
	return queries, nil
}

var comparison = regexp.MustCompile(` ([<>]=?|[=!]=) (bool )?`)

// checkSeries returns an error if a query finds nothing whatever the values are, as with a wrong label, or with two
// operands whose labels do not match. For that, its comparisons return 0 or 1 and filter nothing.
func (p prometheus) checkSeries(t *testing.T, query string) error {
	t.Helper()
	_, err := p.query(query)
	must(t, err)
	// The series ALERTS exist only during an alert, and ParleyProbeDown looks for series that are missing.
	if strings.Contains(query, "ALERTS") || strings.Contains(query, `up{job="parley-probe"}`) {
		return nil
	}
	series, err := p.query(comparison.ReplaceAllString(query, " $1 bool "))
	if err == nil && len(series) == 0 {
		return fmt.Errorf("no series for %s", query)
	}
	return err
}

// dashboardQueries returns the queries of all panels as Grafana sends them when all nodes are chosen.
func dashboardQueries(t *testing.T) []string {
	t.Helper()
	var dashboard struct {
		Panels []struct {
			Targets []struct{ Expr string }
		}
	}
	must(t, json.Unmarshal(readFile(t, repository, "deploy/grafana/parley.json"), &dashboard))
	variables := strings.NewReplacer(
		"$cluster", "", "$namespace", "", "$job", "parley", "$instance", ".*", "$__rate_interval", "1m",
	)
	var queries []string
	for _, panel := range dashboard.Panels {
		for _, target := range panel.Targets {
			queries = append(queries, variables.Replace(target.Expr))
		}
	}
	if len(queries) == 0 {
		t.Fatal("the dashboard has no query")
	}
	return queries
}
