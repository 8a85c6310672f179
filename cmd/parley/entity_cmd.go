package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"text/tabwriter"
	"time"

	"parley/node/admin"
)

// entityCmd is `parley entity`.
type entityCmd struct {
	Show        entityShowCmd    `cmd:"" help:"Show the state of an entity: shard, leader, last events without their text, and unfinished effects."`
	Top         entityTopCmd     `cmd:"" help:"List the busiest and the most delayed actors of all nodes."`
	Quarantined quarantinedCmd   `cmd:"" help:"List entities that accept no commands because an error occurred in them, on all nodes."`
	Release     entityReleaseCmd `cmd:"" name:"release-quarantine" help:"Release an entity from quarantine."`
	Retry       entityRetryCmd   `cmd:"" help:"Retry a parked effect of an entity."`
}

// entitySelector is how a command names an entity.
type entitySelector struct {
	opsClient
	Kind string `arg:"" help:"conversation, agent, queue, contact, identity, answers or org."`
	ID   string `arg:"" help:"Id of the entity, or the number of a conversation, the login of an agent or the name of a queue. For canned responses, the login of their agent, or all for the shared ones."`
	JSON bool   `name:"json" help:"Print one JSON object."`
}

// run sends a request and prints the result.
func (c *entitySelector) run(ctx context.Context, s streams, path string, o admin.EntityRequest) error {
	o.Kind, o.ID = strings.ToLower(c.Kind), c.ID
	var shown admin.EntityResponse
	if err := c.call(ctx, http.MethodPost, path, o, &shown); err != nil {
		return err
	}
	switch {
	case c.JSON:
		return writeJSON(s.Out, shown)
	case shown.Done != "":
		_, err := fmt.Fprintf(s.Out, "%s: %s\n", shown.Entity, shown.Done)
		return err
	}
	return printEntity(s.Out, &shown)
}

// entityShowCmd is `parley entity show`.
type entityShowCmd struct{ entitySelector }

// Run sends the request and prints the answer.
func (c *entityShowCmd) Run(ctx context.Context, s streams) error {
	return c.run(ctx, s, "/entity", admin.EntityRequest{})
}

// entityReleaseCmd is `parley entity release-quarantine`.
type entityReleaseCmd struct {
	entitySelector
	DryRun bool `name:"dry-run" help:"Show what would be done, without doing it."`
}

// Run sends the request.
func (c *entityReleaseCmd) Run(ctx context.Context, s streams) error {
	return c.run(ctx, s, "/entity/release", admin.EntityRequest{DryRun: c.DryRun})
}

// entityRetryCmd is `parley entity retry`.
type entityRetryCmd struct {
	entitySelector
	Effect uint64 `arg:"" name:"effect" help:"Number of the effect, as parley entity show lists it."`
	DryRun bool   `name:"dry-run" help:"Show what would be done, without doing it."`
}

// Run sends the request.
func (c *entityRetryCmd) Run(ctx context.Context, s streams) error {
	return c.run(ctx, s, "/entity/retry", admin.EntityRequest{Effect: c.Effect, DryRun: c.DryRun})
}

// quarantinedCmd is `parley entity quarantined`.
type quarantinedCmd struct {
	opsClient
	JSON bool `name:"json" help:"Print one JSON object."`
}

// Run asks every node, through one of them.
func (c *quarantinedCmd) Run(ctx context.Context, s streams) error {
	var list admin.QuarantinedList
	if err := c.call(ctx, http.MethodGet, "/entity/quarantined", nil, &list); err != nil {
		return err
	}
	if c.JSON {
		return errors.Join(writeJSON(s.Out, list), silence(list.Silent))
	}
	t := tabwriter.NewWriter(s.Out, 0, 0, 2, ' ', 0)
	for i, e := range list.Entities {
		if i == 0 {
			fmt.Fprintln(t, "KIND\tENTITY\tLED BY\tSINCE\tWHY")
		}
		fmt.Fprintf(t, "%s\t%s\t%s\t%s\t%s\n", e.Kind, e.Entity, cmp.Or(e.Node, "this node"), stamp(e.Since), e.Why)
	}
	if len(list.Entities)+len(list.Silent) == 0 {
		fmt.Fprintln(t, "nothing is in quarantine")
	}
	for _, node := range list.Silent {
		fmt.Fprintf(t, "%s did not answer: its entities in quarantine are not known\n", node)
	}
	return errors.Join(t.Flush(), silence(list.Silent))
}

// silence is the error when some nodes did not answer.
func silence(nodes []string) error {
	if len(nodes) > 0 {
		return errSilent
	}
	return nil
}

// stamp formats a time for a terminal, in UTC.
func stamp(t time.Time) string {
	if t.IsZero() {
		return "-"
	}
	return t.UTC().Format("2006-01-02 15:04:05.000Z")
}

func printEntity(w io.Writer, e *admin.EntityResponse) error {
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	awake := "on disk"
	if e.Awake {
		awake = "in memory"
	}
	fmt.Fprintf(t, "%s %s\n", e.Kind, e.Entity)
	fmt.Fprintf(t, "  shard\t%d, led by %s in term %d\n", e.Shard, cmp.Or(e.Leader, "this node"), e.Term)
	fmt.Fprintf(t, "  version\t%d (%s, %d rows, %d client keys)\n", e.Version, awake, e.Rows, e.Keys)
	if e.Status != "" {
		fmt.Fprintf(t, "  status\t%s\n", e.Status)
	}
	fmt.Fprintf(t, "  next deadline\t%s\n", stamp(e.Wake))
	if e.Quarantine != nil {
		fmt.Fprintf(t, "  quarantine\tsince %s: %s\n", stamp(e.Quarantine.Since), e.Quarantine.Why)
	}
	if e.Closed != "" {
		fmt.Fprintf(t, "  closed\t%s: only a newer parley can read it\n", e.Closed)
	}
	if len(e.Effects) > 0 {
		fmt.Fprintln(t, "\nEFFECT\tKIND\tTO\tSTATE\tTRIES\tWHY")
	}
	for _, p := range e.Effects {
		fmt.Fprintf(t, "%d\t%s\t%s\t%s\t%d\t%s\n", p.Seq, p.Kind, p.Target, p.State, p.Tries, cmp.Or(p.Why, "-"))
	}
	if len(e.Events) > 0 {
		fmt.Fprintln(t, "\nEVENT\tAT\tKIND\tBY")
	}
	for _, h := range e.Events {
		kind := h.Kind
		if h.Erased != "" {
			kind += " (erased: " + h.Erased + ")"
		}
		fmt.Fprintf(t, "%d\t%s\t%s\t%s\n", h.Seq, stamp(h.At), kind, strings.ToLower(cmp.Or(h.By, "-")))
	}
	return t.Flush()
}
