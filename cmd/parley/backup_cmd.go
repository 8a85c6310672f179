package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"parley/bench/measure"
	"parley/cluster/backup"
	"parley/node/ops"
)

// backupCmd is `parley backup`.
type backupCmd struct {
	Create   backupCreateCmd   `cmd:"" help:"Back up a running cluster: all acknowledged data, attachments and keys."`
	Verify   backupVerifyCmd   `cmd:"" help:"Check that a backup is complete and undamaged."`
	List     backupListCmd     `cmd:"" help:"List the backups in a folder or a bucket with their date, cluster, size and state."`
	Erasures backupErasuresCmd `cmd:"" help:"Update the list of erasures beside the backups. A restore repeats them."`
	Keys     backupKeysCmd     `cmd:"" help:"Write the cluster's keys from a backup of chunks to a folder."`
	Forget   backupForgetCmd   `cmd:"" help:"Report backups as destroyed, so that receipts of erasures do not list them."`
}

// backupVerifyCmd is `parley backup verify`.
type backupVerifyCmd struct {
	backupSource
	Log    bool   `help:"Also read the log that continues the backup, to its end."`
	Config string `help:"Configuration file with the settings of the S3 store." placeholder:"FILE" env:"PARLEY_CONFIG"`
	JSON   bool   `name:"json" help:"Print one JSON object."`
}

// backupOutput is the JSON output about a backup.
type backupOutput struct {
	Name        string       `json:"name"`
	State       backup.State `json:"state"`
	Why         string       `json:"why,omitempty"`
	Began       time.Time    `json:"began,omitzero"`
	Cluster     string       `json:"cluster,omitempty"`
	Node        string       `json:"node,omitempty"`
	Shards      int          `json:"shards,omitempty"`
	Attachments int          `json:"attachments"`
	Missing     []string     `json:"missing,omitempty"` // attachments that messages refer to and no node had
	Size        int64        `json:"size"`
	Version     string       `json:"version,omitempty"`
	Format      int          `json:"format,omitempty"`
	Authority   bool         `json:"authority,omitempty"` // its keys include the one that signs certificates of new nodes
	Encrypted   bool         `json:"encrypted,omitempty"`
	Incremental bool         `json:"incremental,omitempty"`
	Written     *int64       `json:"written,omitempty"` // the part of Size that no earlier backup had written
	Removed     []string     `json:"removed,omitempty"` // backups that create has pruned

	Log *backup.VerifiedLog `json:"log,omitempty"` // of verify --log
}

func showBackup(name string, state backup.State, why string, m *backup.Manifest) backupOutput {
	s := backupOutput{Name: name, State: state, Why: why}
	if m != nil {
		s.Began, s.Cluster, s.Node, s.Version, s.Format = m.Began, m.Cluster, m.Node, m.Version, m.Format
		s.Shards, s.Attachments, s.Size = len(m.Shards), m.Attachments(), m.Size()
		s.Missing, s.Authority = m.Missing, m.HasAuthority()
		if c := m.Chunked; c != nil {
			s.Encrypted, s.Incremental, s.Written = c.Encrypted, c.Incremental, &c.Written
		}
	}
	return s
}

// kind returns the last cell of the backup's row in a list, with its tab, or nothing.
func (b backupOutput) kind() string {
	switch {
	case b.Encrypted && b.Incremental:
		return "\tencrypted, incremental"
	case b.Encrypted:
		return "\tencrypted"
	case b.Incremental:
		return "\tincremental"
	}
	return ""
}

// Run reads the backup. Errors: errDiffers if it is undamaged, but lacks attachments or the log that was asked for.
func (c *backupVerifyCmd) Run(ctx context.Context, s streams) error {
	b, err := c.open(ctx, c.Config)
	if err != nil {
		return err
	}
	defer b.in.Close()
	m := b.Manifest
	v, err := b.Verify(ctx, readBar(s, c.JSON, "verify", m.Size()))
	var log *backup.VerifiedLog
	if err == nil && c.Log {
		var show backup.Progress
		if !c.JSON {
			show = progressOn(s.Err)
		}
		log, err = backup.Moment{From: b.in, Backup: b.name, Keys: b.keys}.VerifyLog(ctx, show)
	}
	switch {
	case err != nil && ctx.Err() != nil:
		return errInterrupted // do not report damage, because not everything was read
	case err != nil:
		return err
	}
	var verdict error
	if len(m.Missing) > 0 || c.Log && log == nil {
		verdict = errDiffers
	}
	if c.JSON {
		shown := showBackup(b.name, backup.Whole, "", v.Manifest)
		shown.Log = log
		return cmp.Or(writeJSON(s.Out, shown), verdict)
	}
	_, err = fmt.Fprintf(s.Out, "whole: %d shards, %d attachments, %s, made %s of cluster %s\n",
		len(m.Shards), m.Attachments(), sizeText(m.Size()), m.Began.Format(time.RFC3339), m.Cluster)
	if err != nil {
		return err
	}
	if log != nil {
		fmt.Fprintf(s.Out, "its log is whole: %d segments, %d attachments, %s\n", log.Segments, log.Attachments, log.Period)
	} else if c.Log {
		fmt.Fprintln(s.Out, "no log continues this backup")
	}
	return cmp.Or(tellMissing(s.Out, m.Missing), verdict)
}

