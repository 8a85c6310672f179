package node

import (
	"context"
	"errors"
	"slices"
	"time"

	"parley/cluster/backup"
	"parley/engine/msg/era"
	"parley/internal/backoff"
	"parley/node/admin"
)

// beginLog enters a log in the register before the shipper writes to it, and closes the others.
func (s *backupSchedule) beginLog(ctx context.Context, log backup.LogName, since time.Time) error {
	if err := s.client.OpenLog(ctx, s.opts.To, log, since); err != nil {
		return err
	}
	if leader, _ := s.node.replicas.Leader(0); leader != s.node.replicas.NodeID() { // it must not close the log of its successor
		return errors.New("this node no longer leads shard 0")
	}
	return s.client.CloseLogs(ctx, log, s.node.opts.Now())
}

// closeLogs closes the logs that no shipper continues: after backup.continuous was switched off, and in a restored cluster. It looks once
// in each term in which this node leads shard 0, until ctx ends.
func (n *Node) closeLogs(ctx context.Context, client admin.Client) {
	for done := uint64(0); backoff.Sleep(ctx, backupPoll.interval); {
		leader, term := n.replicas.Leader(0)
		if leader != n.replicas.NodeID() || term == done || n.conf.Backup.Continuous && !n.Paused() {
			continue
		}
		head, err := n.registerHead(ctx)
		if slices.ContainsFunc(head.GetBackups(), func(b *era.Backup) bool { return b.Log && b.Until == 0 }) {
			err = client.CloseLogs(ctx, "", n.opts.Now())
		}
		if err == nil {
			done = term
		}
	}
}
