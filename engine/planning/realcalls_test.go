package planning_test

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"parley/engine/planning"
	"parley/internal/callcentretest"
)

// These benchmarks measure accuracy on the calls of the Technion's "Anonymous Bank". The data has no
// licence, so it is not in the repository. docs/internals/benchmarks.md says where it is.
var (
	bankCalls  = flag.String("bank-calls", "", "pattern of the bank's monthly call logs")
	bankCounts = flag.String("bank-counts", "", "pattern of files with lines such as 1999-02-01 07:30,12")
)

// eachFile runs a benchmark on the lines of each file that matches a pattern.
func eachFile(b *testing.B, pattern string, run func(b *testing.B, lines []string)) {
	for _, name := range must(filepath.Glob(pattern)) {
		lines := strings.Split(strings.TrimSpace(string(must(os.ReadFile(name)))), "\n")
		b.Run(filepath.Base(name), func(b *testing.B) { run(b, lines) })
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// BenchmarkRealForecast forecasts each week from the twelve weeks before it. It reports the errors
// by how much the volume of the last week differed from that of the three before.
func BenchmarkRealForecast(b *testing.B) {
	const day, week = 48, 7 * 48
	eachFile(b, *bankCounts, func(b *testing.B, lines []string) {
		var all []planning.Count
		for _, line := range lines {
			from, arrivals, _ := strings.Cut(line, ",")
			all = append(all, planning.Count{
				From:     must(time.Parse("2006-01-02 15:04", from)),
				Arrivals: must(strconv.Atoi(arrivals)),
			})
		}
		type sums struct{ weeks, arrivals, expected, errors, intervals, inRange float64 }
		cases := map[string]sums{}
		for now := 4 * week; now+week <= len(all); now += day {
			f := planning.NewForecast(all[max(0, now-12*week):now])
			trend := 3 * arrivalsOf(all[now-week:now]) / arrivalsOf(all[now-4*week:now-week])
			name := "steady"
			if trend < 0.85 {
				name = "after a fall"
			} else if trend > 1.15 {
				name = "after a rise"
			}
			names := []string{name, "all"}
			if date := all[now].From.Format(time.DateOnly); date == "1999-08-22" { // after a fall by a quarter
				names = append(names, "from "+date)
			}
			for _, name := range names {
				s := cases[name]
				s.weeks++
				for _, c := range all[now : now+week] {
					expected := f.Arrivals(c.From)
					s.arrivals += float64(c.Arrivals)
					s.expected += expected
					s.errors += math.Abs(expected - float64(c.Arrivals))
					if expected < 5 { // the bank is closed
						continue
					}
					s.intervals++
					low, high := f.Range(expected)
					if low <= c.Arrivals && c.Arrivals <= high {
						s.inRange++
					}
				}
				cases[name] = s
			}
		}
		for _, name := range slices.Sorted(maps.Keys(cases)) {
			s := cases[name]
			b.Logf("%s, %.0f weeks: error %.1f %%, total %+.1f %%, in range %.0f %%", name, s.weeks,
				100*s.errors/s.arrivals, 100*(s.expected/s.arrivals-1), 100*s.inRange/s.intervals)
		}
	})
}

func arrivalsOf(counts []planning.Count) (sum float64) {
	for _, c := range counts {
		sum += float64(c.Arrivals)
	}
	return sum
}

// BenchmarkRealReplay replays each week of a month with the after-call work of the week before.
func BenchmarkRealReplay(b *testing.B) {
	eachFile(b, *bankCalls, func(b *testing.B, lines []string) {
		g, weeks := bankLog(lines[1:])
		c := configOf(g)
		var before planning.AfterWork
		for n, log := range weeks[:4] {
			p := prepared(log, 7)
			p.AfterWork = before
			before = estimateAgents(b, p, c)
			_, limit := p.PastLimits()
			afterWork, _ := before.Mean()
			got, want := replay(b, p, c).Total, callcentretest.Measure(log, -1)
			b.Logf("week %d, %d calls: highest limit %d, work after a call %.0f s, "+
				"mean wait %.0f s %+.0f %%, service level %.0f %+.1f", n+1, len(log), limit, afterWork.Seconds(),
				want.MeanWait, 100*(got.MeanWait().Seconds()/want.MeanWait-1),
				100*want.ServiceLevel, 100*(got.ServiceLevel()-want.ServiceLevel))
		}
	})
}

// bankLog returns the calls that asked for an agent, by week of the month. Each type of service is a queue.
func bankLog(lines []string) (g callcentretest.Centre, weeks [5][]callcentretest.Call) {
	const kind, date, menuExit, wait, outcome, start, talk, agent = 4, 5, 7, 11, 12, 13, 15, 16 // columns
	queues, agents := map[string]int{}, map[string]int{}
	numberOf := func(known map[string]int, name string) int {
		if _, ok := known[name]; !ok {
			known[name] = len(known)
		}
		return known[name]
	}
	for _, line := range lines {
		f := strings.Fields(line)
		if len(f) <= agent {
			continue
		}
		number := func(column int) int64 { return int64(must(strconv.Atoi(f[column]))) }
		day := number(date)%100 - 1
		at := func(column int) int64 {
			var h, m, s int64
			must(fmt.Sscanf(f[column], "%d:%d:%d", &h, &m, &s))
			return day%7*86_400 + h*3600 + m*60 + s
		}
		call := callcentretest.Call{Queue: numberOf(queues, f[kind]), Agent: -1}
		switch {
		case f[outcome] == "AGENT" && f[agent] != "NO_SERVER" && number(talk) > 0:
			call.Agent, call.Answered = numberOf(agents, f[agent]), at(start)
			call.Arrived, call.Ended = call.Answered-number(wait), call.Answered+number(talk)
		case f[outcome] == "HANG" && number(wait) > 0:
			call.Arrived, call.Ended = at(menuExit), at(menuExit)+number(wait)
		default:
			continue
		}
		weeks[day/7] = append(weeks[day/7], call)
	}
	for _, log := range weeks {
		slices.SortStableFunc(log, func(a, b callcentretest.Call) int { return cmp.Compare(a.Arrived, b.Arrived) })
	}
	g.Queues, g.Agents = make([]callcentretest.Queue, len(queues)), make([]callcentretest.Agent, len(agents))
	return g, weeks
}
