package scenario

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/bench/people"
	"parley/client"
	"parley/gateway/protocol"
)

// Capacity is the search for the most simultaneous conversations at a real pace that keep the limits. Each step is a run of Chats.Mixed in
// which everybody acts Speed times as fast as real people, so one simulated customer does the work of Speed real ones.
type Capacity struct {
	Chats         // the server, the dialogues and the duration of a step; Conversations is the load of the first one
	Speed float64 // greater than 0
	Steps int     // at most
}

// model is the contact centre that a load stands for.
type model struct {
	speed float64
	talk  time.Duration // of an average conversation at a real pace
}

func (c Capacity) model() model {
	messages := 0
	for _, d := range c.Corpus {
		messages += len(d.Turns)
	}
	// The first message starts the conversation, and the second one follows after half of the pace on average.
	return model{c.Speed, time.Duration((float64(messages)/float64(len(c.Corpus)) - 1.5) * float64(people.MixedPace))}
}

// cycle returns the real time from one customer to the next who takes that place.
func (m model) cycle() time.Duration { return m.talk + people.MixedGap*people.MixedPace }

// perPlace returns how many simultaneous conversations one simulated place stands for. A place is empty between two customers.
func (m model) perPlace() float64 { return m.speed * m.talk.Seconds() / m.cycle().Seconds() }

// scenario returns the run that has at least the given load.
func (c Capacity) scenario(load int) Chats {
	run, m := c.Chats, c.model()
	run.Mixed, run.Conversations = true, int(math.Ceil(float64(load)/m.perPlace()))
	run.Rate = float64(run.Conversations) * c.Speed / people.MixedPace.Seconds()
	run.WarmUp = time.Duration(float64(m.cycle()) / c.Speed)
	run.People.Patience = time.Minute // a step that overloads the server must not count as lost messages
	return run
}

// FirstConnections returns how many connections the first step has at a time.
func (c Capacity) FirstConnections() int { return c.scenario(c.Conversations).Connections() }

// Run searches for the limit. runStep runs a step; connections is the most that a step may have.
func (c Capacity) Run(ctx context.Context, connections int, runStep func(context.Context, Chats) (*Report, error)) (*CapacityReport, error) {
	m := c.model()
	places := float64(connections-2) / (1 + 1.0/people.MixedPerAgent + 1.0/people.MixedPerSupervisor) // agents and supervisors are rounded up
	search := limitSearch{first: c.Conversations, least: int(math.Ceil(m.perPlace())), most: int(math.Floor(places) * m.perPlace())}
	rep := &CapacityReport{Scenario: "capacity", Settings: c.Settings, Commit: c.Commit, AckLimit: measure.AckLimit, OfferLimit: measure.OfferLimit,
		Talk: m.talk.Seconds(), Started: time.Now().UTC()}
	for load := search.next(nil); load > 0 && len(rep.Steps) < c.Steps && rep.OK(); load = search.next(rep.Steps) {
		c.Progress(fmt.Sprintf("step %d of at most %d, %d conversations:", len(rep.Steps)+1, c.Steps, load), 0, 0)
		step, run, err := c.step(ctx, load, runStep)
		if err != nil {
			return nil, err
		}
		step.Number = len(rep.Steps) + 1
		c.Progress(step.String(), 0, 0)
		rep.add(step, run)
	}
	rep.conclude(m, search)
	slices.SortStableFunc(rep.Steps, func(a, b Step) int { return cmp.Compare(a.Conversations, b.Conversations) })
	return rep, nil
}

// step measures one load. A step that meets a barrier ends at once, and has an empty report.
func (c Capacity) step(ctx context.Context, load int, runStep func(context.Context, Chats) (*Report, error)) (Step, *Report, error) {
	running, abort := context.WithCancelCause(ctx)
	defer abort(nil)
	run := c.scenario(load)
	fault := func(text string) {
		if b := barrierOf(text); b != "" {
			abort(b)
		}
	}
	run.People.Counters = &measure.Counters{OnFault: fault}
	run.People.Noted = func(n client.Note) {
		if n.What == client.Refused && n.Code == protocol.RateLimited {
			abort(rateLimits)
		}
	}
	step := Step{Conversations: load, Connections: run.Connections()}
	rep, err := runStep(running, run)
	if err != nil {
		fault(err.Error())
	}
	if b, met := errors.AsType[Resource](context.Cause(running)); met && !errors.Is(err, fixture.ErrNotRemoved) {
		step.Resource = b
		return step, &Report{}, nil
	}
	if err != nil {
		return step, nil, err
	}
	if rep.Err() == nil && (rep.Ack.P99 == 0 || rep.Offer.P99 == 0) {
		return step, nil, fmt.Errorf("a step of %d conversations has measured no message or no offer: use a longer --duration", load)
	}
	step.judge(rep, thisMachine())
	return step, rep, nil
}

// limitSearch chooses the loads. It doubles the load until a step fails, and then narrows the range to a tenth.
type limitSearch struct{ first, least, most int }

// bounds returns the highest load that has passed or 0, and the steps above it, lowest first. All of these have failed.
func bounds(steps []Step) (passed int, failed []Step) {
	for _, s := range steps {
		if s.Passed {
			passed = max(passed, s.Conversations)
		}
	}
	failed = slices.DeleteFunc(slices.Clone(steps), func(s Step) bool { return s.Conversations <= passed })
	slices.SortStableFunc(failed, func(a, b Step) int { return cmp.Compare(a.Conversations, b.Conversations) })
	return passed, failed
}

// next returns the load that follows some steps, or 0 if the search has ended.
func (l limitSearch) next(steps []Step) int {
	passed, failed := bounds(steps)
	switch {
	case len(steps) == 0:
		return min(max(l.first, l.least), l.most)
	case steps[len(steps)-1].Resource.barrier(), passed >= l.most:
		return 0
	case len(failed) == 0:
		return min(2*passed, l.most)
	}
	bound := failed[0].Conversations
	if passed == 0 && bound > l.least {
		return max(bound/4, l.least)
	}
	if middle := threeDigits(math.Sqrt(float64(passed) * float64(bound))); 10*bound > 11*passed && middle > passed {
		return middle
	}
	if len(failed) == 1 { // a single failure may be a disturbance, far below the limit
		return bound
	}
	return 0
}

// threeDigits rounds down to three significant digits.
func threeDigits(x float64) int {
	unit := 1
	for x >= 1000*float64(unit) {
		unit *= 10
	}
	return int(x) / unit * unit
}
