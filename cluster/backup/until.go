package backup

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"time"
)

// Errors of a restore to a moment. Their text names the times that can be restored.
var (
	ErrNoSuchTime = errors.New("backup: the time cannot be restored")
	ErrAmbiguous  = errors.New("backup: several clusters")
)

// periodsShown bounds the periods of a history in an error.
const periodsShown = 10

// Moment says what is to be restored.
type Moment struct {
	From   Destination
	Backup string    // the name of the backup to begin with; empty: the best one
	Until  time.Time // zero: the latest state
	Keys   Identities

	Flags string // end the commands that an error suggests, each after a space
}

// IsBackup reports whether a destination is the folder of one backup, and not one that contains backups.
func IsBackup(ctx context.Context, d Destination) (bool, error) {
	for _, name := range []string{sumName, manifestName, startedName} {
		if _, err := d.Get(ctx, name); !errors.Is(err, fs.ErrNotExist) {
			return err == nil, err
		}
	}
	return false, nil
}

// Restore is Backup.Restore for the newest backup that is not after the time, followed by its log up to the last cut at or before the
// time. If that backup is damaged, an older one of the same log is taken.
//
// Errors: ErrAmbiguous, ErrNoSuchTime, ErrLogDamaged, and those of Open and Backup.Restore.
func (m Moment) Restore(ctx context.Context, t Target) (*Restored, error) {
	if err := t.empty(); err != nil {
		return nil, err
	}
	h, warnings, err := m.history(ctx)
	if err != nil {
		return nil, err
	}
	candidates, err := m.candidates(ctx, h)
	if err != nil {
		return nil, err
	}
	var damage error
	for len(candidates) > 0 {
		b := candidates[0]
		candidates = candidates[1:]
		sameLog := func(other baseBackup) bool { return b.Log != "" && other.Log == b.Log }
		made, err := m.restoreFrom(ctx, h, b, t)
		switch {
		case err == nil:
			made.Warnings = slices.Concat(warnings, made.Warnings, m.laterData(ctx, h, b))
			return made, nil
		case errors.Is(err, ErrNoSuchTime):
			candidates = slices.DeleteFunc(candidates, sameLog)
		case errors.Is(err, ErrDamaged):
			candidates = slices.DeleteFunc(candidates, func(other baseBackup) bool { return !sameLog(other) })
			h.backups[slices.IndexFunc(h.backups, func(other baseBackup) bool { return other.Name == b.Name })].State = Damaged
			damage, warnings = err, append(warnings, "an older backup was taken: "+strings.TrimPrefix(err.Error(), "backup: "))
		default:
			return nil, err
		}
	}
	if err := h.findPeriods(ctx, m.From); err != nil {
		return nil, err
	}
	if damage != nil {
		return nil, fmt.Errorf("%w. These times can be restored without it:%s", damage, h.periodsText())
	}
	return nil, fmt.Errorf("%w: %s %s. Give --until latest, or one of these times:%s", ErrNoSuchTime, TimeText(m.Until), m.whyNot(h, t.Now()), h.periodsText())
}

// history returns the only history of the destination, or that of the named backup.
func (m Moment) history(ctx context.Context) (h *History, warnings []string, err error) {
	entries, err := readAll(ctx, m.From)
	if err != nil {
		return nil, nil, err
	}
	all, unusable, err := readHistories(ctx, m.From, entries)
	switch {
	case err != nil:
		return nil, nil, err
	case m.Backup != "":
		for i, h := range all {
			if slices.ContainsFunc(h.backups, func(b baseBackup) bool { return b.Name == m.Backup }) {
				h.others = slices.Concat(all[:i], all[i+1:])
				return h, nil, nil
			}
		}
		if _, err = ReadIn(ctx, m.From, m.Backup); err == nil {
			_, err = readAnchor(ctx, m.From, m.Backup)
		}
		return nil, nil, errors.Join(err, fmt.Errorf("backup: %s cannot be restored with --until", Location(m.From, m.Backup)))
	case len(all) == 0:
		return nil, nil, fmt.Errorf("%w: %s has no whole backup%s", ErrNoSuchTime, m.From, strings.Join(append([]string{""}, unusable...), "\n"))
	case len(all) > 1:
		return nil, nil, m.ambiguous(ctx, all)
	}
	for _, why := range unusable {
		warnings = append(warnings, "a backup was not considered: "+why)
	}
	return all[0], warnings, nil
}

