package status

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// behindAfter is how far a continuous backup may be behind, as in the alert ParleyContinuousBackupBehind.
const behindAfter = time.Minute

// BackupReport is what a node knows about the backups that its settings ask for.
type BackupReport struct {
	Interval   time.Duration `json:"interval,omitempty"` // of the schedule; 0: there is none
	Continuous bool          `json:"continuous,omitempty"`

	NoDestination bool   `json:"no_destination,omitempty"` // backup.to is empty
	LocalFolder   string `json:"local_folder,omitempty"`   // of the backups of a single node without a destination

	// Age is that of the newest moment in the continuous backup. Unless Restorable is set, the node has
	// not learnt of one, and Age is the time since its start.
	Age        time.Duration `json:"age,omitempty"`
	Restorable bool          `json:"restorable,omitempty"`
}

// Backup says what a restore would lose.
type Backup struct {
	// RestorableAgeSeconds is the age of the newest moment that can be restored; nil: none is known.
	RestorableAgeSeconds *int `json:"restorable_age_seconds,omitempty"`

	Continuous      bool      `json:"continuous"`
	IntervalSeconds int       `json:"interval_seconds,omitempty"` // of the schedule; 0: there is none
	LastFullAt      time.Time `json:"last_full_at,omitzero"`
	Unknown         bool      `json:"unknown,omitempty"` // the list of full backups could not be read

	// LocalFolder is set if the only backups are those that a single node keeps beside its data.
	LocalFolder string `json:"local_folder,omitempty"`

	behind time.Duration // of the continuous backup, at least
}

// combineBackup takes the newest moment that any node knows, because one that is cut off or has just
// started does not learn what is stored.
func combineBackup(in Input) Backup {
	b := Backup{LastFullAt: in.LastBackup, Unknown: !in.LastBackupKnown}
	restorable := func(age time.Duration) {
		if b.RestorableAgeSeconds == nil || seconds(age) < *b.RestorableAgeSeconds {
			b.RestorableAgeSeconds = new(seconds(age))
		}
	}
	for _, r := range in.Reports {
		b.IntervalSeconds = max(b.IntervalSeconds, seconds(r.Backup.Interval))
		b.Continuous = b.Continuous || r.Backup.Continuous
		b.behind = max(b.behind, r.Backup.Age)
		b.LocalFolder = cmp.Or(b.LocalFolder, r.Backup.LocalFolder)
		if r.Backup.Restorable {
			restorable(r.Backup.Age)
		}
	}
	if b.RestorableAgeSeconds != nil {
		b.behind = duration(*b.RestorableAgeSeconds)
	}
	if !b.LastFullAt.IsZero() {
		restorable(in.Now.Sub(b.LastFullAt))
	}
	return b
}

// kindNoBackup is the kind of problem of a cluster that has no destination for backups.
const kindNoBackup = "no-backup"

// missingDestination returns the problem of a cluster with nodes whose backup.to is empty. One such node is enough,
// because any node may come to run the schedule.
func missingDestination(in Input) []Problem {
	var names []string
	for _, n := range in.Cluster.Nodes {
		lacks := func(r Report) bool { return r.Node == n.ID && r.Backup.NoDestination && r.Backup.LocalFolder == "" }
		if slices.ContainsFunc(in.Reports, lacks) {
			names = append(names, n.Name)
		}
	}
	if names == nil {
		return nil
	}
	return []Problem{{
		Kind: kindNoBackup, Nodes: names,
		Summary: "the cluster has no destination for backups: set backup.to on " + strings.Join(names, ", "),
		Details: []string{"Replicas do not replace a backup. With backup.to: none, the cluster makes no backups."},
	}}
}

// problem returns what is wrong with the backups, or "". The limits for full backups are those of the alert
// ParleyBackupTooOld.
func (b *Backup) problem(now time.Time, allLed bool) string {
	limit := 2 * duration(b.IntervalSeconds)
	limit = cmp.Or(limit, 48*time.Hour)
	age := duration(seconds(now.Sub(b.LastFullAt)))
	switch {
	case b.behind > behindAfter:
		return fmt.Sprintf("the continuous backup is at least %s behind", duration(seconds(b.behind)))
	case b.Unknown && allLed && b.IntervalSeconds > 0:
		return "the shard that lists the backups does not answer"
	case b.Unknown: // a shard without a leader is a problem of its own
	case b.LastFullAt.IsZero() && b.IntervalSeconds > 0:
		return "the schedule has made no backup yet"
	case !b.LastFullAt.IsZero() && age > limit:
		return fmt.Sprintf("the last full backup is %s old", age)
	}
	return ""
}

func (b *Backup) text() string {
	if b.LocalFolder == "" {
		return b.restorableText()
	}
	local := "the node keeps its backups in " + b.LocalFolder
	if b.IntervalSeconds == 0 {
		local += ", and makes them once it has run for 15 minutes"
	}
	return fmt.Sprintf("%s\nno backup leaves this machine until backup.to names another place: %s",
		b.restorableText(), local)
}

func (b *Backup) restorableText() string {
	switch {
	case b.RestorableAgeSeconds == nil && b.Unknown:
		return "unknown, because the shard that lists the backups does not answer"
	case b.RestorableAgeSeconds == nil:
		return "none is known, so nothing could be restored"
	}
	text := fmt.Sprintf("the newest restorable moment is %s old", duration(*b.RestorableAgeSeconds))
	if !b.LastFullAt.IsZero() {
		text += "; the last full backup is from " + b.LastFullAt.UTC().Format(time.RFC3339)
	}
	return text
}