// missingShown is how many missing attachments are printed by name; --json has all.
const missingShown = 20

// tellMissing prints which attachments a backup lacks because no node had them.
func tellMissing(out io.Writer, missing []string) error {
	if len(missing) == 0 {
		return nil
	}
	text := fmt.Sprintf("missing attachments: %d (messages refer to them, but no node had an undamaged copy when the backup was made)\n", len(missing))
	for _, p := range missing[:min(len(missing), missingShown)] {
		text += "  " + p + "\n"
	}
	if more := len(missing) - missingShown; more > 0 {
		text += fmt.Sprintf("  and %d more\n", more)
	}
	_, err := io.WriteString(out, text)
	return err
}

// errInterrupted ends a command after an interrupt.
var errInterrupted = errors.New("interrupted")

// readBar returns a progress bar for reading, on a terminal; nil elsewhere.
func readBar(s streams, json bool, stage string, total int64) func(int64) {
	show := progressOn(s.Err)
	if show == nil || json || total == 0 {
		return nil
	}
	var done int64
	return func(n int64) {
		done += n
		show(stage+", KB", int(done>>10), int(total>>10))
	}
}

// sizeText formats a size for people.
func sizeText(n int64) string {
	switch {
	case n < 10<<20:
		return fmt.Sprintf("%.1f MB", float64(n)/(1<<20))
	case n < 10<<30:
		return fmt.Sprintf("%d MB", n>>20)
	}
	return fmt.Sprintf("%d GB", n>>30)
}

// backupListCmd is `parley backup list`.
type backupListCmd struct {
	Dir    string `arg:"" help:"Folder or s3://BUCKET/PREFIX that contains the backups." placeholder:"DEST"`
	Config string `help:"Configuration file with the settings of the S3 store." placeholder:"FILE" env:"PARLEY_CONFIG"`
	JSON   bool   `name:"json" help:"Print one JSON object."`
}

func (c *backupListCmd) Run(ctx context.Context, s streams) error {
	d, err := openDestination(c.Dir, c.Config)
	if err != nil {
		return err
	}
	defer d.Close()
	all, err := backup.List(ctx, d)
	if err != nil {
		return err
	}
	shown := []backupOutput{}
	for _, e := range all {
		shown = append(shown, showBackup(e.Name, e.State, e.Why, e.Manifest))
	}
	histories, err := backup.Histories(ctx, d, all)
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(histories, (*backup.History).HasLog) {
		histories = nil // their times are those of the backups
	}
	if c.JSON {
		return writeJSON(s.Out, struct {
			Backups    []backupOutput    `json:"backups"`
			Restorable []*backup.History `json:"restorable,omitempty"`
		}{shown, histories})
	}
	if len(shown) == 0 {
		_, err := fmt.Fprintf(s.Out, "no backups in %s\n", c.Dir)
		return err
	}
	w := tabwriter.NewWriter(s.Out, 0, 0, 2, ' ', 0)
	head := "NAME\tSTATE\tMADE\tCLUSTER\tNODE\tSHARDS\tATTACHMENTS\tSIZE\tVERSION"
	if slices.ContainsFunc(shown, func(b backupOutput) bool { return b.kind() != "" }) {
		head += "\tKIND"
	}
	fmt.Fprintln(w, head)
	for _, b := range shown {
		if b.Began.IsZero() {
			fmt.Fprintf(w, "%s\t%s\n", b.Name, b.State)
			continue
		}
		fmt.Fprintf(w, "%s\t%s\t%s\t%s\t%s\t%d\t%d\t%s\t%s%s\n", b.Name, b.State, b.Began.Format(time.RFC3339), b.Cluster[:8], b.Node, b.Shards, b.Attachments, sizeText(b.Size), b.Version, b.kind())
	}
	if err := w.Flush(); err != nil {
		return err
	}
	for _, b := range shown {
		if b.Why != "" {
			fmt.Fprintln(s.Out, strings.TrimSpace(b.Why))
		}
	}
	for _, h := range histories {
		tellHistory(s.Out, h)
	}
	return nil
}

// tellHistory prints the times of a cluster that can be restored, and the gaps between them.
func tellHistory(out io.Writer, h *backup.History) {
	fmt.Fprintf(out, "\nTimes of cluster %s that restore --until accepts:\n", h.Name)
	for i, p := range h.Periods {
		if i > 0 {
			fmt.Fprintf(out, "    gap of %s\n", p.From.Sub(h.Periods[i-1].To).Round(time.Second))
		}
		fmt.Fprintf(out, "  %s\n", p)
	}
	if len(h.Periods) == 0 {
		fmt.Fprintln(out, "  none")
	}
	for _, fault := range h.Faults {
		fmt.Fprintf(out, "  damaged: %s\n", fault)
	}
}

// progressOn returns a function that shows a progress bar for each stage on a terminal, and nil elsewhere.
func progressOn(w io.Writer) func(stage string, done, of int) {
	if !ops.IsTerminal(w) {
		return nil
	}
	return measure.ProgressOn(w)
}
