package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/prometheus/client_golang/prometheus"

	"parley/cluster/journal"
	"parley/cluster/member"
	"parley/cluster/rebalancer"
	"parley/engine/id"
	"parley/node/keystore"
	"parley/node/ops/probe"
)

// openLog opens the data folder and connects to the other nodes. An existing folder identifies the node. With a new one the
// node begins a cluster, or joins one.
func (n *Node) openLog(ctx context.Context, registry prometheus.Registerer, m *discovery) (*journal.Store, error) {
	o := changed(journal.Options{
		Dir: n.conf.Data, FS: n.opts.FS, Rand: n.opts.Rand, Now: n.opts.Now, Logger: n.log, Registerer: registry, Newest: n.opts.NewestVersion,
		ReserveBytes: reserve(int64(n.conf.Limits.DiskReserve)), Shards: uint16(n.conf.Shards), Fatal: n.fatal, RetainBytes: n.retainBytes(),
		MemTableBytes: n.opts.memoryShare(24, journal.DefaultMemTable), CacheBytes: n.opts.memoryShare(24, journal.DefaultCache),
		OpenFiles: n.opts.databaseFiles(),
	}, n.opts.Journal)
	if m == nil {
		store, err := journal.OpenStore(o)
		if err != nil {
			return nil, err
		}
		return store, store.MarkVersion(n.opts.NewestVersion)
	}
	made, err := n.renew(m)
	if err != nil {
		return nil, err
	}
	if err := n.checkSpace(); err != nil {
		return nil, err
	}
	if made {
		n.warnOfNewCentre()
	}
	if !made && (m.must || m.known) { // a folder that knows other nodes has belonged to their cluster
		m.must = true
		return n.joinCluster(ctx, registry, m, o)
	}
	m.must = false // all nodes may be starting, and one has to be the first
	var k keystore.Keys
	if !made {
		if k, err = keystore.Find(n.conf, id.ID{}, false, n.opts.Now()); err != nil {
			return nil, err
		}
		if err := n.newFoundingGuard(k).await(ctx); err != nil {
			return nil, err
		}
		o.Cluster = k.Identity.Cluster()
	}
	store, err := journal.OpenStore(o)
	if err != nil {
		return nil, err
	}
	if made {
		if k, err = keystore.Find(n.conf, store.ClusterID(), false, n.opts.Now()); err != nil {
			return nil, errors.Join(err, store.Close())
		}
	}
	if k.Identity.Cluster() != store.ClusterID() {
		return nil, errors.Join(fmt.Errorf("%s belongs to cluster %s, but the keys belong to %s: give the keys of this cluster, or an empty data folder. To replace the keys of a cluster, run parley cluster rotate-keys", n.conf.Data, store.ClusterID(), k.Identity.Cluster()), store.Close())
	}
	if m.version = rebalancer.VersionIn(store.Load); m.version > n.opts.NewestVersion {
		return nil, errors.Join(member.TooOld(k.Identity.Name(), n.opts.NewestVersion, m.version), store.Close())
	}
	if err = k.Save(); err == nil {
		n.peers, err = openPeers(ctx, &n.opts, *m, k, store.NodeID(), secretOf(store), registry)
	}
	if err != nil {
		return nil, errors.Join(err, store.Close())
	}
	return store, nil
}

// spaceToStart is the least free space with which a node starts.
const spaceToStart = 16 << 20

// checkSpace keeps a node from starting on a full disk, where it would take its indexes for damaged, and end at one of its first writes.
func (n *Node) checkSpace() error {
	free, err := probe.FreeBytes(n.conf.Data)
	if errors.Is(err, fs.ErrNotExist) {
		free, err = probe.FreeBytes(filepath.Dir(n.conf.Data))
	}
	if err != nil || free >= spaceToStart {
		return nil
	}
	return fmt.Errorf("the disk of %s is full: %d MiB are free. Enlarge it or remove other files, until more than limits.disk_reserve (%s) is free. "+
		"Of the data folder, only %s may be deleted, which the node rebuilds", n.conf.Data, free>>20, n.conf.Limits.DiskReserve, filepath.Join(n.conf.Data, journal.IndexName))
}

