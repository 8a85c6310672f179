package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"text/tabwriter"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/actors/entityactor"
	"parley/cluster/journal"
	"parley/config"
	"parley/engine/audit"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/art"
	"parley/engine/msg/conv"
	"parley/engine/org"
	"parley/engine/report"
	"parley/gateway/protocol"
	"parley/internal/zone"
	"parley/service"
)

// recountCmd is `parley recount`. It shares no state with the index that answers the command report, so the two can be compared.
type recountCmd struct {
	config.Flags
	Config   string        `help:"Configuration file." placeholder:"FILE" env:"PARLEY_CONFIG"`
	Metric   string        `help:"Only this figure, as in the command report, or states: what agents did." placeholder:"NAME"`
	By       string        `help:"queue, agent, topic, label, style or hour." placeholder:"GROUP"`
	Since    string        `help:"First day, in the centre's time zone, or a time as in RFC 3339. Default: the beginning." placeholder:"DATE"`
	Until    string        `help:"Day or time before which the report ends. Default: now." placeholder:"DATE"`
	Interval string        `help:"15m, hour, day, week or month." placeholder:"LENGTH"`
	Within   time.Duration `help:"Limit of the service level. Default: that of each queue." placeholder:"LENGTH"`
	Short    time.Duration `help:"Chats that were abandoned sooner do not count." placeholder:"LENGTH"`
	Business bool          `name:"business-hours" help:"Count only the time within the business hours of each queue."`
	JSON     bool          `name:"json" help:"Print one JSON object."`
}

func (c *recountCmd) Run(_ context.Context, s streams) error {
	loaded, err := loadConfig(c.Config, c.Flags)
	if err != nil {
		return err
	}
	dir := loaded.Config.Data
	if made, err := journal.Exists(vfs.Default, dir); err != nil || !made {
		return errors.Join(err, fmt.Errorf("%s contains no data of a node: give its data folder with --data", dir))
	}
	store, err := journal.OpenStore(journal.Options{Dir: dir, Now: wallClock, Logger: slog.New(slog.DiscardHandler), Newest: newestVersion, ReserveBytes: -1})
	if errors.Is(err, journal.ErrLocked) {
		return fmt.Errorf("stop this node before its log is counted: %w", err)
	}
	if err != nil {
		return err
	}
	if c.Metric == "states" {
		return c.states(store, s)
	}
	figures, err := c.count(store)
	if err := errors.Join(err, store.Close()); err != nil {
		return err
	}
	if c.JSON {
		return writeJSON(s.Out, map[string]any{"figures": figures})
	}
	return printFigures(s, figures)
}

func (c *recountCmd) count(store *journal.Store) (figures []*protocol.ReportOK, err error) {
	centre, err := centreIn(store)
	if err != nil {
		return nil, err
	}
	since, until, err := c.time(centre)
	if err != nil {
		return nil, err
	}
	var log []report.Recounted
	var partial bool
	read := sync.OnceFunc(func() { log, partial, err = recountAll(store) }) // takes long, so the options are checked before
	for _, m := range report.Metrics {
		if c.Metric != "" && c.Metric != m.Name || c.Metric == "" && !m.Groups(service.Groups[c.By]) {
			continue
		}
		asked := &protocol.Report{Metric: m.Name, By: c.By, Since: since.UnixMilli(), Until: until.UnixMilli(), Interval: c.Interval,
			WithinMS: c.Within.Milliseconds(), ShortMS: c.Short.Milliseconds(), BusinessHours: c.Business}
		figure, refused := service.Count(asked, centre, wallClock(), func(q *report.Query) (*report.Answer, bool) {
			read()
			return report.CountRecounted(q, report.Scope{Config: centre, Zone: zone.OrUTC}, log), partial
		})
		if err != nil {
			return nil, err
		}
		if refused != nil {
			return nil, usageError{errors.New(refused.Message)}
		}
		figures = append(figures, figure)
	}
	if len(figures) == 0 {
		return nil, usageError{fmt.Errorf("recount: there is no figure %q", c.Metric)}
	}
	return figures, nil
}

func (c *recountCmd) time(centre *centre.Config) (since, until time.Time, err error) {
	since, err = dayIn(centre, c.Since, time.UnixMilli(0))
	if err != nil {
		return since, until, err
	}
	until, err = dayIn(centre, c.Until, wallClock())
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
		return t, usageError{fmt.Errorf("%q is neither a date such as 2026-03-29 nor a time such as 2026-03-29T08:00:00Z", text)}
	}
	return t, nil
}

