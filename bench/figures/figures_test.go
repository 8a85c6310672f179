//go:build linux

package main

import (
	"encoding/json"
	"encoding/xml"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// anyReport has the fields of all scenarios.
const anyReport = `{"conversations": 500, "rate_per_s": 9574, "webhook": {"rate_per_s": 8600}, "kill_to_ack_ms": {"p50": 20, "p99": 64},
	"per_connection": {"heap_bytes": 5120, "stack_bytes": 4096}, "per_conversation": {}, "queries": [{"name": "two words", "page_ms": {"p99": 26}}],
	"small": {"agents": 500, "cores": 0.15, "peak_rss_bytes": 3e8, "ack_ms": {"p99": 2.5}, "resume_seconds": 0.9},
	"large": {"agents": 5000, "open_conversations": 12498, "cores": 1.2, "peak_rss_bytes": 2.1e9, "ack_ms": {"p99": 6200}}}`

func TestPageStatesResultsAndFailures(t *testing.T) {
	for _, tc := range []struct {
		name, fails string // the scenarios whose arguments contain this text
		page        []string
		readme      string
	}{
		{"all pass", "none", []string{"No message was lost", "| 9,600 |", "| 9 KB |", "| 26 ms |", "5,000 agents, 3 nodes: **overloaded**", "| 6.2 s |",
			"is **overloaded** by **5,000 agents with 12,500 open conversations**"},
			"| 500 agents, 1 node | 0.15 | 300 MB | 2.5 ms | 0.9 s |"},
		{"the largest fails", "--queues 200 --nodes 3", []string{"--nodes 3 --duration 40s\n    too slow", "--agents 500 --queues 20 --nodes 3", "| 9,600 |"},
			"5,000 agents, 3 nodes: **the run failed**"},
		{"all fail", " ", []string{"parley bench idle --rest 1s\n    too slow"}, "500 agents, 1 node: **the run failed**"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			f := &figures{}
			f.measure(false, func(args string, report any) error {
				if strings.Contains(args, tc.fails) {
					return errors.New("too slow")
				}
				return json.Unmarshal([]byte(anyReport), report)
			})
			if err := errors.Join(os.MkdirAll(filepath.Dir(pageFile), 0o755), os.MkdirAll(filepath.Dir(chartFile), 0o755),
				os.MkdirAll(filepath.Dir(sizingFile), 0o755), os.WriteFile(sizingFile, []byte(beginMark+endMark), 0o644),
				os.WriteFile(readmeFile, []byte("top\n"+beginMark+"old\n"+endMark+"bottom\n"), 0o644), f.write()); err != nil {
				t.Fatal(err)
			}
			if f.Capacity != nil {
				contains(t, sizingFile, "| 12,500 | 1.2, **overloaded** | 2,100 MB | 4 cores and 8 GB |\n"+endMark)
			}
			contains(t, pageFile, tc.page...)
			contains(t, readmeFile, "top\n"+beginMark+"Measured", tc.readme, "|\n"+endMark+"bottom\n")
			if err := xml.Unmarshal(contains(t, chartFile, "5,000 agents, 3 nodes"), new(struct{})); err != nil {
				t.Error(err)
			}
		})
	}
}

func contains(t *testing.T, file string, parts ...string) []byte {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	for _, part := range parts {
		if !strings.Contains(string(text), part) {
			t.Errorf("%s lacks %q:\n%s", file, part, text)
		}
	}
	return text
}

func TestScenarioThatEndsWithAnError(t *testing.T) {
	program := filepath.Join(t.TempDir(), "parley")
	if err := os.WriteFile(program, []byte("#!/bin/sh\necho {}; echo working >&2; echo $TMPDIR/data is full >&2; exit 1\n"), 0o755); err != nil {
		t.Fatal(err)
	}
	var f figures
	err := runScenario(t.Context(), program, "chats", &f.Chats)
	if f.Chats != nil || err == nil || err.Error() != "TMPDIR/data is full (exit status 1)" {
		t.Fatalf("report %v, error %v", f.Chats, err)
	}
	if err := runScenario(t.Context(), program, "history", &f.History); f.History == nil || err != nil {
		t.Fatalf("the report of slow queries was dropped: %v", err)
	}
}
