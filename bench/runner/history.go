package runner

import (
	"context"
	"errors"
	"io"
	"time"

	"parley/bench/history"
	"parley/bench/measure"
	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/internal/backoff"
	"parley/node"
	"parley/node/config"
	"parley/node/datadir"
	"parley/node/listen"
)

// HistoryOptions describes the centre of the scenario history. Its node runs in this process, because past conversations are written to its log.
type HistoryOptions struct {
	Dir         string                                    // data folder
	Again       bool                                      // the folder has the conversations of an earlier run
	NodeOptions func(config.Config) (node.Options, error) // without listeners
	Seed        func(context.Context, *node.Node) error   // configures an empty centre
	Supervisor  id.ID                                     // of that centre; sends the queries
	DuckDB      string                                    // path of that program; empty: it is not measured

	// Batches returns what stores the events of a new entity together with its state.
	Batches func(id.Ref, *entity.Type, []event.Event) ([]*journal.Batch, error)
}

// History writes past conversations, and measures queries about them and the starts of their node. It has one round.
func (r Runner) History(ctx context.Context, run history.Scenario, h HistoryOptions) (report HistoryReport, err error) {
	var admins []string
	if _, err := h.serve(ctx, h.Dir, !h.Again, run, func(n *node.Node, served history.Scenario) (err error) {
		if report, err = r.measureHistory(ctx, n, served, h); err != nil {
			return err
		}
		run.Scope = history.ScopeOf(n.Core().Actors.Config(), report.Period)
		if admins, err = signInAll(ctx, n, centre.Role_ADMINISTRATOR); err != nil {
			return err
		}
		run.Supervisors, err = signInAll(ctx, n, centre.Role_SUPERVISOR)
		return err
	}); err != nil {
		return report, err
	}
	if report.IndexBytes, err = indexBytes(h.Dir); err != nil {
		return report, err
	}
	if report.StartFilled, err = h.serve(ctx, h.Dir, false, run, func(_ *node.Node, served history.Scenario) error {
		run.Token = served.Token
		return served.AwaitList(ctx)
	}); err != nil {
		return report, err
	}
	if err := r.measureReports(ctx, h.Dir, run, report.Report); err != nil {
		return report, err
	}
	if h.DuckDB != "" && run.Scope.HasReason {
		if report.DuckDB, err = r.measureDuckDB(ctx, h, run, admins[0]); err != nil {
			return report, err
		}
	}
	whole, err := r.footprint(ctx, h.Dir, run)
	if err != nil {
		return report, err
	}
	if report.StartKilled, err = r.killedStart(ctx, h.Dir, run); err != nil {
		return report, err
	}
	run.Conversations, run.Span = (run.Conversations+9)/10, run.Span/10
	tenth, err := r.newFootprint(ctx, run, h)
	if err != nil {
		return report, err
	}
	report.Growth = []history.Footprint{tenth, whole}
	report.StartEmpty, err = h.emptyStart(ctx)
	return report, err
}

// Fill writes past conversations to a new folder, and waits until list and search have them. It returns a token of
// the supervisor.
func (h HistoryOptions) Fill(ctx context.Context, dir string, run history.Scenario) (token string, err error) {
	_, err = h.serve(ctx, dir, true, run, func(n *node.Node, served history.Scenario) error {
		token = served.Token
		if err := h.writePast(ctx, n, pastOf(n, served), served.Progress); err != nil {
			return err
		}
		return served.AwaitIndexes(ctx)
	})
	return token, err
}

// newFootprint fills a temporary folder, and measures it as footprint does.
func (r Runner) newFootprint(ctx context.Context, run history.Scenario, h HistoryOptions) (f history.Footprint, err error) {
	dir, remove, err := datadir.Temporary()
	if err != nil {
		return f, err
	}
	defer func() { err = errors.Join(err, remove()) }()
	run.Token, err = h.Fill(ctx, dir, run)
	if err != nil {
		return f, err
	}
	return r.footprint(ctx, dir, run)
}

// footprint serves a folder in another process, and measures its memory and its lists. run has a token.
func (r Runner) footprint(ctx context.Context, dir string, run history.Scenario) (f history.Footprint, err error) {
	err = r.whileServing(ctx, dir, run, func(ctx context.Context, server *child, run history.Scenario) (err error) {
		f, err = run.Footprint(ctx, server.Child, server.OpsURL)
		return err
	})
	return f, err
}

