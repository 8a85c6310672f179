package backup

import (
	"context"
	"errors"
	"path"
	"slices"
)

// newestAnchor returns the anchor of the newest finished backup of a source for which wanted returns true, or nil.
func newestAnchor(ctx context.Context, d Destination, source string, wanted func(Anchor) bool) (*Anchor, error) {
	names, err := subfolders(ctx, d, "")
	if err != nil {
		return nil, err
	}
	for _, name := range slices.Backward(names) {
		if !IsNameOf(name, source) {
			continue
		}
		a, err := readAnchor(ctx, d, name)
		if err == nil && (a == nil || !wanted(*a)) {
			continue
		}
		if err == nil {
			_, err = ReadIn(ctx, d, name)
		}
		if err == nil {
			return a, nil
		}
		if !errors.Is(err, ErrPart) && !errors.Is(err, ErrForeign) && !errors.Is(err, ErrDamaged) {
			return nil, err
		}
	}
	return nil, nil
}

// hasBackup reports whether a log continues a finished backup, and still has the segment that follows the backup. next is the segment
// that is written next.
func hasBackup(ctx context.Context, d Destination, next Anchor) (bool, error) {
	for lost := uint64(0); ; { // after a clock was wrong, a later backup may have an earlier name
		a, err := newestAnchor(ctx, d, next.Log.Source(), func(a Anchor) bool { return a.Log == next.Log && a.Segment > lost })
		if a == nil || a.Segment >= next.Segment {
			return a != nil, err
		}
		segments, err := segmentsIn(ctx, d, a.Log, path.Base(a.Log.folderOf(a.Segment)))
		if err != nil || slices.ContainsFunc(segments, func(s listedSegment) bool { return s.seq == a.Segment }) {
			return err == nil, err
		}
		lost = a.Segment
	}
}

// lastLog returns the newest log of a source, or "" if it has had none. Logs that somebody has removed are known by the anchors of their
// backups. Their numbers must not be used again, because a restore takes the highest number for the latest state.
func lastLog(ctx context.Context, d Destination, source string) (LogName, error) {
	logs, err := storedLogs(ctx, d)
	if err != nil {
		return "", err
	}
	for _, l := range slices.Backward(logs) {
		if l.Source() == source {
			return l, nil
		}
	}
	a, err := newestAnchor(ctx, d, source, func(a Anchor) bool { return a.Log.Source() == source })
	if a == nil {
		return "", err
	}
	return a.Log, nil
}
