//go:build linux

package main

import (
	"bytes"
	"context"
	"encoding/json"
	"encoding/xml"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"parley/bench/history"
	"parley/bench/people"
	"parley/bench/scenario"
)

// anyReport has the fields of all scenarios.
const anyReport = `{"conversations": 500, "rate_per_s": 9574, "webhook": {"rate_per_s": 8600},
	"kill_to_ack_ms": {"p50": 20, "p99": 64}, "per_connection": {"heap_bytes": 5120, "stack_bytes": 4096},
	"per_conversation": {}, "queries": [{"name": "two words", "page_ms": {"p99": 26}}],
	"servers": [{"name": "Centrifugo v6", "parley_of_it": {"rate": 0.791}},
		{"name": "NATS JetStream v2", "parley_of_it": {"rate": 3.14}},
		{"name": "NATS JetStream v2, 3 replicas", "nodes": 3, "parley_of_it": {"rate": 0.66}}],
	"clusters": [{"name": "1 node", "growth": 1, "derived": true}, {"name": "6 nodes", "growth": 1.84, "derived": true}],
	"small": {"agents": 500, "cores": 0.15, "peak_rss_bytes": 3e8, "ack_ms": {"p99": 2.5}, "resume_seconds": 0.9},
	"large": {"agents": 5000, "open_conversations": 3410, "cores": 1.2, "ack_ms": {"p99": 6200}}}`

// simulation stands in for parley bench. Its node is fast up to a number of agents.
type simulation struct {
	most   int
	beyond func(*scenario.CentreSize) error // what happens with more agents; nil: acknowledgements are slow
	fails  string                           // other scenarios fail if their arguments contain this text
	tried  []int
}

func (s *simulation) run(args string, report any) error {
	if !strings.Contains(args, "--no-kill") {
		if s.fails != "" && strings.Contains(args, s.fails) {
			return errors.New("too slow")
		}
		return json.Unmarshal([]byte(anyReport), report)
	}
	size := &report.(*scenario.CentreReport).Large
	_, err := fmt.Sscanf(args, "centre --agents %d --queues %d --conversations %d", &size.Agents, &size.Queues, &size.Open)
	if err != nil {
		return err
	}
	s.tried = append(s.tried, size.Agents)
	size.Rate, size.Ack.P99 = float64(size.Open)/20, 20
	size.Offer.P50, size.Offer.P99 = 5, 50
	size.Cores, size.PeakRSS = float64(size.Agents)/4000, float64(size.Agents)*4e5
	switch {
	case size.Agents <= s.most:
	case s.beyond != nil:
		return s.beyond(size)
	default:
		size.Ack.P99 = 101
	}
	return nil
}

// inEmptyRepository changes to a folder that has the files which publish needs.
func inEmptyRepository(t *testing.T) {
	t.Chdir(t.TempDir())
	marked := "top\n" + beginMark + "old\n" + endMark + "bottom\n"
	for file, text := range map[string]string{
		resultsFile: "{}", pageFile: "", chartFile: "", sizingFile: marked, readmeFile: marked,
	} {
		if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, []byte(text), 0o644)); err != nil {
			t.Fatal(err)
		}
	}
}

