// Package recount computes the figures of the reports from the log of a stopped node. It shares no state with the index that answers the command
// report, so the two can be compared.
package recount

import (
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"parley/actors/entityactor"
	"parley/cluster/journal"
	"parley/engine/audit"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/art"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/org"
	"parley/engine/report"
	"parley/gateway/protocol"
	"parley/internal/zone"
	"parley/service/reports"
)

// Query selects figures. Its fields are those of the command report, except as noted.
type Query struct {
	Metric        string // empty: all figures that can be grouped by By
	By, Attribute string
	Since, Until  string // a day in the centre's time zone, or a time as in RFC 3339; empty: the beginning, and now
	Interval      string
	Within, Short time.Duration
	BusinessHours bool
}

// QueryError is returned for an invalid Query.
type QueryError struct{ error }

// Figures computes the figures that a query selects.
func Figures(store *journal.Store, q Query, now time.Time) (figures []*protocol.ReportOK, err error) {
	centre, err := centreIn(store)
	if err != nil {
		return nil, err
	}
	since, until, err := q.period(centre, now)
	if err != nil {
		return nil, err
	}
	thresholds, err := thresholdsIn(store)
	if err != nil {
		return nil, err
	}
	var log []report.Recounted
	var partial bool
	read := sync.OnceFunc(func() { log, partial, err = recountAll(store) }) // takes long, so the options are checked before
	for _, m := range append(slices.Clip(report.Metrics), report.Occupancy) {
		if q.Metric != "" && q.Metric != m.Name || q.Metric == "" && !m.Groups(reports.Groups[q.By]) {
			continue
		}
		asked := &protocol.Report{
			Metric: m.Name, By: q.By, Attribute: q.Attribute,
			Since: since.UnixMilli(), Until: until.UnixMilli(), Interval: q.Interval,
			WithinMS: q.Within.Milliseconds(), ShortMS: q.Short.Milliseconds(), BusinessHours: q.BusinessHours,
		}
		figure, refused := reports.Count(asked, centre, now, func(checked *report.Query) (*report.Answer, bool) {
			scope := report.Scope{Config: centre, Zone: zone.OrUTC}
			if m == report.Occupancy {
				var timelines map[id.ID]*report.Timeline
				timelines, partial, err = recountTimelines(store)
				return report.CountTimelines(checked, scope, timelines, now.UnixMilli()), partial
			}
			read()
			checked.PastThresholds = thresholds.Since(checked.Bounds[0])
			return report.CountRecounted(checked, scope, log), partial
		})
		if err != nil {
			return nil, err
		}
		if refused != nil {
			return nil, QueryError{errors.New(refused.Message)}
		}
		figures = append(figures, figure)
	}
	if len(figures) == 0 {
		return nil, QueryError{fmt.Errorf("recount: there is no figure %q", q.Metric)}
	}
	return figures, nil
}

func (q Query) period(centre *centre.Config, now time.Time) (since, until time.Time, err error) {
	since, err = dayIn(centre, q.Since, time.UnixMilli(0))
	if err != nil {
		return since, until, err
	}
	until, err = dayIn(centre, q.Until, now)
	return since, until, err
}

// centreIn returns the configuration that the log contains.
func centreIn(store *journal.Store) (*centre.Config, error) {
	kind := org.Type()
	l, err := store.Load(0, id.Ref{Kind: id.Org}, entityactor.HeadSeq)
	if err != nil {
		return nil, err
	}
	m, err := entityactor.Restore(l, &kind)
	if err != nil {
		return nil, err
	}
	return m.(*org.Machine).Config(), nil
}

// thresholdsIn returns the earlier thresholds of the service level that the log contains.
func thresholdsIn(store *journal.Store) (*report.ThresholdLog, error) {
	v, err := store.View(0)
	if err != nil {
		return nil, err
	}
	events, err := eventsOf(v, org.Self, org.Type().Event)
	thresholds := &report.ThresholdLog{}
	for n := range events {
		thresholds.Apply(&events[n])
	}
	return thresholds, errors.Join(err, v.Close())
}

