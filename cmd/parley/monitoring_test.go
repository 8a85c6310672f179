package main

import (
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"

	"parley/bench/probe"
	"parley/client"
	"parley/demo"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/internal/testlevel"
	"parley/web"
)

const alertRules = "../../deploy/prometheus/alerts.yaml"

// The alert rules and the dashboard use metrics that a node has, in expressions that Prometheus accepts.
func TestMonitoring(t *testing.T) {
	promtool := testlevel.Program(t, "promtool")
	rules, err := os.ReadFile(alertRules)
	do(t, err)
	expressions := dashboardExpressions(t)

	conf := filepath.Join(t.TempDir(), "parley.yaml")
	do(t, os.WriteFile(conf, fmt.Appendf(nil, "backup: {to: %q, continuous: true}\n", t.TempDir()), 0o600))
	node := startProgram(t, "parley", filepath.Join(t.TempDir(), "centre"), "--join", "", "--demo", "--config", conf)
	// The counters of commands appear with the first command of each transport.
	inbox, start := id.Format(id.Inbox, demo.ShopInbox), protocol.Start{Name: "Anna", Email: "anna@example.org", Text: "Hello"}
	do(t, client.REST(t.Context(), node.at.URL, client.Visitor(inbox, client.NewSecret()), "start", start, new(any)))
	hello := protocol.Hello{Role: "customer", Inbox: inbox, Secret: client.NewSecret()}
	customer, err := client.Dial(t.Context(), node.at.URL, hello, nil, func(client.Frame) {})
	do(t, err)
	defer customer.Close()
	do(t, customer.Do(t.Context(), "start", start, nil))

	var metrics []byte
	eventually(t, "the node has its status", func() bool { // a scrape waits only briefly for it
		answer, err := http.Get(node.at.OpsURL + "/metrics")
		do(t, err)
		defer answer.Body.Close()
		metrics, err = io.ReadAll(answer.Body)
		do(t, err)
		return strings.Contains(string(metrics), "\nparley_problems{")
	})
	for _, transport := range []string{"websocket", "rest"} {
		series := fmt.Sprintf("\nparley_command_failures_total{result=\"disk_full\",transport=%q} 0\n", transport)
		if !strings.Contains(string(metrics), series) {
			t.Errorf("before the first failure, a node lacks %s", series)
		}
	}
	p, served := probe.New(probe.Options{URL: node.at.URL, Logger: slog.Default()}), httptest.NewRecorder()
	_ = p.Check(t.Context()) // it has no time, and fails; a result of either kind creates all series
	p.Handler().ServeHTTP(served, httptest.NewRequest(http.MethodGet, "/metrics", nil))
	metrics = append(metrics, served.Body.Bytes()...)
	asked := string(rules) + strings.Join(expressions, "\n")
	for _, name := range regexp.MustCompile(`\b(parley|process|go)_[a-z0-9_]+`).FindAllString(asked, -1) {
		if name == "parley_peer_round_trip_seconds" { // a single node has no peer; TestPrometheus has three nodes
			continue
		}
		if !strings.Contains(string(metrics), "\n"+name+"{") && !strings.Contains(string(metrics), "\n"+name+" ") {
			t.Errorf("a node has no metric %s", name)
		}
	}

	recorded := filepath.Join(t.TempDir(), "dashboard.yaml")
	do(t, os.WriteFile(recorded, recordingRules(expressions), 0o600))
	for _, args := range [][]string{
		{"check", "rules", alertRules},
		{"test", "rules", "../../deploy/prometheus/alerts_test.yaml", "../../deploy/prometheus/alerts_backup_test.yaml"},
		{"test", "rules", "../../deploy/prometheus/alerts_objectives_test.yaml"},
		{"test", "rules", "../../deploy/prometheus/alerts_availability_test.yaml"},
		{"check", "rules", recorded},
	} {
		if out, err := exec.Command(promtool, args...).CombinedOutput(); err != nil {
			t.Errorf("promtool %v: %v\n%s", args, err, out)
		}
	}
}

// A selector without the labels of one centre would mix in other centres, and other programs.
func TestEachPanelShowsOneCentre(t *testing.T) {
	selector := regexp.MustCompile(`\b(?:parley[_:]|process_|go_|ALERTS)[\w:]*(\{[^}]*\})?`)
	for _, expression := range dashboardExpressions(t) {
		for _, match := range selector.FindAllStringSubmatch(expression, -1) {
			if !strings.HasPrefix(match[1], `{cluster="", namespace="", job="parley"`) {
				t.Errorf("%s does not select by the variables cluster, namespace and job", match[0])
			}
		}
	}
}

func TestEachAlertLinksToItsRunbook(t *testing.T) {
	text, err := os.ReadFile(alertRules)
	do(t, err)
	var file struct {
		Groups []struct {
			Rules []struct {
				Alert       string
				Annotations map[string]string
			}
		}
	}
	do(t, yaml.Unmarshal(text, &file))
	const address = "https://chat.example.org/help/operate/alerts"
	page := httptest.NewRecorder()
	web.Handler().ServeHTTP(page, httptest.NewRequest(http.MethodGet, address, nil))
	var links, runbooks []string
	for _, group := range file.Groups {
		for _, rule := range group.Rules {
			if rule.Alert != "" { // otherwise it is a recording rule
				links = append(links, rule.Alert+" "+rule.Annotations["runbook_url"])
			}
		}
	}
	for _, heading := range regexp.MustCompile(`<h2 id="(parley\w+)">(\w+)`).FindAllStringSubmatch(page.Body.String(), -1) {
		runbooks = append(runbooks, heading[2]+" "+address+"#"+heading[1])
	}
	if len(links) == 0 || !slices.Equal(links, runbooks) {
		t.Errorf("the alerts link to\n%s\nand the runbooks are\n%s", strings.Join(links, "\n"), strings.Join(runbooks, "\n"))
	}
}

// dashboardExpressions returns the queries of all panels with values for Grafana's variables.
func dashboardExpressions(t *testing.T) []string {
	t.Helper()
	file, err := os.ReadFile("../../deploy/grafana/parley.json")
	do(t, err)
	var dashboard struct {
		Panels []struct {
			Targets []struct{ Expr string }
		}
	}
	do(t, json.Unmarshal(file, &dashboard))
	variables := strings.NewReplacer(
		"$cluster", "", "$namespace", "", "$job", "parley", "$instance", ".*", "$__rate_interval", "1m",
	)
	var out []string
	for _, panel := range dashboard.Panels {
		for _, target := range panel.Targets {
			out = append(out, variables.Replace(target.Expr))
		}
	}
	if len(out) == 0 {
		t.Fatal("the dashboard asks for nothing")
	}
	return out
}

// recordingRules writes the expressions as a file of rules, because promtool does not check dashboards.
func recordingRules(expressions []string) []byte {
	var b strings.Builder
	b.WriteString("groups:\n- name: dashboard\n  rules:\n")
	for i, expr := range expressions {
		fmt.Fprintf(&b, "  - {record: panel_%d, expr: %q}\n", i, expr)
	}
	return []byte(b.String())
}
