package backup

import (
	"cmp"
	"context"
	"errors"
	"io"
	"log/slog"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"parley/cluster/cut"
	"parley/cluster/journal"
	"parley/engine/id"
	"parley/internal/backoff"
)

// RetainBytes bounds the entries that a node keeps in memory while the destination does not take them.
const RetainBytes = 64 << 20

const (
	cutEvery    = 2 * time.Second
	maxLag      = 5 * time.Second        // a cut stands for the times until the next one, if that follows within this time
	retryAfter  = 200 * time.Millisecond // also how often a node looks whether it leads shard 0
	flushWithin = 3 * time.Second        // for the last cut of a node that stops
	beginWithin = 10 * time.Second       // how long a backup waits for the log that is to continue it
	checkEvery  = 30 * time.Second       // how often the log and its backup are looked for, because somebody may have removed them
)

// ShipperHost is what a Shipper needs of the replicas: replica.Host.
type ShipperHost interface {
	ClusterID() id.ID
	ClusterKey() [32]byte
	Term(shard uint16) uint64
	Positions() []journal.Position
	OpenFileContext(ctx context.Context, shard uint16, conv id.ID, hash [32]byte) (io.ReadSeekCloser, int64, error)
	FileNamed(shard uint16, ref journal.FileRef) (bool, error)
}

// Cutter finds consistent states, and the entries between them: cut.Cutter.
type Cutter interface {
	Take(ctx context.Context, prev []journal.Position, note cut.Note) (cut.Cut, error)
	Read(ctx context.Context, from []journal.Position, to cut.Cut, maxBytes int) ([]journal.Run, error)
}

// ShipperOptions configures a Shipper. All fields are needed except Recipients and Begin.
type ShipperOptions struct {
	Host       ShipperHost
	Cutter     Cutter
	To         Destination
	Recipients Recipients
	Active     func() bool   // nothing is written while it returns false
	Origin     func() uint64 // changes with each recovery and each restore
	Now        func() time.Time
	Rand       io.Reader
	Logger     *slog.Logger

	// Begin is called before the first segment of a log is written, and when this node continues a log. No entry that is still to be written
	// is older than since. It is called again after an error.
	Begin func(ctx context.Context, log LogName, since time.Time) error

	// RolledBack is called if the stored log has entries that the cluster lacks, as after older copies of its data
	// folders were put back. The log has the changes until the given time. Nothing is written to the destination then.
	RolledBack func(until time.Time, cause error)
}

// Shipper writes the logs of all shards to a destination while this node leads shard 0. See "Continuous backup" in DESIGN.md. Its methods
// are safe for concurrent use.
type Shipper struct {
	opts    ShipperOptions
	started time.Time

	compared    chan struct{} // see Compared
	setCompared func()

	logCutFailure, logStoreFailure, logDelay rate.Sometimes

	mu struct {
		sync.Mutex
		next       Anchor    // the segment that this node writes next; zero while it has no log
		backedUp   LogName   // a log that is known to continue a finished backup
		checked    time.Time // when that backup was last seen
		lost       time.Time // when such a backup was last found to be gone; zero: never
		wanted     Anchor    // the earliest anchor of the backup that has to follow a gap; zero: none has to
		gapBackup  time.Time // the time of the last such backup
		note       cut.Note  // what is stored, as this node or the last leader knew it
		restorable time.Time // the newest moment that can be restored, by this node's clock; zero: unknown
	}
}

// NewShipper returns a Shipper that is not running yet.
func NewShipper(o ShipperOptions) *Shipper {
	if o.Begin == nil {
		o.Begin = func(context.Context, LogName, time.Time) error { return nil }
	}
	s := &Shipper{opts: o, started: o.Now(), compared: make(chan struct{})}
	s.setCompared = sync.OnceFunc(func() { close(s.compared) })
	s.logCutFailure.Interval, s.logStoreFailure.Interval, s.logDelay.Interval = time.Minute, time.Minute, time.Minute
	return s
}

// Compared returns a channel that is closed when Run has tried for the first time to continue the stored log, or has
// found that this is not the task of this node. If that attempt calls RolledBack, it does so before.
func (s *Shipper) Compared() <-chan struct{} { return s.compared }

// Run writes the log whenever this node leads shard 0. When ctx ends it writes what is missing, for a few seconds at most.
func (s *Shipper) Run(ctx context.Context) {
	working, cancel := context.WithCancelCause(context.WithoutCancel(ctx))
	defer cancel(nil)
	defer context.AfterFunc(ctx, func() { time.AfterFunc(flushWithin, func() { cancel(context.DeadlineExceeded) }) })()
	var err error
	for failures := 0; ; {
		err = nil
		if term := s.opts.Host.Term(0); term != 0 && s.opts.Active() {
			err = s.lead(working, ctx.Done(), term)
		}
		s.setCompared()
		if failures++; err == nil {
			failures = 0
		}
		if ctx.Err() == nil {
			s.report(err)
		}
		if !backoff.Sleep(ctx, backoff.Delay(retryAfter, cutEvery, failures)) {
			break
		}
	}
	if err = cmp.Or(err, context.Cause(working)); err != nil {
		s.opts.Logger.Warn("the node stops before the continuous backup has its last changes; keep its data folder", "behind", s.Age().Round(time.Second).String(), "err", err)
	}
}

