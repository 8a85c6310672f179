package backup

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"parley/cluster/journal"
)

// ErrLogDamaged is returned for a segment or an attachment of a log that is missing or damaged. Its text has the last good time.
var ErrLogDamaged = errors.New("backup: damaged log")

// Segments are read in windows, the next one while one is applied. A window ends after so many segments or stored bytes. Most segments
// are small, so more are requested at a time than chunks are.
const (
	windowSegments   = 256
	windowBytes      = 8 << 20
	parallelSegments = 2 * parallel
)

// logReader reads the part of a log that follows a backup. The zero value has no segments.
type logReader struct {
	d        Destination
	keys     Identities
	anchor   Anchor
	chain    chain
	segments []listedSegment // those of the chain that are read
	until    time.Time       // the segments with the last number are read up to this time; zero: completely

	at    time.Time // of the last cut that was read, and not before the backup
	files map[journal.FileRef][]loggedFile
}

// loggedFile is a stored copy of an attachment.
type loggedFile struct {
	seq       uint64
	name      chunkID
	encrypted bool
}

// logFault is what is wrong with a segment or one of its attachments.
type logFault struct {
	seq  uint64
	what string
}

func (f *logFault) Error() string { return f.what }

// fetchedSegment is a segment, or the reason why it cannot be used.
type fetchedSegment struct {
	name segmentName
	*segment
	err error
}

// end returns the time up to which the log is read, as far as the names of the segments tell it.
func (r *logReader) end() time.Time {
	if len(r.segments) == 0 {
		return r.at
	}
	return laterOf(r.at, cmp.Or(r.until, r.segments[len(r.segments)-1].at))
}

// replay applies the segments to the restored shards.
func (r *logReader) replay(ctx context.Context, s *journal.Store, p Progress) error {
	if len(r.segments) == 0 {
		return nil
	}
	if err := r.read(ctx, p.stage("replay, segments", int64(len(r.segments)), 1), s.Replay); err != nil {
		return r.withLastGoodTime(ctx, err)
	}
	defer p.stage("finish the replay", 1, 1)(1)
	return s.FinishReplay(ctx)
}

// read passes the runs of the segments to use: those of a shard in order, and several shards at a time. An ErrDiverged of use is a fault
// of the segment. Of several faults, the earliest is returned.
func (r *logReader) read(ctx context.Context, done func(int64), use func(journal.Run) error) error {
	ctx, cancel := context.WithCancel(ctx)
	var fetching sync.WaitGroup
	defer fetching.Wait()
	defer cancel()
	windows := make(chan []fetchedSegment)
	fetching.Go(func() {
		defer close(windows)
		for rest := r.segments; len(rest) > 0; {
			window := r.fetchWindow(ctx, rest)
			select {
			case windows <- window:
				rest = rest[len(window):]
			case <-ctx.Done():
				return
			}
		}
	})
	r.files = map[journal.FileRef][]loggedFile{}
	for window := range windows {
		if err := r.useWindow(ctx, window, use); err != nil {
			return err
		}
		done(int64(len(window)))
	}
	return ctx.Err()
}

// fetchWindow fetches the first segments.
func (r *logReader) fetchWindow(ctx context.Context, segments []listedSegment) []fetchedSegment {
	var n int
	for size := int64(0); n < min(len(segments), windowSegments) && size < windowBytes; n++ {
		size += segments[n].size
	}
	window := make([]fetchedSegment, n)
	var g errgroup.Group
	g.SetLimit(parallelSegments)
	for i := range window {
		g.Go(func() error {
			f := &window[i]
			f.name = segments[i].segmentName
			f.segment, f.err = r.fetch(ctx, f.name)
			return nil
		})
	}
	_ = g.Wait() // each segment has its own error
	return window
}

// fetch returns a segment without the cuts that are after the time.
func (r *logReader) fetch(ctx context.Context, name segmentName) (*segment, error) {
	key := name.key(r.anchor.Log)
	data, err := r.d.Get(ctx, key)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, &logFault{name.seq, Location(r.d, key) + " is missing"}
	}
	if err != nil {
		return nil, err
	}
	s, err := decodeSegment(data, r.keys)
	switch {
	case errors.Is(err, ErrNoKey), errors.Is(err, ErrWrongKey):
		return nil, fmt.Errorf("%w: %s needs another private key than the backup. Give a file with both as --identity", err, Location(r.d, key))
	case errors.Is(err, errSegment):
		return nil, r.faultOf(name, err)
	case err != nil:
		return nil, fmt.Errorf("%s: %w", Location(r.d, key), err)
	case len(s.cuts) == 0 || s.cuts[len(s.cuts)-1].at.UnixMilli() != name.at.UnixMilli():
		return nil, r.faultOf(name, errors.New("its content does not have the time of its name"))
	}
	if !r.until.IsZero() && name.seq == r.segments[len(r.segments)-1].seq {
		for len(s.cuts) > 0 && s.cuts[len(s.cuts)-1].at.After(r.until) {
			s.cuts = s.cuts[:len(s.cuts)-1]
		}
	}
	return s, nil
}

func (r *logReader) faultOf(name segmentName, err error) error {
	return &logFault{name.seq, fmt.Sprintf("%s: %v", Location(r.d, name.key(r.anchor.Log)), err)}
}

