package node

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"sync"
	"time"

	"parley/actors"
	"parley/engine/erasures"
	"parley/engine/id"
	"parley/engine/msg/era"
	"parley/internal/panics"
	"parley/node/admin"
	"parley/node/status"
)

// questionStatus asks a node for its status.Report.
const questionStatus = "status"

// lastBackupWithin is how long a status waits for the list of backups.
const lastBackupWithin = 2 * time.Second

// addNotes registers the warnings about the entities and effects of this node's shards.
func (n *Node) addNotes() {
	note := func(name, format string, count func() int) {
		n.checks.Note(name, func() string {
			if found := count(); found > 0 {
				return fmt.Sprintf(format, found)
			}
			return ""
		})
	}
	note("quarantine", "%d entities are in quarantine; parley entity quarantined lists them",
		func() int { return len(n.actors.Quarantined()) })
	note("effects", "%d effects were given up; the log line 'an effect is parked' names them", n.actors.ParkedEffects)
	note("comparison", "the replicas of %d shards differ; do not restart or empty a node yet", n.replicas.UnlikeShards)
	n.checks.Note("outgoing", n.outgoingNote)
}

// answerStatus lets other nodes ask for the report of this one.
func (n *Node) answerStatus() {
	n.peers.requests.Answer(questionStatus, func(id.ID, []byte) ([]byte, error) { return json.Marshal(n.report()) })
}

func (n *Node) report() status.Report {
	r := status.Report{Node: n.replicas.NodeID(), Warnings: n.checks.Warnings(), Paused: n.Paused(), Unsent: n.actors.Unsent()}
	delete(r.Warnings, versioningNote)
	delete(r.Warnings, leadersNote) // the status counts them itself
	r.Backup = n.backupReport()
	return r
}

// reports returns the reports of this node and of the others that answer.
func (n *Node) reports(ctx context.Context) []status.Report {
	all := []status.Report{n.report()}
	for _, answer := range n.askOthers(ctx, questionStatus, nil) {
		var r status.Report
		if json.Unmarshal(answer, &r) == nil {
			all = append(all, r)
		}
	}
	return all
}

// unsentFor is how long the dashboards of a node share one answer of the other nodes.
const unsentFor = 5 * time.Second

// unsentCache has the last result of Node.unsent.
type unsentCache struct {
	sync.Mutex // held while the other nodes are asked
	at         time.Time
	all        []actors.Unsent
}

// unsent returns what waits to be sent on the nodes that answer, the oldest first.
func (n *Node) unsent(ctx context.Context) []actors.Unsent {
	c := &n.lastUnsent
	c.Lock()
	defer c.Unlock()
	if n.opts.Now().Sub(c.at).Abs() >= unsentFor {
		c.all = status.Unsent(n.reports(context.WithoutCancel(ctx)))
		c.at = n.opts.Now()
	}
	return slices.Clone(c.all)
}

// status returns the status of the cluster. Its parts are requested at the same time, because each of
// them waits for a node that does not answer.
func (n *Node) status(ctx context.Context) status.Status {
	in := status.Input{Describe: n.describeTarget}
	var parts panics.Group
	parts.Go(func() { in.Cluster = n.peers.rebalancer.Status(ctx, n.peers.requests) })
	parts.Go(func() { in.Reports = n.reports(ctx) })
	parts.Go(func() { in.LastBackup, in.LastBackupKnown = n.lastFullBackup(ctx) })
	parts.Wait()
	in.Now = n.opts.Now()
	return status.Combine(in)
}

// lastFullBackup returns the time of the newest complete backup, which is zero if there is none.
func (n *Node) lastFullBackup(ctx context.Context) (newest time.Time, known bool) {
	ctx, cancel := context.WithTimeout(ctx, lastBackupWithin)
	defer cancel()
	view, err := n.actors.View(ctx, erasures.Register)
	if err != nil {
		return time.Time{}, false
	}
	for _, b := range view.(*era.View).Head.GetBackups() {
		at := time.UnixMilli(b.At).UTC()
		if !b.Log && (admin.BackupRecord{Name: b.Name}).Finished() && at.After(newest) {
			newest = at
		}
	}
	return newest, true
}

// describeTarget returns the id and the name of the inbox or the integration to which effects go.
func (n *Node) describeTarget(target id.Ref) (formatted, name string) {
	c := n.actors.Config()
	if target.Kind == id.Mail {
		return id.Format(id.Inbox, target.ID), c.Inbox(target.ID).GetName()
	}
	return target.String(), c.Integrations[target.ID].GetName()
}