// recountAll reads all events of all conversations and of the knowledge base. partial reports that the folder does not contain all shards.
func recountAll(store *journal.Store) (all []report.Recounted, partial bool, err error) {
	partial, err = eachEntity(store, id.Conversation, func() event.Message { return &conv.Event{} }, func(conversation id.ID, events []event.Event) {
		measured, labels := report.Recount(events)
		all = append(all, report.Recounted{Conversation: conversation, Measured: measured, Labels: labels})
	})
	if err != nil {
		return nil, false, err
	}
	_, err = eachEntity(store, id.Articles, func() event.Message { return &art.Event{} }, func(_ id.ID, events []event.Event) {
		for n := range events {
			all = append(all, report.Solved(&events[n])...)
		}
	})
	return all, partial, err
}

// eachEntity calls f with all events of each entity of a kind.
func eachEntity(store *journal.Store, kind id.Kind, body func() event.Message, f func(id.ID, []event.Event)) (partial bool, err error) {
	for shard := uint16(1); shard < id.Shards; shard++ {
		v, err := store.View(shard)
		if errors.Is(err, journal.ErrNotHeld) {
			partial = true
			continue
		}
		if err != nil {
			return false, err
		}
		for e, found := range v.Entities(kind, entityactor.HeadSeq) {
			var events []event.Event
			if err = found; err == nil {
				events, err = eventsOf(v, e.Ref, body)
			}
			if err != nil {
				break
			}
			f(e.Ref.ID, events)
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

// states computes again what agents did, and prints how long each state lasted.
func (c *recountCmd) states(store *journal.Store, s streams) error {
	found, err := c.findStates(store)
	if err := errors.Join(err, store.Close()); err != nil {
		return err
	}
	if c.JSON {
		return writeJSON(s.Out, map[string]any{"states": found})
	}
	t := tabwriter.NewWriter(s.Out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(t, "AGENT\tFROM\tSTATE\tREASON\tLASTED")
	for _, a := range found.Agents {
		for i, state := range a.States {
			end := found.Until
			if i+1 < len(a.States) {
				end = a.States[i+1].From
			}
			fmt.Fprintf(t, "%s\t%s\t%s\t%s\t%s\n", a.Name, time.UnixMilli(state.From).In(zone.OrUTC(found.Zone)).Format(time.DateTime), state.State, state.Reason,
				(time.Duration(end-state.From) * time.Millisecond).Round(time.Second))
		}
	}
	return t.Flush()
}

func (c *recountCmd) findStates(store *journal.Store) (*protocol.StatesOK, error) {
	centre, err := centreIn(store)
	if err != nil {
		return nil, err
	}
	since, until, err := c.time(centre)
	if err != nil {
		return nil, err
	}
	all := map[id.ID][]*audit.State{}
	partial, err := eachEntity(store, id.Agent, func() event.Message { return &agt.Event{} }, func(agent id.ID, events []event.Event) {
		all[agent] = audit.RecountStates(events, since.UnixMilli(), until.UnixMilli())
	})
	ok := service.States(all, centre, min(until.UnixMilli(), wallClock().UnixMilli()))
	ok.Partial = partial
	return ok, err
}

func printFigures(s streams, figures []*protocol.ReportOK) error {
	t := tabwriter.NewWriter(s.Out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(t, "FIGURE\tFROM\tGROUP\tCOUNT\tOF\tMEAN\tMEDIAN\tP90\tLONGEST")
	for _, f := range figures {
		at := zone.OrUTC(f.Definition.Zone)
		for _, r := range f.Rows {
			of := "-"
			if r.Of != nil {
				of = fmt.Sprint(*r.Of)
			}
			group := r.Name
			if group == "" {
				group = r.Key
			}
			fmt.Fprintf(t, "%s\t%s\t%s\t%d\t%s", f.Definition.Metric, time.UnixMilli(r.From).In(at).Format("2006-01-02 15:04"), group, r.Count, of)
			for _, ms := range [...]int64{r.MeanMS, r.MedianMS, r.P90MS, r.LongestMS} {
				if f.Definition.Unit == "duration" {
					fmt.Fprintf(t, "\t%s", (time.Duration(ms) * time.Millisecond).Round(time.Second))
				}
			}
			if m := r.Messages; m != nil {
				fmt.Fprintf(t, "\t%.1f\t%d\t%d\t%d", m.Mean, m.Median, m.P90, m.Longest)
			}
			fmt.Fprintln(t)
		}
	}
	return t.Flush()
}
