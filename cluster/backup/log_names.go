package backup

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"parley/internal/objectstore"
)

// logsName is the folder of a destination that has the stored logs, and anchorName the file of a backup that says where its log continues.
const (
	logsName   = "log"
	anchorName = "LOG"
)

// folderSegments is the number of segments in one folder, so that the newest can be found without listing all of them.
const folderSegments = 500

// segmentTime is the layout of the times in the name of a segment.
const segmentTime = "20060102T150405.000Z"

// LogName is the folder of one stored log, which has no gap: CLUSTER-ORIGIN-NUMBER-WRITER. ORIGIN tells apart a cluster that was created
// again with the same keys after it had lost its data. NUMBER rises with each gap. WRITER is the term of shard 0 and random digits: a deposed
// leader and its successor may each begin a log with the same number, and the successor's has to be sorted last.
type LogName string

// Source returns CLUSTER-ORIGIN.
func (l LogName) Source() string { return string(l[:min(len(l), 17)]) }

// number returns 0 for a folder that is not a log.
func (l LogName) number() int {
	parts := strings.Split(string(l), "-")
	if len(parts) != 4 || len(parts[0]) != 8 || len(parts[1]) != 8 || strings.ContainsAny(string(l), `./\`) {
		return 0
	}
	n, _ := strconv.Atoi(parts[2]) // 0 after an error
	return n
}

func (l LogName) folder() string { return logsName + "/" + string(l) }

// folderOf returns the folder that has a segment and its attachments.
func (l LogName) folderOf(seq uint64) string {
	return fmt.Sprintf("%s/%08d", l.folder(), seq/folderSegments)
}

// fileKey returns the key of an attachment of a segment.
func (l LogName) fileKey(seq uint64, name chunkID) string {
	return fmt.Sprintf("%s/%010d.%x", l.folderOf(seq), seq, name[:])
}

// storedLogs returns the logs of a destination, those of one source in the order in which they were begun.
func storedLogs(ctx context.Context, d Destination) (all []LogName, err error) {
	names, err := subfolders(ctx, d, logsName)
	for _, n := range names {
		if LogName(n).number() > 0 {
			all = append(all, LogName(n))
		}
	}
	return all, err
}

// subfolders returns the sorted names of the folders in one that may be missing.
func subfolders(ctx context.Context, d Destination, folder string) ([]string, error) {
	names, err := d.Folders(ctx, folder)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	slices.Sort(names)
	return names, err
}

// segmentName identifies a segment. The first of a log has number 1. During a change of the leader, two nodes may each write a segment
// with the same number. Both are valid, and their entries overlap.
type segmentName struct {
	seq       uint64
	since, at time.Time // of its first and its last cut; all times between them can be restored
}

func (s segmentName) key(l LogName) string {
	return fmt.Sprintf("%s/%010d-%s-%s", l.folderOf(s.seq), s.seq, s.since.UTC().Format(segmentTime), s.at.UTC().Format(segmentTime))
}

// parseSegment is the inverse of key.
func parseSegment(l LogName, key string) (s segmentName, ok bool) {
	parts := strings.Split(path.Base(key), "-")
	if len(parts) != 3 {
		return s, false
	}
	s.seq, _ = strconv.ParseUint(parts[0], 10, 64) // the comparison below finds all errors
	s.since, _ = time.Parse(segmentTime, parts[1])
	s.at, _ = time.Parse(segmentTime, parts[2])
	return s, s.key(l) == key
}

// listedSegment is a segment with its stored size.
type listedSegment struct {
	segmentName
	size int64
}

// segmentsIn returns the segments in one of the folders of a log, in their order.
func segmentsIn(ctx context.Context, d Destination, l LogName, folder string) (all []listedSegment, err error) {
	err = d.Walk(ctx, l.folder()+"/"+folder, func(o objectstore.Object) {
		if s, ok := parseSegment(l, o.Key); ok {
			all = append(all, listedSegment{s, o.Size})
		}
	})
	slices.SortFunc(all, func(a, b listedSegment) int { return cmp.Or(cmp.Compare(a.seq, b.seq), a.at.Compare(b.at)) })
	return all, err
}

// newestSegment returns the last segment in the sorted folders of a log, or zero. The last folder may have only attachments.
func newestSegment(ctx context.Context, d Destination, l LogName, folders []string) (segmentName, error) {
	for _, folder := range slices.Backward(folders) {
		all, err := segmentsIn(ctx, d, l, folder)
		if err != nil {
			return segmentName{}, err
		}
		if len(all) > 0 {
			return all[len(all)-1].segmentName, nil
		}
	}
	return segmentName{}, nil
}

// Anchor connects a backup with a log: the backup contains all segments before Segment. It is a file of its own, because older releases
// refuse a manifest with a new field.
type Anchor struct {
	Log     LogName   `json:"log"`
	Segment uint64    `json:"segment"`
	At      time.Time `json:"at"` // the backup has nothing that was acknowledged later, by the clock that the log uses
}

// Anchor stores the anchor of the backup.
func (w *ChunkWriter) Anchor(a Anchor) error {
	text, err := json.Marshal(a)
	if err != nil {
		return fmt.Errorf("backup: %w", err)
	}
	return w.lock.d.Put(w.ctx, w.name+"/"+anchorName, append(text, '\n'))
}

// readAnchor returns the anchor of a backup, or nil if no log continues it. Errors: ErrDamaged, and those of the destination.
func readAnchor(ctx context.Context, d Destination, backup string) (*Anchor, error) {
	text, err := d.Get(ctx, backup+"/"+anchorName)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	a := &Anchor{}
	if json.Unmarshal(text, a) != nil || a.Log.number() <= 0 || a.Segment == 0 || a.At.IsZero() {
		return nil, damaged(Location(d, backup), anchorName+" cannot be read")
	}
	return a, nil
}
