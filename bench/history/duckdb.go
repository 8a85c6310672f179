package history

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
)

// DuckDBReport has the times of DuckDB, on one thread, for the Parquet files of parley tables.
type DuckDBReport struct {
	Version       string      `json:"version"`
	TablesSeconds float64     `json:"tables_seconds"` // to write the files
	TablesBytes   int64       `json:"tables_bytes"`
	Loads         []LoadTimes `json:"loads"`
}

func (r *DuckDBReport) write(w io.Writer) {
	if r == nil {
		return
	}
	fmt.Fprintf(w, "  DuckDB %s on one thread, for tables of %.1f MB that were written in %.1f s:\n",
		r.Version, float64(r.TablesBytes)/1e6, r.TablesSeconds)
	for _, l := range r.Loads {
		l.write(w)
	}
}

// The parts of the statements.
const (
	fromConversations = " FROM 'conversations/*.parquet'"
	fromParts         = " FROM 'parts/*.parquet'"
	serviceLevelSQL   = "count(*) FILTER (answered_in_time) / (count(wait_ms) + sum(abandons))"
	satisfactionSQL   = "count(*) FILTER (rating = 'good') / count(rating)"
	attainmentSQL     = "sum(targets_met) / sum(targets_met + targets_missed)"
	abandonedSQL      = "sum(abandons) / (count(wait_ms) + sum(abandons))"
	ofQueuesSQL       = "count(*) AS n, " + serviceLevelSQL + ", " + attainmentSQL + ", median(wait_ms), " +
		abandonedSQL + ", median(handle_ms), " + satisfactionSQL
	firstPageSQL = " GROUP BY 1 ORDER BY n DESC LIMIT 15"
)

// duckDBLoads are the statements for the loads of the same names. The overview lacks occupancy and the SLA attainment
// of agents, which the tables do not have.
var duckDBLoads = []struct {
	name       string
	statements []string
}{
	{shareByQueue, []string{"SELECT wait_queue_id, " + serviceLevelSQL + fromConversations + " GROUP BY 1"}},
	{medianByAgent, []string{"SELECT agent_id, median(handle_ms) AS n" + fromParts + firstPageSQL}},
	{wholeOverview, []string{
		"SELECT " + ofQueuesSQL + ", median(first_reply_ms)" + fromConversations,
		"SELECT attribute_" + reasonKey + ", count(*)" + fromConversations + " GROUP BY 1",
		"SELECT day, hour, count(*)" + fromConversations + " GROUP BY 1, 2",
		"SELECT inbox_id, " + ofQueuesSQL + fromConversations + firstPageSQL,
		"SELECT queue_id, " + ofQueuesSQL + fromConversations + firstPageSQL,
		"SELECT agent_id, sum(assignments) AS n, median(handle_ms), median(response_ms), " + satisfactionSQL +
			fromParts + firstPageSQL,
	}},
}

// MeasureDuckDB runs each load in a new process of the program, in the folder of the tables.
func (h Scenario) MeasureDuckDB(ctx context.Context, program, tables string) (*DuckDBReport, error) {
	version, err := runDuckDB(ctx, program, tables, ".mode list\n.headers off\nSELECT version();\n")
	if err != nil {
		return nil, err
	}
	report := &DuckDBReport{Version: strings.TrimSpace(version)}
	for _, load := range duckDBLoads {
		h.Progress("DuckDB: "+load.name, 0, 0)
		once := strings.Join(load.statements, ";\n") + ";\n"
		script := "SET threads = 1;\n.mode trash\n.timer on\n" + strings.Repeat(once, 1+h.repeats())
		out, err := runDuckDB(ctx, program, tables, script)
		if err != nil {
			return nil, err
		}
		times, err := duckDBTimes(out, 1+h.repeats(), len(load.statements))
		if err != nil {
			return nil, err
		}
		report.Loads = append(report.Loads, LoadTimes{
			Name: load.name, Requests: len(load.statements), First: times[0], Repeated: medianElapsed(times[1:]),
		})
	}
	return report, nil
}

func runDuckDB(ctx context.Context, program, dir, script string) (string, error) {
	var out, messages bytes.Buffer
	p := exec.CommandContext(ctx, program, "-bail")
	p.Dir, p.Stdin, p.Stdout, p.Stderr = dir, strings.NewReader(script), &out, &messages
	if err := p.Run(); err != nil {
		return "", fmt.Errorf("run %s: %w: %s", program, err, bytes.TrimSpace(messages.Bytes()))
	}
	return out.String(), nil
}

var duckDBTimer = regexp.MustCompile(`Run Time \(s\): real ([\d.]+) user ([\d.]+) sys ([\d.]+)`)

// duckDBTimes adds up the lines of DuckDB's timer for each round of statements.
func duckDBTimes(out string, rounds, statements int) ([]Elapsed, error) {
	lines := duckDBTimer.FindAllStringSubmatch(out, -1)
	if len(lines) != rounds*statements {
		return nil, fmt.Errorf("DuckDB has printed %d times for %d statements", len(lines), rounds*statements)
	}
	ms := func(seconds string) float64 {
		s, _ := strconv.ParseFloat(seconds, 64) // the pattern has matched a number
		return 1000 * s
	}
	times := make([]Elapsed, rounds)
	for n, line := range lines {
		times[n/statements].MS += ms(line[1])
		times[n/statements].CPU += ms(line[2]) + ms(line[3])
	}
	return times, nil
}
