package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"parley/cluster/replica"
)

// attachmentsCmd is `parley attachments`.
type attachmentsCmd struct {
	Status attachmentsStatusCmd `cmd:"" help:"Show how many attachments are on the nodes and in the store, and check the store."`
	Move   attachmentsMoveCmd   `cmd:"" help:"Move the attachments from the nodes to the store of attachments.store, while the centre runs."`
}

// attachmentsStatusCmd is `parley attachments status`.
type attachmentsStatusCmd struct {
	opsClient
	JSON bool `name:"json" help:"Print one JSON object."`
}

// Run asks the node.
func (c *attachmentsStatusCmd) Run(ctx context.Context, s streams) error {
	client := c.client()
	status, err := client.Attachments(ctx)
	if err != nil {
		return err
	}
	if c.JSON {
		return writeJSON(s.Out, status)
	}
	fmt.Fprintf(s.Out, "%d attachments on the nodes, %d in the store\nthis node puts new ones into %s\n", status.Local, status.Stored, cmp.Or(status.Store, "the data folders"))
	if status.Warning != "" {
		fmt.Fprintln(s.Err, "warning:", status.Warning)
	}
	if status.Problem != "" {
		return errors.New(status.Problem)
	}
	return nil
}

// attachmentsMoveCmd is `parley attachments move`.
type attachmentsMoveCmd struct {
	opsClient
	JSON bool `name:"json" help:"Print one JSON object."`
}

// moveOutput is the output of attachments move --json.
type moveOutput struct {
	Store   string   `json:"store"`
	Moved   int      `json:"moved"`
	Bytes   int64    `json:"bytes"`
	Missing []string `json:"missing,omitempty"` // paths in a data folder
}

// progressEvery is the time between two lines of progress where there is no terminal.
const progressEvery = 10 * time.Second

// Run has the nodes move one batch after the other, so the move ends with the command.
func (c *attachmentsMoveCmd) Run(ctx context.Context, s streams) error {
	client := c.client()
	status, err := client.Attachments(ctx)
	switch {
	case err != nil:
		return err
	case status.Store == "":
		return fmt.Errorf("the node at %s has no store: set attachments.store to s3://BUCKET/PREFIX on all nodes, and restart them", client.Addr)
	case status.Problem != "":
		return errors.New(status.Problem)
	case status.Warning != "":
		fmt.Fprintln(s.Err, "warning:", status.Warning)
	}
	out, bar, shown := moveOutput{Store: status.Store}, progressOn(s.Err), wallClock()
	err = client.MoveAttachments(ctx, status.Shards, func(shard uint16, step replica.MoveStep) {
		out.Moved, out.Bytes = out.Moved+step.Moved, out.Bytes+step.Bytes
		for _, f := range step.Missing {
			out.Missing = append(out.Missing, fmt.Sprintf("files/%d/%s/%x", shard, f.Conv, f.Hash))
		}
		done := out.Moved + len(out.Missing)
		switch now := wallClock(); {
		case step.Moved+len(step.Missing) == 0:
		case bar != nil:
			bar("attachments", done, max(done, status.Local))
		case now.Sub(shown) >= progressEvery:
			shown = now
			fmt.Fprintf(s.Err, "%d of %d attachments, %s\n", done, max(done, status.Local), sizeText(out.Bytes))
		}
	})
	if ctx.Err() != nil {
		err = errInterrupted
	}
	switch {
	case err != nil:
		return fmt.Errorf("%w. Attachments that were moved: %d. Run the command again to continue", err, out.Moved)
	case c.JSON:
		err = writeJSON(s.Out, out)
	default:
		_, err = fmt.Fprintf(s.Out, "%d attachments, %s, were moved to %s\n", out.Moved, sizeText(out.Bytes), out.Store)
		for _, path := range out.Missing {
			fmt.Fprintln(s.Out, "not moved:", path)
		}
	}
	if err == nil && len(out.Missing) > 0 {
		err = fmt.Errorf("%d attachments are missing or damaged. Start the nodes that are down, and run the command against another node", len(out.Missing))
	}
	return err
}
