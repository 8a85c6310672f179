package loadgen

import (
	"encoding/json"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/bench/reporting"
	"parley/gateway/protocol"
)

func write(t *testing.T, text string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "s.yaml")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func wantText(t *testing.T, got any, want string) {
	t.Helper()
	if !strings.Contains(fmt.Sprint(got), want) {
		t.Errorf("%q is not in:\n%v", want, got)
	}
}

func TestFaultsNameTheirLine(t *testing.T) {
	const stages = "stages:\n  - hold: 1m\n    rate: 1/s\n"
	for text, want := range map[string]string{
		"":                                    "s.yaml:1: the scenario is empty",
		"agnets: 4\n" + stages:                `s.yaml:1: unknown key "agnets"; did you mean "agents"?`,
		"agents:\n" + stages:                  "s.yaml:1: agents has no value",
		"agents: 4\nstages:\n  - hold: 30\n":  "s.yaml:3: hold is a duration with its unit",
		"agents: 4\nstages:\n  - ramp: 30s\n": "s.yaml:3: rate is missing",
		"agents: 4\nstages:\n  - replay: 1h":  "s.yaml:3: replay and peak need a past day",
		"agents: 4\n" + stages + "thresholds:\n  availability: < 99%":   "s.yaml:6: availability is a share",
		"agents: 4\n" + stages + "thresholds:\n  availability: > 99%\n": "s.yaml:6: in YAML, a value cannot begin with >",
		"agents: 4\nagents: 5\n":                                     "s.yaml:2: mapping key \"agents\" already defined",
		"agents: 4\n" + strings.Replace(stages, "1/s", "5", 1):       "s.yaml:4: rate is a number of new conversations",
		"agents: 4\n" + stages + "thresholds:\n  routing: p99 < 250": "s.yaml:6: routing is a percentile and a duration",
	} {
		_, err := Read(write(t, text))
		wantText(t, err, want)
	}
}

func TestExamplesAreValidAlsoFromWindows(t *testing.T) {
	paths, _ := filepath.Glob("../../examples/load/*.yaml")
	for _, path := range append(paths, "example.yaml") {
		text, _ := os.ReadFile(path)
		plain, err := Read(path)
		if err != nil {
			t.Fatal(err)
		}
		windows, err := Read(write(t, "\ufeff"+strings.ReplaceAll(string(text), "\n", "\r\n")))
		if err != nil || windows.digest() != plain.digest() {
			t.Errorf("%s from Windows: %+v, %v", path, windows, err)
		}
	}
}

func TestArrivalsFollowTheStages(t *testing.T) {
	const d = 100 * time.Second
	stages := []Stage{{ramp, d, 200}, {spike, d, peakRate}, {hold, d, sameRate}, {replay, d, sameRate}}
	counts := make([]float64, 8) // for each half of a stage
	for at := range newSchedule(stages, []float64{0, 600}, 0.5).arrivals(rand.New(rand.NewPCG(1, 2))) {
		counts[at/(d/2)]++
	}
	for i, want := range []float64{1250, 3750, 15000, 15000, 5000, 5000, 0, 15000} {
		if math.Abs(counts[i]-want) > 5*math.Sqrt(want) {
			t.Errorf("half stage %d has %v arrivals, want %v", i, counts[i], want)
		}
	}
}

// Only one agent speaks Polish, so one part gets all who need that.
func TestPartsShareAllArrivals(t *testing.T) {
	whole := shape{Shape: fixture.EvenShape(11, 4)}
	whole.Agents[5].Skills = &[]protocol.Skill{{Name: "Polish", Level: 3}}
	whole.Demands[1].Skills = []protocol.Requirement{{Name: "polish", Level: 2}}
	for of := 1; of <= 5; of++ {
		agents, shares := 0, map[string]float64{}
		for number := 1; number <= of; number++ {
			part := whole.of(Part{number, of})
			agents += len(part.Agents)
			for _, d := range part.Demands {
				shares[d.Queue] += d.Share
			}
		}
		for _, d := range whole.Demands {
			if agents != 11 || math.Abs(shares[d.Queue]-0.25) > 1e-9 {
				t.Errorf("%d parts have %d agents and the shares %v", of, agents, shares)
			}
		}
	}
}

