package core

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/fnv"
	"log/slog"
	"path/filepath"

	"github.com/cockroachdb/pebble/v2/vfs"
	"golang.org/x/sync/errgroup"

	"parley/actors"
	"parley/actors/actornode"
	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/facts"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/markup"
	"parley/engine/msg/stm"
	"parley/index"
	"parley/index/audit"
	"parley/index/eventstream"
	factsindex "parley/index/facts"
	"parley/index/list"
	"parley/index/report"
	"parley/index/search"
)

// Indexes configures the indexes of a node.
type Indexes struct {
	Dir string // contains a folder for each index
	FS  vfs.FS // nil: the machine's file system. With any other, the search index is kept in memory
	Log string // names the log that the indexes are derived from; indexes of another log are rebuilt

	Lag       func(shard uint16) uint64 // as in feed.Options
	ListCache int64                     // as Cache in list.Options
}

// storedIndex is a consumer of the feed that has a store.
type storedIndex interface {
	feed.Index
	Close() error
}

// openIndexes opens the indexes and adds them to the options of the actors, which answer queries from them.
func (c *Core) openIndexes(o *Indexes, a *actornode.Options) error {
	dir := func(name string) string { return filepath.Join(o.Dir, name) }
	config := func() *centre.Config { return c.Actors.Config() }
	catchUp := func(name string) func(context.Context) []uint16 {
		return func(ctx context.Context) []uint16 { return c.Feed.CatchUp(ctx, name) }
	}
	events := func(shard uint16, e id.Ref, fromSeq uint64, limit int) ([]journal.Event, error) {
		return c.host.Events(shard, e, fromSeq, limit)
	}
	shards := func() uint16 { return c.host.Shards() }
	add := func(i storedIndex, queries ...actors.QueryHandler) {
		c.indexes, a.Queries = append(c.indexes, i), append(a.Queries, queries...)
	}
	var instance uint64
	if err := binary.Read(a.Rand, binary.BigEndian, &instance); err != nil {
		return err
	}
	// After a crash each index replays and flushes its write-ahead log, so they open at the same time.
	var opening errgroup.Group
	var auditLog *audit.Index
	openIndex(&opening, &c.List, list.Open, list.Options{
		Dir: dir(list.Name), FS: o.FS, Log: o.Log, Now: a.Now, Logger: a.Logger, Config: config, ClusterVersion: a.ClusterVersion, CatchUp: catchUp(list.Name),
		Cache: o.ListCache, Instance: instance | 1, Events: events,
	})
	openIndex(&opening, &c.reports, report.Open, report.Options{
		Dir: dir(report.Name), FS: o.FS, Log: o.Log, Logger: a.Logger, Config: config, ClusterVersion: a.ClusterVersion, CatchUp: catchUp(report.Name),
		Now: a.Now, Events: events,
	})
	texts := search.Options{
		Log: o.Log, Now: a.Now, Logger: a.Logger, Config: config, Restart: func() { c.Feed.Restart(search.Name) },
		Events: events, CatchUp: catchUp(search.Name), Plain: markup.Plain, CPU: a.QueryCPU,
	}
	if o.FS == nil {
		texts.Dir = dir(search.Name)
	}
	openIndex(&opening, &c.Search, search.Open, texts)
	openIndex(&opening, &auditLog, audit.Open, audit.Options{
		Dir: dir(audit.Name), FS: o.FS, Log: o.Log, Logger: a.Logger, ClusterVersion: a.ClusterVersion, CatchUp: catchUp(audit.Name),
		Events: events, Shards: shards,
	})
	err := opening.Wait()

	// After an error, the caller closes those that were added.
	if c.List != nil {
		add(c.List, index.List.Handler(c.List.Query), index.Changes.Handler(c.List.Changes))
	}
	if c.reports != nil {
		add(c.reports, index.Report.Handler(c.reports.Report))
	}
	if c.Search != nil {
		add(c.Search, index.Search.Handler(c.Search.Search), index.Questions.Handler(c.Search.Questions))
	}
	if auditLog != nil {
		add(auditLog, index.Audit.Handler(auditLog.Audit), index.States.Handler(auditLog.States))
	}
	if err != nil {
		return err
	}
	c.audit = auditLog
	a.ListsOpen = func(contact id.ID) bool { return c.List.HasOpen(contact, shards()) }

	logger := cmp.Or(a.Logger, slog.New(slog.DiscardHandler))
	a.Queries = append(a.Queries, index.Stream.Handler(func(ctx context.Context, q *stm.Query) (*stm.Answer, error) {
		return (&eventstream.Source{Log: c.host, Feed: c.Feed, Logger: logger, Origin: c.Origin()}).Answer(ctx, q)
	}), index.Scan.Handler(c.scan), index.Facts.Handler(c.facts))
	return nil
}

