package report

import (
	"bytes"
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

// AddAgent counts the time of an agent up to now in a table of Occupancy.
// It calls workedUntil only if the agent belongs to the report, and with times that never fall.
// Errors: those of workedUntil.
func (t *Table) AddAgent(agent id.ID, now int64, workedUntil func(at int64) (Worked, error)) error {
	keys := t.groupsOf(agent)
	if len(keys) == 0 {
		return nil
	}
	var before Worked
	for n, bound := range t.query.Bounds {
		worked, err := workedUntil(min(bound, now))
		if err != nil {
			return err
		}
		if n > 0 && worked.Working > before.Working {
			t.addTime(n-1, keys, worked.Busy-before.Busy, worked.Working-before.Working)
		}
		before = worked
	}
	return nil
}

// groupsOf returns the keys of the rows for which the time of an agent counts.
func (t *Table) groupsOf(agent id.ID) (keys []string) {
	q, config := t.query, t.scope.Config
	_, member := config.Serves(agent, id.FromBytes(q.Queue))
	switch {
	case len(q.Queue) > 0 && !(member && t.seen(id.FromBytes(q.Queue))), !t.selects(agent), agent.OfLoadTest():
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
