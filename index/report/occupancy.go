package report

import (
	"context"
	"slices"
	"time"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/report"
)

// lookBack is how long before the beginning of a report the log of an agent is read, to find the chats that the agent had then.
const lookBack = 24 * time.Hour

// logPage is the number of events that are read at once.
const logPage = 512

var presenceKinds = feed.EventKinds(&agt.Event{}, "presence_set", "went_offline")

// occupancy counts report.Occupancy from the logs of the agents whom the viewer supervises.
func (x *Index) occupancy(ctx context.Context, q *report.Query) (*report.Answer, error) {
	config, viewer := x.opts.Config(), id.FromBytes(q.Viewer)
	table := report.NewTable(q, report.Scope{Config: config, Sees: func(queue id.ID) bool { return config.Sees(viewer, queue) }})
	until := min(q.Bounds[len(q.Bounds)-1], x.opts.Now().UnixMilli())
	for agent := range config.Agents {
		log := agentLog{x.opts.Events, id.ShardOf(id.Agent, agent, x.opts.Shards()), id.Ref{Kind: id.Agent, ID: agent}}
		if !slices.Contains(q.Shards, uint32(log.shard)) || !config.Supervises(viewer, agent) || table.Len() > report.MaxRows {
			continue
		}
		if w := table.Workload(agent); w != nil {
			if err := log.replay(ctx, w, q.Bounds[0]-lookBack.Milliseconds(), until); err != nil {
				return nil, err
			}
		}
	}
	rows := table.Rows()
	return &report.Answer{Rows: rows[:min(len(rows), report.MaxRows+1)], Shards: q.Shards}, nil
}

// agentLog reads the events of one agent.
type agentLog struct {
	events func(shard uint16, e id.Ref, fromSeq uint64, limit int) ([]journal.Event, error)
	shard  uint16
	ref    id.Ref
}

func decodeAgent(raw journal.Event) (event.Event, error) {
	return event.Decode(raw.Data, func() event.Message { return &agt.Event{} })
}

// replay passes the events to w, from the last change of presence before since up to until.
func (l agentLog) replay(ctx context.Context, w *report.Workload, since, until int64) error {
	seq, err := l.lastBefore(since)
	if err == nil {
		seq, err = l.presenceAt(ctx, seq)
	}
	for more := true; more && err == nil; seq, err = seq+logPage, ctx.Err() {
		page, err := l.events(l.shard, l.ref, seq, logPage)
		if err != nil {
			return err
		}
		more = len(page) == logPage
		for _, raw := range page {
			e, err := decodeAgent(raw)
			if err != nil {
				return err
			}
			if e.At.UnixMilli() >= until {
				more = false
				break
			}
			w.Apply(&e)
		}
	}
	w.Until(until)
	return err
}

// lastBefore returns the seq of an event before a time, at most a small part of a page before the last such event; 0 if it finds none. The
// length of the log is not known, so the steps grow until one is too long.
func (l agentLog) lastBefore(at int64) (seq uint64, err error) {
	for step, growing := uint64(logPage), true; step >= logPage/8; {
		found, err := l.events(l.shard, l.ref, seq+step, 1)
		if err != nil {
			return 0, err
		}
		before := false
		if len(found) > 0 {
			e, err := decodeAgent(found[0])
			if err != nil {
				return 0, err
			}
			before = e.At.UnixMilli() < at
		}
		if before {
			seq += step
		}
		if growing = growing && before; growing {
			step *= 2
		} else {
			step /= 2
		}
	}
	return seq, nil
}

// presenceAt returns the seq of the last change of presence up to seq, or 1.
func (l agentLog) presenceAt(ctx context.Context, seq uint64) (uint64, error) {
	for seq > 0 && ctx.Err() == nil {
		n := min(seq, logPage/4)
		seq -= n
		page, err := l.events(l.shard, l.ref, seq+1, int(n))
		if err != nil {
			return 0, err
		}
		for _, raw := range slices.Backward(page) {
			if slices.Contains(presenceKinds, feed.HeaderOf(raw).Kind) {
				return raw.Seq, nil
			}
		}
	}
	return 1, ctx.Err()
}
