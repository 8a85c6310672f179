package backup_test

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"parley/cluster/backup"
	"parley/internal/objectstore"
)

// prunedLogs is a destination with stored logs, and the register of their cluster.
type prunedLogs struct {
	*centre
	d    backup.Folder
	open map[backup.LogName]bool
	from map[backup.LogName]time.Time
}

func newPrunedLogs(c *centre) *prunedLogs {
	return &prunedLogs{centre: c, d: newFolder(), open: map[backup.LogName]bool{}, from: map[backup.LogName]time.Time{}}
}

// endOfSegment returns the time of the last cut of a segment.
func endOfSegment(seq int) time.Time { return made.Add(time.Duration(seq) * time.Minute) }

// log stores a log of the cluster with these segments. Each has an attachment and a temporary file.
func (p *prunedLogs) log(origin string, number int, segments ...int) backup.LogName {
	l := backup.LogName(fmt.Sprintf("%.8s-%s-%06d-0badcafe", p.cluster, strings.Repeat(origin, 8), number))
	const layout = "20060102T150405.000Z"
	for _, seq := range segments {
		begin := fmt.Sprintf("log/%s/%08d/%010d", l, seq/500, seq)
		segment := begin + "-" + endOfSegment(seq-1).UTC().Format(layout) + "-" + endOfSegment(seq).UTC().Format(layout)
		for _, key := range []string{segment, segment + ".7-1.part", begin + ".00ff"} {
			must(p.t, p.d.Put(p.t.Context(), key, []byte("text")))
		}
	}
	return l
}

// anchored makes a backup that a log continues.
func (p *prunedLogs) anchored(l backup.LogName, segment int) string {
	name := p.mustBackUp(p.d, 0)
	must(p.t, p.d.Put(p.t.Context(), name+"/LOG", fmt.Appendf(nil, `{"log":%q,"segment":%d,"at":"2026-01-01T00:00:00Z"}`, l, segment)))
	return name
}

func (p *prunedLogs) prune(d backup.Destination, keep int, now time.Time) error {
	lock, err := backup.Acquire(p.t.Context(), d, func() time.Time { return now }, rand.Reader)
	must(p.t, err)
	defer lock.Release()
	_, err = lock.Prune(p.t.Context(), backup.Retention{Cluster: p.cluster, Keep: keep, Known: p.known, Forget: func(string) error { return nil }, Logs: &backup.LogRegister{
		Open: maps.Clone(p.open),
		Trimmed: func(l backup.LogName, from time.Time) error {
			if left := p.segments(l); !endOfSegment(left[0]).After(from) {
				p.t.Errorf("the log is reported as beginning at %s, and has the segments %v", from, left)
			}
			p.from[l] = from
			return nil
		},
		Removed: func(l backup.LogName) error {
			p.want(l)
			delete(p.open, l)
			return nil
		},
	}})
	return err
}

// segments returns the numbers of which the log has any file.
func (p *prunedLogs) segments(l backup.LogName) (all []int) {
	for _, key := range stored(p.t, p.d, backup.LogFolder(l)) {
		var seq int
		_, err := fmt.Sscanf(strings.TrimLeft(path.Base(key), "0"), "%d", &seq)
		must(p.t, err)
		all = append(all, seq)
	}
	return slices.Compact(all)
}

func (p *prunedLogs) want(l backup.LogName, segments ...int) {
	p.t.Helper()
	if got, files := p.segments(l), len(stored(p.t, p.d, backup.LogFolder(l))); !slices.Equal(got, segments) || files != 3*len(segments) {
		p.t.Errorf("%s has %d files of the segments %v, want all of %v", l, files, got, segments)
	}
}

// walkRecorder notes the folders of logs that are listed.
type walkRecorder struct {
	backup.Folder
	walked map[string]bool
}

func (d walkRecorder) Walk(ctx context.Context, folder string, visit func(objectstore.Object)) error {
	if strings.HasPrefix(folder, "log") {
		d.walked[path.Base(folder)] = true
	}
	return d.Folder.Walk(ctx, folder, visit)
}