func TestLargestLoadThatPassesIsPublished(t *testing.T) {
	for _, tc := range []struct {
		name   string
		beyond func(*scenario.CentreSize) error
		readme string
		page   string
		fails  bool
	}{
		{"slow acknowledgements", nil, "With 3,000 agents it was overloaded.", "| 1,200 MB | **overloaded** |", false},
		{"new customers have to wait", func(s *scenario.CentreSize) error { s.Open = 7000; return nil },
			"With 3,000 agents it was overloaded.", "| 3,000 | 7,000 |", false},
		{"an error", func(*scenario.CentreSize) error { return errors.New("messages were lost") },
			"With 3,000 agents the run gave no result.", "    messages were lost\n", true},
	} {
		t.Run(tc.name, func(t *testing.T) {
			inEmptyRepository(t)
			node := &simulation{most: 2000, beyond: tc.beyond}
			if err := publish(t.Context(), options{parts: "all"}, node.run); (err != nil) != tc.fails {
				t.Fatalf("error %v", err)
			}
			if want := []int{500, 1000, 2000, 3000, 2000, 2000}; !slices.Equal(node.tried, want) {
				t.Errorf("tried %v, want %v", node.tried, want)
			}
			// 250 messages a second for eight hours are 7.2 million, and a conversation has 18.
			contains(t, readmeFile, "top\n"+beginMark+"On ", "**2,000 agents with 5,000 open conversations**",
				"400,000 conversations in eight", tc.readme+" |\n| Routing", "5 ms at the median, 50 ms for 99 %",
				"within 64 ms", "1 node: 1.0, 6 nodes: 1.8 times the capacity, derived",
				"0.66 times with three nodes each. |\n"+endMark+"bottom\n")
			contains(t, pageFile, "| 2,000 | 5,000 | 250 | 20 ms to 20 ms in 3 runs |", tc.page)
			sizing := contains(t, sizingFile, "| 2,000 | 5,000 | **2 cores and 2 GB** | 0.50 cores, 800 MB |", "0.15 cores, 300 MB")
			if bytes.Contains(sizing, []byte("\n| 3,000 |")) || bytes.Contains(sizing, []byte("\n| 5,000 |")) {
				t.Errorf("advice from a run that has not passed:\n%s", sizing)
			}
		})
	}
}

func TestAStepThatPassesOnlySometimesIsNoCapacity(t *testing.T) {
	inEmptyRepository(t)
	delays := []float64{54, 90, 120}
	node := &simulation{most: 1000, beyond: func(s *scenario.CentreSize) error {
		s.Ack.P99, delays = delays[0], delays[1:]
		return nil
	}}
	if err := publish(t.Context(), options{parts: "capacity", agents: "1000,2000"}, node.run); err != nil {
		t.Fatal(err)
	}
	contains(t, readmeFile, "**1,000 agents", "With 2,000 agents it was overloaded.")
	contains(t, pageFile, "| 54 ms to 120 ms in 3 runs |")
}

func TestFiguresKeepTheirCommitAndMachine(t *testing.T) {
	inEmptyRepository(t)
	for _, run := range []struct {
		commit, machine, parts string
		most                   int
	}{{"c1", "slow", "all", 500}, {"c2", "fast", "capacity", 20000}, {"c3", "slow", "capacity", 1000}} {
		o := options{Commit: run.commit, Date: "today", Machine: run.machine, parts: run.parts}
		if err := publish(t.Context(), o, (&simulation{most: run.most}).run); err != nil {
			t.Fatal(err)
		}
	}
	contains(t, readmeFile, beginMark+"On slow, at commit c3:", "**1,000 agents", "three copies. (Commit c1) |")
	for _, file := range []string{readmeFile, pageFile, sizingFile} {
		if text := contains(t, file); bytes.Contains(text, []byte("c2")) {
			t.Errorf("an earlier search has stayed in %s:\n%s", file, text)
		}
	}
	contains(t, pageFile, "measured at commit c1 on today, with slow.", "| 9,600 |")
}

func TestNoStepPasses(t *testing.T) {
	inEmptyRepository(t)
	o := options{Machine: "one core", parts: "capacity", agents: "1250,2000"}
	if err := publish(t.Context(), o, (&simulation{}).run); err == nil {
		t.Error("no error")
	}
	contains(t, readmeFile, beginMark+"On one core", "1,250 agents were too many")
	contains(t, sizingFile, "---|\n"+endMark)
}

func TestInterruptedSearchKeepsItsFinishedSteps(t *testing.T) {
	inEmptyRepository(t)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	node := &simulation{most: 1000, beyond: func(*scenario.CentreSize) error { cancel(); return ctx.Err() }}
	if err := publish(ctx, options{parts: "all"}, node.run); err == nil {
		t.Error("no error")
	}
	contains(t, readmeFile, "**1,000 agents")
	contains(t, pageFile, "The run ended at this size.")
}

