//go:build !race && linux

// Too slow for the race detector: the clients of these tests put a cluster under load.

package chatfaults_test

import (
	"flag"
	"os"
	"testing"
	"time"

	"parley/internal/testlevel"
)

var (
	roundsFlag      = flag.Int("chats.rounds", testlevel.Size(0, 14), "rounds of faults in each network; 0 skips everything that starts processes")
	seedFlag        = flag.Uint64("chats.seed", 1, "seed of the faults")
	onlyFlag        = flag.String("chats.only", "", "the one kind of fault that is done, by its name in fault_test.go; empty: each in turn")
	talksFlag       = flag.Int("chats.talks", 200, "conversations at the same time")
	paceFlag        = flag.Duration("chats.pace", 1600*time.Millisecond, "between two lines of a conversation, by chance from half to one and a half of it")
	sessionsFlag    = flag.Int("chats.sessions", 5000, "customers at the node that TestChatsReturn kills")
	waitingFlag     = flag.Int("chats.waiting", testlevel.Size(100_000, 10_000), "customers who wait in the queue of TestChatsQueue")
	mailsFlag       = flag.Int("chats.mails", testlevel.Size(0, 1_000), "e-mails that TestChatsMail sends and receives; 0 skips it")
	mailsWithinFlag = flag.Duration("chats.mails.within", 20*time.Minute, "how long TestChatsMail may take")
	parleyFlag      = flag.String("chats.parley", "", "the program; empty: built from this tree")
)

// parley is the path of the tested program, which is built on first use.
var program string

func TestMain(m *testing.M) {
	flag.Parse()
	program = *parleyFlag
	code := m.Run()
	if built != "" {
		_ = os.RemoveAll(built)
	}
	os.Exit(code)
}

// measurements is the number of rounds of the tests that measure a time. The proofs need no exact figure, and play one for each node.
func measurements() int { return testlevel.Size(*roundsFlag, min(*roundsFlag, 3)) }