// someResult has 50 fast values of each figure, and as many of the slow figures from the fifth second on.
func someResult(part int, slow ...string) *Result {
	r := &Result{
		Scenario: "run", Name: "Test", Parts: []int{part}, Of: 2, Arrivals: 50,
		Thresholds: []Threshold{
			{acknowledgement, 99, 100},
			{generator, 99, 100},
		}, Histograms: map[string]*measure.Latencies{},
	}
	for _, figure := range latencyFigures {
		r.Histograms[figure] = measure.NewLatencies()
		r.Histograms[figure].Add(time.Millisecond)
	}
	for second := range 10 {
		s := Sample{
			Planned: 5,
			P99:     map[string]float64{},
			Nodes:   []NodeLoad{{Name: "a", CPU: 20}, {Name: "b", CPU: 95}},
		}
		for _, figure := range slow[:len(slow)*min(1, second/5)] {
			r.Histograms[figure].Add(time.Second)
			s.P99[figure] = 1000
		}
		r.Timeline = append(r.Timeline, s)
	}
	return r
}

func merged(t *testing.T, parts ...*Result) string {
	t.Helper()
	var paths []string
	for _, r := range parts {
		data, _ := json.Marshal(r)
		paths = append(paths, write(t, string(data)))
	}
	sum, err := Merge(paths)
	if err != nil {
		return err.Error()
	}
	sum.Conclude()
	var page strings.Builder
	if err := reporting.WriteHTML(&page, sum); err != nil {
		t.Fatal(err)
	}
	return page.String()
}

func TestVerdictOfParts(t *testing.T) {
	other, late, dying := someResult(2), someResult(2), someResult(1)
	other.Digest, late.Started = "other", late.Started.Add(time.Minute)
	dying.Timeline[4].Cut, dying.Timeline[4].Away, dying.Timeline[6].Nodes[0] = 30, 1500, NodeLoad{
		Name: "a",
		Gone: true,
	}

	wantText(t, merged(t, someResult(1), someResult(2)), "PASSED: Test")
	wantText(t, merged(t, someResult(1), someResult(2, acknowledgement)),
		"acknowledgement, at 0:05, with 10 arrivals a second and 0 open conversations. The busiest node was b, at 95 %")
	wantText(t, merged(t, someResult(1, generator), someResult(2)), "The generator was the limit")
	wantText(
		t, merged(t, dying, someResult(2)),
		"Gap from 0:03 to 0:07: the node a was gone by 0:06, 30 clients were cut off for up to 1.5 s",
	)
	wantText(t, merged(t, someResult(1)), "FAILED: Test, parts [1] of 2")
	wantText(t, merged(t, someResult(1), late), "FAILED")
	wantText(t, merged(t, someResult(1), other), "parts of different scenarios")
	wantText(t, merged(t, someResult(1), someResult(1)), "use --baseline")
}

func TestALimitThatGivesWayAfterTheStagesHasNoRate(t *testing.T) {
	r := someResult(1, wait)
	r.Of, r.Thresholds = 1, []Threshold{{wait, 99, 100}}
	for second := 4; second < len(r.Timeline); second++ {
		r.Timeline[second].Planned = 0
	}
	wantText(t, merged(t, r), "wait, at 0:05, after the last arrival, with 0 open conversations.")
}

// smallPart has 20 acknowledgements, of which some are slow, and a third of the arrivals.
func smallPart(number, slow int) *Result {
	r := someResult(number)
	r.Of, r.Share = 3, 1.0/3
	r.Histograms[acknowledgement].Reset()
	for i := range 20 {
		took := time.Millisecond
		if i < slow {
			took = time.Second
		}
		r.Histograms[acknowledgement].Add(took)
	}
	return r
}

func TestAPartFailsOnlyIfTheWholeRunMust(t *testing.T) {
	for _, tt := range []struct {
		slow        int
		part, whole string
	}{{0, "PASSED", "PASSED"}, {1, "UNDECIDED", "PASSED"}, {2, "FAILED", "FAILED"}} {
		part := smallPart(1, tt.slow)
		part.Conclude()
		wantText(t, part.Verdict.Title, tt.part)
		wantText(t, merged(t, part, smallPart(2, 0), smallPart(3, 0)), tt.whole+": Test")
	}
	wantText(t, merged(t, smallPart(1, 1), smallPart(2, 1), smallPart(3, 1)), "FAILED: Test")

	for name, change := range map[string]func(*Result){
		"a maximum":      func(r *Result) { r.Thresholds[0].Percentile = 100 },
		"a lost message": func(r *Result) { r.Lost = 1 },
		"an outage":      func(r *Result) { r.Thresholds, r.InTime, r.Slow = standingThresholds, 10, 10 },
	} {
		part := smallPart(1, 1)
		change(part)
		part.Conclude()
		if part.Verdict.Passed || part.Verdict.Undecided {
			t.Errorf("%s: %s", name, part.Verdict.Title)
		}
	}
}

