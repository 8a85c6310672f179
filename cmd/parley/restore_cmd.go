package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/backup"
	"parley/engine/msg/era"
	"parley/node/admin"
	"parley/node/config"
	"parley/node/datadir"
	"parley/node/keystore"
)

// restoreCmd is `parley restore`.
type restoreCmd struct {
	backupSource
	Until    *string `help:"Replay the stored log up to this time with its zone, such as 2027-01-31T14:05:00+01:00, or to its end with latest. BACKUP can then be the destination that contains the backups." placeholder:"latest|TIME"`
	Config   string  `help:"Configuration file of the new node." placeholder:"FILE" env:"PARLEY_CONFIG"`
	Data     *string `help:"Data folder of the new node: missing or empty." placeholder:"DIR"`
	Name     *string `help:"Name of the new node; the host name when not given."`
	Keys     *string `help:"Folder of keys for the new cluster, made with parley cluster init-keys. Default: create them in the data folder." placeholder:"DIR"`
	Erasures *string `help:"List of erasures to repeat; \"\" for none. Default: erasures.ndjson beside the backup." placeholder:"FILE"`
	Resume   bool    `help:"Do not pause e-mail, Web Push, integrations and automatic backups: the node sends what was waiting in the backup as soon as it starts. Only for a centre that replaces the original."`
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
	Paused   bool      `json:"paused"`                      // the node starts paused (see restore --resume)

	Backup   string    `json:"backup"`             // with which the restore began
	Segments int       `json:"segments,omitempty"` // of the log that were replayed
	LogUntil time.Time `json:"log_until,omitzero"` // without --until: the end of a log that continues the backup
	Warnings []string  `json:"warnings,omitempty"`

	Revocations []backup.Revocation `json:"revocations,omitempty"` // that the node repeats before it serves
}

// parseUntil returns the zero time for latest.
func parseUntil(text string) (time.Time, error) {
	if text == "latest" {
		return time.Time{}, nil
	}
	normal := strings.ToUpper(strings.Replace(strings.TrimSpace(text), " ", "T", 1))
	normal = strings.ReplaceAll(strings.Replace(normal, "UTC", "Z", 1), " ", "")
	for _, clock := range []string{"2006-01-02T15:04:05", "2006-01-02T15:04"} {
		for _, zone := range []string{"Z07:00", "Z0700", "Z07"} {
			if t, err := time.Parse(clock+zone, normal); err == nil && t.Unix() > 0 {
				return t, nil
			}
		}
		if t, err := time.Parse(clock, normal); err == nil {
			at := t.Format("2006-01-02T15:04:05.999")
			return time.Time{}, usageError{fmt.Errorf("--until: %q has no time zone. Write %sZ for UTC, or an offset such as %s+01:00", text, at, at)}
		}
	}
	return time.Time{}, usageError{fmt.Errorf("--until: %q is neither latest nor a time with its zone, such as 2027-01-31T14:05:00Z", text)}
}

// restoreSource is what a restore reads. The caller closes the destination.
type restoreSource struct {
	in      backup.Destination
	restore func(context.Context, backup.Target) (*backup.Restored, error)
}

func (c *restoreCmd) source(ctx context.Context) (restoreSource, error) {
	if c.Until == nil {
		b, err := c.open(ctx, c.Config)
		if errors.Is(err, backup.ErrForeign) {
			err = fmt.Errorf("%w. If it contains backups, add --until latest", err)
		}
		return restoreSource{b.in, b.Restore}, err
	}
	until, err := parseUntil(*c.Until)
	if err != nil {
		return restoreSource{}, err
	}
	m, err := c.moment(ctx, c.Config, until)
	m.Flags = c.flags()
	return restoreSource{m.From, m.Restore}, err
}

