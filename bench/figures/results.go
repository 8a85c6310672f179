//go:build linux

package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"os"
	"slices"

	"parley/bench/scenario"
)

// resultsFile has all published figures. The pages are written from it, so that a part can be measured alone.
const resultsFile = "bench/figures/results.json"

const (
	// maxAckMS is the limit of parley bench capacity for the p99 of acknowledgements.
	maxAckMS = 100
	// minOpenShare is the part of the conversations that must be open. A busy node stays fast by making new
	// customers wait, so the delay alone does not show an overload.
	minOpenShare = 0.98
)

// results are the published figures.
type results struct {
	Search  search  `json:"search"` // the last one
	Details details `json:"details"`

	Peers *comparison `json:"peers,omitempty"`
}

// origin says what was measured, when and where.
type origin struct {
	Commit  string `json:"commit"`
	Date    string `json:"date"`
	Machine string `json:"machine"`
}

// load is one run of the scenario centre.
type load struct {
	Agents        int     `json:"agents"`
	Nodes         int     `json:"nodes"`
	Wanted        int     `json:"wanted_conversations,omitempty"` // 0 if customers come with pauses
	Open          int     `json:"open_conversations,omitempty"`
	Rate          float64 `json:"rate_per_s,omitempty"`
	AckP99        float64 `json:"ack_p99_ms,omitempty"`
	OfferP50      float64 `json:"offer_p50_ms,omitempty"`
	OfferP99      float64 `json:"offer_p99_ms,omitempty"`
	Cores         float64 `json:"cores,omitempty"`
	ClientCores   float64 `json:"client_cores,omitempty"`
	PeakRSS       float64 `json:"peak_rss_bytes,omitempty"`
	ResumeSeconds float64 `json:"resume_seconds,omitempty"`
	Error         string  `json:"error,omitempty"` // why the run has no figures

	AckP99OfRuns []float64 `json:"ack_p99_of_runs_ms,omitempty"` // of a repeated step, whose other figures are its worst run's
}

func loadOf(s scenario.CentreSize, nodes int) load {
	return load{
		Agents: s.Agents, Nodes: nodes, Open: s.Open, Rate: s.Rate, AckP99: s.Ack.P99,
		OfferP50: s.Offer.P50, OfferP99: s.Offer.P99,
		Cores: s.Cores, ClientCores: s.ClientCores, PeakRSS: s.PeakRSS, ResumeSeconds: s.ResumeSeconds,
	}
}

func (l load) Name() string {
	agents := count(l.Agents)
	if l.Nodes == 1 {
		return agents + " agents, 1 node"
	}
	return fmt.Sprintf("%s agents, %d nodes", agents, l.Nodes)
}

func (l load) Overloaded() bool {
	return l.Error == "" && (l.AckP99 > maxAckMS || float64(l.Open) < minOpenShare*float64(l.Wanted))
}

func (l load) Passed() bool { return l.Error == "" && !l.Overloaded() }

// Advice returns what to give a node: three times the measured cores and twice the memory, rounded up to
// powers of two.
func (l load) Advice() string {
	roundUp := func(x float64) float64 { return math.Exp2(math.Ceil(math.Log2(max(2, x)))) }
	return fmt.Sprintf("%.0f cores and %.0f GB", roundUp(3*l.Cores), roundUp(2*l.PeakRSS/1e9))
}

// CommitOf returns a note for a figure of the README that was not measured at the commit of the search.
func (r *results) CommitOf(commit string) string {
	if commit == r.Search.Commit {
		return ""
	}
	return " (Commit " + commit + ")"
}

// sizingRow is a run from which advice is derived.
type sizingRow struct {
	origin
	load
}

// Sizing returns the runs on one node that have passed, the smallest first.
func (r *results) Sizing() (rows []sizingRow) {
	add := func(from origin, loads []load) {
		for _, l := range loads {
			if l.Nodes == 1 && l.Passed() {
				rows = append(rows, sizingRow{from, l})
			}
		}
	}
	add(r.Search.origin, r.Search.Steps)
	add(r.Details.origin, r.Details.Centres)
	slices.SortStableFunc(rows, func(a, b sizingRow) int {
		return cmp.Or(cmp.Compare(a.Agents, b.Agents), cmp.Compare(a.Open, b.Open))
	})
	return rows
}

func readResults() (*results, error) {
	text, err := os.ReadFile(resultsFile)
	if err != nil {
		return nil, err
	}
	var r results
	if err := json.Unmarshal(text, &r); err != nil {
		return nil, fmt.Errorf("%s: %w", resultsFile, err)
	}
	return &r, nil
}
