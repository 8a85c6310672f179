package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"text/tabwriter"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/gateway/protocol"
	"parley/internal/zone"
	"parley/node/config"
	"parley/node/datadir"
	"parley/node/recount"
)

// recountCmd is `parley recount`.
type recountCmd struct {
	config.Flags
	Config    string        `help:"Configuration file." placeholder:"FILE" env:"PARLEY_CONFIG"`
	Metric    string        `help:"Only this figure, as in the command report, or states: what agents did." placeholder:"NAME"`
	By        string        `help:"queue, inbox, channel, priority, policy, agent, team, topic, label, attribute, style, hour, reason or tool." placeholder:"GROUP"`
	Attribute string        `help:"With --by attribute: the key of a choice or checkbox attribute." placeholder:"KEY"`
	Since     string        `help:"First day, in the centre's time zone, or a time as in RFC 3339. Default: the beginning." placeholder:"DATE"`
	Until     string        `help:"Day or time before which the report ends. Default: now." placeholder:"DATE"`
	Interval  string        `help:"15m, 30m, hour, day, week or month." placeholder:"LENGTH"`
	Within    time.Duration `help:"Threshold of the service level. Default: that of each queue at the time." placeholder:"LENGTH"`
	Short     time.Duration `help:"Chats that were abandoned sooner do not count." placeholder:"LENGTH"`
	Business  bool          `name:"business-hours" help:"Count only the time within the business hours of each queue."`
	JSON      bool          `name:"json" help:"Print one JSON object."`
}

func (c *recountCmd) Run(_ context.Context, s streams) (err error) {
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
	defer func() { // opening the log writes files
		_, notGiven := datadir.GiveToOwner(dir)
		err = errors.Join(err, notGiven)
	}()
	if c.Metric == "states" {
		return c.states(store, s)
	}
	figures, err := recount.Figures(store, c.query(), wallClock())
	if err := errors.Join(asUsageError(err), store.Close()); err != nil {
		return err
	}
	if c.JSON {
		return writeJSON(s.Out, map[string]any{"figures": figures})
	}
	return printFigures(s, figures)
}

func (c *recountCmd) query() recount.Query {
	return recount.Query{
		Metric: c.Metric, By: c.By, Attribute: c.Attribute,
		Since: c.Since, Until: c.Until, Interval: c.Interval,
		Within: c.Within, Short: c.Short, BusinessHours: c.Business,
	}
}

// asUsageError turns the error of an invalid query into one of the command line.
func asUsageError(err error) error {
	if errors.As(err, new(recount.QueryError)) {
		return usageError{err}
	}
	return err
}

// states computes again what agents did, and prints how long each state lasted.
func (c *recountCmd) states(store *journal.Store, s streams) error {
	found, err := recount.States(store, c.query(), wallClock())
	if err := errors.Join(asUsageError(err), store.Close()); err != nil {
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
			group := cmp.Or(r.Name, r.Key)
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
