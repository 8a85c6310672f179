package planning

import (
	"cmp"
	"math"
	"slices"
	"time"

	"parley/engine/audit"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/report"
)

// Summary has the figures of a period. A chat belongs to the queue in which it really waited first, so that all summaries of a period
// compare the same customers.
type Summary struct {
	Total  *Figures
	Queues map[id.ID]*Figures
}

// Figures describe the chats that began in a period, as they were at its end.
type Figures struct {
	Answered, Abandoned, Tickets, Waiting int

	Automatic int // ended without an agent and not abandoned; as in the reports, they are outside the service level
	InTime    int // answered within the threshold
	Overdue   int // still waiting beyond the threshold in a replay, although its wait had really ended

	Imported int
	ByHand   int // really picked from the queue, assigned by somebody, or passed directly to a colleague

	waits         []time.Duration // of the answered chats, sorted
	handling      int64           // milliseconds in which agents held these chats
	busy, working int64           // milliseconds in which the members had a chat; those and the idle ones in which they accepted chats
}

// Chats returns how many chats began.
func (f *Figures) Chats() int { return f.Answered + f.Abandoned + f.Tickets + f.Waiting + f.Automatic }

// ServiceLevel returns the chats that were answered in time as a share of those for which that is decided; 0 if there is none. For what really
// happened, this is the figure of the reports. Overdue keeps a replay in which nobody is served from looking good.
func (f *Figures) ServiceLevel() float64 { return share(f.InTime, f.Answered+f.Abandoned+f.Overdue) }

// Abandonment returns the abandoned chats as a share of these and the answered ones.
func (f *Figures) Abandonment() float64 { return share(f.Abandoned, f.Answered+f.Abandoned) }

// Occupancy returns the share of the members' working time in which they had a chat of any queue, or its wrap-up.
func (f *Figures) Occupancy() float64 { return share(f.busy, f.working) }

// MeanWait returns the mean wait of the answered chats.
func (f *Figures) MeanWait() time.Duration {
	var ms int64
	for _, w := range f.waits {
		ms += w.Milliseconds()
	}
	return time.Duration(ms/int64(max(1, len(f.waits)))) * time.Millisecond
}

// MeanHandle returns the mean time for which agents held an answered chat, without wrap-up.
func (f *Figures) MeanHandle() time.Duration {
	return time.Duration(f.handling/int64(max(1, f.Answered))) * time.Millisecond
}

// P90Wait returns the wait that nine in ten answered chats did not exceed.
func (f *Figures) P90Wait() time.Duration {
	if len(f.waits) == 0 {
		return 0
	}
	return f.waits[(len(f.waits)*9+9)/10-1]
}

func share[T int | int64](part, whole T) float64 { return float64(part) / float64(max(1, whole)) }

// Fit is how well a replay with unchanged settings reproduces what happened.
type Fit int

// The values.
const (
	Good Fit = iota
	Fair
	Poor
)

// FitOf returns Good if service level, abandonment and occupancy differ by at most 5 points, and the mean wait by at most 10 seconds or a
// fifth. It returns Fair up to three times as much.
func FitOf(actual, replayed *Figures) Fit {
	worst := max(
		math.Abs(actual.ServiceLevel()-replayed.ServiceLevel())/0.05,
		math.Abs(actual.Abandonment()-replayed.Abandonment())/0.05,
		math.Abs(actual.Occupancy()-replayed.Occupancy())/0.05,
		(actual.MeanWait()-replayed.MeanWait()).Abs().Seconds()/max(10, actual.MeanWait().Seconds()/5))
	switch {
	case worst <= 1:
		return Good
	case worst <= 3:
		return Fair
	}
	return Poor
}

// summarize counts the outcomes of the period's chats.
func (p *Period) summarize(c *centre.Config, of func(chat int) *outcome) Summary {
	s := Summary{Total: &Figures{}, Queues: map[id.ID]*Figures{}}
	held, thresholds := map[id.ID][]span{}, report.NewThresholds(c, p.Thresholds)
	for i, chat := range p.Chats {
		o, handling := of(i), int64(0)
		o.cut(p.Until)
		for n, h := range o.holds {
			after := c.Queue(h.endedIn).WrapUp().Milliseconds()
			if n == len(o.holds)-1 && !h.endedIn.IsZero() {
				after = max(after, chat.work.afterWork)
			}
			handling += h.to - h.from
			h.to += after
			held[h.agent] = append(held[h.agent], h.span)
		}
		if chat.at.Before(p.Since) {
			continue
		}
		if s.Queues[chat.queue] == nil {
			s.Queues[chat.queue] = &Figures{}
		}
		end, wait := o.end, o.waited(chat.at, p.Until)
		if end == abandoned && chat.left() && wait >= chat.actual.wait { // simulated customers leave without a ticket or a program's answer
			end = chat.actual.end
		}
		late := wait > o.threshold(thresholds, chat.importedAt, p.Until) && (end != waiting || chat.actual.end != waiting)
		s.Total.count(chat, end, wait, late, handling)
		s.Queues[chat.queue].count(chat, end, wait, late, handling)
	}
	period := span{p.Since.UnixMilli(), p.Until.UnixMilli()}
	for agent, states := range p.States {
		a := c.Agent(agent)
		if len(a.GetQueues()) == 0 || a.Deactivated && len(held[agent]) == 0 {
			continue
		}
		busy, working := period.covered(held[agent]), period.covered(append(accepting(states, period.to), held[agent]...))
		s.Total.busy, s.Total.working = s.Total.busy+busy, s.Total.working+working
		for _, m := range a.Queues {
			if f := s.Queues[id.FromBytes(m.Queue)]; f != nil {
				f.busy, f.working = f.busy+busy, f.working+working
			}
		}
	}
	slices.Sort(s.Total.waits)
	for _, f := range s.Queues {
		slices.Sort(f.waits)
	}
	return s
}

func (f *Figures) count(c *Chat, end waitEnd, wait time.Duration, late bool, handling int64) {
	if c.imported {
		f.Imported++
	}
	if c.byHand {
		f.ByHand++
	}
	switch end {
	case answered:
		f.Answered, f.waits, f.handling = f.Answered+1, append(f.waits, wait), f.handling+handling
		if !late {
			f.InTime++
		}
	case abandoned:
		f.Abandoned++
	case automatic:
		f.Automatic++
	case waiting:
		if f.Waiting++; late {
			f.Overdue++
		}
	default:
		f.Tickets++
	}
}

// accepting returns the times in which an agent accepted conversations.
func accepting(states []*audit.State, until int64) (spans []span) {
	for _, s := range slices.Backward(states) {
		if s.Presence == agt.Presence_ACCEPTING {
			spans = append(spans, span{s.At, until})
		}
		until = s.At
	}
	return spans
}

// covered returns how much of s is in at least one of the spans. It sorts them.
func (s span) covered(spans []span) (ms int64) {
	slices.SortFunc(spans, func(a, b span) int { return cmp.Compare(a.from, b.from) })
	for _, one := range spans {
		if from, to := max(one.from, s.from), min(one.to, s.to); to > from {
			ms, s.from = ms+to-from, to
		}
	}
	return ms
}
