package report

import (
	"bytes"
	"encoding/binary"
	"math"
	"slices"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/report"
	"parley/index/store"
)

// blockChanges is the number of changes in one block of an agent's timeline.
// Each change rewrites up to that many.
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
	data, err := w.x.rows.get(w.x.store, rowKey{keyWorkload, w.shard, agent})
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
			block := line.Cut(blockChanges)
			b.Set(timelineKey(w.shard, agent, line.Times[0]), block)
		}
		value, _ := load.MarshalVT() // has no error
		w.x.rows.set(b, rowKey{keyWorkload, w.shard, agent}, value)
	}
}

// countAgents counts the time of a shard's agents whom the viewer supervises.
func (x *Index) countAgents(s *shardView, q *report.Query, table *report.Table) error {
	config, viewer, now := x.opts.Config(), id.FromBytes(q.Viewer), x.opts.Now().UnixMilli()
	timeline := storedTimeline{blocks: s.others, shard: s.shard}
	for e, err := range s.view.Range(store.Key(keyWorkload, s.shard), store.Key(keyWorkload, s.shard+1)) {
		if err != nil {
			return err
		}
		agent := id.FromBytes(e.Key[len(e.Key)-len(id.ID{}):])
		if !config.Supervises(viewer, agent) {
			continue
		}
		timeline.reset(agent, e.Value)
		err = table.AddAgent(agent, now, timeline.workedUntil)
		if err != nil || table.Len() > q.RowLimit() {
			return err
		}
	}
	return nil
}

// storedTimeline reads only those blocks of an agent's timeline that contain a time for which it is asked.
type storedTimeline struct {
	blocks *store.Seeker
	shard  uint16

	agent    id.ID
	workload []byte
	block    report.Timeline
	reader   report.TimelineReader
	until    int64 // the reader is for earlier times
}

func (t *storedTimeline) reset(agent id.ID, workload []byte) {
	t.agent, t.workload, t.until = agent, workload, math.MinInt64
}

func (t *storedTimeline) workedUntil(at int64) (_ report.Worked, err error) {
	if at >= t.until {
		err = t.seek(at)
	}
	return t.reader.WorkedUntil(at), err
}

// seek moves to the first block that ends after a time, or else to the newest changes, which are in the workload.
func (t *storedTimeline) seek(at int64) error {
	key := timelineKey(t.shard, t.agent, at+1)
	e, err := t.blocks.Seek(key)
	if err != nil {
		return err
	}
	end, isOfAgent := bytes.CutPrefix(e.Key, key[:len(key)-8])
	if isOfAgent {
		t.block.Unpack(e.Value)
		t.reader, t.until = t.block.Reader(), int64(binary.BigEndian.Uint64(end))
		return nil
	}
	var load report.Workload
	err = load.UnmarshalVT(t.workload)
	t.reader, t.until = load.Timeline.Reader(), math.MaxInt64
	return err
}
