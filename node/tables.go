package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/engine/erasures"
	"parley/gateway/protocol"
	"parley/internal/backoff"
	"parley/internal/zone"
	"parley/node/admin"
	"parley/node/tables"
	"parley/service"
	"parley/service/archive"
)

var tablesPoll = polling{5 * time.Second, 90 * time.Second}

// tablesRetryAfter returns the pause after an attempt that has failed. A first run reads the whole history before it
// finds a destination full, so the pause grows with the attempt, up to an hour.
func tablesRetryAfter(failures int, took time.Duration) time.Duration {
	usual := backoff.Delay(tablesPoll.interval, tablesPoll.longestRetry, failures)
	return max(usual, min(4*took, time.Hour))
}

// tableSchedule writes the tables that the settings tables.* ask for. Like the schedule of backups, it runs on every
// node and acts on the one that leads shard 0. The manifest in the destination says whether another node has done a
// day's run.
type tableSchedule struct {
	node    *Node
	opts    tables.Options
	done    time.Time             // the latest due time that has had its run
	failure atomic.Pointer[error] // of the last attempt; nil after a success
}

// startTables starts the schedule, if there is one.
func (n *Node) startTables() error {
	conf := n.conf.Tables
	if conf.To == "" {
		return nil
	}
	fs := tables.GroupFS{FS: cmp.Or(n.opts.FS, vfs.Default)}
	to, err := admin.OpenDestination(conf.To, n.conf.S3, n.opts.Network, fs)
	if err != nil {
		return fmt.Errorf("tables.to: %w", err)
	}
	s := &tableSchedule{node: n, opts: tables.Options{
		Centre: localTables{n.app.Env}, To: to, Path: tables.PathOf(to),
		Format: conf.Format, Personal: conf.Personal,
		Now: n.opts.Now, Rand: n.opts.Rand, Logger: n.log, CPU: n.queries,
	}}
	if n.opts.FS == nil {
		s.opts.TempDir = n.conf.Data // a container may have no other folder that it can write
	}
	n.checks.Note("tables", s.note)
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { s.repeat(ctx) })
	n.stopTables = func() {
		cancel()
		running.Wait()
		to.Close()
	}
	return nil
}

// repeat writes the tables whenever they are due and this node acts, until ctx ends.
func (s *tableSchedule) repeat(ctx context.Context) {
	wait, failures := tablesPoll.interval, 0
	for backoff.Sleep(ctx, wait) {
		began := s.node.opts.Now()
		err := s.writeIfDue(ctx)
		switch {
		case err == nil || ctx.Err() != nil:
			wait, failures = tablesPoll.interval, 0
			s.failure.Store(nil)
		case errors.Is(err, tables.ErrLocked):
			wait = min(wait, tablesPoll.longestRetry)
			s.node.log.Info("the daily tables wait", "err", err)
		default:
			failures++
			wait = tablesRetryAfter(failures, s.node.opts.Now().Sub(began))
			s.node.log.Error("the daily tables cannot be written", "err", err, "retry_in", wait)
			s.failure.Store(&err)
		}
	}
}

func (s *tableSchedule) writeIfDue(ctx context.Context) error {
	n, o := s.node, s.opts
	o.Due = n.conf.Tables.LastDue(n.opts.Now().In(zone.OrUTC(n.actors.Config().Settings.GetZone())))
	if !n.runsSchedules() || o.Due.Equal(s.done) {
		return nil
	}
	if n.clusterVersion() < erasures.TablesSince {
		return fmt.Errorf("they need cluster version %d: upgrade all nodes, and run parley cluster raise-version",
			erasures.TablesSince)
	}
	result, err := tables.Write(ctx, o)
	if err != nil {
		return err
	}
	s.done = o.Due
	if result.Skipped {
		return nil
	}
	n.log.Info("the daily tables are written",
		"to", o.Path, "conversations", result.Conversations, "files", result.Written)
	if warning := tables.Warning(ctx, o.To); warning != "" {
		n.log.Warn("the daily tables need attention", "err", warning)
	}
	return nil
}

// note is the warning about a run that has failed. It ends when another node takes over the schedule.
func (s *tableSchedule) note() string {
	failure := s.failure.Load()
	if failure == nil || !s.node.runsSchedules() {
		return ""
	}
	return fmt.Sprintf("the daily tables cannot be written. The last attempt at %s ended with: %v", s.opts.To, *failure)
}

// localTables implements tables.Centre for the cluster itself, which needs no API key.
type localTables struct{ env *service.Env }

func (l localTables) Export(ctx context.Context, b protocol.ExportTables) (*protocol.ExportTablesOK, error) {
	return callLocally(ctx, l.env, archive.TablesPage, b)
}

func (l localTables) Lock(ctx context.Context, b protocol.LockTables) (*protocol.LockTablesOK, error) {
	return callLocally(ctx, l.env, archive.LockTables, b)
}

func (l localTables) Record(ctx context.Context, b protocol.RecordTables) error {
	_, err := callLocally(ctx, l.env, archive.RecordTables, b)
	return err
}

func callLocally[B, O any](
	ctx context.Context, env *service.Env,
	command func(context.Context, *service.Exec, *B) (*O, *protocol.Error), body B,
) (*O, error) {
	ctx, cancel := context.WithTimeout(ctx, service.QueryWithin)
	defer cancel()
	ok, refusal := command(ctx, &service.Exec{Env: env, Caller: &service.Caller{}}, &body)
	if refusal != nil {
		return nil, refusal
	}
	return ok, nil
}