// openIndex opens an index on a goroutine of the group. After an error, *into is nil. An index that finds damage
// while it opens has removed its store, so there is a second attempt.
func openIndex[I, O any](g *errgroup.Group, into **I, open func(O) (*I, error), options O) {
	g.Go(func() (err error) {
		*into, err = open(options)
		if err != nil {
			*into, err = open(options)
		}
		return err
	})
}

// AwaitDamage waits until damage is found in an index that is rebuilt only when it is opened again, and returns its name.
// It returns "" when ctx ends. The search index rebuilds itself. The Core must have indexes.
func (c *Core) AwaitDamage(ctx context.Context) string {
	select {
	case <-c.List.Damaged():
		return list.Name
	case <-c.reports.Damaged():
		return report.Name
	case <-c.audit.Damaged():
		return audit.Name
	case <-ctx.Done():
		return ""
	}
}

// facts answers index.Facts.
func (c *Core) facts(ctx context.Context, q *facts.Query) (*facts.Answer, error) {
	return (&factsindex.Source{Log: c.host, Feed: c.Feed, Origin: c.Origin()}).Answer(ctx, q)
}

// scan answers index.Scan.
func (c *Core) scan(_ context.Context, q *listing.Scan) (*listing.Scanned, error) {
	page := &listing.Scanned{Shards: q.Shards}
	for _, shard := range q.Shards {
		v, err := c.host.View(uint16(shard))
		if err != nil {
			return nil, err
		}
		ids, err := v.IDs(id.Kind(q.Kind), id.FromBytes(q.After), int(q.Limit))
		if err := errors.Join(err, v.Close()); err != nil {
			return nil, err
		}
		page.Ids = append(page.Ids, id.ListBytes(ids)...)
	}
	return listing.MergeScanned(q, page), nil
}

// Origin is eventstream.Source.Origin, and the epoch of a hello. The pause is part of it, because restores up to 0.6.0
// have drawn no lineage.
func (c *Core) Origin() uint64 {
	h := fnv.New64a()
	_, _ = fmt.Fprint(h, c.host.ClusterID(), c.host.Lineage(), c.Actors.Config().Settings.GetPause().GetSince()) // a hash has no errors
	return h.Sum64()
}

// hasWebhooks reports whether events may have to be sent again. That is assumed while the configuration is not known.
func (c *Core) hasWebhooks() bool {
	config := c.Actors.Config()
	return config.Version == 0 || len(config.IntegrationsOf(id.Webhook)) > 0
}

// openFeed opens the event feed with all its consumers. It follows the log from its first entry.
func (c *Core) openFeed(o *Indexes, a *actornode.Options) (err error) {
	c.Feed, err = feed.New(feed.Options{
		Log: c.host, Now: a.Now, Logger: a.Logger, Registerer: a.Registerer,
		ClusterVersion: a.ClusterVersion, Lag: o.Lag, HasReaders: c.hasWebhooks, RebuildFirst: list.Name,
	})
	if err != nil {
		return err
	}
	for _, i := range c.indexes {
		err = errors.Join(err, c.Feed.AddIndex(i))
	}
	return err
}

// IndexesPurged reports whether the files of the indexes contain no text that is erased in this node's replicas. It waits for the
// indexes until ctx ends.
func (c *Core) IndexesPurged(ctx context.Context) bool {
	behind := 0
	for _, name := range []string{list.Name, search.Name, report.Name} {
		behind += len(c.Feed.CatchUp(ctx, name))
	}
	return behind == 0 && !c.List.Erasing() && !c.Search.Erasing() && !c.reports.Erasing()
}
