package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/org"
)

// orgShard is the shard that has the configuration.
const orgShard = 0

// configuration is the configuration of a centre at one moment. Its version is 0 if there is none.
type configuration struct {
	*centre.Config
	version uint64
}

// laterState is what a destination has of a centre after the restored moment.
type laterState struct {
	own        configuration    // the newest one of the backup's cluster, or none if that is the restored one
	successors []*centre.Config // the newest one of each cluster that may have been restored from it
}

// laterReader reads the later state. It may use dir, and leaves it missing.
// With an error it may return fewer or older configurations.
type laterReader func(t Target, dir string) (laterState, error)

func configurationIn(s *journal.Store) (configuration, error) {
	noEvents := func([]journal.Row) uint64 { return math.MaxInt64 } // each change writes its rows too
	stored, err := s.Load(orgShard, org.Self, noEvents)
	if err != nil {
		return configuration{}, err
	}
	m := org.New()
	for _, row := range stored.Rows {
		if len(row.Rest) == 0 { // the head
			continue
		}
		if err := m.LoadRow(row.Rest, row.Value, false); err != nil {
			return configuration{}, err
		}
	}
	return configuration{m.Config(), stored.Version}, nil
}

// findRevocations adds what was revoked between the state of a restored store and the later state.
func (r *Restored) findRevocations(s *journal.Store, later laterState) {
	if later.own.version == 0 && len(later.successors) == 0 {
		return
	}
	restored, err := configurationIn(s)
	if err != nil {
		r.warnOfRevocations(err)
		return
	}
	configs := later.successors // their versions say nothing, because they may have begun at an earlier moment
	if restored.version < later.own.version {
		configs = append(configs, later.own.Config)
	}
	var warnings []string
	r.Revocations, warnings = revocationsBetween(restored.Config, configs...)
	r.Warnings = append(r.Warnings, warnings...)
}

// warnOfRevocations reports that the later state is not fully known. That must not prevent a restore: damage
// after the restored moment may be the reason for it.
func (r *Restored) warnOfRevocations(err error) {
	r.Warnings = append(r.Warnings, "check the API keys and accounts, because some that were revoked later "+
		"may be valid again: "+strings.TrimPrefix(err.Error(), "backup: "))
}

// laterThanBackup is the laterReader of a restore without a log.
func (b *Backup) laterThanBackup(ctx context.Context, t Target, dir string) (laterState, error) {
	m := Moment{From: b.from, Backup: b.name, Until: b.Began, Keys: b.identities}
	h, _, err := m.history(ctx)
	if err != nil {
		return laterState{}, err
	}
	base := slices.IndexFunc(h.backups, func(other baseBackup) bool { return other.Name == b.name })
	return m.readLater(ctx, h, h.backups[base], b.Began, t, dir)
}

// readLater is the laterReader of a restore that begins with base and ends at a time.
func (m Moment) readLater(
	ctx context.Context, h *History, base baseBackup, end time.Time, t Target, dir string,
) (later laterState, err error) {
	later.own, err = m.laterConfiguration(ctx, h, base, t, dir)
	for _, other := range h.others {
		if !other.maySucceed(h, end) {
			continue
		}
		c, failed := m.laterConfiguration(ctx, other, baseBackup{At: end}, t, dir)
		if c.Config != nil {
			later.successors = append(later.successors, c.Config)
		}
		if failed != nil {
			err = errors.Join(err, fmt.Errorf("the later cluster %s may have been restored from this one: %w",
				other.Name, failed))
		}
	}
	return later, err
}

// maySucceed reports whether h may continue the centre of another history after a time. A restore keeps the
// ORIGIN in the names of logs. Without a log nothing tells a successor from another centre, but that one has
// other ids, so its configuration revokes nothing.
func (h *History) maySucceed(earlier *History, after time.Time) bool {
	_, origin, _ := strings.Cut(h.Name, "-")
	if h.HasLog() && earlier.HasLog() && !strings.HasSuffix(earlier.Name, origin) {
		return false
	}
	return slices.ContainsFunc(h.backups, func(b baseBackup) bool { return b.At.After(after) })
}

// laterConfiguration returns the newest configuration of a history, or none if a restore that begins with base
// has it. Revoked keys and deactivated accounts stay in the configuration, so it needs only the newest backup
// and the log after that one.
func (m Moment) laterConfiguration(
	ctx context.Context, h *History, base baseBackup, t Target, dir string,
) (configuration, error) {
	latest := Moment{From: m.From, Keys: m.Keys}
	candidates, err := latest.candidates(ctx, h)
	if err != nil {
		return configuration{}, err
	}
	var failed error
	for _, b := range candidates {
		if b.Log == "" && b.Name == base.Name || b.Log != "" && b.Log == base.Log && m.Until.IsZero() {
			break // the restore has all of it
		}
		c, err := latest.readConfiguration(ctx, h, b, t, dir)
		failed = cmp.Or(failed, err)
		if c.Config != nil || !b.At.After(base.At) {
			return c, failed
		}
	}
	return configuration{}, failed
}

// readConfiguration restores only the shard of the configuration into dir, from a backup and all of its log.
// After a fault of the log it returns the error together with the configuration before the fault.
func (m Moment) readConfiguration(
	ctx context.Context, h *History, b baseBackup, t Target, dir string,
) (c configuration, err error) {
	opened, err := Open(ctx, m.From, b.Name, m.Keys)
	if err != nil {
		return c, err
	}
	defer func() { err = errors.Join(err, t.FS.RemoveAll(dir)) }()
	anyKey := [32]byte{1} // a store without a key would create the shards of a new cluster
	s, err := t.openStore(dir, anyKey, len(opened.Shards))
	if err != nil {
		return c, err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	if err := opened.install(ctx, s, orgShard, func(int64) {}); err != nil {
		return c, fmt.Errorf("%s: %w", Location(m.From, b.Name), err)
	}
	fault := m.replayConfiguration(ctx, h, b, s, t.Progress)
	c, err = configurationIn(s)
	return c, errors.Join(fault, err)
}

func (m Moment) replayConfiguration(ctx context.Context, h *History, b baseBackup, s *journal.Store, p Progress) error {
	log, _, err := m.logOf(ctx, h, b)
	if err != nil {
		return err
	}
	done := p.stage("look for later revocations, segments", int64(len(log.segments)), 1)
	err = log.read(ctx, done, func(run journal.Run) error {
		if run.Shard != orgShard {
			return nil
		}
		return s.Replay(run)
	})
	if err == nil && log.chain.missing != 0 {
		return errors.New(log.chain.missingText(m.From, b.Log))
	}
	return err
}
