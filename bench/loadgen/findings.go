package loadgen

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"parley/bench/measure"
	"parley/bench/people"
	"parley/gateway/protocol"
)

// fewArrivals is the number of values below which a p99 is the maximum.
const fewArrivals = 100

// findings explains a result in sentences. missed has the thresholds that it has not kept.
func (r *Result) findings(missed []Threshold) (all []string) {
	if r.BelowDay != "" {
		all = append(all, r.BelowDay)
	}
	late := slices.ContainsFunc(missed, func(t Threshold) bool { return t.Figure == generator })
	if late && r.Arrivals > 0 || r.RefusedBy[people.OutOfConnections] > 0 {
		all = append(
			all,
			"The generator was the limit: it did not keep its schedule, so the other figures do not describe "+
				"the cluster. Give it a machine of its own, or share the load with --part.",
		)
	}
	all = append(all, r.firstToGiveWay(missed)...)
	all = append(all, r.gaps()...)
	if r.unserved() > 0 {
		all = append(all, fmt.Sprintf("%d of %d customers got no agent: %d gave up, and %d still waited at the end.",
			r.unserved(), r.Arrivals, r.Abandoned, r.StillWaiting))
	}
	for _, code := range slices.Sorted(maps.Keys(r.RefusedBy)) {
		text := fmt.Sprintf("Attempts that were refused with %s: %d.", code, r.RefusedBy[code])
		if why := refusalCauses[code]; why != "" {
			text += " The cause: " + why + "."
		}
		all = append(all, text)
	}
	if r.Arrivals*int64(r.Of) < fewArrivals*int64(len(r.Parts)) || r.Messages < r.Finished {
		all = append(
			all, "The run had few conversations or messages, so its percentiles say little. Make the stages longer.",
		)
	}
	if r.FirstFault != "" {
		all = append(all, fmt.Sprintf("The first fault: %.300s", r.FirstFault))
	}
	return append(all, r.memoryTrend()...)
}

var refusalCauses = map[string]string{
	protocol.Busy:     "a node was overloaded, or a shard had no leader",
	protocol.DiskFull: "the disk of a node is full",
	protocol.TooManyConns: "a node has reached limits.connections, " +
		"or a proxy or a node of 0.5.0 its limit for the generator's address (limits.per_address)",
	protocol.RateLimited: "a customer may send one message a second, a session limits.commands, " +
		"and a proxy may limit the generator's address",
}

// exceeds reports whether a second has a value for the figure of a threshold, and whether that is beyond its limit.
func (s Sample) exceeds(t Threshold) (known, beyond bool) {
	switch t.Figure {
	case refusals:
		return true, s.Refused > 0
	case availability:
		return true, s.Slow+s.FailedConnections > 0
	case abandoned:
		return s.Abandoned > 0, true
	case wait:
		return s.Abandoned > 0 || s.P99[wait] > 0, s.Abandoned > 0 || s.P99[wait] >= t.Limit
	}
	return s.P99[t.Figure] > 0, s.P99[t.Figure] >= t.Limit
}

// exceededAt returns the first second from which three of five values miss a threshold. Otherwise it returns the worst
// second for a percentile, and the first bad one for a maximum or a share. It is -1 if there is none.
func (r *Result) exceededAt(t Threshold) int {
	var seconds []int
	var beyond []bool
	for i, s := range r.Timeline {
		if known, over := s.exceeds(t); known {
			seconds, beyond = append(seconds, i), append(beyond, over)
		}
	}
	for i, over := range beyond {
		following := slices.Clone(beyond[i:min(i+5, len(beyond))])
		if over && len(slices.DeleteFunc(following, func(b bool) bool { return !b })) >= 3 {
			return seconds[i]
		}
	}
	value := func(second int) float64 { return r.Timeline[second].P99[t.Figure] }
	worst := -1
	for i, second := range seconds {
		if beyond[i] && (worst < 0 || t.Percentile < 100 && value(second) > value(worst)) {
			worst = second
		}
	}
	if worst < 0 && t.Figure == abandoned && r.StillWaiting > 0 {
		return r.waitingSince()
	}
	return worst
}

