package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"
	"sync"
	"time"

	"parley/cluster/cut"
	"parley/cluster/journal"
	"parley/engine/id"
	"parley/internal/backoff"
)

// logWriter is the work of a Shipper in one term of shard 0.
type logWriter struct {
	*Shipper
	term  uint64
	queue cutQueue

	// Attachments that a segment lacks go to unread. retryFiles moves them to readable, from which the next cut takes them.
	unread, readable chan logFile

	// The last cut. Only takeCut uses these fields.
	end []journal.Position // nil: the next cut begins a new log
	at  time.Time

	// The last segment. Only store uses these fields.
	log LogName
	seq uint64
}

// logSource returns the beginning of the names of a cluster's logs.
func logSource(cluster id.ID, key [32]byte) string {
	return fmt.Sprintf("%.8s-%.4x", cluster, namer(key[:]).sum("parley log origin 1\n", nil))
}

func (o *ShipperOptions) source() string { return logSource(o.Host.ClusterID(), o.Host.ClusterKey()) }

// epoch is what must not change within a log: one key has to open all of it, a recovery changes the state without an entry, and two
// restores with the same keys write different entries under the same indexes.
func (o *ShipperOptions) epoch() [8]byte {
	key := o.Host.ClusterKey()
	return [8]byte(namer(key[:]).sum("parley log epoch 1\n", fmt.Appendf(nil, "%d %s", o.Origin(), strings.Join(o.Recipients.texts, " "))))
}

// resume finds out where the stored log ends.
func (s *Shipper) resume(ctx context.Context, term uint64) (*logWriter, error) {
	w := &logWriter{Shipper: s, term: term, queue: cutQueue{changed: make(chan struct{}, 1)}}
	w.unread, w.readable = make(chan logFile, maxUnreadFiles), make(chan logFile, maxUnreadFiles)
	var err error
	if w.log, err = lastLog(ctx, s.opts.To, s.opts.source()); w.log == "" {
		return w, err
	}
	last, head, err := lastSegment(ctx, s.opts.To, w.log)
	switch {
	case errors.Is(err, fs.ErrNotExist), errors.Is(err, errSegment), errors.Is(err, ErrNewer):
		s.opts.Logger.Warn("the stored log cannot be continued, so a new log and a full backup begin", "err", err)
		return w, nil
	case err != nil:
		return nil, err
	case head.epoch != s.opts.epoch():
		s.opts.Logger.Info("the recipients have changed or the cluster was restored or recovered, so a new log and a full backup begin")
		return w, nil
	}
	if err := s.opts.Begin(ctx, w.log, last.at); err != nil {
		return nil, err
	}
	w.end, w.at, w.seq = head.end, last.at, last.seq
	if err := w.resumeWantedBackup(ctx); err != nil {
		return nil, err
	}
	if n := s.note(); slices.Equal(n.Stored, w.end) && n.Current.After(w.at) { // the centre was idle under the last leader
		w.queue.add(queuedCut{since: w.at, at: n.Current, end: w.end})
		w.at = n.Current
	}
	s.setNext(Anchor{Log: w.log, Segment: w.seq + 1})
	s.stored(w.end, w.at)
	return w, nil
}

// lastSegment returns the newest segment of a log. Errors: fs.ErrNotExist, those of decodeHead, and those of the destination.
func lastSegment(ctx context.Context, d Destination, log LogName) (last segmentName, head segmentHead, err error) {
	folders, err := subfolders(ctx, d, log.folder())
	if err == nil {
		last, err = newestSegment(ctx, d, log, folders)
	}
	if err != nil || last.seq == 0 {
		return last, head, cmp.Or(err, fmt.Errorf("%s has no segment: %w", Location(d, log.folder()), fs.ErrNotExist))
	}
	data, err := d.Get(ctx, last.key(log))
	if err == nil {
		head, _, err = decodeHead(data)
	}
	if err != nil {
		return last, head, fmt.Errorf("%s: %w", Location(d, last.key(log)), err)
	}
	return last, head, nil
}

// takeCut adds a cut to the queue, unless that is full.
func (w *logWriter) takeCut(ctx context.Context) error {
	if w.queue.full() {
		return nil
	}
	c, err := w.readCut(ctx)
	if errors.Is(err, cut.ErrRolledBack) { // a new log would make the older state the latest one of the destination
		w.opts.RolledBack(w.at, err)
		return err
	}
	if errors.Is(err, cut.ErrGap) {
		w.opts.Logger.Warn("the continuous backup has a gap, so a new log and a full backup begin", "since", w.at, "err", err)
		w.end = nil
	}
	if err != nil {
		if w.opts.Now().Sub(w.at) > 2*maxLag && w.end != nil && ctx.Err() == nil {
			w.logCutFailure.Do(func() { w.opts.Logger.Warn("the continuous backup waits for the cluster", "err", err) })
		}
		return err
	}
	w.end, w.at = c.end, c.at
	if w.queue.add(c) {
		w.stored(w.note().Stored, c.at)
	}
	return nil
}

