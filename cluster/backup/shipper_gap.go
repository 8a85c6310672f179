package backup

import (
	"context"
	"fmt"
	"time"

	"parley/cluster/journal"
	"parley/engine/event"
	"parley/internal/objectstore"
)

// gapBackupEvery is the shortest time between two backups that a node makes for gaps. An overloaded cluster has one
// gap after the other, and each backup adds to its load and makes backup.keep remove an older one.
const gapBackupEvery = time.Hour

// reportGap logs that the times between the last cut and c cannot be restored, although the log has their entries.
func (w *logWriter) reportGap(c *queuedCut) {
	log := w.opts.Logger.With("from", TimeText(w.at), "to", TimeText(c.at))

	// Each restart and each election leaves a gap with work at its ends. A full backup after it would only
	// make backup.keep remove an older one.
	c.endsBusyGap = hasEventBetween(c.runs, w.at.Add(maxLag), c.at.Add(-maxLag))
	if c.endsBusyGap {
		log.Warn("the continuous backup has a gap in the times that can be restored, so a full backup follows, at most one an hour; no change is lost")
	} else {
		log.Info("the continuous backup has a gap in the times that can be restored, with changes only at its ends")
	}
}

func hasEventBetween(runs []journal.Run, from, to time.Time) (found bool) {
	for _, run := range runs {
		_ = run.Batches(func(b *journal.Batch) { // queuedCut.examine has read them without an error
			for i := 0; i < len(b.Events) && !found; i++ {
				var e event.Envelope
				if e.UnmarshalVT(b.Events[i].Data) == nil {
					found = from.UnixMilli() < e.WrittenAt() && e.WrittenAt() < to.UnixMilli()
				}
			}
		})
	}
	return found
}

// gapKey returns the key of the empty object that marks a segment as the end of a busy gap. The mark is for the next
// leader, which may take over before the full backup is made.
func (l LogName) gapKey(seq uint64) string { return fmt.Sprintf("%s/%010d.gap", l.folderOf(seq), seq) }

// resumeWantedBackup asks for the backup that follows the last marked gap among the newest segments.
func (w *logWriter) resumeWantedBackup(ctx context.Context) error {
	marks := map[string]bool{}
	err := w.opts.To.Walk(ctx, w.log.folderOf(w.seq), func(o objectstore.Object) { marks[o.Key] = true })
	for seq := w.seq; seq > 0 && seq/folderSegments == w.seq/folderSegments; seq-- {
		if marks[w.log.gapKey(seq)] {
			w.wantBackup(Anchor{Log: w.log, Segment: seq + 1})
			break
		}
	}
	return err
}

// wantBackup makes NeedsBackup true until there is a backup with this anchor or a later one.
func (s *Shipper) wantBackup(from Anchor) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.mu.wanted = from
}

// lacksWantedBackup reports whether the backup that wantBackup has asked for is missing and due.
func (s *Shipper) lacksWantedBackup(ctx context.Context) (bool, error) {
	s.mu.Lock()
	wanted, log := s.mu.wanted, s.mu.next.Log
	early := s.opts.Now().Sub(s.mu.gapBackup).Abs() < gapBackupEvery
	s.mu.Unlock()
	if wanted.Log == "" || wanted.Log != log || early {
		return false, nil
	}
	made, err := newestAnchor(ctx, s.opts.To, log.Source(), func(a Anchor) bool {
		return a.Log == log && a.Segment >= wanted.Segment
	})
	if made == nil {
		return err == nil, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.mu.gapBackup = made.At
	if s.mu.wanted == wanted {
		s.mu.wanted = Anchor{}
	}
	return false, nil
}
