package node

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/cluster/filestore"
	"parley/cluster/journal"
	"parley/cluster/replica"
	"parley/internal/backoff"
	"parley/node/admin"
)

const (
	// objectSweepEvery is how often a node removes the objects that are not needed.
	objectSweepEvery = time.Minute
	// storePoll is how often it checks the store of attachments.
	storePoll = 30 * time.Second
	// failingStorePoll replaces it after a failed request, so that the warning ends soon after the fault.
	failingStorePoll = 5 * time.Second
)

// openFileStore opens the store that attachments.store names, if there is one.
func (n *Node) openFileStore(log *journal.Store, r *replica.Options) error {
	failures := filestore.NewFailures()
	r.Registerer.MustRegister(failures)
	if n.conf.Attachments.Store == "" {
		return nil
	}
	bucket, err := admin.OpenBucket(n.conf.Attachments.Store, n.conf.S3, n.opts.Network)
	if err != nil {
		return fmt.Errorf("attachments.store: %w", err)
	}
	n.fileStore = filestore.New(filestore.Options{
		Bucket: bucket, Cluster: log.ClusterID(), Node: log.NodeID(), Now: n.opts.Now, Rand: n.opts.Rand, Logger: n.log, Failures: failures,
	})
	r.Objects, r.ClusterVersion = n.fileStore, n.clusterVersion
	return nil
}

// versioningNote is a warning that the status leaves out, because it also stays for a bucket whose old versions expire.
const versioningNote = "versioning"

// watchFileStore checks and sweeps the store until ctx ends. A store that fails does not make the node unready, because chats go on.
func (n *Node) watchFileStore(ctx context.Context, registry prometheus.Registerer) {
	if n.fileStore == nil {
		return
	}
	var warning atomic.Value
	warning.Store("")
	registry.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "parley_attachment_store_versioned", Help: "1 if the bucket of attachments has versioning or may have soft delete, or if that cannot be checked.",
	}, func() float64 { return float64(min(1, len(warning.Load().(string)))) }))
	n.checks.Note("attachments", n.fileStore.Failure)
	n.checks.Note(versioningNote, func() string { return warning.Load().(string) })
	if n.clusterVersion() < journal.ObjectsSince {
		n.log.Warn("attachments stay on the nodes for now", "err", replica.ErrOldVersion)
	}
	n.retention.Go(func() {
		defer n.fileStore.Close()
		var swept time.Time
		for {
			if text, err := n.fileStore.Check(ctx); err == nil { // the store logs its failures
				if was := warning.Swap(text); was == "" && text != "" {
					n.log.Warn(text)
				}
				now := n.opts.Now()
				if now.Sub(swept).Abs() >= objectSweepEvery {
					n.replicas.SweepObjects(now)
					swept = now
				}
			}
			if !n.awaitStoreCheck(ctx) {
				return
			}
		}
	})
}

// awaitStoreCheck waits until the next check of the store is due. It returns false if ctx ends first.
func (n *Node) awaitStoreCheck(ctx context.Context) bool {
	for range storePoll / failingStorePoll {
		if !backoff.Sleep(ctx, failingStorePoll) {
			return false
		}
		if n.fileStore.Failure() != "" {
			break
		}
	}
	return true
}