func TestALogIsPrunedWithItsBackups(t *testing.T) {
	p := newPrunedLogs(newCentre(t))
	old, l := p.log("a", 1, 1, 2, 3), p.log("a", 2, 1, 2, 501, 502, 1001, 1501, 2000, 2001)
	p.open[old], p.open[l] = false, true
	p.anchored(old, 2)
	p.anchored(l, 502)
	p.anchored(l, 2002)

	d := walkRecorder{p.d, map[string]bool{}}
	must(t, p.prune(d, 3, made))
	p.want(old, 2, 3)
	p.want(l, 502, 1001, 1501, 2000, 2001)
	if got := slices.Sorted(maps.Keys(d.walked)); !p.from[l].Equal(endOfSegment(501)) || fmt.Sprint(got) != "[00000000 00000001 00000004]" {
		t.Errorf("the log begins at %s, and the folders %v were listed", p.from[l], got)
	}

	must(t, p.prune(p.d, 1, made))
	p.want(old)
	p.want(l, 2001) // the shipper continues from it, so it stays on the receipts
	if _, known := p.open[old]; known || !p.from[l].Equal(endOfSegment(2000)) {
		t.Errorf("the register has %v and %v", p.open, p.from)
	}

	p.mustBackUp(p.d, 0) // by hand
	must(t, p.prune(p.d, 1, made))
	p.want(l, 2001)
	if n := len(states(t, p.d)); n != 2 {
		t.Errorf("%d backups, want also the one that the log continues", n)
	}

	p.open[l] = false // backup.continuous was switched off
	must(t, p.prune(p.d, 1, made))
	if left := stored(t, p.d, "log"); len(left)+len(p.open) > 0 || len(states(t, p.d)) != 1 {
		t.Errorf("%v and %v are left", left, p.open)
	}
}

func TestLogsThatMayBeNeededStay(t *testing.T) {
	p := newPrunedLogs(newCentre(t))
	begun, lost, abandoned := p.log("a", 1, 1, 2), p.log("b", 1, 1, 2), p.log("c", 1, 1, 2)
	p.open[begun] = true // its first backup is still to come
	ofLost := p.anchored(lost, 2)
	p.known = func(name string) bool { return name != ofLost }
	p.mustBackUp(p.d, 0)
	other := (&prunedLogs{centre: &centre{t: t, cluster: "00000000"}, d: p.d}).log("a", 1, 1, 2)

	must(t, p.prune(p.d, 1, endOfSegment(2).Add(23*time.Hour)))
	p.want(abandoned, 1, 2)
	must(t, p.prune(p.d, 1, endOfSegment(2).Add(25*time.Hour)))
	p.want(abandoned)
	for _, l := range []backup.LogName{begun, lost, other} {
		p.want(l, 1, 2)
	}
}

func TestNoLogIsPrunedWhileAnAnchorIsDamaged(t *testing.T) {
	p := newPrunedLogs(newCentre(t))
	l := p.log("a", 1, 1, 2)
	p.open[l] = false
	name := p.anchored(l, 2)
	must(t, p.d.Put(t.Context(), name+"/LOG", []byte("{")))
	if err := p.prune(p.d, 1, made); !errors.Is(err, backup.ErrDamaged) || !strings.Contains(err.Error(), name) {
		t.Error(err)
	}
	p.want(l, 1, 2)
}

// The callbacks of prune check that nothing is reported too early.
func TestPruningOfLogsIsInterruptedAtEveryStep(t *testing.T) {
	c := newCentre(t)
	for steps, finished := int64(0), false; !finished; steps++ {
		p := newPrunedLogs(c)
		old, l := p.log("a", 1, 1), p.log("a", 2, 1, 501, 502)
		p.open[old], p.open[l] = false, true
		p.anchored(l, 502)
		left := &atomic.Int64{}
		left.Store(steps)
		err := p.prune(dying{p.d, left}, 1, made)
		if finished = err == nil; !finished && !errors.Is(err, errDied) {
			t.Fatal(err)
		}
		must(t, p.prune(p.d, 1, made))
		p.want(old)
		p.want(l, 502)
		if len(p.open) != 1 || p.from[l].Before(endOfSegment(501)) {
			t.Errorf("%d steps: the register has %v and %v", steps, p.open, p.from)
		}
	}
}
