package journal

import (
	"errors"
	"fmt"
	"io"

	"github.com/cockroachdb/pebble/v2"

	"parley/engine/id"
)

// Position at which the log of a new shard starts. It is the same as if a snapshot of index 10 in term 5 had been installed, so
// that a replica that joins later can only start from a snapshot, which contains the group's members.
const (
	firstTerm  = 5
	firstIndex = 11
)

// Names of the rows in the N range, and of the cluster rows in shard 0.
const (
	nameCluster = "cluster"
	nameNode    = "node"
	nameFormat  = "format"
	nameKey     = "key"
	nameLineage = "lineage" // missing: the zero Lineage
	nameShards  = "shards"  // only with shardsFormat
)

// create writes the first batch of a new node: its identity and, if it creates a cluster, the state of every shard as if a
// snapshot of index 10 had been installed. If a crash occurs before the folder is marked as ready, this is repeated, because
// nothing else can have been written.
func (s *Store) create() error {
	b := s.db.NewBatch()
	defer b.Close()
	if _, closer, err := s.db.Get(nodeKey(nameFormat)); err == nil {
		closer.Close()
		if s.opts.Node.IsZero() {
			return s.markReady()
		}
		// The node has told the others its new id, and may be joining where the interrupted attempt created a cluster.
		if err := b.DeleteRange([]byte{0}, []byte{0xff}, nil); err != nil {
			return fmt.Errorf("journal: create: %w", err)
		}
	}
	shards := s.newShards()
	if err := s.identities(b, shards); err != nil {
		return err
	}
	if s.opts.Key == [32]byte{} {
		for shard := range shards {
			for _, kv := range []keyValue{
				{shardKey(rangeHard, shard), hardState{term: firstTerm, commit: firstIndex - 1}.value()},
				{shardKey(rangeTrunc, shard), entryPosition{firstIndex - 1, firstTerm}.value()},
				{subKey(shard, subApplied), applied{index: firstIndex - 1, term: firstTerm}.value()},
			} {
				if err := b.Set(kv.key, kv.value, nil); err != nil {
					return fmt.Errorf("journal: create: %w", err)
				}
			}
		}
	}
	if err := s.db.Apply(b, pebble.Sync); err != nil {
		return fmt.Errorf("journal: create: %w", err)
	}
	// A new database starts its first write-ahead log before it has set its format. The chunks of that log do not contain the offset
	// up to which the log was synced, which checkTail needs. A flush starts the next log.
	if err := s.db.Flush(); err != nil {
		return fmt.Errorf("journal: create: %w", err)
	}
	return s.markReady()
}

// newShards returns the number of shards of a new folder.
func (s *Store) newShards() uint16 {
	switch {
	case s.opts.Shards != 0:
		return s.opts.Shards
	case s.opts.Newest != 0 && s.opts.Newest < shardsFormat:
		return id.MaxShards
	}
	return id.DefaultShards
}

type keyValue struct{ key, value []byte }

// identities adds the identity of the node and of its cluster. Missing ids and keys are generated randomly.
func (s *Store) identities(b *pebble.Batch, shards uint16) error {
	secrets := make([]byte, 16+16+32)
	if _, err := io.ReadFull(s.rng.Reader, secrets); err != nil {
		return fmt.Errorf("journal: random bytes for a new node: %w", err)
	}
	cluster, node, key := secrets[:16], secrets[16:32], secrets[32:]
	if !s.opts.Cluster.IsZero() {
		cluster = s.opts.Cluster[:]
	}
	if !s.opts.Node.IsZero() {
		node = s.opts.Node[:]
	}
	sets := []keyValue{{nodeKey(nameNode), appendPlain(nil, node)}, {nodeKey(nameCluster), appendPlain(nil, cluster)}}
	if shards == id.MaxShards {
		sets = append(sets, keyValue{nodeKey(nameFormat), words(folderFormat)})
	} else {
		sets = append(sets, keyValue{nodeKey(nameFormat), words(shardsFormat)}, keyValue{nodeKey(nameShards), words(uint64(shards))})
	}
	if s.opts.Key != [32]byte{} {
		key = s.opts.Key[:]
	} else {
		sets = append(sets, keyValue{append(subKey(0, subCluster), nameKey...), appendPlain(nil, key)})
	}
	sets = append(sets, keyValue{nodeKey(nameKey), appendPlain(nil, key)})
	if l := s.opts.Lineage; l != (Lineage{}) {
		sets = append(sets, keyValue{nodeKey(nameLineage), words(l.Count, l.Mark)})
	}
	for _, kv := range sets {
		if err := b.Set(kv.key, kv.value, nil); err != nil {
			return fmt.Errorf("journal: create: %w", err)
		}
	}
	return nil
}