// renew empties a folder that was condemned: its contents must not be served, and the other nodes will send them again. It
// reports whether there is a folder to open.
func (n *Node) renew(m *discovery) (bool, error) {
	before, err := journal.Exists(vfs.Default, n.conf.Data)
	if err != nil || !before {
		return false, err
	}
	if err := journal.ClearCondemned(vfs.Default, n.conf.Data); err != nil {
		return false, err
	}
	after, err := journal.Exists(vfs.Default, n.conf.Data)
	if err == nil && !after {
		n.log.Warn("the data folder was marked as damaged and is emptied: this node starts as a new one and copies its data from the others", "data", n.conf.Data)
		m.must = true
	}
	return after, err
}

// joinCluster connects to the cluster first, because a new folder contains the cluster's key. With Options.Expect, this node may
// turn out to be the one that creates the cluster.
func (n *Node) joinCluster(ctx context.Context, registry prometheus.Registerer, m *discovery, o journal.Options) (*journal.Store, error) {
	k, err := keystore.Find(n.conf, id.ID{}, true, n.opts.Now())
	if err != nil {
		return nil, err
	}
	o.Cluster = k.Identity.Cluster()
	if _, err := io.ReadFull(n.opts.Rand, o.Node[:]); err != nil {
		return nil, err
	}
	if n.opts.Expect {
		m.must, m.named = false, false // Await contacts the others
	}
	if n.peers, err = openPeers(ctx, &n.opts, *m, k, o.Node, member.Secret{}, registry); err != nil {
		return nil, err
	}
	switch secret, err := n.fetchSecret(ctx, m, k); {
	case err != nil:
		return nil, errors.Join(err, n.closePeers())
	case secret == member.Secret{}:
		n.log.Info("all expected nodes are without data, and this node creates the cluster")
	case o.Shards != 0 && o.Shards != secret.Shards:
		return nil, errors.Join(fmt.Errorf("the cluster has %d shards, not %d. A joining node gets the number from the cluster: leave out --shards and the setting shards", secret.Shards, o.Shards), n.closePeers())
	default:
		o.Key, o.Shards, o.Lineage = secret.Key, secret.Shards, journal.Lineage{Count: secret.Recovered, Mark: secret.Mark}
	}
	store, err := journal.OpenStore(o)
	if err != nil {
		return nil, errors.Join(err, n.closePeers())
	}
	if err := k.Save(); err != nil {
		return nil, errors.Join(err, store.Close(), n.closePeers())
	}
	return store, nil
}

// fetchSecret returns the secret of the cluster, or the zero one if this node has to create the cluster.
func (n *Node) fetchSecret(ctx context.Context, m *discovery, k keystore.Keys) (member.Secret, error) {
	members := n.peers.members.Load()
	if n.opts.Expect {
		guard := n.newFoundingGuard(k)
		if err := guard.listen(); err != nil {
			return member.Secret{}, err
		}
		secret, err := members.Await(ctx, n.peers.requests, member.Expected{
			Seeds: n.opts.Join, Discover: n.opts.Discover, WasMember: m.known, Permit: guard.check, Waiting: guard.tell,
		})
		if err == nil {
			guard.end(secret == member.Secret{})
		}
		return secret, err
	}
	ctx, cancel := context.WithTimeout(ctx, joinWithin)
	defer cancel()
	return members.FetchKey(ctx, n.peers.requests)
}

// clusterLog is what is needed of a node's log to describe its cluster: journal.Store.
type clusterLog interface {
	ClusterKey() [32]byte
	Lineage() journal.Lineage
	Shards() uint16
}

// secretOf returns the secret that joining nodes get.
func secretOf(l clusterLog) member.Secret {
	lineage := l.Lineage()
	return member.Secret{Key: l.ClusterKey(), Recovered: lineage.Count, Mark: lineage.Mark, Shards: l.Shards()}
}