// waitingSince returns the second in which the last period with waiting customers began, or -1 if nobody has waited.
func (r *Result) waitingSince() int {
	since := -1
	for second, s := range r.Timeline {
		if s.Waiting > 0 && (second == 0 || r.Timeline[second-1].Waiting == 0) {
			since = second
		}
	}
	return since
}

// busyPercent is the use of its cores from which a node is named as the cause.
const busyPercent = 60

func (r *Result) firstToGiveWay(missed []Threshold) []string {
	missed = slices.DeleteFunc(slices.Clone(missed), func(t Threshold) bool { return r.exceededAt(t) < 0 })
	if len(missed) == 0 {
		return nil
	}
	since := func(t Threshold) int {
		if t.Figure == availability { // a step is known to be slow only when it ends
			return r.delayedSince(r.exceededAt(t))
		}
		return r.exceededAt(t)
	}
	first := slices.MinFunc(missed, func(a, b Threshold) int { return since(a) - since(b) })
	second := since(first)
	s := r.Timeline[second]
	load := "with " + formatRate(s.Planned) + " and"
	if !slices.ContainsFunc(r.Timeline[second:], func(later Sample) bool { return later.Planned > 0 }) {
		load = "after the last arrival, with"
	}
	text := fmt.Sprintf("First to give way: %s, at %s, %s %d open conversations.",
		first.Figure, clock(second), load, s.Open)
	var busiest NodeLoad
	for _, near := range r.Timeline[max(0, second-1):min(second+4, len(r.Timeline))] {
		for _, n := range near.Nodes {
			if n.Gone && !r.goneAt(n.Name, 0) || n.CPU > busiest.CPU && !busiest.Gone {
				busiest = n
			}
		}
	}
	inGap := slices.ContainsFunc(r.findGaps(), func(g gap) bool { return g.from <= second && second <= g.to })
	staffing := (first.Figure == wait || first.Figure == abandoned) && !inGap
	switch {
	case busiest.Gone:
		text += fmt.Sprintf(" The node %s was gone.", busiest.Name)
	case staffing && busiest.CPU < busyPercent && s.P99[routing] < max(s.P99[wait]/2, measure.OfferLimit):
		text += " The agents had no room, while routing was fast: it takes more agents, not more nodes."
	case busiest.Name != "":
		text += fmt.Sprintf(" The busiest node was %s, at %.0f %% of its CPU.", busiest.Name, busiest.CPU)
	default:
		text += " With --ops, the report has the CPU of the nodes."
	}
	return []string{text}
}

// goneAt reports whether a node was gone by the first status from a second on.
func (r *Result) goneAt(name string, second int) bool {
	for _, s := range r.Timeline[second:] {
		if s.Nodes != nil {
			return slices.Contains(s.Nodes, NodeLoad{Name: name, Gone: true})
		}
	}
	return false
}

// delayedSince returns the second in which the longest delay began that has ended in a second.
func (r *Result) delayedSince(second int) int {
	s, middle := r.Timeline[second], float64(second)+0.5
	return max(0, int(middle-max(s.Away, s.SlowestAck)/1000))
}

// gap is a period in which clients were cut off, could not connect or had to wait, or in which a node died.
type gap struct {
	from, to int      // seconds
	Sample            // their sum
	died     []string // a clause for each node that died
}

// calmSeconds is the time without a sign of a gap that ends one.
const calmSeconds = 5

