package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/actors"
	"parley/cluster/backup"
	"parley/engine/erasures"
	"parley/engine/id"
	"parley/engine/org"
	"parley/internal/backoff"
	"parley/node/admin"
)

// A node searches backup.to for foreign backups after pauses that begin with firstSearchAfter and double.
const (
	firstSearchAfter = time.Second
	searchUnsettled  = 30 * time.Second // the longest pause after a finding or a failure
	searchSettled    = 10 * time.Minute // the longest pause otherwise; a shared folder may be mounted late
)

// errUnsettled is returned by a search whose result would say nothing. The last result then stays.
var errUnsettled = errors.New("the search must be repeated")

// watchForeignBackups tells operators while backup.to has backups that are older than this centre, until
// ctx ends. The centre may then have been created in place of one that was lost. See DESIGN.md.
func (n *Node) watchForeignBackups(ctx context.Context, r prometheus.Registerer) {
	var finding atomic.Pointer[string]
	finding.Store(new(""))
	r.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "parley_backup_foreign",
		Help: "1 while backup.to has backups that are older than this centre, or cannot be read " +
			"before the centre's first backup. The centre may have replaced a lost one.",
	}, func() float64 {
		if *finding.Load() == "" {
			return 0
		}
		return 1
	}))
	if n.peers == nil || n.backupLocation() == "" {
		return
	}
	n.checks.Note("backups", func() string { return *finding.Load() })
	n.retention.Go(func() {
		finder := &backupFinder{node: n}
		longest := searchUnsettled
		for tries := 0; backoff.Sleep(ctx, backoff.Delay(firstSearchAfter, longest, tries)); tries++ {
			longest = searchUnsettled
			found, err := n.searchForeignBackups(ctx, finder)
			if err != nil || ctx.Err() != nil {
				continue
			}
			switch before := *finding.Swap(&found); {
			case found == "":
				longest = searchSettled
			case found != before:
				n.log.Error("backup.to needs attention", "found", found)
			}
		}
	})
}

// searchForeignBackups returns what operators must know about backup.to, or "".
// Errors: errUnsettled, and those of a shard without a leader.
func (n *Node) searchForeignBackups(ctx context.Context, finder *backupFinder) (string, error) {
	if n.Paused() { // it may be a copy that has the settings of the original
		return "", errUnsettled
	}
	created, err := n.createdAt(ctx)
	if err != nil {
		return "", err
	}
	head, err := n.registerHead(ctx)
	if err != nil {
		return "", err
	}
	var own []string
	backedUp := false
	for _, b := range head.GetBackups() {
		own = append(own, strings.TrimSuffix(b.Name, ".part"))
		backedUp = backedUp || !b.Log && admin.BackupRecord{Name: b.Name}.Finished()
	}
	found, err := finder.find(ctx, n.backupLocation(), func(ctx context.Context, d backup.Destination) (string, error) {
		return backup.NewestBefore(ctx, d, created, own)
	})
	place := "backup.to"
	if n.conf.Backup.To == "" {
		place = n.conf.LocalBackups()
	}
	switch {
	case err != nil && backedUp: // the alerts on the age of the backups cover this
		return "", errUnsettled
	case err != nil:
		return fmt.Sprintf("%s cannot be read, so it may have the backups of a lost centre: %v", place, err), nil
	case found == "":
		return "", nil
	}
	return fmt.Sprintf("%s has backups of another centre, such as %s, from before this one was created at %s. "+
		"If that centre was lost, stop all nodes and run parley restore %s --until latest. "+
		"Otherwise move those backups away, or give this centre its own backup.to",
		place, found, created.UTC().Format(time.RFC3339), n.backupLocation()), nil
}

// createdAt returns the time of the centre's first configuration, or of its first backup if that was earlier.
// A restore keeps both.
func (n *Node) createdAt(ctx context.Context) (time.Time, error) {
	ctx, cancel := context.WithTimeout(ctx, searchWithin)
	defer cancel()
	var times []time.Time
	for _, target := range []id.Ref{org.Self, erasures.Register} {
		first, err := n.actors.History(ctx, actors.History{Target: target, Limit: 1})
		if err != nil {
			return time.Time{}, err
		}
		if len(first) > 0 {
			times = append(times, first[0].At)
		}
	}
	if len(times) == 0 {
		return time.Time{}, errUnsettled
	}
	return slices.MinFunc(times, time.Time.Compare), nil
}
