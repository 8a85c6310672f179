package node

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/cluster/backup"
	"parley/cluster/cut"
	"parley/cluster/journal"
	"parley/engine/id"
)

// answerCuts lets this node take part in the cuts of a continuous backup. It does so whatever its own settings are, because they are changed one
// node at a time.
func (n *Node) answerCuts() {
	n.cutter = cut.New(cut.Options{
		Host: n.replicas, Marker: n.peers.Marker, Requests: n.peers.requests, Others: n.aliveOthers, Relayed: n.peers.Relays.Relayed,
		Noted: func(note cut.Note) {
			if s := n.shipper.Load(); s != nil {
				s.Noted(note)
			}
		},
	})
}

func (n *Node) aliveOthers() (all []id.ID) {
	view, _ := n.peers.members.Load().View()
	for _, m := range view.Members {
		if m.Alive && !m.Replaced && m.ID != n.peers.node {
			all = append(all, m.ID)
		}
	}
	return all
}

// retainBytes returns how much of the applied entries the log keeps in memory.
func (n *Node) retainBytes() int64 {
	if !n.conf.Backup.Continuous {
		return 0
	}
	return backup.RetainBytes
}

// startShipper starts the continuous backup. The function that it returns writes what is missing, and ends it.
func (s *backupSchedule) startShipper(r prometheus.Registerer) (stop func()) {
	n := s.node
	if n.clusterVersion() < cut.Since {
		n.log.Warn("backup.continuous has no effect until parley cluster raise-version")
	}
	s.shipper = backup.NewShipper(backup.ShipperOptions{
		Host: n.replicas, Cutter: n.cutter, To: s.opts.To, Recipients: s.opts.Recipients, Now: n.opts.Now, Rand: n.opts.Rand, Logger: n.log,
		Active: func() bool { return n.clusterVersion() >= cut.Since && !n.Paused() }, Origin: n.core.Origin, Begin: s.beginLog,
		RolledBack: n.stopRolledBack,
	})
	n.shipper.Store(s.shipper)
	s.opts.Anchor = s.shipper.Anchor
	n.checks.Note("destination", s.destinationNote)
	r.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "parley_backup_restorable_age_seconds", Help: "Age of the newest moment that the continuous backup can restore. It is missing without backup.continuous.",
	}, func() float64 { return s.shipper.Age().Seconds() }))
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { s.shipper.Run(ctx) })
	select { // clients wait for the comparison, because the data may be older than the backup
	case <-s.shipper.Compared():
	case <-time.After(compareLogWithin):
	}
	return func() {
		cancel()
		running.Wait()
		n.cutter.Close()
	}
}

// compareLogWithin is how long the start of a node waits for a destination that does not answer.
const compareLogWithin = 3 * time.Second

// stopRolledBack ends the node, because its data is older than the continuous backup. It would serve without
// acknowledged messages, erasures and revocations.
func (n *Node) stopRolledBack(until time.Time, cause error) {
	n.replicas.StopRolledBack(fmt.Errorf("the continuous backup in %s has changes until %s that this cluster lacks (%w). "+
		"Either an older copy of a data folder was put back, or a copy of the folder has run with the same backup.to. "+
		"To get these changes, put the newest folder back, recover a stopped node that has them, "+
		"or run parley restore with --until latest into an empty folder. "+
		"To continue without them, set backup.to to a new place, and delete the file %s in the data folder",
		n.backupLocation(), backup.TimeText(until), cause, journal.RolledBack))
}

// lostBackupsNoteFor is how long a node warns that the destination has lost its backups. The new backup does
// not end the warning, because it may have gone to the empty mount point of a share.
const lostBackupsNoteFor = time.Hour

func (s *backupSchedule) destinationNote() string {
	lost := s.shipper.Lost()
	if lost.IsZero() || s.node.opts.Now().Sub(lost) > lostBackupsNoteFor {
		return ""
	}
	return "backups have disappeared from backup.to. A new one was begun at " + lost.UTC().Format(time.RFC3339) +
		". Check that it is mounted, and that nothing else removes files there. This warning lasts an hour at most"
}
