package reports

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"math/rand/v2"
	"slices"
	"time"

	"parley/actors"
	"parley/engine/audit"
	"parley/engine/centre"
	"parley/engine/contact"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/planning"
	"parley/engine/report"
	"parley/engine/simulation"
	"parley/gateway/protocol"
	"parley/index"
	"parley/internal/cpushare"
	"parley/internal/panics"
	"parley/internal/zone"
	"parley/service"
	"parley/service/backend"
)

// Bounds of the work and the memory of one replay.
const (
	maxChanges         = 500
	maxReplayedQueues  = 20     // that a request names; each takes a query
	readAtOnce         = 4      // logs
	maxReplayed        = 50_000 // conversations; the list of their ids fits into one answer of a node
	maxReplayedEvents  = 1000   // of one conversation; it ends there
	maxReplayedBytes   = 128 << 20
	maxReplayedStates  = 300_000
	agentsInStateQuery = 200

	fittedTime = 7 * 24 * time.Hour // before the period, on which the after-chat work of imports is fitted
	maxFitted  = 3000               // the newest conversations of that time
)

var fits = map[planning.Fit]string{planning.Good: "good", planning.Fair: "fair", planning.Poor: "poor"}

// whatIf replays the chats of the queues that the caller sees.
func (svc *Service) whatIf(ctx context.Context, x *service.Exec, b *protocol.WhatIf) (*protocol.WhatIfOK, *protocol.Error) {
	until := min(b.Until, x.Now().UnixMilli())
	switch {
	case b.Since < 0:
		return nil, service.Invalid("since").Say("The value of since is not allowed.")
	case b.Until <= b.Since:
		return nil, service.Invalid("until").Say("The time of a replay has to end after it begins.")
	case until <= b.Since:
		return nil, protocol.NewError(protocol.NoHistory)
	case until-b.Since > maxStateMS:
		return nil, protocol.NewError(protocol.PeriodTooLarge).Say("A replay covers at most 31 days.")
	case b.Slowdown < 0 || b.Slowdown > simulation.MaxSlowdown:
		return nil, service.Invalid("slowdown").Say("The slowdown is a share from 0 to 1, such as 0.13.")
	case len(b.Changes) > maxChanges:
		return nil, service.Invalid("changes").With("most", maxChanges).Say("A replay takes at most %d changes.", maxChanges)
	case len(b.Queues) > maxReplayedQueues:
		return nil, service.Invalid("queues").With("most", maxReplayedQueues).Say("A replay takes at most %d queues. Leave out queues to replay all.", maxReplayedQueues)
	}
	r := &replay{
		Exec: x, table: svc.DraftTable, only: map[id.ID]bool{},
		Since: time.UnixMilli(b.Since), Until: time.UnixMilli(until), Zone: zone.OrUTC,
	}
	r.Slowdown = b.Slowdown
	for _, name := range b.Queues {
		queue, _ := id.Parse(id.Queue, name) // the scope has checked it
		r.named = append(r.named, queue)
	}
	var ok *protocol.WhatIfOK
	bad := svc.simulate(ctx, x, func(ctx context.Context) (err error) {
		ok, err = r.run(ctx, b.Changes)
		return err
	})
	return ok, bad
}

// replay is the execution of what_if.
type replay struct {
	*service.Exec
	planning.Period
	table            *service.Table // runs the changes
	present, changed *centre.Config
	named            []id.ID        // the queues of the request
	only             map[id.ID]bool // those and the queues to which they pass chats; empty = all
	size             int            // of the chats, in bytes
	states           int            // that were read
}

func (r *replay) run(ctx context.Context, changes []protocol.ConfigChange) (*protocol.WhatIfOK, error) {
	if err := r.applyChanges(ctx, changes); err != nil {
		return nil, err
	}
	for _, queue := range r.named {
		r.include(queue)
	}
	if len(r.named) > 0 {
		r.includeDestinations()
	}
	if err := r.readPeriod(ctx); err != nil {
		return nil, err
	}
	if !prepare(&r.Period) {
		return nil, protocol.NewError(protocol.NoHistory)
	}
	agents, hidden := r.agents()
	r.States = map[id.ID][]*audit.State{}
	for some := range slices.Chunk(agents, agentsInStateQuery) {
		if err := r.readStates(ctx, some); err != nil {
			return nil, err
		}
	}
	imported, err := r.estimateAgents(ctx)
	if err != nil {
		return nil, err
	}
	past, err := r.Env.PastThresholds(ctx, r.Since.UnixMilli())
	if err != nil {
		return nil, err
	}
	r.Thresholds = past
	actual := r.Actual(r.present)
	unchanged, err := r.Replay(r.present, yielding(ctx))
	changed := unchanged
	if err == nil && r.changed != r.present {
		r.Thresholds = slices.DeleteFunc(past, func(p *report.PastThreshold) bool { // a new threshold is tried on all chats
			queue := id.FromBytes(p.Queue)
			return r.changed.Queue(queue).ServiceLevelThreshold() != r.present.Queue(queue).ServiceLevelThreshold()
		})
		changed, err = r.Replay(r.changed, yielding(ctx))
	}
	if err != nil {
		return nil, err
	}
	why := causes{hiddenQueues: hidden, settingsChanged: r.settingsChanged(ctx, actual.Total.Imported == actual.Total.Chats())}
	ok := &protocol.WhatIfOK{Until: r.Until.UnixMilli(), Total: comparison(actual.Total, unchanged.Total, changed.Total, why), HiddenQueues: hidden, Imported: imported}
	for q := range actual.Queues {
		c := comparison(actual.Queues[q], unchanged.Queues[q], changed.Queues[q], why)
		c.Queue, c.Name = id.Format(id.Queue, q), r.present.Queue(q).GetName()
		c.Goal, c.WithinMS = r.changed.Queue(q).ServiceLevelTarget(), r.changed.Queue(q).ServiceLevelThreshold().Milliseconds()
		ok.Queues = append(ok.Queues, c)
	}
	slices.SortFunc(ok.Queues, func(a, b protocol.Comparison) int { return cmp.Compare(a.Name, b.Name) })
	return ok, nil
}

