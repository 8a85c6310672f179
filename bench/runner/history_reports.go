package runner

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"parley/bench/fixture"
	"parley/bench/history"
	"parley/bench/measure"
	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/node"
	"parley/node/datadir"
)

// signIn returns a token of a person, which stays valid after a restart.
func signIn(ctx context.Context, n *node.Node, person id.ID) (string, error) {
	link, err := n.SignInLink(ctx, person)
	if err != nil {
		return "", err
	}
	return fixture.Administrator(ctx, n.Addresses().URL, link)
}

// signInAll returns the tokens of all people with a role.
func signInAll(ctx context.Context, n *node.Node, role centre.Role) (tokens []string, _ error) {
	for person, a := range n.Core().Actors.Config().Agents {
		if a.Role != role || a.Deactivated {
			continue
		}
		token, err := signIn(ctx, n, person)
		if err != nil {
			return nil, err
		}
		tokens = append(tokens, token)
	}
	if len(tokens) == 0 {
		return nil, fmt.Errorf("nobody in the centre has the role %v", role)
	}
	return tokens, nil
}

// measureReports measures each load after a start of its own, and then the rush. run has its supervisors and scope.
func (r Runner) measureReports(ctx context.Context, dir string, run history.Scenario, report *history.Report) error {
	for _, load := range history.ReportLoads {
		if err := r.whileServing(ctx, dir, run, func(ctx context.Context, server *child, run history.Scenario) error {
			times, err := run.MeasureLoad(ctx, server.Child, load)
			report.Loads = append(report.Loads, times)
			return err
		}); err != nil {
			return err
		}
	}
	return r.whileServing(ctx, dir, run, func(ctx context.Context, server *child, run history.Scenario) (err error) {
		report.Rush, err = run.MeasureRush(ctx, server.Child)
		return err
	})
}

// serverUse uses a server in another process. run has the address of that server.
type serverUse func(ctx context.Context, server *child, run history.Scenario) error

// whileServing serves a folder in another process until use returns.
func (r Runner) whileServing(ctx context.Context, dir string, run history.Scenario, use serverUse) error {
	server, err := r.serveFolder(dir)
	if err != nil {
		return err
	}
	defer server.stop()
	run.URL = server.URL
	return server.During(ctx, func(ctx context.Context) error { return use(ctx, server, run) })
}

// measureDuckDB writes the tables to a temporary folder with an administrator's token,
// and queries them after the server has stopped.
func (r Runner) measureDuckDB(
	ctx context.Context, h HistoryOptions, run history.Scenario, admin string,
) (_ *history.DuckDBReport, err error) {
	tables, remove, err := datadir.Temporary()
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, remove()) }()
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	run.Progress("writing the tables", 0, 0)
	var took time.Duration
	if err := r.whileServing(ctx, h.Dir, run, func(ctx context.Context, server *child, _ history.Scenario) error {
		p := exec.CommandContext(ctx, self, "tables", "--url", server.URL, "--to", tables)
		p.Stderr, p.Env = r.Stderr, append(os.Environ(), "PARLEY_TOKEN="+admin)
		began := time.Now()
		err := p.Run()
		took = time.Since(began)
		return err
	}); err != nil {
		return nil, fmt.Errorf("write the tables: %w", err)
	}
	report, err := run.MeasureDuckDB(ctx, h.DuckDB, tables)
	if err != nil {
		return nil, err
	}
	report.TablesSeconds = took.Seconds()
	report.TablesBytes = int64(measure.FolderBytes(tables))
	return report, nil
}

// indexBytes returns the size of each index of a stopped node.
func indexBytes(data string) (map[string]int64, error) {
	dir := filepath.Join(data, journal.IndexName)
	indexes, err := os.ReadDir(dir)
	sizes := map[string]int64{}
	for _, index := range indexes {
		if index.IsDir() {
			sizes[index.Name()] = int64(measure.FolderBytes(filepath.Join(dir, index.Name())))
		}
	}
	return sizes, err
}
