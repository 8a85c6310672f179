package loadgen

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"parley/bench/measure"
	"parley/bench/people"
)

// Limits of a scenario.
const (
	maxAgents = 100_000
	maxQueues = 1000
	maxRate   = 100_000 // arrivals a second
	maxStage  = 7 * 24 * time.Hour
)

// Read reads a scenario file. Its error has a line for each fault, with the number of the file's line.
func Read(path string) (*Scenario, error) {
	content, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	f := &file{name: path}
	top := f.parse(content).mapping(
		"name", "agents", "capacity", "supervisors", "queues", "copy", "webhooks", "dialogues", "stages", "thresholds")
	if len(f.faults) > 0 && len(top.values) == 0 {
		return nil, f.err()
	}
	s := &Scenario{
		Name:        top.get("name").text("load test"),
		Agents:      int(top.get("agents").count(1, maxAgents, 0)),
		Capacity:    int(top.get("capacity").count(1, 1000, 0)),
		Supervisors: int(top.get("supervisors").count(0, 1000, 0)),
		Queues:      int(top.get("queues").count(1, maxQueues, 1)),
		Webhooks:    top.get("webhooks").flag(),
	}
	s.readCentre(top)
	s.readDialogues(top.get("dialogues"), filepath.Dir(path))
	s.readStages(top.get("stages"))
	s.readThresholds(top.get("thresholds"))
	return s, f.err()
}

func (s *Scenario) readCentre(top mapping) {
	switch {
	case !top.get("copy").given() && !top.get("agents").given():
		top.missing("agents")
	case !top.get("copy").given() && s.Queues > s.Agents && s.Agents > 0:
		top.get("queues").fail("is at most the number of agents, %d", s.Agents)
	case top.get("copy").given() && top.get("queues").given():
		top.get("queues").fail("cannot be set together with copy, which takes the centre's queues")
	}
	if !top.get("copy").given() {
		return
	}
	s.Copy = &Copy{Factor: 1}
	if top.get("copy").is("true") {
		return
	}
	m := top.get("copy").mapping("day", "factor")
	s.Copy.Day = m.get("day").text("")
	_, err := time.Parse(time.DateOnly, s.Copy.Day)
	if !m.get("day").given() {
		m.missing("day")
	} else if err != nil && !slices.Contains([]string{"busiest", "today", "yesterday"}, s.Copy.Day) {
		m.get("day").want("busiest, today, yesterday or a date such as 2026-11-27")
	}
	factor, err := strconv.ParseFloat(m.get("factor").text("1"), 64)
	if err != nil || !(factor >= 0.01 && factor <= 100_000) {
		m.get("factor").want("a number from 0.01 to 100000")
	}
	s.Copy.Factor = factor
}

func (s *Scenario) readDialogues(v value, folder string) {
	m := v.mapping("file", "pace", "patience")
	s.Pace = m.get("pace").duration(time.Millisecond, time.Minute, 0)
	s.Patience = m.get("patience").duration(time.Second, time.Hour, 5*time.Minute)
	path := m.get("file").text("")
	s.OwnDialogues = path != ""
	if path != "" && !filepath.IsAbs(path) {
		path = filepath.Join(folder, path)
	}
	var err error
	if s.Dialogues, err = people.Corpus(path); err != nil {
		m.get("file").fail("cannot be used: %v", err)
	}
}

