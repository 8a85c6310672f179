package backup

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"math"
	"slices"
	"strings"
	"time"
)

// TimeText formats a time so that a restore until that text finds the same cut.
func TimeText(t time.Time) string { return t.UTC().Format("2006-01-02T15:04:05.999Z07:00") }

func laterOf(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}

// Period is a range of times that can be restored, including both ends.
type Period struct {
	From time.Time `json:"from"`
	To   time.Time `json:"to"`
}

func (p Period) String() string {
	if p.From.Equal(p.To) {
		return TimeText(p.From)
	}
	return TimeText(p.From) + " to " + TimeText(p.To)
}

// History is what a destination has of one cluster. A cluster that was created again with the same keys has another one.
type History struct {
	Name    string   `json:"name"`             // CLUSTER-ORIGIN as in LogName, or CLUSTER if it has no log
	Periods []Period `json:"periods"`          // in the order of time, with gaps between them
	Faults  []string `json:"faults,omitempty"` // the missing segments

	backups []baseBackup // by name
	others  []*History   // the other histories of the destination; only Moment.history sets them
}

// baseBackup is a backup with which a restore can begin.
type baseBackup struct {
	Entry
	Anchor // without a log it has only the time at which the backup began
}

// HasLog reports whether a log continues one of the backups.
func (h *History) HasLog() bool { return strings.Contains(h.Name, "-") }

// Histories returns the times that can be restored, given the result of List. It reads no segment and needs no key.
// Errors: those of the destination.
func Histories(ctx context.Context, d Destination, entries []Entry) ([]*History, error) {
	all, _, err := readHistories(ctx, d, entries)
	for i := 0; err == nil && i < len(all); i++ {
		err = all[i].findPeriods(ctx, d)
	}
	return all, err
}

// readHistories sorts backups into histories without periods. It also returns why the others could not be sorted.
func readHistories(ctx context.Context, d Destination, entries []Entry) (all []*History, unusable []string, err error) {
	backups := make([]baseBackup, len(entries))
	err = each(ctx, len(entries), func(ctx context.Context, i int) (err error) {
		backups[i], err = readBase(ctx, d, entries[i])
		return err
	})
	if err != nil {
		return nil, nil, err
	}
	for _, b := range backups {
		switch {
		case b.State == Part:
		case b.At.IsZero():
			unusable = append(unusable, b.Why)
		default:
			all = addToHistory(all, b)
		}
	}
	return all, unusable, nil
}

// readBase reads the anchor of a backup. The time of the result is zero if the place of the backup cannot be told.
func readBase(ctx context.Context, d Destination, e Entry) (baseBackup, error) {
	b := baseBackup{Entry: e}
	switch a, err := readAnchor(ctx, d, e.Name); {
	case err != nil:
		err = b.setState(d, err)
		return b, err
	case a != nil:
		b.Anchor = *a
	case e.Manifest != nil:
		b.At = e.Manifest.Began
	}
	b.At = b.At.Truncate(time.Millisecond).UTC() // as in TimeText
	return b, nil
}

func addToHistory(all []*History, b baseBackup) []*History {
	name := b.Log.Source()
	if name == "" {
		name = b.Manifest.Cluster[:8]
	}
	var found *History
	for _, h := range all {
		if b.Log != "" && h.Name == name {
			found = h
			break
		}
		if (b.Log == "" || !h.HasLog()) && h.continuedBy(b.Manifest) {
			found = h
		}
	}
	if found == nil {
		found = &History{Name: name}
		all = append(all, found)
	}
	if found.backups = append(found.backups, b); b.Log != "" {
		found.Name = name
	}
	return all
}

// continuedBy reports whether a later backup belongs to the history. A manifest does not have the origin, but a cluster that was created
// again has other nodes, and the indexes of its shards begin again.
func (h *History) continuedBy(m *Manifest) (ok bool) {
	for _, b := range h.backups {
		switch {
		case m == nil || b.Manifest == nil || b.Manifest.Cluster != m.Cluster:
		case m.NodeID != "" && b.Manifest.NodeID == m.NodeID:
			return true
		default:
			ok = m.contains(b.Manifest.Shards)
		}
	}
	return ok
}

// contains reports whether no shard of the backup is behind its position.
func (m *Manifest) contains(positions []Shard) bool {
	return slices.EqualFunc(m.Shards, positions, func(own, other Shard) bool { return own.Index >= other.Index })
}