// dayIn reads a date in the centre's time zone, or a time.
func dayIn(c *centre.Config, text string, or time.Time) (time.Time, error) {
	if text == "" {
		return or, nil
	}
	if t, err := time.ParseInLocation(time.DateOnly, text, zone.OrUTC(c.Settings.GetZone())); err == nil {
		return t, nil
	}
	t, err := time.Parse(time.RFC3339, text)
	if err != nil {
		return t, QueryError{fmt.Errorf("%q is neither a date such as 2026-03-29 nor a time such as 2026-03-29T08:00:00Z", text)}
	}
	return t, nil
}

// recountAll reads all events of all conversations and contacts, and of the knowledge base.
// partial reports that the folder does not contain all shards.
func recountAll(store *journal.Store) (all []report.Recounted, partial bool, err error) {
	partial, err = eachEntity(store, id.Conversation, func() event.Message { return &conv.Event{} }, func(conversation id.ID, events []event.Event) {
		all = append(all, report.RecountConversation(conversation, events))
	})
	if err != nil {
		return nil, false, err
	}
	contactEvent := func() event.Message { return &ctc.Event{} }
	_, err = eachEntity(store, id.Contact, contactEvent, func(_ id.ID, events []event.Event) {
		all = append(all, report.RecountContact(events)...)
	})
	if err != nil {
		return nil, false, err
	}
	_, err = eachEntity(store, id.Articles, func() event.Message { return &art.Event{} }, func(_ id.ID, events []event.Event) {
		for n := range events {
			all = append(all, report.WithoutConversation(&events[n])...)
		}
	})
	return all, partial, err
}

// recountTimelines reads all events of all agents.
func recountTimelines(store *journal.Store) (all map[id.ID]*report.Timeline, partial bool, err error) {
	all = map[id.ID]*report.Timeline{}
	partial, err = eachEntity(store, id.Agent, func() event.Message { return &agt.Event{} }, func(agent id.ID, events []event.Event) {
		all[agent] = report.RecountTimeline(events)
	})
	return all, partial, err
}

// eachEntity calls f with all events of each entity of a kind.
func eachEntity(store *journal.Store, kind id.Kind, body func() event.Message, f func(id.ID, []event.Event)) (partial bool, err error) {
	for shard := uint16(1); shard < store.Shards(); shard++ {
		v, err := store.View(shard)
		if errors.Is(err, journal.ErrNotHeld) {
			partial = true
			continue
		}
		if err != nil {
			return false, err
		}
		for e, found := range v.Entities(kind) {
			var events []event.Event
			if err = found; err == nil {
				events, err = eventsOf(v, e, body)
			}
			if err != nil {
				break
			}
			f(e.ID, events)
		}
		if err := errors.Join(err, v.Close()); err != nil {
			return false, err
		}
	}
	return partial, nil
}

func eventsOf(v *journal.View, entity id.Ref, body func() event.Message) (events []event.Event, err error) {
	stored, err := v.Events(entity, 1, 0)
	if err != nil {
		return nil, err
	}
	for _, raw := range stored {
		e, err := event.Decode(raw.Data, body)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", entity, err)
		}
		events = append(events, e)
	}
	return events, nil
}

// States computes what agents did in the period of a query.
func States(store *journal.Store, q Query, now time.Time) (*protocol.StatesOK, error) {
	centre, err := centreIn(store)
	if err != nil {
		return nil, err
	}
	since, until, err := q.period(centre, now)
	if err != nil {
		return nil, err
	}
	all := map[id.ID][]*audit.State{}
	partial, err := eachEntity(store, id.Agent, func() event.Message { return &agt.Event{} }, func(agent id.ID, events []event.Event) {
		all[agent] = audit.RecountStates(events, since.UnixMilli(), until.UnixMilli())
	})
	ok := reports.States(all, centre, min(until.UnixMilli(), now.UnixMilli()))
	ok.Partial = partial
	return ok, err
}