// The node b dies, is silent, is gone, and comes back. For one second the cluster gives no status at all.
func TestTheLinesOfADeadNodeAreInterrupted(t *testing.T) {
	r := someResult(1)
	r.Timeline[3].Nodes = nil
	r.Timeline[4].Nodes = r.Timeline[4].Nodes[:1]
	r.Timeline[5].Nodes[1] = NodeLoad{Name: "b", Gone: true}
	plots := r.Plots()
	cpu := plots[slices.IndexFunc(plots, func(p reporting.Plot) bool { return strings.HasPrefix(p.Title, "CPU") })]
	wantText(t, cpu.Draw().Paths[1], "L30.00 5.00M70.00 5.00h0L80.00 5.00")
}

func TestCopiedDialoguesKeepTheMeanLength(t *testing.T) {
	s, err := Read(write(t, "copy: {day: today}\nstages: [{hold: 1m, rate: peak}]"))
	if err != nil {
		t.Fatal(err)
	}
	var past pastChats
	past.chats, past.work = 10, 100*time.Minute
	past.addMessages(protocol.ReportRow{Count: 10, Messages: &protocol.Lengths{Mean: 21, Median: 15, P90: 45}})
	d, chance := s.dialoguesOf(past.length(chatLength{})), rand.New(rand.NewPCG(1, 2))
	var lengths []int
	var sum float64
	for range 5000 {
		lengths = append(lengths, len(d.draw(chance).Turns))
		sum += float64(lengths[len(lengths)-1])
	}
	slices.Sort(lengths)
	if mean := sum / 5000; d.pace != 30*time.Second || math.Abs(mean-21) > 1 || lengths[4500] < 38 || lengths[0] < 2 {
		t.Errorf("the pace is %v, the mean length %v, and its p90 %d", d.pace, mean, lengths[4500])
	}
	s.Pace = time.Second
	if got := s.dialoguesOf(past.length(chatLength{})).duration(); got != 20*time.Second {
		t.Errorf("with the scenario's own pace, a chat takes %v", got)
	}
}

func TestAPauseOfThePeopleIsNoStall(t *testing.T) {
	r := someResult(1)
	for i := range r.Timeline {
		r.Timeline[i].Open = 1
	}
	r.Timeline[3].Slow, r.Timeline[3].SlowestAck, r.Timeline[8].FailedConnections = 1, 2600, 1
	wantText(t, r.gaps(), "Gap from 0:00 to 0:09: no message got through for 3 s,")
}

func TestWhatGaveWayIsNotAnEarlierBlip(t *testing.T) {
	r := someResult(1)
	r.Timeline[1].P99[acknowledgement], r.Timeline[8].P99[acknowledgement] = 180, 7500
	wantText(t, r.firstToGiveWay(r.Thresholds), "acknowledgement, at 0:08,")
	wantText(t, r.firstToGiveWay([]Threshold{{acknowledgement, 100, 100}}), "acknowledgement, at 0:01,")
}

func TestCustomersWhoStillWaitNeedMoreAgents(t *testing.T) {
	r := someResult(1)
	r.StillWaiting = 4
	for _, second := range []int{1, 6, 7, 8} {
		r.Timeline[second].Waiting = 4
	}
	for i := range r.Timeline {
		r.Timeline[i].Nodes, r.Timeline[i].P99[wait] = nil, 2
	}
	found := r.firstToGiveWay([]Threshold{{Figure: abandoned, Limit: 1}})
	wantText(t, found, "abandoned, at 0:06,")
	wantText(t, found, "it takes more agents")
}

func TestStagesMustReachTheirLoad(t *testing.T) {
	sh := shape{Shape: fixture.EvenShape(2, 1), day: []float64{0, 0.1}}
	for stages, want := range map[string]string{
		"[{ramp: 10s, rate: peak}, {hold: 10s}]":           "open chats that the rate peak leads to",
		"[{ramp: 10s, rate: peak}, {hold: 10m}]":           "<nil>",
		"[{hold: 1m, rate: 2/m}, {spike: 5s, rate: peak}]": "<nil>",
		"[{replay: 10s}]": "less than one conversation",
	} {
		s, err := Read(write(t, "copy: {day: today}\nstages: "+stages))
		if err != nil {
			t.Fatal(err)
		}
		wantText(t, sh.checkStages(s), want)
	}
}