func (r Runner) serveFolder(dir string) (*child, error) {
	args, env := measure.ServeCommand(1)
	return r.startSelf("the server", env, append(args, "--data", dir))
}

// HistoryReport adds the profile to the report.
type HistoryReport struct {
	*history.Report
	measure.Profile
}

// Write prints the report for people.
func (r HistoryReport) Write(w io.Writer) {
	r.Report.Write(w)
	r.Profile.Write(w)
}

// measureHistory asks for the conversations. Unless the folder has them, it writes them first.
func (r Runner) measureHistory(
	ctx context.Context, n *node.Node, run history.Scenario, h HistoryOptions,
) (report HistoryReport, err error) {
	past, began := pastOf(n, run), time.Now()
	if !h.Again {
		if err := h.writePast(ctx, n, past, run.Progress); err != nil {
			return report, err
		}
	}
	filled := time.Since(began)
	ask := func() (err error) {
		report.Report, err = run.Run(ctx)
		return err
	}
	if r.Profile == "" {
		err = ask()
	} else {
		report.Profile, err = measure.ProfileSelf(r.Profile, ask)
	}
	if err != nil {
		return report, err
	}
	// Otherwise the size of this index would be too low, and its work would count for later measurements.
	for len(n.Core().Feed.CatchUp(ctx, "audit")) > 0 {
		if !backoff.Sleep(ctx, 200*time.Millisecond) {
			return report, ctx.Err()
		}
	}
	report.Agents, report.Queues = len(past.Config.Agents), len(past.Config.Queues)
	report.FillSeconds, report.TextBytes, report.SearchBytes = filled.Seconds(), past.Text, int64(n.Core().Search.Status().Bytes)
	return report, nil
}

// killedStart serves a folder in another process, kills that after a note for every tenth conversation and at most 10,000, and measures the next
// start. run has a token.
func (r Runner) killedStart(ctx context.Context, dir string, run history.Scenario) (start history.Start, err error) {
	serve := func(use func(context.Context, *child) error) error {
		began := time.Now()
		server, err := r.serveFolder(dir)
		if err != nil {
			return err
		}
		defer server.stop()
		run.URL, start.Ready, start.CPU = server.URL, time.Since(began).Seconds(), server.CPU().Seconds()
		err = server.During(ctx, func(ctx context.Context) error { return use(ctx, server) })
		start.List = time.Since(began).Seconds()
		return err
	}
	if err := serve(func(ctx context.Context, server *child) error {
		defer server.Kill()
		return run.Annotate(ctx, min(run.Conversations/10, 10_000))
	}); err != nil {
		return start, err
	}
	err = serve(func(ctx context.Context, _ *child) error { return run.AwaitList(ctx) })
	return start, err
}

// emptyStart measures the second start of a node without conversations. The first one creates the shards.
func (h HistoryOptions) emptyStart(ctx context.Context) (start history.Start, err error) {
	dir, remove, err := datadir.Temporary()
	if err != nil {
		return start, err
	}
	run := history.Scenario{Progress: func(string, int, int) {}}
	for _, seed := range []bool{true, false} {
		if err == nil {
			start, err = h.serve(ctx, dir, seed, run, func(_ *node.Node, run history.Scenario) error { return run.AwaitList(ctx) })
		}
	}
	return start, errors.Join(err, remove())
}

// serve serves a folder until use returns; with seed it configures the centre first. use gets run with the node's address and a token.
func (h HistoryOptions) serve(ctx context.Context, dir string, seed bool, run history.Scenario, use func(*node.Node, history.Scenario) error) (start history.Start, err error) {
	conf := config.Default()
	conf.Log.Level, conf.Data = "error", dir
	o, err := h.NodeOptions(conf)
	if err != nil {
		return start, err
	}
	if o.Clients, o.Ops, err = listen.Both(conf.Bind, 0, conf.OpsBind, 0, false, false); err != nil {
		return start, err
	}
	began, cpu := time.Now(), measure.OwnCPU()
	n, err := node.Start(ctx, o)
	if err != nil {
		return start, err
	}
	defer func() { err = errors.Join(err, n.Stop()) }()
	start.Ready, start.CPU = time.Since(began).Seconds(), (measure.OwnCPU() - cpu).Seconds()
	if seed {
		if err := h.Seed(ctx, n); err != nil {
			return start, err
		}
	}
	run.URL = n.Addresses().URL
	if run.Token, err = signIn(ctx, n, h.Supervisor); err != nil {
		return start, err
	}
	err = use(n, run)
	start.List = time.Since(began).Seconds()
	return start, err
}