func (m Moment) candidates(ctx context.Context, h *History) ([]baseBackup, error) {
	if m.Backup == "" {
		return h.candidates(ctx, m.From, m.Until)
	}
	return slices.DeleteFunc(slices.Clone(h.backups), func(b baseBackup) bool {
		return b.Name != m.Backup || !m.Until.IsZero() && b.At.After(m.Until)
	}), nil
}

// restoreFrom restores a backup and its log. It returns a bare ErrNoSuchTime if they do not have the time.
func (m Moment) restoreFrom(ctx context.Context, h *History, b baseBackup, t Target) (*Restored, error) {
	r, twice, err := m.logOf(ctx, h, b)
	if err != nil {
		return nil, err
	}
	opened, err := Open(ctx, m.From, b.Name, m.Keys)
	if err != nil {
		return nil, err
	}
	if r.chain.missing != 0 && r.until.IsZero() {
		return nil, r.check(ctx, opened.Manifest, t.Progress) // it finds an earlier fault too, so that the time that it offers works
	}
	made, err := opened.restore(ctx, t, r, func(t Target, dir string) (laterState, error) {
		return m.readLater(ctx, h, b, r.end(), t, dir)
	})
	if err == nil && twice {
		made.Warnings = append(made.Warnings, fmt.Sprintf("the log has %s more than once, because a clock was set. Check that this is the state that you want", TimeText(m.Until)))
	}
	return made, err
}

// logOf finds the segments that lead from a backup to the time, or to a missing one. twice is as in chain.numberAt.
func (m Moment) logOf(ctx context.Context, h *History, b baseBackup) (r *logReader, twice bool, err error) {
	r = &logReader{d: m.From, keys: m.Keys, anchor: b.Anchor, at: b.At}
	if b.Log != "" && !m.Until.Equal(b.At) {
		if r.chain, err = h.chainOf(ctx, m.From, b, m.Until); err != nil {
			return nil, false, err
		}
	}
	seq, twice := r.chain.numberAt(m.Until)
	switch {
	case seq != 0:
		r.segments, r.until = r.chain.before(seq+1), m.Until
	case m.Until.IsZero(), r.chain.missing != 0 && m.Until.After(r.chain.lastTimeBefore(r.chain.missing, b.At)):
		r.segments = r.chain.segments
	case m.Until.Sub(b.At) > cutLasts:
		return nil, false, ErrNoSuchTime
	default:
		r.chain = chain{}
	}
	return r, twice, nil
}

// laterData returns a warning if the latest state was asked for, and the destination has something of the cluster after the log of b.
func (m Moment) laterData(ctx context.Context, h *History, b baseBackup) []string {
	if !m.Until.IsZero() {
		return nil
	}
	if m.Backup != "" {
		if best, _ := h.candidates(ctx, m.From, m.Until); len(best) > 0 && best[0].Name != b.Name && (b.Log == "" || best[0].Log != b.Log) {
			return []string{fmt.Sprintf("%s has a later state of this cluster", Location(m.From, best[0].Name))}
		}
	}
	logs, _ := storedLogs(ctx, m.From) // the node is restored, so a failure must not end the command
	for _, l := range logs {
		if l.Source() == b.Log.Source() && l > b.Log {
			return []string{fmt.Sprintf("the later log %s cannot be restored, because it follows a gap and has no backup yet", Location(m.From, l.folder()))}
		}
		if b.Log != "" || l[:8] != LogName(h.Name[:8]) || slices.ContainsFunc(h.backups, func(other baseBackup) bool { return other.Log == l }) {
			continue
		}
		if last, _, _ := lastSegment(ctx, m.From, l); last.at.After(b.At) {
			return []string{fmt.Sprintf("%s has changes until %s that were not replayed, because the backup has no file %s that names this log. If it had one, put it back from a copy",
				Location(m.From, l.folder()), TimeText(last.at), anchorName)}
		}
	}
	return nil
}

