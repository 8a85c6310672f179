package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"text/tabwriter"
	"time"

	"parley/node/admin"
)

// entityTopCmd is `parley entity top`.
type entityTopCmd struct {
	opsClient
	Limit int  `default:"10" placeholder:"N" help:"Number of actors in each list, up to 1000. The default is 10."`
	JSON  bool `name:"json" help:"Print one JSON object."`
}

// Run asks every node, through one of them. It fails after printing the lists if a node is missing.
func (c *entityTopCmd) Run(ctx context.Context, s streams) error {
	var top admin.Top
	err := c.call(ctx, http.MethodGet, fmt.Sprintf("/entity/top?limit=%d", c.Limit), nil, &top)
	if err != nil {
		return err
	}
	if len(top.Missing) > 0 {
		err = errSilent
	}
	if c.JSON {
		return errors.Join(writeJSON(s.Out, top), err)
	}
	t := tabwriter.NewWriter(s.Out, 0, 0, 2, ' ', 0)
	printActors(t, "Busiest", top.Busiest)
	fmt.Fprintln(t)
	printActors(t, "Most delayed", top.Delayed)
	for _, m := range top.Missing {
		fmt.Fprintf(t, "\n%s %s: its actors are not shown\n", m.Node, m.Reason)
	}
	return errors.Join(t.Flush(), err)
}

func printActors(w io.Writer, title string, list []admin.ActorLoad) {
	if len(list) == 0 {
		fmt.Fprintf(w, "%s actors in the last 10 to 20 s: none\n", title)
		return
	}
	fmt.Fprintf(w, "%s actors in the last 10 to 20 s:\n", title)
	fmt.Fprintln(w, "KIND\tSHARD\tNODE\tCALLS/S\tMAILBOX\tWAIT\tENTITY")
	for _, a := range list {
		entity := cmp.Or(a.Entity, "-")
		if a.Name != "" {
			entity += fmt.Sprintf(" %q", a.Name)
		}
		wait := time.Duration(a.WaitSeconds * float64(time.Second)).Round(time.Millisecond)
		fmt.Fprintf(w, "%s\t%d\t%s\t%.1f\t%d\t%v\t%s\n",
			a.Kind, a.Shard, cmp.Or(a.Node, "this node"), a.Rate, a.Mailbox, wait, entity)
	}
}