// flags returns the options of the command except --until, for a command that an error suggests.
func (c *restoreCmd) flags() string {
	text := flagText("data", c.Data) + flagText("name", c.Name) + flagText("keys", c.Keys) + flagText("identity", &c.Identity) + flagText("config", &c.Config)
	if c.Erasures != nil {
		text += fmt.Sprintf(" --erasures %q", *c.Erasures)
	}
	if c.Resume {
		text += " --resume"
	}
	return text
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
	from, err := c.source(ctx)
	if err != nil {
		return err
	}
	defer from.in.Close()
	t := backup.Target{FS: vfs.Default, Dir: data, Resume: c.Resume, Now: wallClock, Rand: rand.Reader}
	if !c.JSON {
		t.Progress = progressOn(s.Err)
	}
	var list string
	if t.Erasures, list, err = c.erasures(ctx, from.in); err != nil {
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
	made, err := from.restore(ctx, t)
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
	onlyRoot, err := datadir.GiveToOwner(data)
	if err != nil {
		return err
	}
	if onlyRoot {
		fmt.Fprintf(s.Err, "The files belong to root. If the node runs as another user, run: chown -R USER: %s\n", data)
	}
	out := restoreOutput{
		Data: data, Cluster: made.Cluster.String(), Node: made.Node.String(), From: made.Manifest.Cluster, As: made.At, Missing: made.Missing,
		Erasures: made.Erasures, List: list, Store: made.Store, Paused: !c.Resume, Backup: made.Backup, Segments: made.Segments, Warnings: made.Warnings,
		Revocations: made.Revocations,
	}
	if c.Until == nil {
		if out.LogUntil, err = backup.LoggedUntil(ctx, from.in, made.Backup); err != nil {
			out.Warnings = append(out.Warnings, fmt.Sprintf("a log may continue this backup: %v", err))
		}
	}
	if err := c.tell(s, conf, name, out); err != nil || len(made.Missing) == 0 {
		return err
	}
	if !c.JSON {
		err = tellMissing(s.Out, made.Missing)
	}
	return cmp.Or(err, errDiffers)
}

// erasures returns the list of erasures and its name, which is empty if there is none.
func (c *restoreCmd) erasures(ctx context.Context, in backup.Destination) (all []*era.Erasure, name string, err error) {
	switch {
	case c.Erasures == nil:
		name = backup.Location(in, backup.ErasuresName)
		if all, err = backup.ErasuresIn(ctx, in); errors.Is(err, fs.ErrNotExist) {
			return nil, "", nil
		}
	case *c.Erasures != "":
		name = *c.Erasures
		all, err = backup.ReadErasures(vfs.Default, name)
	}
	return all, name, err
}

func tellRevocations(w io.Writer, r restoreOutput) {
	if len(r.Revocations) == 0 {
		return
	}
	fmt.Fprintln(w, "These were revoked or deactivated later, and the node repeats that before it serves:")
	for _, revocation := range r.Revocations {
		fmt.Fprintf(w, "  %s\n", revocation)
	}
	list := filepath.Join(r.Data, backup.RevocationsName)
	fmt.Fprintf(w, "To keep one of them, remove its line from %s before you start the node.\n", list)
}

// flagText returns a flag with a space before it, or nothing if it has no value.
func flagText(name string, value *string) string {
	if value == nil || *value == "" {
		return ""
	}
	return " --" + name + " " + *value
}

func (c *restoreCmd) tell(s streams, conf config.Config, name string, r restoreOutput) error {
	if c.JSON {
		return writeJSON(s.Out, r)
	}
	with := flagText("keys", &conf.Peers.Keys) + flagText("config", &c.Config)
	_, err := fmt.Fprintf(s.Out, `%s is the data folder of the only node of the new cluster %s, as of %s.
This cluster and cluster %s, of which the backup is, refuse each other's nodes.
Start the node with:
  parley serve --data %s --name %s%s
`, r.Data, r.Cluster, backup.TimeText(r.As), r.From, r.Data, name, with)
	if c.Until != nil {
		fmt.Fprintf(s.Out, "It has the backup %s and %d segments of the log.\n", r.Backup, r.Segments)
	}
	if !r.LogUntil.IsZero() {
		fmt.Fprintf(s.Out, "A log continues this backup until %s, and was not replayed. To get that work too, restore again with --until latest.\n", backup.TimeText(r.LogUntil))
	}
	for _, w := range r.Warnings {
		fmt.Fprintf(s.Out, "Warning: %s\n", w)
	}
	tellRevocations(s.Out, r)
	if r.Store != "" {
		fmt.Fprintf(s.Out, "The attachments are in %s, so the node needs the same attachments.store. The objects of the old cluster stay until you remove them.\n", r.Store)
	}
	if r.Paused {
		fmt.Fprintf(s.Out, "E-mail and Web Push are paused, as are webhooks, bots and channels, so this copy reaches no customer. It makes no scheduled or continuous backup either. If it replaces the original centre, stop that one, and then run:\n  parley admin resume --data %s\nThat also sends the e-mails that were waiting in the backup, unless you add --withhold.\n", r.Data)
	} else {
		fmt.Fprintln(s.Out, "The node sends the e-mails that were waiting in the backup, and reads the mailboxes. Stop the original centre before you start it.")
	}
	switch {
	case err != nil:
	case r.List == "":
		_, err = fmt.Fprintf(s.Out, "No list of erasures (%s, or --erasures) was read, so it is unknown whether there were any. "+
			"Data that was erased after this backup comes back.\n", backup.ErasuresName)
	case r.Erasures > 0:
		_, err = fmt.Fprintf(s.Out, "Erasures that the node repeats before it serves: %d\nIt leaves out the e-mails that arrived before the last of them.\n", r.Erasures)
	default:
		_, err = fmt.Fprintf(s.Out, "%s lists no erasure that the node has to repeat.\n", r.List)
	}
	return err
}
