package node

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/actors"
	"parley/cluster/backup"
	"parley/engine/erasures"
	"parley/engine/id"
	"parley/engine/msg/era"
	"parley/index/list"
	"parley/index/search"
	"parley/node/keystore"
)

// questionPurged asks a node for its purgeReport.
const questionPurged = "purged"

// purgeReport is what a node knows about erased text that is still in files.
type purgeReport struct {
	Shards  []uint16 // that it leads
	Waiting []id.ID  // nodes that have not purged the log's files of those shards
	Indexes bool     // the files of its own indexes contain no text that is erased in its replicas
}

// purgeWait is how long a node has for its report.
const purgeWait = 5 * time.Second

func (n *Node) purgeReport(ctx context.Context) (r purgeReport, err error) {
	members := map[id.ID]bool{}
	for _, m := range n.members() {
		members[id.FromBytes(m.Id)] = true
	}
	for shard := range uint16(id.Shards) {
		if n.replicas.Term(shard) == 0 {
			continue
		}
		receipts, err := n.replicas.ReceiptsFrom(shard, n.purgedBefore[shard].Load())
		if err != nil {
			return r, err
		}
		r.Shards = append(r.Shards, shard)
		complete := true
		for _, receipt := range receipts {
			for _, m := range receipt.Waiting {
				if complete = complete && !members[m.Node]; !slices.Contains(r.Waiting, m.Node) {
					r.Waiting = append(r.Waiting, m.Node)
				}
			}
			if complete {
				n.purgedBefore[shard].Store(receipt.Index + 1)
			}
		}
	}
	ctx, cancel := context.WithTimeout(ctx, purgeWait/2)
	defer cancel()
	r.Indexes = len(n.core.Feed.CatchUp(ctx, list.Name))+len(n.core.Feed.CatchUp(ctx, search.Name)) == 0 && !n.core.List.Erasing() && !n.core.Search.Erasing()
	return r, nil
}

func (n *Node) answerPurged() {
	n.peers.requests.Answer(questionPurged, func(id.ID, []byte) ([]byte, error) {
		r, err := n.purgeReport(context.Background())
		if err != nil {
			return nil, err
		}
		return json.Marshal(r)
	})
}

// purges implements actornode.Purges. The nodes are asked twice. A node that has purged the log has applied the erasure, and only after that
// does the state of its indexes count.
func (n *Node) purges(ctx context.Context) (done, waiting []*era.Node, err error) {
	members := n.members()
	logs := n.purgeReports(ctx, members)
	led, unpurged := map[uint16]bool{}, map[id.ID]bool{}
	for _, r := range logs {
		for _, shard := range r.Shards {
			led[shard] = true
		}
		for _, node := range r.Waiting {
			unpurged[node] = true
		}
	}
	for i, r := range n.purgeReports(ctx, members) {
		if m := members[i]; len(led) == id.Shards && !unpurged[id.FromBytes(m.Id)] && r.Indexes {
			done = append(done, m)
		} else {
			waiting = append(waiting, m)
		}
	}
	return done, waiting, ctx.Err()
}

// members returns the nodes of the cluster, also those that are down.
func (n *Node) members() (all []*era.Node) {
	if n.peers == nil {
		name, _ := keystore.NodeName(n.conf)
		return []*era.Node{{Id: n.replicas.NodeID().Bytes(), Name: name}}
	}
	view, _ := n.peers.members.Load().View()
	for _, m := range view.Members {
		if !m.Replaced {
			all = append(all, &era.Node{Id: m.ID.Bytes(), Name: m.Name})
		}
	}
	return all
}