func (s *Scenario) readStages(v value) {
	if len(v.list()) == 0 {
		v.fail("is missing; it is a list such as [{hold: 1m, rate: 2/s}]")
	}
	hasDay := s.Copy != nil && s.Copy.Day != ""
	for i, item := range v.list() {
		m := item.mapping(ramp, hold, spike, replay, "rate")
		kinds := slices.DeleteFunc(
			[]string{ramp, hold, spike, replay}, func(k string) bool { return !m.get(k).given() },
		)
		if len(kinds) != 1 {
			m.failUnlessFaulty("a stage has one of the keys ramp, hold, spike and replay")
			continue
		}
		stage := Stage{Kind: kinds[0], Duration: m.get(kinds[0]).duration(time.Second, maxStage, 0), Rate: sameRate}
		switch rate := m.get("rate"); {
		case !hasDay && (stage.Kind == replay || rate.is("peak")):
			m.failUnlessFaulty("replay and peak need a past day, such as copy: {day: busiest}")
		case stage.Kind == replay && rate.given():
			rate.fail("cannot be set for a replay; copy has a factor for that")
		case rate.is("peak"):
			stage.Rate = peakRate
		case rate.given():
			stage.Rate = readRate(rate)
		case stage.Kind == ramp, stage.Kind == spike, stage.Kind == hold && i == 0:
			m.missing("rate")
		}
		s.Stages = append(s.Stages, stage)
	}
}

// readRate returns the arrivals a second of a text such as 120/m.
func readRate(v value) float64 {
	number, unit, _ := strings.Cut(strings.ReplaceAll(v.text(""), " ", ""), "/")
	count, err := strconv.ParseFloat(number, 64)
	rate := count / map[string]float64{"s": 1, "m": 60, "min": 60, "h": 3600}[unit]
	if err != nil || !(rate >= 0 && rate <= maxRate) {
		v.want(fmt.Sprintf("a number of new conversations such as 5/s, 300/m or 18000/h, up to %d/s", maxRate))
	}
	return rate
}

var (
	latencyLimit = regexp.MustCompile(`^(?:p(\d\d?(?:\.\d+)?)|max)<(.+)$`)
	shareLimit   = regexp.MustCompile(`^(<|>=?|)(\d+(?:\.\d+)?)%$`)
)

// standingThresholds hold in each scenario that has no limit of its own for their figure. Without them, a run could
// pass although few customers were served, or the planned load never came.
var standingThresholds = []Threshold{{availability, 0, 99.9}, {abandoned, 0, 1}, {generator, 99, 100}}

func (s *Scenario) readThresholds(v value) {
	if !v.given() {
		s.Thresholds = []Threshold{
			{acknowledgement, 99, measure.AckLimit},
			{routing, 99, measure.OfferLimit},
			{refusals, 0, 1},
		}
	}
	figures := []string{acknowledgement, delivery, routing, wait, refusals, availability, abandoned, generator}
	m := v.mapping(figures...)
	for _, figure := range figures {
		for _, limit := range m.get(figure).list() {
			s.Thresholds = append(s.Thresholds, readThreshold(figure, limit))
		}
	}
	for _, t := range standingThresholds {
		if !slices.ContainsFunc(s.Thresholds, func(own Threshold) bool { return own.Figure == t.Figure }) {
			s.Thresholds = append(s.Thresholds, t)
		}
	}
}

// readShare returns the percent of a text such as <1%, whose sign may be left out. example is a valid text.
func readShare(v value, text, sign, example string) float64 {
	parts := shareLimit.FindStringSubmatch(text)
	if parts == nil || !strings.HasPrefix(sign, parts[1]) {
		v.want(fmt.Sprintf("a share such as %q", example))
		return 0
	}
	percent, _ := strconv.ParseFloat(parts[2], 64)
	return percent
}

func readThreshold(figure string, v value) Threshold {
	t := Threshold{Figure: figure}
	text := strings.ReplaceAll(v.text(""), " ", "")
	switch figure {
	case availability: // in YAML a value that begins with > needs quotes, so the usual form has no sign
		t.Limit = readShare(v, text, ">=", "99.9%")
		return t
	case refusals, abandoned:
		t.Limit = readShare(v, text, "<", "< 1%")
		return t
	}
	var limit time.Duration
	if parts := latencyLimit.FindStringSubmatch(text); parts != nil {
		t.Percentile, _ = strconv.ParseFloat(cmp.Or(parts[1], "100"), 64)
		limit, _ = time.ParseDuration(parts[2])
	}
	if limit <= 0 || t.Percentile == 0 {
		v.want(`a percentile and a duration with its unit, such as "p99 < 100ms"`)
	}
	t.Limit = float64(limit) / float64(time.Millisecond)
	return t
}