// prepare prepares a period so that the same question gets the same answer.
func prepare(p *planning.Period) bool { return p.Prepare(rand.New(rand.NewPCG(1, 0))) }

// estimateAgents infers the agents of imported chats. It returns nil if there are none. Their after-chat work is fitted on the time before
// the period, so that the fit of a replay is not the result of tuning.
func (r *replay) estimateAgents(ctx context.Context) (*protocol.ImportEstimate, error) {
	if !r.HasImports() {
		return nil, nil
	}
	earlier := &planning.Period{Since: r.Since.Add(-fittedTime), Until: r.Since.Add(-planning.Warmup), States: map[id.ID][]*audit.State{}}
	found, err := r.findConversations(ctx, earlier, maxFitted)
	if err == nil {
		err = r.readChats(ctx, earlier, found)
	}
	if err != nil {
		return nil, err
	}
	yield := func() error { return cpushare.Yield(ctx) }
	if prepare(earlier) {
		if r.AfterWork, err = earlier.EstimateAgents(r.present, yield); err != nil {
			return nil, err
		}
	}
	if _, err := r.EstimateAgents(r.present, yield); err != nil {
		return nil, err
	}
	var estimate protocol.ImportEstimate
	if estimate.MinLimit, estimate.MaxLimit = r.PastLimits(); estimate.MaxLimit == 0 {
		return nil, nil
	}
	if mean, ok := r.AfterWork.Mean(); ok {
		estimate.AfterWorkMS = new(mean.Milliseconds())
	}
	return &estimate, nil
}

func (r *replay) applyChanges(ctx context.Context, changes []protocol.ConfigChange) error {
	draft, err := r.DraftConfig(ctx)
	if err != nil {
		return err
	}
	r.present = draft.Config()
	for i, c := range changes {
		if refusal := draft.Apply(ctx, r.Exec, r.table, i, c); refusal != nil {
			return refusal
		}
		if err := cpushare.Yield(ctx); err != nil {
			return err
		}
	}
	r.changed = draft.Config()
	return nil
}

// findConversations returns the newest conversations of a period from the reports.
func (r *replay) findConversations(ctx context.Context, p *planning.Period, most int) (all []*report.Counted, _ error) {
	queues := []id.ID{{}} // all
	if len(r.only) > 0 {
		queues = slices.SortedFunc(maps.Keys(r.only), func(a, b id.ID) int { return bytes.Compare(a[:], b[:]) })
	}
	for _, queue := range queues {
		found, partial := index.Report.Ask(ctx, r.Backend, &report.Query{Metric: "volume", Queue: queue.Bytes(), Viewer: r.Caller.ID.Bytes(),
			Conversations: uint32(most), Bounds: []int64{p.Since.Add(-planning.Warmup).UnixMilli(), p.Until.UnixMilli()}})
		if partial {
			return nil, errPartial()
		}
		if all = append(all, found.Conversations...); len(all) > most {
			slices.SortStableFunc(all, func(a, b *report.Counted) int { return cmp.Compare(b.At, a.At) })
			all = all[:most]
		}
	}
	return all, nil
}

// readPeriod reads the chats that are replayed.
func (r *replay) readPeriod(ctx context.Context) error {
	found, err := r.findConversations(ctx, &r.Period, maxReplayed+1)
	if err != nil {
		return err
	}
	if len(found) > maxReplayed {
		return protocol.NewError(protocol.PeriodTooLarge).With("most", maxReplayed).
			Say("More than %d conversations began in this time. Choose a shorter time, or replay only one queue: on its page, or with the field queues.", maxReplayed)
	}
	return r.readChats(ctx, &r.Period, found)
}