// purgeReports asks nodes for their reports. That of a node which does not answer is empty.
func (n *Node) purgeReports(ctx context.Context, nodes []*era.Node) []purgeReport {
	ctx, cancel := context.WithTimeout(ctx, purgeWait)
	defer cancel()
	reports := make([]purgeReport, len(nodes))
	var asked sync.WaitGroup
	for i, m := range nodes {
		asked.Go(func() {
			var r purgeReport
			var err error
			if node := id.FromBytes(m.Id); node == n.replicas.NodeID() {
				r, err = n.purgeReport(ctx)
			} else {
				var body []byte
				if body, err = n.peers.requests.Ask(ctx, node, questionPurged, nil); err == nil {
					err = json.Unmarshal(body, &r)
				}
			}
			if err == nil {
				reports[i] = r
			}
		})
	}
	asked.Wait()
	return reports
}

// listErasures returns all entries of the register. An erasure that is redacted has two.
func (n *Node) listErasures(ctx context.Context) (all []*era.Erasure, err error) {
	for h := (actors.History{Target: erasures.Register, Limit: 1000}); ; {
		events, err := n.actors.History(ctx, h)
		if err != nil || len(events) == 0 {
			return all, err
		}
		for _, e := range events {
			body, _ := e.Body.(*era.Event)
			for _, entry := range [...]*era.Erasure{body.GetRecorded(), body.GetRedacted()} {
				if entry != nil {
					all = append(all, entry)
				}
			}
			h.After = e.Seq
		}
	}
}

// repeatErasures repeats the erasures that are newer than the backup from which the data folder was restored, and waits until nobody can
// read that data. The list is removed last, so a start that is interrupted continues.
func (n *Node) repeatErasures(ctx context.Context) error {
	files, name := cmp.Or(n.opts.FS, vfs.Default), filepath.Join(n.conf.Data, backup.ErasuresName)
	listed, err := backup.ReadErasures(files, name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	n.checks.Drain("the erasures since the backup are repeated")
	defer n.checks.Drain("")
	if len(listed) > 0 && n.clusterVersion() < 3 {
		if err := n.raiseAlone(ctx); err != nil {
			return err
		}
	}
	registered, err := n.listErasures(ctx)
	if err != nil {
		return err
	}
	known := map[string]bool{}
	for _, e := range registered {
		known[erasures.Key(e)] = true
	}
	for _, e := range listed {
		if known[erasures.Key(e)] {
			continue
		}
		if err := n.actors.Do(ctx, erasures.Register, &era.Command{Body: &era.Command_Record{Record: e}}); err != nil {
			return err
		}
	}
	if err := n.awaitRedacted(ctx); err != nil {
		return err
	}
	return files.Remove(name)
}

func (n *Node) awaitRedacted(ctx context.Context) error {
	look := time.NewTicker(200 * time.Millisecond)
	defer look.Stop()
	for looks := 0; ; looks++ {
		m, err := n.actors.View(ctx, erasures.Register)
		if v, _ := m.(*era.View); err == nil && len(v.GetPending()) == 0 {
			return nil
		}
		if looks%50 == 25 {
			why := ""
			if s, _ := n.actors.EntityStatus(ctx, erasures.Register); len(s.Effects) > 0 {
				why = s.Effects[0].Why
			}
			n.log.Warn("the node serves when the erasures since the backup are repeated", "waits_for", why)
		}
		select {
		case <-look.C:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// retainEvery is how often a node looks for conversations whose retention period is over.
const retainEvery = time.Hour

// eraseExpired erases conversations by the retention periods of their inboxes until ctx ends. The first look comes soon, because a restored
// backup may have many.
func (n *Node) eraseExpired(ctx context.Context) {
	for next := 10 * time.Second; ; next = min(2*next, retainEvery) {
		select {
		case <-time.After(next):
		case <-ctx.Done():
			return
		}
		erased, err := n.actors.EraseExpired(ctx)
		if erased > 0 {
			n.log.Info("conversations were erased, because their retention period is over", "conversations", erased)
		}
		if err != nil && ctx.Err() == nil {
			n.log.Warn("conversations whose retention period is over are erased later", "err", err)
		}
	}
}
