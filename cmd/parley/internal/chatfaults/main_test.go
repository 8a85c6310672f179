//go:build linux

package chatfaults_test

import (
	"flag"
	"os"
	"testing"
	"time"

	"parley/internal/testlevel"
)

var (
	roundsFlag      = flag.Int("chats.rounds", 0, "rounds of faults; 0: one of each kind in the proofs, and otherwise none")
	seedFlag        = flag.Uint64("chats.seed", 1, "seed of the faults")
	onlyFlag        = flag.String("chats.only", "", "the kinds of fault that are done, by their names in fault_test.go, with commas; empty: each in turn")
	talksFlag       = flag.Int("chats.talks", size(200, 100, 6), "conversations at the same time")
	paceFlag        = flag.Duration("chats.pace", 1600*time.Millisecond, "between two lines of a conversation, by chance from half to one and a half of it")
	sessionsFlag    = flag.Int("chats.sessions", size(5000, 2000, 30), "customers at the node that TestChatsReturn kills")
	waitingFlag     = flag.Int("chats.waiting", size(100_000, 10_000, 100), "customers who wait in the queue of TestChatsQueue")
	historyFlag     = flag.Int("chats.history", size(40_000, 20_000, 500), "past conversations in TestChatsGrowing and TestChatsReplace")
	awayFlag        = flag.Duration("chats.away", 0, "a client that is away for so long fails TestChatsGrowing; 0: the times are only logged")
	mailsFlag       = flag.Int("chats.mails", testlevel.Size(0, testlevel.RaceSize(16, 1_000)), "e-mails that TestChatsMail sends and receives; 0 skips it")
	mailsWithinFlag = flag.Duration("chats.mails.within", 20*time.Minute, "how long TestChatsMail may take")
	parleyFlag      = flag.String("chats.parley", "", "the program; empty: built from this tree")
)

// parley is the path of the tested program, which is built on first use.
var program string

// opsToken is needed because a node in a network namespace sees the test as another host.
const opsToken = "the-token-of-the-tests"

func TestMain(m *testing.M) {
	flag.Parse()
	program = *parleyFlag
	if err := os.Setenv("PARLEY_OPS_TOKEN", opsToken); err != nil { // for the nodes and the commands
		panic(err)
	}
	code := m.Run()
	if built != "" {
		_ = os.RemoveAll(built)
	}
	os.Exit(code)
}

// roundsOr returns -chats.rounds. Without that flag the test belongs to the proofs, which play n rounds.
func roundsOr(t *testing.T, n int) int {
	t.Helper()
	if *roundsFlag > 0 {
		return *roundsFlag
	}
	testlevel.Proof(t)
	return testlevel.RaceSize(1, n)
}

// size returns the default of a flag: for a measurement, for the proofs, and under the race detector.
func size(full, proofs, race int) int { return testlevel.RaceSize(race, testlevel.Size(full, proofs)) }