// logged returns the backups that a log continues, in the order of the logs and their segments, which no clock affects.
func (h *History) logged() []baseBackup {
	all := slices.DeleteFunc(slices.Clone(h.backups), func(b baseBackup) bool { return b.Log == "" })
	slices.SortStableFunc(all, func(a, b baseBackup) int {
		return cmp.Or(cmp.Compare(a.Log.number(), b.Log.number()), cmp.Compare(a.Log, b.Log), cmp.Compare(a.Segment, b.Segment))
	})
	return all
}

// chainOf lists the log of a backup as far as a time needs it; zero: to its end.
func (h *History) chainOf(ctx context.Context, d Destination, b baseBackup, until time.Time) (chain, error) {
	written, nextBackup := uint64(0), uint64(math.MaxUint64)
	for _, other := range h.backups {
		if other.Log != b.Log {
			continue
		}
		if written = max(written, other.Segment); !until.IsZero() && other.At.After(until) && other.Segment >= b.Segment {
			nextBackup = min(nextBackup, other.Segment)
		}
	}
	// A segment after the time is not enough, because a clock may have been ahead.
	return listChain(ctx, d, b.Log, b.Segment, written, func(s segmentName) bool { return s.seq >= nextBackup && s.at.After(until) })
}

// findPeriods sets Periods and Faults. Backups that are not whole do not count.
func (h *History) findPeriods(ctx context.Context, d Destination) error {
	h.Periods, h.Faults = []Period{}, nil
	add := func(p Period) {
		if n := len(h.Periods) - 1; n >= 0 && !p.From.Before(h.Periods[n].From) && p.From.Sub(h.Periods[n].To) <= cutLasts {
			h.Periods[n].To = laterOf(h.Periods[n].To, p.To)
		} else {
			h.Periods = append(h.Periods, p)
		}
	}
	var listed LogName
	var c chain
	for _, b := range h.logged() {
		if b.State != Whole || b.Log == listed && (c.missing == 0 || b.Segment <= c.missing) {
			continue // the chain of an earlier backup has its segments
		}
		var err error
		if c, err = h.chainOf(ctx, d, b, time.Time{}); err != nil {
			return err
		}
		if listed = b.Log; c.missing != 0 {
			h.Faults = append(h.Faults, c.missingText(d, b.Log))
		}
		for _, s := range c.segments {
			if from := laterOf(s.since, b.At); !s.at.Before(from) {
				add(Period{from, s.at})
			}
		}
	}
	unsorted := h.Periods
	for _, b := range h.backups {
		if b.State == Whole {
			unsorted = append(unsorted, Period{b.At, b.At})
		}
	}
	slices.SortFunc(unsorted, func(a, b Period) int { return a.From.Compare(b.From) })
	h.Periods = []Period{}
	for _, p := range unsorted {
		add(p)
	}
	return nil
}

// candidates returns the backups with which a restore until a time may begin, the best first. until is zero for the latest state.
func (h *History) candidates(ctx context.Context, d Destination, until time.Time) (all []baseBackup, err error) {
	all = slices.DeleteFunc(h.logged(), func(b baseBackup) bool { return !until.IsZero() && b.At.After(until) })
	slices.Reverse(all)
	for _, b := range slices.Backward(h.backups) {
		switch {
		case b.Log != "":
		case !until.IsZero():
			if !b.At.After(until) {
				all = append(all, b)
			}
		case len(all) == 0:
			return []baseBackup{b}, nil
		default:
			newer, err := b.hasAllOf(ctx, d, all[0])
			if newer {
				all = []baseBackup{b}
			}
			return all, err
		}
	}
	return all, nil
}

// hasAllOf reports whether a backup without a log has everything that another backup and its log have. Times decide only if the positions
// cannot be read, because a backup by hand has the time of another computer.
func (b baseBackup) hasAllOf(ctx context.Context, d Destination, other baseBackup) (bool, error) {
	if other.Manifest != nil && !b.Manifest.contains(other.Manifest.Shards) {
		return false, nil
	}
	last, head, err := lastSegment(ctx, d, other.Log)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return other.Manifest != nil || b.At.After(other.At), nil
	case errors.Is(err, errSegment):
		return b.At.After(last.at), nil
	}
	var end []Shard
	for _, p := range head.end {
		end = append(end, Shard{Index: p.Index})
	}
	return b.Manifest.contains(end), err
}
