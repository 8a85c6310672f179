//go:build linux

package chatfaults_test

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"parley/bench/loadgen"
	"parley/internal/testlevel"
)

// A load test goes on when the first node of --url is killed, shows the gap, and cleans up through another node.
func TestLoadTestOutlivesANode(t *testing.T) {
	testlevel.Proof(t)
	c := newNodes(t, 3, nil)
	scenario, results := filepath.Join(c.dir, "scenario.yaml"), filepath.Join(c.dir, "result.json")
	must(t, os.WriteFile(scenario, []byte("agents: 12\ndialogues: {pace: 1s}\nstages: [{hold: 25s, rate: 3/s}]\n"+
		"thresholds: {acknowledgement: max < 1m, wait: max < 1m, generator: max < 1m, availability: 0%}\n"), 0o600))
	run := exec.CommandContext(t.Context(), theProgram(t), "bench", "run", scenario, "--json", results, "--token", c.token(),
		"--url", strings.Join(c.gateways(), ","), "--ops", c.all[0].opsAddress()+","+c.all[1].opsAddress())
	var report strings.Builder
	run.Stdout = &report
	stderr, err := run.StderrPipe()
	must(t, err)
	must(t, run.Start())
	for lines := bufio.NewScanner(io.TeeReader(stderr, t.Output())); lines.Scan(); {
		if strings.HasPrefix(lines.Text(), "0:05/") {
			c.all[0].kill()
		}
	}
	if err := run.Wait(); err != nil || !strings.Contains(report.String(), "the node a was gone") {
		t.Fatalf("%v\n%s", err, &report)
	}
	result, err := loadgen.ReadResult(results)
	must(t, err)
	if result.Audited == 0 || result.Timeline[23].Open == 0 {
		t.Errorf("the run has not gone on:\n%s", &report)
	}
}