// whyNot completes a sentence about a time that no candidate has.
func (m Moment) whyNot(h *History, now time.Time) string {
	n := len(h.Periods)
	switch {
	case m.Until.After(now):
		return "is in the future"
	case n == 0 || m.Until.Before(h.Periods[0].From):
		return "is before the first backup"
	case m.Until.After(h.Periods[n-1].To):
		return "is after the last stored moment. An idle centre stores nothing, so the latest state may be the one that you want"
	case m.Backup != "":
		return "is not among the times of " + m.Backup + " and its log. Another backup may have it"
	}
	return "is in a gap"
}

func (h *History) periodsText() string {
	var text strings.Builder
	hidden := max(0, len(h.Periods)-periodsShown)
	if hidden > 0 {
		fmt.Fprintf(&text, "\n  %d earlier ones from %s on, which parley backup list shows", hidden, TimeText(h.Periods[0].From))
	}
	for _, p := range h.Periods[hidden:] {
		text.WriteString("\n  " + p.String())
	}
	if len(h.Periods) == 0 {
		return " none"
	}
	return text.String()
}

// ambiguous returns an error with the times of each history, and the command that restores it.
func (m Moment) ambiguous(ctx context.Context, all []*History) error {
	var text strings.Builder
	until := "latest"
	if !m.Until.IsZero() {
		until = TimeText(m.Until)
	}
	for _, h := range all {
		best, err := h.candidates(ctx, m.From, m.Until)
		if err == nil {
			err = h.findPeriods(ctx, m.From)
		}
		if err != nil {
			return err
		}
		fmt.Fprintf(&text, "\ncluster %s:%s", h.Name, h.periodsText())
		has := func(p Period) bool { return !m.Until.Before(p.From) && m.Until.Sub(p.To) <= cutLasts }
		if !m.Until.IsZero() && !slices.ContainsFunc(h.Periods, has) {
			fmt.Fprintf(&text, "\n  It does not have %s.", until)
			continue
		}
		for _, b := range best {
			if _, _, err := m.logOf(ctx, h, b); b.State == Whole && !errors.Is(err, ErrNoSuchTime) {
				fmt.Fprintf(&text, "\n  parley restore %s --until %s%s", Location(m.From, b.Name), until, m.Flags)
				break
			}
		}
	}
	return fmt.Errorf("%w have backups in %s, as after a restore or after a cluster was created again with empty disks. Choose one by naming its backup:%s", ErrAmbiguous, m.From, text.String())
}

// LoggedUntil returns the last time of the log that continues a backup, or zero if the log has nothing later than the backup.
func LoggedUntil(ctx context.Context, d Destination, backup string) (time.Time, error) {
	a, err := readAnchor(ctx, d, backup)
	if a == nil {
		return time.Time{}, err
	}
	switch last, _, err := lastSegment(ctx, d, a.Log); {
	case last.seq >= a.Segment && last.at.After(a.At):
		return last.at, nil
	case errors.Is(err, fs.ErrNotExist):
		return time.Time{}, nil
	default:
		return time.Time{}, err
	}
}

// VerifiedLog describes the log of a backup that has no faults.
type VerifiedLog struct {
	Period
	Segments    int `json:"segments"`
	Attachments int `json:"attachments"`
}

// VerifyLog reads the log of the backup to its end: every segment and attachment, and that no entry of a shard is missing. It returns nil
// if no log continues the backup. Errors: ErrLogDamaged, ErrNoKey, ErrWrongKey, ErrNewer, and those of the destination.
func (m Moment) VerifyLog(ctx context.Context, p Progress) (*VerifiedLog, error) {
	h, _, err := m.history(ctx)
	if err != nil {
		return nil, err
	}
	b := h.backups[slices.IndexFunc(h.backups, func(b baseBackup) bool { return b.Name == m.Backup })]
	if b.Log == "" {
		return nil, nil
	}
	manifest, err := ReadIn(ctx, m.From, b.Name)
	if err != nil {
		return nil, err
	}
	r, _, err := m.logOf(ctx, h, b)
	if err == nil {
		err = r.check(ctx, manifest, p)
	}
	if err != nil {
		return nil, err
	}
	return &VerifiedLog{Period{b.At, r.at}, len(r.segments), len(r.files)}, nil
}
