package main

import (
	"context"
	"fmt"
	"net/http"

	"parley/index/search"
)

// searchCmd is `parley search`.
type searchCmd struct {
	Status  searchStatusCmd  `cmd:"" help:"Show the size of the index, and whether it is behind."`
	Rebuild searchRebuildCmd `cmd:"" help:"Build the index again from the log, while the node serves."`
}

// searchStatusCmd is `parley search status`.
type searchStatusCmd struct {
	opsClient
	JSON bool `name:"json" help:"Print one JSON object."`
}

// Run asks the node.
func (c *searchStatusCmd) Run(ctx context.Context, s streams) error {
	var status search.Status
	if err := c.call(ctx, http.MethodGet, "/search", nil, &status); err != nil {
		return err
	}
	if c.JSON {
		return writeJSON(s.Out, status)
	}
	fmt.Fprintf(s.Out, "%d conversations, %.1f MB\n", status.Conversations, float64(status.Bytes)/1e6)
	switch {
	case status.Building:
		fmt.Fprintln(s.Out, "it is being built: searches say that hits may be missing")
	case status.Missing > 0:
		fmt.Fprintf(s.Out, "it is behind: changes of %d conversations wait, the oldest since %s\n", status.Missing, stamp(status.Since))
	default:
		fmt.Fprintln(s.Out, "it is up to date")
	}
	if status.Erasing {
		fmt.Fprintln(s.Out, "its files may still contain words that were erased")
	}
	return nil
}

// searchRebuildCmd is `parley search rebuild`.
type searchRebuildCmd struct{ opsClient }

// Run sends the request.
func (c *searchRebuildCmd) Run(ctx context.Context, s streams) error {
	if err := c.call(ctx, http.MethodPost, "/search/rebuild", struct{}{}, nil); err != nil {
		return err
	}
	fmt.Fprintf(s.Out, "the node builds its search index again; parley search status --ops %s shows how far it is\n", c.Ops)
	return nil
}
