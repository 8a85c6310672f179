// Package tables writes the conversations of a centre, its agents' parts in them and their states as Parquet or CSV
// files, one for each table and day. docs/reference/tables.md describes the files, and DESIGN.md has the decisions.
package tables

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"time"

	"parley/gateway/protocol"
	"parley/internal/cpushare"
	"parley/internal/zone"
)

// Options configures a run. Centre, To, Path, Format, Now and Rand are required.
type Options struct {
	Centre   Centre
	To       Destination
	Path     string // of To, as receipts of erasures show it
	Format   string // parquet or csv
	Personal bool   // the tables have customers' names and addresses, agents' logins, and attributes with free text

	Due     time.Time // the run does nothing if the tables are as of this time or later; zero: it always writes
	TempDir string    // for the rows that wait to be written; empty: that of the system
	Now     func() time.Time
	Rand    io.Reader
	Logger  *slog.Logger // nil: messages are discarded

	CPU      *cpushare.Scheduler // slows the run while its node is overloaded; may be nil
	Progress func(soFar Result)  // is called after each page and each file; may be nil
}

// Result says what a run has done.
type Result struct {
	AsOf          time.Time
	Skipped       bool // it was not due
	Conversations int  // that were read from the centre
	States        int  // of agents, likewise
	Written       int  // files, without the manifest
	Unchanged     int
	Removed       int
}

// errStale is returned if the files cannot be continued, so that the whole history has to be read again.
var errStale = errors.New("the files cannot be continued")

// Write brings the tables in a destination up to date. After an error each file is complete, and the next run
// continues.
//
// Errors: ErrLocked, ErrOtherCentre, and those of the centre and the destination.
func Write(ctx context.Context, o Options) (result Result, err error) {
	if formats[o.Format] == nil {
		return result, fmt.Errorf("the format is parquet or csv, not %q", o.Format)
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.Progress == nil {
		o.Progress = func(Result) {}
	}
	o.To = withHiddenParts(o.To)
	err = whileLocked(ctx, o, func(ctx context.Context, to Destination) error {
		o := o
		o.To = to
		last, err := readManifest(ctx, o.To)
		if err != nil {
			return err
		}
		if last != nil && last.fits(o) && !o.Due.IsZero() && !last.AsOf.Before(o.Due) {
			result = Result{AsOf: last.AsOf, Skipped: true}
			return nil
		}
		result, err = writeAfter(ctx, o, last)
		if errors.Is(err, errStale) && last != nil {
			o.Logger.Info("all days of the tables are read again", "why", err)
			result, err = writeAfter(ctx, o, nil)
		}
		return err
	})
	return result, err
}

// run is one attempt to write the tables.
type run struct {
	Options
	last   *manifest        // nil: the whole history is read
	sizes  map[string]int64 // of the files in the destination, by path
	pacer  cpushare.Pacer
	zone   *time.Location
	centre *protocol.TableCentre

	conversations, states *spool
	next                  manifest
	result                Result
}

// writeAfter writes what has changed since the run of a manifest, or everything without one. Errors: also errStale.
func writeAfter(ctx context.Context, o Options, last *manifest) (_ Result, err error) {
	r := &run{
		Options: o, last: last, pacer: o.CPU.NewPacer(),
		conversations: newSpool(o.TempDir), states: newSpool(o.TempDir),
	}
	defer func() { err = errors.Join(err, r.conversations.close(), r.states.close()) }()
	if r.sizes, err = listFiles(ctx, o.To); err != nil {
		return r.result, err
	}
	page, err := r.firstPage(ctx)
	if err != nil {
		return r.result, err
	}
	record := protocol.RecordTables{Path: o.Path}
	if record.ID, err = claim(ctx, o, page.Centre.ID); err != nil {
		return r.result, err
	}
	if err := recordTables(ctx, o, record); err != nil {
		return r.result, err
	}
	record.AsOf = page.Centre.Now
	if err := r.download(ctx, page); err != nil {
		return r.result, err
	}
	if err := r.writeFiles(ctx); err != nil {
		return r.result, err
	}
	// A manifest ends the schedule's attempts for the day, so the receipts are settled before it is written.
	if err := recordTables(ctx, o, record); err != nil {
		return r.result, err
	}
	return r.result, writeJSON(ctx, o.To, manifestPath, r.next)
}

// firstPage begins an export, and checks that it can continue the files.
func (r *run) firstPage(ctx context.Context) (*protocol.ExportTablesOK, error) {
	request := protocol.ExportTables{Personal: r.Personal}
	if r.last != nil {
		if err := r.last.check(r.Options, r.sizes); err != nil {
			return nil, err
		}
		request.Cursor, request.StatesSince = r.last.Cursor, r.last.statesSince().UnixMilli()
	}
	page, err := exportTables(ctx, r.Options, request)
	if err != nil {
		return nil, err
	}
	if r.zone, err = zone.Find(page.Centre.Zone); err != nil {
		return nil, fmt.Errorf("the time zone of the centre: %w", err)
	}
	if r.last != nil && r.last.Zone != page.Centre.Zone {
		return nil, fmt.Errorf("%w: the time zone has changed", errStale)
	}
	r.result.AsOf = time.UnixMilli(page.Centre.Now).UTC()
	r.next = manifest{
		Layout: layout, Format: r.Format, Personal: r.Personal, Zone: page.Centre.Zone, AsOf: r.result.AsOf,
	}
	return page, nil
}

// download sorts the rows of a page and of all that follow it by day.
func (r *run) download(ctx context.Context, page *protocol.ExportTablesOK) (err error) {
	for {
		if page.Expired {
			return fmt.Errorf("%w: the centre does not have the changes since the last run", errStale)
		}
		if err := r.addRows(page); err != nil {
			return fmt.Errorf("keep rows in a temporary file: %w", err)
		}
		r.Progress(r.result)
		if page.Next == "" {
			break
		}
		if err := r.pacer.Yield(ctx); err != nil {
			return err
		}
		if page, err = exportTables(ctx, r.Options, protocol.ExportTables{After: page.Next}); err != nil {
			return err
		}
	}
	r.centre = page.Centre // that of the last page has what was created meanwhile
	r.next.Cursor, r.next.Names, r.next.Attributes = page.Cursor, r.centre.Names, r.centre.Attributes
	return nil
}

func (r *run) addRows(page *protocol.ExportTablesOK) error {
	r.result.Conversations += len(page.Conversations)
	r.result.States += len(page.States)
	for _, c := range page.Conversations {
		if err := r.conversations.add(dayOf(c.StartedAt, r.zone), c.ID, c); err != nil {
			return err
		}
	}
	for _, whole := range page.States {
		for _, s := range splitByDay(whole, r.zone) {
			if err := r.states.add(dayOf(s.From, r.zone), fmt.Sprintf("%s %020d", s.Agent, s.From), s); err != nil {
				return err
			}
		}
	}
	return nil
}