func (r *Result) findGaps() (all []gap) {
	wasAlive := map[string]bool{}
	for second, s := range r.Timeline {
		var died []string
		for _, n := range s.Nodes {
			if n.Gone && wasAlive[n.Name] {
				died = append(died, fmt.Sprintf(" the node %s was gone by %s,", n.Name, clock(second)))
			}
			wasAlive[n.Name] = !n.Gone
		}
		if s.Cut+s.Slow+s.FailedConnections == 0 && died == nil {
			continue
		}
		from := r.delayedSince(second)
		if len(all) == 0 || from > all[len(all)-1].to+calmSeconds {
			all = append(all, gap{from: from})
		}
		last := &all[len(all)-1]
		last.from, last.to, last.died = min(last.from, from), second, append(last.died, died...)
	}
	for i, g := range all {
		// The others notice a death some seconds after it, and a command may be answered some seconds later.
		for _, s := range r.Timeline[max(0, g.from-calmSeconds):min(g.to+calmSeconds, len(r.Timeline))] {
			all[i].add(s)
		}
	}
	return all
}

// longestPause returns the most seconds in a row of a gap that had open conversations and no delivered message.
// People also pause by themselves, so the result is at most the longest delay.
func (r *Result) longestPause(g gap) (longest int) {
	seconds := 0
	for _, s := range r.Timeline[g.from : g.to+1] {
		seconds++
		if s.Messages > 0 || s.Open == 0 {
			seconds = 0
		}
		longest = max(longest, seconds)
	}
	return min(longest, int(math.Ceil(max(g.SlowestAck, g.Away, g.P99[delivery])/1000)))
}

func (r *Result) gaps() (all []string) {
	const most = 5
	gaps := r.findGaps()
	for _, g := range gaps[:min(len(gaps), most)] {
		text := fmt.Sprintf("Gap from %s to %s:%s", clock(g.from), clock(g.to+1), strings.Join(g.died, ""))
		if pause := r.longestPause(g); pause > 1 {
			text += fmt.Sprintf(" no message got through for %d s,", pause)
		}
		if g.Cut > 0 {
			text += fmt.Sprintf(" %d clients were cut off for up to %s,", g.Cut, formatMS(g.Away))
		}
		if g.FailedConnections > 0 {
			text += fmt.Sprintf(" %d attempts to connect failed,", g.FailedConnections)
		}
		if g.Slow > 0 {
			text += fmt.Sprintf(" %d steps took over %s,", g.Slow, formatDuration(people.AvailableWithin))
		}
		all = append(all, fmt.Sprintf("%s and the slowest acknowledgement took %s.", text, formatMS(g.SlowestAck)))
	}
	if len(gaps) > most {
		all = append(all, fmt.Sprintf("There were %d further gaps.", len(gaps)-most))
	}
	return all
}

const (
	soakSeconds = 20 * 60 // the shortest run whose memory is judged
	flatPercent = 5       // growth from the third quarter of a run to the last
)

// memoryTrend compares the last quarter of a long run with the one before. Caches fill in the first half.
func (r *Result) memoryTrend() (all []string) {
	if len(r.Timeline) < soakSeconds {
		return nil
	}
	quarter := len(r.Timeline) / 4
	for _, name := range r.nodeNames() {
		before := mean(r.Timeline[2*quarter:3*quarter], memoryOf(name))
		after := mean(r.Timeline[3*quarter:], memoryOf(name))
		if before == 0 || after == 0 {
			continue
		}
		trend := "is flat"
		if after > before*(1+flatPercent/100.0) {
			trend = fmt.Sprintf("grows by %.0f MB an hour", (after-before)*3600/float64(quarter))
		}
		all = append(
			all,
			fmt.Sprintf("The memory of %s %s: %.0f MB in the third quarter of the run, %.0f MB in the last.",
				name, trend, before, after),
		)
	}
	return all
}

func (r *Result) nodeNames() []string {
	names := map[string]bool{}
	for _, s := range r.Timeline {
		for _, n := range s.Nodes {
			names[n.Name] = true
		}
	}
	return slices.SortedFunc(maps.Keys(names), cmp.Compare)
}
