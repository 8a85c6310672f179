package report

import (
	"encoding/binary"
	"slices"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/report"
	"parley/index/store"
)

// blockChanges is the number of changes in one block of an agent's timeline. A report reads a row for each block, and each change rewrites
// up to that many.
const blockChanges = 32

// workloadKinds are the events of agents that matter to occupancy.
var workloadKinds = feed.EventKinds(&agt.Event{}, "presence_set", "went_offline", "reserved", "confirmed", "released", "wrap_up_ended")

// blockKey returns the key of the block whose last activity ends at a time.
func blockKey(shard uint16, agent id.ID, end int64) []byte {
	return binary.BigEndian.AppendUint64(store.Key(keyTimeline, shard, agent[:]...), uint64(max(end, 0)))
}

// workload returns what is known of an agent, which is nothing for a new one. The next commit writes it.
func (w *writer) workload(agent id.ID) (*report.Workload, error) {
	if known := w.workloads[agent]; known != nil {
		return known, nil
	}
	stored := &report.Workload{}
	data, err := w.x.store.Get(store.Key(keyWorkload, w.shard, agent[:]...))
	if err == nil {
		err = stored.UnmarshalVT(data)
	}
	w.workloads[agent] = stored
	return stored, err
}

// worked follows events of an agent.
func (w *writer) worked(agent id.ID, events []journal.Event) error {
	for _, raw := range events {
		if !slices.Contains(workloadKinds, feed.HeaderOf(raw).Kind) {
			continue
		}
		load, err := w.workload(agent)
		if err != nil {
			return err
		}
		e, err := event.Decode(raw.Data, func() event.Message { return &agt.Event{} })
		if err != nil {
			w.x.opts.Logger.Warn("an event cannot be decoded, and the reports ignore it", "agent", agent.String(), "seq", raw.Seq, "err", err)
		} else if e.Seq > load.Seq {
			load.Apply(&e)
		}
	}
	return nil
}

// resetAgents reads the events of agents that the index lacks. It writes each agent at once, because years of work take much memory.
func (x *Index) resetAgents(shard uint16, at feed.Pinned) error {
	for e, err := range at.Entities(id.Agent) {
		if err != nil {
			return err
		}
		w := x.writer(shard)
		load, err := w.workload(e.ID)
		if err != nil {
			return err
		}
		events, err := at.Events(e, load.Seq+1, 0)
		if err != nil {
			return err
		}
		if len(events) == 0 {
			continue
		}
		if err := w.worked(e.ID, events); err != nil {
			return err
		}
		load.Seq = events[len(events)-1].Seq
		if err := w.commit(0); err != nil {
			return err
		}
	}
	return nil
}

// putWorkloads writes the workloads, and moves full blocks out of their timelines. The last change stays, because its end is not known.
func (w *writer) putWorkloads(b *store.Batch) {
	for agent, load := range w.workloads {
		for line := load.Timeline; len(line.GetTimes()) > blockChanges; {
			block, _ := (&report.Timeline{Times: line.Times[:blockChanges], Activities: line.Activities[:blockChanges]}).MarshalVT() // has no error
			line.Times, line.Activities = line.Times[blockChanges:], line.Activities[blockChanges:]
			b.Set(blockKey(w.shard, agent, line.Times[0]), block)
		}
		value, _ := load.MarshalVT()
		b.Set(store.Key(keyWorkload, w.shard, agent[:]...), value)
	}
}

// countAgents counts the time of a shard's agents whom the viewer supervises.
func (x *Index) countAgents(held *store.Query, shard uint16, q *report.Query, table *report.Table) error {
	config, viewer, now := x.opts.Config(), id.FromBytes(q.Viewer), x.opts.Now().UnixMilli()
	for e, err := range held.Prefix(store.Key(keyWorkload, shard)) {
		if err != nil || table.Len() > q.RowLimit() {
			return err
		}
		agent := id.FromBytes(e.Key[len(e.Key)-16:])
		if !config.Supervises(viewer, agent) {
			continue
		}
		if err := table.AddAgent(agent, now, func() (*report.Timeline, error) { return timelineOf(held, shard, agent, e.Value, q.Bounds) }); err != nil {
			return err
		}
	}
	return nil
}

// timelineOf returns the part of an agent's timeline that covers the bounds. Blocks that were written after the workload was read are
// left out, because the workload still has their changes.
func timelineOf(held *store.Query, shard uint16, agent id.ID, workload []byte, bounds []int64) (*report.Timeline, error) {
	var load report.Workload
	if err := load.UnmarshalVT(workload); err != nil {
		return nil, err
	}
	recent := load.Timeline
	if len(recent.GetTimes()) == 0 || recent.Times[0] <= bounds[0] {
		return recent, nil
	}
	line := &report.Timeline{}
	for e, err := range held.Range(blockKey(shard, agent, bounds[0]+1), blockKey(shard, agent, recent.Times[0]+1)) {
		if err == nil {
			err = line.UnmarshalVT(e.Value) // appends
		}
		if err != nil || line.Times[len(line.Times)-1] >= bounds[len(bounds)-1] {
			return line, err
		}
	}
	line.Times, line.Activities = append(line.Times, recent.Times...), append(line.Activities, recent.Activities...)
	return line, nil
}
