package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/cluster/link/keys"
	"parley/cluster/member"
	"parley/cluster/replica"
	"parley/cluster/steward"
	"parley/config"
	"parley/engine/id"
	"parley/node"
	"parley/node/keystore"
	"parley/ops"
)

// answersWithin is how long each lost node has to answer.
const answersWithin = 2 * time.Second

// recoverCmd is `parley cluster recover`, for a cluster that has lost two of its three nodes permanently.
type recoverCmd struct {
	config.Flags
	Config string `help:"Configuration file." placeholder:"FILE" env:"PARLEY_CONFIG"`
	DryRun bool   `name:"dry-run" help:"Show what this node has and what may be missing, without changing anything."`
	Yes    bool   `help:"Recover the cluster. This cannot be undone: copy the data folder first."`
	JSON   bool   `name:"json" help:"Print one JSON object."`
}

// recovery describes the contents of a data folder, and what was done.
type recovery struct {
	Data   string                `json:"data"`
	Node   string                `json:"node"` // id
	Lost   []lostNode            `json:"lost"` // the other nodes that are recorded here
	Shards []replica.ShardSurvey `json:"shards"`
	Files  int                   `json:"files"` // attachments that are named and missing
	Done   bool                  `json:"done"`
}

type lostNode struct {
	Name string `json:"name"`
	ID   string `json:"id"`
	Link string `json:"link,omitempty"`
}

// Run examines the folder of a stopped node and, with --yes, makes it a new cluster.
func (c *recoverCmd) Run(ctx context.Context, s streams) error {
	loaded, err := loadConfig(c.Config, c.Flags)
	if err != nil {
		return err
	}
	conf := loaded.Config
	if c.DryRun == c.Yes {
		return usageError{errors.New("parley cluster recover: give --dry-run to see what it would do, or --yes to do it")}
	}
	switch made, err := journal.Exists(vfs.Default, conf.Data); {
	case err != nil:
		return err
	case !made:
		return fmt.Errorf("%s contains no data of a node: give the data folder of the remaining node with --data", conf.Data)
	}
	log, err := ops.NewLogger(s.Err, conf.Log.Format, conf.Log.Level)
	if err != nil {
		return err
	}
	store, err := journal.OpenStore(journal.Options{Dir: conf.Data, Now: wallClock, Logger: log, Newest: newestVersion, ReserveBytes: -1, Fatal: func(err error) { node.LogFailure(log, err); os.Exit(1) }})
	if errors.Is(err, journal.ErrLocked) {
		return fmt.Errorf("stop this node before recovering: %w", err)
	}
	if err != nil {
		return err
	}
	r, err := c.recover(ctx, conf, store, log)
	if err = errors.Join(err, store.Close()); err != nil {
		return err
	}
	if c.JSON {
		return writeJSON(s.Out, r)
	}
	return r.text(s.Out)
}

func (c *recoverCmd) recover(ctx context.Context, conf config.Config, store *journal.Store, log *slog.Logger) (recovery, error) {
	r := recovery{Data: conf.Data, Node: store.NodeID().String(), Lost: []lostNode{}}
	var err error
	if r.Shards, err = replica.Survey(store); err != nil {
		return r, err
	}
	if err := mayRecover(conf.Data, store.NodeID(), r.Shards); err != nil {
		return r, err
	}
	others, rows, err := steward.Lost(store.Load, store.NodeID())
	if err != nil {
		return r, err
	}
	for _, o := range others {
		r.Lost = append(r.Lost, lostNode{Name: o.Name, ID: o.ID.String(), Link: o.Link})
	}
	for _, v := range r.Shards {
		r.Files += v.Files
	}
	if err := nobodyAnswers(ctx, conf, store.ClusterID(), others); err != nil {
		return r, err
	}
	if c.DryRun {
		return r, nil
	}
	var mark [8]byte
	if _, err := io.ReadFull(rand.Reader, mark[:]); err != nil {
		return r, err
	}
	if err := replica.MakeOnlyMember(store, binary.BigEndian.Uint64(mark[:]), rows...); err != nil {
		return r, err
	}
	log.Warn("the cluster continues with the data of this node", "data", conf.Data, "lost", len(others))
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
		return fmt.Errorf("%s has the only replica of every shard: there is nothing to recover. Start it with parley serve --data %s", dir, dir)
	}
	return nil
}

