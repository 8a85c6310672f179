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
	if !s.checked.Load() {
		if err := s.opts.Recipients.Check(ctx, s.opts.To); err != nil {
			return err
		}
		s.checked.Store(true)
	}
	s.begun.Lock()
	defer s.begun.Unlock()
	s.begun.log, s.begun.since = log, since
	return s.recordLog(ctx)
}

// keepLogOpen repeats beginLog if the register does not have the shipper's log as the only open one. The request of a deposed leader
// may have arrived late.
func (s *backupSchedule) keepLogOpen(ctx context.Context) error {
	s.begun.Lock()
	defer s.begun.Unlock()
	head, err := s.node.registerHead(ctx)
	if err != nil || s.shipper.Anchor() == nil || slices.Equal(openLogs(head), []backup.LogName{s.begun.log}) {
		return nil // the register is unavailable only while its shard has no leader
	}
	return s.recordLog(ctx)
}

func openLogs(head *era.Head) (open []backup.LogName) {
	for _, b := range head.GetBackups() {
		if b.Log && b.Until == 0 {
			open = append(open, backup.LogName(b.Name))
		}
	}
	return open
}

// recordLog opens the log that was begun last, and closes the others. The caller holds s.begun.
func (s *backupSchedule) recordLog(ctx context.Context) error {
	if err := s.client.OpenLog(ctx, s.opts.To, s.begun.log, s.begun.since); err != nil {
		return err
	}
	if leader, _ := s.node.replicas.Leader(0); leader != s.node.replicas.NodeID() { // it must not close the log of its successor
		return errors.New("this node no longer leads shard 0")
	}
	return s.client.CloseLogs(ctx, s.begun.log, s.node.opts.Now())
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
		if len(openLogs(head)) > 0 {
			err = client.CloseLogs(ctx, "", n.opts.Now())
		}
		if err == nil {
			done = term
		}
	}
}
