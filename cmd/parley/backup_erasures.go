package main

import (
	"context"
	"fmt"
	"path/filepath"
	"text/tabwriter"
	"time"

	"parley/cluster/backup"
)

// backupErasuresCmd is `parley backup erasures`.
type backupErasuresCmd struct {
	opsClient
	To string `help:"Folder or s3://BUCKET/PREFIX that contains the backups." required:"" placeholder:"DEST"`
}

func (c *backupErasuresCmd) Run(ctx context.Context, s streams) error {
	all, err := c.client().Erasures(ctx)
	if err != nil {
		return err
	}
	to, err := openDestination(c.To, c.Config)
	if err != nil {
		return err
	}
	defer to.Close()
	if _, err := to.Folders(ctx, ""); err != nil { // a mistyped folder must not be created
		return err
	}
	listed, err := backup.AddErasures(ctx, to, all)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(s.Out, "erasures in %s: %d\n", backup.Location(to, backup.ErasuresName), listed)
	return err
}

// backupForgetCmd is `parley backup forget`.
type backupForgetCmd struct {
	opsClient
	Names []string `arg:"" optional:"" name:"backup" help:"Names or folders of the backups or stored logs. Without any, those that the cluster knows are listed."`
}

func (c *backupForgetCmd) Run(ctx context.Context, s streams) error {
	for _, name := range c.Names {
		name = filepath.Base(name)
		if err := c.client().Forget(ctx, name); err != nil {
			return err
		}
		fmt.Fprintf(s.Out, "receipts of erasures do not list %s any more\n", name)
	}
	if len(c.Names) > 0 {
		return nil
	}
	known, err := c.client().BackupsAndLogs(ctx)
	if err != nil {
		return err
	}
	w := tabwriter.NewWriter(s.Out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "NAME\tMADE\tWRITTEN TO")
	for _, b := range known {
		made := b.At.Format(time.RFC3339)
		switch {
		case b.Log && b.Until.IsZero():
			made = "log since " + made
		case b.Log:
			made = "log from " + made + " to " + b.Until.Format(time.RFC3339)
		}
		fmt.Fprintf(w, "%s\t%s\t%s\n", b.Name, made, b.Path)
	}
	return w.Flush()
}
