// Package recovery turns the data folder of one stopped node into a whole cluster, after all other nodes were lost permanently.
package recovery

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"strings"
	"time"

	"parley/cluster/backup"
	"parley/cluster/journal"
	"parley/cluster/member"
	"parley/cluster/rebalancer"
	"parley/cluster/replica"
	"parley/engine/id"
	"parley/node/config"
	"parley/node/keystore"
)

// answersWithin is how long each lost node has to answer.
const answersWithin = 2 * time.Second

// Report describes the contents of a data folder, and what was done.
type Report struct {
	Data   string                `json:"data"`
	Node   string                `json:"node"` // id
	Lost   []LostNode            `json:"lost"` // the other nodes that are recorded here
	Shards []replica.ShardSurvey `json:"shards"`
	Files  int                   `json:"files"` // attachments that are named and missing
	Done   bool                  `json:"done"`

	Outdated bool `json:"outdated,omitempty"` // the folder had the mark journal.Outdated

	// EmptyBackup is the location of the continuous backup if it has no log with which the folder could be compared.
	EmptyBackup string `json:"empty_backup,omitempty"`
}

// LostNode is another node of the old cluster.
type LostNode struct {
	Name string `json:"name"`
	ID   string `json:"id"`
	Link string `json:"link,omitempty"`
}

// Options configures Run. All fields but Backup and DryRun are required.
type Options struct {
	Config config.Config      // of the remaining node
	Store  *journal.Store     // its log
	Backup backup.Destination // of the continuous backup, if there is one
	DryRun bool               // only check and report
	Now    func() time.Time
	Rand   io.Reader
	Logger *slog.Logger
}

// Run checks that the log is complete and that the other nodes are gone, and makes this node the only member of every shard.
func Run(ctx context.Context, opts Options) (Report, error) {
	conf, store := opts.Config, opts.Store
	r := Report{Data: conf.Data, Node: store.NodeID().String(), Lost: []LostNode{}}
	var err error
	if r.Shards, err = replica.Survey(store); err != nil {
		return r, err
	}
	if err := mayRecover(conf.Data, store.NodeID(), r.Shards); err != nil {
		return r, err
	}
	others, rows, err := rebalancer.Lost(store.Load, store.NodeID())
	if err != nil {
		return r, err
	}
	for _, o := range others {
		r.Lost = append(r.Lost, LostNode{Name: o.Name, ID: o.ID.String(), Link: o.Link})
	}
	for _, v := range r.Shards {
		r.Files += v.Files
	}
	if err := nobodyAnswers(ctx, conf, store.ClusterID(), others, opts.Now); err != nil {
		return r, err
	}
	if opts.Backup != nil {
		compared, err := compareWithBackup(ctx, opts)
		if err != nil {
			return r, err
		}
		if !compared {
			r.EmptyBackup = conf.Backup.Destination()
		}
	}
	if opts.DryRun {
		return r, nil
	}
	var mark [8]byte
	if _, err := io.ReadFull(opts.Rand, mark[:]); err != nil {
		return r, err
	}
	if err := replica.MakeOnlyMember(store, binary.BigEndian.Uint64(mark[:]), rows...); err != nil {
		return r, err
	}
	opts.Logger.Warn("the cluster continues with the data of this node", "data", conf.Data, "lost", len(others))
	r.Done = true
	return r, nil
}

// mayRecover refuses a folder that does not need it, and one that is incomplete.
func mayRecover(dir string, self id.ID, shards []replica.ShardSurvey) error {
	var missing []string
	alone := true
	for _, v := range shards {
		if !v.Held {
			missing = append(missing, fmt.Sprint(v.Shard))
		}
		alone = alone && len(v.Members) == 1 && v.Members[0].Node == self
	}
	switch {
	case len(missing) > 0:
		return fmt.Errorf("%s lacks shards %s, which other nodes may have. Recover a node that has a replica of every shard, or restore a backup with parley restore: %w", dir, strings.Join(missing, ", "), replica.ErrNotAll)
	case alone:
		return fmt.Errorf("%s has the only replica of every shard: there is nothing to recover. Start the node as before", dir)
	}
	return nil
}

// nobodyAnswers checks that the other nodes are gone, by connecting to them and checking their certificates.
func nobodyAnswers(ctx context.Context, conf config.Config, cluster id.ID, others []member.Record, now func() time.Time) error {
	if len(others) == 0 {
		return nil
	}
	k, err := keystore.Survivor(conf)
	if err != nil {
		return err
	}
	if k.Cluster() != cluster {
		return fmt.Errorf("%s belongs to cluster %s, but the keys belong to %s: give the keys of this cluster with --keys", conf.Data, cluster, k.Cluster())
	}
	dialer := tls.Dialer{NetDialer: &net.Dialer{Timeout: answersWithin}, Config: k.Client(now)}
	for _, o := range others {
		if o.Link == "" {
			continue
		}
		asking, cancel := context.WithTimeout(ctx, answersWithin)
		conn, err := dialer.DialContext(asking, "tcp", o.Link)
		cancel()
		switch {
		case ctx.Err() != nil:
			return ctx.Err() // interrupted: this node was not really asked
		case err == nil:
			return errors.Join(fmt.Errorf("%s still answers at %s. Recovering would separate this node from it, and is meant for when all other nodes are lost permanently. Start this node instead: two nodes can serve every shard, and parley cluster replace creates the replicas of a lost third one", o.Name, o.Link), conn.Close())
		case errors.As(err, new(x509.UnknownAuthorityError)):
			return fmt.Errorf("%s still answers at %s, with a certificate of an authority that this node does not trust: one of them has missed a phase of parley cluster rotate-keys. Copy the current files to it, and start this node instead", o.Name, o.Link)
		case !lostFor(err):
			return fmt.Errorf("a program accepts connections at %s, the address of %s, but does not identify itself: it may be %s, paused or with an expired certificate. Recovering is meant for when all other nodes are lost permanently. Stop that program first: %w", o.Link, o.Name, o.Name, err)
		}
	}
	return nil
}

// lostFor reports whether the error of a connection shows that no node of the cluster is at the address: nothing accepts the
// connection, or another program or a node of another cluster does. Any other error may come from a running node; the kernel
// accepts connections even for a paused process.
func lostFor(err error) bool {
	var network *net.OpError
	var otherCluster x509.HostnameError // checked first, because every node's certificate has the cluster's name
	var noTLS tls.RecordHeaderError
	return errors.As(err, &network) && network.Op == "dial" || errors.As(err, &otherCluster) || errors.As(err, &noTLS)
}