func (r *logReader) useWindow(ctx context.Context, window []fetchedSegment, use func(journal.Run) error) error {
	type runOf struct {
		journal.Run
		segment int
	}
	byShard := map[uint16][]runOf{}
	for i, s := range window {
		if s.err != nil {
			break
		}
		for _, c := range s.cuts {
			r.at = laterOf(c.at, r.anchor.At)
			for _, run := range c.runs {
				byShard[run.Shard] = append(byShard[run.Shard], runOf{run, i})
			}
		}
		for _, f := range s.files {
			if f.name != (chunkID{}) {
				r.files[f.ref] = append(r.files[f.ref], loggedFile{s.name.seq, f.name, s.encrypted})
			}
		}
	}
	var mu sync.Mutex
	shards := slices.Collect(maps.Values(byShard))
	err := each(ctx, len(shards), func(_ context.Context, i int) error {
		for _, run := range shards[i] {
			if err := use(run.Run); errors.Is(err, journal.ErrDiverged) { // the other shards continue, because they may have an earlier fault
				mu.Lock()
				defer mu.Unlock()
				window[run.segment].err = r.faultOf(window[run.segment].name, err)
				return nil
			} else if err != nil {
				return err
			}
		}
		return nil
	})
	for i := 0; err == nil && i < len(window); i++ {
		err = window[i].err
	}
	return err
}

// attachment returns the content of an attachment from the first of its copies that is whole.
func (r *logReader) attachment(ctx context.Context, f journal.FileRef, copies []loggedFile) ([]byte, error) {
	for _, c := range copies {
		data, err := r.d.Get(ctx, r.anchor.Log.fileKey(c.seq, c.name))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
		if err == nil && c.encrypted {
			data, err = r.keys.decrypt(data)
		}
		if err == nil && sha256.Sum256(data) == f.Hash {
			return data, nil
		}
	}
	first := copies[0]
	return nil, &logFault{first.seq, "the attachment " + Location(r.d, r.anchor.Log.fileKey(first.seq, first.name)) + " is missing or has changed"}
}

// copyFiles passes attachments of the segments that were read to keep, from several goroutines.
func (r *logReader) copyFiles(ctx context.Context, files []journal.FileRef, keep keepFile) error {
	return r.withLastGoodTime(ctx, each(ctx, len(files), func(ctx context.Context, i int) error {
		data, err := r.attachment(ctx, files[i], r.files[files[i]])
		if err != nil {
			return err
		}
		return keep(files[i], bytes.NewReader(data))
	}))
}

// checkFiles reads the attachments that begin in the segments before a number, and returns the earliest fault or nil.
func (r *logReader) checkFiles(ctx context.Context, before uint64, done func(int64)) (earliest *logFault, err error) {
	var mu sync.Mutex
	files := slices.Collect(maps.Keys(r.files))
	err = each(ctx, len(files), func(ctx context.Context, i int) error {
		defer done(1)
		copies := r.files[files[i]]
		if copies[0].seq >= before {
			return nil
		}
		// A restore that ends in the first segment with this attachment does not know later copies.
		copies = slices.DeleteFunc(slices.Clone(copies), func(c loggedFile) bool { return c.seq != copies[0].seq })
		_, err := r.attachment(ctx, files[i], copies)
		fault, ok := errors.AsType[*logFault](err)
		if !ok {
			return err
		}
		mu.Lock()
		defer mu.Unlock()
		if earliest == nil || fault.seq < earliest.seq {
			earliest = fault
		}
		return nil
	})
	return earliest, err
}

// withLastGoodTime turns a logFault into ErrLogDamaged, and returns other errors as they are. The state at an earlier time may reference
// attachments that were not needed so far, so those that were seen are checked first.
func (r *logReader) withLastGoodTime(ctx context.Context, err error) error {
	fault, ok := errors.AsType[*logFault](err)
	if !ok {
		return err
	}
	earlier, err := r.checkFiles(ctx, fault.seq, func(int64) {})
	if err != nil {
		return fmt.Errorf("%w: %s; and then: %w", ErrLogDamaged, fault.what, err)
	}
	if earlier != nil {
		fault = &logFault{earlier.seq, earlier.what + "; " + fault.what}
	}
	return r.damagedError(fault)
}

func (r *logReader) damagedError(f *logFault) error {
	return fmt.Errorf("%w: %s. Put it back from a copy, or restore the last good time with --until %s", ErrLogDamaged, f.what, TimeText(r.chain.lastTimeBefore(f.seq, r.anchor.At)))
}

// check reads the segments and their attachments as a restore does, but applies nothing. m is the manifest of the backup.
func (r *logReader) check(ctx context.Context, m *Manifest, p Progress) error {
	reached := slices.Clone(m.Shards)
	err := r.read(ctx, p.stage("verify the log, segments", int64(len(r.segments)), 1), func(run journal.Run) error {
		if first := run.Entries[0].Index; int(run.Shard) >= len(reached) || first > reached[run.Shard].Index+1 {
			return fmt.Errorf("%w: entries before %d of shard %d are missing", journal.ErrDiverged, first, run.Shard)
		}
		reached[run.Shard].Index = max(reached[run.Shard].Index, run.End().Index)
		return nil
	})
	if err == nil && r.chain.missing != 0 {
		err = &logFault{r.chain.missing, r.chain.missingText(r.d, r.anchor.Log)}
	}
	if err != nil {
		return r.withLastGoodTime(ctx, err)
	}
	fault, err := r.checkFiles(ctx, ^uint64(0), p.stage("verify the log, attachments", int64(len(r.files)), 1))
	if err == nil && fault != nil {
		err = r.damagedError(fault)
	}
	return err
}
