package node

import (
	"cmp"
	"context"
	"math"
	"strconv"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/backup"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/org"
	"parley/node/admin"
)

// Paused reports whether the centre must not contact other systems (centre.Config.Paused). Every part that does so asks this. On a
// restored node it is true before the configuration has the pause, because the effects of the backup begin when their shards open.
func (n *Node) Paused() bool {
	c := n.actors.Config()
	return c.Version < n.pauseVersion.Load() || c.Paused()
}

// readRestoreNote returns what a restore has left in the data folder, or nil. It is called before the shards open.
func (n *Node) readRestoreNote() (*backup.Note, error) {
	note, err := backup.ReadNote(cmp.Or(n.opts.FS, vfs.Default), n.conf.Data)
	if note != nil && !note.Resume {
		n.pauseVersion.Store(math.MaxUint64)
	}
	return note, err
}

// pauseRestored puts the pause into the configuration, from which all later nodes have it. The note is removed last, so a start that is
// interrupted continues. note is nil unless this is the first start after a restore.
func (n *Node) pauseRestored(ctx context.Context, note *backup.Note) error {
	if note == nil {
		return nil
	}
	var err error
	if note.Resume {
		err = n.resume(ctx, false)
	} else {
		err = n.pause(ctx, note.BackupAt)
	}
	if err != nil {
		return err
	}
	return backup.RemoveNote(cmp.Or(n.opts.FS, vfs.Default), n.conf.Data)
}

func (n *Node) pause(ctx context.Context, backupAt time.Time) error {
	if n.clusterVersion() < org.PauseSince { // a node of that version could join, and would ignore the pause
		if err := n.raiseAlone(ctx); err != nil {
			return err
		}
	}
	version, err := n.configure(ctx, &cfg.Command{Body: &cfg.Command_Pause{Pause: &cfg.Pause{BackupAt: backupAt.UnixMilli()}}})
	if err == nil {
		n.pauseVersion.Store(version)
	}
	return err
}

// resume ends the pause, if there is one. withhold is as in centre.Pause.
func (n *Node) resume(ctx context.Context, withhold bool) error {
	if !n.Paused() {
		return nil
	}
	_, err := n.configure(ctx, &cfg.Command{Body: &cfg.Command_Resume{Resume: &cfg.Resume{Withhold: withhold}}})
	return err
}

// pauseNote is the warning of the health page.
func (n *Node) pauseNote() string {
	if !n.Paused() {
		return ""
	}
	return "this centre was restored from a backup, and e-mail and Web Push are paused, as are integrations and scheduled or continuous backups. If it replaces the original, run parley admin resume"
}

func (n *Node) pauseStatus(ctx context.Context) admin.PauseStatus {
	p := n.actors.Config().Settings.GetPause()
	if !p.Active() {
		return admin.PauseStatus{}
	}
	return admin.PauseStatus{Paused: true, BackupAt: time.UnixMilli(p.BackupAt).UTC(), Waiting: n.pausedEffects(ctx)}
}

// questionPaused asks a node how many of its effects wait for the end of the pause.
const questionPaused = "paused"

func (n *Node) answerPaused() {
	n.peers.requests.Answer(questionPaused, func(id.ID, []byte) ([]byte, error) { return []byte(strconv.Itoa(n.actors.PausedEffects())), nil })
}

// pausedEffects returns how many e-mails and other effects wait for the end of the pause, on all nodes that answer.
func (n *Node) pausedEffects(ctx context.Context) int {
	all := n.actors.PausedEffects()
	for _, answer := range n.askOthers(ctx, questionPaused, nil) {
		count, _ := strconv.Atoi(string(answer)) // 0 if it is no number
		all += count
	}
	return all
}

// subscribed returns the agents who get Web Push from this node.
func (n *Node) subscribed() []id.ID {
	if n.Paused() {
		return nil
	}
	return n.actors.Subscribed()
}
