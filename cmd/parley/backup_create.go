package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"parley/cluster/backup"
	"parley/node/admin"
	"parley/node/config"
)

// backupCreateCmd is `parley backup create`.
type backupCreateCmd struct {
	opsClient
	To          string   `help:"Folder or s3://BUCKET/PREFIX in which to create the backup. Each backup is a new folder there." required:"" placeholder:"DEST"`
	Recipient   []string `help:"Encrypt the backup to this public key of age (age1…). May be repeated. A new destination in S3 needs a key, or the word none." sep:"none" placeholder:"KEY"`
	Incremental bool     `help:"Write only what earlier incremental backups in the destination do not have."`
	Keep        *int     `help:"Then remove all but the newest N backups of this cluster from the destination, and report them as destroyed." placeholder:"N"`
	Data        *string  `help:"Data folder of the node, which contains the keys." placeholder:"DIR"`
	Keys        *string  `help:"Folder of the cluster's keys, if they are not in the data folder." placeholder:"DIR"`
	JSON        bool     `name:"json" help:"Print one JSON object."`
}

func (c *backupCreateCmd) Run(ctx context.Context, s streams) error {
	loaded, err := loadConfig(c.Config, config.Flags{Data: c.Data, Keys: c.Keys})
	if err != nil {
		return err
	}
	to, err := destinationWith(c.To, loaded.Config)
	if err != nil {
		return err
	}
	defer to.Close()
	o := admin.BackupOptions{Config: loaded.Config, To: to, Now: wallClock}
	if !c.JSON {
		o.Progress = progressOn(s.Err)
	}
	made, err := c.create(ctx, o)
	if err != nil {
		return err
	}
	if made.RecordErr != nil {
		fmt.Fprintf(s.Err, "The backup is whole, but receipts of erasures may not list it, and the list of erasures may be old: %v\n", made.RecordErr)
	}
	if made.Warning != nil {
		fmt.Fprintf(s.Err, "Warning: %v\n", made.Warning)
	}
	missing, err := c.tell(ctx, s, to, made)
	switch {
	case err != nil:
		return err
	case made.PruneErr != nil:
		return fmt.Errorf("the backup is whole, but older data was not removed: %w", made.PruneErr)
	case missing > 0:
		return errDiffers
	}
	return nil
}

// create writes plain files, unless an option needs chunks.
func (c *backupCreateCmd) create(ctx context.Context, o admin.BackupOptions) (made admin.CreatedBackup, err error) {
	if _, folder := o.To.(backup.Folder); folder && c.Recipient == nil && !c.Incremental && c.Keep == nil {
		return c.client().CreateBackup(ctx, o)
	}
	chunked := admin.ChunkedOptions{BackupOptions: o, Rand: rand.Reader, Incremental: c.Incremental}
	if c.Keep != nil {
		if chunked.Keep = *c.Keep; chunked.Keep < 1 {
			return made, errors.New("--keep must be at least 1, because the new backup counts")
		}
	}
	if c.Recipient != nil && strings.Trim(strings.Join(c.Recipient, ""), " ,\t\r\n") == "" { // for example from a variable that is not set
		return made, errors.New("--recipient is empty: give a public key of age")
	}
	if chunked.Recipients, err = backup.ParseRecipients(c.Recipient...); err != nil {
		return made, fmt.Errorf("--recipient: %w", err)
	}
	made, err = c.client().CreateChunkedBackup(ctx, chunked)
	const remedy = "Give a public key of age with --recipient, or --recipient none for a backup without encryption"
	_, folder := o.To.(backup.Folder)
	switch {
	case errors.Is(err, backup.ErrNoRecipients):
		err = fmt.Errorf("%w. %s", err, remedy)
	case err == nil && !folder && !chunked.Recipients.Chosen():
		made.Warning = errors.Join(made.Warning, errors.New("the backup is not encrypted. "+remedy))
	}
	return made, err
}

// tell prints the new backup, and returns the number of attachments that it lacks.
func (c *backupCreateCmd) tell(ctx context.Context, s streams, to backup.Destination, made admin.CreatedBackup) (int, error) {
	m, err := backup.ReadIn(ctx, to, made.Name)
	if err != nil {
		return 0, err
	}
	m.Missing = append(m.Missing, made.Missing...)
	shown := showBackup(backup.Location(to, made.Name), backup.Whole, "", m)
	if shown.Removed = made.Removed; c.JSON {
		return len(m.Missing), writeJSON(s.Out, shown)
	}
	text := fmt.Sprintf("%s\n%d shards, %d attachments, %s; cluster %s as of %s\n", shown.Name, len(m.Shards), m.Attachments(), sizeText(m.Size()), m.Cluster, m.Began.Format(time.RFC3339))
	if shown.Incremental {
		text += fmt.Sprintf("%s were new; the rest is shared with earlier backups\n", sizeText(m.Chunked.Written))
	}
	for _, name := range made.Removed {
		text += "removed " + name + "\n"
	}
	if _, err = io.WriteString(s.Out, text); err == nil {
		err = tellMissing(s.Out, m.Missing)
	}
	if err == nil && m.HasAuthority() && !shown.Encrypted {
		_, err = fmt.Fprintln(s.Out, "The backup contains ca.key, which signs certificates of new nodes: keep it where only operators can read it.")
	}
	return len(m.Missing), err
}
