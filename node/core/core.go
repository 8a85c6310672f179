// Package core assembles the part of a node that has no sockets: the actors and the indexes on a log, and what they exchange with other
// nodes. It does not import the gateway, so the tests of the gateway's packages can use it. See ../DESIGN.md.
package core

import (
	"context"
	"errors"

	"parley/actors/actornode"
	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/id"
	"parley/engine/msg/era"
	"parley/index/audit"
	"parley/index/list"
	"parley/index/report"
	"parley/index/search"
	"parley/privacy"
)

// Host is the log of a node. It is implemented by replica.Host, and by journaltest.Host for tests without Raft.
type Host interface {
	actornode.Journal
	feed.Log
	ClusterID() id.ID
	Lineage() journal.Lineage
	Start() error
	Close() error
}

// Options configures a Core.
type Options struct {
	// Actors configures the actors. Indexes and feed use the same clock, logger, registerer and cluster version.
	Actors actornode.Options
	// NewHost returns the log, not yet started, with the watcher of the actors.
	NewHost func(journal.Watcher) (Host, error)
	// Indexes is nil for a node without indexes and without a feed.
	Indexes *Indexes
	// Purged is as in privacy.Options.
	Purged func(context.Context) (done, waiting []*era.Node, err error)
}

// Core is the actors and indexes of one node, on its log.
type Core struct {
	Actors  *actornode.Node
	Eraser  *privacy.Eraser
	Feed    *feed.Feed  // nil without indexes
	List    *list.Index // nil without indexes
	reports *report.Index
	audit   *audit.Index
	Search  *search.Index // nil without indexes

	host    Host
	indexes []storedIndex
	targets *targetReview
}

// New opens indexes, actors, log and feed. Nothing is applied or proposed before Start. The Core owns the host that NewHost has returned, and
// closes it after an error too.
func New(o Options) (*Core, error) {
	c := &Core{targets: newTargetReview()}
	var err error
	if o.Indexes != nil {
		if err := c.openIndexes(o.Indexes, &o.Actors); err != nil {
			return nil, errors.Join(err, c.closeIndexes())
		}
	}
	c.Eraser = privacy.New(privacy.Options{
		Now: o.Actors.Now, Logger: o.Actors.Logger, List: c.List.Query, Searchable: c.Search != nil,
		Purged: o.Purged, CPU: o.Actors.QueryCPU,
	})
	o.Actors.Handlers = append(c.Eraser.Handlers(), o.Actors.Handlers...)
	if c.Actors, err = actornode.New(o.Actors); err != nil {
		return nil, errors.Join(err, c.closeIndexes())
	}
	c.Eraser.Use(c.Actors)
	if c.host, err = o.NewHost(c.watcher()); err != nil {
		return nil, errors.Join(err, c.closeIndexes())
	}
	c.Actors.Start(c.host)
	if o.Indexes != nil {
		if err := c.openFeed(o.Indexes, &o.Actors); err != nil {
			return nil, errors.Join(err, c.Close())
		}
	}
	return c, nil
}

// watcher returns the watcher of the actors. It also has the targets reviewed when the node begins to lead a shard,
// because the previous leader may not have finished its review.
func (c *Core) watcher() journal.Watcher {
	w := c.Actors.Watcher()
	lead := w.Lead
	w.Lead = func(l journal.Leadership) {
		lead(l)
		if l.Open {
			c.targets.request()
		}
	}
	return w
}

// Start starts the log and the feed. Actors.Ready waits until every shard has a leader.
func (c *Core) Start() error {
	if err := c.host.Start(); err != nil {
		return err
	}
	if c.Feed != nil {
		c.Feed.Start()
		c.targets.start(c.Actors, c.List)
	}
	return nil
}

// Shutdown is like Close, but first refuses new commands and waits until those under way are answered, or until ctx ends.
func (c *Core) Shutdown(ctx context.Context) error {
	c.closeFeed()
	return errors.Join(c.Actors.Drain(ctx), c.close())
}

// Close stops the feed and the actors. It closes the log last, so that everything acknowledged is on disk.
func (c *Core) Close() error {
	c.closeFeed()
	return c.close()
}

func (c *Core) closeFeed() {
	c.targets.stop() // it waits for the feed
	if c.Feed != nil {
		c.Feed.Close()
	}
}

func (c *Core) close() error {
	c.Actors.Stop()
	return errors.Join(c.closeIndexes(), c.host.Close())
}

// closeIndexes writes what the indexes have not written.
func (c *Core) closeIndexes() (err error) {
	for _, i := range c.indexes {
		err = errors.Join(err, i.Close())
	}
	return err
}
