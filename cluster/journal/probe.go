package journal

import (
	"errors"
	"fmt"
	"math"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/engine/id"
)

// diskEvery is the maximum age of the last measurement of the free space.
const diskEvery = time.Second

// diskProbe compares the free disk space with the reserve. It measures the free space on request, at most once a second, so it
// needs no goroutine.
type diskProbe struct {
	free    func() (int64, error)
	reserve int64 // negative: off
	now     func() time.Time
	asked   atomic.Int64 // time of the last measurement, ms
	known   atomic.Int64 // free bytes at that time; unlimited if unknown
}

func (d *diskProbe) bytes() int64 {
	if d.asked.Load() == 0 {
		d.known.CompareAndSwap(0, math.MaxInt64) // for callers during the first measurement
	}
	now, last := d.now().UnixMilli(), d.asked.Load()
	if now-last < diskEvery.Milliseconds() && now >= last || !d.asked.CompareAndSwap(last, now) {
		return d.known.Load()
	}
	n, err := d.free()
	if err != nil {
		n = math.MaxInt64
	}
	d.known.Store(n)
	return n
}

func (d *diskProbe) full() bool { return d.reserve > 0 && d.bytes() < d.reserve }

// low reports whether the free space is below twice the reserve. Uploads are refused in this case, while there is still space for
// messages.
func (d *diskProbe) low() bool { return d.reserve > 0 && d.bytes() < 2*d.reserve }

func freeBytes(fs vfs.FS, dir string) (int64, error) {
	u, err := fs.GetDiskUsage(dir)
	if err != nil {
		return 0, fmt.Errorf("free space of %s: %w", dir, err)
	}
	return int64(min(u.AvailBytes, math.MaxInt64)), nil
}

// Stats contains the journal's part of /readyz?verbose.
type Stats struct {
	DiskFree int64  // bytes; math.MaxInt64 if unknown
	DiskFull bool   // below the reserve, so that commands are refused
	LogBytes uint64 // size of the database on disk
	Failed   error  // the error that has ended the store; nil while it is running
}

// Stats returns the current state of the store.
func (s *Store) Stats() Stats {
	st := Stats{DiskFree: s.disk.bytes(), DiskFull: s.disk.full()}
	if err := s.dead.Load(); err != nil {
		st.Failed = *err
	}
	if done, err := s.read(); err == nil {
		st.LogBytes = s.db.Metrics().DiskSpaceUsage()
		done()
	}
	return st
}

// DiskFull reports whether the free space is below the reserve.
func (s *Store) DiskFull() bool { return s.disk.full() }

// HasRoom reports whether a batch may be proposed. Below the reserve, that is true for batches of the shard itself, which free space,
// and for essential ones. These leave an eighth of the reserve, at most 64 MiB, because a write that fails ends the process.
func (s *Store) HasRoom(b *Batch) bool {
	return b.Entity.Kind == id.Shard || !s.DiskFull() || b.Essential && s.disk.bytes() >= min(s.disk.reserve, DefaultReserve)/8
}

// DiskLow reports whether the free space is below twice the reserve. Uploads are refused in this case, and unsent ones are
// removed earlier.
func (s *Store) DiskLow() bool { return s.disk.low() }

// FsyncProbe writes and syncs 256 bytes n times to a separate file on the disk of the database, and returns the durations. They
// are a lower bound for the time until a message is acknowledged.
func (s *Store) FsyncProbe(n int) ([]time.Duration, error) {
	done, err := s.read()
	if err != nil {
		return nil, err
	}
	defer done()
	name := s.fs.PathJoin(s.opts.Dir, "fsync-probe")
	f, err := s.fs.Create(name, vfs.WriteCategoryUnspecified)
	if err != nil {
		return nil, fmt.Errorf("journal: fsync probe: %w", err)
	}
	out := make([]time.Duration, 0, n)
	for range n {
		began := s.opts.Now()
		if _, err = f.Write(make([]byte, 256)); err == nil {
			err = f.SyncData()
		}
		if err != nil {
			break
		}
		out = append(out, s.opts.Now().Sub(began))
	}
	if err = errors.Join(err, f.Close(), s.fs.Remove(name)); err != nil {
		return nil, fmt.Errorf("journal: fsync probe: %w", err)
	}
	return out, nil
}
