package backup

import (
	"context"
	"errors"
	"io/fs"
	"slices"
	"strings"
	"time"
)

// Newest returns the name of the newest finished backup of any cluster, or "" if the destination has none.
// Errors: those of the destination.
func Newest(ctx context.Context, d Destination) (string, error) {
	return newestFinished(ctx, d, func(string, time.Time) bool { return true }, func(*Manifest) bool { return true })
}

// NewestBefore returns the name of the newest backup that was finished before a time, or "" if the
// destination has none. The backups that except names do not count. Errors: those of the destination.
func NewestBefore(ctx context.Context, d Destination, t time.Time, except []string) (string, error) {
	t = t.Truncate(time.Second) // as the times of a backup are
	begunBefore := func(name string, began time.Time) bool {
		return began.Before(t) && !slices.Contains(except, name)
	}
	return newestFinished(ctx, d, begunBefore, func(m *Manifest) bool { return m.Ended.Before(t) })
}

// newestFinished returns the newest backup whose name and manifest match. It reads only the manifests of
// matching names. A backup whose manifest cannot be read counts, because it may still be restored.
func newestFinished(
	ctx context.Context, d Destination, byName func(string, time.Time) bool, byManifest func(*Manifest) bool,
) (string, error) {
	names, err := d.Folders(ctx, "")
	if err != nil && !errors.Is(err, fs.ErrNotExist) { // a folder is created with its first backup
		return "", err
	}
	slices.Sort(names)
	for _, name := range slices.Backward(names) {
		began, isBackup := timeInName(name)
		if !isBackup || !byName(name, began) {
			continue
		}
		m, err := ReadIn(ctx, d, name)
		switch {
		case errors.Is(err, ErrPart), errors.Is(err, ErrForeign):
		case err != nil, byManifest(m):
			return name, nil
		}
	}
	return "", nil
}

// timeInName returns the time from which Name has made a name.
func timeInName(name string) (time.Time, bool) {
	stamp, cluster, _ := strings.Cut(strings.TrimPrefix(name, "parley-"), "-")
	began, err := time.Parse(nameTime, stamp)
	return began, err == nil && Name(began, cluster) == name
}
