package main

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"

	"github.com/prometheus/client_golang/prometheus"

	"parley/actors/entityactor"
	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/index/audit"
	"parley/index/list"
	"parley/index/report"
	"parley/index/search"
)

// consumers are added to the feed of a node.
var consumers = []func(*node) error{
	func(n *node) error { return n.feed.AddIndex(n.conversations) },
	func(n *node) error { return n.feed.AddIndex(n.reports) },
	func(n *node) error { return n.feed.AddIndex(n.texts) },
	func(n *node) error { return n.feed.AddIndex(n.audit) },
}

// openFeed opens the event feed with all its consumers. It follows the log from its first entry.
func (n *node) openFeed(registry prometheus.Registerer) (err error) {
	n.feed, err = feed.New(feed.Options{
		Log: n.replicas, HeadSeq: entityactor.HeadSeq, Now: wallClock, Logger: n.log, Registerer: registry,
		ClusterVersion: n.clusterVersion, Lag: n.furthestLag,
	})
	for _, add := range consumers {
		if err == nil {
			err = add(n)
		}
	}
	return err
}

// openIndexes opens the indexes, which are stored beside the log that they are derived from.
func (n *node) openIndexes(log *journal.Store) (err error) {
	dir := func(name string) string { return filepath.Join(n.conf.Data, journal.IndexName, name) }
	source, config := fmt.Sprintf("%s %v", log.NodeID(), log.Lineage()), func() *centre.Config { return n.actors.Config() }
	catchUp := func(name string) func(context.Context) []uint16 {
		return func(ctx context.Context) []uint16 { return n.feed.CatchUp(ctx, name) }
	}
	n.conversations, err = list.Open(list.Options{
		Dir: dir(list.Name), Log: source, Now: wallClock, Logger: n.log, Config: config, ClusterVersion: n.clusterVersion, CatchUp: catchUp(list.Name),
	})
	if err != nil {
		return err
	}
	n.reports, err = report.Open(report.Options{
		Dir: dir(report.Name), Log: source, Logger: n.log, Config: config, ClusterVersion: n.clusterVersion, CatchUp: catchUp(report.Name),
	})
	if err != nil {
		return errors.Join(err, n.conversations.Close())
	}
	n.texts, err = search.Open(search.Options{
		Dir: dir(search.Name), Log: source, Now: wallClock, Logger: n.log, Config: config, Restart: func() { n.feed.Restart(search.Name) },
		Events: func(shard uint16, e id.Ref, fromSeq uint64, limit int) ([]journal.Event, error) {
			return n.replicas.Events(shard, e, fromSeq, limit)
		},
	})
	if err != nil {
		return errors.Join(err, n.conversations.Close(), n.reports.Close())
	}
	n.audit, err = audit.Open(audit.Options{Dir: dir(audit.Name), Log: source, Logger: n.log, ClusterVersion: n.clusterVersion, CatchUp: catchUp(audit.Name)})
	if err != nil {
		return errors.Join(err, n.conversations.Close(), n.reports.Close(), n.texts.Close())
	}
	return nil
}

// closeIndexes writes what the indexes have not written.
func (n *node) closeIndexes() error {
	return errors.Join(n.conversations.Close(), n.reports.Close(), n.texts.Close(), n.audit.Close())
}

// furthestLag returns how many entries the furthest replica of the shards led here lacks.
func (n *node) furthestLag(shard uint16) (most uint64) {
	p, _ := n.replicas.Progress(shard)
	for _, r := range p.Replicas {
		most = max(most, r.Lag)
	}
	return most
}
