package report

import (
	"bytes"
	"encoding/binary"
	"slices"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
)

// Occupancy is the figure that is counted from the timelines of agents, and not from measurements. Its rows count milliseconds.
var Occupancy = &Metric{Name: "occupancy", Unit: Share,
	Means: "time in which agents had at least one chat, as a share of that time and the time in which they were online and had none. Tickets do not count. By queue: all work of its present members"}

// Apply follows the next event of an agent, and adds a change of the activity to the timeline.
func (x *Workload) Apply(e *event.Event) {
	before := x.activity()
	body, _ := e.Body.(*agt.Event)
	switch b := body.GetBody().(type) {
	case *agt.Event_PresenceSet:
		x.Presence = b.PresenceSet.Presence
	case *agt.Event_WentOffline:
		x.Presence = agt.Presence_OFFLINE
	case *agt.Event_Reserved:
		if !b.Reserved.Ticket && b.Reserved.Ask != agt.Ask_TAKE_PART {
			x.Offered = append(x.Offered, b.Reserved.R)
		}
	case *agt.Event_Confirmed:
		if remove(&x.Offered, b.Confirmed.R) {
			x.Held = append(x.Held, b.Confirmed.R)
		}
	case *agt.Event_Released:
		remove(&x.Offered, b.Released.R)
		remove(&x.Held, b.Released.R)
		if wrapUp := b.Released.WrapUp; wrapUp != nil {
			x.Held = append(x.Held, wrapUp.Conversation)
		}
	case *agt.Event_WrapUpEnded:
		remove(&x.Held, b.WrapUpEnded.Conversation)
	}
	if x.Seq = e.Seq; x.activity() != before {
		x.Timeline = x.Timeline.with(e.At.UnixMilli(), x.activity())
	}
}

// remove reports whether the list had the id.
func remove(list *[][]byte, i []byte) bool {
	n := len(*list)
	*list = slices.DeleteFunc(*list, func(other []byte) bool { return bytes.Equal(other, i) })
	return len(*list) < n
}

func (x *Workload) activity() Activity {
	switch {
	case len(x.Held) > 0 && x.Presence != agt.Presence_OFFLINE:
		return Activity_BUSY
	case x.Presence == agt.Presence_ACCEPTING:
		return Activity_IDLE
	}
	return Activity_AWAY
}

// with adds a change to a timeline, which may be nil. A change that is not later than the last one replaces its activity, so no time
// counts twice after a clock was set back.
func (x *Timeline) with(at int64, a Activity) *Timeline {
	if x == nil {
		x = &Timeline{}
	}
	if last := len(x.Times) - 1; last >= 0 && at <= x.Times[last] {
		x.Activities[last] = a
	} else {
		x.Times, x.Activities = append(x.Times, at), append(x.Activities, a)
	}
	return x
}

// Pack encodes a timeline: for each change its distance from the one before, and its activity in two bits.
func (x *Timeline) Pack() (data []byte) {
	var before int64
	for n, at := range x.Times {
		data = binary.AppendUvarint(data, uint64(at-before)<<2|uint64(x.Activities[n]))
		before = at
	}
	return data
}

// AppendPacked appends the changes of a result of Pack.
func (x *Timeline) AppendPacked(data []byte) {
	times, activities := x.Times, x.Activities
	var at int64
	for len(data) > 0 {
		change, size := binary.Uvarint(data)
		if size <= 0 {
			break
		}
		data = data[size:]
		at += int64(change) >> 2
		times, activities = append(times, at), append(activities, Activity(change&3))
	}
	x.Times, x.Activities = times, activities
}

// AddAgent counts the time of an agent up to now in a table of Occupancy. It calls read only if the agent belongs to the report. The
// timeline may leave out changes that do not matter for the intervals of the query. Errors: those of read.
func (t *Table) AddAgent(agent id.ID, now int64, read func() (*Timeline, error)) error {
	keys := t.groupsOf(agent)
	if len(keys) == 0 {
		return nil
	}
	line, err := read()
	if err != nil {
		return err
	}
	bounds, times := t.query.Bounds, line.GetTimes()
	var busy, working int64 // in the interval n
	for i, n := 0, 0; i < len(times) && n < len(bounds)-1; {
		end := now
		if i+1 < len(times) {
			end = min(times[i+1], now)
		}
		if lasted := min(end, bounds[n+1]) - max(times[i], bounds[n]); lasted > 0 && line.Activities[i] != Activity_AWAY {
			if working += lasted; line.Activities[i] == Activity_BUSY {
				busy += lasted
			}
		}
		if end < bounds[n+1] && i+1 < len(times) {
			i++
			continue
		}
		if working > 0 {
			t.addTime(n, keys, busy, working)
		}
		n, busy, working = n+1, 0, 0
	}
	return nil
}

// groupsOf returns the keys of the rows for which the time of an agent counts.
func (t *Table) groupsOf(agent id.ID) (keys []string) {
	q, config := t.query, t.scope.Config
	_, member := config.Serves(agent, id.FromBytes(q.Queue))
	switch {
	case len(q.Queue) > 0 && !(member && t.seen(id.FromBytes(q.Queue))), !t.selects(agent):
		return nil
	case q.By == By_AGENT:
		return []string{id.Format(id.Agent, agent)}
	case q.By == By_TEAM:
		return t.teamKeys(agent)
	case q.By != By_QUEUE:
		return []string{""}
	}
	for _, m := range config.Agent(agent).GetQueues() {
		if t.seen(id.FromBytes(m.Queue)) && (len(q.Queue) == 0 || slices.Equal(q.Queue, m.Queue)) {
			keys = append(keys, id.Format(id.Queue, id.FromBytes(m.Queue)))
		}
	}
	return keys
}

// addTime adds milliseconds to the rows of an interval.
func (t *Table) addTime(interval int, keys []string, busy, working int64) {
	q, from := t.query, t.query.Bounds[interval]
	if q.By == By_HOUR {
		from, keys = q.Bounds[0], []string{hourKey(q.Hours[interval])}
	}
	for _, key := range keys {
		if q.wants(key) {
			r := t.row(from, key)
			r.Count, r.Of = r.Count+uint64(busy), r.Of+uint64(working)
		}
	}
}
