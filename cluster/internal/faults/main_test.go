//go:build unix

package faults_test

import (
	"flag"
	"fmt"
	"os"
	"testing"

	_ "parley/cluster/internal/sim" // its flags
	"parley/internal/testlevel"
)

var (
	roundsFlag    = flag.Int("faults.rounds", testlevel.RaceSize(1, testlevel.Size(1, manyRounds)), "rounds of kills and pauses")
	failoversFlag = flag.Int("faults.failovers", testlevel.Size(0, testlevel.RaceSize(1, 3)), "kills, and as many pauses, whose gaps are measured; 0: none")
	powerFlag     = flag.Int("faults.power", testlevel.Size(0, testlevel.RaceSize(1, 3)), "rounds in which the power of all nodes is cut; 0: 5 in a run of many rounds, else none")
	seedFlag      = flag.Uint64("faults.seed", 1, "seed of the first round; the next ones count up")
)

// nodeEnv names the configuration file with which this binary runs as a node instead of a test.
const nodeEnv = "PARLEY_FAULTS_NODE"

func TestMain(m *testing.M) {
	if path := os.Getenv(nodeEnv); path != "" {
		if err := runNode(path); err != nil {
			fmt.Fprintln(os.Stderr, "node:", err)
			os.Exit(3)
		}
		os.Exit(0)
	}
	os.Exit(m.Run())
}