func (w *logWriter) readCut(ctx context.Context) (c queuedCut, err error) {
	taken, err := w.opts.Cutter.Take(ctx, w.end, w.note())
	if err != nil {
		return c, err
	}
	now := w.opts.Now().Add(time.Millisecond - 1).Truncate(time.Millisecond)
	c = queuedCut{since: now, at: now, end: taken.At, begins: w.end == nil}
	if c.begins {
		return c, nil
	}
	if c.runs, err = w.opts.Cutter.Read(ctx, w.end, taken, RetainBytes); err != nil {
		return c, err
	}
	if err := c.examine(); err != nil {
		return c, err
	}
	if now.After(w.at) && (!c.work || now.Sub(w.at) <= maxLag) {
		c.since = w.at
	} else if now.After(w.at) {
		w.reportGap(&c)
	}
	for range len(w.readable) {
		c.files, c.work = append(c.files, <-w.readable), true
	}
	return c, nil
}

// storeAll stores the cuts of the queue until it is closed, or the term or ctx ends. A segment is repeated unchanged, because a failed
// request may have arrived.
func (w *logWriter) storeAll(ctx context.Context) {
	ctx, cancel := context.WithCancel(ctx)
	var retrying sync.WaitGroup
	defer retrying.Wait()
	defer cancel()
	retrying.Go(func() { w.retryFiles(ctx) })
	for cuts := w.queue.next(ctx); len(cuts) > 0; cuts = w.queue.next(ctx) {
		s, err := w.newSegment(cuts)
		if err != nil {
			w.report(err)
			return
		}
		for failures, done := 0, make([]bool, len(s.files)); ; failures++ {
			if err = w.store(ctx, s, done, cuts[0].endsBusyGap); err == nil {
				break
			}
			if w.report(err); w.opts.Host.Term(0) != w.term || !backoff.Sleep(ctx, backoff.Delay(retryAfter, time.Second, failures)) {
				return
			}
		}
		if late := w.opts.Now().Sub(cuts[0].at); cuts[0].due() && late > 2*maxLag {
			w.logDelay.Do(func() {
				w.opts.Logger.Warn("the continuous backup has written changes late; the destination was slow or down", "late", late)
			})
		}
		next := Anchor{Log: w.log, Segment: w.seq + 1}
		w.setNext(next)
		if cuts[0].endsBusyGap { // a cut after a gap begins a segment
			w.wantBackup(next)
		}
		w.stored(s.end, cuts[len(cuts)-1].at)
		w.queue.drop(len(cuts))
	}
}

// newSegment moves on to the next segment, and names its attachments.
func (w *logWriter) newSegment(cuts []queuedCut) (*segment, error) {
	s := &segment{epoch: w.opts.epoch(), end: cuts[len(cuts)-1].end}
	seen := map[journal.FileRef]bool{}
	for _, c := range cuts {
		s.cuts = append(s.cuts, c.logCut)
		for _, f := range c.files {
			if !seen[f.ref] {
				seen[f.ref], s.files = true, append(s.files, f)
			}
		}
	}
	var random [4]byte
	_, err := io.ReadFull(w.opts.Rand, random[:])
	for n := 0; n < len(s.files) && err == nil; n++ {
		_, err = io.ReadFull(w.opts.Rand, s.files[n].name[:])
	}
	if err != nil {
		return nil, fmt.Errorf("backup: random bytes: %w", err)
	}
	if w.seq++; cuts[0].begins {
		w.log, w.seq = LogName(fmt.Sprintf("%s-%06d-%08x%x", w.opts.source(), w.log.number()+1, w.term, random)), 1
	}
	return s, nil
}

// store writes the attachments of a segment that are not done yet, and then the segment.
func (w *logWriter) store(ctx context.Context, s *segment, done []bool, endsBusyGap bool) error {
	name := segmentName{seq: w.seq, since: s.cuts[0].since, at: s.cuts[len(s.cuts)-1].at}
	if w.seq == 1 {
		if err := w.opts.Begin(ctx, w.log, name.since); err != nil {
			return err
		}
	}
	if err := each(ctx, len(s.files), func(ctx context.Context, n int) (err error) {
		if !done[n] {
			err = w.storeFile(ctx, &s.files[n])
			done[n] = err == nil
		}
		return err
	}); err != nil {
		return err
	}
	if endsBusyGap {
		if err := w.opts.To.Put(ctx, w.log.gapKey(w.seq), nil); err != nil {
			return err
		}
	}
	data, err := s.encode(w.opts.Recipients)
	if err != nil {
		return err
	}
	if w.opts.Host.Term(0) != w.term { // so at most one segment overlaps with those of the next leader
		return context.Canceled
	}
	return w.putSegment(ctx, name.key(w.log), data)
}

// Amazon advises to repeat a request of this size in bytes after this time.
const (
	smallSegment = 512 << 10
	repeatAfter  = 2 * time.Second
)

// putSegment writes a segment. A small one is sent a second time if the store hesitates, because one request that
// hangs would hold up the log for s3.timeout. The first request goes on, so a store that is always slow works too.
func (w *logWriter) putSegment(ctx context.Context, key string, data []byte) error {
	ctx, cancel := context.WithCancel(ctx)
	var second sync.WaitGroup
	var stored bool
	second.Go(func() {
		if len(data) <= smallSegment && backoff.Sleep(ctx, repeatAfter) && w.opts.To.Put(ctx, key, data) == nil {
			stored = true
			cancel()
		}
	})
	err := w.opts.To.Put(ctx, key, data)
	cancel()
	second.Wait()
	if stored {
		return nil
	}
	return err
}