// nobodyAnswers checks that the other nodes are gone, by connecting to them and checking their certificates.
func nobodyAnswers(ctx context.Context, conf config.Config, cluster id.ID, others []member.Record) error {
	if len(others) == 0 {
		return nil
	}
	k, err := survivorKeys(conf)
	if err != nil {
		return err
	}
	if k.Cluster() != cluster {
		return fmt.Errorf("%s belongs to cluster %s, but the keys belong to %s: give the keys of this cluster with --keys", conf.Data, cluster, k.Cluster())
	}
	dialer := tls.Dialer{NetDialer: &net.Dialer{Timeout: answersWithin}, Config: k.Client(wallClock)}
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
	var stranger x509.UnknownAuthorityError
	var noTLS tls.RecordHeaderError
	return errors.As(err, &network) && network.Op == "dial" || errors.As(err, &otherCluster) || errors.As(err, &stranger) || errors.As(err, &noTLS)
}

// survivorKeys returns the keys of the folder's own node, whatever its name.
func survivorKeys(conf config.Config) (*keys.Identity, error) {
	for _, dir := range []string{filepath.Join(conf.Data, keystore.Folder), conf.Peers.Keys} {
		if dir == "" {
			continue
		}
		certs, err := filepath.Glob(filepath.Join(dir, "*.crt"))
		if err != nil {
			return nil, err
		}
		for _, cert := range certs {
			name := strings.TrimSuffix(filepath.Base(cert), ".crt")
			if name == "ca" || conf.Name != "" && name != strings.ToLower(conf.Name) {
				continue
			}
			if k, err := keys.Load(os.DirFS(dir), name); err == nil {
				return k, nil
			}
		}
	}
	return nil, fmt.Errorf("no keys of this node in %s: give them with --keys DIR, and the node's name with --name if the certificate has another one. They are needed to check that the other nodes are really gone", filepath.Join(conf.Data, keystore.Folder))
}

func (r *recovery) text(w io.Writer) error {
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintln(t, "SHARD\tLAST ENTRY\tCOMMITTED UP TO\tLAST TIME\tREPLICAS")
	var last time.Time
	learners := 0
	for _, v := range r.Shards {
		of := fmt.Sprint(len(v.Members))
		if v.Learner {
			of += ", this one was not yet complete"
			learners++
		}
		if v.At.After(last) {
			last = v.At
		}
		fmt.Fprintf(t, "%d\t%d\t%d\t%s\t%s\n", v.Shard, v.Last, v.Known, stamp(v.At), of)
	}
	if err := t.Flush(); err != nil {
		return err
	}
	var names []string
	for _, o := range r.Lost {
		names = append(names, o.Name)
	}
	others := cmp.Or(strings.Join(names, ", "), "the other nodes")
	fmt.Fprintf(w, `
%s contains all %d shards. The newest entry is of %s.
All of this data is kept, including entries after "committed up to" that may never have been acknowledged. Data that %s
acknowledged without this node is lost with them.
`, r.Data, len(r.Shards), stamp(last), others)
	if r.Files > 0 {
		fmt.Fprintf(w, "%d attachments that messages refer to are missing. They are lost unless an old disk still has them.\n", r.Files)
	}
	if learners > 0 {
		fmt.Fprintf(w, "%d replicas were not yet complete here: more of their data may be missing.\n", learners)
	}
	if !r.Done {
		fmt.Fprintf(w, "Nothing was changed. With --yes this node continues alone, and %s can never rejoin with their data. Copy %s first.\n", others, r.Data)
		return nil
	}
	fmt.Fprintf(w, `Done: this node is the cluster now. Start it as before, then add new nodes:
  parley serve --data %s
  parley serve --data NEW --join HOST
%s are refused from now on. Empty their data folders before you start them again: two of them that cannot reach this node would
otherwise continue the old cluster.
`, r.Data, others)
	return nil
}
