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

// timelineKey returns the key of the block whose last activity ends at a time.
func timelineKey(shard uint16, agent id.ID, end int64) []byte {
	return binary.BigEndian.AppendUint64(store.Key(keyTimeline, shard, agent[:]...), uint64(max(end, 0)))
}

// workload returns what is known of an agent, which is nothing for a new one.
func (w *writer) workload(agent id.ID) (*report.Workload, error) {
	if known := w.workloads[agent]; known != nil {
		return known, nil
	}
	stored := &report.Workload{}
	data, err := w.x.store.Get(store.Key(keyWorkload, w.shard, agent[:]...))
	if err == nil {
		err = stored.UnmarshalVT(data)
	}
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
			w.workloads[agent] = load
		}
	}
	return nil
}

// putWorkloads writes the workloads, and moves full blocks out of their timelines. The last change stays, because its end is not known.
func (w *writer) putWorkloads(b *store.Batch) {
	for agent, load := range w.workloads {
		for line := load.Timeline; len(line.GetTimes()) > blockChanges; {
			block := (&report.Timeline{Times: line.Times[:blockChanges], Activities: line.Activities[:blockChanges]}).Pack()
			line.Times, line.Activities = line.Times[blockChanges:], line.Activities[blockChanges:]
			b.Set(timelineKey(w.shard, agent, line.Times[0]), block)
		}
		value, _ := load.MarshalVT() // has no error
		b.Set(store.Key(keyWorkload, w.shard, agent[:]...), value)
	}
}

// countAgents counts the time of a shard's agents whom the viewer supervises.
func (x *Index) countAgents(view *store.View, shard uint16, q *report.Query, table *report.Table) error {
	config, viewer, now := x.opts.Config(), id.FromBytes(q.Viewer), x.opts.Now().UnixMilli()
	workloads := map[id.ID][]byte{}
	var agents []id.ID // ascending, as their timelines are stored
	for e, err := range view.Range(store.Key(keyWorkload, shard), store.Key(keyWorkload, shard+1)) {
		if err != nil {
			return err
		}
		agent := id.FromBytes(e.Key[len(e.Key)-16:])
		if config.Supervises(viewer, agent) {
			agents = append(agents, agent)
			workloads[agent] = slices.Clone(e.Value)
		}
	}
	reader := timelineReader{view: view, shard: shard, bounds: q.Bounds}
	for _, agent := range agents {
		err := table.AddAgent(agent, now, func() (*report.Timeline, error) { return reader.read(agent, workloads[agent]) })
		if err != nil || table.Len() > q.RowLimit() {
			return err
		}
	}
	return nil
}

// timelineReader reads the parts of timelines that cover some bounds.
type timelineReader struct {
	view   *store.View
	shard  uint16
	bounds []int64
	line   report.Timeline
}

// read returns the timeline of an agent. It is valid until the next call.
func (r *timelineReader) read(agent id.ID, workload []byte) (*report.Timeline, error) {
	var load report.Workload
	if err := load.UnmarshalVT(workload); err != nil {
		return nil, err
	}
	recent, line := load.Timeline, &r.line
	if len(recent.GetTimes()) == 0 || recent.Times[0] <= r.bounds[0] {
		return recent, nil
	}
	line.Times, line.Activities = line.Times[:0], line.Activities[:0]
	for e, err := range r.view.Range(timelineKey(r.shard, agent, r.bounds[0]+1), timelineKey(r.shard, agent, recent.Times[0]+1)) {
		if err != nil {
			return nil, err
		}
		line.AppendPacked(e.Value)
		if line.Times[len(line.Times)-1] >= r.bounds[len(r.bounds)-1] {
			return line, nil
		}
	}
	line.Times, line.Activities = append(line.Times, recent.Times...), append(line.Activities, recent.Activities...)
	return line, nil
}
