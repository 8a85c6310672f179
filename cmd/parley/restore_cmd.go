package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/backup"
	"parley/engine/msg/era"
	"parley/node/admin"
	"parley/node/config"
	"parley/node/keystore"
)

// restoreCmd is `parley restore`.
type restoreCmd struct {
	backupSource
	Config   string  `help:"Configuration file of the new node." placeholder:"FILE" env:"PARLEY_CONFIG"`
	Data     *string `help:"Data folder of the new node: missing or empty." placeholder:"DIR"`
	Name     *string `help:"Name of the new node; the host name when not given."`
	Keys     *string `help:"Folder of keys for the new cluster, made with parley cluster init-keys. Default: create them in the data folder." placeholder:"DIR"`
	Erasures *string `help:"List of erasures to repeat; \"\" for none. Default: erasures.ndjson beside the backup." placeholder:"FILE"`
	Resume   bool    `help:"Do not pause e-mail and Web Push: the node sends what was waiting in the backup as soon as it starts. Only for a centre that replaces the original."`
	JSON     bool    `name:"json" help:"Print one JSON object."`
}

// restoreOutput is the output of restore --json.
type restoreOutput struct {
	Data     string    `json:"data"`
	Cluster  string    `json:"cluster"` // of the new one
	Node     string    `json:"node"`
	From     string    `json:"from"` // cluster the backup is of
	As       time.Time `json:"as_of"`
	Missing  []string  `json:"missing,omitempty"`           // attachments that the backup lacks
	Erasures int       `json:"erasures"`                    // that the node repeats before it serves
	List     string    `json:"erasures_file"`               // from which they are; empty: there is none, and erased data comes back
	Store    string    `json:"attachments_store,omitempty"` // empty: the attachments are in the data folder
	Paused   bool      `json:"paused"`                      // the node starts with e-mail and Web Push paused
}

func (c *restoreCmd) Run(ctx context.Context, s streams) error {
	loaded, err := loadConfig(c.Config, config.Flags{Data: c.Data, Name: c.Name, Keys: c.Keys})
	if err != nil {
		return err
	}
	conf := loaded.Config
	name, err := keystore.NodeName(conf)
	if err != nil {
		return err
	}
	data := filepath.Clean(conf.Data)
	from, err := c.open(ctx, c.Config)
	if err != nil {
		return err
	}
	defer from.in.Close()
	m := from.Manifest
	t := backup.Target{FS: vfs.Default, Dir: data, Resume: c.Resume, Now: wallClock, Rand: rand.Reader, Read: readBar(s, c.JSON, "restore", 2*m.Size())}
	var list string
	if t.Erasures, list, err = c.erasuresSince(ctx, from); err != nil {
		return err
	}
	if conf.Peers.Keys != "" {
		if t.Cluster, err = keystore.ClusterOf(conf.Peers.Keys, name); err != nil {
			return err
		}
	}
	if conf.Attachments.Store != "" {
		network, err := conf.Outgoing.Network(os.ReadFile)
		if err != nil {
			return err
		}
		if t.Attachments, err = admin.OpenBucket(conf.Attachments.Store, conf.S3, network); err != nil {
			return fmt.Errorf("attachments.store: %w", err)
		}
		defer t.Attachments.Close()
	}
	made, err := from.Restore(ctx, t)
	switch {
	case err != nil && ctx.Err() != nil && t.Attachments != nil:
		return fmt.Errorf("%w: %s is not a data folder of a node: %w", errInterrupted, data, err)
	case err != nil && ctx.Err() != nil:
		return fmt.Errorf("%w: %s is not a data folder of a node", errInterrupted, data)
	case err != nil:
		return err
	}
	if conf.Peers.Keys == "" {
		k, err := keystore.New(filepath.Join(data, keystore.Folder), name, made.Cluster, wallClock())
		if err == nil {
			err = k.Save()
		}
		if err != nil {
			return fmt.Errorf("keys of the new cluster: %w. On loopback parley serve creates them", err)
		}
	}
	if err := c.tell(s, conf, name, restoreOutput{data, made.Cluster.String(), made.Node.String(), m.Cluster, m.Began, m.Missing, len(t.Erasures), list, made.Store, !c.Resume}); err != nil || c.JSON {
		return err
	}
	return tellMissing(s.Out, m)
}

// erasuresSince returns the erasures whose data a backup may contain, and the name of their list, which is empty if there is none.
func (c *restoreCmd) erasuresSince(ctx context.Context, from openedBackup) (all []*era.Erasure, name string, err error) {
	switch {
	case c.Erasures == nil:
		name = backup.Location(from.in, backup.ErasuresName)
		if all, err = backup.ErasuresIn(ctx, from.in); errors.Is(err, fs.ErrNotExist) {
			return nil, "", nil
		}
	case *c.Erasures != "":
		name = *c.Erasures
		all, err = backup.ReadErasures(vfs.Default, name)
	}
	return from.ErasuresSince(all), name, err
}

func (c *restoreCmd) tell(s streams, conf config.Config, name string, r restoreOutput) error {
	if c.JSON {
		return writeJSON(s.Out, r)
	}
	with := ""
	if conf.Peers.Keys != "" {
		with = " --keys " + conf.Peers.Keys
	}
	_, err := fmt.Fprintf(s.Out, `%s is the data folder of the only node of the new cluster %s, as of %s.
This cluster and cluster %s, of which the backup is, refuse each other's nodes.
Start the node with:
  parley serve --data %s --name %s%s
`, r.Data, r.Cluster, r.As.Format(time.RFC3339), r.From, r.Data, name, with)
	if r.Store != "" {
		fmt.Fprintf(s.Out, "The attachments are in %s, so the node needs the same attachments.store. The objects of the old cluster stay until you remove them.\n", r.Store)
	}
	if r.Paused {
		fmt.Fprintf(s.Out, "E-mail and Web Push are paused, as are webhooks, bots and channels, so this copy reaches no customer. If it replaces the original centre, stop that one, and then run:\n  parley admin resume --data %s\nThat also sends the e-mails that were waiting in the backup, unless you add --withhold.\n", r.Data)
	} else {
		fmt.Fprintln(s.Out, "The node sends the e-mails that were waiting in the backup, and reads the mailboxes. Stop the original centre before you start it.")
	}
	switch {
	case err != nil:
	case r.List == "":
		_, err = fmt.Fprintf(s.Out, "No list of erasures (%s, or --erasures) was read. Data that was erased after this backup comes back.\n", backup.ErasuresName)
	case r.Erasures > 0:
		_, err = fmt.Fprintf(s.Out, "Erasures that the node repeats before it serves: %d\nIt leaves out the e-mails that arrived before the last of them.\n", r.Erasures)
	}
	return err
}