func TestWrongOptionsMeasureNothing(t *testing.T) {
	inEmptyRepository(t)
	for _, o := range []options{
		{parts: "headline"}, {parts: "all", agents: "500,500"}, {parts: "all", agents: "5k"}, {parts: "all", agents: "9"},
	} {
		node := &simulation{}
		if err := publish(t.Context(), o, node.run); err == nil || len(node.tried) > 0 {
			t.Errorf("%+v: error %v after %v", o, err, node.tried)
		}
	}
}

func TestPageStatesResultsAndFailures(t *testing.T) {
	for _, tc := range []struct {
		name, fails string
		page        []string
	}{
		{"all pass", "", []string{"No message was lost", "| 9,600 |", "| 9 KB |", "| 26 ms |", "| 6.2 s |",
			"5,000 agents, 3 nodes: **overloaded**", "| 500 agents, 1 node | 0.15 | 300 MB | 2.5 ms | 0.9 s |"}},
		{"the largest fails", "--queues 200 --nodes 3", []string{"--nodes 3 --duration 40s\n    too slow",
			"--agents 500 --queues 20 --nodes 3", "| 9,600 |", "5,000 agents, 3 nodes: **the run failed**"}},
		{"all fail", " ", []string{"parley bench idle --rest 1s\n    too slow", "500 agents, 1 node: **the run failed**"}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			inEmptyRepository(t)
			err := publish(t.Context(), options{parts: "all"}, (&simulation{most: 500, fails: tc.fails}).run)
			if (err != nil) != (tc.fails != "") {
				t.Fatalf("error %v", err)
			}
			contains(t, pageFile, tc.page...)
			if err := xml.Unmarshal(contains(t, chartFile, "5,000 agents, 3 nodes"), new(struct{})); err != nil {
				t.Error(err)
			}
		})
	}
}

func TestPublishedPagesFollowFromTheResults(t *testing.T) {
	t.Chdir("../..")
	r, err := readResults()
	if err != nil {
		t.Fatal(err)
	}
	files, err := r.render()
	if err != nil {
		t.Fatal(err)
	}
	for file, want := range files {
		if !bytes.Equal(contains(t, file), want) {
			t.Errorf("%s differs: run go run ./bench/figures --measure none", file)
		}
	}
}

func TestLengthOfTheRecordedDialogues(t *testing.T) {
	dialogues, err := people.Corpus(filepath.Base(recordedFile))
	if err != nil {
		t.Fatal(err)
	}
	messages := 0
	for _, d := range dialogues {
		messages += len(d.Turns)
	}
	if mean := float64(messages) / float64(len(dialogues)); math.Round(mean) != messagesPerDialogue {
		t.Errorf("a dialogue has %.1f messages, and conversations a day are calculated with %d", mean, messagesPerDialogue)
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
	var f struct {
		Chats   *scenario.Report
		History *history.Report
	}
	err := runScenario(t.Context(), program, "chats", &f.Chats)
	if f.Chats != nil || err == nil || err.Error() != "TMPDIR/data is full (exit status 1)" {
		t.Fatalf("report %v, error %v", f.Chats, err)
	}
	if err := runScenario(t.Context(), program, "history", &f.History); f.History == nil || err != nil {
		t.Fatalf("the report of slow queries was dropped: %v", err)
	}
}

func TestRatiosToOtherProductsStayWhenTheirRunFails(t *testing.T) {
	inEmptyRepository(t)
	for _, fails := range []string{"", peersScenario} {
		s := &simulation{fails: fails}
		err := publish(t.Context(), options{parts: "peers"}, s.run)
		if (err != nil) != (fails != "") || len(s.tried) > 0 {
			t.Fatalf("failing %q: %v, and the search has tried %v", fails, err, s.tried)
		}
		readme, _ := os.ReadFile(readmeFile)
		for _, want := range []string{"0.79 times the rate of Centrifugo v6", "3.1 times that of NATS JetStream v2"} {
			if !bytes.Contains(readme, []byte(want)) {
				t.Errorf("failing %q, the README lacks %q:\n%s", fails, want, readme)
			}
		}
	}
}