func (s *Store) markReady() error {
	return writeFile(s.fs, s.opts.Dir, markerName, markerText(folderFormat, folderReady))
}

// readNode reads the identity of the node. If a folder is marked as ready but has no identity, its database was lost.
func (s *Store) readNode() error {
	n, err := s.getNumber("format of the database", nodeKey(nameFormat))
	if err != nil {
		return err
	}
	if n > shardsFormat {
		return fmt.Errorf("%w: %s has format %d, but this program knows only %d. Run the newer parley that wrote it", ErrNewer, s.opts.Dir, n, shardsFormat)
	}
	if n < folderFormat {
		if err := s.raiseFormat(); err != nil {
			return err
		}
	}
	key, err := s.getPlain("cluster key", nodeKey(nameKey))
	if err != nil {
		return err
	}
	cluster, err := s.getPlain("cluster id", nodeKey(nameCluster))
	if err != nil {
		return err
	}
	node, err := s.getPlain("node id", nodeKey(nameNode))
	if err != nil {
		return err
	}
	if copy(s.clusterKey[:], key) != len(s.clusterKey) {
		return corrupt("cluster key")
	}
	s.cluster, s.node = id.FromBytes(cluster), id.FromBytes(node)
	if err := s.readLineage(); err != nil {
		return err
	}
	if want := s.opts.Cluster; !want.IsZero() && want != s.cluster {
		return fmt.Errorf("%w: %s belongs to cluster %s, but this node belongs to %s. Give the folder of this cluster, or an empty one", ErrForeign, s.opts.Dir, s.cluster, want)
	}
	if s.opts.Key != [32]byte{} && s.opts.Key != s.clusterKey {
		return fmt.Errorf("%w: the key in %s is not the current one of cluster %s. Give an empty folder", ErrForeign, s.opts.Dir, s.cluster)
	}
	return s.readShards(n)
}

// readShards reads the number of shards from a database with the given format.
func (s *Store) readShards(dbFormat uint64) error {
	s.shards = id.MaxShards
	if dbFormat >= shardsFormat {
		n, err := s.getNumber("number of shards", nodeKey(nameShards))
		if err != nil {
			return err
		}
		if n < id.MinShards || n > id.MaxShards {
			return corrupt("the cluster of %s has %d shards", s.opts.Dir, n)
		}
		s.shards = uint16(n)
	}
	if want := s.opts.Shards; want != 0 && want != s.shards {
		return fmt.Errorf("%w: %s belongs to a cluster with %d shards, not %d. The number cannot be changed: leave out --shards and the setting shards", ErrForeign, s.opts.Dir, s.shards, want)
	}
	return nil
}

func (s *Store) readLineage() error {
	v, closer, err := s.db.Get(nodeKey(nameLineage))
	if errors.Is(err, pebble.ErrNotFound) {
		return nil
	}
	if err != nil {
		return openError(s.opts.Dir, err)
	}
	err = readWords("lineage of the cluster", v, &s.lineage.Count, &s.lineage.Mark)
	return errors.Join(err, closer.Close())
}

// raiseFormat upgrades a folder from format 1 to format 2, which supports replicas, and stores the cluster's key next to the
// node's id, because a node need not hold shard 0. The marker is changed first, so that a program that supports only format 1
// does not open the folder.
func (s *Store) raiseFormat() error {
	key, err := s.getPlain("cluster key", append(subKey(0, subCluster), nameKey...))
	if err != nil {
		return err
	}
	if err := s.markReady(); err != nil {
		return err
	}
	b := s.db.NewBatch()
	defer b.Close()
	for _, kv := range []keyValue{{nodeKey(nameKey), appendPlain(nil, key)}, {nodeKey(nameFormat), words(folderFormat)}} {
		if err := b.Set(kv.key, kv.value, nil); err != nil {
			return fmt.Errorf("journal: raise the format: %w", err)
		}
	}
	if err := s.db.Apply(b, pebble.Sync); err != nil {
		return fmt.Errorf("journal: raise the format: %w", err)
	}
	return nil
}

func (s *Store) getNumber(what string, key []byte) (n uint64, err error) {
	v, err := s.getPlain(what, key)
	if err == nil {
		err = readWords(what, append([]byte{format}, v...), &n)
	}
	return n, err
}

// getPlain reads a plain value while the store is being opened.
func (s *Store) getPlain(what string, key []byte) ([]byte, error) {
	v, closer, err := s.db.withoutPending().Get(key)
	if errors.Is(err, pebble.ErrNotFound) {
		return nil, corrupt("%s is missing in %s", what, s.opts.Dir)
	}
	if err != nil {
		return nil, openError(s.opts.Dir, err)
	}
	defer closer.Close()
	return readPlain(what, v)
}
