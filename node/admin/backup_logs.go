package admin

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"time"

	"parley/cluster/backup"
)

// BackupsAndLogs returns the backups and the stored logs that the cluster knows.
func (c Client) BackupsAndLogs(ctx context.Context) (known []BackupRecord, err error) {
	err = c.Call(ctx, http.MethodGet, "/backups?logs", nil, &known)
	return known, err
}

func (c Client) logs(ctx context.Context) ([]BackupRecord, error) {
	known, err := c.BackupsAndLogs(ctx)
	return slices.DeleteFunc(known, func(b BackupRecord) bool { return !b.Log }), err
}

// OpenLog records that a log is being written, so that receipts of erasures name it. The log has what was written from since on. A known
// log keeps its record, so a change of the leader writes nothing.
func (c Client) OpenLog(ctx context.Context, d backup.Destination, log backup.LogName, since time.Time) error {
	known, err := c.logs(ctx)
	if err != nil {
		return err
	}
	b := newRecord(d, backup.LogFolder(log), since)
	b.Name, b.Log = string(log), true
	if i := slices.IndexFunc(known, func(old BackupRecord) bool { return old.Name == b.Name }); i >= 0 {
		if b.At = known[i].At; known[i].In(d) {
			b.Path = known[i].Path // it may have the name of another host
		}
	}
	return c.record(ctx, b)
}

// CloseLogs records that no log but except, which may be empty, gets anything that is written after now. Receipts do not list a closed log
// for later data, and pruning removes it with the last backup that it continues.
func (c Client) CloseLogs(ctx context.Context, except backup.LogName, now time.Time) error {
	known, err := c.logs(ctx)
	for _, b := range known {
		if err == nil && b.Until.IsZero() && b.Name != string(except) {
			b.Until = now
			err = c.record(ctx, b)
		}
	}
	return err
}

// logRegister returns the logs of the cluster for pruning a destination.
func (c Client) logRegister(ctx context.Context, d backup.Destination) (*backup.LogRegister, error) {
	known, err := c.logs(ctx)
	if err != nil {
		return nil, err
	}
	// report reads the record again, because the log may have been closed meanwhile. It ignores a log that the cluster knows in another
	// place, from which it was copied here.
	report := func(log backup.LogName, change func(BackupRecord) error) error {
		known, err := c.logs(ctx)
		if i := slices.IndexFunc(known, func(b BackupRecord) bool { return b.Name == string(log) && b.In(d) }); i >= 0 {
			err = change(known[i])
		}
		if err != nil {
			return fmt.Errorf("report the log %s as pruned: %w", log, err)
		}
		return nil
	}
	r := &backup.LogRegister{
		Open: map[backup.LogName]bool{},
		Trimmed: func(log backup.LogName, from time.Time) error {
			return report(log, func(b BackupRecord) error {
				if from.After(b.At) {
					b.At = from
				}
				return c.record(ctx, b)
			})
		},
		Removed: func(log backup.LogName) error {
			return report(log, func(b BackupRecord) error { return c.Forget(ctx, b.Name) })
		},
	}
	for _, b := range known {
		r.Open[backup.LogName(b.Name)] = b.Until.IsZero()
	}
	return r, nil
}
