package loadgen

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"parley/bench/fixture"
	"parley/bench/people"
	"parley/gateway/protocol"
)

// shape is the centre of a scenario.
type shape struct {
	fixture.Shape
	day    []float64 // arrivals a second in each half hour of the copied day
	origin string    // describes that day

	lengths map[string]chatLength // of that day's chats, by queue
	peak    float64               // chats that agents had at a time in its busiest half hour; 0 = unknown
}

// servers returns the indexes of the agents who can take the arrivals of a demand.
func (sh shape) servers(d fixture.Demand) (all []int) {
	for i, a := range sh.Agents {
		lacks := func(r protocol.Requirement) bool {
			return !slices.ContainsFunc(fixture.ValueOf(a.Skills), func(s protocol.Skill) bool {
				return strings.EqualFold(s.Name, r.Name) && s.Level >= r.Level
			})
		}
		member := slices.ContainsFunc(a.Queues, func(m protocol.Member) bool { return m.Queue == d.Queue })
		if member && !slices.ContainsFunc(d.Skills, lacks) {
			all = append(all, i)
		}
	}
	return all
}

// sortAgents puts those side by side who serve the same, so that taking every nth keeps the proportions.
func (sh shape) sortAgents() {
	key := func(a protocol.AgentConfig) string { return fmt.Sprint(a.Queues, fixture.ValueOf(a.Skills), a.ID) }
	slices.SortStableFunc(sh.Agents, func(a, b protocol.AgentConfig) int { return cmp.Compare(key(a), key(b)) })
}

// of returns what one generator simulates: its agents, and the arrivals that fall to them. The shares add up to less than 1.
func (sh shape) of(p Part) shape {
	sh.sortAgents()
	own := shape{Queues: sh.Queues, day: sh.day, lengths: sh.lengths}
	for i := p.Number - 1; i < len(sh.Agents); i += p.Of {
		own.Agents = append(own.Agents, sh.Agents[i])
	}
	for _, d := range sh.Demands {
		if servers := len(own.servers(d)); servers > 0 {
			d.Share *= float64(servers) / float64(len(sh.servers(d)))
			own.Demands = append(own.Demands, d)
		}
	}
	return own
}

func (sh shape) share() (sum float64) {
	for _, d := range sh.Demands {
		sum += d.Share
	}
	return sum
}

// talk returns how long an agent holds an average conversation.
func (sh shape) talk(s *Scenario) (mean time.Duration) {
	all := sh.share()
	for _, d := range sh.Demands {
		mean += time.Duration(d.Share / all * float64(s.dialoguesOf(sh.lengths[d.Queue]).duration()))
	}
	return mean
}

// nearPeak is the share of a load from which a scenario counts as reaching it.
const nearPeak = 0.8

// checkStages refuses stages that could pass without the load that they name.
func (sh shape) checkStages(s *Scenario) error {
	whole, talk := newSchedule(s.Stages, sh.day, 1), sh.talk(s)
	if whole.until(whole.duration().Seconds()) < 1 {
		return errors.New("the stages plan less than one conversation: make them longer, or raise their rate")
	}
	if !slices.ContainsFunc(s.Stages, func(stage Stage) bool { return stage.Rate == peakRate && stage.Kind != spike }) {
		return nil
	}
	if planned, peak := whole.most(talk), slices.Max(sh.day)*talk.Seconds(); planned < nearPeak*peak {
		return fmt.Errorf("the stages reach only %s of the %s open chats that the rate peak leads to: "+
			"hold it for at least %s, the length of a chat. "+
			"For a short trial, set dialogues.pace, or give the rate as a number",
			formatMean(planned), formatMean(peak), formatDuration(talk.Round(time.Second)))
	}
	return nil
}

// compareWithDay returns sentences on the open chats of the whole scenario and of the copied day, and a warning if
// the scenario stays below that day.
func (sh shape) compareWithDay(s *Scenario) (text, warning string) {
	talk := sh.talk(s)
	planned := newSchedule(s.Stages, sh.day, 1).most(talk)
	text = fmt.Sprintf("The whole scenario plans up to %s open chats of %s each.",
		formatMean(planned), formatDuration(talk.Round(time.Second)))
	if sh.peak == 0 {
		return text + " No chat has ended on that day, so the real length is unknown.", ""
	}
	wanted := sh.peak * s.Copy.Factor
	text += fmt.Sprintf(" The real day had about %s at its peak, and %g times that is %s.",
		formatMean(sh.peak), s.Copy.Factor, formatMean(wanted))
	if planned < nearPeak*wanted {
		warning = fmt.Sprintf("This test does not show that the cluster holds the copied day: "+
			"it plans %s of its %s open chats. "+
			"To reach them, hold the rate peak for longer than a chat lasts, and set no pace.",
			formatMean(planned), formatMean(wanted))
	}
	return text, warning
}

// formatMean returns a mean number of chats, with a decimal place if it is small.
func formatMean(chats float64) string {
	if chats < 10 {
		return fmt.Sprintf("%.2g", chats)
	}
	return fmt.Sprintf("%.0f", chats)
}

// arrivals returns how the customers of each demand arrive.
func (sh shape) arrivals(g *Generator, consoles people.Consoles) (all []people.Arrival) {
	for i, d := range sh.Demands {
		q := sh.Queue(d.Queue)
		wrapUp := time.Duration(fixture.ValueOf(q.WrapUpMS)) * time.Millisecond
		a := people.Arrival{Habits: g.Habits(i), WrapUp: wrapUp, HeldBackAt: heldBackAt(q, d)}
		for _, agent := range sh.servers(d) {
			a.Agents = append(a.Agents, consoles[agent])
		}
		all = append(all, a)
	}
	return all
}

// heldBackAt returns the shortest wait after which the settings let further agents get a conversation, or 0.
func heldBackAt(q *protocol.Queue, d fixture.Demand) time.Duration {
	waits := []int64{fixture.ValueOf(q.RankWaitMS)}
	for _, step := range fixture.ValueOf(q.Overflow) {
		waits = append(waits, step.AfterMS)
	}
	for _, skill := range d.Skills {
		waits = append(waits, skill.ForMS)
	}
	waits = slices.DeleteFunc(waits, func(ms int64) bool { return ms <= 0 })
	if len(waits) == 0 {
		return 0
	}
	return time.Duration(slices.Min(waits)) * time.Millisecond
}