func (s *Shipper) report(err error) {
	if err != nil && !errors.Is(err, context.Canceled) {
		s.logStoreFailure.Do(func() {
			s.opts.Logger.Error("the continuous backup cannot be written; check the destination, and that all shards have a leader", "err", err)
		})
	}
}

// lead takes cuts and stores them until the term ends. What is not stored by then is left to the next leader.
func (s *Shipper) lead(ctx context.Context, stop <-chan struct{}, term uint64) error {
	w, err := s.resume(ctx, term)
	if err != nil {
		return err
	}
	defer s.setNext(Anchor{})
	ctx, cancel := context.WithCancel(ctx)
	var storing sync.WaitGroup
	storing.Go(func() { w.storeAll(ctx) })
	defer storing.Wait()
	defer cancel()
	for next := time.After(0); s.opts.Host.Term(0) == term && s.opts.Active(); {
		select {
		case <-stop:
			err := w.takeCut(ctx)
			w.queue.close()
			if storing.Wait(); s.opts.Host.Term(0) != term {
				return nil
			}
			return cmp.Or(err, s.checkBackup(ctx))
		case <-next:
		}
		if next = time.After(cutEvery); w.takeCut(ctx) != nil {
			next = time.After(retryAfter)
		}
		s.setCompared()
	}
	return nil
}

// checkBackup returns an error if the present log cannot be restored for lack of a backup.
func (s *Shipper) checkBackup(ctx context.Context) error {
	needed, err := s.lacksBase(ctx)
	if needed {
		return errors.New("backup: the log has no finished full backup")
	}
	return err
}

func (s *Shipper) setNext(a Anchor) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.mu.next = a
}

// stored records that the log has everything that was acknowledged until a time.
func (s *Shipper) stored(end []journal.Position, current time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.mu.note = cut.Note{Stored: end, Current: current}
	if s.mu.next.Log == s.mu.backedUp && s.mu.backedUp != "" {
		s.mu.restorable = current
	}
}

// note returns what the other nodes are told with the next cut.
func (s *Shipper) note() cut.Note {
	s.mu.Lock()
	defer s.mu.Unlock()
	n := s.mu.note
	if n.Age = 0; !s.mu.restorable.IsZero() {
		n.Age = max(1, s.opts.Now().Sub(s.mu.restorable))
	}
	return n
}

// Noted receives the note of the node that writes the log.
func (s *Shipper) Noted(n cut.Note) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.opts.Host.Term(0) != 0 {
		return
	}
	if s.mu.note = n; n.Age > 0 {
		s.mu.restorable = s.opts.Now().Add(-n.Age)
	}
}

// Age returns how old the newest moment is that can be restored. If the node has not learnt of one, it counts from its start.
func (s *Shipper) Age() time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.mu.restorable.IsZero() {
		return s.opts.Now().Sub(s.started)
	}
	return max(0, s.opts.Now().Sub(s.mu.restorable))
}

// Lost returns when this node last found that the destination had lost the log or its backup, or zero.
func (s *Shipper) Lost() time.Time {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.mu.lost
}

// Anchor returns the anchor, without its time, for a backup that begins after this call. It is nil while this node has no log.
func (s *Shipper) Anchor() *Anchor {
	s.mu.Lock()
	defer s.mu.Unlock()
	if a := s.mu.next; a.Log != "" {
		return &a
	}
	return nil
}

// NeedsBackup reports whether a full backup is needed, as after a gap. Errors: those of the destination.
func (s *Shipper) NeedsBackup(ctx context.Context) (bool, error) {
	needed, err := s.lacksBase(ctx)
	if needed || err != nil {
		return needed, err
	}
	return s.lacksWantedBackup(ctx)
}

// lacksBase reports whether the present log continues no finished backup. A node that has just become the leader first waits for its log.
func (s *Shipper) lacksBase(ctx context.Context) (bool, error) {
	waiting, cancel := context.WithTimeout(ctx, beginWithin)
	defer cancel()
	a := s.Anchor()
	for ; a == nil; a = s.Anchor() {
		if s.opts.Host.Term(0) == 0 || !s.opts.Active() || !backoff.Sleep(waiting, retryAfter) {
			return false, nil
		}
	}
	s.mu.Lock()
	backedUp := s.mu.backedUp == a.Log && s.opts.Now().Sub(s.mu.checked).Abs() < checkEvery
	s.mu.Unlock()
	if backedUp {
		return false, nil
	}
	backedUp, err := hasBackup(ctx, s.opts.To, *a)
	if err != nil {
		return false, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if !backedUp {
		if s.mu.backedUp == a.Log {
			s.mu.lost = s.opts.Now()
			s.opts.Logger.Warn("the destination has lost the continuous backup or its full backup, so a new one is made")
		}
		s.mu.backedUp = ""
		return true, nil
	}
	if s.mu.backedUp, s.mu.checked = a.Log, s.opts.Now(); s.mu.next.Log == a.Log && s.mu.note.Current.After(s.mu.restorable) {
		s.mu.restorable = s.mu.note.Current
	}
	return false, nil
}
