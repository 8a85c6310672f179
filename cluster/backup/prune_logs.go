package backup

import (
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"parley/internal/objectstore"
)

// abandonedAfter is how long a log stays that has no backup and that the cluster does not know. Another cluster with the same id may be
// writing it, and its first backup may still be to come.
const abandonedAfter = 24 * time.Hour

// LogRegister is what a cluster knows of its stored logs.
type LogRegister struct {
	Open map[LogName]bool // has all known logs; true for one that a shipper writes or may continue

	// Trimmed is called when the log has nothing left that was written before from, and Removed when nothing of it is left.
	Trimmed func(l LogName, from time.Time) error
	Removed func(l LogName) error
}

// LogFolder returns the folder of a log in its destination.
func LogFolder(l LogName) string { return l.folder() }

// logPruning is the part of one call of Prune that concerns the stored logs.
type logPruning struct {
	lock       *Lock
	register   *LogRegister
	logs       []LogName          // those of the cluster that are stored or known
	anchors    map[string]*Anchor // by backup
	unreadable map[string]error   // by backup
	bases      map[LogName]string // the newest backup that each log continues
}

// readLogs finds the logs of the cluster, and the anchors of the backups, which are sorted by name.
func (l *Lock) readLogs(ctx context.Context, r Retention, backups []Entry) (*logPruning, error) {
	p := &logPruning{lock: l, register: r.Logs, anchors: map[string]*Anchor{}, unreadable: map[string]error{}, bases: map[LogName]string{}}
	if r.Logs == nil {
		return p, nil
	}
	logs, err := storedLogs(ctx, l.d)
	if err != nil {
		return nil, err
	}
	for log := range r.Logs.Open { // an interrupted call may have removed one without reporting it
		logs = append(logs, log)
	}
	slices.Sort(logs)
	p.logs = slices.DeleteFunc(slices.Compact(logs), func(log LogName) bool {
		return log.number() <= 0 || !strings.HasPrefix(r.Cluster, string(log[:8]))
	})
	for _, e := range backups {
		if len(p.logs) == 0 || e.State == Part || e.Manifest != nil && e.Manifest.Cluster != r.Cluster {
			continue
		}
		switch a, err := readAnchor(ctx, l.d, e.Name); {
		case errors.Is(err, ErrDamaged):
			p.unreadable[e.Name] = err
		case err != nil:
			return nil, err
		case a != nil:
			p.anchors[e.Name] = a
			if e.State == Whole && IsNameOf(e.Name, r.Cluster) {
				p.bases[a.Log] = e.Name
			}
		}
	}
	return p, nil
}

// isBase reports whether the backup is the newest that an open log continues. It stays even if backups made by hand have taken all
// places, because nothing that the shipper writes could be restored without it.
func (p *logPruning) isBase(backup string) bool {
	a := p.anchors[backup]
	return a != nil && p.register.Open[a.Log] && p.bases[a.Log] == backup
}

// prune removes what none of the backups needs. It removes nothing if it cannot tell what one of them needs.
func (p *logPruning) prune(ctx context.Context, kept []Entry) error {
	needed := map[LogName]uint64{} // the first segment
	for _, e := range kept {
		if err := p.unreadable[e.Name]; err != nil {
			return fmt.Errorf("backup: no stored log is pruned until %s is readable or removed: %w", e.Name, err)
		}
		if a := p.anchors[e.Name]; a != nil && (needed[a.Log] == 0 || a.Segment < needed[a.Log]) {
			needed[a.Log] = a.Segment
		}
	}
	for _, log := range p.logs {
		if err := p.pruneLog(ctx, log, needed[log]); err != nil {
			return err
		}
	}
	return nil
}

// pruneLog removes the segments of a log before the first that is needed, or the whole log if that is 0.
func (p *logPruning) pruneLog(ctx context.Context, log LogName, needed uint64) error {
	open, known := p.register.Open[log]
	if open && needed == 0 || !known && needed > 0 { // its first backup is still to come, or its backups are another cluster's
		return nil
	}
	folders, err := subfolders(ctx, p.lock.d, log.folder())
	if err != nil {
		return err
	}
	newest, err := newestSegment(ctx, p.lock.d, log, folders)
	if err != nil {
		return err
	}
	switch {
	case needed > 0:
		return p.trim(ctx, log, folders, min(needed, newest.seq)) // a shipper continues from the head of the newest
	case !known && (newest.seq == 0 || p.lock.lease.Now().Sub(newest.at) < abandonedAfter):
		return nil
	}
	for _, folder := range folders {
		if err := p.removeIn(ctx, log, folder, func(string) bool { return true }); err != nil {
			return err
		}
	}
	return p.register.Removed(log)
}

// trim removes the segments before first, with their attachments and temporary files. It lists only the folders that may have some.
// The last of these segments goes last, because its name tells the next call what to report if this one is interrupted.
func (p *logPruning) trim(ctx context.Context, log LogName, folders []string, first uint64) error {
	var last []segmentName // two nodes may each have written one
	for _, folder := range folders {
		if folder > path.Base(log.folderOf(first)) {
			break
		}
		err := p.removeIn(ctx, log, folder, func(key string) bool {
			name := path.Base(key)
			if seq, err := strconv.ParseUint(name[:max(0, strings.IndexAny(name, "-."))], 10, 64); err != nil || seq >= first {
				return false
			}
			s, ok := parseSegment(log, key)
			if ok && s.seq == first-1 {
				last = append(last, s)
				return false
			}
			return true
		})
		if err != nil {
			return err
		}
	}
	if len(last) == 0 {
		return nil
	}
	slices.SortFunc(last, func(a, b segmentName) int { return b.at.Compare(a.at) })
	for _, s := range last {
		if err := p.lock.remove(ctx, s.key(log)); err != nil {
			return err
		}
	}
	return p.register.Trimmed(log, last[len(last)-1].at) // the segments that stay have what followed that cut
}

// removeIn removes the unwanted objects in one of the folders of a log.
func (p *logPruning) removeIn(ctx context.Context, log LogName, folder string, unwanted func(key string) bool) error {
	var keys []string
	err := p.lock.d.Walk(ctx, log.folder()+"/"+folder, func(o objectstore.Object) {
		if unwanted(o.Key) {
			keys = append(keys, o.Key)
		}
	})
	if err != nil {
		return err
	}
	return each(ctx, len(keys), func(ctx context.Context, i int) error { return p.lock.remove(ctx, keys[i]) })
}