// readChats reads the logs of some conversations into a period.
func (r *replay) readChats(ctx context.Context, p *planning.Period, found []*report.Counted) error {
	for some := range slices.Chunk(found, readAtOnce) {
		var logs [readAtOnce][]event.Event
		var failed [readAtOnce]error
		var reads panics.Group
		for i, c := range some {
			reads.Go(func() {
				logs[i], failed[i] = r.Backend.History(ctx, actors.History{Target: id.Ref{Kind: id.Conversation, ID: id.FromBytes(c.Conversation)}, Limit: maxReplayedEvents})
			})
		}
		reads.Wait()
		for i := range some {
			if err := cmp.Or(failed[i], cpushare.Yield(ctx)); err != nil {
				return err
			}
			if err := r.addChat(ctx, p, logs[i]); err != nil {
				return err
			}
		}
	}
	return nil
}

// addChat adds a conversation to a period, if it is a chat that the caller sees.
func (r *replay) addChat(ctx context.Context, p *planning.Period, events []event.Event) error {
	end := r.Now()
	if len(events) == maxReplayedEvents {
		end = events[len(events)-1].At
	}
	chat := planning.Record(events, r.sees, p.Until, end)
	if chat == nil {
		return nil
	}
	if p == &r.Period && (r.present.TestsCustomers() || r.changed.TestsCustomers()) {
		if err := r.readCustomer(ctx, chat); err != nil {
			return err
		}
	}
	if p.Chats, r.size = append(p.Chats, chat), r.size+chat.Size(); r.size > maxReplayedBytes {
		return protocol.NewError(protocol.PeriodTooLarge)
	}
	return nil
}

// readCustomer gives a chat the attributes and labels of its customer. It reads the contact's log, because asking for the view would keep an actor in
// memory for each customer of the period.
func (r *replay) readCustomer(ctx context.Context, chat *planning.Chat) error {
	record := contact.New()
	err := backend.EachEventOf(ctx, r.Backend, id.Ref{Kind: id.Contact, ID: chat.Contact()}, func(e *event.Event) bool {
		record.Evolve(e)
		return cpushare.Yield(ctx) == nil
	})
	v := record.View()
	chat.AddCustomer(r.present.Tested(v.Attributes), r.present.TestedLabels(v.Labels))
	chat.AddCustomer(r.changed.Tested(v.Attributes), r.changed.TestedLabels(v.Labels))
	return cmp.Or(err, ctx.Err())
}

// agents returns who serves a replayed queue, with or without the changes. hidden is set if one of them also gets the chats of another queue.
func (r *replay) agents() (agents [][]byte, hidden bool) {
	for i, a := range r.present.Agents {
		if r.serves(a) || r.serves(r.changed.Agent(i)) {
			agents = append(agents, a.Id)
			hidden = hidden || slices.ContainsFunc(a.Queues, func(m *centre.Member) bool { return !r.replays(id.FromBytes(m.Queue)) })
		}
	}
	for queue := range r.present.Queues {
		hidden = hidden || !r.replays(queue) && slices.ContainsFunc(r.passesTo(queue), r.replays)
	}
	return agents, hidden
}

// serves reports whether an agent is a member of a replayed queue. a may be nil.
func (r *replay) serves(a *centre.Agent) bool {
	return slices.ContainsFunc(a.GetQueues(), func(m *centre.Member) bool { return r.replays(id.FromBytes(m.Queue)) })
}

// readStates reads the states of agents. If they are too many for one answer, it asks for each half.
func (r *replay) readStates(ctx context.Context, agents [][]byte) error {
	since := r.Since.Add(-planning.Warmup).UnixMilli()
	found, partial := index.States.Ask(ctx, r.Backend, &audit.StatesQuery{Agents: agents, Since: since, Until: r.Until.UnixMilli()})
	n := 0
	for _, a := range found.Agents {
		states := a.Within(since)
		r.States[id.FromBytes(a.Agent)], n = states, n+len(states)
	}
	switch {
	case partial && n <= audit.MaxStates:
		return errPartial()
	case partial && len(agents) == 1, r.states+n > maxReplayedStates:
		return protocol.NewError(protocol.PeriodTooLarge)
	case partial:
		if err := r.readStates(ctx, agents[:len(agents)/2]); err != nil {
			return err
		}
		return r.readStates(ctx, agents[len(agents)/2:])
	}
	r.states += n
	return cpushare.Yield(ctx)
}

func comparison(actual, unchanged, changed *planning.Figures, why causes) protocol.Comparison {
	fit := planning.FitOf(actual, unchanged)
	return protocol.Comparison{Chats: actual.Chats(), Actual: replayFigures(actual), Unchanged: replayFigures(unchanged), Changed: replayFigures(changed),
		Fit: fits[fit], Reasons: why.reasons(actual, fit)}
}

func replayFigures(f *planning.Figures) protocol.ReplayFigures {
	return protocol.ReplayFigures{Answered: f.Answered, Abandoned: f.Abandoned, Tickets: f.Tickets, Waiting: f.Waiting, Automatic: f.Automatic,
		MeanWaitMS: f.MeanWait().Milliseconds(), P90WaitMS: f.P90Wait().Milliseconds(), MeanHandleMS: f.MeanHandle().Milliseconds(),
		ServiceLevel: f.ServiceLevel(), Abandonment: f.Abandonment(), Occupancy: f.Occupancy()}
}
