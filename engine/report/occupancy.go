package report

import (
	"fmt"
	"slices"
	"sort"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
)

// Occupancy is the figure that is counted from the logs of agents, and not from measurements. Its rows count milliseconds.
var Occupancy = &Metric{Name: "occupancy", Unit: Share,
	Means: "time in which agents had at least one chat, as a share of that time and the time in which they were accepting and had none. Tickets do not count. By queue: all work of its present members"}

// Workload adds the time of one agent to a table of Occupancy.
type Workload struct {
	table    *Table
	keys     []string // the groups for which the agent counts
	since    int64    // of the present state
	presence agt.Presence
	offered  map[id.ID]bool // reservations of chats that are not confirmed yet
	held     map[id.ID]bool // confirmed ones, and conversations in wrap-up
}

// Workload returns nil if the agent does not belong to the report.
func (t *Table) Workload(agent id.ID) *Workload {
	q, config := t.query, t.scope.Config
	_, member := config.Serves(agent, id.FromBytes(q.Queue))
	if len(q.Queue) > 0 && !(member && t.seen(id.FromBytes(q.Queue))) || len(q.Agent) > 0 && id.FromBytes(q.Agent) != agent {
		return nil
	}
	w := &Workload{table: t, offered: map[id.ID]bool{}, held: map[id.ID]bool{}}
	switch q.By {
	case By_AGENT:
		w.keys = []string{id.Format(id.Agent, agent)}
	case By_QUEUE:
		for _, m := range config.Agent(agent).GetQueues() {
			if t.seen(id.FromBytes(m.Queue)) && (len(q.Queue) == 0 || slices.Equal(q.Queue, m.Queue)) {
				w.keys = append(w.keys, id.Format(id.Queue, id.FromBytes(m.Queue)))
			}
		}
	default:
		w.keys = []string{""}
	}
	return w
}

// Apply counts the time up to the agent's next event. The agent is offline before the first one.
func (w *Workload) Apply(e *event.Event) {
	w.Until(e.At.UnixMilli())
	body, _ := e.Body.(*agt.Event)
	switch b := body.GetBody().(type) {
	case *agt.Event_PresenceSet:
		w.presence = b.PresenceSet.Presence
	case *agt.Event_WentOffline:
		w.presence = agt.Presence_OFFLINE
	case *agt.Event_Reserved:
		if !b.Reserved.Ticket && b.Reserved.Ask != agt.Ask_TAKE_PART {
			w.offered[id.FromBytes(b.Reserved.R)] = true
		}
	case *agt.Event_Confirmed:
		if r := id.FromBytes(b.Confirmed.R); w.offered[r] {
			w.held[r] = true
		}
	case *agt.Event_Released:
		delete(w.offered, id.FromBytes(b.Released.R))
		delete(w.held, id.FromBytes(b.Released.R))
		if wrapUp := b.Released.WrapUp; wrapUp != nil {
			w.held[id.FromBytes(wrapUp.Conversation)] = true
		}
	case *agt.Event_WrapUpEnded:
		delete(w.held, id.FromBytes(b.WrapUpEnded.Conversation))
	}
}

// Until counts the present state up to a time.
func (w *Workload) Until(at int64) {
	from, q := w.since, w.table.query
	w.since = max(from, at)
	busy := len(w.held) > 0 && w.presence != agt.Presence_OFFLINE
	if !busy && w.presence != agt.Presence_ACCEPTING {
		return
	}
	first := max(sort.Search(len(q.Bounds), func(i int) bool { return q.Bounds[i] > from })-1, 0)
	for n := first; n < len(q.Bounds)-1 && q.Bounds[n] < at; n++ {
		lasted := min(at, q.Bounds[n+1]) - max(from, q.Bounds[n])
		for _, key := range w.keys {
			start := q.Bounds[n]
			if q.By == By_HOUR {
				start, key = q.Bounds[0], fmt.Sprintf("%02d", q.Hours[n])
			}
			if lasted <= 0 || q.Key != nil && *q.Key != key {
				continue
			}
			r := w.table.row(start, key)
			if r.Of += uint64(lasted); busy {
				r.Count += uint64(lasted)
			}
		}
	}
}
