package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/cluster/replica"
	"parley/node"
	"parley/node/config"
	"parley/node/datadir"
	"parley/node/ops"
	"parley/node/recovery"
)

// recoverCmd is `parley cluster recover`, for a cluster that has lost two of its three nodes permanently.
type recoverCmd struct {
	config.Flags
	Config string `help:"Configuration file." placeholder:"FILE" env:"PARLEY_CONFIG"`
	DryRun bool   `name:"dry-run" help:"Show what this node has and what may be missing, without changing anything."`
	Yes    bool   `help:"Recover the cluster. This cannot be undone: copy the data folder first."`
	JSON   bool   `name:"json" help:"Print one JSON object."`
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
	// A recovery would make the older state the latest one of the backup.
	if err := journal.RolledBack.Check(vfs.Default, conf.Data); err != nil {
		return err
	}
	log, err := ops.NewLogger(s.Err, conf.Log.Format, conf.Log.Level)
	if err != nil {
		return err
	}
	opts := recovery.Options{Config: conf, DryRun: c.DryRun, Now: wallClock, Rand: rand.Reader, Logger: log}
	if conf.Backup.Continuous {
		if opts.Backup, err = destinationWith(conf.Backup.Destination(), conf); err != nil {
			return fmt.Errorf("backup.to: %w", err)
		}
		defer opts.Backup.Close()
	}
	opts.Store, err = journal.OpenStore(journal.Options{
		Dir: conf.Data, Now: wallClock, Logger: log, Newest: newestVersion, ReserveBytes: -1, ForRecovery: true,
		Fatal: func(err error) {
			node.LogFailure(log, err)
			os.Exit(1)
		},
	})
	if errors.Is(err, journal.ErrLocked) {
		return fmt.Errorf("stop this node before recovering: %w", err)
	}
	if err != nil {
		return err
	}
	outdated := journal.Outdated.Check(vfs.Default, conf.Data) != nil
	r, err := recovery.Run(ctx, opts)
	err = errors.Join(err, opts.Store.Close())
	_, notGiven := datadir.GiveToOwner(conf.Data) // a dry run writes files too
	if err = errors.Join(err, notGiven); err != nil {
		if c.DryRun && !c.JSON && len(r.Shards) > 0 { // operators compare the folders of several nodes by this table
			return errors.Join(err, printShards(s.Out, r.Shards))
		}
		return err
	}
	r.Outdated = outdated
	if c.JSON {
		return writeJSON(s.Out, r)
	}
	if opts.Backup == nil && c.DryRun {
		fmt.Fprintln(s.Out, "These settings name no continuous backup. If the cluster had one, give its settings with "+
			"--config, so that the folder is compared with it.")
	}
	return printRecovery(s.Out, &r)
}

func printShards(w io.Writer, shards []replica.ShardSurvey) error {
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintln(t, "SHARD\tLAST ENTRY\tCOMMITTED UP TO\tLAST TIME\tREPLICAS")
	for _, v := range shards {
		of := fmt.Sprint(len(v.Members))
		if v.Learner {
			of += ", this one was not yet complete"
		}
		fmt.Fprintf(t, "%d\t%d\t%d\t%s\t%s\n", v.Shard, v.Last, v.Known, stamp(v.At), of)
	}
	return t.Flush()
}

func printRecovery(w io.Writer, r *recovery.Report) error {
	if err := printShards(w, r.Shards); err != nil {
		return err
	}
	var last time.Time
	learners := 0
	for _, v := range r.Shards {
		if v.Learner {
			learners++
		}
		if v.At.After(last) {
			last = v.At
		}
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
	if r.Outdated {
		fmt.Fprintln(w, "This folder is marked as OUTDATED: it certainly lacks changes that were acknowledged. "+
			"Prefer a newer folder or a backup.")
	}
	if r.EmptyBackup != "" {
		fmt.Fprintf(w, "%s has no continuous backup of this cluster, so the folder was not compared with one. "+
			"If that is not a new destination, check that it is mounted.\n", r.EmptyBackup)
	}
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
	fmt.Fprintf(w, `Done: this node is the cluster now. Start it as before, with --name and --keys, but without --join "".
Then add nodes with empty data folders, the keys of this cluster, and --join with the address of this node.
%s are refused from now on. Empty their data folders before you start them again: two of them that cannot reach this node would
otherwise continue the old cluster.
`, others)
	return nil
}
