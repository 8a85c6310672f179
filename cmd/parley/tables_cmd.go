package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/client"
	"parley/cmd/parley/internal/centrefile"
	"parley/cmd/parley/internal/moving"
	"parley/gateway/protocol"
	"parley/internal/objectstore"
	"parley/node/admin"
	"parley/node/config"
	"parley/node/tables"
)

// tablesCmd is `parley tables`.
type tablesCmd struct {
	centreFlags
	To       string `help:"A folder, or s3://BUCKET/PREFIX with the settings s3.* of --config or the environment." required:"" placeholder:"PLACE" xor:"action"`
	Format   string `help:"parquet or csv." enum:"parquet,csv" default:"parquet"`
	Personal bool   `help:"Also write customers' names and addresses, agents' logins, and attributes of the types text and link."`
	Forget   string `help:"Write nothing, and report that the tables at this path were destroyed, so that receipts of erasures no longer name it." required:"" placeholder:"PATH" xor:"action"`
}

func (c *tablesCmd) Run(ctx context.Context, s streams) error {
	api, err := c.api(moving.RequestWithin)
	if err != nil {
		return err
	}
	if c.Forget != "" {
		return c.forget(ctx, remoteTables(api), s)
	}
	if c.To == "" {
		return usageError{errors.New("--to needs a folder or s3://BUCKET/PREFIX")}
	}
	var loaded config.Loaded
	if objectstore.IsLocation(c.To) {
		if loaded, err = loadConfig(c.Config, config.Flags{}); err != nil {
			return err
		}
	}
	network, err := loaded.Config.Outgoing.Network(os.ReadFile)
	if err != nil {
		return err
	}
	to, err := admin.OpenDestination(c.To, loaded.Config.S3, network, tables.GroupFS{FS: vfs.Default})
	if err != nil {
		return err
	}
	defer to.Close()
	result, err := tables.Write(ctx, tables.Options{
		Centre: remoteTables(api), To: to, Path: tables.PathOf(to), Format: c.Format, Personal: c.Personal,
		Now: time.Now, Rand: rand.Reader, Logger: slog.New(slog.NewTextHandler(s.Err, nil)),
		Progress: tablesProgress(s.Err, time.Now),
	})
	if err != nil && ctx.Err() != nil {
		err = errors.New("interrupted")
	}
	if err != nil {
		return fmt.Errorf("the tables in %s are not up to date: %w", to, err)
	}
	if warning := tables.Warning(ctx, to); warning != "" {
		fmt.Fprintln(s.Err, "warning:", warning)
	}
	_, err = fmt.Fprintf(s.Out,
		"%s is up to date as of %s\nconversations: %d read\nfiles: %d written, %d unchanged, %d removed\n",
		to, result.AsOf.Format(time.RFC3339), result.Conversations, result.Written, result.Unchanged, result.Removed)
	return err
}

// tablesProgress returns a function that prints a line now and then.
func tablesProgress(w io.Writer, now func() time.Time) func(tables.Result) {
	printed := now()
	return func(r tables.Result) {
		if now().Sub(printed) < progressEvery {
			return
		}
		printed = now()
		fmt.Fprintf(w, "so far: conversations: %d read; states: %d read; files: %d written\n",
			r.Conversations, r.States, r.Written)
	}
}

func (c *tablesCmd) forget(ctx context.Context, centre tables.Centre, s streams) error {
	err := centre.Record(ctx, protocol.RecordTables{Path: c.Forget, Removed: true})
	if refusal, refused := errors.AsType[*protocol.Error](err); refused && refusal.Code == protocol.NotFound {
		return fmt.Errorf("the centre knows no tables at %s: "+
			"write the path as a receipt shows it, with the host of a folder", c.Forget)
	}
	if err == nil {
		_, err = fmt.Fprintf(s.Out, "receipts no longer name %s\n", c.Forget)
	}
	return err
}

// remoteTables returns refusals as the errors that tables.Centre specifies.
func remoteTables(api centrefile.API) tables.Remote {
	return func(ctx context.Context, command string, body, ok any) error {
		err := api(ctx, command, body, ok)
		refusal, refused := errors.AsType[*client.Error](err)
		switch {
		case !refused:
			return err
		case refusal.Code == protocol.UnknownCommand:
			const message = "This node runs a release without tables. Upgrade the centre."
			return &protocol.Error{Code: refusal.Code, Message: message}
		}
		return &protocol.Error{Code: refusal.Code, Message: refusal.Message}
	}
}
